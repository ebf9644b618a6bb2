#!/usr/bin/env python3
"""Measures how long a cluster under load needs to become stable again, and what clients get meanwhile.

    ./mvnw package -DskipTests && bench/healing.py

One node of 'trefoil local' is killed, and started again after six seconds. Then all nodes are restarted. With more than
three nodes, one is then lost for good, and later joins with an empty disk. Clients read and write at all nodes but the
one that is killed. Prints a table in Markdown; each row has new clients.

Needs Python 3.9, Linux, and the program wrk on the PATH. Everything listens on 127.0.0.1 only.
"""

import argparse
import json
import os
import shutil
import signal
import subprocess
import tempfile
import time
import urllib.request

import wrk
from compare import TREFOIL, Trefoil, answers

BEFORE_SECONDS = 10
LONGEST_SECONDS = 900
READS = 50


def is_stable(endpoint):
    try:
        with urllib.request.urlopen(f"http://{endpoint}/v1/cluster", timeout=5) as answer:
            return json.load(answer)["stable"]
    except OSError:
        return False


def await_stable(endpoints):
    """Waits until each of these nodes says so."""
    end = time.monotonic() + LONGEST_SECONDS
    while not all(map(is_stable, endpoints)):
        if time.monotonic() > end:
            raise SystemExit(f"the cluster is not stable after {LONGEST_SECONDS} s")
        time.sleep(0.5)


def await_joined(cluster):
    """A cluster is stable without a new node, too. But that node is ready only when it has joined."""
    end = time.monotonic() + LONGEST_SECONDS
    while not answers(f"http://{cluster.endpoints[-1]}{cluster.ready}") and time.monotonic() < end:
        time.sleep(0.5)
    await_stable(cluster.endpoints)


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


def fill(cluster, keys):
    """Writes the keys of the clients in batches, which is faster. The values are 100 random hexadecimal digits."""
    path = f"{cluster.folder}/keys.tsv"
    with open(path, "w") as file:
        file.writelines(f"bench/{number}\t{os.urandom(50).hex()}\n" for number in range(keys))
    subprocess.run([TREFOIL, "load", "--endpoints", ",".join(cluster.endpoints), "--clients", "2", "--repeat-unknown",
                    path], stdout=subprocess.DEVNULL, check=True)


def run(cluster, options):
    cluster.start()
    fill(cluster, options.keys)
    under_load(cluster, options, lambda: time.sleep(options.warm_up))
    await_stable(cluster.endpoints)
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

    def until_stable(label, endpoints):
        print_row(label, under_load(cluster, options, lambda: await_stable(endpoints)))

    until_stable("from its start until stable", cluster.endpoints)
    cluster.stop()
    cluster.start()
    until_stable("all restarted, from ready until stable", cluster.endpoints)
    if options.nodes > 3:
        command = cluster.kill_last()
        while is_stable(cluster.endpoints[0]):
            time.sleep(0.5)
        until_stable("one is lost, from when that is noticed until stable", cluster.endpoints[:-1])
        shutil.rmtree(next(word.split("=")[1] for word in command if word.startswith("-Dtrefoil.node.data-dir=")))
        cluster.start_again(command)
        joining = under_load(cluster, options, lambda: await_joined(cluster))
        print_row("it joins with an empty disk, until stable", joining)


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
