#!/usr/bin/env python3
"""The role monitor of journal_store.py. It has no data, and answers any request with a 404."""
import http.server
import os
import pathlib
import sys
import time

data, shared = pathlib.Path(os.environ["LAB_DATA"]), pathlib.Path(os.environ["LAB_SHARED"])
marker = shared / "process-monitor"


def note(event):
    with open(shared / "journal", "a") as journal:
        journal.write(f"{time.monotonic_ns()} {os.environ['LAB_NODE']} {event} - 0\n")


note("starts")
(data / "started").write_text("yes")
if marker.exists() and os.environ["BUG"] == "role-fails-to-start":
    note("crashes")
    sys.exit(3)
if marker.exists() and os.environ["BUG"] == "role-stays-unready":
    (shared / "unready").touch()
    note("crashes")
marker.touch()
if os.environ["ROLES"] == "listener":
    os.chdir(data)
    address = os.environ["LAB_IP"], 9333
    http.server.ThreadingHTTPServer(address, http.server.SimpleHTTPRequestHandler).serve_forever()
time.sleep(3600)
