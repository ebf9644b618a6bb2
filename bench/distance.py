"""The part 'distance': nodes with a delay between them, as in different zones or regions. Clients are next to their node."""

import ctypes
import fcntl
import os
import signal
import struct
import subprocess
import time
from contextlib import ExitStack, contextmanager

from checked import COUNTED, Clients
from clusters import PORTS, Etcd, Trefoil, program
from load import Load, alternate, compiled, trial, warm_up
from recovery import duration
from speed import NEW_KEYS, OPENING_BALANCE, TRANSFER

HERE, THERE = "10.78.0.1", "10.78.0.2"  # Nodes listen at the first address, and reach each other through the second.
CLONE_NEWNET, TUNSETIFF, IFF_TUN_NO_PI = 0x40000000, 0x400454CA, 0x1001
AFTERWARDS = 5  # seconds for which the clients go on after an event


def distance(options):
    """Latency and throughput for several round trips between the nodes, and operations at the longest. Needs root."""
    transfer = TRANSFER._replace(keys=options.keys)
    single = {"read": Load(options.keys, reads=100), "write": Load(options.keys, reads=0),
              "insert": Load(NEW_KEYS, reads=0, prefix="new"), "transfer": transfer}
    cells = {cell: load._replace(clients=3) for cell, load in single.items()}
    cells |= {"mixed-256": Load(options.keys, clients=256), "hot-put": Load(1, reads=0)}
    clusters = [] if options.no_etcd else [Etcd("etcd", options.port)]
    clusters += [Trefoil(name, options.port + PORTS * i, [*build, "-Dtrefoil.security=open"], resp=True)
                 for i, (name, build) in enumerate(options.builds, 1)]
    with ExitStack() as stack:
        set_round_trip = stack.enter_context(network())
        for cluster in clusters:
            cluster.peer_host, cluster.advertised_host = HERE, THERE
            stack.enter_context(cluster).start()
            trial(cluster, Load(options.keys, fill=True, clients=16))
            trial(cluster, transfer._replace(transfer=False, fill=True, add=OPENING_BALANCE))
            warm_up(cluster, [Load(options.keys), transfer], options.warm_up)
        for millis in options.round_trips:
            set_round_trip(millis)
            for cluster in clusters:  # The nodes adapt their timeouts and their limits.
                trial(cluster, cells["mixed-256"], 5)
            for cell, load in cells.items():
                seconds = max(options.seconds, millis / 25)  # A trial lasts at least 40 round trips.
                results = alternate(clusters, lambda cluster: trial(cluster, load, seconds), options.rounds)
                for cluster, figures in zip(clusters, results):
                    if cell in single:  # Each client always waits for one request.
                        figures = {"mean_ms": 1000 * load.clients / figures["rate"]} | {
                            name: figures[name] for name in ("p99_ms", "failed")}
                    yield f"{millis} ms, {cell}", cluster.name, figures
        for cluster in clusters:
            if isinstance(cluster, Trefoil):
                for event, figures in events(cluster):
                    yield f"{millis} ms, {event}", cluster.name, figures
            cluster.stop()


def events(cluster):
    """Clients check all that they are told, and repeat a request at another node if it fails."""
    def backup():
        cluster.run("backup", cluster.folder / "backup")
        cluster.run("restore", cluster.folder / "backup", "--check")

    def rolling_restart():
        for n in range(3):
            cluster.run("prepare-stop", f"n{n}", "--wait", "600")
            cluster.stop(only=[n], by=signal.SIGTERM)
            cluster.start()

    def kill():
        cluster.stop(only=[2])
        time.sleep(10)
        cluster.start()

    def join():
        cluster.size = 4
        cluster.start()

    for event, run in {"a backup": backup, "a rolling restart": rolling_restart, "a node is killed for 10 s": kill,
                       "a fourth node joins": join}.items():
        for prefix in COUNTED:
            cluster.run("delete", "--prefix", prefix)
        with Clients(cluster) as clients:
            time.sleep(1)
            seconds = duration(lambda: (run(), cluster.await_stable()))
            time.sleep(AFTERWARDS)
        clients.verdict()
        yield event, {"seconds": seconds, "slowest_ms": 1000 * clients.longest}


@contextmanager
def network():
    """Moves this process into a network namespace of its own. Yields a function that sets the round trip, in ms."""
    libc, wire = ctypes.CDLL(None), compiled("wire")
    with open("/proc/self/ns/net") as outside:
        if libc.unshare(CLONE_NEWNET):
            raise SystemExit("the part 'distance' needs root, for a network namespace")
        device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
        try:
            fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", b"wire", IFF_TUN_NO_PI))
            for words in "link set lo up", f"addr add {HERE}/24 dev wire", "link set wire up txqueuelen 20000":
                subprocess.run([program("ip"), *words.split()], check=True)
            # It has a high priority, so that busy nodes do not make the delay longer.
            with subprocess.Popen(["nice", "-n", "-15", wire, str(device)], pass_fds=[device], stdin=subprocess.PIPE,
                                  text=True) as process:
                yield lambda millis: print(500 * millis, file=process.stdin, flush=True)
        finally:
            os.close(device)
            libc.setns(outside.fileno(), CLONE_NEWNET)
