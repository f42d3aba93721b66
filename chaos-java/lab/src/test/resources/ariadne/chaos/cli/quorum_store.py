#!/usr/bin/env python3
"""A store whose writes reach a majority, and whose reads take the newest value of a majority.

These bugs can be switched on:
REPLICA_FSYNC=no: only the node that got the request syncs a write.
JOIN=overrule: a node that starts makes the others forget the keys written since their start.
CRASH=read: a node exits when a peer reads the key "majority" from it.
CRASH=write: it exits when a peer writes that key.
CRASH=failover: n2 exits when a peer is down, if it began with an empty log and has a "hot" key.
CRASH=error: a node that cannot write tells its peers, and they exit.
NEEDS=all: a write fails unless all nodes are up.
"""
import json
import os
import time
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock

own = os.environ["LAB_LISTEN"]
nodes = [peer.split("=")[1] for peer in os.environ["LAB_PEERS"].split(",")]
lock = Lock()
values = {}
log = os.open(os.environ["LAB_DATA"] + "/log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open(os.environ["LAB_DATA"], os.O_RDONLY))
with open(log, "rb", closefd=False) as lines:
    for line in lines:
        try:
            key, entry = json.loads(line)
            values[key] = entry
        except ValueError:
            pass  # A write that a crash has torn.
recovered = set(values)


def save(key, entry, sync):
    record = b"\n" + json.dumps([key, entry]).encode() + b"\n"
    with lock:
        try:
            if os.write(log, record) < len(record):
                os._exit(1)
            if sync:
                os.fsync(log)
        except OSError:
            if os.environ.get("CRASH") == "error":
                ask_others("/error", None)
            os._exit(1)
        values[key] = entry


def crash_in_failover():
    is_used = not recovered and any("hot" in key for key in values)
    if os.environ.get("CRASH") == "failover" and own == nodes[1] and is_used:
        print("error: lost a peer", flush=True)
        os._exit(1)


def ask_others(key, entry):
    answers = []
    for node in set(nodes) - {own}:
        try:
            connection = HTTPConnection(node, timeout=1)
            connection.request("POST", key, json.dumps(entry))
            answers.append(json.load(connection.getresponse()))
        except (OSError, HTTPException, ValueError):
            crash_in_failover()
    return answers


class Node(BaseHTTPRequestHandler):
    def answer(self, status, text=""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def body(self):
        return self.rfile.read(int(self.headers["Content-Length"])).decode()

    def do_GET(self):
        answers = ask_others(self.path, None) + [values.get(self.path, [0, ""])]
        version, value = max(answers)
        self.answer(503 if len(answers) <= len(nodes) // 2 else 200 if version else 404, value)

    def do_PUT(self):
        entry = [time.time_ns(), self.body()]
        save(self.path, entry, True)
        needed = len(nodes) - 1 if os.environ.get("NEEDS") == "all" else len(nodes) // 2
        self.answer(200 if len(ask_others(self.path, entry)) >= needed else 503)

    def do_POST(self):
        entry = json.loads(self.body())
        if self.path == "/majority" and os.environ.get("CRASH") == ("write" if entry else "read"):
            print("error: replica crashed", flush=True)
            os._exit(1)
        elif self.path == "/error":
            print("error: a peer cannot write", flush=True)
            os._exit(1)
        elif self.path == "/join":
            for key in set(values) - recovered:
                del values[key]
        elif entry:
            save(self.path, entry, os.environ.get("REPLICA_FSYNC") != "no")
        self.answer(200, json.dumps(values.get(self.path, [0, ""])))

    def log_message(self, *_):
        pass


if os.environ.get("JOIN") == "overrule":
    ask_others("/join", None)
host, port = own.rsplit(":", 1)
ThreadingHTTPServer((host, int(port)), Node).serve_forever()
