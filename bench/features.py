"""The part 'features': what watchers, a TTL and the chart's security cost, and how soon a watcher gets its event."""

import base64
import http.client
import json
import secrets
import selectors
import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from statistics import median

from clusters import PORTS, Etcd, Trefoil
from load import Load, alternate, trial, warm_up

# What each node's watchers watch. A node follows keys for a minute after their watchers have left, so the widest come last.
QUIET_WATCHERS = {"1 quiet watcher": ["prefix=settings/"],
                  "1,000 quiet watchers": [f"prefix=settings/{n}/" if n % 2 else f"key=lock:{n}" for n in range(1000)]}
WATCHERS = QUIET_WATCHERS | {"1 watcher of all keys": ["prefix="]}
SAMPLES = 300
POLLERS = 6


def features(options):
    """Writes beside watchers, with a TTL and with security, and the time from a write to its event."""
    writes = Load(options.keys, reads=0)
    for name, build in options.builds:
        with ExitStack() as stack:
            plain, watched, secured = (stack.enter_context(Trefoil(name, options.port + PORTS * i, build)) for i in range(3))
            token = secure(secured)
            others = {"a TTL": (plain, writes._replace(prefix="session", header="Trefoil-TTL: 30m")),
                      "tokens and peer encryption": (secured, writes._replace(header=f"Authorization: Bearer {token}"))}
            others, watchers = ({}, QUIET_WATCHERS) if options.brief else (others, WATCHERS)
            for cluster, load in (watched, writes), *others.values(), (plain, writes):
                cluster.start()
                with watching(watched, WATCHERS["1 quiet watcher"] if cluster is watched else []):
                    trial(cluster, load._replace(fill=True, clients=16))
                    warm_up(cluster, [load], options.warm_up / (4 if load.prefix == "session" else 1))
            for row, queries in watchers.items():
                players = {"plain": (plain, writes), row: (watched, writes)} | others
                with watching(watched, queries):
                    trial(watched, writes, 5)
                    results = alternate(list(players.values()), lambda player: trial(*player, options.seconds), options.rounds)
                for label, figures in list(zip(players, results))[0 if others else 1:]:
                    yield "writes, plain" if label == "plain" else f"writes, {label} (× plain)", name, figures
                others = {}
            if not options.brief:
                yield from ((row, name, figures) for row, figures in beside_new_watches(watched, options))
                yield "from a write to its event", name, event_delays(watched)
                yield "from a new watch to its begin", name, begin_delays(watched)
    if not options.no_etcd:
        with Etcd("etcd", options.port) as cluster:
            cluster.start()
            yield "from a write to its event", "etcd", event_delays(cluster)
            yield "from a new watch to its begin", "etcd", begin_delays(cluster)


