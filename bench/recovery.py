"""The parts 'heal' and 'restart': the time until a cluster under load is stable again. One build runs at a time."""

import signal
import time

from clusters import Trefoil
from load import Load, beside, send, trial, warm_up


def heal(options):
    """One of five nodes is lost for good."""
    load = Load(options.keys, nodes=4)
    for name, build in options.builds:
        with Trefoil(name, options.port, build, size=5) as cluster:
            before = prepare(cluster, load, options)
            yield "before", name, before
            cluster.stop(only=[4])
            evicted = timed(cluster, load, lambda: cluster.wait("down to four", lambda: cluster.view(0)[1] == 4))
            yield "from the kill until the eviction (× before)", name, beside(evicted, before)
            copied = timed(cluster, load, lambda: cluster.wait("copied", cluster.has_all_replicas))
            yield "from then until three replicas (× before)", name, beside(copied, before)
            yield "from then until stable (× before)", name, beside(timed(cluster, load, cluster.await_stable), before)


def restart(options):
    """One of three nodes is stopped cleanly and started again, and then all are."""
    load = Load(options.keys, nodes=2)
    for name, build in options.builds:
        with Trefoil(name, options.port, build) as cluster:
            def until_stable():
                cluster.start()
                cluster.await_stable()

            before = prepare(cluster, load, options)
            yield "before", name, before
            send(cluster, load, during=lambda: (cluster.stop(only=[2], by=signal.SIGTERM), time.sleep(1)))
            yield "one node, from its start until stable (× before)", name, beside(
                timed(cluster, load, until_stable), before)
            cluster.stop(by=signal.SIGTERM)
            yield "all nodes, from their start until ready", name, {"seconds": duration(cluster.start)}
            yield "from then until stable (× before)", name, beside(timed(cluster, load, cluster.await_stable), before)


def prepare(cluster, load, options):
    """Fills and warms a cluster, and returns its usual figures."""
    cluster.start_with(options.keys)
    warm_up(cluster, [load], options.warm_up * cluster.size / 3)
    return trial(cluster, load, options.seconds * options.rounds)


def duration(function):
    began = time.monotonic()
    function()
    return time.monotonic() - began


def timed(cluster, load, wait):
    """The seconds that wait takes, and the figures of the load meanwhile. That runs for at least a second."""
    took = {}

    def during():
        took["seconds"] = duration(wait)
        time.sleep(max(0, 1 - took["seconds"]))

    return trial(cluster, load, during=during) | took
