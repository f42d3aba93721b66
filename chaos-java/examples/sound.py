#!/usr/bin/env python3
"""A store of one node that keeps its word: the lab must never accuse it.

It speaks HTTP or, with --speak redis, the protocol of Redis. With --client it is a client program
for the HTTP one, with the operations of all workloads. It forces each change before it answers, so
it survives a kill, and ends if its disk fails. It can be slow, silent for some seconds, and lose
answers, and is right still.
"""
import argparse
import http.client
import json
import os
import random
import socketserver
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from typing import Any, BinaryIO
from urllib.parse import parse_qs, urlsplit

Operation = dict[str, Any]
READS = ("read", "members", "poll", "count", "watch", "revision", "messages", "echo")
LEASE_SECONDS = 2


class Store:
    """Executes one operation after the other, as the lab's clients name them."""

    def __init__(self, path: str) -> None:
        self.lock = threading.Lock()
        self.values: dict[str, Any] = {}
        self.events: list[tuple[str, list[Any]]] = []
        self.leases: dict[str, float] = {}
        self.ids = 0
        text = b""
        if os.path.exists(path):
            with open(path, "rb") as old:
                text = old.read()
        text = text[:text.rfind(b"\n") + 1]  # A line that a kill cut off had no answer.
        # After a failed force nobody knows what is on the disk, so all is written again.
        with open(path + ".new", "wb") as new:
            new.write(text)
            new.flush()
            os.fsync(new.fileno())
        os.replace(path + ".new", path)
        folder = os.open(os.path.dirname(path) or ".", os.O_RDONLY)
        os.fsync(folder)
        os.close(folder)
        self.log = open(path, "ab")
        for line in text.splitlines():
            self.apply(json.loads(line))

    def execute(self, op: Operation) -> Operation:
        with self.lock:
            if op["f"] not in READS:
                op["now"] = time.monotonic()  # It does not begin again with the process.
                try:
                    self.log.write(json.dumps(op).encode() + b"\n")
                    self.log.flush()
                    os.fsync(self.log.fileno())
                except OSError as error:
                    print(error, file=sys.stderr, flush=True)
                    os._exit(1)  # Else the next change would take this one to the disk.
            return self.apply(op)

    def apply(self, op: Operation) -> Operation:
        method = getattr(self, "do_" + op["f"], None)
        answer: Operation = {"unsupported": True} if method is None else method(op)
        return answer

    def many(self, op: Operation) -> list[Any]:
        found: list[Any] = self.values.setdefault(str(op["key"]), [])
        return found

    def do_read(self, op: Operation) -> Operation:
        return {"ok": self.values.get(op["key"])}

    def do_write(self, op: Operation) -> Operation:
        self.values[op["key"]] = op["value"]
        self.events.append((op["key"], [len(self.events) + 1, op["value"]]))
        return {"ok": None}

    def do_cas(self, op: Operation) -> Operation:
        found = self.values.get(op["key"])
        return self.do_write(op) if found == op["old"] else {"mismatch": found}

    def do_add(self, op: Operation) -> Operation:
        if op["value"] not in self.many(op):
            self.many(op).append(op["value"])
        return {"ok": None}

    def do_members(self, op: Operation) -> Operation:
        return {"ok": list(self.values.get(op["key"], []))}

    do_messages = do_members
    do_broadcast = do_add

    def do_enqueue(self, op: Operation) -> Operation:
        self.many(op).append(op["value"])
        return {"ok": None}

    def do_dequeue(self, op: Operation) -> Operation:
        return {"ok": self.many(op).pop(0) if self.many(op) else None}

    def do_send(self, op: Operation) -> Operation:
        self.many(op).append([len(self.many(op)), op["value"]])
        return {"ok": str(len(self.many(op)) - 1)}

    def do_poll(self, op: Operation) -> Operation:
        return {"ok": self.values.get(op["key"], [])[int(op["value"]):]}

    def do_increment(self, op: Operation) -> Operation:
        self.values[op["key"]] = str(int(self.values.get(op["key"], "0")) + int(op["value"]))
        return {"ok": None}

    do_count = do_read

    def do_generate(self, op: Operation) -> Operation:
        self.ids += 1
        return {"ok": str(self.ids)}

    do_lock = do_generate  # Whoever locks later has a larger number, and the lock.

    def do_unlock(self, op: Operation) -> Operation:
        return {"ok": None}

    def do_echo(self, op: Operation) -> Operation:
        return {"ok": op["value"]}

    def do_txn(self, op: Operation) -> Operation:
        done = []
        for f, key, *value in op["ops"]:
            if f == "append":
                self.many({"key": key}).append(value[0])
            elif f == "w":
                self.values[str(key)] = value[0]
            else:
                found = self.values.get(str(key))
                value = [list(found) if isinstance(found, list) else found]
            done.append([f, key, *value])
        return {"ok": done}

    def do_transfer(self, op: Operation) -> Operation:
        source, target, amount = str(op["from"]), str(op["to"]), int(op["amount"])
        if int(self.values[source]) < amount:
            return {"fail": "TOOLITTLE"}
        self.values[source] = int(self.values[source]) - amount
        self.values[target] = int(self.values[target]) + amount
        return {"ok": None}

    def do_acquire(self, op: Operation) -> Operation:
        holder = self.values.get(op["key"])
        if holder is not None and self.leases.get(holder, 0) > op["now"]:
            return {"mismatch": holder}
        self.values[op["key"]] = op["value"]
        self.leases[op["value"]] = op["now"] + LEASE_SECONDS
        return {"ok": str(LEASE_SECONDS)}

    def do_renew(self, op: Operation) -> Operation:
        if self.leases.get(op["value"], 0) <= op["now"]:
            return {"mismatch": None}
        self.leases[op["value"]] = op["now"] + LEASE_SECONDS
        return {"ok": str(LEASE_SECONDS)}

    def do_release(self, op: Operation) -> Operation:
        self.leases.pop(op["value"], None)
        return {"ok": None}

    def do_watch(self, op: Operation) -> Operation:
        events = self.events[max(0, int(op["value"]) - 1):]
        return {"ok": [event for key, event in events if key.startswith(op["key"])]}

    def do_revision(self, op: Operation) -> Operation:
        last = (event[0] for key, event in reversed(self.events) if key.startswith(op["key"]))
        return {"ok": str(next(last, 0))}


