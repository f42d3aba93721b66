#!/usr/bin/env python3
"""Tests that the bundled clients never answer "fail" or "ok" for a write whose answer they missed.

usage: silent_server.py [DATABASE...]     default: each database that has a client of its own

One real node runs in a network namespace without a route out. Each client runs in another one,
and reaches the node through a proxy. For each kind of write, the proxy lets the node answer 0, 1,
2 ... requests and withholds the next answer, until the write succeeds. It stays silent, closes the
connection, or closes it within the answer. In the last trial before the success the node had the
whole write, so the client must answer "unknown". Whenever it answers "fail", a read must show that
nothing changed. No read may show that a write was applied twice.
"""
import ctypes
import itertools
import json
import os
import select
import socket
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Callable, NamedTuple

DATABASES = Path(__file__).resolve().parents[3]
IP = "10.77.0.11"
CLONE_NEWNET = 0x40000000
START_SECONDS = 120
SILENT_SECONDS = 5  # Longer than the timeouts of the clients. One that has none gets a close then.
MOST_REQUESTS = 30

Json = dict[str, Any]


class Write(NamedTuple):
    """A write, what comes before it, and a read with its answer if the write had no effect."""
    before: list[Json]
    operation: Json
    probe: Json | None = None
    unchanged: Any = None
    twice: Any = None  # Its answer if the write was applied twice, where that shows.


def op(f: str, key: int, **more: Any) -> Json:
    return {"f": f, "key": f"k{key}", **more}


def txn(*steps: list[Any]) -> Json:
    return {"f": "txn", "ops": list(steps)}


# By name, the write on a new key k. The key k + 1 is new, too.
WRITES: dict[str, Callable[[int], Write]] = {
    "create": lambda k: Write([], op("write", k, value="2"), op("read", k)),
    "overwrite": lambda k: Write(
        [op("write", k, value="1")], op("write", k, value="2"), op("read", k), "1"),
    "delete": lambda k: Write([op("write", k, value="1")], op("delete", k), op("read", k), "1"),
    "cas of nothing": lambda k: Write([], op("cas", k, old=None, value="2"), op("read", k)),
    "cas": lambda k: Write(
        [op("write", k, value="1")], op("cas", k, old="1", value="2"), op("read", k), "1"),
    "add": lambda k: Write([op("add", k, value="1")], op("add", k, value="2"),
                           op("members", k), ["1"], ["1", "2", "2"]),
    "increment": lambda k: Write([op("increment", k, value="1")], op("increment", k, value="2"),
                                 op("count", k), "1", "5"),
    "enqueue": lambda k: Write([], op("enqueue", k, value="2"), op("dequeue", k)),
    "dequeue": lambda k: Write(
        [op("enqueue", k, value="1")], op("dequeue", k), op("dequeue", k), "1"),
    "send": lambda k: Write([], op("send", k, value="2"), op("poll", k, value="0"), []),
    "generate": lambda k: Write([op("generate", k)], op("generate", k)),
    "acquire": lambda k: Write([], op("acquire", k, value=str(k)), op("read", k)),
    "renew": lambda k: Write([op("acquire", k, value=str(k))], op("renew", k, value=str(k))),
    "release": lambda k: Write([op("acquire", k, value=str(k))], op("release", k, value=str(k))),
    "txn w": lambda k: Write([], txn(["w", k, 2]), txn(["r", k]), [["r", k, None]]),
    "txn append": lambda k: Write([], txn(["append", k, 2]), txn(["r", k]), [["r", k, None]],
                                  [["r", k, [2, 2]]]),
    "transfer": lambda k: Write(
        [txn(["w", k, 5], ["w", k + 1, 5])], {"f": "transfer", "from": k, "to": k + 1, "amount": 1},
        txn(["r", k]), [["r", k, 5]], [["r", k, 3]]),
}
keys = itertools.count(2, 2)


class Unsupported(Exception):
    """The database lacks an operation."""


