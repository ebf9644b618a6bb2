#!/usr/bin/env python3
"""Uses three nodes for an hour, with expiry, a watch, locks and both protocols, and kills one every few minutes."""

import argparse
import itertools
import signal
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

from checked import Clients
from clusters import Trefoil

# Notes the fencing token. Only one process can have the file's lock, which ends with it.
HOLD = 'exec 9>> "$0/tokens"; flock --nonblock --verbose 9 >&2 || exit 1; echo $TREFOIL_FENCING_TOKEN >&9; sleep 10'


class ClientsWithLocks(Clients):
    JOBS = (*Clients.JOBS, "lock", "lock")

    def lock(self, _):
        endpoints = ",".join(f"127.0.0.1:{self.cluster.port + n}" for n in range(3))
        ended = subprocess.run([*self.cluster.launcher(), "lock", "soak", "-e", endpoints, "--wait", "120", "--",
                                "sh", "-c", HOLD, self.cluster.folder], capture_output=True, text=True)
        self.expect(ended.returncode == 0, f"lock ends with {ended.returncode}: {ended.stderr}")

    def check_all(self):
        super().check_all()
        tokens = list(map(int, (self.cluster.folder / "tokens").read_text().split()))
        self.expect(tokens == sorted(set(tokens)), "fencing tokens do not rise")


def levels(cluster):
    """Of the node that is never killed."""
    disk = subprocess.run(["du", "-sm", cluster.folder / "n0"], capture_output=True, text=True).stdout.split()[0]
    with urllib.request.urlopen(f"http://127.0.0.1:{cluster.port}/q/metrics") as answer:
        lines = answer.read().decode().splitlines()
    heap, store = (sum(float(line.split()[-1]) for line in lines if line.startswith(name)) / 2**20
                   for name in ('jvm_memory_committed_bytes{area="heap"', "trefoil_storage_memory_bytes"))
    return (f"{cluster.mib(0, 'VmRSS'):.0f} MiB resident (heap {heap:.0f}, store {store:.0f}, "
            f"files {cluster.mib(0, 'RssFile'):.0f}), {disk} MiB on disk, "
            f"{len(list(cluster.proc(0, 'fd').iterdir()))} descriptors")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("build", type=Path, help="a built checkout, a quarkus-run.jar or a native executable")
    parser.add_argument("--minutes", type=float, default=60, help="how long")
    parser.add_argument("--kill-every", type=float, default=3, help="minutes between two kills")
    parser.add_argument("--pause", type=float, default=0.02, help="seconds that each client waits between its steps")
    parser.add_argument("--port", type=int, default=18430, help="the first of 30 ports")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    with Trefoil("soak", options.port, [options.build.resolve()], resp=True) as cluster:
        cluster.start()
        began = time.monotonic()
        with ClientsWithLocks(cluster, options.pause) as clients:
            for victim in itertools.cycle((1, 2)):
                time.sleep(max(0, min(options.kill_every * 60, began + options.minutes * 60 - time.monotonic())))
                minutes = (time.monotonic() - began) / 60
                print(f"{minutes:3.0f} min: {levels(cluster)}, {len(clients.faults)} faults", *clients.faults[:1], flush=True)
                if minutes >= options.minutes:
                    break
                cluster.stop(only=[victim])
                time.sleep(10)
                cluster.start()
        clients.verdict()


if __name__ == "__main__":
    main()
