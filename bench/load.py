"""Loads clusters, and takes their figures.

Figures are a dict: rate (operations per second), p99_ms, failed (requests), cpu_us (of all nodes, for one operation),
and peak_mib (resident, of the largest node).
"""

import json
import math
import os
import random
import subprocess
import sys
import time
from functools import cache
from statistics import geometric_mean, median, stdev
from typing import NamedTuple

from clusters import TOP, program

BEGAN = time.monotonic()  # The sequence numbers of sessions come from the time since then.


class Load(NamedTuple):
    """What the client sends."""

    keys: int
    reads: int = 50  # percent
    clients: int = 64  # connections
    value_bytes: int = 100
    prefix: str = "key"  # a key is the prefix, a colon and twelve digits, as in redis-benchmark
    zipf: bool = False  # key n is chosen in proportion to 1/n; otherwise all equally often
    fill: bool = False  # writes each key once, and repeats what fails
    add: int = 0  # a write adds this amount (over the Redis protocol, 1); etcd gets a plain put
    transfer: bool = False  # a write moves 1 between two keys, with min 0; etcd gets a Txn of two plain puts
    once: bool = False  # a write has an Idempotency-Key; etcd gets a plain put
    sessions: int = 0  # instead of 'once': so many Java clients share the connections, and single writes use their sessions
    routes: str = ""  # a digit for each key, up to 100,000: the only node that is asked for the key
    header: str = ""  # one more header of single HTTP requests, such as "Trefoil-TTL: 30m"
    pipeline: int = 1  # commands that are sent together, with the Redis protocol; each chooses its own key
    batch: int = 1  # above 1, each HTTP request is a batch of so many writes; each chooses its own key
    protocol: str = ""  # http, resp or grpc; by default the cluster's own
    nodes: int = 0  # how many of the first nodes get clients; by default all that run
    lead_in: float = 0  # seconds before the measured time, in which only failures count
    timeout: float = math.inf  # seconds after which a client gives up its request and its connection
    send_buffer: int = 0  # bytes, of each socket; by default the kernel decides


@cache
def compiled(name):
    """The path of one of the benchmark's C programs, which is compiled first."""
    path = TOP / f"target/bench-{name}"
    path.parent.mkdir(exist_ok=True)
    new = path.with_suffix(f".{os.getpid()}")  # Another run may be using the program.
    subprocess.run([program("cc"), "-O2", "-Wall", "-o", new, TOP / f"bench/{name}.c", "-lm"], check=True)
    return new.replace(path)


def measure(cluster, client):
    """Calls client, which returns operations, rate, p99_ms and failed. Adds what that cost the nodes."""
    cluster.reset_peaks()
    before = cluster.cpu_seconds()
    try:
        figures = client()
    finally:
        cluster.check()
    operations = figures.pop("operations")
    if operations:
        figures["cpu_us"] = 1e6 * (cluster.cpu_seconds() - before) / operations
    else:
        del figures["p99_ms"]
    return figures | {"peak_mib": max(cluster.mib(n, "VmHWM") for n in cluster.nodes)}


def send(cluster, load, seconds=math.inf, during=None):
    """Runs load.c for some seconds, or during a function, or until it has filled the keys.

    Returns operations, rate, whole_rate (requests or pipelines a second without any failure), refused_rate (429,
    TRYAGAIN or NOTDONE), p99_ms, failed, and failures (operations by their cause, refusals included).
    """
    protocol = load.protocol or cluster.protocol
    arguments = load._asdict() | dict(protocol=protocol, seconds=seconds, nodes=load.nodes or len(cluster.nodes),
                                      port=cluster.resp_port if protocol == "resp" else cluster.port,
                                      microseconds=int(1e6 * (time.monotonic() - BEGAN)))
    words = [f"{name}={int(value) if isinstance(value, bool) else value}" for name, value in arguments.items()]
    with subprocess.Popen([compiled("load"), *words], stdout=subprocess.PIPE) as client:
        try:
            if during:
                during()
                client.terminate()
            output = client.communicate()[0]
        finally:
            client.kill()
    if client.returncode:
        raise SystemExit(f"{cluster.name}: the client ended with code {client.returncode}")
    return json.loads(output)


def trial(cluster, load, seconds=math.inf, during=None):
    """The figures of one call of send. The causes of failures are printed."""
    def client():
        result = send(cluster, load, seconds, during)
        if result["failures"]:
            print(f"{cluster.name}: failed: {result['failures']}", file=sys.stderr)
        return {name: result[name] for name in ("operations", "rate", "p99_ms", "failed")}

    return measure(cluster, client)


def warm_up(cluster, loads, seconds):
    """Shares the seconds among the loads. What is compiled already gets a sixth of the time."""
    for load in loads:
        trial(cluster, load, seconds / len(loads) / (1 if cluster.java() else 6))


def alternate(players, play, rounds):
    """Calls play for each player in each round. Returns a list with each player's figures, and ratios to the first.

    The speed of a shared machine swings by 30 % within seconds. Many short trials in random order give all players the
    same machine, so a ratio is much steadier than any rate.
    """
    def play_round():
        results = {n: play(players[n]) for n in random.sample(range(len(players)), len(players))}
        return [results[n] for n in range(len(players))]

    first, *others = zip(*(play_round() for _ in range(rounds)))
    return [summary(first), *(summary(list(map(beside, trials, first))) for trials in others)]


def beside(figures, base):
    """Adds rate_ratio and cpu_us_ratio."""
    return figures | {f"{name}_ratio": figures[name] / base[name]
                      for name in ("rate", "cpu_us") if name in figures and base.get(name)}


def summary(trials):
    """Medians; for ratios the geometric mean. rate_error and cpu_us_error are the standard errors of the ratios."""
    columns = {name: [each[name] for each in trials if name in each] for figures in trials for name in figures}
    ways = {"failed": sum, "peak_mib": max, "rate_ratio": mean_ratio, "cpu_us_ratio": mean_ratio}
    figures = {name: ways.get(name, median)(values) for name, values in columns.items()}
    for name in "rate", "cpu_us":
        if len(ratios := columns.get(f"{name}_ratio", [])) > 1:
            figures[f"{name}_error"] = stdev(ratios) / math.sqrt(len(ratios))
    return figures


def mean_ratio(ratios):
    return geometric_mean(ratios) if all(ratios) else 0.0
