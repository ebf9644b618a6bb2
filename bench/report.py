#!/usr/bin/env python3
"""Writes the tables and the charts of docs/reference/benchmarks.md from the results of run.py."""

import argparse
import json
import re
from contextlib import contextmanager
from pathlib import Path

from clusters import TOP

RESULTS = TOP / "bench/results.json"
PAGE = TOP / "docs/reference/benchmarks.md"
HEADING, NEXT_HEADING = "\n## Results\n", "\n## "
OTHERS = ("etcd", "Valkey")

# How run.py prints a result. Each line has those of its figures that were measured.
LINES = (
    {"seconds": "{:.1f} s", "median_ms": "{:.1f} ms", "mean_ms": "{:.1f} ms",
     "rate": "{:,.0f}/s", "rate_ratio": "×{:.2f}", "more_resident_mib": "{:+.0f} MiB resident",
     "whole_rate": "{:,.1f} whole batches/s", "allocated_kb": "{:.1f} kB"},
    {"down_seconds": "down {:.0f} s", "slow_share": "{:.1%} slow", "slowest_ms": "slowest request {:,.0f} ms"},
    {"refused_rate": "refused {:,.0f}/s", "unknown": "unknown {:,}", "client_timeouts": "client timeouts {:,}"},
    {"cpu_us": "CPU {:,.0f} µs", "cpu_us_ratio": "×{:.2f}", "more_heap_mib": "{:+.0f} MiB of live heap",
     "quota_share": "{:.0%} of the quota", "client_cpu_us": "client CPU {:,.0f} µs", "busiest_share": "{:.0%} at the busiest node"},
    {"p99_ms": "p99 {:,.1f} ms", "peak_mib": "{:,.0f} MiB", "disk_mib": "{:,} MiB on disk"},
    {"bystander_failed": "bystander failed {}", "bystander_writes": "wrote {}", "bystander_ms": "slowest {:,.0f} ms"},
    {"liveness_failed": "liveness failed {}", "liveness_ms": "slowest {:,.0f} ms"},
    {"leases_lost": "leases lost {}", "suspected": "suspected {}", "dead": "dead {}"},
)


def phrases(figures):
    def phrase(name, form):
        error = figures.get(name.replace("_ratio", "_error")) if name.endswith("_ratio") else None
        return form.format(figures[name]) + ("" if error is None else f" ± {error:.2f}")

    lines = [", ".join(phrase(name, form) for name, form in line.items() if name in figures) for line in LINES]
    if figures.get("failed"):
        lines.append(f"{figures['failed']:,} failed")
    lines += [f"{count:,} × {cause}" for cause, count in figures.get("failures", {}).items()]
    return [line for line in lines if line]


def builds(rows):
    return list(dict.fromkeys(store for row in rows for store in row if store not in OTHERS))


def markdown(heads, lines):
    return "\n".join("| " + " | ".join(line) + " |" for line in [heads, ["---"] * len(heads), *lines])


def overview(title, rows):
    """One figure for each row and store: the first of LINES that was measured."""
    def cell(figures):
        if title == "retries":
            return "".join(phrases({name: value for name, value in figures.items() if name.startswith("cpu_us")}))
        if title in ("features", "growth", "pipelines") or title == "clients" and "busiest_share" in figures:
            return "".join(phrases({name: value for name, value in figures.items() if name.startswith(("rate", "median"))}))
        if "slowest_ms" in figures:
            return "{seconds:.0f} s; slowest request {slowest_ms:,.0f} ms".format(**figures)
        if "slow_share" in figures:
            return "{seconds:.0f} s; {failed:,} failed, {slow_share:.1%} slow".format(**figures)
        return next((form.format(figures[name]) for name, form in LINES[0].items() if name in figures), "")

    stores = builds(rows.values()) + [other for other in OTHERS if any(other in row for row in rows.values())]
    return markdown(["", *stores], [[label, *(cell(row.get(store, {})) for store in stores)] for label, row in rows.items()])


def details(rows):
    """All figures, with a line for each row and store."""
    def cell(value):
        if isinstance(value, dict):
            return "; ".join(f"{count:,} × {cause}" for cause, count in value.items())
        return "" if value is None else f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"

    trials = [(label, store, figures) for label, row in rows.items() for store, figures in row.items()]
    names = list(dict.fromkeys(name for *_, figures in trials for name in figures if name != "timeline"))
    return markdown(["", "store", *(name.replace("_us", " µs").replace("_mib", " MiB").replace("_", " ") for name in names)],
                    [[label, store, *(cell(figures.get(name)) for name in names)] for label, store, figures in trials])


