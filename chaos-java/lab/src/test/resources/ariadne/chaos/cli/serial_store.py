#!/usr/bin/env python3
"""An HTTP store of registers that takes SECONDS for each request. Its nodes share one directory.

LOCK=cluster serves one request at a time, LOCK=node one on each node, and LOCK=none all at once.
With FORGETS=yes, a node that restarts deletes all data. A request whose client has left is still
executed.
"""
import contextlib
import fcntl
import http.server
import os
import pathlib
import time

SECONDS = float(os.environ["SECONDS_EACH"])
LOCK = os.environ.get("LOCK", "cluster")
SHARED = pathlib.Path(os.environ["LAB_SHARED"])
OWN = pathlib.Path(os.environ["LAB_DATA"])


@contextlib.contextmanager
def turn():
    """Waits for the lock. The kernel releases it if the node is killed."""
    with open((SHARED if LOCK == "cluster" else OWN) / "lock", "a", encoding="utf-8") as lock:
        if LOCK != "none":
            fcntl.flock(lock, fcntl.LOCK_EX)
        time.sleep(SECONDS)
        yield


class Handler(http.server.BaseHTTPRequestHandler):
    def file(self):
        return SHARED / ("key" + self.path.replace("/", "-"))

    def do_GET(self):
        with turn():
            try:
                self.answer(200, self.file().read_bytes())
            except FileNotFoundError:
                self.answer(404, b"")

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"]))
        with turn():
            draft = SHARED / f"draft-{os.getpid()}-{id(self)}"
            draft.write_bytes(value)
            draft.replace(self.file())
            self.answer(200, b"")

    def answer(self, status, body):
        with contextlib.suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 128


if os.environ.get("FORGETS") == "yes" and (OWN / "started").exists():
    for key in SHARED.glob("key-*"):
        key.unlink(missing_ok=True)
(OWN / "started").touch()
host, port = os.environ["LAB_LISTEN"].rsplit(":", 1)
Server((host, int(port)), Handler).serve_forever()