class Trouble:
    """What may happen to an operation or to its answer. None of it is wrong."""

    def __init__(self, late: float, lost: int, silent: float) -> None:
        self.late = late
        self.lost = lost
        self.silent = silent
        self.start = time.monotonic()

    def wait(self) -> None:
        """Waits before an operation, or before its answer."""
        if random.randrange(20) == 0:
            time.sleep(self.late)
        place = (time.monotonic() - self.start) % (3 * self.silent) if self.silent else 0
        if place > 2 * self.silent:
            time.sleep(3 * self.silent - place)

    def loses_answer(self) -> bool:
        return random.randrange(100) < self.lost


def execute(op: Operation) -> Operation:
    trouble.wait()
    answer = store.execute(op)
    trouble.wait()
    if trouble.loses_answer():
        raise ConnectionAbortedError("the answer is lost")
    return answer


class HttpFace(BaseHTTPRequestHandler):
    """GET /key, PUT /key, PUT /key?old=value, and POST / with an operation in JSON."""
    protocol_version = "HTTP/1.1"

    def answer(self, status: int, value: Any = "") -> None:
        body = str(value).encode()
        head = f"HTTP/1.1 {status} -\r\nContent-Length: {len(body)}\r\n\r\n"
        self.wfile.write(head.encode() + body)

    def body(self) -> str:
        return self.rfile.read(int(self.headers["Content-Length"])).decode()

    def do_GET(self) -> None:
        value = execute({"f": "read", "key": self.path[1:]})["ok"]
        self.answer(404 if value is None else 200, "" if value is None else value)

    def do_PUT(self) -> None:
        url = urlsplit(self.path)
        op: Operation = {"f": "write", "key": url.path[1:], "value": self.body()}
        if url.query:
            op |= {"f": "cas", "old": parse_qs(url.query).get("old", [""])[0] or None}
        self.answer(200 if "ok" in execute(op) else 409)

    def do_POST(self) -> None:
        self.answer(200, json.dumps(execute(json.loads(self.body()))))

    def log_message(self, *_: Any) -> None:
        pass


