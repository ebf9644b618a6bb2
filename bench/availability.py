"""The part 'availability': what an application notices while nodes restart. One store runs at a time."""

import asyncio
import base64
import json
import random
import signal
import time
from collections import defaultdict
from contextlib import ExitStack, suppress

from clusters import Etcd, Trefoil
from load import Load, trial, warm_up
from overload import Quotas, request

TIMEOUT = 10  # seconds. A failed request counts as this long.
SLOW = 0.25  # seconds
AFTERWARDS = 20  # seconds for which an event is measured after its last node is ready


def availability(options):
    """Requests at a fixed rate while nodes with a CPU quota crash and restart. Needs root."""
    with ExitStack() as stack:
        if not (quotas := Quotas.if_possible(stack, "availability")):
            return
        stores = [Trefoil(name, options.port, build) for name, build in options.builds]
        for cluster in stores + ([] if options.no_etcd else [Etcd("etcd", options.port)]):
            with cluster:
                cluster.start()
                trial(cluster, Load(options.keys, clients=32, fill=True))
                warm_up(cluster, [Load(options.keys)], options.warm_up)
                for row, figures in asyncio.run(Application(cluster, quotas, options).run()):
                    yield row, cluster.name, figures


class Application:
    """Like a load balancer, it sends each request to a random node that is ready. It never retries."""

    def __init__(self, cluster, quotas, options):
        self.cluster, self.quotas, self.options = cluster, quotas, options
        self.idle = {}  # the unused connections of each ready node
        self.answers = []  # when each request was sent, and how long it took
        self.unsent = 0

    async def run(self):
        async def rolling():
            for n in range(3):
                await self.restart([n], signal.SIGTERM)

        events = {"one node crashes": lambda: self.restart([0], signal.SIGKILL), "rolling restart": rolling,
                  "all nodes crash": lambda: self.restart([0, 1, 2], signal.SIGKILL)}
        await asyncio.gather(*map(self.admit, range(3)))
        async with asyncio.TaskGroup() as tasks:
            traffic = tasks.create_task(self.send_steadily(tasks))
            rows = [(row, await self.measure(event)) for row, event in events.items()]
            traffic.cancel()
        return rows

    async def measure(self, event):
        await asyncio.sleep(5)
        self.answers, self.unsent, began = [], 0, time.monotonic()
        await event()
        seconds = time.monotonic() - began
        await asyncio.sleep(AFTERWARDS)
        times, slowest = sorted(took for _, took in self.answers), defaultdict(int)
        for sent, took in self.answers:
            slowest[int(sent - began)] = max(slowest[int(sent - began)], round(1000 * took))
        return dict(seconds=seconds, down_seconds=self.unsent / self.options.rate, requests=len(times),
                    failed=times.count(TIMEOUT), failed_share=times.count(TIMEOUT) / len(times),
                    slow_share=sum(took > SLOW for took in times) / len(times),
                    p99_ms=1000 * times[len(times) * 99 // 100],
                    timeline=" ".join(str(slowest.get(second, "nan")) for second in range(int(seconds) + AFTERWARDS)))

    async def restart(self, numbers, by):
        cluster = self.cluster
        for n in numbers:
            if by == signal.SIGTERM and isinstance(cluster, Trefoil):
                words = cluster.port + n, "POST", f"/v1/cluster/members/n{n}:prepare-stop"
                await asyncio.to_thread(cluster.wait, "able to stop a node", lambda: request(*words) is not None)
            for _, writer in self.idle.pop(n):
                writer.close()
        await asyncio.to_thread(cluster.stop, numbers, by)
        cluster.launch()
        await asyncio.gather(*map(self.admit, numbers))

    async def admit(self, n):
        self.quotas.limit(n, self.cluster.nodes[n].pid, self.options.quotas[0])
        await asyncio.to_thread(self.cluster.wait, "ready", lambda: self.cluster.is_ready(n))
        self.idle[n] = []

    async def send_steadily(self, tasks):
        due = time.monotonic()
        while True:
            due += 1 / self.options.rate
            await asyncio.sleep(due - time.monotonic())
            if self.idle:
                tasks.create_task(self.send(*random.choice(list(self.idle.items()))))
            else:
                self.unsent += 1

    async def send(self, n, idle):
        sent, took, writer = time.monotonic(), TIMEOUT, None
        with suppress(OSError, EOFError):
            async with asyncio.timeout(TIMEOUT):
                while idle and idle[-1][0].at_eof():
                    idle.pop()[1].close()
                reader, writer = idle.pop() if idle else await asyncio.open_connection("127.0.0.1", self.cluster.port + n)
                writer.write(self.random_request())
                head = (await reader.readuntil(b"\r\n\r\n")).lower()
                await reader.readexactly(int(head.partition(b"content-length:")[2].partition(b"\r")[0] or 0))
            if head.startswith(b"http/1.1 2"):
                took = time.monotonic() - sent
                idle.append((reader, writer))
        if writer and took == TIMEOUT:
            writer.close()
        if self.idle.get(n) is idle:  # Requests that a node held when it was stopped do not count.
            self.answers.append((sent, took))

    def random_request(self):
        key, value = f"key:{random.randrange(self.options.keys):012}", random.choice(["", "v" * 100])
        line, body = f"{'PUT' if value else 'GET'} /v1/kv/{key}", value
        if isinstance(self.cluster, Etcd):
            line = f"POST /v3/kv/{'put' if value else 'range'}"
            body = json.dumps({name: base64.b64encode(text.encode()).decode()
                               for name, text in dict(key=key, value=value).items() if text})
        return f"{line} HTTP/1.1\r\nHost: localhost\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
