"""The part 'ycsb': the core workloads of the Yahoo! Cloud Serving Benchmark, with the bindings in ycsb/.

Source: Cooper et al., Benchmarking Cloud Serving Systems with YCSB, 2010.
"""

import re
import subprocess
from contextlib import ExitStack

from clusters import PORTS, TOP, Etcd, Trefoil, java
from load import alternate, measure

BINDINGS = TOP / "bench/ycsb"
CLASS_PATH = f"{BINDINGS}/target/classes:{BINDINGS}/target/dependency/*"
THREADS = 32
MAX_RATE = 100_000  # YCSB needs a number of operations, although the time ends each run.

# In the order that YCSB recommends: those that add keys come last.
WORKLOADS = {
    "A: 50 % reads, 50 % updates": dict(readproportion=0.5, updateproportion=0.5),
    "B: 95 % reads, 5 % updates": dict(readproportion=0.95, updateproportion=0.05),
    "C: only reads": dict(readproportion=1),
    "F: 50 % reads, 50 % read and update": dict(readproportion=0.5, readmodifywriteproportion=0.5),
    "D: 95 % reads of new keys, 5 % inserts": dict(readproportion=0.95, insertproportion=0.05, requestdistribution="latest"),
    "E: 95 % short scans, 5 % inserts": dict(scanproportion=0.95, insertproportion=0.05, maxscanlength=100),
}


def build_bindings():
    """Builds ycsb/ with the Java client of this checkout."""
    for project, goal in (TOP / "client", "install"), (BINDINGS, "package"):
        subprocess.run([TOP / "mvnw", "-q", "-Dmaven.test.skip", "-Dmaven.javadoc.skip", "-f", project, goal], check=True)


def ycsb(options):
    """YCSB's workloads A to F on three nodes of each build, beside etcd."""
    build_bindings()
    clusters = [] if options.no_etcd else [Etcd("etcd", options.port)]
    clusters += [Trefoil(name, options.port + PORTS * i, build) for i, (name, build) in enumerate(options.builds, 1)]
    records = dict.fromkeys(clusters, options.keys)

    def play(cluster, workload, seconds):
        """A later run must know the keys that this one has added, or its inserts would be overwrites."""
        figures = measure(cluster, lambda: run(cluster, "-t", recordcount=records[cluster], maxexecutiontime=seconds,
                                               operationcount=seconds * MAX_RATE, **workload))
        records[cluster] += figures.pop("inserted")
        return figures

    with ExitStack() as stack:
        for cluster in clusters:
            stack.enter_context(cluster).start()
            if run(cluster, "-load", recordcount=options.keys)["inserted"] != options.keys:
                raise SystemExit(f"{cluster.name}: not all records were loaded")
        for n, (row, workload) in enumerate(WORKLOADS.items()):
            for cluster in clusters:
                if cluster.java() and (n == 0 or "scanproportion" in workload):  # No other workload runs the code of scans.
                    play(cluster, workload, options.warm_up)
            results = alternate(clusters, lambda cluster: play(cluster, workload, options.seconds), options.rounds)
            for cluster, figures in zip(clusters, results):
                yield row, cluster.name, figures


def run(cluster, phase, **given):
    """Runs YCSB's client. A record is one value, so an update writes all its fields."""
    properties = dict(workload="site.ycsb.workloads.CoreWorkload", endpoints=cluster.endpoints(), operationcount=0,
                      writeallfields="true", requestdistribution="zipfian", readproportion=0, updateproportion=0) | given
    ended = subprocess.run(
        [java(), "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH,
         "site.ycsb.Client", phase, "-db", f"io.trefoil.ycsb.{type(cluster).__name__}Binding", "-threads", str(THREADS),
         *(word for name, value in properties.items() for word in ("-p", f"{name}={value}"))], capture_output=True, text=True)

    def numbers(label):
        return [float(number) for number in re.findall(label + r", (\S+)", ended.stdout)]

    if not numbers("Return=OK"):
        raise SystemExit(f"{cluster.name}: YCSB has completed nothing:\n{ended.stderr[-2000:]}")
    (rate,), (millis,) = numbers(r"Throughput\(ops/sec\)"), numbers(r"RunTime\(ms\)")
    return {"operations": rate * millis / 1000, "rate": rate, "failed": int(sum(numbers(r"Return=(?!OK)\w+"))),
            "p99_ms": max(numbers(r"(?<!CLEANUP)\], 99thPercentileLatency\(us\)")) / 1000,
            "inserted": int(sum(numbers(r"\[INSERT\], Return=OK")))}
