"""The part 'growth'."""

import os
from contextlib import ExitStack

from clusters import PORTS, Cluster, Trefoil, get
from load import Load, alternate, trial, warm_up

CONNECTIONS = 9 * 32


class Together(Cluster):
    """Running clusters of three with consecutive ports, which are loaded and measured as one."""

    protocol = "http"

    def __init__(self, parts):
        super().__init__(parts[0].name, parts[0].port, 3 * len(parts))
        self.parts = parts
        self.nodes = {n: parts[n // 3].nodes[n % 3] for n in range(self.size)}

    def check(self):
        for part in self.parts:
            part.check()


def routes(clusters, keys):
    """The value of Load.routes that divides the keys among the clusters, and sends each key to its first replica."""
    def node(key):
        cluster = clusters[key % len(clusters)]
        replicas = get(cluster.port, f"/v1/cluster/keys/key:{key:012}").get("replicas")
        if not replicas:
            raise SystemExit(f"{cluster.name} did not list the replicas of key {key}")
        return cluster.port - clusters[0].port + int(replicas[0]["name"].removeprefix("n"))

    return "".join(str(node(key)) for key in range(keys))


def growth(options):
    """Nine nodes beside three clusters of three that are loaded together."""
    # With the optimizing compiler, eighteen JVMs would still be compiling during the trials.
    os.environ["JDK_JAVA_OPTIONS"] = os.environ.get("JDK_JAVA_OPTIONS", "") + " -XX:TieredStopAtLevel=1"
    mixed = Load(options.keys, clients=CONNECTIONS)
    for name, build in options.builds:
        with ExitStack() as stack:
            nine = stack.enter_context(Trefoil(name, options.port, build, size=9))
            threes = [stack.enter_context(Trefoil(name, options.port + PORTS + 3 * i, build)) for i in range(3)]
            for cluster in nine, *threes:
                cluster.start_with(options.keys)
            together = Together(threes)
            variants = {"3 clusters of 3": (together, ""),
                        "3 clusters of 3, routed (× 3 clusters)": (together, routes(threes, options.keys)),
                        "9 nodes (× 3 clusters)": (nine, ""),
                        "9 nodes, routed (× 3 clusters)": (nine, routes([nine], options.keys))}
            for cluster in nine, together:
                warm_up(cluster, [mixed], options.warm_up)
            for cell, reads in ("read", 100), ("write", 0):
                players = [(cluster, mixed._replace(reads=reads, routes=nodes)) for cluster, nodes in variants.values()]
                results = alternate(players, lambda player: trial(*player, options.seconds), options.rounds)
                for variant, figures in zip(variants, results):
                    yield f"{cell}, {variant}", name, figures
