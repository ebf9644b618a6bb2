"""The part 'garbage'."""

import re
import urllib.request
from argparse import Namespace
from collections.abc import Iterator

from clusters import Trefoil
from load import Load, send, warm_up

ALLOCATED = re.compile(r"^jvm_gc_memory_allocated_bytes_total\S* (\S+)$", re.MULTILINE)


def allocated_bytes(cluster: Trefoil) -> float:
    """What all nodes had allocated at their last collections."""
    total = 0.0
    for n in cluster.nodes:
        with urllib.request.urlopen(f"http://127.0.0.1:{cluster.port + n}/q/metrics", timeout=30) as answer:
            total += sum(map(float, ALLOCATED.findall(answer.read().decode())))
    return total


def garbage(options: Namespace) -> Iterator[tuple[str, str, dict[str, float]]]:
    """The memory that three warm nodes allocate for one request. Only for Java."""
    loads = {"write": Load(options.keys, reads=0), "read": Load(options.keys, reads=100)}
    for name, build in options.builds:
        with Trefoil(name, options.port, build) as cluster:
            cluster.start_with(options.keys)
            if not cluster.java():
                continue
            warm_up(cluster, list(loads.values()), options.warm_up)
            for row, load in loads.items():
                before = allocated_bytes(cluster)
                operations = send(cluster, load, options.rounds * options.seconds)["operations"]
                yield row, name, {"allocated_kb": (allocated_bytes(cluster) - before) / operations / 1000}
