"""The part 'speed'. A part yields (row, name of a store, figures)."""

from contextlib import ExitStack

from clusters import PORTS, Etcd, Trefoil
from load import Load, alternate, trial, warm_up

LARGE = Load(32, clients=16, value_bytes=1 << 20, prefix="large")
TRANSFER = Load(10_000, reads=0, transfer=True, value_bytes=10, prefix="account")
OPENING_BALANCE = 10**9  # so much that no transfer is refused
NEW_KEYS = 2**31  # so many that hardly any is chosen twice
MAX_RESTARTS = 3  # Each takes half a minute.


def loads(keys):
    return {
        "read-64": Load(keys, reads=100),
        "write-64": Load(keys, reads=0),
        "mixed-64": Load(keys),
        "mixed-16": Load(keys, clients=16),
        "mixed-1": Load(keys, clients=1),
        "mixed-1000": Load(keys, clients=1000),
        "zipf-64": Load(keys, zipf=True),
        "once-64": Load(keys, reads=0, once=True),
        "hot-put": Load(1, reads=0),
        "hot-mixed": Load(1),
        "ten-keys-mixed": Load(min(10, keys)),
        "hot-add": Load(1, reads=0, add=1, prefix="counter"),
        "hot-once": Load(1, reads=0, once=True, prefix="once"),
        "transfer-64": TRANSFER,
        "transfer-ten": TRANSFER._replace(keys=10),
        "insert-64": Load(NEW_KEYS, reads=0, prefix="new"),
        "large-16": LARGE,
    }


CELLS = [*loads(1), "restarted"]


def speed(options):
    """Three nodes of each build, beside etcd."""
    clusters = [] if options.no_etcd else [Etcd("etcd", options.port)]
    clusters += [Trefoil(name, options.port + PORTS * i, build) for i, (name, build) in enumerate(options.builds, 1)]

    def row(cell, play, rounds=1):
        for cluster, figures in zip(clusters, alternate(clusters, play, rounds)):
            yield cell, cluster.name, figures

    def first_writes(cluster):
        cluster.start()
        return trial(cluster, Load(options.keys, clients=32, fill=True))

    def restarted(cluster):
        for each in clusters:  # Another one would still be comparing its replicas.
            each.stop()
        cluster.start()
        return trial(cluster, Load(options.keys), 10)

    with ExitStack() as stack:
        for cluster in clusters:
            stack.enter_context(cluster)
        yield from row("first-writes", first_writes)
        for cluster in clusters:
            warm_up(cluster, [Load(options.keys)], options.warm_up)
        for cell, load in loads(options.keys).items():
            if cell not in options.cells:
                continue
            if load is LARGE:
                for cluster in clusters:
                    trial(cluster, load._replace(fill=True, clients=3))
            if load.transfer:
                for cluster in clusters:
                    trial(cluster, load._replace(transfer=False, fill=True, add=OPENING_BALANCE))
                    warm_up(cluster, [load], options.warm_up)  # No other cell runs the code of transactions.
            # Where one request takes long, the beginning of a trial would weigh too much.
            seconds = options.seconds * (2 if cell in ("mixed-1000", "large-16") else 1)
            yield from row(cell, lambda cluster: trial(cluster, load, seconds), options.rounds)
        if "restarted" in options.cells:
            yield from row("restarted", restarted, min(options.rounds, MAX_RESTARTS))
