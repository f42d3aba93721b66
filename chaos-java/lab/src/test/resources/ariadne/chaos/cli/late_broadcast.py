"""A correct broadcast whose messages arrive late. One node crashes once, at the 40th message.

The arguments are the folder of node.py, and a directory that all nodes share.
"""
import importlib
import os
import pathlib
import sys
import time

sys.path.append(sys.argv[1])
node = importlib.import_module("node").Node()
shared = pathlib.Path(sys.argv[2])


def messages(age):
    return [int(it.name) for it in shared.glob("[0-9]*") if it.stat().st_mtime < time.time() - age]


@node.on("topology")
def topology(_):
    return {"type": "topology_ok"}


@node.on("broadcast")
def broadcast(body):
    (shared / str(body["message"])).touch()
    if len(messages(0)) >= 40 and not (shared / "crashed").exists():
        (shared / "crashed").touch()
        os._exit(3)
    return {"type": "broadcast_ok"}


@node.on("read")
def read(_):
    return {"type": "read_ok", "messages": messages(0.5)}


node.run()
