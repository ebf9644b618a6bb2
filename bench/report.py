#!/usr/bin/env python3
"""Writes the tables and the charts of docs/reference/benchmarks.md, and the table of README.md, from the results of run.py.

In these pages, the text between <!--NAME--> and <!--/NAME--> is replaced. They show a selection; --all prints every figure.
"""

import argparse
import json
import re
from collections.abc import Callable, Iterable
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from clusters import TOP

RESULTS = TOP / "bench/results.json"
PAGE = TOP / "docs/reference/benchmarks.md"
README = TOP / "README.md"
GENERATED = re.compile(r"<!--(\w+)-->.*?<!--/\1-->", re.DOTALL)
OTHERS = ("etcd", "Valkey")
STORE_NAMES = {"jar": "JVM"}

Figures = dict[str, Any]
Row = dict[str, Figures]  # by store
Rows = dict[str, Row]  # by label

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


class View(NamedTuple):
    """Shows each row whose label begins with a match of the pattern. The label can refer to that match and its groups."""

    pattern: str
    form: str
    label: str = r"\g<0>"


RATE, SECONDS, RATIO = "{rate:,.0f}/s", "{seconds:.1f} s", "×{rate_ratio:.2f} ± {rate_error:.2f}"
UNDER_LOAD = SECONDS + ", ×{rate_ratio:.2f}"

# The tables of the page. A part can have several.
VIEWS = {
    "speed": [[View(".+", RATE), View("mixed-(1|64)$", "{p99_ms:.1f} ms", r"\g<0>, p99"),
               View("mixed-64|large-16", "{peak_mib:,.0f} MiB", r"\g<0>, memory")]],
    "clients": [[View("[^,]+$", RATE), View(".+, Lettuce", RATE)]],
    "retries": [[View("(.+), protected", "×{cpu_us_ratio:.2f} ± {cpu_us_error:.2f}", r"\1")]],
    "features": [[View(r"writes, (.+) \(×", RATIO, r"\1"), View("from .+", "{median_ms:.1f} ms")]],
    "ycsb": [[View(".+", RATE)]],
    "volume": [[View("(reads|overwrites).+", RATE), View("(?!reads|overwrites).+", "{seconds:.3g} s")]],
    "redis": [[View("(.+), redis-benchmark", RATE, r"\1"), View(".+ idle connections", "{more_resident_mib:+.0f} MiB")]],
    "pipelines": [[View(".+, pipelined|.+ connections", RATE)]],
    "growth": [[View(r"(\w+), 9 nodes(, routed)?", RATIO, r"\1\2")]],
    "distance": [[View(".+, (read|write|transfer)$", "{mean_ms:.1f} ms"), View(".+, (mixed-256|hot-put)", RATE)],
                 [View(".+ ms, a .+", "{seconds:.0f} s; {slowest_ms:,.0f} ms")]],
    "heal": [[View("from .+ (eviction|replicas)", UNDER_LOAD)]],
    "restart": [[View("one node.+stable", UNDER_LOAD), View("all nodes.+", SECONDS)]],
    "availability": [[View(".+", SECONDS + "; {failed:,} of {requests:,}")]],
    "overload": [[View("((restarted|mixed|one-entrance|batches|pipelines|large).* cores), 1,000 clients",
                       RATE + ", ×{rate_ratio:.2f}", r"\1")]],
}


def table(views: Iterable[View], rows: Rows) -> str:
    shown = [(match.expand(view.label), view.form, row)
             for view in views for label, row in rows.items() if (match := re.match(view.pattern, label))]
    stores = builds(row for *_, row in shown) + [other for other in OTHERS if any(other in row for *_, row in shown)]
    return markdown(["", *(STORE_NAMES.get(store, store) for store in stores)],
                    [[label, *(form.format(**row[store]) if store in row else "" for store in stores)] for label, form, row in shown])


