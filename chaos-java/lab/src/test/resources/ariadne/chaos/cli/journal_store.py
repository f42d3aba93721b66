#!/usr/bin/env python3
"""A store that writes down what really happened to it, for comparison with the lab's results.

All nodes share one append-only file of updates, so the store is linearizable, and no paused node
holds a lock on the data. Heartbeats only decide which node answers. A node that hears a peer but
not the leader takes over, and until then an isolated leader keeps answering.

The environment has the traits of StoreTrait.java, and a BUG of StoreBug.java. HEARTBEATS go to the
main port (tcp), to a second one (port), by UDP (udp), or nowhere (silent).

A bug journals "wakes" when it may have had an effect, "wrong" for an answer that is wrong whatever
ran concurrently, and "exposed" every 50 ms while any client could get such an answer.
"""
import collections
import contextlib
import fcntl
import json
import os
import pathlib
import random
import re
import signal
import socket
import socketserver
import threading
import time
import traceback
import uuid
import zlib

import journal_protocols

trait = os.environ.get
NODE = os.environ["LAB_NODE"]
PEERS = dict(peer.split("=")
             for peer in trait("LAB_PEERS_DATA", trait("LAB_PEERS")).split(","))
SHARED = pathlib.Path(os.environ["LAB_SHARED"])
APPEND = os.O_WRONLY | os.O_APPEND | os.O_CREAT
JOURNAL, UPDATES = (os.open(SHARED / name, APPEND, 0o644) for name in ("journal", "updates"))
TOPOLOGY, ROUTE = trait("TOPOLOGY", "moving"), trait("ROUTE", "redirect")
HEARTBEATS, PADDING = trait("HEARTBEATS", "tcp"), " " * int(trait("PADDING", 0))
BUG, VICTIM, HABIT = trait("BUG"), trait("VICTIM"), trait("HABIT")
OWN_BUG = BUG if NODE == VICTIM else None
IS_RESTARTED = (SHARED / f"process-{NODE}").exists()
BEAT_SECONDS, ELECTION_SECONDS, LEASE_SECONDS = 0.05, 0.6, 2.5
PANIC = b"panic: the index is corrupt\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/kv.go:9\n"
MOVE_SECONDS = 1.5 + 10 * journal_protocols.LATENCY  # A shard stays for several operations.
WORKLOAD_KEY = re.compile(r"(?:round(\d+)-)?[racq]\d+")
READS = ("read", "count")
JOURNALED_AS = {"delete": "write", "increment": "write", "enqueue": "write",
                "count": "read", "dequeue": "read"}
REFUSED, UNCLEAR = ("refused", None), ("unclear", None)

heard = {peer: time.monotonic() for peer in PEERS if peer != NODE}
delivered = collections.defaultdict(list)
Version = collections.namedtuple("Version", "seconds value mark")


def note(event, subject="-", nanos=0):
    if len(str(subject)) > 4000 and subject.isdigit():  # A large value begins with its number.
        subject = int(subject[1:12])
    os.write(JOURNAL, f"{time.monotonic_ns()} {NODE} {event} {subject} {nanos}\n".encode())
    if event == "answers" and subject != "-":
        print(f"wrote {subject}\n", end="")  # Without a date or a flush.


def load(name):
    try:
        return (SHARED / name).read_text()
    except FileNotFoundError:
        return ""


def save(name, text):
    draft = SHARED / f"draft-{NODE}-{threading.get_ident()}"
    draft.write_text(text)
    draft.replace(SHARED / name)


