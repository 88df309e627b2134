"""Evaluates a printed fix with redis-py or valkey-py."""

import json
import sys

from redis import RedisCluster
from valkey import ValkeyCluster

task = json.loads(sys.argv[1])
host, port = task["address"].split(":")
connect = RedisCluster if task["client"] == "redis-py" else ValkeyCluster
print(json.dumps(eval(task["code"], {"cluster": connect(host=host, port=int(port), decode_responses=True)})))
