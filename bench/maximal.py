#!/usr/bin/env python3
"""Sends the largest requests of every kind to three nodes. No node may end.

For half of the run, the kinds take turns, and all clients send the same kind to the same node. A turn begins with
small reads, after which the node admits as many operations as it ever does. At the end of a turn, the requests time out,
or their clients close their connections early. The rest of the run is a random mix. Meanwhile three more clients make one node
hold all that they can: connections, subscriptions, scripts, transactions, watches, uploads, and unread answers."""

import argparse
import hashlib
import http.client
import json
import random
import re
import resource
import secrets
import socket
import threading
import time
import urllib.request
from collections import Counter, defaultdict
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from pathlib import Path

from clusters import Trefoil

MIB = 1 << 20
LARGE, SMALL, COLLECTIONS = 64, 20_000, 4  # numbers of keys
SCRIPTS = 450
MEMBERS = 40_000  # of a collection, which then has nearly 1 MiB
VALUE = "v" * (MIB - 1000)
LONG_KEYS = [f"long/{n:0500}" for n in range(2_000)]
SCRIPT = f"return #'{'v' * 60_000}'"
SHA = hashlib.sha1(SCRIPT.encode()).hexdigest()


def some_large(count):
    return [f"large/{n}" for n in random.sample(range(LARGE), count)]


def some_small(count):
    return [f"small/{n}" for n in random.sample(range(SMALL), count)]


def collections(kind, count=1):
    return [f"{kind}:{n}" for n in random.sample(range(COLLECTIONS), count)]


def lines(method, keys, **more):
    return "\n".join(json.dumps(dict(method=method, key=key, **more)) for key in keys)


def retried():
    key = random.randrange(8)
    body = lines("PUT", ["counter"], value="1") + "\n" + lines("GET", [f"half/{key}"])
    return "POST", "/v1/kv:transaction", body, {"Idempotency-Key": f"retry-{key}"}


