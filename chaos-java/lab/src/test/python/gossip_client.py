#!/usr/bin/env python3
"""A client of a correct broadcast store in which a message needs 3 s to reach the other nodes.

All clients keep their messages in the file that the variable BUSY names.
"""
import json
import os
import sys
import time

DELAY_SECONDS = 3
node, path = os.environ["LAB_ADDRESS"], os.environ["BUSY"]


def messages(key: str) -> list[str]:
    with open(path, "a+") as log:
        log.seek(0)
        sent = [json.loads(line) for line in log if line.endswith("\n")]
    return [value for its_key, value, origin, due in sent
            if its_key == key and (origin == node or due < time.monotonic())]


def answer(op: dict[str, str]) -> dict[str, object]:
    if op["f"] == "messages":
        return {"ok": messages(op["key"])}
    if op["f"] != "broadcast":
        return {"unsupported": True}
    with open(path, "a") as log:
        due = time.monotonic() + DELAY_SECONDS
        log.write(json.dumps([op["key"], op["value"], node, due]) + "\n")
    return {"ok": None}


print('{"ready":true}', flush=True)
for line in sys.stdin:
    print(json.dumps(answer(json.loads(line))), flush=True)
