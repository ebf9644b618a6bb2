"""Clients that use a cluster as an application would, and notice what it loses. For distance.py, roll.py and soak.py."""

import http.client
import itertools
import json
import random
import socket
import threading
import time
import uuid
from collections import Counter

TIMEOUT = 50  # seconds; less than trefoil.idempotency-time
ACCOUNTS = [f"accounts/{n}" for n in range(10)]
# Clients count from 0. Delete the keys with these prefixes before a second Clients uses the same cluster.
COUNTED = ("counter", "hash", "kept/", "transfers/")


class Clients:
    """Each method in JOBS runs again and again in a thread of its own. 'faults' lists what was wrong."""

    JOBS = ("registers", "registers", "registers", "counter", "expiry", "transfer", "transfer", "audit", "redis",
            "watch", "watched")

    def __init__(self, cluster, pause=0.02):
        self.cluster, self.pause = cluster, pause
        self.faults, self.counts, self.longest = [], Counter(), 0
        self.stored, self.seen = {}, {}  # by key: the last acknowledged number, and the last that the watch told
        self.added = self.incremented = self.unsure = 0
        self.expiring, self.position = [], None
        self.numbers, self.is_over, self.own = itertools.count(1), threading.Event(), threading.local()
        self.step_ended = [time.monotonic()] * len(self.JOBS)  # for each client
        self.threads = [threading.Thread(target=self.repeat, args=(getattr(self, job), n), daemon=True)
                        for n, job in enumerate(self.JOBS)]

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, kind, *_):
        self.is_over.set()
        if kind is None:
            for thread in self.threads:
                thread.join()
            self.check_all()

    def repeat(self, job, n):
        while not self.is_over.wait(self.pause):
            try:
                job(n)
                self.counts[job.__name__] += 1
                self.step_ended[n] = time.monotonic()
            except Exception as error:  # A client that ended in silence would find no fault.
                self.faults.append(f"{job.__name__}: {error!r}")
                return

    def expect(self, is_true, fault):
        if not is_true:
            self.faults.append(fault)

    def nodes(self):
        """The numbers of the nodes that get requests."""
        return range(3)

    def failed(self, request, reason):
        """A request has no answer, or an error that is no fault while nodes are killed."""

    def connect(self, timeout=5):
        return http.client.HTTPConnection("127.0.0.1", self.cluster.port + random.choice(self.nodes()), timeout=timeout)

    def connect_redis(self, node):
        return socket.create_connection(("127.0.0.1", self.cluster.resp_port + node), 10)

    def ask(self, method, key, body=None, **headers):
        """The status and the text of the answer. It is repeated at other nodes until its outcome is known."""
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        if method != "GET":
            headers["Idempotency-Key"] = str(uuid.uuid4())
        began = time.monotonic()
        while time.monotonic() - began < TIMEOUT:
            kept = getattr(self.own, "connection", None)
            if not kept or kept.port - self.cluster.port not in self.nodes() or random.random() < 0.01:
                self.own.connection = self.connect()
            try:
                self.own.connection.request(method, f"/v1/kv{key}" if key.startswith((":", "?")) else f"/v1/kv/{key}", body, headers)
                answer = self.own.connection.getresponse()
                text = answer.read().decode()
                if answer.status < 500 and answer.status != 429:
                    self.longest = max(self.longest, time.monotonic() - began)
                    self.own.headers = answer.headers
                    return answer.status, text
                self.failed(f"{method} {key}", text)
            except (OSError, http.client.HTTPException) as error:
                self.failed(f"{method} {key}", repr(error))
            self.own.connection.close()
            self.own.connection = None
            time.sleep(0.05)
        raise TimeoutError(f"no answer to {method} {key} in {TIMEOUT} s")

    def check(self, key):
        answer = self.ask("GET", key)
        self.expect(answer == (200, str(self.stored[key])), f"{key} is {answer}, not {self.stored[key]}")

    def registers(self, n):
        key, number = f"kept/{n}/{random.randrange(300)}", next(self.numbers)
        if key in self.stored:
            self.check(key)
        status, text = self.ask("PUT", key, str(number))
        self.expect(status == 204, f"PUT {key}: {text}")
        self.stored[key] = number

    def counter(self, _):
        self.added += 1
        answer = self.ask("POST", "counter?add=1")
        self.expect(answer == (200, str(self.added)), f"addition {self.added} gives {answer}")

    def expiry(self, _):
        key, began = f"brief/{next(self.numbers)}", time.monotonic()
        self.ask("PUT", key, "x" * 1000, Trefoil_TTL="10s")
        self.expect(self.ask("GET", key)[0] == 200 or time.monotonic() - began > 9, f"{key} expires early")
        self.expiring.append((time.monotonic() + 12, key))
        while self.expiring and self.expiring[0][0] < time.monotonic():
            key = self.expiring.pop(0)[1]
            self.expect(self.ask("GET", key)[0] == 404, f"{key} does not expire")

    def transact(self, operations):
        """The numbers in the keys of a transaction."""
        status, text = self.ask("POST", ":transaction", json.dumps({"operations": operations}),
                                Content_Type="application/json")
        if status != 200:
            raise ValueError(f"a transaction gets {status}: {text}")
        return [int(outcome.get("value", 0)) for outcome in json.loads(text)["outcomes"]]

    def transfer(self, n):
        """The third key counts this client's transfers, which shows one that is lost or done twice."""
        keys = [*random.sample(ACCOUNTS, 2), f"transfers/{n}"]
        *_, count = self.transact([{"method": "POST", "key": key, "add": add} for key, add in zip(keys, (-7, 7, 1))])
        self.own.transfers = getattr(self.own, "transfers", 0) + 1
        self.expect(count == self.own.transfers, f"transfer {self.own.transfers} counts as {count}")

    def audit(self, _):
        balances = self.transact([{"method": "GET", "key": key} for key in ACCOUNTS])
        self.expect(sum(balances) == 0, f"the balances {balances} do not add up to 0")

    def redis(self, _):
        """Redis has no safe retries: a command without a reply may count or not."""
        try:
            with self.connect_redis(random.choice(self.nodes())) as link:
                self.unsure += 1
                link.sendall(b"HINCRBY hash field 1\r\n")
                reply = link.makefile("rb").readline()
        except OSError:
            return
        if reply.startswith(b":"):
            self.unsure -= 1
            self.incremented += 1
            self.expect(0 <= int(reply[1:]) - self.incremented <= self.unsure,
                        f"HINCRBY {self.incremented} gives {reply}, with {self.unsure} unknown")
        elif reply:
            self.failed("HINCRBY", reply)

    def watch(self, _, until=None):
        """Follows one connection. It goes on where the last one ended."""
        connection, event = self.connect(timeout=15), ""
        try:
            connection.request("GET", "/v1/watch?prefix=kept/&values=true",
                               headers={"Last-Event-ID": self.position} if self.position else {})
            for line in connection.getresponse():
                field, _, text = line.decode().rstrip("\n").partition(":")
                if not line.endswith(b"\n") or (until or self.is_over.is_set)():
                    return
                if field == "event":
                    event = text
                elif field == "id":
                    self.position = text
                elif field == "data":
                    self.told(event, json.loads(text))
        except (OSError, http.client.HTTPException):
            pass
        finally:
            connection.close()

    def watched(self, _):
        """Writes a key only when the watch has told the write before, so that no later write hides a missed one."""
        number, beginnings = next(self.numbers), self.counts["watches resynced"]
        self.ask("PUT", "kept/watched", str(number))
        self.stored["kept/watched"], end = number, time.monotonic() + TIMEOUT
        while self.seen.get("kept/watched") != number and self.counts["watches resynced"] == beginnings:
            if self.is_over.wait(0.02):
                return
            if time.monotonic() > end:
                raise TimeoutError(f"the watch does not tell write {number} in {TIMEOUT} s")

    def told(self, event, data):
        self.counts["events"] += 1
        if event == "begin" and not data["resumed"]:
            self.counts["watches resynced"] += 1
            self.seen = self.listed()
        elif event == "put":
            key, number = data["key"], int(data["value"])
            self.seen[key] = max(number, self.seen.get(key, 0))

    def listed(self):
        """The watched keys as they are now. 'stored' may still lack a write that took effect before the watch began."""
        numbers, after = {}, ""
        while after is not None:
            status, text = self.ask("GET", "?prefix=kept/&values=true" + (after and f"&after={after}"))
            if status != 200:
                raise ValueError(f"a listing gets {status}: {text}")
            page = json.loads(text)
            numbers |= {entry["key"]: int(entry["value"]) for entry in page["keys"]}
            after = page["next"]
        return numbers

    def missed(self):
        return [key for key in self.stored | self.seen if self.seen.get(key) != self.stored.get(key)]

    def check_all(self):
        end = time.monotonic() + TIMEOUT

        def is_done():
            return not self.missed() or time.monotonic() > end

        while not is_done():
            self.watch(0, is_done)
        self.expect(not self.missed(), f"the watch has missed the last state of {self.missed()[:10]}")
        for key in self.stored:
            self.check(key)

    def verdict(self):
        """Prints the counts, and ends the program if something was wrong."""
        print(f"{dict(self.counts)}; {self.unsure} Redis commands with an unknown outcome; "
              f"the longest request took {self.longest:.1f} s")
        self.expect(self.stored and self.added and self.incremented, "a client has done nothing")
        if self.faults:
            raise SystemExit("\n".join(["FAILED:", *self.faults[:20]]))
        print("Nothing was lost.")