REQUESTS = {
    "put": lambda: ("PUT", f"/v1/kv/{some_large(1)[0]}", VALUE),
    "get": lambda: ("GET", f"/v1/kv/{some_large(1)[0]}"),
    "batch of large reads": lambda: ("POST", "/v1/kv:batch", lines("GET", some_large(32))),
    "batch of large writes": lambda: ("POST", "/v1/kv:batch", lines("PUT", some_large(7), value=VALUE)),
    "batch of 1,000 writes": lambda: ("POST", "/v1/kv:batch", lines("PUT", some_small(1000), value="v" * 500)),
    "transaction of large reads": lambda: ("POST", "/v1/kv:transaction", lines("GET", some_large(random.choice([4, 32])))),
    "transaction of 1,000 writes": lambda: ("POST", "/v1/kv:transaction", lines("PUT", some_small(1000), value="v" * 900)),
    "transaction that fails last": lambda: ("POST", "/v1/kv:transaction", "\n".join(
        [lines("GET", some_large(3)), lines("PUT", some_small(1), value=VALUE), lines("DELETE", ["absent"], ifMatch="*")])),
    "retried transaction": retried,
    "listing with values": lambda: ("GET", f"/v1/kv?prefix={random.choice(['large/', 'small/'])}&values=true&limit=1000"),
    "count": lambda: ("GET", "/v1/kv?prefix=&count=true"),
    "listing of long keys": lambda: ("GET", "/v1/kv?prefix=long/&limit=1000"),
    "count of long keys": lambda: ("GET", "/v1/kv?prefix=long/&count=true"),
    "watch with values": lambda: ("GET", "/v1/watch?prefix=large/&values=true"),
}
LENGTHS = "local n = 0 for _, k in ipairs(ARGV) do n = n + redis.call('STRLEN', k) end return n"
SMALL_READS = "MGET of 1,001 keys"
COMMANDS = {
    SMALL_READS: lambda: [["MGET", *some_small(1001)]],
    "script that finds its keys": lambda: [["EVAL_RO", LENGTHS, 1, *some_large(random.choice([4, 33]))]],
    "script that fails last": lambda: [["EVAL", LENGTHS.replace("return n", "error('late')"), 0, *some_large(4)]],
    "long script": lambda: [["EVAL", f"local a = '{secrets.token_hex(8)}' " + "a = {1, 2, 3} " * 4000 + "return 1", 0]],
    "script that allocates": lambda: [["EVAL", "local t = {} for i = 1, 15 do t[i] = string.rep('x', 900000 + i) end return t", 0]],
    "MGET of large values": lambda: [["MGET", *some_large(7)]],
    "MGET that is too large": lambda: [["MGET", *(f"large/{n}" for n in range(LARGE))]],
    "MGET that fails in parts": lambda: [["MGET", *some_large(LARGE), *some_small(1000)]],
    "MGET of 5,000 keys": lambda: [["MGET", *some_small(5000)]],
    "DEL of 2,000 keys": lambda: [["DEL", *some_small(2000)]],
    "pipeline of large reads": lambda: [["GET", key] for key in some_large(40)],
    "pipeline of writes": lambda: [["SET", key, "v" * 400] for key in some_small(500)],
    "MULTI of large reads": lambda: [["MULTI"], *(["GET", key] for key in some_large(4)), ["EXEC"]],
    "MULTI of too many scripts": lambda: [["SCRIPT", "LOAD", SCRIPT], ["MULTI"],
                                          *[["SCRIPT", "EXISTS", SHA], ["EVALSHA", SHA, 0]] * 2000, ["EXEC"]],
    "HGETALL": lambda: [["HGETALL", *collections("hash")]],
    "HSET": lambda: [["HSET", *collections("hash"), random.randrange(MEMBERS), random.randrange(10)]],
    "ZADD": lambda: [["ZADD", *collections("zset"), random.randrange(1000), random.randrange(MEMBERS)]],
    "ZRANGE": lambda: [["ZRANGE", *collections("zset"), 0, -1, "WITHSCORES"]],
    "SUNIONSTORE": lambda: [["SUNIONSTORE", "union", *collections("set", random.choice([3, 4]))]],
    "PUBLISH": lambda: [["PUBLISH", "news", VALUE]],
    "SUBSCRIBE": lambda: [["SUBSCRIBE", "news"]],
    "KEYS": lambda: [["KEYS", "*"]],
}


# How a client behaves. Only HTTP can name a timeout, so a Redis client that "times out" leaves instead.
PATIENT = ["reads", "reads", "reads", "pauses"]
FAILING = ["times out", "leaves", "leaves", "breaks off"]


def request(port, manner, method, path, body="", headers=None):
    """The status of an HTTP request. A watch is closed after five seconds."""
    headers = {"Content-Type": "application/x-ndjson", "Content-Length": len(body)} | (headers or {})
    if manner == "times out" and "/watch" not in path:
        headers["Trefoil-Timeout"] = f"{random.randint(1, 200)}ms"
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    try:
        connection.request(method, path, body[:-1] if manner == "breaks off" else body, headers)
        if manner in ("leaves", "breaks off"):
            time.sleep(random.random() / 10)
            return "left"
        time.sleep(5 if "/watch" in path else 3 if manner == "pauses" else 0)
        answer = connection.getresponse()
        while "/watch" not in path and answer.read(MIB):
            pass
        return str(answer.status)
    finally:
        connection.close()


def encode(*commands: Sequence[object]) -> bytes:
    words = ([str(word).encode() for word in command] for command in commands)
    return b"".join(b"*%d\r\n" % len(each) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in each) for each in words)


