"""The part 'sizing': a store that is far larger than its cache."""

import shutil
import tempfile
from pathlib import Path

from clusters import Trefoil, disk_mib
from load import Load, trial, warm_up
from recovery import duration

VALUE_BYTES = 1000
STEPS = 10
MAX_COPY_SECONDS = 4 * 3600


def sizing(options):
    """Loads three nodes with values of 1 kB, uses them, makes a backup, replaces a node, and restores the backup."""
    def bulk(keys, seconds, folder):
        return {"rate": keys / seconds, "seconds": seconds, "disk_mib": disk_mib(folder)}

    for name, build in options.builds:
        with tempfile.TemporaryDirectory(prefix="trefoil-bench-") as folder:
            backup = Path(folder, "backup")
            with Trefoil(name, options.port, build) as cluster:
                cluster.start()
                for step in range(STEPS):
                    numbers = range(options.keys * step // STEPS, options.keys * (step + 1) // STEPS)
                    seconds = cluster.load(numbers, VALUE_BYTES)
                    yield f"load, up to {numbers.stop:,} keys", name, bulk(len(numbers), seconds, cluster.folder / "n0")
                mixed = Load(options.keys, value_bytes=VALUE_BYTES)
                warm_up(cluster, [mixed], options.warm_up)
                for row, load in (("reads of any key", mixed._replace(reads=100)),
                                  ("reads of popular keys", mixed._replace(reads=100, zipf=True)),
                                  ("overwrites of any key", mixed._replace(reads=0))):
                    yield row, name, trial(cluster, load, options.seconds * options.rounds)
                yield "backup", name, bulk(options.keys, cluster.run("backup", backup), backup)
                yield "replacing a node", name, bulk(options.keys, duration(lambda: replace(cluster, 2)), cluster.folder / "n2")
            with Trefoil(name, options.port, build) as empty:
                empty.start()
                yield "restore", name, bulk(options.keys, empty.run("restore", backup), empty.folder / "n0")


def replace(cluster, n):
    """A node with an empty disk is ready when it has copied its whole share."""
    cluster.stop(only=[n])
    shutil.rmtree(cluster.folder / f"n{n}")
    cluster.launch()
    cluster.wait("complete", lambda: cluster.is_ready(n), MAX_COPY_SECONDS)
