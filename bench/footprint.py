#!/usr/bin/env python3
"""Measures what one node of the native executable costs: the time until it is live, its memory when idle, its file.

    ./mvnw package -Dnative -DskipTests && bench/footprint.py target/trefoil-*-runner

The node has its default settings, so it uses RocksDB. Several executables are started in turn. Prints a table in
Markdown. A time is the median of all starts, with the shortest and the longest in brackets.

Needs Python 3.9 and Linux. Everything listens on 127.0.0.1 only.
"""

import argparse
import os
import socket
import statistics
import subprocess
import tempfile
import time

from compare import answers

LONGEST_SECONDS = 60
POLL_SECONDS = 0.001

# As often as the chart's probes ask.
PROBE_SECONDS = 2


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def is_up(port, check):
    return answers(f"http://127.0.0.1:{port}/q/health/{check}")


class Node:
    """One process, from its start until the end of a 'with' block."""

    def __init__(self, executable, folder):
        self.port = free_port()
        command = [executable, "serve", "--data", folder, "--http-port", str(self.port), "--peer-port", "0"]
        self.began = time.monotonic()
        self.process = subprocess.Popen([*command, "-Dtrefoil.shutdown-delay=0s"], stdout=subprocess.DEVNULL)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()

    def millis_until(self, check):
        """Waits until a health check is up. Returns the time since the start of the process."""
        while not is_up(self.port, check):
            if self.process.poll() is not None or time.monotonic() > self.began + LONGEST_SECONDS:
                raise SystemExit(f"{self.process.args[0]} did not become {check}")
            time.sleep(POLL_SECONDS)
        return (time.monotonic() - self.began) * 1000

    def memory(self):
        """The resident MiB: all, and those that are no pages of files."""
        with open(f"/proc/{self.process.pid}/status") as status:
            fields = dict(line.split(":", 1) for line in status)
        return tuple(int(fields[name].split()[0]) / 1024 for name in ("VmRSS", "RssAnon"))


def start(executable, folder):
    """The milliseconds until the node is live, and until it is ready."""
    with Node(executable, folder) as node:
        return node.millis_until("live"), node.millis_until("ready")


def idle_memory(executable, folder, seconds):
    """The most memory of a ready node that is only asked by probes."""
    with Node(executable, folder) as node:
        node.millis_until("ready")
        samples = []
        for _ in range(max(1, seconds // PROBE_SECONDS)):
            time.sleep(PROBE_SECONDS)
            is_up(node.port, "live")
            is_up(node.port, "ready")
            samples.append(node.memory())
        return max(samples)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("executables", nargs="+", metavar="executable")
    parser.add_argument("--starts", type=int, default=11, help="how often each is started with a new folder, and again")
    parser.add_argument("--idle", type=int, default=60, help="for how many seconds the memory is watched")
    options = parser.parse_args()

    times = {executable: [] for executable in options.executables}
    memory = {}
    with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as root:
        for _ in range(options.starts):
            for executable, starts in times.items():
                folder = tempfile.mkdtemp(dir=root)
                starts.append(start(executable, folder) + start(executable, folder))
        for executable in times:
            memory[executable] = idle_memory(executable, tempfile.mkdtemp(dir=root), options.idle)

    def print_row(label, cell):
        print(f"| {label} | " + " | ".join(map(cell, times)) + " |")

    def spread(executable, column):
        millis = [row[column] for row in times[executable]]
        return f"{statistics.median(millis):.0f} ms ({min(millis):.0f} to {max(millis):.0f})"

    print_row("one node", os.path.basename)
    print_row("---", lambda _: "---")
    labels = ["first start, until live", "until ready", "later start, until live", "until ready"]
    for column, label in enumerate(labels):
        print_row(label, lambda executable: spread(executable, column))
    print_row("most memory when idle: resident", lambda executable: f"{memory[executable][0]:.0f} MiB")
    print_row("without the pages of files", lambda executable: f"{memory[executable][1]:.0f} MiB")
    print_row("size of the file", lambda executable: f"{os.path.getsize(executable) / 1e6:.1f} MB")


if __name__ == "__main__":
    main()
