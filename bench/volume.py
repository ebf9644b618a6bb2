"""The part 'volume': a store that is several times as large as the cache, beside etcd."""

import json
import shutil
import subprocess
import time
from contextlib import ExitStack

from clusters import PORTS, Etcd, Trefoil, program
from load import Load, alternate, send, trial, warm_up
from recovery import duration
from sizing import VALUE_BYTES

MAX_COPY_SECONDS = 4 * 3600
CACHED = Load(2000, value_bytes=VALUE_BYTES)


class LargeTrefoil(Trefoil):
    """The chores of an operator."""

    def fill(self, keys):
        return self.load(range(keys), VALUE_BYTES, options=())

    def count(self):
        self.run("count", "key:")

    def backup(self):
        self.run("backup", self.folder / "backup")

    def replace(self):
        """A node with an empty disk is ready when it has copied its whole share."""
        self.launch()
        self.wait("complete", lambda: self.is_ready(2), MAX_COPY_SECONDS)

    def restore(self):
        """Into a closed cluster, if the build has them."""
        closes = b"--open" in subprocess.check_output([*self.launcher(), "restore", "--help"])
        self.options += ["-Dtrefoil.cluster.await-restore=true"] * closes
        self.start()
        self.run("restore", self.folder / "backup", *["--open"] * closes)

    def delete(self, prefix):
        self.run("delete", "--prefix", prefix)


class LargeEtcd(Etcd):
    """The same chores. etcd has no command for loading, so it gets single puts."""

    state = "new"

    def command(self, n):
        return [*super().command(n), "--quota-backend-bytes", str(8 << 30), "--initial-cluster-state", self.state]

    def options_of(self, n, *names):
        words = self.command(n)
        return [f"{name}={words[words.index(name) + 1]}" for name in names]

    def etcdctl(self, *arguments, n=0):
        return subprocess.run([program("etcdctl"), "--command-timeout=20m", f"--endpoints=127.0.0.1:{self.port}", *arguments],
                              cwd=self.folder / f"n{n}", capture_output=True, check=True).stdout

    def fill(self, keys):
        return duration(lambda: send(self, Load(keys, clients=256, value_bytes=VALUE_BYTES, fill=True)))

    def count(self):
        self.etcdctl("get", "--prefix", "key:", "--limit=1")

    def backup(self):
        self.etcdctl("snapshot", "save", self.folder / "backup")

    def replace(self):
        members = json.loads(self.etcdctl("member", "list", "-w", "json"))["members"]
        self.etcdctl("member", "remove", next(f"{member['ID']:x}" for member in members if member["name"] == "n2"))
        self.etcdctl("member", "add", "n2", f"--peer-urls=http://127.0.0.1:{self.peer_port + 2}")
        self.state = "existing"
        self.launch()
        self.wait("complete", lambda: self.is_ready(2), MAX_COPY_SECONDS)

    def restore(self):
        for n in range(self.size):
            self.etcdctl("snapshot", "restore", self.folder / "backup",
                         *self.options_of(n, "--name", "--initial-cluster", "--initial-advertise-peer-urls"), n=n)
        self.start()

    def delete(self, prefix):
        self.etcdctl("del", "--prefix", prefix)


def volume(options):
    """Values of 1 kB that do not fit the cache: requests, count, backup, a new node, restore and deletion, beside etcd."""
    clusters = [] if options.no_etcd else [LargeEtcd("etcd", options.port)]
    clusters += [LargeTrefoil(name, options.port + PORTS * i, build) for i, (name, build) in enumerate(options.builds, 1)]
    anywhere = CACHED._replace(keys=options.keys)
    with ExitStack() as stack:
        for cluster in clusters:
            stack.enter_context(cluster).start()
            yield "load", cluster.name, {"seconds": cluster.fill(options.keys)}
        for cluster in clusters:
            warm_up(cluster, [anywhere], options.warm_up)
        for row, reads in ("reads", 100), ("overwrites", 0):
            load = anywhere._replace(reads=reads)
            if options.brief:
                for cluster in clusters:
                    _, figures = alternate([CACHED._replace(reads=reads), load],
                                           lambda each: trial(cluster, each, options.seconds), options.rounds)
                    yield f"{row} of any key (× cached keys)", cluster.name, figures
            else:
                results = alternate(clusters, lambda cluster: trial(cluster, load, options.seconds), options.rounds)
                for cluster, figures in zip(clusters, results):
                    yield f"{row} of any key", cluster.name, figures
        for cluster in [] if options.brief else clusters:
            for row, seconds in chores(cluster):
                yield row, cluster.name, {"seconds": seconds}


def chores(cluster):
    yield "count of a prefix with all keys", duration(cluster.count)
    yield "backup", duration(cluster.backup)
    cluster.stop(only=[2])
    shutil.rmtree(cluster.folder / "n2")
    time.sleep(7)  # After an election, etcd refuses to change its members for 5 s.
    yield "replacing a node", duration(cluster.replace)
    cluster.stop()
    for n in range(cluster.size):
        shutil.rmtree(cluster.folder / f"n{n}")
        (cluster.folder / f"n{n}").mkdir()
    yield "restore", duration(cluster.restore)
    yield "deleting a prefix with 10,000 keys", duration(lambda: cluster.delete("key:" + "0" * 8))
    cluster.stop()