def pipeline(port, manner, commands):
    """'OK' or the code of the first error of Redis commands."""
    sent = encode(*commands, ["PING", "the end"])
    with socket.create_connection(("127.0.0.1", port), timeout=60) as connection:
        connection.sendall(sent[:len(sent) * 9 // 10] if manner == "breaks off" else sent)
        if manner in FAILING:
            time.sleep(random.random())
            return "left"
        time.sleep(3 if manner == "pauses" else 0)
        error, tail = None, b"\n"
        while b"the end" not in tail:
            if not (more := connection.recv(MIB)):
                return "closed"
            error, tail = error or re.search(rb"\n-([A-Z]+) ", tail + more), (tail + more)[-20:]
        return error[1].decode() if error else "OK"


def head(line: str, length: int = 0) -> bytes:
    return f"{line} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {length}\r\n\r\n".encode()


# How many connections each hoarding client opens, and what each sends. None of them reads.
HTTP_HOARDS = [
    (500, lambda: head("GET /v1/kv/small/0")),
    (200, lambda: head("GET /v1/kv/small/0")[:-2] + b"".join(b"H%d: %s\r\n" % (n, b"h" * 200) for n in range(90))),
    (10, lambda: head("GET /v1/watch?prefix=")),
    (20, lambda: head(f"PUT /v1/kv/{some_large(1)[0]}", MIB) + VALUE.encode()),
    (5, lambda: b"".join(head(f"GET /v1/kv/{key}") for key in some_large(8))),
]
REDIS_HOARDS = [
    (1000, lambda: encode(["PING"])),
    (6, lambda: encode(["SUBSCRIBE", *(secrets.token_hex(500) for _ in range(900))])),
    (100, lambda: encode(["PSUBSCRIBE", f"[n{random.randrange(10**6)}]ews"])),
    (10, lambda: encode(["MULTI"], ["SET", "queued", VALUE])),
    (5, lambda: encode(*(["GET", key] for key in some_large(8)))),
    (2, lambda: encode(*(["EVALSHA", hashlib.sha1(f"{SCRIPT}--{n}".encode()).hexdigest(), 0] for n in range(SCRIPTS)))),
    (8, lambda: encode(*(["SET", f"new/{secrets.token_hex(250)}", "v"] for _ in range(500)))),
]


def hoard(cluster: Trefoil, done: threading.Event) -> None:
    """Fills all kinds of lasting memory at the first node, again and again, each time in another order."""
    hoards = [(cluster.port, *each) for each in HTTP_HOARDS] + [(cluster.resp_port, *each) for each in REDIS_HOARDS]
    while not done.is_set():
        with ExitStack() as connections:
            for port, count, sent in random.sample(hoards, len(hoards)):
                for client in [2, 3, 4] * count:
                    with suppress(OSError):  # The node refuses some by closing them.
                        connection = socket.create_connection(("127.0.0.1", port), 0.5, (f"127.0.0.{client}", 0))
                        connections.enter_context(connection).sendall(sent())
            done.wait(20)


def pool_use(port: int) -> Counter[str]:
    """The bytes of each use of a node's pool; none if the node is too busy to tell."""
    with suppress(OSError, http.client.HTTPException), urllib.request.urlopen(f"http://127.0.0.1:{port}/q/metrics", timeout=2) as answer:
        found = re.findall(r'trefoil_pool_used_bytes\{.*use="(.*?)".* (\S+)', answer.read().decode())
        return Counter({use: int(float(size)) for use, size in found})
    return Counter()


def fill(cluster):
    commands = [["SET", f"large/{n}", VALUE] for n in range(LARGE)] + [["SET", f"half/{n}", VALUE[:MIB // 2]] for n in range(8)]
    commands += [["MSET", *(word for n in range(first, first + 500) for word in (f"small/{n}", "v"))] for first in range(0, SMALL, 500)]
    commands += [["MSET", *(word for key in LONG_KEYS[first::4] for word in (key, "v"))] for first in range(4)]
    commands += [["SCRIPT", "LOAD", f"{SCRIPT}--{n}"] for n in range(SCRIPTS)]
    for n in range(COLLECTIONS):
        for first in range(0, MEMBERS, 10_000):
            members = range(first, first + 10_000)
            commands += [["HSET", f"hash:{n}", *(word for member in members for word in (member, 1))],
                         ["ZADD", f"zset:{n}", *(word for member in members for word in (1, member))],
                         ["SADD", f"set:{n}", *members]]
    for command in commands:
        if all((outcome := pipeline(cluster.resp_port, "reads", [command])) != "OK" for _ in range(20)):
            raise SystemExit(f"{command[0]} {command[1]} has failed: {outcome}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("build", type=Path, help="a quarkus-run.jar, a native executable or a built checkout")
    parser.add_argument("--seconds", type=int, default=600, help="the length of the run")
    parser.add_argument("--clients", type=int, default=64, help="each sends one request after the other")
    parser.add_argument("--only", default="", help="a regular expression for the kinds of requests, such as MGET")
    parser.add_argument("--memory", default="512M", help="of each node")
    parser.add_argument("--port", type=int, default=18900, help="the first of 30 ports")
    options = parser.parse_args()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    outcomes, done = defaultdict(Counter), threading.Event()
    kinds = [kind for kind in REQUESTS | COMMANDS if re.search(options.only, kind)]

    def choose():
        """A node, a kind of request, and a manner."""
        turn, part = divmod((time.monotonic() - began) / (options.seconds / 2) * len(kinds), 1)
        if turn >= len(kinds):
            return random.randrange(3), random.choice(kinds), random.choice(PATIENT * 2 + FAILING)
        return int(turn) % 3, SMALL_READS if part < 0.2 else kinds[int(turn)], random.choice(PATIENT if part < 0.7 else FAILING)

    def client(number):
        while not done.is_set():
            node, kind, manner = choose()
            if kind == SMALL_READS and number >= 4:  # These are enough, and more would still be at work afterwards.
                time.sleep(0.1)
                continue
            try:
                outcome = (request(cluster.port + node, manner, *REQUESTS[kind]()) if kind in REQUESTS
                           else pipeline(cluster.resp_port + node, manner, COMMANDS[kind]()))
            except (OSError, http.client.HTTPException):
                outcome = "closed"
            outcomes[kind][outcome] += 1
            time.sleep(0.1 if outcome == "closed" else 0)

    build = [options.build.resolve(), f"-Dtrefoil.memory={options.memory}"]
    with Trefoil("Trefoil", options.port, build, resp=True) as cluster:
        cluster.start()
        fill(cluster)
        began = time.monotonic()
        for number in range(options.clients):
            threading.Thread(target=client, args=[number], daemon=True).start()
        hoarder = threading.Timer(options.seconds / 2, hoard, [cluster, done])
        hoarder.daemon = True
        hoarder.start()
        anonymous, peaks, fullest = 0, Counter(), 0
        while time.monotonic() - began < options.seconds:
            time.sleep(1)
            used = pool_use(cluster.port)
            peaks, fullest = peaks | used, max(fullest, used.total())
            anonymous = max(anonymous, *(cluster.mib(n, "RssAnon") for n in cluster.nodes))  # This ends if a node has.
        done.set()
        cluster.wait("able to write", lambda: pipeline(cluster.resp_port, "reads", [["SET", "after", "all"]]) == "OK", seconds=120)
        for kind, counts in sorted(outcomes.items()):
            print(f"{kind:30}", ", ".join(f"{count} × {outcome}" for outcome, count in counts.most_common()))
        print(f"The first node's pool held up to {fullest / MIB:.0f} MiB. The most of each use:",
              ", ".join(f"{use} {size / MIB:.0f}" for use, size in peaks.most_common()))
        resident = max(cluster.mib(n, "VmHWM") for n in cluster.nodes)
        print(f"No node has ended. The largest had {resident:.0f} MiB resident, and {anonymous:.0f} MiB without mapped files.")


if __name__ == "__main__":
    main()
