"""The part 'overload': more clients than the nodes can serve with their CPU quota. One build runs at a time.

Each row is one trial. Rates and CPU time are of the time after the lead-in; failures count from the first request to the last
response. Between two trials the quota is lifted, until all nodes are ready and all keys have their replicas.
The ratio to the fewest clients should be at least 0.9.

Cases that load_of does not describe:
  import       'trefoil load' after a crash of all nodes
  restarted    mixed, after such a crash; the quota begins when the nodes are ready
  one-slow     mixed; only one node has a quota
  lifted       mixed, from the moment at which the quota is lifted; the ratio is to as many clients without a quota

Figures, in which each operation of a batch or a pipeline counts:
  rate, p99_ms      of the operations that succeeded
  whole_rate        batches in which every operation succeeded
  refused_rate      429, TRYAGAIN or NOTDONE
  unknown           the outcome 'unknown', or UNKNOWN
  client_timeouts   no response within TIMEOUT
  quota_share       the CPU time of the busiest node that has a quota
  bystander_*       one more client at the same address, which writes twice a second, each time on a new connection
  liveness_*        a probe of each node once a second
  leases_lost, suspected, dead   from the nodes' event streams; a member that two nodes suspect counts twice
"""

import http.client
import itertools
import json
import os
import shutil
import socket
import subprocess
import threading
import time
from collections import Counter
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

from clusters import Trefoil
from load import Load, beside, send, trial, warm_up

# In the order in which they run: a restart would undo the warm-up, and 'large' leaves the store work to do.
WARM_CASES = ["mixed", "one-entrance", "one-slow", "lifted", "batches", "pipelines", "large"]
CASES = ["import", "restarted", *WARM_CASES]
RECORDS, RECORD_BYTES = 8000, 900  # of the import
TIMEOUT = 15  # seconds, of all clients
LIVENESS_TIMEOUT = 5  # seconds, as in the Helm chart
SEND_BUFFER = 128 << 10  # Otherwise 1,000 unread uploads fill the kernel's memory for sockets, which the nodes share.


def overload(options):
    """Many clients at three nodes with little CPU time. Needs root."""
    with ExitStack() as stack:
        if not (quotas := Quotas.if_possible(stack, "overload")):
            return
        for name, build in options.builds:
            with Trefoil(name, options.port, build, resp=True) as cluster:
                try:
                    for row, figures in rows(cluster, quotas, options):
                        yield row, name, figures
                finally:
                    quotas.lift()
                    if options.logs:
                        keep_logs(cluster, options.logs / name)


def load_of(case, options):
    load = {
        "one-entrance": Load(options.keys, nodes=1),
        "batches": Load(1_000_000, reads=0, batch=100, prefix="batch"),
        "pipelines": Load(1_000_000, reads=0, pipeline=16, protocol="resp", prefix="pipeline"),
        "large": Load(1000, reads=0, value_bytes=options.large_kib << 10, prefix="large"),
    }.get(case, Load(options.keys))
    return load._replace(timeout=TIMEOUT, send_buffer=SEND_BUFFER)


def rows(cluster, quotas, options):
    cluster.start()
    cluster.await_stable()
    trial(cluster, Load(options.keys, clients=32, fill=True))
    if "import" in options.cases:
        cores = min(options.quotas)
        yield f"import, {cores:g} cores", cold_import(cluster, quotas, cores)
    if "restarted" in options.cases:
        yield from rows_of("restarted", cluster, quotas, options)
    if cases := [case for case in WARM_CASES if case in options.cases]:
        others = [load_of(case, options)._replace(clients=8) for case in cases if case in ("batches", "pipelines")]
        warm_up(cluster, [Load(options.keys), *others, Load(options.keys)], options.warm_up)
        cluster.await_stable()
    for case in cases:
        yield from rows_of(case, cluster, quotas, options)


def cold_import(cluster, quotas, cores):
    """'trefoil load' with its defaults, directly after a crash of all nodes. 'failed' is 1 if it gives up."""
    cluster.stop()
    cluster.start()
    for n, node in cluster.nodes.items():
        quotas.limit(n, node.pid, cores)
    with probes(cluster, cluster.size) as probed:
        try:
            figures = {"seconds": cluster.load(range(RECORDS), RECORD_BYTES, "import", options=()), "failed": 0}
        except subprocess.CalledProcessError:
            figures = {"failed": 1}
        quotas.lift()
    return figures | probed


