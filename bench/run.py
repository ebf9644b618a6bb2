#!/usr/bin/env python3
"""Runs one part of the benchmark, and replaces that part in the file of results. See docs/reference/benchmarks.md."""

import argparse
import datetime
import json
import os
import resource
import shlex
import signal
import subprocess
import sys
from pathlib import Path

from availability import availability
from clients import clients, retries
from clusters import program
from distance import distance
from features import features
from garbage import garbage
from growth import growth
from load import compiled
from overload import CASES, overload
from recovery import heal, restart
from report import RESULTS, phrases
from resp import pipelines, redis
from sizing import sizing
from speed import CELLS, speed
from volume import volume
from workloads import ycsb

PARTS = {part.__name__: part
         for part in (speed, garbage, clients, retries, features, ycsb, volume, sizing, redis, pipelines, growth, distance, heal,
                      restart, availability, overload)}
PART_DEFAULTS = {"overload": {"keys": 10_000, "seconds": 10}, "heal": {"rounds": 6}, "restart": {"rounds": 6},
                 "volume": {"keys": 500_000}, "sizing": {"keys": 10_000_000, "rounds": 10, "warm_up": 30},
                 "ycsb": {"rounds": 3, "seconds": 20},
                 "availability": {"keys": 50_000, "quotas": [0.5], "warm_up": 30},
                 "clients": {"keys": 3000, "rounds": 10, "warm_up": 120}, "retries": {"rounds": 15, "warm_up": 180},
                 "features": {"keys": 20_000, "warm_up": 45},
                 "pipelines": {"keys": 20_000, "rounds": 10}, "distance": {"keys": 3000, "rounds": 3, "seconds": 2},
                 "growth": {"keys": 3000, "rounds": 8, "seconds": 2, "warm_up": 30}}


def build(text):
    name, _, rest = text.partition("=")
    if not name or not rest.strip():
        raise argparse.ArgumentTypeError(f"'{text}' is not NAME=PATH")
    path, *options = shlex.split(rest)
    if not (Path(path).is_file() or Path(path, "trefoil").is_file()):
        raise argparse.ArgumentTypeError(f"{path} is neither a file nor a checkout")
    return name, [Path(path).resolve(), *options]


def positive(text):
    if not text.isdigit() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"'{text}' is not a whole number above 0")
    return int(text)


def cores(text):
    if not 0.01 <= float(text) <= 1000:
        raise argparse.ArgumentTypeError(f"'{text}' is not a number of cores from 0.01 to 1000")
    return float(text)


