#!/usr/bin/env python3
"""Upgrades three nodes from a commit to this checkout under load, one by one, and takes one of them back."""

import argparse
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from checked import Clients
from clusters import TOP, Trefoil, get


def built(commit, folder):
    if Path(commit, "trefoil").is_file():
        return Path(commit).resolve()
    subprocess.run(["git", "clone", "-q", TOP, folder], check=True)
    if subprocess.run(["git", "-C", folder, "checkout", "-q", commit]).returncode:
        raise SystemExit(f"{commit} is neither a commit nor a checkout")
    return Path(folder)


def replace(cluster, n, checkout):
    """Follows the steps of docs/operations/upgrading.md."""
    subprocess.run([cluster.path / "trefoil", "prepare-stop", f"n{n}", "--wait", "300",
                    "-e", f"127.0.0.1:{cluster.port + n}"], check=True)
    cluster.stop(only=[n], by=signal.SIGTERM)
    cluster.path = checkout
    cluster.start()
    cluster.await_stable()
    print(f"n{n} runs {checkout}", flush=True)
    time.sleep(5)


def require_admission(cluster):
    """A new node joins, or is refused before it is in the map. Then it is taken out again."""
    old, cluster.path, cluster.size = cluster.path, TOP, 4
    cluster.launch()
    logs = list(cluster.folder.glob("*.log"))

    def is_refused():
        return any(word in each.read_text() for each in logs for word in ("another protocol version", "{version="))

    cluster.wait("deciding about a new node", lambda: cluster.is_ready(3) or is_refused(), seconds=120)
    if not cluster.is_ready(3):
        names = sorted(member["name"] for member in get(cluster.port, "/v1/cluster")["members"])
        raise SystemExit(f"The builds have different protocols. The members are still {names}. Stop all nodes to upgrade.")
    subprocess.run([TOP / "trefoil", "decommission", "n3", "--watch", "-e", f"127.0.0.1:{cluster.port}"], check=True)
    cluster.stop(only=[3], by=signal.SIGTERM)
    cluster.path, cluster.size = old, 3


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", help="the earlier build: a commit, or the folder of a checkout")
    parser.add_argument("--port", type=int, default=18400, help="the first of 30 ports")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with tempfile.TemporaryDirectory(prefix="trefoil-roll-") as folder:
        old = built(options.commit, folder)
        for checkout in old, TOP:
            subprocess.run([checkout / "trefoil", "--version"], check=True)  # This builds it.
        has_redis = Path(old, "src/main/proto/redis.proto").exists()
        with Trefoil("roll", options.port, [old], resp=has_redis) as cluster:
            cluster.start()
            require_admission(cluster)
            with Clients(cluster) as clients:
                time.sleep(10)
                for n, checkout in (0, TOP), (0, old), (0, TOP), (1, TOP), (2, TOP):
                    replace(cluster, n, checkout)
            clients.verdict()


if __name__ == "__main__":
    main()
