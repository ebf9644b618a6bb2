#!/usr/bin/env python3
"""Measures one build for about half an hour, and names the performance targets that it misses; the exit code is then 1.
Needs root, to set CPU quotas, and a machine that does nothing else. TARGETS in this file lists the parts and their targets.
A ratio that misses by less than two standard errors is called unclear. Repeat a miss with --parts before you trust it."""

import argparse
import json
import math
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from typing import NamedTuple

from clusters import TOP, java


class Target(NamedTuple):
    """A figure in a row of a part, and its bounds."""

    row: str
    figure: str
    least: float = -math.inf
    most: float = math.inf


def restart(row, seconds):
    return [Target(row, "failed", most=0), Target(row, "slow_share", most=0.01), Target(row, "down_seconds", most=0),
            Target(row, "seconds", most=seconds)]


IMPORT = "import, {tenth} cores"

# The CPU time of yardstick() on the machine for which the quotas and the targets were chosen.
REFERENCE_SECONDS = 1.8

# The arguments of run.py, and the targets of that run. A quota is half or a tenth of a core of the reference machine.
# Three ratios lie at their bounds, and may be unclear: the Java client's reads, retries on 3,000 keys, and 1,000 quiet watchers.
TARGETS = {
    "garbage --warm-up 120": [Target("write", "allocated_kb", most=33), Target("read", "allocated_kb", most=14)],
    "clients --brief --rounds 15 --warm-up 90": [
        Target("read, Java client (× bare)", "rate_ratio", least=0.65),
        Target("read, Java client (× bare)", "busiest_share", most=0.4),
        Target("write, Java client (× bare)", "rate_ratio", least=0.8)],
    "retries --keys 3000": [
        Target(f"{keys}, protected (× plain)", "cpu_us_ratio", most=1.25) for keys in ("1 key", "3,000 keys")],
    "features --brief": [
        Target(f"writes, {watchers} (× plain)", "rate_ratio", least=0.85)
        for watchers in ("1 quiet watcher", "1,000 quiet watchers")],
    "pipelines": [
        Target(f"{command}, pipelined (× as one)", "rate_ratio", least=0.7) for command in ("SET", "GET")],
    "volume --brief --keys 300000 --rounds 10 --warm-up 30": [
        Target("reads of any key (× cached keys)", "rate_ratio", least=0.7),
        Target("overwrites of any key (× cached keys)", "rate_ratio", least=0.7)],
    "availability --quotas {half}": [
        *restart("one node crashes", 90), *restart("rolling restart", 210),
        Target("all nodes crash", "failed_share", most=0.01), Target("all nodes crash", "down_seconds", most=60)],
    "overload --cases import --quotas {tenth}": [
        Target(IMPORT, figure, most=0) for figure in ("failed", "bystander_failed", "liveness_failed")],
}


def judge(target, figures):
    """Whether a target is missed, and its line. A ratio misses only by more than two standard errors."""
    value = figures.get(target.figure)
    bound = f"at least {target.least:g}" if target.most == math.inf else f"at most {target.most:g}"
    if value is None:
        return True, f"MISSED  {target.row}: {target.figure} was not measured"
    error = figures.get(target.figure.replace("_ratio", "_error"), 0) if target.figure.endswith("_ratio") else 0
    shortfall = max(target.least - value, value - target.most)
    verdict = "met" if shortfall <= 0 else "unclear" if shortfall <= 2 * error else "MISSED"
    return verdict == "MISSED", f"{verdict:7} {target.row}: {target.figure} {value:g}{f' ± {error:.2f}' if error else ''}, {bound}"


def yardstick():
    """The CPU seconds that this machine needs now for work that no build changes: Java starts, and compiles a class."""
    def once(folder):
        before = sum(os.times()[2:4])
        subprocess.run([launcher, "-XX:+UseSerialGC", "-m", "jdk.compiler/com.sun.tools.javac.Main", "Work.java"], cwd=folder, check=True)
        return sum(os.times()[2:4]) - before

    launcher = java()
    methods = "".join(f"Object m{n}() {{ return java.util.stream.Stream.of({n}).map(x -> x + 1).toList(); }}" for n in range(100))
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "Work.java").write_text(f"class Work {{ {methods} }}")
        return median(once(folder) for _ in range(9))


def quotas():
    """A slower machine gets larger quotas, so that a node can do the same work in a second on any machine."""
    ratio = yardstick() / REFERENCE_SECONDS
    print(f"This machine needs {ratio:.2f} times the CPU time of the reference machine.", flush=True)
    return {"half": round(0.5 * ratio, 3), "tenth": round(0.1 * ratio, 3)}


def measure(arguments, build):
    """The figures of each row. There are none if the part has failed or was skipped."""
    part, *options = arguments.split()
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "results.json")
        with subprocess.Popen([TOP / "bench/run.py", part, f"build={build}", "--no-etcd", "--json", path, *options]) as run:
            try:
                run.wait()
            finally:
                run.terminate()
        rows = json.loads(path.read_text())[part]["rows"] if path.exists() else {}
    return {row: stores["build"] for row, stores in rows.items()}


def main():
    parts = {arguments.split()[0]: arguments for arguments in TARGETS}
    parser = argparse.ArgumentParser(description=__doc__, usage="%(prog)s [build] [--parts PART ...]")
    parser.add_argument("build", nargs="?", default=".", help="a built checkout, a quarkus-run.jar or a native executable; default: .")
    parser.add_argument("--parts", nargs="+", choices=parts, default=parts, help="only these, for example to repeat a miss")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    began, verdicts = time.monotonic(), []
    for part in options.parts:
        print(f"{part}, after {(time.monotonic() - began) / 60:.0f} minutes", flush=True)
        cores = quotas() if "--quotas" in parts[part] else {}
        rows = measure(parts[part].format(**cores), options.build)
        targets = (target._replace(row=target.row.format(**cores)) for target in TARGETS[parts[part]])
        verdicts += [judge(target, rows.get(target.row, {})) for target in targets]
    missed = sum(is_missed for is_missed, _ in verdicts)
    print("", *(line for _, line in sorted(verdicts, key=lambda verdict: verdict[0])), sep="\n")
    print(f"{missed} of {len(verdicts)} targets are missed. That took {(time.monotonic() - began) / 60:.0f} minutes.")
    sys.exit(missed > 0)


if __name__ == "__main__":
    main()
