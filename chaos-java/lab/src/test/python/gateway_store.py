"""A store whose gateway n2 keeps one connection to the storage node n1.

n1 sends heartbeats over that connection, and n2 only listens. Each heartbeat has a token that
changes when n1 restarts, and n1 rejects forwarded requests with another token. So n2 recovers only
if it notices that the connection is dead: by its end, or after TIMEOUT seconds if that is set.
With POKE, n2 sends a byte after that time instead of giving up.
With DIRECT, it forwards requests to n1's own address, which is part of the token.
"""
import http.client
import http.server
import os
import pathlib
import socket
import socketserver
import threading
import time

NODE = os.environ["LAB_NODE"]
STORAGE = dict(peer.split("=") for peer in os.environ["LAB_PEERS"].split(","))["n1"]
LOG = pathlib.Path(os.environ["LAB_DATA"], "log")
TIMEOUT = float(os.environ.get("TIMEOUT", 0)) or None
lock = threading.Lock()
token = f"{time.monotonic_ns()}@{os.environ['LAB_LISTEN'] if NODE == 'n1' else STORAGE}"
data: dict[str, str] = {}


def endpoint(address: str) -> tuple[str, int]:
    host, _, port = address.rpartition(":")
    return host, int(port)


def receive_tokens(link: socket.socket) -> None:
    global token
    while True:
        try:
            received = link.recv(4096).split()
        except TimeoutError:
            if "POKE" not in os.environ:
                raise
            print("poked")
            link.sendall(b".")
            continue
        if not received:
            raise EOFError
        token = received[-1].decode()


def follow() -> None:
    while True:
        try:
            with socket.create_connection(endpoint(STORAGE), 0.3) as link:
                link.settimeout(TIMEOUT)
                link.sendall(b"FOLLOW / HTTP/1.0\r\n\r\n")
                print("connected")
                receive_tokens(link)
        except (OSError, EOFError) as error:
            print(type(error).__name__)
            time.sleep(0.1)


class Requests(http.server.BaseHTTPRequestHandler):
    def do_FOLLOW(self) -> None:
        while True:
            self.wfile.write(token.encode() + b"\n")
            time.sleep(0.4)

    def do_GET(self) -> None:
        value = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        status, text = self.execute(value) if NODE == "n1" else self.forward(value)
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    do_PUT = do_GET

    def execute(self, value: str) -> tuple[int, str]:
        if self.headers.get("Token", token) != token:
            return 503, "old token"
        with lock:
            if value:
                with LOG.open("a") as log:
                    print(f"\n{self.path} {value} end", file=log, flush=True)
                    os.fsync(log)
                data[self.path] = value
            return (200, data[self.path]) if self.path in data else (404, "")

    def forward(self, value: str) -> tuple[int, str]:
        try:
            address = token.partition("@")[2] if "DIRECT" in os.environ else STORAGE
            peer = http.client.HTTPConnection(address, timeout=0.5)
            peer.request(self.command, self.path, value, {"Token": token})
            time.sleep(0.005)  # The lab samples connections, and may miss briefer ones.
            response = peer.getresponse()
            return response.status, response.read().decode()
        except (OSError, http.client.HTTPException):
            return 504, ""

    def log_message(self, *ignored: object) -> None:
        pass


def main() -> None:
    LOG.touch()
    for words in map(str.split, LOG.read_text().splitlines()):
        if words[2:] == ["end"]:
            data[words[0]] = words[1]
    if NODE != "n1":
        threading.Thread(target=follow, daemon=True).start()
    socketserver.ThreadingTCPServer.allow_reuse_address = True
    socketserver.ThreadingTCPServer(endpoint(os.environ["LAB_LISTEN"]), Requests).serve_forever()


main()