def section(title, part):
    rows = part["rows"]
    failed = [f"{figures['failed']:,} in *{label}* ({store})"
              for label, row in rows.items() for store, figures in row.items() if figures.get("failed")]
    # Under overload, refusals are the intended result.
    return [f"### Results: {title}", f"{part['conditions']}. [What the rows mean](#{title}).",
            *charts(title, rows), overview(title, rows),
            *([f"Failed requests: {', '.join(failed)}."] if failed and title != "overload" else []),
            "<details><summary>All figures</summary>", details(rows), "</details>"]


def charts(title, rows):
    """Draws the charts of a part, and yields the lines that show them."""
    if title == "availability":
        with chart(title, height=2.2 * len(rows), panels=len(rows)) as panels:
            for (label, row), axes in zip(rows.items(), panels):
                draw_timeline(label, row, axes)
        yield f"![The slowest request of each second during restarts; the table has the figures](benchmarks-{title}.svg)"
    elif title != "distance" and (compared := {label: row for label, row in rows.items() if "rate" in row.get("etcd", {})}):
        with chart(title, height=1.2 + 0.35 * len(compared)) as axes:
            draw_ratios(compared, axes)
        yield f"![Throughput as a multiple of etcd's; the table has the figures](benchmarks-{title}.svg)"
    if title == "sizing":
        with chart(title, height=3) as axes:
            draw_load(rows, axes)
        yield f"![The rate of the load as the store grows; the table has the figures](benchmarks-{title}.svg)"


@contextmanager
def chart(title, height, panels=1):
    """The axes of a chart, which is saved afterwards. The height is in inches."""
    try:
        from matplotlib import pyplot
    except ImportError:
        raise SystemExit("the charts need matplotlib (Debian: python3-matplotlib)")
    pyplot.rcParams.update({"svg.fonttype": "none", "svg.hashsalt": "trefoil"})  # The same results give the same file.
    figure, axes = pyplot.subplots(panels, figsize=(8, height), layout="constrained")
    yield axes
    for panel in figure.axes:
        panel.spines[["top", "right"]].set_visible(False)
    figure.axes[0].legend(loc="lower left", bbox_to_anchor=(0, 1), ncol=4, frameon=False)
    figure.savefig(PAGE.with_name(f"benchmarks-{title}.svg"), metadata={"Date": None})


def draw_timeline(label, row, axes):
    """A line has a gap while no node is ready."""
    for name, figures in row.items():
        axes.plot(list(map(float, figures["timeline"].split())), linewidth=1, label=name)
    axes.set(xlim=0, yscale="log", ylim=(1, 12_000), xlabel=f"seconds since the beginning: {label}", ylabel="slowest request (ms)")
    axes.yaxis.set_major_formatter("{x:,.0f}")


def draw_load(rows, axes):
    steps = {int(re.sub(r"\D", "", label)) / 1e6: row for label, row in rows.items() if label.startswith("load")}
    for name in builds(steps.values()):
        axes.plot(list(steps), [row[name]["rate"] for row in steps.values()], marker="o", label=name)
    axes.set(xlim=0, ylim=(0, 1.1 * axes.get_ylim()[1]), xlabel="millions of keys in the store", ylabel="keys loaded per second")


def draw_ratios(rows, axes):
    """Bars for the ratios to etcd, with their standard errors."""
    names = builds(rows.values())
    height = 0.8 / len(names)
    for i, name in enumerate(names):
        ratios, errors = ([row[name].get(field, 0) for row in rows.values()]
                          for field in ("rate_ratio", "rate_error"))
        places = [n - 0.4 + (i + 0.5) * height for n in range(len(rows))]
        axes.barh(places, ratios, height, xerr=errors, error_kw={"linewidth": 0.7}, label=name)
    axes.axvline(1, color="gray", linestyle="--", label="etcd")
    axes.set_yticks(range(len(rows)), list(rows))
    axes.set(ylim=(len(rows) - 0.4, -0.6), xlabel="throughput as a multiple of etcd's (lines: one standard error)")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--json", type=Path, default=RESULTS, help="the file of results")
    options = parser.parse_args()
    path = options.json
    if not path.is_file():
        parser.error(f"there is no {path}; bench/run.py writes it")
    results = json.loads(path.read_text())
    blocks = ["<!-- bench/report.py writes this section. -->"]
    blocks += [block for title, part in results.items() for block in section(title, part)]
    before, rest = PAGE.read_text().split(HEADING)
    PAGE.write_text(before + HEADING + "\n" + "\n\n".join(blocks) + "\n" + rest[rest.index(NEXT_HEADING):])


if __name__ == "__main__":
    main()
