#!/usr/bin/env python3
"""A store with one log. The argument selects a bug:

delete-not-synced: a delete is acknowledged without an fsync.
skips-running-sync: a write that arrives during an fsync takes that fsync for its own.
moves-reads, moves-writes: such requests are rejected for the "hot" keys.
"""
import json
import os
import socketserver
import sys

bug = sys.argv[1]
values = {}
is_syncing = False
log = os.open(os.environ["LAB_DATA"] + "/log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open(os.environ["LAB_DATA"], os.O_RDONLY))
for line in open(log, "rb", closefd=False):
    try:
        values.update(json.loads(line))
    except ValueError:
        pass  # A write that a crash has torn.


def update(key, value):
    global is_syncing
    skips = {"delete-not-synced": value is None, "skips-running-sync": is_syncing}.get(bug)
    record = f"\n{json.dumps({key: value})}\n".encode()
    is_syncing = True
    try:
        if os.write(log, record) < len(record):
            os._exit(1)
        if not skips:
            os.fsync(log)
    except OSError:
        os._exit(1)
    is_syncing = False
    values[key] = value


def answer(method, key, body):
    if "hot" in key and bug == ("moves-reads" if method == "GET" else "moves-writes"):
        return 400, "MOVED"
    if method == "GET":
        return (404, "") if values.get(key) is None else (200, values[key])
    update(key, body if method == "PUT" else None)
    return 200, ""


class Client(socketserver.StreamRequestHandler):
    def handle(self):
        while request := self.rfile.readline().decode().split():
            headers = dict(it.lower().split(b":", 1) for it in iter(self.rfile.readline, b"\r\n"))
            body = self.rfile.read(int(headers.get(b"content-length", 0))).decode()
            status, text = answer(request[0], request[1], body)
            head = f"HTTP/1.1 {status} X\r\nContent-Length: {len(text)}\r\n\r\n"
            self.wfile.write((head + text).encode())


host, port = os.environ["LAB_LISTEN"].rsplit(":", 1)
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer((host, int(port)), Client).serve_forever()
