#!/usr/bin/env python3
"""A client for mykv: reads one operation per line, prints one answer per line."""
import http.client
import json
import os
import sys
import urllib.error
import urllib.request


def ask(method, key, value=None):
    url = f"http://{os.environ['LAB_ADDRESS']}/{key}"
    body = None if value is None else value.encode()
    return urllib.request.urlopen(urllib.request.Request(url, body, method=method), timeout=1)


def execute(op):
    if op["f"] == "read":
        try:
            response = ask("GET", op["key"])
            value = response.read().decode(errors="backslashreplace")
            # A response that ends within its headers would look like an empty value.
            complete = value or response.chunked or response.length == 0
            return {"ok": value} if complete else {"fail": "the response was cut off"}
        except urllib.error.HTTPError as e:
            return {"ok": None} if e.code == 404 else {"fail": str(e)}
    if op["f"] == "write":
        ask("PUT", op["key"], op["value"])
        return {"ok": None}
    return {"unsupported": True}


print('{"ready":true}', flush=True)
for line in sys.stdin:
    try:
        answer = execute(json.loads(line))
    except (OSError, http.client.HTTPException) as e:  # The write may have happened.
        answer = {"unknown": str(e)}
    print(json.dumps(answer), flush=True)