def rows_of(case, cluster, quotas, options):
    load = load_of(case, options)._replace(lead_in=options.lead_in)
    title = f"large ({options.large_kib} KiB)" if case == "large" else case

    def run(row, load, limits, lifts=False):
        with open(cluster.folder / "events.log", "a") as log:
            print(time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()), row, file=log)
        return cell(cluster, quotas, limits, load, options.seconds, lifts)

    unlimited = {}
    if case == "lifted":
        for clients in options.clients:
            row = f"mixed, no quota, {clients:,} clients"
            unlimited[clients] = run(row, load._replace(clients=clients), {})
            yield row, unlimited[clients]
        load = load._replace(lead_in=max(options.lead_in, options.seconds))
    for cores in options.quotas:
        first = None
        for clients in options.clients:
            if case == "restarted":
                cluster.stop()
                cluster.start()
            row = f"{title}, {cores:g} cores, {clients:,} clients" + (" (× no quota)" if unlimited else "")
            limits = dict.fromkeys([0] if case == "one-slow" else cluster.nodes, cores)
            figures = run(row, load._replace(clients=clients), limits, lifts=case == "lifted")
            base = unlimited.get(clients, first)
            yield row, beside(figures, {"rate": base["rate"]}) if base else figures
            first = first or figures


def cell(cluster, quotas, limits, load, seconds, lifts):
    """The figures of one trial. 'limits' has cores by the number of a node; with 'lifts' they end with the lead-in."""
    used = {}

    def during():
        time.sleep(load.lead_in)
        if lifts:
            quotas.lift()
        before = {n: cluster.cpu_seconds([n]) for n in cluster.nodes}
        time.sleep(seconds)
        used.update({n: (cluster.cpu_seconds([n]) - before[n]) / seconds for n in cluster.nodes})

    with events(cluster) as seen:
        for n, cores in limits.items():
            quotas.limit(n, cluster.nodes[n].pid, cores)
        with probes(cluster, load.nodes or cluster.size) as probed:
            try:
                result = send(cluster, load, seconds, during)
            finally:
                quotas.lift()
                cluster.check()
        time.sleep(2 if "client timeout" in result["failures"] else 0.5)  # for the work that nobody awaits
        cluster.wait("recovered", lambda: all(map(cluster.is_ready, cluster.nodes)) and cluster.has_all_replicas(), 300)

    failures = result["failures"]
    failures.pop("refused", None)
    figures = dict(rate=result["rate"], refused_rate=result["refused_rate"], unknown=failures.pop("unknown", 0),
                   client_timeouts=failures.pop("client timeout", 0), failures=failures)
    if result["rate"]:
        figures |= dict(p99_ms=result["p99_ms"], cpu_us=1e6 * sum(used.values()) / result["rate"])
    if load.batch > 1:
        figures["whole_rate"] = result["whole_rate"]
    if limits and not lifts:
        figures["quota_share"] = max(used[n] / cores for n, cores in limits.items())
    if seen["gaps"]:
        failures["gap in the events"] = seen["gaps"]
    return figures | probed | {name: seen[name] for name in ("leases_lost", "suspected", "dead")}


class Quotas:
    """A cgroup of version 1 or 2 for each of three nodes. The stack removes them. Raises OSError without the rights."""

    PERIOD_US = 100_000  # the kernel's default, and that of Kubernetes

    def __init__(self, stack):
        root = Path("/sys/fs/cgroup")
        root, self.file, self.unlimited = ((root / "cpu", "cpu.cfs_quota_us", "-1") if (root / "cpu/tasks").exists()
                                           else (root, "cpu.max", "max"))
        self.groups = [root / f"trefoil-bench-{os.getpid()}-{n}" for n in range(3)]
        for group in self.groups:
            group.mkdir()
            stack.callback(group.rmdir)
            (group / self.file).stat()

    @classmethod
    def if_possible(cls, stack, part):
        """Says that the part is skipped, and returns None, if there can be no quotas."""
        try:
            return cls(stack)
        except OSError as error:
            print(f"{part} is skipped: its CPU quotas need root and the cgroup controller 'cpu' ({error})")

    def limit(self, n, pid, cores):
        (self.groups[n] / "cgroup.procs").write_text(str(pid))
        (self.groups[n] / self.file).write_text(str(round(cores * self.PERIOD_US)))

    def lift(self):
        for group in self.groups:
            (group / self.file).write_text(self.unlimited)


