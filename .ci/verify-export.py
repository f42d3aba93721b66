#!/usr/bin/env python3
"""Verifies an export without gaps, as node-java/STORAGE.md specifies it, and prints its head."""
import sys
from hashlib import sha256


def require(condition: bool, problem: str) -> None:
    if not condition:
        sys.exit(f"invalid: {problem}")


with open(sys.argv[1], "rb") as file:
    magic, cluster = file.readline(256), file.readline(256)
    require(magic in (b"ariadne chain export 1\n", b"ariadne chain export 2\n"), "not an export")
    checksum = sha256(magic + cluster)
    height, head, kind = 0, sha256(b"ariadne genesis" + cluster[:-1]).digest(), b""
    while kind != b"E":
        kind, length = file.read(1), file.read(4)
        require(kind in (b"B", b"C", b"S", b"D", b"E"), f"no record after block {height}")
        body = file.read(int.from_bytes(length, "big"))
        checksum.update(kind + length + body)
        if kind == b"B":
            height += 1
            require(body[:41] == b"\1" + height.to_bytes(8, "big") + head, f"block {height}")
            head = sha256(body).digest()
        elif kind == b"C":
            require(height == 0 and magic.endswith(b"2\n"), "a misplaced snapshot")
        elif kind != b"D":
            require(body == height.to_bytes(8, "big") + head, f"record after block {height}")
    require(file.read(33) == checksum.digest(), "checksum")
print(f"{height}:{head.hex()}")
