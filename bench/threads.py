#!/usr/bin/env python3
"""Measures which threads of a node do the work, with one event loop for protocols and peers, and with two.

    ./mvnw package -DskipTests && bench/threads.py

The thread with the most time for an operation is the one that limits a node with many cores. Prints a table in
Markdown. Times are microseconds of CPU for one operation, of all three nodes together. So is the allocated memory.

Needs Python 3.9, Linux, and the program wrk on the PATH. Everything listens on 127.0.0.1 only.
"""

import argparse
import collections
import pathlib
import shutil
import signal
import tempfile
import urllib.request

import wrk
from compare import Trefoil, bench

# The columns, by the beginning of the threads' names. Linux keeps 15 characters of a name.
THREADS = {
    "vert.x-acceptor": "protocols", "trefoil-peers": "peers", "vert.x-eventloo": "HTTP", "trefoil-storage": "disk"}
COLUMNS = [*THREADS.values(), "others"]
MIXES = {"read": 100, "write": 0}


def cpu_micros(cluster):
    """CPU time of all nodes so far, by column."""
    micros = collections.Counter()
    for pid, _ in cluster.nodes():
        for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
            try:
                name, nanos = (thread / "comm").read_text(), int((thread / "schedstat").read_text().split()[0])
            except OSError:
                continue
            column = next((THREADS[start] for start in THREADS if name.startswith(start)), "others")
            micros[column] += nanos / 1000
    return micros


def allocated_kib(cluster):
    """What all nodes have allocated on their heaps, up to their last collections. The executable does not tell."""
    total = 0
    for endpoint in cluster.endpoints:
        with urllib.request.urlopen(f"http://{endpoint}/q/metrics") as answer:
            total += sum(float(line.split()[-1]) for line in answer if line.startswith(b"jvm_gc_memory_allocated"))
    return total / 1024


def load(cluster, options, reads, seconds):
    """Returns how many operations were done."""
    urls = [f"http://{endpoint}" for endpoint in cluster.endpoints]
    return wrk.results(wrk.start(urls, options.clients // len(urls), reads, seconds, options.keys))[0]


def run(cluster, options, loops):
    cluster.environment = {**cluster.environment, "TREFOIL_LOOPS": str(loops)}
    cluster.start()
    bench(cluster, "--fill", "--clients", "32", "--keys", str(options.keys))
    load(cluster, options, 50, options.warm_up)
    for name, reads in MIXES.items():
        kib_before, before = allocated_kib(cluster), cpu_micros(cluster)
        done = load(cluster, options, reads, options.seconds)
        micros = cpu_micros(cluster) - before
        cells = " | ".join(f"{micros[column] / done:.0f}" for column in COLUMNS)
        print(f"| {loops} | {name} | {done / options.seconds:,.0f}/s | {cells} | {sum(micros.values()) / done:.0f} "
              f"| {(allocated_kib(cluster) - kib_before) / done:.0f} KiB |", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--keys", type=int, default=10_000, help="the number of keys")
    parser.add_argument("--clients", type=int, default=63, choices=range(3, 3001), metavar="N",
                        help="the number of connections in all")
    parser.add_argument("--seconds", type=int, default=10, help="the length of each measurement")
    parser.add_argument("--warm-up", type=int, default=60, help="seconds of load before the first measurement")
    options = parser.parse_args()
    if not shutil.which("wrk"):
        parser.error("wrk is not on the PATH (Debian: apt-get install wrk)")

    print("| loops | | operations | " + " | ".join(COLUMNS) + " | all | allocated |")
    print("| --- " * (len(COLUMNS) + 5) + "|")
    for loops in (1, 2):
        with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as folder:
            cluster = Trefoil(folder)
            try:
                run(cluster, options, loops)
            finally:
                cluster.stop(signal.SIGKILL)


if __name__ == "__main__":
    main()
