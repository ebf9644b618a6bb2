#!/usr/bin/env python3
"""Measures Trefoil and etcd side by side on this machine, and prints a table in Markdown.

    ./mvnw package -DskipTests && bench/compare.py

Both get three nodes on loopback with their defaults, empty folders, and the same requests from 'trefoil bench'. The
rounds alternate, and the table shows medians. Needs Python 3.9, Linux, and the program etcd on the PATH (Debian:
etcd-server). Everything listens on 127.0.0.1 only.
"""

import argparse
import json
import os
import pathlib
import select
import shutil
import signal
import socket
import statistics
import subprocess
import tempfile
import time
import urllib.request

TOP = pathlib.Path(__file__).resolve().parent.parent
TREFOIL = str(TOP / "trefoil")
TICKS = os.sysconf("SC_CLK_TCK")
PAGE = os.sysconf("SC_PAGE_SIZE")

# The rows for warm nodes: their name, the percentage of reads, and the number of clients.
WARM = (("mixed", 50, 16), ("mixed", 50, 64), ("write", 0, 64), ("read", 100, 64), ("mixed", 50, 1))

# How long a cluster gets to finish its work before it counts as idle.
REST_SECONDS = 20

# For the limits of the disk and of loopback.
BARE_SECONDS = 2
SMALL = bytes(100)


class Cluster:
    """Nodes as processes of this machine. Subclasses start them."""

    # The peers of this etcd are not encrypted either.
    environment = {**os.environ, "TREFOIL_PEER_KEYS": "none"}

    def __init__(self, folder):
        self.folder = folder
        self.others = []

    def launch(self, command, name):
        with open(f"{self.folder}/{name}.log", "a") as log:
            return subprocess.Popen(command, stdout=log, stderr=subprocess.STDOUT, env=self.environment)

    def nodes(self):
        """The process ids, by the folder that is named on their command line."""
        found = []
        for path in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
            try:
                command = path.read_bytes().decode().split("\0")
            except OSError:
                continue
            if self.is_node(command):
                found.append((int(path.parent.name), command))
        return found

    def start(self):
        self.start_nodes()
        return self.await_ready()

    def await_ready(self):
        """Returns how many seconds it took."""
        began = time.monotonic()
        while not all(answers(f"http://{endpoint}{self.ready}") for endpoint in self.endpoints):
            if time.monotonic() - began > 120:
                raise SystemExit(f"{self.kind} does not become ready; its files are in {self.folder}")
            time.sleep(0.05)
        return time.monotonic() - began

    def stop(self, by=signal.SIGTERM):
        for process in self.others:
            process.send_signal(by)
        for process in self.others:
            process.wait()
        self.others = []
        for pid, _ in self.nodes():
            os.kill(pid, signal.SIGKILL)

    def kill_last(self):
        """Kills the node of the last endpoint. Returns its command once its ports and files are free."""
        port = self.endpoints[-1].split(":")[1]
        (pid, command), = (node for node in self.nodes() if any(word.endswith(port) for word in node[1]))
        with open(os.pidfd_open(pid)) as ended:
            os.kill(pid, signal.SIGKILL)
            select.select([ended], [], [])
        return [word for word in command if word]

    def start_again(self, command):
        self.others.append(self.launch(command, "again"))


class Etcd(Cluster):
    kind = "etcd"
    endpoints = [f"127.0.0.1:{port}" for port in (23790, 23800, 23810)]
    peers = [f"http://127.0.0.1:{port}" for port in (23791, 23801, 23811)]
    ready = "/health"

    def is_node(self, command):
        return command[0] == "etcd" and any(self.folder in word for word in command)

    def start_nodes(self):
        for number, peer in enumerate(self.peers):
            client = "http://" + self.endpoints[number]
            self.others.append(self.launch(
                ["etcd", "--name", f"n{number}", "--data-dir", f"{self.folder}/n{number}",
                 "--listen-client-urls", client, "--advertise-client-urls", client,
                 "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                 "--initial-cluster", ",".join(f"n{i}={each}" for i, each in enumerate(self.peers)),
                 "--log-level", "error"], f"n{number}"))