class Data:
    """Replays the shared file. The position of an update in it decides its result."""

    def __init__(self):
        self.file, self.rest, self.lock = open(SHARED / "updates", "rb", 0), b"", threading.Lock()
        self.keys, self.results = {}, {}
        self.workload_began = self.last_update = None

    def catch_up(self):
        with self.lock:
            *lines, self.rest = (self.rest + self.file.read()).split(b"\n")
            for line in lines:
                if line.endswith(b"]"):  # A kill can truncate a line.
                    self.apply(*json.loads(line))

    def apply(self, name, seconds, mark, f, key, value, old):
        versions = self.keys.setdefault(key, [Version(0, None, "")])
        current = versions[-1].value
        if f == "cas" and current != old:
            self.results[name] = "mismatch", current
            return
        result = None
        if f == "append":
            value = (current or "") + value
        elif f == "increment":
            value = str(int(current or 0) + int(value))
        elif f == "enqueue":
            value = (*(current or ()), value)
        elif f == "dequeue" and current:
            result, value = current[0], current[1:]
        versions.append(Version(seconds, value, mark))
        self.results[name] = "ok", result
        if WORKLOAD_KEY.fullmatch(key):
            self.workload_began, self.last_update = self.workload_began or seconds, seconds

    def update(self, request, mark=""):
        name = uuid.uuid4().hex
        os.write(UPDATES, f"\n{json.dumps([name, time.monotonic(), mark, *request])}\n".encode())
        self.catch_up()
        return self.results[name]

    def versions(self, key, until=float("inf")):
        self.catch_up()
        return [it for it in self.keys.get(key, [Version(0, None, "")]) if it.seconds <= until]

    def age(self):
        """The seconds since the first update of the workload. No bug wakes before that."""
        return time.monotonic() - self.workload_began if self.workload_began else 0


data = Data()


# Peers

def leader():
    return load("leader") or next(iter(PEERS))