class RedisFace(socketserver.StreamRequestHandler):
    """The commands that the lab sends. It has no Lua, but knows the scripts by their words."""
    commands = {"GET": "read", "SET": "write", "SADD": "add", "SMEMBERS": "members",
                "RPUSH": "enqueue", "LPOP": "dequeue", "INCRBY": "increment"}

    def handle(self) -> None:
        while head := self.rfile.readline():
            words = [self.word(self.rfile) for _ in range(int(head[1:]))]
            self.wfile.write(self.answer(words))

    @staticmethod
    def word(source: BinaryIO) -> str:
        return source.read(int(source.readline()[1:]) + 2)[:-2].decode()

    def answer(self, words: list[str]) -> bytes:
        if words[0] == "EVAL":
            return self.script(words[1], words[3:])
        if words[0] not in self.commands:
            return b"-ERR unknown command\r\n"
        op = {"f": self.commands[words[0]], "key": words[1], "value": words[-1]}
        return self.encoded(execute(op)["ok"])

    def script(self, text: str, words: list[str]) -> bytes:
        if "DECRBY" in text:
            names = dict(zip(("from", "to", "amount"), words))
            answer = execute({"f": "transfer", **names})
            return b"-TOOLITTLE\r\n" if "fail" in answer else self.encoded(None)
        if "RPUSH" in text:
            steps = [words[i:i + 3] for i in range(0, len(words), 3)]
            done = execute({"f": "txn", "ops": steps})["ok"]
            return self.encoded([step[2] for step in done if step[0] == "r"])
        key, old, value = words
        answer = execute({"f": "cas", "key": key, "old": old or None, "value": value})
        return self.encoded(["ok"] if "ok" in answer else ["mismatch", answer["mismatch"]])

    def encoded(self, value: Any) -> bytes:
        if value is None:
            return b"$-1\r\n"
        if isinstance(value, list):
            return b"*%d\r\n" % len(value) + b"".join(map(self.encoded, value))
        text = str(value).encode()
        return b"$%d\r\n%s\r\n" % (len(text), text)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 100

    def handle_error(self, *_: Any) -> None:
        pass  # The connection is closed, as one of a client that left.


def serve_lines() -> None:
    """Reads one operation per line and prints one answer per line."""
    connection = http.client.HTTPConnection(os.environ["LAB_ADDRESS"], timeout=2)
    print('{"ready":true}', flush=True)
    for line in sys.stdin:
        try:
            if connection.sock is None:
                connection.connect()
        except OSError as error:
            print(json.dumps({"fail": str(error)}), flush=True)
            continue
        try:
            connection.request("POST", "/", line.strip())
            answer = connection.getresponse().read().decode(errors="backslashreplace")
            if not answer:  # http.client accepts headers that are cut off.
                raise ConnectionError("the connection was closed")
            print(answer, flush=True)
        except (OSError, http.client.HTTPException) as error:  # It may have happened.
            connection.close()
            print(json.dumps({"unknown": repr(error)}), flush=True)


def main(kind: type[Store] = Store) -> None:
    """Reads the options, and serves."""
    global store, trouble
    options = argparse.ArgumentParser(description="A store that the lab must never accuse.")
    options.add_argument("--client", action="store_true", help="be a client of $LAB_ADDRESS")
    options.add_argument("--listen", default="127.0.0.1:8080", help="HOST:PORT")
    options.add_argument("--data", default=".", help="a directory")
    options.add_argument("--speak", choices=("http", "redis"), default="http")
    options.add_argument("--late", type=float, default=0, help="seconds that one in 20 waits")
    options.add_argument("--lost", type=int, default=0, help="percent of answers that never come")
    options.add_argument("--silent", type=float, default=0, help="seconds, after twice as long")
    args = options.parse_args()
    if args.client:
        serve_lines()
        return
    store = kind(os.path.join(args.data, "operations"))
    trouble = Trouble(args.late, args.lost, args.silent)
    host, port = args.listen.rsplit(":", 1)
    face = RedisFace if args.speak == "redis" else HttpFace
    Server((host, int(port)), face).serve_forever()


store: Store
trouble: Trouble
if __name__ == "__main__":
    main()
