"""A store in memory without replication.

BUG=aged: it drops the writes of all rounds but the first. BUG=start: it does not start.
The file named by BUSY appears once the workload runs.
"""
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

BUG = os.environ.get("BUG")
values: dict[str, bytes] = {}


class Requests(BaseHTTPRequestHandler):
    def answer(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        value = values.get(self.path)
        self.answer(200 if value else 404, value or b"")

    def do_PUT(self) -> None:
        value = self.rfile.read(int(self.headers["Content-Length"]))
        if BUG != "aged" or "round" not in self.path:
            values[self.path] = value
        if value == b"9" and "lab-" not in self.path:
            Path(os.environ["BUSY"]).touch()
        self.answer(200)


if BUG == "start":
    sys.exit("error: store.conf is missing")
host, port = os.environ["LAB_LISTEN"].split(":")
ThreadingHTTPServer((host, int(port)), Requests).serve_forever()
