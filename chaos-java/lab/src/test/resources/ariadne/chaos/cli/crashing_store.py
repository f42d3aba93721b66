#!/usr/bin/env python3
"""A single node whose first process ends as ENDING says, soon after its sixtieth write.

With "no-leader", it rejects every write instead.
"""
import http.server
import os
import pathlib
import sys
import threading
import time
import traceback
import uuid

ENDING, DATA = os.environ["ENDING"], pathlib.Path(os.environ["LAB_DATA"])
IS_RESTARTED = (DATA / "started").exists()
written = []


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, status, body=b""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        file = DATA / self.path.encode().hex()
        self.answer(*((200, file.read_bytes()) if file.exists() else (404,)))

    def do_PUT(self):
        if ENDING == "no-leader":
            return self.answer(503, b"not the leader")
        if ENDING == "in-calibration":
            written.extend(range(60))
            time.sleep(9)
        draft = DATA / uuid.uuid4().hex
        draft.write_bytes(self.rfile.read(int(self.headers["Content-Length"])))
        draft.replace(DATA / self.path.encode().hex())
        written.append(self.path)
        self.answer(200)

    def log_message(self, *_):
        pass


def fail():
    raise IndexError("the log has a gap")


def catch():
    try:
        fail()
    except IndexError:
        traceback.print_exc()


(DATA / "started").touch()
if ENDING == "before-listening":
    fail()
host, _, port = os.environ["LAB_LISTEN"].rpartition(":")
server = http.server.ThreadingHTTPServer((host, int(port)), Handler)
server.handle_error = lambda *_: None
threading.Thread(target=server.serve_forever, daemon=True).start()
while len(written) < 60 or IS_RESTARTED:
    time.sleep(0.05)
if ENDING == "caught":
    catch()
    sys.exit(1)
fail()
