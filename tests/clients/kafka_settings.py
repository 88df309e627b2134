"""Runs a client with a printed setting against a mock cluster with the topics a and b.

With keys, it prints the partition of each. With consumers, it prints each one's partitions of both topics.
"""

import asyncio
import json
import os
import subprocess
import sys
import threading
import time
from importlib import import_module

import aiokafka
import confluent_kafka
import kafka
import mock

TOPICS = {"a": 6, "b": 6}
task = json.loads(sys.argv[1])
client, setting = task["client"], task["setting"]
address = mock.start(TOPICS)


def run(*command, text=None):
    return subprocess.run(command, input=text, stdout=subprocess.PIPE, text=True, check=True, timeout=150).stdout


def config():
    return {"bootstrap.servers": address, **eval(f"{{{setting}}}")}


def group(package):
    modules = [import_module(f"{package}.coordinator.assignors.{name}") for name in ["range", "roundrobin"]]
    options = eval(f"dict({setting})", {**vars(modules[0]), **vars(modules[1])})
    return {"bootstrap_servers": address, "group_id": "test", "session_timeout_ms": 6000, "heartbeat_interval_ms": 500, **options}


def delay_leader(frame, event, _):
    """Unlike a broker, the mock rejects a SyncGroup request that arrives after the leader's."""
    if event == "call" and frame.f_code.co_name == "assign" and "assignors" in frame.f_code.co_filename:
        time.sleep(1)


def produce(keys):
    if client == "kcat":
        kcat = ["kcat", "-q", "-b", address, "-t", "b"]
        run(*kcat, "-P", "-K", "|", *setting.split(), text="".join(f"{key}|x\n" for key in keys))
        found = dict(line.split("|") for line in run(*kcat, "-C", "-e", "-f", "%k|%p\n").splitlines())
    else:
        found, producer = {}, confluent_kafka.Producer(config())
        for key in keys:
            producer.produce("b", key=key, on_delivery=lambda _, record: found.update({record.key().decode(): record.partition()}))
        producer.flush(30)
    return [int(found[key]) for key in keys]


async def consume(assigned, index):
    if client == "aiokafka":
        consumer = aiokafka.AIOKafkaConsumer(*TOPICS, **group("aiokafka"))
        await consumer.start()
    elif client == "kafka-python":
        consumer = kafka.KafkaConsumer(*TOPICS, api_version=(2, 0), **group("kafka"))
    else:
        consumer = confluent_kafka.Consumer({"group.id": "test", "session.timeout.ms": 6000, "heartbeat.interval.ms": 500, **config()})
        consumer.subscribe(list(TOPICS))
    while True:
        if client != "aiokafka":
            consumer.poll(8000 if client == "kafka-python" else 0)
        own = consumer.assignment()
        assigned[index] = [sorted(one.partition for one in own if one.topic == topic) for topic in TOPICS]
        await asyncio.sleep(0.1)


def assign(consumers):
    assigned = [[] for _ in range(consumers)]
    threading.setprofile(delay_leader)
    for index in range(consumers):
        threading.Thread(target=asyncio.run, args=[consume(assigned, index)], daemon=True).start()
    for _ in range(1200):
        snapshot = list(assigned)
        sizes = [sum(map(len, own)) for own in snapshot]
        if all(sizes) and sum(sizes) == sum(TOPICS.values()):
            return snapshot
        time.sleep(0.1)
    raise TimeoutError(f"the group did not settle: {assigned}")


if client.startswith("kafkajs"):
    print(run("node", "tests/clients/kafka-settings.mjs", json.dumps({**task, "address": address})), flush=True)
else:
    print(json.dumps(produce(task["keys"]) if "keys" in task else assign(task["consumers"])), flush=True)
# The consumers and the cluster end with the process.
os._exit(0)
