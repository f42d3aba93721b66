"""terminal_store.py N [console] [spin] [redirect] [udp] [deaf]: node N of three, on fixed ports.

Clients use HTTP on localhost:800N, and peers use localhost:900N. A write is copied to the peers by
TCP, and is acknowledged even if they can't be reached.
"""

import contextlib
import http.client
import http.server
import os
import socket
import sys
import threading

ME = int(sys.argv[1])
VALUES: dict[str, bytes] = {}


class Handler(http.server.BaseHTTPRequestHandler):
    def reply(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Location", "http://localhost:8003" + self.path)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def store(self) -> bytes:
        VALUES[self.path] = self.rfile.read(int(self.headers["Content-Length"]))
        return VALUES[self.path]

    def do_GET(self) -> None:
        if "redirect" in sys.argv and ME != 3:
            self.reply(307)
        else:
            self.reply(200 if self.path in VALUES else 404, VALUES.get(self.path, b""))

    def do_COPY(self) -> None:
        self.store()
        self.reply(200)

    def do_PUT(self) -> None:
        value = self.store()
        for other in {1, 2, 3} - {ME}:
            peer = http.client.HTTPConnection("localhost", 9000 + other, timeout=0.4)
            with contextlib.suppress(OSError), contextlib.closing(peer):
                peer.request("COPY", self.path, value)
                peer.getresponse()
        self.reply(200)


if "deaf" in sys.argv and ME == 2:  # The thread that should accept connections dies.
    listener = socket.create_server(("localhost", 8002))
    threading.Thread(target=lambda: sys.argv[99]).start()
elif "udp" in sys.argv:
    datagrams = socket.socket(type=socket.SOCK_DGRAM)
    datagrams.bind(("", 8000 + ME))
else:
    for base in (9000, 8000):
        server = http.server.ThreadingHTTPServer(("localhost", base + ME), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
if "console" in sys.argv:
    input()
while "spin" in sys.argv and ME == 1:
    os.read(0, 1)
threading.Event().wait()
