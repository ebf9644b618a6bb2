#!/usr/bin/env python3
"""Sends a random mix of the largest requests of every kind to three nodes with little memory. No node may end."""

import argparse
import http.client
import json
import random
import re
import secrets
import socket
import threading
import time
from collections import Counter, defaultdict
from pathlib import Path

from clusters import Trefoil

MIB = 1 << 20
LARGE, SMALL, COLLECTIONS = 48, 20_000, 4  # numbers of keys
MEMBERS = 40_000  # of a collection, which then has nearly 1 MiB
VALUE = "v" * (MIB - 1000)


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
    "retried transaction": retried,
    "listing with values": lambda: ("GET", f"/v1/kv?prefix={random.choice(['large/', 'small/'])}&values=true&limit=1000"),
    "count": lambda: ("GET", "/v1/kv?prefix=&count=true"),
    "watch with values": lambda: ("GET", "/v1/watch?prefix=large/&values=true"),
}
LENGTHS = "local n = 0 for _, k in ipairs(ARGV) do n = n + redis.call('STRLEN', k) end return n"
COMMANDS = {
    "script that finds its keys": lambda: [["EVAL_RO", LENGTHS, 1, *some_large(random.choice([4, 33]))]],
    "long script": lambda: [["EVAL", f"local a = '{secrets.token_hex(8)}' " + "a = {1, 2, 3} " * 4000 + "return 1", 0]],
    "script that allocates": lambda: [["EVAL", "local t = {} for i = 1, 15 do t[i] = string.rep('x', 900000 + i) end return t", 0]],
    "MGET of large values": lambda: [["MGET", *some_large(random.choice([7, 48]))]],
    "MGET of 5,000 keys": lambda: [["MGET", *some_small(5000)]],
    "DEL of 2,000 keys": lambda: [["DEL", *some_small(2000)]],
    "pipeline of large reads": lambda: [["GET", key] for key in some_large(40)],
    "pipeline of writes": lambda: [["SET", key, "v" * 400] for key in some_small(500)],
    "MULTI of large reads": lambda: [["MULTI"], *(["GET", key] for key in some_large(4)), ["EXEC"]],
    "HGETALL": lambda: [["HGETALL", *collections("hash")]],
    "HSET": lambda: [["HSET", *collections("hash"), random.randrange(MEMBERS), random.randrange(10)]],
    "ZADD": lambda: [["ZADD", *collections("zset"), random.randrange(1000), random.randrange(MEMBERS)]],
    "ZRANGE": lambda: [["ZRANGE", *collections("zset"), 0, -1, "WITHSCORES"]],
    "SUNIONSTORE": lambda: [["SUNIONSTORE", "union", *collections("set", random.choice([3, 4]))]],
    "PUBLISH": lambda: [["PUBLISH", "news", VALUE]],
    "SUBSCRIBE": lambda: [["SUBSCRIBE", "news"]],
    "KEYS": lambda: [["KEYS", "*"]],
}


def request(cluster, method, path, body=None, headers=None, pause=0):
    """The status of an HTTP request, whose answer is read after a pause. A watch is closed then."""
    connection = http.client.HTTPConnection("127.0.0.1", cluster.port + random.randrange(3), timeout=60)
    try:
        connection.request(method, path, body, {"Content-Type": "application/x-ndjson"} | (headers or {}))
        time.sleep(pause + (5 if "/watch" in path else 0))
        answer = connection.getresponse()
        while "/watch" not in path and answer.read(MIB):
            pass
        return str(answer.status)
    finally:
        connection.close()


def pipeline(cluster, commands, pause=0):
    """'OK' or the code of the first error of Redis commands, whose replies are read after a pause."""
    words = ([str(word).encode() for word in command] for command in [*commands, ["PING", "the end"]])
    with socket.create_connection(("127.0.0.1", cluster.resp_port + random.randrange(3)), timeout=60) as connection:
        connection.sendall(b"".join(b"*%d\r\n" % len(each) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in each)
                                    for each in words))
        time.sleep(pause)
        error, tail = None, b"\n"
        while b"the end" not in tail:
            if not (more := connection.recv(MIB)):
                return "closed"
            error, tail = error or re.search(rb"\n-([A-Z]+) ", tail + more), (tail + more)[-20:]
        return error[1].decode() if error else "OK"


def fill(cluster):
    commands = [["SET", f"large/{n}", VALUE] for n in range(LARGE)] + [["SET", f"half/{n}", VALUE[:MIB // 2]] for n in range(8)]
    commands += [["MSET", *(word for n in range(first, first + 500) for word in (f"small/{n}", "v"))] for first in range(0, SMALL, 500)]
    for n in range(COLLECTIONS):
        for first in range(0, MEMBERS, 10_000):
            members = range(first, first + 10_000)
            commands += [["HSET", f"hash:{n}", *(word for member in members for word in (member, 1))],
                         ["ZADD", f"zset:{n}", *(word for member in members for word in (1, member))],
                         ["SADD", f"set:{n}", *members]]
    for command in commands:
        if all((outcome := pipeline(cluster, [command])) != "OK" for _ in range(5)):
            raise SystemExit(f"{command[0]} {command[1]} has failed: {outcome}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("build", type=Path, help="a quarkus-run.jar, a native executable or a built checkout")
    parser.add_argument("--seconds", type=int, default=600, help="the length of the run")
    parser.add_argument("--clients", type=int, default=32, help="each sends one request after the other")
    parser.add_argument("--memory", default="384M", help="of each node")
    parser.add_argument("--port", type=int, default=18900, help="the first of 30 ports")
    options = parser.parse_args()
    outcomes, done = defaultdict(Counter), threading.Event()

    def client():
        while not done.is_set():
            # Every fourth period of ten seconds, all clients send the same kind of request.
            period = int(time.time() / 10)
            kind = (random if period % 4 else random.Random(period)).choice([*REQUESTS, *COMMANDS])
            pause = random.choice([0, 0, 0, 3])
            try:
                outcome = (request(cluster, *REQUESTS[kind](), pause=pause) if kind in REQUESTS
                           else pipeline(cluster, COMMANDS[kind](), pause))
            except (OSError, http.client.HTTPException):
                outcome = "closed"
            outcomes[kind][outcome] += 1
            time.sleep(0 if outcome in ("200", "204", "OK") else 0.1)

    build = [options.build.resolve(), f"-Dtrefoil.memory={options.memory}"]
    with Trefoil("Trefoil", options.port, build, resp=True) as cluster:
        cluster.start()
        fill(cluster)
        for _ in range(options.clients):
            threading.Thread(target=client, daemon=True).start()
        anonymous = 0
        for _ in range(options.seconds):
            time.sleep(1)
            anonymous = max(anonymous, *(cluster.mib(n, "RssAnon") for n in cluster.nodes))  # This ends if a node has.
        done.set()
        cluster.wait("able to write", lambda: pipeline(cluster, [["SET", "after", "all"]]) == "OK", seconds=120)
        for kind, counts in sorted(outcomes.items()):
            print(f"{kind:30}", ", ".join(f"{count} × {outcome}" for outcome, count in counts.most_common()))
        resident = max(cluster.mib(n, "VmHWM") for n in cluster.nodes)
        print(f"No node has ended. The largest had {resident:.0f} MiB resident, and {anonymous:.0f} MiB without mapped files.")


if __name__ == "__main__":
    main()