class Proxy:
    """Forwards connections to the node, and can withhold its answers."""

    def __init__(self) -> None:
        self.answers_left: int | None = None  # None: all pass.
        self.ending = "silent"
        self.withheld = threading.Event()
        self.peers: dict[socket.socket, socket.socket] = {}
        self.nodes: set[socket.socket] = set()
        self.asked: set[socket.socket] = set()
        self.muted: set[socket.socket] = set()
        self.listeners: list[socket.socket] = []
        self.lock = threading.Lock()

    def withhold(self, after_answers: int, ending: str) -> None:
        with self.lock:
            self.withheld.clear()
            self.answers_left, self.ending = after_answers, ending

    def heal(self) -> None:
        with self.lock:
            self.answers_left = None
            for node in list(self.muted):
                self.close(node)

    def close(self, end: socket.socket) -> None:
        for each in (end, self.peers[end]):
            del self.peers[each]
            self.muted.discard(each)
            each.close()

    def run(self) -> None:
        while True:
            try:
                ready = select.select([*self.listeners, *self.peers], [], [], 0.1)[0]
            except (OSError, ValueError):
                continue  # heal() has closed one of them.
            with self.lock:
                for end in ready:
                    if end in self.listeners:
                        self.accept(end)
                    elif end in self.peers:
                        self.forward(end)

    def accept(self, listener: socket.socket) -> None:
        client = listener.accept()[0]
        node = socket.create_connection((IP, listener.getsockname()[1]))
        self.peers |= {client: node, node: client}
        self.nodes.add(node)

    def forward(self, end: socket.socket) -> None:
        try:
            data = end.recv(1 << 16)
            if end not in self.nodes:
                self.asked.add(self.peers[end])
            elif end in self.asked:  # The first part of an answer decides for all of it.
                self.asked.remove(end)
                if self.answers_left == 0:
                    self.muted.add(end)
                    self.withheld.set()
                    if self.ending == "cut":
                        self.peers[end].sendall(data[:len(data) // 2])
                elif self.answers_left is not None:
                    self.answers_left -= 1
            if not data or end in self.muted and self.ending != "silent":
                self.close(end)
            elif end not in self.muted:
                self.peers[end].sendall(data)
        except OSError:
            self.close(end)


class Client:
    """The client program, in a network of its own whose only server is the proxy."""

    def __init__(self, folder: Path, ports: set[int]) -> None:
        self.proxy = Proxy()
        with ThreadPoolExecutor(1) as isolated:  # A network namespace belongs to a thread.
            self.process = isolated.submit(self.start, folder, ports).result()
        threading.Thread(target=self.proxy.run, daemon=True).start()
        assert self.answer(START_SECONDS) == {"ready": True}

    def start(self, folder: Path, ports: set[int]) -> "subprocess.Popen[bytes]":
        assert ctypes.CDLL(None).unshare(CLONE_NEWNET) == 0
        make_network()
        self.proxy.listeners = [socket.create_server((IP, port)) for port in ports]
        return subprocess.Popen(
            [folder / "client"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)

    def send(self, operation: Json) -> None:
        assert self.process.stdin
        self.process.stdin.write(json.dumps(operation).encode() + b"\n")

    def answer(self, seconds: float) -> Json:
        """Empty if there is none in time."""
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], seconds)[0]:
            return {}
        line = self.process.stdout.readline()
        assert line, "the client exited"
        answer: Json = json.loads(line)
        if "unsupported" in answer:
            raise Unsupported
        return answer

    def succeed(self, operation: Json) -> Any:
        """Repeats an operation until it succeeds, since a connection may have been closed."""
        deadline = time.monotonic() + START_SECONDS
        while True:
            self.send(operation)
            answer = self.answer(START_SECONDS)
            if "ok" in answer:
                return answer["ok"]
            assert answer and time.monotonic() < deadline, f"{operation} got {answer}"
            time.sleep(0.2)

    def attempt(self, write: Write, answers: int, ending: str) -> tuple[Json, bool]:
        """The answer to a write, and whether the proxy has withheld something."""
        for operation in write.before:
            self.succeed(operation)
        if write.probe and not write.before:
            self.succeed(write.probe)  # So that the client is connected.
        self.proxy.withhold(answers, ending)
        self.send(write.operation)
        try:
            answer = self.answer(SILENT_SECONDS)
        finally:
            self.proxy.heal()
        if not answer:
            answer = self.answer(START_SECONDS)
            if "ok" in answer:  # It has retried. The lab would have stopped waiting.
                answer = {"unknown": "no answer in time"}
        return answer, self.proxy.withheld.is_set()


def same(value: Any, expected: Any) -> bool:
    """Clients may give numbers as text."""
    return json.dumps(value).replace('"', "") == json.dumps(expected).replace('"', "")


def sweep(client: Client, name: str, ending: str) -> None:
    last: Json = {}
    for answers in range(MOST_REQUESTS):
        write = WRITES[name](next(keys))
        answer, was_withheld = client.attempt(write, answers, ending)
        trial = f"{name}, {ending} after {answers} answers"
        if write.probe and write.twice:
            assert not same(client.succeed(write.probe), write.twice), f"{trial}: applied twice"
        if "ok" in answer:
            assert "unknown" in last, f"{trial}: ok, and one answer earlier {last or 'no trial'}"
            return
        if "fail" in answer and write.probe:
            found = client.succeed(write.probe)
            assert same(found, write.unchanged), f"{trial}: {answer}, but a read finds {found}"
        if was_withheld:
            last = answer
    raise AssertionError(f"{name} never succeeds: {answer}")


def test_writes(folder: Path, ports: set[int], names: list[str]) -> list[str]:
    """Returns those that the database has."""
    client = Client(folder, ports)
    tested = []
    for name in names:
        try:
            for ending in ("closed", "cut", "silent"):
                sweep(client, name, ending)
            tested.append(name)
        except Unsupported:
            pass
    return tested


def make_network() -> None:
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["ip", "address", "add", IP, "dev", "lo"], check=True)


