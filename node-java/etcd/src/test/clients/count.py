#!/usr/bin/python3
"""Counts in a key, under a lock, while others kill nodes. A watcher must see each number once.

usage: count.py NUMBERS HOST:PORT...      (Debian: apt-get install python3-etcd3)
"""

import sys
import threading
import time

import etcd3
import grpc

FAILURES = (etcd3.exceptions.Etcd3Exception, grpc.RpcError)


def connect(addresses):
    # The library knows one host. gRPC takes a list in its place, and uses the first that answers.
    host, port = ("ipv4:" + ",".join(addresses)).rsplit(":", 1)
    return etcd3.client(host=host, port=port, timeout=10)


def count(etcd, last, lease):
    """Writes each number only over the one before, so an unknown outcome does no harm."""
    number = 0
    while number < last:
        try:
            # The library's own waiting fails with Debian's version of tenacity.
            lock = etcd.lock("count", ttl=5)
            if not lock.acquire(timeout=0):
                time.sleep(0.1)
                continue
            number = int(etcd.get("number")[0])
            if number < last:
                etcd.transaction(
                    compare=[etcd.transactions.value("number") == str(number)],
                    success=[etcd.transactions.put("number", str(number + 1), lease)],
                    failure=[],
                )
            lock.release()
        except FAILURES:
            time.sleep(0.1)  # The next attempt may reach another node.


def watch(etcd, revision, last, seen):
    """Goes on after the last revision that it has seen, at any node."""
    while len(seen) <= last:
        try:
            events, cancel = etcd.watch("number", start_revision=revision)
            for event in events:
                seen.append(int(event.value))
                revision = event.mod_revision + 1
                if len(seen) > last:
                    cancel()
        except FAILURES:
            time.sleep(0.1)


def main():
    last, addresses = int(sys.argv[1]), sys.argv[2:]
    etcd = connect(addresses)
    lease = etcd.lease(60)
    etcd.put("number", "0", lease)
    revision = etcd.get("number")[1].mod_revision
    seen = []
    watcher = threading.Thread(
        target=watch, args=(connect(addresses), revision, last, seen), daemon=True
    )
    watcher.start()
    etcd.lock("count", ttl=2).acquire(timeout=0)  # As if a kill had swallowed its release.
    count(etcd, last, lease)
    watcher.join(30)
    if seen != list(range(last + 1)):
        sys.exit(f"the watcher saw {seen}")
    lease.revoke()
    if etcd.get("number")[0] is not None:
        sys.exit("the key outlived its lease")
    print(f"python3-etcd3: counted to {last}")


main()
