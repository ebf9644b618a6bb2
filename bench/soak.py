#!/usr/bin/env python3
"""Uses three nodes for an hour, and kills one every few minutes. The clients use transactions, expiry, a watch, locks,
pub/sub, pipelines and both protocols. Some of them live for only a few requests."""

import argparse
import http.client
import itertools
import random
import secrets
import signal
import socket
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

from checked import Clients
from clusters import Trefoil, disk_mib
from resp import memory

# Notes the fencing token. Only one process can have the file's lock, which ends with it.
HOLD = 'exec 9>> "$0/tokens"; flock --nonblock --verbose 9 >&2 || exit 1; echo $TREFOIL_FENCING_TOKEN >&9; sleep 10'
LONGEST_STEP = 180  # seconds; a client may wait 120 s for the lock


class SoakClients(Clients):
    JOBS = (*Clients.JOBS, "lock", "lock", "pubsub", "pipeline", "visitor", "visitor")

    def pubsub(self, _):
        """Subscribes at the node that is never killed. A message that PUBLISH has counted must arrive there, unless
        the node closes the connection, as it does after a gap."""
        channel = b"news%d" % next(self.numbers)
        with self.connect_redis(0) as subscriber, subscriber.makefile("rb") as pushed:
            subscriber.sendall(b"SUBSCRIBE %s\r\n" % channel)
            if b":1\r\n" not in pushed:
                raise ConnectionError("SUBSCRIBE has no reply")
            try:
                with self.connect_redis(random.randrange(3)) as publisher:
                    publisher.sendall(b"PUBLISH %s hello\r\n" % channel)
                    is_counted = publisher.makefile("rb").readline() == b":1\r\n"
            except OSError:
                return
            self.counts["messages" if is_counted else "messages not delivered"] += 1
            try:
                self.counts["subscribers cut off"] += is_counted and b"hello\r\n" not in pushed
            except socket.timeout:
                self.faults.append(f"the message on {channel} is lost")

    def pipeline(self, _):
        """Writes and reads 20 new keys. Commands may fail during a kill, but a read must see the write before it."""
        number = b"%d" % next(self.numbers)
        keys = [b"piped/%s/%d" % (number, n) for n in range(20)]
        try:
            with self.connect_redis(random.randrange(3)) as link, link.makefile("rb") as replies:
                link.sendall(b"".join(b"SET %s %s EX 60\r\nGET %s\r\n" % (key, number, key) for key in keys))
                for key in keys:
                    written, head = replies.readline(), replies.readline()
                    value = replies.readline() if head.startswith(b"$") and head != b"$-1\r\n" else b""
                    if written == b"+OK\r\n" and (head == b"$-1\r\n" or value.endswith(b"\n")):
                        self.expect(value.strip() == number, f"{key} is {value} after SET {number}")
        except OSError:
            pass

    def visitor(self, _):
        """A client with an address, a session, a key and a watch of its own, which leaves without cleaning up."""
        name = secrets.token_hex(8)
        address = ("127." + ".".join(str(random.randrange(1, 255)) for _ in range(3)), 0)
        port = self.cluster.port + random.randrange(3)
        watch, link = (http.client.HTTPConnection("127.0.0.1", port, 10, address) for _ in range(2))
        try:
            watch.request("GET", "/v1/watch?" + random.choice([f"key=visitors/{name}/a", f"prefix=visitors/{name}/"]))
            events = watch.getresponse()
            if events.status != 200 or b"event:begin\n" not in events:
                return
            for number, key in enumerate([f"{name}/a", str(random.randrange(100))], 1):
                link.request("PUT", f"/v1/kv/visitors/{key}", name,
                             {"Idempotency-Key": f"trefoil-session:{name}:{number}", "Trefoil-TTL": "30s"})
                answer = link.getresponse()
                answer.read()
                if answer.status != 204:  # The event may never come, and the node keeps the stream open.
                    return
            self.counts["visitors told"] += b"event:put\n" in events
        except (OSError, http.client.HTTPException):
            pass
        finally:
            watch.close()
            link.close()

    def lock(self, _):
        endpoints = self.cluster.endpoints()
        ended = subprocess.run([*self.cluster.launcher(), "lock", "soak", "-e", endpoints, "--wait", "120", "--",
                                "sh", "-c", HOLD, self.cluster.folder], capture_output=True, text=True)
        self.expect(ended.returncode == 0, f"lock ends with {ended.returncode}: {ended.stderr}")

    def check_progress(self):
        """Ends the soak if a client hangs or has ended, because the rest of the run would not test what it claims."""
        stuck = [job for job, ended in zip(self.JOBS, self.step_ended)
                 if job != "watch" and time.monotonic() - ended > LONGEST_STEP]  # One watch can last for the whole run.
        if stuck:
            raise SystemExit("\n".join([f"FAILED: these clients make no progress: {', '.join(stuck)}", *self.faults[:20]]))

    def check_all(self):
        super().check_all()
        self.expect(self.counts["messages"], "no message was delivered")
        self.expect(self.counts["subscribers cut off"] <= self.counts["messages"] / 1000, "many subscribers were cut off")
        self.expect(self.counts["visitors told"], "no short-lived watch was told its write")
        tokens = list(map(int, (self.cluster.folder / "tokens").read_text().split()))
        self.expect(tokens == sorted(set(tokens)), "fencing tokens do not rise")


def levels(cluster):
    """Of the node that is never killed. Only Java can be made to collect its garbage, and tells its live heap."""
    with urllib.request.urlopen(f"http://127.0.0.1:{cluster.port}/q/metrics") as answer:
        lines = answer.read().decode().splitlines()
    heap, store = (sum(float(line.split()[-1]) for line in lines if line.startswith(name)) / 2**20
                   for name in ('jvm_memory_committed_bytes{area="heap"', "trefoil_storage_memory_bytes"))
    resident = cluster.mib(0, "VmRSS")
    live = memory(cluster).get("heap_mib")
    return (f"{resident:.0f} MiB resident (heap {heap:.0f}{f', of it live {live:.1f}' if live else ''}, store {store:.0f}, "
            f"files {cluster.mib(0, 'RssFile'):.0f}), {disk_mib(cluster.folder / 'n0')} MiB on disk, "
            f"{len(list(cluster.proc(0, 'fd').iterdir()))} descriptors, {len(list(cluster.proc(0, 'task').iterdir()))} threads")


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
        with SoakClients(cluster, options.pause) as clients:
            for victim in itertools.cycle((1, 2)):
                time.sleep(max(0, min(options.kill_every * 60, began + options.minutes * 60 - time.monotonic())))
                minutes = (time.monotonic() - began) / 60
                print(f"{minutes:3.0f} min: {levels(cluster)}, {clients.counts['visitors told']:,} visitors, {len(clients.faults)} faults",
                      *clients.faults[-1:], flush=True)
                clients.check_progress()
                if minutes >= options.minutes:
                    break
                cluster.stop(only=[victim])
                time.sleep(10)
                cluster.start()
        clients.verdict()


if __name__ == "__main__":
    main()
