#!/usr/bin/env python3
"""A store of one node with one quirk of real stores: http_store.py QUIRK HOST:PORT.

The quirks that go wrong now and then spare the keys of the lab's calibration.
"""
from __future__ import annotations

import itertools
import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlparse

QUIRK, ADDRESS = sys.argv[1:]
values: dict[str, str] = {}
lock = threading.Lock()
reads, writes = itertools.count(1), itertools.count(1)


def read(key: str) -> tuple[int, str]:
    if QUIRK == "answers-100-mb" and not key.startswith("lab"):
        return 200, "7" * 10**8
    if QUIRK == "errors-with-200" and (key not in values or key == "r1" and next(reads) % 2):
        return 200, "Error: no leader" if key in values else "Error: no rows"
    if key not in values:
        return 200 if QUIRK == "absent-is-empty" else 404, ""
    if QUIRK == "value-in-json":
        return 200, json.dumps({"key": key, "value": values[key]})
    return 200, values[key]


def write(key: str, body: str, old: str | None, content_type: str) -> tuple[int, str]:
    is_tenth = not key.startswith("lab") and next(writes) % 10 == 0
    if QUIRK == "cas-answers-false" and old is not None and values.get(key, "") != old:
        return 200, "false"
    if QUIRK == "error-in-the-body" and is_tenth:
        return 200, json.dumps({"error": "the table is locked"})
    if QUIRK == "needs-content-type":
        if "json" not in content_type:
            return 415, ""
        body = json.loads(body)["value"]
    values[key] = body
    if QUIRK == "done-but-answered-400" and is_tenth:
        return 400, "not the leader"
    return 200, json.dumps({"changed": 1}) if QUIRK == "error-in-the-body" else "true"


class Node(BaseHTTPRequestHandler):
    protocol_version, wbufsize = "HTTP/1.1", -1

    def serve(self) -> None:
        url = urlparse(self.path)
        key, query = url.path[1:], dict(parse_qsl(url.query, keep_blank_values=True))
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        content_type = self.headers.get("Content-Type", "")
        with lock:
            if self.command == "GET":
                status, text = read(key)
            else:
                status, text = write(key, body, query.get("old"), content_type)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    do_GET = do_PUT = serve

    def log_message(self, format: str, *arguments: object) -> None:
        pass


host, port = ADDRESS.rsplit(":", 1)
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer((host, int(port)), Node).serve_forever()
