#!/usr/bin/env python3
"""Measures what tokens, TLS and sealing cost, and what a flood does to another client. Prints tables in Markdown.

    ./mvnw package -DskipTests && bench/security.py

The same three processes serve all cases in turn, so that all are equally warm: they have a port with TLS and one
without, allow clients without a token, and read their keys again while they run. The cases take turns every second, so
that the noise of the machine meets all of them. Clients keep their connections.

Needs Python 3.9, Linux, and the programs wrk and openssl on the PATH. Everything listens on 127.0.0.1 only.
"""

import argparse
import contextlib
import http.client
import itertools
import os
import pathlib
import random
import secrets
import shutil
import signal
import statistics
import subprocess
import tempfile
import time

import wrk
from compare import TREFOIL, Trefoil, TICKS, cpu_seconds

HTTP = [f"http://127.0.0.1:{28080 + number}" for number in range(3)]
HTTPS = [f"https://127.0.0.1:{28443 + number}" for number in range(3)]
# Compilers keep their threads, so that their time can be subtracted.
JAVA_OPTS = "-Xmx256m -XX:+UseSerialGC -XX:-UseDynamicNumberOfCompilerThreads"
READ_AGAIN_SECONDS = 2.5
FLOOD_CONNECTIONS = 1000
READS = {"PUT": 0, "GET": 100}
# Milliseconds between two requests of each of the 48 connections.
PAUSES = {"full": 0, "paced": 15}


class Secured(Trefoil):
    """Three processes of 'trefoil serve' with tokens, a certificate and a key."""

    environment = {**os.environ, "JAVA_OPTS": JAVA_OPTS}

    def __init__(self, folder):
        super().__init__(folder)
        self.files = pathlib.Path(folder)
        self.settings = []
        self.key = secrets.token_hex(32)
        self.is_sealed = None
        self.seal(False)
        (self.files / "tokens").write_text("anyone writer -\n")
        self.token = output(TREFOIL, "token", "bench", "--role", "writer:bench/", "--file", f"{folder}/tokens").strip()
        output("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
               "-subj", "/CN=localhost", "-keyout", f"{folder}/node.key", "-out", f"{folder}/node.crt")

    def seal(self, is_on):
        if is_on != self.is_sealed:
            self.is_sealed = is_on
            (self.files / "next").write_text(f"{self.key},none" if is_on else f"none,{self.key}")
            (self.files / "next").replace(self.files / "keys")
            time.sleep(READ_AGAIN_SECONDS)

    def start_nodes(self):
        for number in range(3):
            settings = [
                f"trefoil.node.name=n{number}", f"trefoil.node.data-dir={self.folder}/n{number}",
                "trefoil.cluster.seeds=127.0.0.1:27400,127.0.0.1:27401,127.0.0.1:27402",
                "trefoil.peer.host=127.0.0.1", f"trefoil.peer.port={27400 + number}",
                f"trefoil.peer.keys-file={self.folder}/keys", f"trefoil.security.tokens={self.folder}/tokens",
                "quarkus.http.host=127.0.0.1", f"quarkus.http.port={28080 + number}",
                f"quarkus.http.ssl-port={28443 + number}", f"quarkus.tls.key-store.pem.a.cert={self.folder}/node.crt",
                f"quarkus.tls.key-store.pem.a.key={self.folder}/node.key", *self.settings]
            self.others.append(self.launch([TREFOIL, "serve", *(f"-D{each}" for each in settings)], f"n{number}"))

    def load(self, urls, connections, reads, seconds, has_token=False, pause=0):
        """Starts one client for each URL."""
        return wrk.start(urls, connections, reads, seconds, pause=pause, token=self.token if has_token else None)


