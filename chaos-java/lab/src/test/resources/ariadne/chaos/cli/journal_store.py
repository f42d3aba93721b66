#!/usr/bin/env python3
"""A store that writes down what really happened to it, for comparison with the lab's results.

The data and the leader's name are files that all nodes share, so the store is linearizable. Nodes
exchange heartbeats, and one that hears a peer but not the leader takes over. Until then an
isolated leader keeps answering.

VARIANT says how followers treat requests: forward, redirect or refuse. The other variants redirect,
and send their heartbeats by UDP (udp), to a second TCP port (port), or not at all (silent).
"""
import fcntl
import http.client
import http.server
import os
import pathlib
import socket
import socketserver
import threading
import time

NODE, VARIANT = os.environ["LAB_NODE"], os.environ["VARIANT"]
PEERS = dict(peer.split("=") for peer in os.environ["LAB_PEERS"].split(","))
SHARED = pathlib.Path(os.environ["LAB_SHARED"])
JOURNAL = os.open(SHARED / "journal", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
PADDING = " " * int(os.environ.get("PADDING", 0))
BEAT_SECONDS, ELECTION_SECONDS = 0.05, 0.6
heard = {peer: time.monotonic() for peer in PEERS if peer != NODE}


def note(event, subject="-", nanos=0):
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


def leader():
    return load("leader") or "n1"


def endpoint(address):
    host, _, port = address.rpartition(":")
    return host, int(port)


def receive_heartbeats(lines):
    for line in lines:
        sender, sent_nanos = line.decode().split()
        heard[sender] = time.monotonic()
        note("heard", sender, sent_nanos)


def connect(peer):
    if VARIANT == "udp":
        link = socket.socket(type=socket.SOCK_DGRAM)
        link.connect(endpoint(load("side-" + peer)))
        return link
    address = load("side-" + peer) if VARIANT == "port" else PEERS[peer]
    link = socket.create_connection(endpoint(address), 1)
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    link.sendall(b"BEATS / HTTP/1.0\r\n\r\n")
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


def watch_leader():
    watched, since = leader(), time.monotonic()
    while True:
        time.sleep(BEAT_SECONDS)
        note("runs")
        now = time.monotonic()
        if leader() != watched or now - max(heard.values()) > ELECTION_SECONDS / 2:
            watched, since = leader(), now
        if watched != NODE and now - max(since, heard[watched]) > ELECTION_SECONDS:
            with open(SHARED / "election", "w") as lock:
                fcntl.flock(lock, fcntl.LOCK_EX)
                if leader() == watched:
                    note("leads")
                    save("leader", NODE)


class Requests(http.server.BaseHTTPRequestHandler):
    def do_BEATS(self):
        receive_heartbeats(self.rfile)

    def do_GET(self):
        value = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        address = PEERS[leader()]
        status, text = self.execute(address, value)
        if status in (200, 404) and "Forwarded" not in self.headers:
            is_of_workload = self.path[2:].isdigit()
            note("answers", value if value and is_of_workload else "-")
        self.send_response(status)
        self.send_header("Location", f"http://{address}{self.path}")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    do_PUT = do_GET

    def execute(self, address, value):
        key = "key-" + self.path[1:]
        if address == PEERS[NODE]:
            if value:
                save(key, value)
                return 200, ""
            text = load(key)
            return (200 if text else 404), text
        if VARIANT == "refuse" or "Forwarded" in self.headers:
            return 503, ""
        if VARIANT != "forward":
            return 307, ""
        try:
            peer = http.client.HTTPConnection(address, timeout=0.3)
            peer.request(self.command, self.path, value, {"Forwarded": "by=" + NODE})
            response = peer.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException):
            return 504, ""

    def log_message(self, *ignored):
        pass


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    request_queue_size = 128


def spawn(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def main():
    note("starts")
    host, port = endpoint(os.environ["LAB_LISTEN"])
    if VARIANT == "udp":
        side = socket.socket(type=socket.SOCK_DGRAM)
        side.bind((host, 0))
        save("side-" + NODE, "%s:%d" % side.getsockname())
        spawn(receive_heartbeats, iter(lambda: side.recv(65535), None))
    elif VARIANT == "port":
        server = Server((host, 0), Requests)
        save("side-" + NODE, "%s:%d" % server.server_address)
        spawn(server.serve_forever)
    if VARIANT == "silent":
        spawn(Server((host, 0), Requests).serve_forever)  # An idle port, as for metrics.
    else:
        for peer in heard:
            spawn(send_heartbeats, peer)
    spawn(Server((host, port), Requests).serve_forever)
    watch_leader()


main()