def request(port, method, path, body=None):
    """The body of a 2xx answer on a new connection, or else None."""
    with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT)) as connection:
        with suppress(OSError, http.client.HTTPException):
            connection.request(method, path, body)
            answer = connection.getresponse()
            return answer.read() if answer.status // 100 == 2 else None


@contextmanager
def probes(cluster, entrances):
    """Runs the bystander at the first nodes, and the liveness probes. Gives a dict that has their figures afterwards."""
    is_over, figures, writes, checks = threading.Event(), {}, [], []

    def repeat(results, period, nodes, *words):
        for n in itertools.cycle(nodes):
            began = time.monotonic()
            is_good = request(cluster.port + n, *words) is not None
            took = time.monotonic() - began
            results.append((is_good, took))
            if is_over.wait(max(0, period - took)):
                return

    jobs = [(writes, 0.5, range(entrances), "PUT", "/v1/kv/bystander", b"x"),
            *((checks, 1, [n], "GET", "/q/health/live") for n in cluster.nodes)]
    threads = [threading.Thread(target=repeat, args=job, daemon=True) for job in jobs]
    for thread in threads:
        thread.start()
    try:
        yield figures
    finally:
        is_over.set()
    for thread in threads:
        thread.join()
    figures.update(bystander_failed=sum(not is_good for is_good, _ in writes),
                   bystander_writes=sum(is_good for is_good, _ in writes),
                   bystander_ms=1000 * max(took for _, took in writes),
                   liveness_failed=sum(not is_good or took > LIVENESS_TIMEOUT for is_good, took in checks),
                   liveness_ms=1000 * max(took for _, took in checks))


@contextmanager
def events(cluster):
    """Follows each node's events. Gives a Counter that afterwards has leases_lost, suspected, dead and gaps.

    The metrics do not count lost leases or deaths, and the logs leave out those that are short.
    """
    is_over, seen, told = threading.Event(), Counter(), []

    def follow(answer):
        kind = ""
        with suppress(OSError, http.client.HTTPException):
            for line in answer:
                field, _, text = line.decode().rstrip("\n").partition(":")
                if field == "event":
                    kind = text
                elif field == "data" and line.endswith(b"\n"):
                    told.append((kind, json.loads(text)))
        if not is_over.is_set():
            told.append(("lost", {}))

    with ExitStack() as stack:
        for n in cluster.nodes:
            connection = stack.enter_context(closing(http.client.HTTPConnection("127.0.0.1", cluster.port + n)))
            connection.request("GET", "/v1/cluster/events")
            link = connection.sock
            thread = threading.Thread(target=follow, args=(connection.getresponse(),), daemon=True)
            thread.start()
            stack.callback(thread.join)
            stack.callback(hang_up, link)
        stack.callback(is_over.set)
        yield seen
    with open(cluster.folder / "events.log", "a") as log:
        for kind, data in told:
            print(" ", kind, json.dumps(data), file=log)
            seen["leases_lost"] += kind == "lease" and not data["held"]
            seen["suspected"] += kind == "member" and data["state"] == "suspect"
            seen["dead"] += kind == "member" and data["state"] == "dead"
            seen["gaps"] += kind == "lost"


def hang_up(link):
    with suppress(OSError):
        link.shutdown(socket.SHUT_RDWR)


def keep_logs(cluster, folder):
    folder.mkdir(parents=True, exist_ok=True)
    for log in cluster.folder.glob("*.log"):
        shutil.copy(log, folder)
    for n in cluster.nodes:
        (folder / f"n{n}.metrics").write_bytes(request(cluster.port + n, "GET", "/q/metrics") or b"")