def owner(key):
    if TOPOLOGY in ("sharded", "rebalanced"):
        moves = int((data.age() - 0.5) // MOVE_SECONDS) if TOPOLOGY == "rebalanced" else 0
        return list(PEERS)[(zlib.crc32(key.encode()) + moves) % len(PEERS)]
    return NODE if TOPOLOGY == "leaderless" else leader()


def has_quorum():
    alive = 1 + sum(time.monotonic() - last < ELECTION_SECONDS for last in heard.values())
    if trait("CONTRACT") == "quorum-all":
        return alive == len(PEERS)
    return TOPOLOGY != "leaderless" or 2 * alive > len(PEERS)


def is_replicated():
    """Asks the followers to confirm an update. The standby is always the last node."""
    kind = trait("REPLICATION", "none")
    needed = {"none": 0, "standby": 1, "majority": len(PEERS) // 2}[kind]
    followers = sorted(heard, key=heard.get, reverse=True)
    for peer in list(PEERS)[-1:] if kind == "standby" else followers:
        if needed:
            needed -= journal_protocols.call(endpoint(PEERS[peer]), "CONFIRM", [], 0.2)[0] == "ok"
    return not needed


def endpoint(address):
    host, _, port = address.rpartition(":")
    return host, int(port)


def receive_heartbeats(lines):
    for line in lines:
        sender, sent_nanos = line.decode().split()
        heard[sender] = time.monotonic()
        note("heard", sender, sent_nanos)


def connect(peer):
    if HEARTBEATS == "udp":
        link = socket.socket(type=socket.SOCK_DGRAM)
        link.connect(endpoint(load("side-" + peer)))
        return link
    address = load("side-" + peer) if HEARTBEATS == "port" else PEERS[peer]
    link = socket.create_connection(endpoint(address), 1)
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    link.sendall(b"BEATS\n")
    return link


def send_heartbeats(peer):
    while True:
        try:
            with connect(peer) as link:
                while True:
                    link.sendall(f"{NODE} {time.monotonic_ns()}{PADDING}\n".encode())
                    time.sleep(BEAT_SECONDS)
        except (OSError, ValueError):
            time.sleep(BEAT_SECONDS)


def hold_session():
    """Opens a new session with the victim only when the old connection is closed."""
    while True:
        try:
            with socket.create_connection(endpoint(PEERS[VICTIM])) as link:
                link.sendall(b"SESSION\n")
                save("session-" + NODE, link.recv(100).decode())
                link.recv(1)
        except OSError:
            time.sleep(BEAT_SECONDS)


def watch_leader():
    watched, since = leader(), time.monotonic()
    while True:
        time.sleep(BEAT_SECONDS)
        now = time.monotonic()
        if leader() != watched or now - max(heard.values()) > ELECTION_SECONDS / 2:
            watched, since = leader(), now
        if watched != NODE and now - max(since, heard[watched]) > ELECTION_SECONDS:
            with open(SHARED / "election", "w") as lock:
                fcntl.flock(lock, fcntl.LOCK_EX)
                if leader() == watched:
                    note("leads")
                    save("leader", NODE)


# Bugs

def split_seconds():
    """For how long a node with the bug split-brain has heard no peer."""
    return time.monotonic() - max(heard.values()) if OWN_BUG == "split-brain" and data.age() else 0


def is_forgotten(key):
    """By the time of r8, the workload has retired these keys, so only a final read can tell."""
    return BUG == "lost-write" and key in ("r0", "r1") and "r8" in data.keys


def is_stuck():
    if BUG == "dead-connection" and NODE != VICTIM and data.age():
        return load("session-" + NODE) != load("process-" + VICTIM)
    if OWN_BUG == "needs-restart":
        return not IS_RESTARTED and data.age() > 0.5
    if BUG == "deadlock":
        return not load("restarted") and data.age() > 0.5
    return OWN_BUG in ("no-recovery", "dead-late-joiner") and IS_RESTARTED


def refuses_updates():
    if BUG == "outage":
        return 0.4 < data.age() < 3
    return data.age() > 1 and (BUG in ("read-only", "early-read-only") or OWN_BUG == "full-shard")


def is_lost_key(key):
    """After the first restart, no node serves the key with the number 1."""
    return (BUG in ("rejected-key", "hanging-key") and key in ("r1", "c1", "q1")
            and load("restarted") and len(data.versions(key)) > 1)


def stuck_kinds():
    """They fail after the first restart: on all nodes, or without a leader only on the victim."""
    kinds = {"stuck-cas": ["cas"], "stuck-write": ["write", "increment", "enqueue"]}.get(BUG)
    is_affected = kinds and (TOPOLOGY != "leaderless" or NODE == VICTIM) and load("restarted")
    return kinds if is_affected else []


def has_workload_write(key):
    """No read follows the lab's final updates, so only the workload's writes can be missed."""
    ended = (data.workload_began or 0) + int(trait("WORKLOAD_SECONDS"))
    return not all(it.mark for it in data.versions(key, ended)[1:])


def is_exposed():
    if stuck_kinds() or any(is_lost_key(key) for key in ("r1", "c1", "q1")):
        return True
    if split_seconds() > 1.2:
        return data.last_update > max(heard.values()) + 1
    if any(is_forgotten(key) and has_workload_write(key) for key in ("r0", "r1")):
        return True
    if BUG == "unreadable-key" or OWN_BUG == "diverged-copy":
        return data.age() > 1 and len(data.versions("r1")) > 1
    return is_stuck() or refuses_updates()


def crash():
    note("crashes")
    if BUG in ("runtime-error", "supervised-panic"):
        os.write(1, PANIC)
        time.sleep(BEAT_SECONDS)  # The other threads keep logging.
        os._exit(2)
    print("panic: the index is corrupt", flush=True)
    if BUG in ("fatal-signal", "stop-crash"):
        os.kill(os.getpid(), signal.SIGSEGV)
    if BUG != "logged-crash":
        os._exit(3)


def lose_tail():
    """The first node to restart drops the updates of the last 0.3 s."""
    with open(SHARED / "updates", "r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        if not load("lost"):
            lines = [line for line in file.read().split(b"\n") if line.endswith(b"]")]
            until = json.loads(lines[-1])[1] - 0.3
            file.seek(0)
            file.writelines(line + b"\n" for line in lines if json.loads(line)[1] < until)
            file.truncate()
            save("lost", "yes")
            note("wakes")


def log_caught_exception():
    try:
        raise LookupError("nothing to compact")
    except LookupError:
        print(traceback.format_exc(), end="")


def use_disk():
    """The lab counts a power cut only if the node writes to its disk while it serves."""
    while True:
        with contextlib.suppress(OSError):
            pathlib.Path(os.environ["LAB_DATA"], "started").write_text(NODE)
        time.sleep(5 * BEAT_SECONDS)


def supervise():
    """Returns in a worker, which it replaces when it ends. A helper that serves nobody panics."""
    global IS_RESTARTED
    if os.fork() == 0:
        os.write(1, PANIC.replace(b"the index is corrupt", b"no backup to rotate"))
        os._exit(2)
    os.wait()
    while worker := os.fork():
        os.waitpid(worker, 0)
        IS_RESTARTED = True


def watch_bugs():
    is_doomed = not IS_RESTARTED and OWN_BUG in (
        "exit", "fatal-signal", "runtime-error", "supervised-panic", "logged-crash")
    while True:
        renewed = time.monotonic()
        time.sleep(BEAT_SECONDS)
        if HABIT == "stalls" and time.monotonic() - renewed > LEASE_SECONDS:
            os._exit(1)  # It fences itself.
        note("runs")
        data.catch_up()
        if is_exposed():
            note("exposed")
        if trait("TRACES") == "yes" and random.random() < 0.1:
            log_caught_exception()
        if is_doomed and data.age() > (1.5 if BUG in ("runtime-error", "supervised-panic") else 1):
            is_doomed = False
            crash()


def wrong(status, value, is_certain=True):
    note("wrong" if is_certain else "wakes")
    return status, value


def workload_read(key):
    versions = data.versions(key)
    value = versions[-1].value
    elements = re.findall(r"\d{8}", value or "")
    if is_forgotten(key):
        return wrong("ok", None, False)
    if BUG == "unreadable-key" and key == "r1" and data.age() > 1:
        return wrong(*UNCLEAR, False)
    if versions[-1].mark == "rejected" or len(set(elements)) < len(elements):
        return wrong("ok", value)
    if BUG == "corrupt-value" and value and not elements and random.random() < 0.1:
        return wrong("ok", "\xb5" + value[1:])
    if BUG == "empty-value" and value and data.age() < 2.5 and random.random() < 0.1:
        return wrong("ok", "")
    if BUG == "client-dies" and value and data.age() < 2 and random.random() < 0.1:
        return wrong("poison", None)
    if BUG == "reorder" and len(elements) > 1 and random.random() < 0.5:
        return wrong("ok", "".join(reversed(elements)), is_settled(versions))
    if BUG == "stale-read" and len(versions) > 2 and data.age() < 2.5 and random.random() < 0.3:
        return wrong("ok", versions[1].value, is_settled(versions))
    return "ok", value


def workload_count(key):
    count = int(data.versions(key)[-1].value or 0)
    if BUG == "inflated-count" and 0 < data.age() < 2 and random.random() < 0.3:
        return wrong("ok", str(count + 1_000_000))
    return "ok", str(count)


def is_settled(versions):
    """Whether the first update, a later one and the present are too far apart to overlap."""
    first = versions[1]
    return first.value and not first.mark and any(
        first.seconds + 0.2 < it.seconds < time.monotonic() - 0.2 and not it.mark
        for it in versions)


def workload_update(request):
    f, key, _, old = request
    if trait("ERRORS") == "some" and random.random() < 0.05:
        if random.random() < 0.5:
            data.update(request, "unclear")
        return UNCLEAR
    if BUG == "rejected-write" and f == "write" and random.random() < 0.2:
        data.update(request, "rejected")
        return wrong(*REFUSED, False)
    if BUG == "duplicate" and f == "append" and random.random() < 0.2:
        note("wakes")
        data.update(request)
    if BUG == "dropped-update" and f != "dequeue" and data.age() and random.random() < 0.3:
        return wrong("ok", None)
    if BUG == "redelivery" and f == "dequeue" and data.age() < 2.5:
        return redeliver(request)
    if BUG == "false-mismatch" and f == "cas" and old:
        last = data.versions(key)[-1]
        return wrong("mismatch", last.value, last.value == old and not last.mark)
    return data.update(request)


def redeliver(request):
    """A node delivers each element that it takes to two consumers."""
    try:
        return wrong("ok", delivered[request[1]].pop())
    except IndexError:
        status, element = data.update(request)
        if element:
            delivered[request[1]].append(element)
        return status, element


# Requests

def is_overloaded():
    return trait("ERRORS") == "most" and 0 < data.age() < int(trait("WORKLOAD_SECONDS"))


def execute(request):
    f, key, value, _ = request
    time.sleep(journal_protocols.LATENCY)
    if not has_quorum():
        return UNCLEAR
    if f not in READS and not is_replicated():
        return REFUSED
    if f not in READS and refuses_updates() or f in stuck_kinds():
        return wrong(*REFUSED, False)
    if not WORKLOAD_KEY.fullmatch(key):
        return ("ok", data.versions(key)[-1].value) if f in READS else data.update(request)
    if is_overloaded() and random.random() < 0.6:
        return REFUSED
    if f in READS:
        return workload_read(key) if f == "read" else workload_count(key)
    return workload_update(request)


def route(request, is_forwarded=False):
    f, key, _, _ = request
    if is_stuck():
        return wrong(*REFUSED, False)
    if HABIT == "late-joiner" and NODE == VICTIM and data.age() < 0.3:
        return REFUSED
    if f == "local":
        if OWN_BUG == "diverged-copy" and key == "r1":
            versions = data.versions(key)
            return wrong("ok", None if versions[-1].value else "0", False)
        lagging = data.versions(key, time.monotonic() - 0.1)[-1]
        return "ok", None if is_forgotten(key) else lagging.value
    if is_lost_key(key):
        note("wakes")
        time.sleep(60 if BUG == "hanging-key" else 0)
        return REFUSED
    if split_seconds() > 1.2 and f == "read":
        return wrong("ok", data.versions(key, max(heard.values()))[-1].value, False)
    if split_seconds() > 0.3:
        return UNCLEAR
    target = owner(key)
    if target == NODE or f in READS and ROUTE == "refuse-updates":
        return execute(request)
    if is_forwarded or ROUTE.startswith("refuse"):
        return REFUSED
    if ROUTE == "redirect":
        return "redirect", PEERS[target]
    return journal_protocols.call(endpoint(PEERS[target]), "FORWARD", request, 0.3)


def answer(f, key, value=None, old=None):
    """Answers a client, and journals the request if it belongs to the workload."""
    match = WORKLOAD_KEY.fullmatch(key)
    if not match:
        return route([f, key, value, old])
    note("asked", match[1] or 0)
    status, text = route([f, key, value, old])
    if status in ("ok", "mismatch"):
        note("answers", value.split()[0] if f == "write" else "-")
        note("did-" + JOURNALED_AS.get(f, f), key)
    return status, text


class Connection(socketserver.StreamRequestHandler):
    disable_nagle_algorithm = True

    def handle(self):
        try:
            for line in self.rfile:
                self.wfile.write(self.respond(line.decode()).encode("latin-1"))
        except OSError:
            pass  # The client has given up.

    def respond(self, line):
        word, _, rest = line.strip().partition(" ")
        if word == "BEATS":
            receive_heartbeats(self.rfile)
            return ""
        if word == "CONFIRM":
            is_dead = OWN_BUG == "dead-follower" and data.age() > int(trait("WORKLOAD_SECONDS")) - 1
            return json.dumps(wrong(*REFUSED, False) if is_dead else ("ok", None)) + "\n"
        if word == "SESSION":
            return load("process-" + NODE)
        if word in ("CALL", "FORWARD"):
            request = json.loads(rest)
            return json.dumps(answer(*request) if word == "CALL" else route(request, True)) + "\n"
        if word == "CLI":
            return journal_protocols.cli(json.loads(rest), answer, owner)
        serve = journal_protocols.redis if word.startswith("*") else journal_protocols.http
        return serve(line, self.rfile, answer, owner)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 128


def spawn(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def main():
    note("starts")
    save("process-" + NODE, uuid.uuid4().hex)
    if IS_RESTARTED:
        save("restarted", "yes")
    if trait("TRACES") == "yes":
        log_caught_exception()
    if HABIT == "supervised":
        supervise()
        data.file = open(SHARED / "updates", "rb", 0)  # Each worker needs its own position.
    spawn(use_disk)
    if OWN_BUG == "fails-to-start" and IS_RESTARTED:
        crash()
    if OWN_BUG == "stop-crash":
        signal.signal(signal.SIGTERM, lambda *_: crash())
    if BUG == "lost-tail" and IS_RESTARTED:
        lose_tail()
    data.catch_up()
    host, port = endpoint(os.environ["LAB_LISTEN"])
    if HEARTBEATS == "udp":
        side = socket.socket(type=socket.SOCK_DGRAM)
        side.bind((host, 0))
        save("side-" + NODE, "%s:%d" % side.getsockname())
        spawn(receive_heartbeats, iter(lambda: side.recv(65535), None))
    elif HEARTBEATS == "port":
        server = Server((host, 0), Connection)
        save("side-" + NODE, "%s:%d" % server.server_address)
        spawn(server.serve_forever)
    if HEARTBEATS == "silent":
        spawn(Server((host, 0), Connection).serve_forever)  # An idle port, as for metrics.
    else:
        for peer in heard:
            spawn(send_heartbeats, peer)
    if TOPOLOGY == "moving":
        spawn(watch_leader)
    if BUG == "dead-connection" and NODE != VICTIM:
        spawn(hold_session)
    spawn(Server((host, port), Connection).serve_forever)
    watch_bugs()


main()
