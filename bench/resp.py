"""The parts 'redis' and 'pipelines'."""

import csv
import math
import socket
import subprocess
import time
from contextlib import ExitStack

from clusters import PORTS, Trefoil, Valkey, program
from load import Load, alternate, measure, trial, warm_up
from speed import loads

# Each command, the cell that does the same over HTTP, and the length of its pipelines.
COMMANDS = (("GET", "read-64", 1), ("SET", "write-64", 1), ("INCR", "hot-add", 16))


def redis(options):
    """The Redis port, beside Valkey and beside our own HTTP."""
    limit = f"-Dquarkus.http.limits.max-connections={2 * options.connections + 1000}"  # One address may have half.
    valkey = Valkey("Valkey", options.port)
    ours = [Trefoil(name, options.port + PORTS * i, [*build, limit], resp=True)
            for i, (name, build) in enumerate(options.builds, 1)]
    clusters, http = [valkey, *ours], loads(options.keys)
    pairs = {cell: [http[cell], http[cell]._replace(protocol="resp", pipeline=length)] for _, cell, length in COMMANDS}
    with ExitStack() as stack:
        for cluster in clusters:
            stack.enter_context(cluster).start()
            # Before any load: a heap that has grown would hide the connections.
            yield f"{options.connections:,} idle connections", cluster.name, idle(cluster, options.connections)
            trial(cluster, Load(options.keys, fill=True, protocol="resp", nodes=1 if cluster is valkey else 3))
        for cluster in ours:
            warm_up(cluster, 2 * [load for pair in pairs.values() for load in pair], options.warm_up)
        for command, cell, _ in COMMANDS:
            def play(cluster):
                return measure(cluster, lambda: redis_benchmark(cluster, command, pairs[cell][1], options.seconds))

            for cluster, figures in zip(clusters, alternate(clusters, play, options.rounds)):
                yield f"{command}, redis-benchmark", cluster.name, figures
        for command, cell, _ in COMMANDS:
            for cluster in ours:
                base, port = alternate(pairs[cell], lambda load: trial(cluster, load, options.seconds), options.rounds)
                yield f"{cell} over HTTP", cluster.name, base
                yield f"{command} (× {cell} over HTTP)", cluster.name, port


def pipelines(options):
    """64 commands at one node: as one MGET or MSET, pipelined on one connection, and on 64 connections."""
    one = Load(options.keys, clients=1, protocol="resp", nodes=1)
    forms = {"as one": one._replace(batch=64), "pipelined (× as one)": one._replace(pipeline=64),
             "64 connections (× as one)": one._replace(clients=64)}
    for name, build in options.builds:
        with Trefoil(name, options.port, build, resp=True) as cluster:
            def play(load, seconds=options.seconds):
                return measure(cluster, lambda: redis_benchmark(cluster, command, load, seconds))

            cluster.start_with(options.keys)
            for command in "SET", "GET":
                for load in forms.values():
                    play(load._replace(clients=max(4, load.clients)), math.ceil(options.warm_up / 6))
                for form, figures in zip(forms, alternate(list(forms.values()), play, options.rounds)):
                    yield f"{command}, {form}", name, figures


def redis_benchmark(cluster, command, load, seconds):
    """Runs Valkey's version of redis-benchmark at node 0. It ends at the first error: that trial has a rate of 0.

    A load with a batch sends MGET or MSET, and each key counts as an operation.
    """
    arguments = ["key:__rand_int__", *(["v" * load.value_bytes] if command == "SET" else [])]
    words = [program("valkey-benchmark"), "--csv", "-p", cluster.resp_port, "--duration", seconds,
             "-c", load.clients, "-r", load.keys, "-d", load.value_bytes, "-P", load.pipeline,
             *(["-t", command] if load.batch == 1 else [f"M{command}", *arguments * load.batch])]
    result = subprocess.run(list(map(str, words)), capture_output=True, text=True, timeout=seconds + 120)
    if "Error from server" in result.stderr:
        print(f"{cluster.name}: {result.stderr.strip()}")
        return dict(operations=0, rate=0, p99_ms=0, failed=1)
    if result.returncode:
        raise SystemExit(f"valkey-benchmark (9.1 or newer is needed) failed: {(result.stderr or result.stdout)[:300]}")
    row, = csv.DictReader(result.stdout.splitlines())
    rate = load.batch * float(row["rps"])
    return dict(operations=rate * seconds, rate=rate, p99_ms=float(row["p99_latency_ms"]), failed=0)


def idle(cluster, count):
    """How much node 0 grows by connections that have each sent one PING, without the kernel's memory for sockets."""
    def ping(connection):
        connection.sendall(b"*1\r\n$4\r\nPING\r\n")
        if (reply := connection.recv(200)) != b"+PONG\r\n":
            raise SystemExit(f"{cluster.name} does not keep {count} connections: PING got {reply}")
        return connection

    with ExitStack() as stack:
        def connect():
            return ping(stack.enter_context(socket.create_connection(("127.0.0.1", cluster.resp_port), timeout=60)))

        connect()  # The first one loads code.
        before = memory(cluster)
        connections = [connect() for _ in range(count)]
        after = memory(cluster)
        for connection in connections:
            ping(connection)
    return {f"more_{name}": after[name] - before[name] for name in before}


def memory(cluster):
    """The resident MiB of node 0. Java first collects its garbage, and also tells its live heap."""
    heap = {}
    if java := cluster.java():
        histogram = subprocess.check_output([java.with_name("jcmd"), str(cluster.nodes[0].pid), "GC.class_histogram"], text=True)
        # Most full collections leave some gaps, which the histogram counts as filler objects.
        gaps = sum(int(line.split()[2]) for line in histogram.splitlines() if "jdk.internal.vm.Filler" in line)
        heap = {"heap_mib": (int(histogram.split()[-1]) - gaps) / 2**20}
    time.sleep(1)  # Free memory is given back in the background.
    return {"resident_mib": cluster.mib(0, "VmRSS")} | heap
