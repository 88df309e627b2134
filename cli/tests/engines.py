"""Runs every recipe of docs/any-size.md as it stands there, and compares its table with what the program says of the same keys.

It is given the folder of the program; `cargo xtask test engines` brings the engines.
"""

import collections
import csv
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

import chdb
import polars

manual = (pathlib.Path(__file__).parent / "../../docs/any-size.md").resolve().read_text()
(_, group_by_key), *blocks = re.findall(r"^```(\w+)\n(.*?)^```$", manual, re.MULTILINE | re.DOTALL)
os.environ["PATH"] = os.pathsep.join([str(pathlib.Path(sys.argv[1]).resolve()), str(pathlib.Path(sys.executable).parent), os.environ["PATH"]])
os.environ["SPARK_LOCAL_IP"] = "127.0.0.1"

# Line feeds, tabs and bytes that are no text are keys like others; so is the empty one, and none is no key.
keys = [f"user-{number}".encode() for number in range(20_000)] + [b"", b"a\nb", b"a\tb", b"\\N", b"\xff\x00", "é".encode()]
keys += [b"hot"] * 10_000
# Two hot longs: one has control characters, and the other is not UTF-8.
keys += [(1_000_200).to_bytes(8, "big")] * 8_000 + [(200).to_bytes(8, "big")] * 6_000
hot_keys = [("hot", 10_000), ("0x00000000000F4308", 8_000), ("0x00000000000000C8", 6_000)]
os.chdir(tempfile.mkdtemp())
polars.DataFrame({"key": keys + [None] * 3}).write_parquet("records.parquet")
command = ["copartition", "a=6", "b=8", "a.format=hex", "b.format=hex", "--form", "comma", "--json"]
table = "key,count\n" + "".join(f'"{key.hex()}",1\n' for key in keys)
report = json.loads(subprocess.run(command, input=table.encode(), stdout=subprocess.PIPE, check=True).stdout)
expected = {(row["a"], row["b"]): int(row["weight"]) for row in report["alignment"]["rows"]}
assert sum(expected.values()) == len(keys), sum(expected.values())

# The first command passes on keys with their counts, and writes no table of pairs.
grouped = json.loads(subprocess.run(["sh", "-c", f"{group_by_key.strip()} --json"], stdout=subprocess.PIPE, check=True).stdout)
assert (grouped["keys"]["rows"][0]["key"], grouped["keys"]["rows"][0]["weight"]) == ("hot", 10_000)

ran = 0
for language, text in blocks:
    found = pathlib.Path("pairs.csv")
    found.unlink(missing_ok=True)
    if text.startswith("#!"):
        script = pathlib.Path("user_scripts/partitions")
        script.parent.mkdir()
        script.write_text(text)
        script.chmod(0o755)
        continue
    if language == "python":
        subprocess.run([sys.executable, "-c", text], check=True)
    elif language == "sh":
        subprocess.run(["sh", "-c", text], check=True)
    elif language == "sql":
        connection = chdb.connect(f"{pathlib.Path.cwd()}?user_scripts_path={pathlib.Path('user_scripts').resolve()}")
        found.write_text(connection.query(text, "CSVWithNames").data())
        connection.close()
    else:
        continue
    with found.open() as file:
        rows = list(csv.DictReader(file))
    pairs = collections.Counter()
    for row in rows:
        if (a := row["v1:a=6&b=8"]) not in ("", "\\N", "NULL"):
            pairs[int(float(a)), int(float(row["b"]))] += int(row["records"])
    assert pairs == expected, f"{text}\n{pairs}\n{expected}"
    # The program takes it for what it is, with or without the records that have no key.
    opened = json.loads(subprocess.run(["copartition", "--json"], input=found.read_bytes(), stdout=subprocess.PIPE, check=True).stdout)
    assert opened["keys"]["counted"] and opened["alignment"]["shareWeight"] == report["alignment"]["shareWeight"], opened["link"]
    # The heaviest keys by name.
    if len(rows[0]) > 3:
        heaviest = [(one["key"], one["weight"]) for one in opened["load"]["a"]["heaviest"][:3]]
        assert heaviest == hot_keys, heaviest
    ran += 1
    print(f"{text.strip().splitlines()[0]}: {len(pairs)} pairs")
assert ran == 7, ran
