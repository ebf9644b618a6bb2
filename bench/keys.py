#!/usr/bin/env python3
"""Measures a cluster with many keys: speed, memory, space, the first seconds after a restart, and compactions.

    ./mvnw package -DskipTests && bench/keys.py

Clients write in short windows. A window counts as compacting if a node's threads for compactions have used a tenth of a
second in it. Each window has new clients. A request that is open at its end is not counted, so a long stall shows as
few operations, not in p99. Prints tables in Markdown.

Needs Python 3.9, Linux, and the program wrk on the PATH. Everything listens on 127.0.0.1 only.
"""

import argparse
import contextlib
import pathlib
import shutil
import signal
import statistics
import tempfile
import time

import wrk
from compare import Trefoil, resident_mib
from healing import await_stable, fill, under_load

ROW_SECONDS = 10
WINDOW_SECONDS = 2
COMPACTING_SECONDS = 0.1
COMPACTION_THREAD = "rocksdb:low"


def load(cluster, options, reads, seconds):
    """Returns operations per second, p99 in ms, and failed requests."""
    urls = [f"http://{endpoint}" for endpoint in cluster.endpoints]
    done, failed, _, p99 = wrk.results(
        wrk.start(urls, max(1, options.clients // len(urls)), reads, seconds, options.keys))
    return done / seconds, p99, failed


def compaction_seconds(cluster):
    """CPU time of each node's compactions so far."""
    seconds = []
    for pid, _ in sorted(cluster.nodes()):
        nanos = 0
        for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
            try:
                if (thread / "comm").read_text().startswith(COMPACTION_THREAD):
                    nanos += int((thread / "schedstat").read_text().split()[0])
            except OSError:
                continue
        seconds.append(nanos / 1e9)
    return seconds


def table_bytes(cluster):
    """The size of the first node's tables. A compaction may delete one meanwhile."""
    total = 0
    for file in pathlib.Path(cluster.folder).glob("data/node-1/**/*.sst"):
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total


def print_compactions(cluster, options):
    windows = {"no compaction": [], "compacting": []}
    for _ in range(options.seconds // WINDOW_SECONDS):
        before = compaction_seconds(cluster)
        window = load(cluster, options, 0, WINDOW_SECONDS)
        used = max(now - then for now, then in zip(compaction_seconds(cluster), before))
        windows["compacting" if used >= COMPACTING_SECONDS else "no compaction"].append(window)
    print(f"\n| writes, {WINDOW_SECONDS} s each | windows | median operations | fewest | median p99 | worst | failed |")
    print("| --- | --- | --- | --- | --- | --- | --- |")
    for label, found in windows.items():
        if found:
            rates, p99s, failed = zip(*found)
            print(f"| {label} | {len(found)} | {statistics.median(rates):,.0f}/s | {min(rates):,.0f}/s "
                  f"| {statistics.median(p99s):.0f} ms | {max(p99s):.0f} ms | {sum(failed):.0f} |")


def run(cluster, options):
    def print_row(label, row):
        rate, p99, failed = row
        print(f"| {label} | {rate:,.0f}/s | {p99:.0f} ms | {failed:.0f} | {resident_mib(cluster):.0f} MiB |",
              flush=True)

    cluster.start()
    fill(cluster, options.keys)
    await_stable(cluster.endpoints)
    stored = table_bytes(cluster)
    print(f"| {options.keys:,} keys | operations | p99 | failed | resident memory of the largest node |")
    print("| --- | --- | --- | --- | --- |")
    for label, reads in (("mixed", 50), ("read", 100), ("write", 0)):
        print_row(label, load(cluster, options, reads, ROW_SECONDS))
    cluster.stop()
    ready = cluster.start()
    seconds, *row = under_load(cluster, options, lambda: await_stable(cluster.endpoints))
    print_row(f"mixed, the {seconds:.0f} s from a restart until stable", row)
    print_row("mixed, after that", load(cluster, options, 50, ROW_SECONDS))
    print_compactions(cluster, options)
    print(f"\nAfter loading, the tables of the first node took {stored / 2**20:,.0f} MiB. "
          f"After the restart, the nodes were ready in {ready:.1f} s.")


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--nodes", type=int, default=3, choices=range(3, 10), help="the number of nodes")
    parser.add_argument("--keys", type=int, default=1_000_000, help="the number of keys")
    parser.add_argument("--clients", type=int, default=64, help="the number of connections in all")
    parser.add_argument("--seconds", type=int, default=180, help="for how long compactions are looked for")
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
