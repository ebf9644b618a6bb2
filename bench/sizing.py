"""The part 'sizing': one node with a store that is far larger than its memory."""

import os
import signal
from contextlib import contextmanager
from pathlib import Path

from clusters import Trefoil, disk_mib
from load import Load, trial, warm_up

VALUE_BYTES = 1000
STEPS = 5
CONTAINER_MIB = (512, 1024, 4096)


def sizing(options):
    """Loads one node with values of 1 kB, and uses them with several limits of memory. Needs root."""
    def bulk(keys, seconds, folder):
        return {"rate": keys / seconds, "seconds": seconds, "disk_mib": disk_mib(folder)}

    for name, build in options.builds:
        with container() as limit, Trefoil(name, options.port, build, size=1) as node:
            for step in range(STEPS):
                numbers = range(options.keys * step // STEPS, options.keys * (step + 1) // STEPS)
                node.start()
                seconds = node.load(numbers, VALUE_BYTES)
                yield f"load, up to {numbers.stop:,} keys", name, bulk(len(numbers), seconds, node.folder / "n0")
                if numbers.stop == options.keys:
                    yield "count", name, {"seconds": node.run("count")}
                    backup = node.folder / "backup"
                    yield "backup", name, bulk(options.keys, node.run("backup", backup), backup)
                if step in (0, STEPS - 1):
                    for row, figures in requests_by_memory(node, limit, numbers.stop, options):
                        yield f"{numbers.stop:,} keys, {row}", name, figures


def requests_by_memory(node, limit, keys, options):
    """First the running node, whose files the machine caches. Then the node in containers. It is stopped afterwards."""
    def requests(memory):
        mixed = Load(keys, value_bytes=VALUE_BYTES)
        warm_up(node, [mixed], options.warm_up)
        for row, load in (("reads of any key", mixed._replace(reads=100)),
                          ("reads of popular keys", mixed._replace(reads=100, zipf=True)),
                          ("overwrites of any key", mixed._replace(reads=0))):
            yield f"{memory}: {row}", trial(node, load, options.seconds * options.rounds)
        node.stop(by=signal.SIGTERM)

    yield from requests("no container")
    for mib in CONTAINER_MIB:
        drop_cached(node.folder)
        node.options.append(f"-Dtrefoil.memory={mib}M")
        node.launch()
        limit(node.nodes[0].pid, mib)
        node.start()
        yield from requests(f"container of {mib:,} MiB")
        node.options.pop()


def drop_cached(folder):
    """Pages that are cached already would not count for the container."""
    for table in folder.rglob("*.sst"):
        with open(table) as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


@contextmanager
def container():
    """A cgroup of version 1 or 2. Gives a function that puts a process there, with a limit in MiB."""
    def limit(pid, mib):
        (group / file).write_text(str(mib << 20))
        (group / "cgroup.procs").write_text(str(pid))

    root = Path("/sys/fs/cgroup")
    root, file = (root / "memory", "memory.limit_in_bytes") if (root / "memory/tasks").exists() else (root, "memory.max")
    group = root / f"trefoil-bench-{os.getpid()}"
    try:
        group.mkdir()
    except OSError as error:
        raise SystemExit(f"sizing needs root and the cgroup controller 'memory' ({error})")
    try:
        yield limit
    finally:
        group.rmdir()