def secure(cluster):
    """Gives a cluster that has not started the chart's defaults, and returns a token."""
    tokens, keys = cluster.folder / "tokens", cluster.folder / "keys"
    keys.touch(0o600)
    keys.write_text(secrets.token_hex(32))
    token = subprocess.check_output([*cluster.launcher(), "token", "app", "--role", "writer", "--file", tokens], text=True).split()[0]
    cluster.options += [f"-Dtrefoil.security.tokens={tokens}", f"-Dtrefoil.peer.keys-file={keys}"]
    return token


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def open_watch(cluster, n, query):
    """The socket of a watch that has begun. etcd is asked through its JSON gateway, and only for single keys."""
    line, body, begun = f"GET /v1/watch?{query}", "", b"event:begin"
    if isinstance(cluster, Etcd):
        line, begun = "POST /v3/watch", b'"created"'
        body = json.dumps({"create_request": {"key": encoded(query.removeprefix("key="))}})
    watch = socket.create_connection(("127.0.0.1", cluster.port + n), timeout=30)
    watch.sendall(f"{line} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
    read_until(watch, begun)
    return watch


def read_until(watch, word):
    text = b""
    while word not in text:
        if not (more := watch.recv(1 << 16)) or more.startswith((b"HTTP/1.1 4", b"HTTP/1.1 5")):
            raise SystemExit(f"a watch has failed: {(text + more)[-300:]}")
        text += more


@contextmanager
def watching(cluster, queries):
    """Keeps these watches open at each node that runs, and reads their events."""
    with ExitStack() as stack:
        selector, done, ended = stack.enter_context(selectors.DefaultSelector()), threading.Event(), []
        for n in cluster.nodes:
            for query in queries:
                selector.register(stack.enter_context(open_watch(cluster, n, query)), selectors.EVENT_READ)

        def read():
            while not done.wait(0.02) and not ended:
                texts = [ready.fileobj.recv(1 << 20) for ready, _ in selector.select(0)]
                ended.extend(text for text in texts if not text or b"event:end" in text or b"event:begin" in text)

        reader = threading.Thread(target=read)
        reader.start()
        stack.callback(reader.join)
        stack.callback(done.set)
        yield
        if ended:
            raise SystemExit(f"{cluster.name}: a watch has ended or begun again: {ended[0][-300:]}")


def beside_new_watches(cluster, options):
    """One client's writes beside 200 long polls a second, while the logs of the voters are full."""
    def turn(prefix):
        done, polls = threading.Event(), []

        def poll(n):
            link, due = http.client.HTTPConnection("127.0.0.1", cluster.port + n % 3), time.monotonic()
            while not done.wait(due - time.monotonic()):
                link.request("GET", f"/v1/watch?prefix={prefix()}&wait=1s")
                answer = link.getresponse()
                polls.append(answer.read() and answer.status == 200)
                due += POLLERS / 200

        with ThreadPoolExecutor(POLLERS) as pool:
            pollers = [pool.submit(poll, n) for n in range(POLLERS)]
            figures = trial(cluster, Load(1, reads=0, clients=1), options.seconds)
            done.set()
        if any(each.result() for each in pollers) or not all(polls):
            raise SystemExit(f"{cluster.name}: a poll has failed")
        return figures | {"polls_per_s": len(polls) / options.seconds}

    with watching(cluster, WATCHERS["1 quiet watcher"]):
        cluster.load(range(22_000), value_bytes=100)
        prefixes = [lambda: "jobs/1/", lambda: f"jobs/{secrets.randbelow(10 ** 20):020}/"]
        alternate(prefixes, turn, 3)
        rows = "one writer, beside polls of one prefix", "one writer, beside polls of new prefixes (× one prefix)"
        return zip(rows, alternate(prefixes, turn, options.rounds))


def delays(sample):
    """Calls a function a few hundred times, after as many calls for warming up. It returns seconds."""
    seconds = sorted([sample(n) for n in range(2 * SAMPLES)][SAMPLES:])
    return {"median_ms": 1000 * median(seconds), "p99_ms": 1000 * seconds[SAMPLES * 99 // 100]}


def event_delays(cluster):
    """From sending a write to node 1 until its event arrives from node 0."""
    writer = http.client.HTTPConnection("127.0.0.1", cluster.port + 1)
    put, event = ("PUT", "/v1/kv/signal", "on"), b"event:put"
    if isinstance(cluster, Etcd):
        put, event = ("POST", "/v3/kv/put", json.dumps({"key": encoded("signal"), "value": encoded("on")})), b'"events"'

    def sample(_):
        began = time.monotonic()
        writer.request(*put)
        read_until(watch, event)
        took = time.monotonic() - began
        writer.getresponse().read()
        time.sleep(0.003)  # Otherwise the third replica would still be at the last write.
        return took

    with open_watch(cluster, 0, "key=signal") as watch:
        return delays(sample)


def begin_delays(cluster):
    """From connecting until the begin of a watch, for one new key after the other, as for the waiters of a lock."""
    def sample(n):
        began = time.monotonic()
        with open_watch(cluster, n % 3, f"key=waiter:{secrets.token_hex(8)}"):
            return time.monotonic() - began

    return delays(sample)
