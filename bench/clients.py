"""The parts 'clients' and 'retries': the speed of a Java application, and what its retry protection costs the nodes.

In 'retries', the load generator imitates the sessions of eight Java clients with eight connections each. Each row has its own keys.
Nodes remember protected writes for a while, so the loads take turns throughout the warm-up, too.
"""

import json
import random
import subprocess
import time
from contextlib import ExitStack, contextmanager

from clusters import PORTS, Etcd, Trefoil, java
from load import Load, alternate, beside, measure, summary, trial, warm_up
from workloads import CLASS_PATH, build_bindings

CELLS = ("read", "write", "mixed", "transfer-adds", "transfer-function")
WARM_UP_PASSES = 3  # A new kind of load makes Java compile some code of the earlier loads again.
SESSIONS = 8


@contextmanager
def application(cluster, keys, library, endpoints):
    """Starts ClientLoad.java, which writes the keys first. Yields a function that runs one trial."""
    command = [java(), "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp", CLASS_PATH,
               "io.trefoil.clients.ClientLoad", library, endpoints, str(keys)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        def ask(cell, seconds):
            print(cell, seconds, file=process.stdin, flush=True)
            if not (answer := process.stdout.readline()):
                raise SystemExit(f"{cluster.name}: the Java client ended with code {process.wait()}")
            return json.loads(answer)

        try:
            yield lambda cell, seconds: measure(cluster, lambda: ask(cell, seconds))
        finally:
            process.kill()


def clients(options):
    """The Java client beside jetcd, both warm, and then beside bare connections and Lettuce."""
    if options.keys < 2:
        raise SystemExit("transfers need at least two keys")
    build_bindings()
    cells = ("read", "write") if options.brief else CELLS
    clusters = [] if options.no_etcd else [Etcd("etcd", options.port)]
    clusters += [Trefoil(name, options.port + PORTS * i, build, resp=True) for i, (name, build) in enumerate(options.builds, 1)]
    with ExitStack() as stack:
        players = []
        for cluster in clusters:
            stack.enter_context(cluster).start()
            if isinstance(cluster, Trefoil):
                cluster.await_stable()
            players.append(stack.enter_context(application(cluster, options.keys, type(cluster).__name__, cluster.endpoints())))
            seconds = options.warm_up / (1 if cluster.java() else 2)  # Otherwise only the client has to compile.
            for cell in cells * WARM_UP_PASSES:
                players[-1](cell, seconds / len(cells) / WARM_UP_PASSES)
        for cell in cells:
            # Where one operation takes long, the beginning of a trial would weigh too much.
            seconds = options.seconds * (2 if cell.startswith("transfer") else 1)
            for cluster, figures in zip(clusters, alternate(players, lambda play: play(cell, seconds), options.rounds)):
                yield cell, cluster.name, figures
        for cluster, own in zip(clusters, players):
            if isinstance(cluster, Trefoil):
                yield from bare(cluster, own, options)
                if not options.brief:
                    yield from lettuce(cluster, own, options)


def bare(cluster, own, options):
    """The Java client beside the light client, whose writes have no retry protection."""
    loads = {"read": Load(options.keys, reads=100), "write": Load(options.keys, reads=0)}
    trial(cluster, Load(options.keys, fill=True))
    warm_up(cluster, loads.values(), options.warm_up / 6)

    def play(run):
        before = [cluster.cpu_seconds([n]) for n in cluster.nodes]
        figures = run()
        used = [cluster.cpu_seconds([n]) - seconds for n, seconds in zip(cluster.nodes, before)]
        return figures | {"busiest_share": max(used) / sum(used)}

    for cell, load in loads.items():
        players = [lambda: trial(cluster, load, options.seconds), lambda: own(cell, options.seconds)]
        yield f"{cell}, Java client (× bare)", cluster.name, alternate(players, play, options.rounds)[1]


def lettuce(cluster, own, options):
    """Lettuce at one node, beside the Java client. Database 1 keeps their keys apart."""
    cells = ("read", "write", "mixed")
    with application(cluster, options.keys, "Lettuce", f"redis://127.0.0.1:{cluster.resp_port}/1") as shared:
        for cell in cells:
            shared(cell, options.warm_up / 10)
        for cell in cells:
            _, figures = alternate([own, shared], lambda play: play(cell, options.seconds), options.rounds)
            yield f"{cell}, Lettuce (× Java client)", cluster.name, figures


def retries(options):
    """The nodes' CPU time for a write with retry protection, beside a plain write."""
    pairs = [(Load(keys, reads=0, prefix=f"plain-{keys}"), Load(keys, reads=0, prefix=f"retry-{keys}", sessions=SESSIONS))
             for keys in sorted({1, min(3000, options.keys), options.keys})]

    def play_round(cluster):
        """Runs all loads, so that the nodes forget none of them. The two loads of a ratio run one after the other."""
        return {load: trial(cluster, load, options.seconds)
                for pair in random.sample(pairs, len(pairs)) for load in random.sample(pair, 2)}

    for name, build in options.builds:
        with Trefoil(name, options.port, build) as cluster:
            cluster.start()
            cluster.await_stable()
            for pair in pairs:
                for load in pair:  # With --repeat-unknown, 'trefoil load' sends no Idempotency-Key.
                    cluster.load(range(load.keys), load.value_bytes, load.prefix)
            end = time.monotonic() + options.warm_up
            while time.monotonic() < end:
                play_round(cluster)
            rounds = [play_round(cluster) for _ in range(options.rounds)]
        for plain, protected in pairs:
            keys = "1 key" if plain.keys == 1 else f"{plain.keys:,} keys"
            yield f"{keys}, plain", name, summary([each[plain] for each in rounds])
            yield f"{keys}, protected (× plain)", name, summary([beside(each[protected], each[plain]) for each in rounds])