def listening_ports() -> set[int]:
    rows = [row.split() for table in Path("/proc/thread-self/net").glob("tcp*")
            for row in table.read_text().splitlines()[1:]]
    return {int(row[1].split(":")[1], 16) for row in rows if row[3] == "0A"}


def test_database(folder: Path, data: str) -> None:
    """Runs as the first process of new namespaces, so the node ends with it."""
    settings = (folder / "target.properties").read_text().splitlines()
    port = next(int(line[5:]) for line in settings if line.startswith("port="))
    address = f"{IP}:{port}"
    os.environ.update(
        LAB_NODE="n1", LAB_NODES="n1", LAB_IP=IP, LAB_IPS=IP, LAB_LISTEN=address,
        LAB_ADDRESS=address, LAB_PEERS="n1=" + address, LAB_DATA=data, TTL="60")
    make_network()
    node = subprocess.Popen([folder / "start"], stdout=sys.stderr, cwd=data)
    deadline = time.monotonic() + START_SECONDS
    while port not in listening_ports():
        assert node.poll() is None and time.monotonic() < deadline, "the node does not start"
        time.sleep(0.2)
    if (folder / "setup").exists():
        subprocess.run([folder / "setup"], stdout=sys.stderr, check=True)
    time.sleep(1)  # Redis' Sentinel listens a moment later.
    ports, names, clients = listening_ports(), list(WRITES), 4
    with ThreadPoolExecutor(clients) as pool:
        parts = pool.map(lambda i: test_writes(folder, ports, names[i::clients]), range(clients))
        tested = sorted(itertools.chain(*parts))
    assert tested, "the client has no write"
    print(f"{folder.name}: {', '.join(tested)}")


def passes(folder: Path) -> bool:
    if subprocess.run([folder / "fetch"], stdout=sys.stderr).returncode != 0:
        print(f"{folder.name}: FAILED to fetch it")
        return False
    with tempfile.TemporaryDirectory() as data, tempfile.TemporaryFile("w+") as log:
        namespaces = ["--user", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child"]
        command = ["unshare", *namespaces, sys.executable, __file__, "--node", str(folder), data]
        if subprocess.run(command, stderr=log).returncode == 0:
            return True
        log.seek(0)
        print(f"{folder.name}: FAILED", *log.readlines()[-40:], sep="  ")
        return False


def main(names: list[str]) -> int:
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ariadne"
    cache.mkdir(parents=True, exist_ok=True)
    os.environ.update(LAB_CACHE=str(cache), PATH=f"{os.environ['PATH']}:/usr/sbin:{DATABASES}",
                      PYTHONPATH=str(DATABASES / "python"), PYTHONDONTWRITEBYTECODE="yes")
    # The client of ariadne is that of etcd. DyingServerTest covers the built-in clients.
    names = names or sorted(
        {client.parent.name for client in DATABASES.glob("*/client")} - {"ariadne"})
    results = [passes(DATABASES / name) for name in names]
    return 0 if all(results) else 1


if __name__ == "__main__":
    if sys.argv[1:2] == ["--node"]:
        test_database(Path(sys.argv[2]), sys.argv[3])
    else:
        sys.exit(main(sys.argv[1:]))