class Trefoil(Cluster):
    kind = "trefoil"
    ready = "/q/health/ready"

    def __init__(self, folder, count=3):
        super().__init__(folder)
        self.endpoints = [f"127.0.0.1:{28080 + number}" for number in range(count)]

    def is_node(self, command):
        return "serve" in command and any(self.folder in word for word in command)

    def start_nodes(self):
        self.others.append(self.launch(
            [TREFOIL, "local", "--nodes", str(len(self.endpoints)), "--data", f"{self.folder}/data",
             "--http-port", "28080", "--peer-port", "27400"], "local"))


def answers(url):
    try:
        return urllib.request.urlopen(url, timeout=1).status == 200
    except OSError:
        return False


def cpu_seconds(store):
    """CPU time of all nodes so far."""
    total = 0
    for pid, _ in store.nodes():
        with open(f"/proc/{pid}/stat") as file:
            fields = file.read().rsplit(")", 1)[1].split()
        total += int(fields[11]) + int(fields[12])
    return total / TICKS


def resident_mib(store):
    """Resident memory of the largest node."""
    sizes = []
    for pid, _ in store.nodes():
        with open(f"/proc/{pid}/statm") as file:
            sizes.append(int(file.read().split()[1]) * PAGE / 2**20)
    return max(sizes)


def idle_percent(store, seconds):
    """The share of one core that a node uses without clients."""
    time.sleep(REST_SECONDS)
    before = cpu_seconds(store)
    time.sleep(seconds)
    return 100 * (cpu_seconds(store) - before) / seconds / len(store.endpoints)


def per_second(step):
    """How often a step is done in a second, one after the other."""
    count, end = 0, time.monotonic() + BARE_SECONDS
    while time.monotonic() < end:
        step()
        count += 1
    return count / BARE_SECONDS


def bare_syncs():
    """How many small values per second the disk appends and syncs, one after the other."""
    with tempfile.TemporaryFile(buffering=0) as file:
        return per_second(lambda: (file.write(SMALL), os.fdatasync(file.fileno())))


def bare_round_trips():
    """How many small values per second go to another process over loopback and come back, one after the other."""
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()) as client:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with server.accept()[0] as served:
            served.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            echo = subprocess.Popen(["cat"], stdin=served, stdout=served)
        rate = per_second(lambda: (client.sendall(SMALL), client.recv(len(SMALL), socket.MSG_WAITALL)))
    echo.wait()
    return rate


def bench(store, *options):
    """One run of 'trefoil bench', as a list of measurements."""
    command = [TREFOIL, "bench", "--json", "--store", store.kind, "--endpoints", ",".join(store.endpoints), *options]
    # The client's optimizing compiler would take a processor from the nodes for as long as a measurement lasts.
    light = {**os.environ, "JAVA_OPTS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
    return json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True, env=light).stdout)


def measure(store, label, results, *options, first=0):
    """Measures, and adds operations per second, p99 and p99.9 in milliseconds, CPU time per 1,000, and failures.

    Windows before the one with the index first only warm the client. Their CPU time and their failures count, too.
    """
    before = cpu_seconds(store)
    windows = bench(store, *options)
    cpu = cpu_seconds(store) - before
    count = sum(w["reads"]["count"] + w["writes"]["count"] for w in windows)
    windows[first]["failed"] += sum(w["failed"] for w in windows[:first])
    for number, window in enumerate(windows[first:]):
        name = label if len(windows) == first + 1 else f"{label}, window {number + 1}"
        slowest = [max(window["reads"][part], window["writes"][part]) / 1000 for part in ("p99Micros", "p999Micros")]
        results.setdefault(name, {}).setdefault(store.kind, []).append(
            (window["operationsPerSecond"], *slowest, 1000 * cpu / max(1, count), window["failed"]))


