#!/usr/bin/env python3
"""Upgrades three nodes from a release to this checkout under load, one by one. While the cluster's version is held, one
node goes back. After the version has risen, nodes of the release must be refused. No request may fail.
A checkout runs its native executable if that is built, and otherwise its jar."""

import argparse
import re
import secrets
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from checked import Clients
from clusters import TOP, Trefoil, get


class RollClients(Clients):
    """Use the nodes that are ready, as behind a load balancer. Only a Redis command may lose its connection."""

    JOBS = (*Clients.JOBS, "lock", "lock", "probe")

    def __init__(self, cluster):
        super().__init__(cluster)
        self.ready, self.token, self.holder = [0, 1, 2], 0, threading.Lock()
        self.is_upgrading = False

    def probe(self, _):
        self.ready = [n for n in range(3) if self.cluster.is_ready(n)]
        time.sleep(0.1)

    def nodes(self):
        return self.ready

    def failed(self, request, reason):
        self.expect(not self.is_upgrading, f"{time.strftime('%X')} {request} fails: {reason}")

    def lock(self, _):
        """Follows the recipe of docs/guides/locks.md."""
        if self.ask("PUT", "locks/roll", "held", If_None_Match="*", Trefoil_TTL="60s")[0] != 201:
            return
        version, token = self.own.headers["ETag"], int(self.own.headers["Trefoil-Fencing-Token"])
        if not self.holder.acquire(blocking=False):
            raise ValueError("two clients hold the lock")
        self.expect(token > self.token, f"the fencing token {token} follows {self.token}")
        self.token = token
        self.counts["locks held"] += 1
        time.sleep(0.1)
        self.holder.release()
        self.expect(self.ask("DELETE", "locks/roll", If_Match=version)[0] == 204, "a holder has lost the lock")


def built(commit, folder):
    if Path(commit, "trefoil").is_file():
        return Path(commit).resolve()
    subprocess.run(["git", "clone", "-q", TOP, folder], check=True)
    if subprocess.run(["git", "-C", folder, "checkout", "-q", commit]).returncode:
        raise SystemExit(f"{commit} is neither a commit nor a checkout")
    return Path(folder)


def stop(cluster, n):
    subprocess.run([TOP / "trefoil", "prepare-stop", f"n{n}", "--wait", "300", "-e", f"127.0.0.1:{cluster.port + n}"],
                   check=True)
    cluster.stop(only=[n], by=signal.SIGTERM)


def start(cluster, checkout, *options):
    cluster.path, cluster.options = checkout, options
    cluster.start()
    cluster.await_stable()


def replace(cluster, n, checkout, *options):
    """Follows the steps of docs/operations/upgrading.md."""
    stop(cluster, n)
    start(cluster, checkout, *options)
    print(f"{time.strftime('%X')} n{n} runs {checkout}", *options, flush=True)
    time.sleep(5)


def require_version(cluster, version, holders):
    view = get(cluster.port, "/v1/cluster")
    if (view["version"], view["versionHeldBy"]) != (version, holders):
        raise SystemExit(f"the version is {view['version']}, held by {view['versionHeldBy']}; not {version}, by {holders}")


def logs(cluster, n, text):
    return re.search(text, (cluster.folder / f"n{n}.log").read_text(errors="replace"))


def require_refusals(cluster, old):
    """The release must refuse a newer data folder, and the cluster must refuse a new node of the release."""
    stop(cluster, 2)
    cluster.path, cluster.options = old, ()
    cluster.launch()
    if cluster.nodes.pop(2).wait(60) == 0 or not logs(cluster, 2, "which this release cannot read"):
        raise SystemExit("the release does not refuse a newer data folder")
    start(cluster, TOP)

    cluster.path, cluster.size = old, 4
    cluster.launch()
    cluster.wait("refusing an old node", lambda: any(logs(cluster, n, "too old.*Upgrade them") for n in range(3)), 120)
    time.sleep(5)
    if cluster.is_ready(3) or len(get(cluster.port, "/v1/cluster")["members"]) != 3:
        raise SystemExit("a node that is too old has joined")
    cluster.stop(only=[3])
    print("nodes of the release are refused", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", help="the earlier build: a commit, or the folder of a checkout")
    parser.add_argument("--keys", type=int, default=1000, help="values of 1 kB that the release stores first; they are compared at the end")
    parser.add_argument("--port", type=int, default=18400, help="the first of 30 ports")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with tempfile.TemporaryDirectory(prefix="trefoil-roll-") as folder:
        old = built(options.commit, folder)
        for checkout in old, TOP:
            subprocess.run([checkout / "trefoil", "--version"], check=True)  # This builds it.
        with Trefoil("roll", options.port, [old], resp=True) as cluster:
            start(cluster, old)
            records = cluster.folder / "records.tsv"
            with records.open("w") as file:
                file.writelines(f"stored:{number}\t{secrets.token_urlsafe(750)}\n" for number in range(options.keys))
            cluster.run("load", records)
            earlier = get(cluster.port, "/v1/cluster")["members"][0]["protocolVersion"]
            with RollClients(cluster) as clients:
                time.sleep(30)  # The founders of a cluster are ready before they are warm.
                clients.is_upgrading = True
                replace(cluster, 0, TOP)
                newest = max(member["protocolVersion"] for member in get(cluster.port, "/v1/cluster")["members"])
                holders = ["n1"] if newest > earlier else []
                replace(cluster, 1, TOP, f"-Dtrefoil.cluster.max-version={earlier}")
                replace(cluster, 2, TOP)
                require_version(cluster, earlier, holders)
                replace(cluster, 1, old)
                require_version(cluster, earlier, holders)
                replace(cluster, 1, TOP)
                require_version(cluster, newest, [])
                if newest > earlier:
                    require_refusals(cluster, old)
            clients.expect(clients.counts["locks held"], "no lock was taken")
            clients.verdict()
            cluster.path, cluster.size = TOP, 3
            cluster.run("load", "--verify-only", records)
            print(f"all {options.keys:,} stored values are unchanged")


if __name__ == "__main__":
    main()
