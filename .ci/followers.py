#!/usr/bin/env python3
"""A correct store in which only the last node serves. The others reject with status 200."""
import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

LEADER = os.environ["LAB_NODES"].split(",")[-1]
VALUES: dict[str, str] = {}


class Handler(BaseHTTPRequestHandler):
    def answer(self, body: object) -> None:
        if os.environ["LAB_NODE"] != LEADER:
            body = {"ok": False, "error": "not the leader"}
        data = json.dumps(body).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def do_GET(self) -> None:
        self.answer({"value": VALUES.get(self.path)})

    def do_PUT(self) -> None:
        VALUES[self.path] = self.rfile.read(int(self.headers["Content-Length"])).decode()
        self.answer({"acks": 2})


host, port = os.environ["LAB_LISTEN"].split(":")
ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