def run(store, options, results, facts):
    keys = ["--keys", str(options.keys), "--value-bytes", str(options.value_bytes)]
    window = ["--warm-up", "0", "--seconds", str(options.seconds)]
    several = ["--clients", ",".join(["64"] * options.windows)]

    def fact(name, value):
        facts.setdefault(name, {}).setdefault(store.kind, []).append(value)

    fact("start of an empty cluster, s", store.start())
    measure(store, f"first {options.keys:,} writes, 32 clients", results, "--fill", "--clients", "32", *keys)
    measure(store, "after that, mixed 64", results, *several, *keys, *window)
    if options.warm_up:
        bench(store, "--clients", "64", *keys, "--warm-up", "0", "--seconds", str(options.warm_up))
    for label, mix, clients in WARM:
        measure(store, f"warm, {label} {clients}", results, "--clients", f"{clients},{clients}", "--mix", str(mix),
                *keys, *window, first=1)
    fact("resident memory of the largest node, MiB", resident_mib(store))
    measure(store, "overloaded, mixed 1,000", results, "--clients", "1000,1000", *keys, *window)
    measure(store, "directly after that, mixed 64", results, "--clients", "64", *keys, *window)
    fact("CPU of an idle node, % of a core", idle_percent(store, 2 * options.seconds))
    store.stop()
    fact("start with its data, s", store.start())
    measure(store, "after a restart of all, mixed 64", results, *several, *keys, *window)
    store.start_again(store.kill_last())
    measure(store, "after a kill of one, mixed 64", results, *several, *keys, *window)
    store.await_ready()
    store.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--rounds", type=int, default=1, help="how often both are measured")
    parser.add_argument("--keys", type=int, default=100_000, help="the number of keys")
    parser.add_argument("--value-bytes", type=int, default=100, help="the size of each value")
    parser.add_argument("--seconds", type=int, default=10, help="the length of each window")
    parser.add_argument("--windows", type=int, default=4, help="windows one after the other where a store is cold")
    parser.add_argument("--warm-up", type=int, default=120, help="seconds of load before the rows for warm nodes")
    parser.add_argument("--only", choices=["etcd", "trefoil"], help="measure only one of them")
    options = parser.parse_args()
    stores = [kind for kind in (Etcd, Trefoil) if options.only in (None, kind.kind)]
    if Etcd in stores and not shutil.which("etcd"):
        parser.error("etcd is not on the PATH (Debian: apt-get install etcd-server)")

    results, facts = {}, {}
    for _ in range(options.rounds):
        for kind in stores:
            with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as folder:
                store = kind(folder)
                try:
                    run(store, options, results, facts)
                finally:
                    store.stop(signal.SIGKILL)

    def cell(values, part):
        return statistics.median(value[part] for value in values)

    print("| 3 nodes, 1 machine | Trefoil | etcd | ratio | Trefoil p99, p99.9 ms | etcd p99, p99.9 ms "
          "| Trefoil CPU s per 1,000 | etcd CPU s per 1,000 | failed: Trefoil / etcd |")
    print("| --- | --- | --- | --- | --- | --- | --- | --- | --- |")
    for label, row in results.items():
        mine, theirs = row.get("trefoil"), row.get("etcd")
        text = [f"{cell(mine, 0):,.0f}/s" if mine else "", f"{cell(theirs, 0):,.0f}/s" if theirs else "",
                f"{cell(mine, 0) / cell(theirs, 0):.2f}" if mine and theirs else ""]
        text += [f"{cell(values, 1):.0f}, {cell(values, 2):.0f}" if values else "" for values in (mine, theirs)]
        text += [f"{cell(values, 3):.2f}" if values else "" for values in (mine, theirs)]
        text.append(" / ".join(str(sum(v[4] for v in values)) for values in (mine, theirs) if values))
        print(f"| {label} | " + " | ".join(text) + " |")
    print("\n| | Trefoil | etcd |\n| --- | --- | --- |")
    for label, row in facts.items():
        print(f"| {label} | " + " | ".join(
            f"{statistics.median(row[kind]):.1f}" if kind in row else "" for kind in ("trefoil", "etcd")) + " |")
    print(f"\nWithout a store, {len(SMALL)} bytes one after the other: the disk syncs {bare_syncs():,.0f}/s, "
          f"and loopback makes {bare_round_trips():,.0f} round trips/s.")


if __name__ == "__main__":
    main()
