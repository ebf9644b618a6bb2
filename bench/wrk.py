"""Clients for the benchmarks: processes of the program wrk, which read and write the keys of 'trefoil bench'.

wrk needs little processor time and has nothing to warm up, so it disturbs nodes on the same machine least.
"""

import pathlib
import signal
import subprocess
import time

SCRIPT = str(pathlib.Path(__file__).resolve().with_suffix(".lua"))
UNTIL_STOPPED = 86_400


def start(urls, connections, reads, seconds=UNTIL_STOPPED, keys=10_000, pause=0, token=None):
    """Starts one client for each URL.

    reads is the percentage of reads. pause is the time between two requests of a connection, in milliseconds.
    """
    header = ["-H", f"Authorization: Bearer {token}"] if token else []
    return [subprocess.Popen(
        ["wrk", "-t1", f"-c{connections}", f"-d{seconds}", "--timeout", "60", "-s", SCRIPT, *header, url,
         "--", str(reads), str(pause), str(keys)], stdout=subprocess.PIPE, text=True) for url in urls]


def results(clients):
    """Waits for clients. Returns how many requests were done and failed, and the highest p50 and p99 in ms."""
    done, failed, p50, p99 = zip(*(map(float, each.communicate()[0].splitlines()[-1].split()) for each in clients))
    return sum(done), sum(failed), max(p50) / 1000, max(p99) / 1000


def send(clients, sign):
    for client in clients:
        client.send_signal(sign)


def stop(clients):
    """Ends clients, and returns their results."""
    # wrk ends only if the signal reaches its main thread.
    while any(each.poll() is None for each in clients):
        send(clients, signal.SIGINT)
        time.sleep(0.05)
    return results(clients)