def sizing(rows: Rows) -> list[str]:
    """The bulk work in a sentence, and a line for each size of the store and of the memory. Only for the first build."""
    build = builds(rows.values())[0]
    of_build = {label: row[build] for label, row in rows.items()}
    steps = [figures for label, figures in of_build.items() if label.startswith("load")]
    lines: dict[str, list[Figures]] = {}
    for label, figures in of_build.items():
        if ": " in label:
            lines.setdefault(label.split(": ")[0].replace(" keys", "").replace("container of ", ""), []).append(figures)
    return [f"Loading took {sum(step['seconds'] for step in steps) / 60:.0f} minutes and {steps[-1]['disk_mib'] / 1024:.1f} GiB of disk, "
            f"counting {of_build['count']['seconds']:.0f} s, and a backup {of_build['backup']['seconds']:.0f} s.",
            markdown(["keys, container", "reads", "popular reads", "overwrites", "memory"],
                     [[label, *(RATE.format(**figures) for figures in trials), f"{max(figures['peak_mib'] for figures in trials):,.0f} MiB"]
                      for label, trials in lines.items()])]


def occurrences(heading: str, figure: str, rows: Rows) -> list[str]:
    """A sentence that names every trial in which the figure is not 0, also those that no table shows."""
    found = [f"{figures[figure]:,} in *{label}* ({STORE_NAMES.get(store, store)})"
             for label, row in rows.items() for store, figures in row.items() if figures.get(figure)]
    return [f"{heading}: {'; '.join(found)}."] if found else []


def failures(title: str, rows: Rows) -> list[str]:
    if title == "overload":  # Refusals are the intended result there.
        return occurrences("Unknown outcomes", "unknown", rows) + occurrences("Client timeouts", "client_timeouts", rows)
    return [] if title == "availability" else occurrences("Failed requests", "failed", rows)


def headline(results: dict[str, Any]) -> str:
    """The table of the README."""
    rows, conditions = results["clients"]["rows"], results["clients"]["conditions"]
    stores = {"jar": "Trefoil on the JVM", "native": "Trefoil, native executable", "etcd": conditions.split(",")[0]}
    columns = {"read": "reads", "write": "writes", "transfer-function": "transfers"}
    lines = [[name, *(f"{round(rows[label][store]['rate'], -1):,.0f}" for label in columns)]
             for store, name in stores.items() if store in rows["read"]]
    return f"\n\n{markdown(['operations per second', *columns.values()], lines)}\n\n"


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


def section(title: str, part: dict[str, Any]) -> str:
    """Continues the line that has the part's command."""
    rows = part["rows"]
    tables = sizing(rows) if title == "sizing" else [table(views, rows) for views in VIEWS[title]]
    return "\n\n".join([f"{part['conditions']}.", *tables, *failures(title, rows), *charts(title, rows), ""])


def filled(page: Path, text_of: Callable[[str], str]) -> str:
    """The text of the page, with new text between each pair of marks."""
    text, count = GENERATED.subn(lambda mark: f"<!--{mark[1]}-->{text_of(mark[1])}<!--/{mark[1]}-->", page.read_text())
    if not count:
        raise SystemExit(f"{page} has no marks for generated text")
    return text


def charts(title, rows):
    """Draws the charts of a part, and yields the lines that show them."""
    if title == "availability":
        with chart(title, height=2.2 * len(rows), panels=len(rows)) as panels:
            for (label, row), axes in zip(rows.items(), panels):
                draw_timeline(label, row, axes)
        yield f"![The slowest request of each second](benchmarks-{title}.svg)"
    elif title != "distance" and (compared := {label: row for label, row in rows.items() if "rate" in row.get("etcd", {})}):
        with chart(title, height=1.2 + 0.35 * len(compared)) as axes:
            draw_ratios(compared, axes)
        yield f"![Ratios to etcd](benchmarks-{title}.svg)"
    if title == "sizing":
        with chart(title, height=3) as axes:
            draw_load(rows, axes)
        yield f"![The rate of loading](benchmarks-{title}.svg)"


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
    parser.add_argument("--all", action="store_true", help="prints all figures of all parts as Markdown, and changes no file")
    options = parser.parse_args()
    path = options.json
    if not path.is_file():
        parser.error(f"there is no {path}; bench/run.py writes it")
    results = json.loads(path.read_text())
    if options.all:
        for title, part in results.items():
            print(f"## {title}", f"{part['conditions']}.", details(part["rows"]), "", sep="\n\n", end="")
        return
    if missing := [title for title in GENERATED.findall(PAGE.read_text()) if title not in results]:
        parser.error(f"{path} lacks the parts {', '.join(missing)}; --all prints those that it has")
    pages = {README: filled(README, lambda _: headline(results)), PAGE: filled(PAGE, lambda title: section(title, results[title]))}
    for page, text in pages.items():
        page.write_text(text)


if __name__ == "__main__":
    main()