def parse():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter,
                                     epilog="A ratio such as ×1.20 ± 0.05 is followed by its standard error over the "
                                            "rounds. A difference of less than two standard errors may be noise; four "
                                            "times as many rounds halve the error.")
    add = parser.add_argument
    add("part", choices=PARTS, help=" ".join(f"{name}: {part.__doc__}" for name, part in PARTS.items()))
    add("builds", nargs="+", type=build, metavar="NAME=PATH",
        help="a quarkus-run.jar, a native executable or a built checkout. Options may follow: 'small=. -Xmx256m -Dx=y'")
    add("--keys", type=positive, default=100_000,
        help="the number of keys; clients, growth, distance: 3,000; features, pipelines: 20,000; overload: 10,000; volume: 500,000; sizing: 10,000,000; retries: of the last row")
    add("--rounds", type=positive, default=20,
        help="trials of each store for each row; retries: 15; clients, pipelines, sizing: 10; growth: 8; heal, restart: 6; ycsb, distance: 3")
    add("--seconds", type=positive, default=1, help="the length of a trial; growth, distance: 2; overload: 10; ycsb: 20")
    add("--warm-up", type=positive, default=60,
        help="seconds of load for a cluster in Java; most parts give others a sixth. growth, sizing: 30; features: 45; clients: 120; retries: 180")
    add("--cells", nargs="+", choices=CELLS, default=CELLS, metavar="CELL", help="speed: only these rows")
    add("--no-etcd", action="store_true", help="leaves etcd out; in speed, clients, ycsb and volume, ratios are then to the first build")
    add("--brief", action="store_true", help="clients, features, volume: only the rows that check.py needs")
    add("--round-trips", nargs="+", type=positive, default=[2, 30], metavar="MS", help="distance: the events are at the last one")
    add("--connections", type=positive, default=10_000, help="redis: the number of idle connections")
    add("--cases", nargs="+", choices=CASES, default=CASES, metavar="CASE", help="overload: only these cases")
    add("--quotas", nargs="+", type=cores, default=[0.25, 0.1], metavar="CORES",
        help="overload: of each node; availability: only the first, 0.5")
    add("--rate", type=positive, default=400, help="availability: requests per second")
    add("--clients", nargs="+", type=positive, default=[64, 512, 1000], help="overload: ratios are to the first")
    add("--lead-in", type=positive, default=3, help="overload: seconds before a trial, in which only failures count")
    add("--large-kib", type=positive, default=256, help="overload: the size of a large value, up to 1024")
    add("--logs", type=Path, metavar="FOLDER", help="overload: keeps the nodes' logs, events and last metrics there")
    add("--port", type=positive, default=18300, help="the first port; each cluster takes 30")
    add("--json", type=Path, default=RESULTS, help="the file of results")
    parser.set_defaults(**PART_DEFAULTS.get(parser.parse_args().part, {}))
    options = parser.parse_args()
    if options.large_kib > 1024:
        parser.error("a value has at most 1024 KiB")
    if len(dict(options.builds)) < len(options.builds) or {"etcd", "Valkey"} & set(dict(options.builds)):
        parser.error("each build needs a name of its own, other than etcd and Valkey")
    if not options.json.parent.is_dir():
        parser.error(f"there is no folder {options.json.parent}")
    return options


def conditions(options):
    """What a reader must know about this run."""
    gib = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    trials = f"{options.rounds} trials of {options.seconds} s"
    if options.part == "overload":
        trials = f"one trial of {options.seconds} s after a lead-in of {options.lead_in} s"
    if options.part == "availability":
        trials = f"one run with {options.rate} requests a second and {options.quotas[0]:g} cores for each node"
    if options.part == "sizing":
        trials = f"one run, with {options.rounds * options.seconds} s for each kind of request"
    keys = f"{options.keys:,} keys"
    if options.part == "retries":
        keys, trials = f"up to {keys}", f"{trials} after {options.warm_up} s of writes"
    facts = [keys, trials,
             f"{len(os.sched_getaffinity(0))} cores", f"{gib:.0f} GiB", str(datetime.date.today())]
    etcd = None if options.no_etcd else "etcd"
    others = {"speed": etcd, "clients": etcd, "features": etcd, "ycsb": etcd, "availability": etcd, "distance": etcd,
              "volume": etcd, "redis": "valkey-server"}
    if other := others.get(options.part):
        name, _, version, *_ = subprocess.check_output([program(other), "--version"], text=True).split()
        facts.insert(0, f"{name} {version.removeprefix('v=')}")
    return ", ".join(facts + [f"{name} with `{shlex.join(more)}`" for name, (_, *more) in options.builds if more])


def main():
    options = parse()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))  # so that the nodes are stopped
    descriptors = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (descriptors, descriptors))
    results = json.loads(options.json.read_text()) if options.json.exists() else {}
    part = results[options.part] = {"conditions": conditions(options), "rows": {}}
    compiled("load")
    for row, store, figures in PARTS[options.part](options):
        part["rows"].setdefault(row, {})[store] = {name: round(value, 3) if isinstance(value, float) else value
                                                   for name, value in figures.items()}
        print(f"{row:46} {store:8}", *phrases(figures), sep=" | ", flush=True)
    if part["rows"]:  # A part that was skipped keeps its earlier results.
        ordered = {name: results[name] for name in PARTS if name in results}
        options.json.write_text(json.dumps(ordered, indent=1) + "\n")


if __name__ == "__main__":
    main()
