"""Sends one pipeline with redis-py and its default retries, and prints what it got.

Each key gets one INCR, so a reply above 1 shows a command that has run twice.
Arguments: a prefix for the keys, their number, and the ports of the nodes.
"""

import collections
import sys

import redis

prefix, size, *ports = sys.argv[1:]


class AnyNode(redis.Connection):
    """Connects to the first node that listens, as a load balancer does."""

    def _connect(self):
        for port in ports[:-1]:
            self.port = int(port)
            try:
                return super()._connect()
            except OSError:
                continue
        self.port = int(ports[-1])
        return super()._connect()


client = redis.Redis(host="127.0.0.1")
assert client.get_retry().get_retries() > 0, "this redis-py does not retry by default"
client.connection_pool.connection_class = AnyNode
pipeline = client.pipeline(transaction=False)
for i in range(int(size)):
    pipeline.incr(f"{prefix}{i}")
try:
    replies = pipeline.execute(raise_on_error=False)
except redis.InvalidResponse as cut:
    print(cut)
    sys.exit()
counts = collections.Counter(r if isinstance(r, int) else "error" for r in replies)
print(" ".join(f"{reply}={count}" for reply, count in counts.items()))
