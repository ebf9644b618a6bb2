#!/usr/bin/env python3
"""Measures how long a cluster under load needs to become stable again, and what clients get meanwhile.

    ./mvnw package -DskipTests && bench/healing.py

One node of 'trefoil local' is killed, and started again after six seconds. Then all nodes are restarted. Clients read
and write at all nodes but the one that is killed. Prints a table in Markdown; each row has new clients.

Needs Python 3.9, Linux, and the program wrk on the PATH. Everything listens on 127.0.0.1 only.
"""

import argparse
import json
import shutil
import signal
import tempfile
import time
import urllib.request

import wrk
from compare import Trefoil, bench

BEFORE_SECONDS = 10
LONGEST_SECONDS = 900
READS = 50


def is_stable(endpoint):
    try:
        with urllib.request.urlopen(f"http://{endpoint}/v1/cluster", timeout=5) as answer:
            return json.load(answer)["stable"]
    except OSError:
        return False


def await_stable(cluster):
    """Waits until every node says so."""
    end = time.monotonic() + LONGEST_SECONDS
    while not all(map(is_stable, cluster.endpoints)):
        if time.monotonic() > end:
            raise SystemExit(f"the cluster is not stable after {LONGEST_SECONDS} s")
        time.sleep(0.5)


def under_load(cluster, options, wait):
    """Calls wait while clients work. Returns the seconds, operations per second, p99 in ms, and failed requests."""
    urls = [f"http://{endpoint}" for endpoint in cluster.endpoints[:-1]]
    began = time.monotonic()
    clients = wrk.start(urls, max(1, options.clients // len(urls)), READS, keys=options.keys)
    try:
        # wrk prints no results if it is stopped before it has begun.
        time.sleep(0.5)
        wait()
    finally:
        done, failed, _, p99 = wrk.stop(clients)
    seconds = time.monotonic() - began
    return seconds, done / seconds, p99, failed


def run(cluster, options):
    cluster.start()
    bench(cluster, "--fill", "--clients", "32", "--keys", str(options.keys))
    under_load(cluster, options, lambda: time.sleep(options.warm_up))
    await_stable(cluster)
    before = under_load(cluster, options, lambda: time.sleep(BEFORE_SECONDS))

    def print_row(label, row):
        seconds, rate, p99, failed = row
        print(f"| {label} | {seconds:.0f} s | {rate:,.0f}/s | {rate / before[1]:.2f} | {p99:.0f} ms "
              f"| {p99 / before[2]:.1f} | {failed:.0f} |", flush=True)

    print("| | lasts | operations | of before | p99 | of before | failed |")
    print("| --- | --- | --- | --- | --- | --- | --- |")
    print_row("before", before)
    commands = []

    def kill_and_wait():
        commands.append(cluster.kill_last())
        time.sleep(options.away)

    print_row("one node is away", under_load(cluster, options, kill_and_wait))
    cluster.start_again(*commands)
    print_row("from its start until stable", under_load(cluster, options, lambda: await_stable(cluster)))
    cluster.stop()
    cluster.start()
    print_row("all restarted, from ready until stable", under_load(cluster, options, lambda: await_stable(cluster)))


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--nodes", type=int, default=3, choices=range(3, 10), help="the number of nodes")
    parser.add_argument("--keys", type=int, default=100_000, help="the number of keys")
    parser.add_argument("--clients", type=int, default=64, help="the number of connections in all")
    parser.add_argument("--away", type=int, default=6, help="for how many seconds the killed node is away")
    parser.add_argument("--warm-up", type=int, default=10, help="seconds of load before the first measurement")
    options = parser.parse_args()
    if not shutil.which("wrk"):
        parser.error("wrk is not on the PATH (Debian: apt-get install wrk)")

    with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as folder:
        cluster = Trefoil(folder, options.nodes)
        try:
            run(cluster, options)
        finally:
            cluster.stop(signal.SIGKILL)


if __name__ == "__main__":
    main()