def output(*command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def requests_of(clients):
    """How many requests they have sent so far. wrk makes one system call to write each."""
    if ended := [each.returncode for each in clients if each.poll() is not None]:
        raise SystemExit(f"wrk has ended with {ended}")
    return sum(int(pathlib.Path(f"/proc/{each.pid}/io").read_text().split("syscw:")[1].split()[0]) for each in clients)


@contextlib.contextmanager
def paused_clients(cluster, pause):
    """Clients by case and method. They have their connections, and wait for SIGCONT."""
    clients = {}
    try:
        for case, method in itertools.product(("tls", "plain", "sealed"), READS):
            is_tls = case == "tls"
            urls = HTTPS if is_tls else HTTP
            clients[case, method] = cluster.load(urls, 16, READS[method], wrk.UNTIL_STOPPED, is_tls, pause)
            # A node closes a connection that is paused in its handshake.
            time.sleep(6 if is_tls else 2)
            wrk.send(clients[case, method], signal.SIGSTOP)
        yield clients
        for name, paused in clients.items():
            wrk.send(paused, signal.SIGCONT)
            if failed := wrk.stop(paused)[1]:
                print(f"{failed:.0f} requests failed in the case {name}")
    finally:
        for paused in clients.values():
            wrk.send(paused, signal.SIGKILL)


def work_seconds(cluster):
    """CPU time of all nodes without that of Java's compilers, which work for one case during another."""
    ticks = 0
    for pid, _ in cluster.nodes():
        for thread in pathlib.Path(f"/proc/{pid}/task").iterdir():
            with contextlib.suppress(OSError):
                name, fields = (thread / "stat").read_text().rsplit(")", 1)
                ticks += sum(map(int, fields.split()[11:13])) if "CompilerThre" in name else 0
    return cpu_seconds(cluster) - ticks / TICKS


def cpu_micros(cluster, clients, turns):
    """CPU time of all nodes for one operation, by case and method. Each has one second in each turn."""
    order = list(clients)
    cpu = dict.fromkeys(order, 0)
    earlier = {each: requests_of(clients[each]) for each in order}
    for _ in range(turns):
        for each in order:
            cluster.seal(each[0] == "sealed")
            before = work_seconds(cluster)
            wrk.send(clients[each], signal.SIGCONT)
            time.sleep(1)
            wrk.send(clients[each], signal.SIGSTOP)
            cpu[each] += work_seconds(cluster) - before
        order.reverse()
    return {each: 1e6 * cpu[each] / (requests_of(clients[each]) - earlier[each]) for each in order}


def print_costs(cluster, options):
    for is_sealed in (True, False):
        cluster.seal(is_sealed)
        seconds = options.warm_up // 2
        wrk.results(cluster.load(HTTP, 2, 50, seconds, pause=2) + cluster.load(HTTPS, 2, 50, seconds, True, pause=2))
    print("| | load | CPU for each, plain | with token and TLS | with sealing |\n| --- | --- | --- | --- | --- |")
    for load, pause in PAUSES.items():
        with paused_clients(cluster, pause) as clients:
            cpu_micros(cluster, clients, options.turns // 3)
            cpu = cpu_micros(cluster, clients, options.turns)
        for method in READS:
            plain = cpu["plain", method]
            print(f"| {method} | {load} | {plain:.0f} µs | {cpu['tls', method] / plain - 1:+.0%} "
                  f"| {cpu['sealed', method] / plain - 1:+.0%} |", flush=True)


def single_client(cluster, seconds):
    """Reads and writes with a token, one request at a time. Returns p50, p99 and the longest in ms, and failures."""
    millis, failed = [], 0
    with contextlib.closing(http.client.HTTPConnection(cluster.endpoints[0])) as node:
        end = time.monotonic() + seconds
        while (start := time.monotonic()) < end:
            method, body = random.choice((("GET", None), ("PUT", b"x" * 100)))
            node.request(method, f"/v1/kv/bench/{random.randrange(10_000)}", body,
                         {"Authorization": f"Bearer {cluster.token}"})
            answer = node.getresponse()
            answer.read()
            millis.append(1000 * (time.monotonic() - start))
            failed += answer.status >= 300
            time.sleep(0.003)
    millis.sort()
    return millis[len(millis) // 2], millis[len(millis) * 99 // 100], millis[-1], failed


def print_flood(cluster, label, connections, seconds):
    """One client with a token, alone and beside one without a token that never pauses. Medians of five."""
    rounds = []
    for _ in range(5):
        *alone, _ = single_client(cluster, seconds)
        flood = cluster.load(HTTP[:1], connections, 50, seconds + 4)
        time.sleep(3)
        *beside, failed = single_client(cluster, seconds)
        rounds.append((failed, wrk.results(flood)[0] / (seconds + 4), *alone, *beside))
        time.sleep(1)
    failed, *others = zip(*rounds)
    cells = "{:,.0f}/s | {:.1f}, {:.1f}, {:.0f} | {:.1f}, {:.1f}, {:.0f}".format(*map(statistics.median, others))
    print(f"| {label} | {connections:,} | {cells} | {sum(failed):.0f} |", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0])
    parser.add_argument("--turns", type=int, default=18, help="for how many seconds each cost is measured")
    parser.add_argument("--seconds", type=int, default=5, help="the length of each flood")
    parser.add_argument("--warm-up", type=int, default=60, help="seconds of load after a start, for Java's compilers")
    parser.add_argument("--limit", type=int, default=500, help="the operations per second that a flood gets")
    options = parser.parse_args()
    for program in ("wrk", "openssl"):
        if not shutil.which(program):
            parser.error(f"{program} is not on the PATH (Debian: apt-get install {program})")

    with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as folder:
        cluster = Secured(folder)
        try:
            cluster.start()
            output(TREFOIL, "bench", "--fill", "--clients", "8", "--endpoints", ",".join(cluster.endpoints))
            print_costs(cluster, options)
            print("\n| limit for each client | connections | the flood gets | the other alone: p50, p99, longest ms "
                  "| beside the flood | its failed requests |\n| --- | --- | --- | --- | --- | --- |")
            print_flood(cluster, "none", FLOOD_CONNECTIONS, options.seconds)
            cluster.stop()
            cluster.settings = [f"trefoil.limits.operations-per-second={options.limit}"]
            cluster.start()
            # Each node has its own limit. The compilers need as many requests as possible.
            wrk.results(cluster.load(HTTP, FLOOD_CONNECTIONS // 3, 50, options.warm_up)
                        + cluster.load(HTTP, 4, 50, options.warm_up, has_token=True))
            # With two connections it is no flood, but a client that uses all that it may.
            for connections in (FLOOD_CONNECTIONS, 2):
                print_flood(cluster, f"{options.limit:,}/s", connections, options.seconds)
        finally:
            cluster.stop(signal.SIGKILL)


if __name__ == "__main__":
    main()
