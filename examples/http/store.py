"""Uses a Trefoil cluster over HTTP. Needs the package requests."""

import json
import os
import sys
import threading
import time
import uuid

import requests

NODES = os.environ.get("TREFOIL_ENDPOINT", "http://localhost:8080,http://localhost:8081,http://localhost:8082").split(",")
TOKEN = os.environ.get("TREFOIL_TOKEN")
node = 0


def call(method, path, query=None, body=None, headers=None, expect=()):
    """Asks one node after the other for 30 s. Raises an error unless the status is a success or is expected."""
    global node
    headers = dict(headers or {})
    if TOKEN:
        headers["Authorization"] = f"Bearer {TOKEN}"
    if method != "GET" and path != "/v1/kv:batch":
        headers["Idempotency-Key"] = str(uuid.uuid4())  # The same in each attempt, so a write is done only once.
    deadline = time.monotonic() + 30
    while True:
        try:
            answer = requests.request(method, NODES[node] + path, params=query, data=body, headers=headers, timeout=10)
            if answer.ok or answer.status_code in expect:
                return answer
            if answer.status_code not in (408, 429) and answer.status_code < 500:
                raise RuntimeError(f"{method} {path}: {answer.text}")
            failure = answer.text
        except requests.RequestException as error:
            failure = error
        if time.monotonic() > deadline:
            raise TimeoutError(f"{method} {path}: {failure}")  # A write may or may not have been done.
        node = (node + 1) % len(NODES)
        time.sleep(0.2)


def get(key):
    """The value and its ETag; None twice if the key has no value."""
    answer = call("GET", "/v1/kv", {"key": key}, expect=[404])
    return (answer.content.decode(), answer.headers["ETag"]) if answer.ok else (None, None)


def put(key, value, condition=None):
    """Whether the value was written."""
    return call("PUT", "/v1/kv", {"key": key}, value.encode(), condition, expect=[412]).ok


def update(key, change):
    """Compare-and-set: begins again if another client has written the key in between."""
    while True:
        old, etag = get(key)
        new = change(old)
        if put(key, new, {"If-Match": etag} if etag else {"If-None-Match": "*"}):
            return new


def transaction(*operations):
    """Whether all operations took effect. If not, none did."""
    return call("POST", "/v1/kv:transaction", body=json.dumps({"operations": operations}), expect=[412]).ok


def batch(*operations: dict) -> list[dict]:
    """One outcome for each operation, with a status of its own. Each write gets its own idempotency key."""
    named = [each if each["method"] == "GET" else {"idempotencyKey": str(uuid.uuid4())} | each for each in operations]
    return call("POST", "/v1/kv:batch", body=json.dumps({"operations": named})).json()["outcomes"]


def follow(prefix, show):
    """Calls show with all keys and values under a prefix, at first and after each change. Never returns."""
    copy, since = {}, ""
    while True:
        query = {"prefix": prefix, "values": "true"}
        try:
            poll = call("GET", "/v1/watch", query | {"since": since, "wait": "5s"}).json()
            if not poll["resumed"]:  # Changes may be missing, so list the keys.
                copy, page = {}, {"next": None}
                while True:
                    page = call("GET", "/v1/kv", query | {"after": page["next"]}).json()
                    copy |= {entry["key"]: entry.get("value") for entry in page["keys"]}
                    if page["next"] is None:
                        break
            for change in poll["changes"]:
                if change["event"] == "put":
                    copy[change["key"]] = change.get("value")
                else:
                    copy.pop(change["key"], None)
            since = poll["position"]
            show(dict(copy))
        except TimeoutError as error:
            print(error, file=sys.stderr)
            since = ""


def main():
    shop = "läden/python/"
    latest = [{}]

    def keep(copy):
        latest[0] = copy

    threading.Thread(target=follow, args=(shop, keep), daemon=True).start()
    put(shop + "Åland", "Tee ☘")
    outcomes = batch({"method": "PUT", "key": shop + "stock", "value": "0"}, {"method": "GET", "key": shop + "Åland"})
    item, etag = get(shop + "Åland")
    print("read:", item, flush=True)
    print("batch:", outcomes[0]["status"], outcomes[1]["status"])
    for _ in range(20):  # Kill a node meanwhile.
        stock = update(shop + "stock", lambda old: str(int(old or 0) + 1))
        time.sleep(0.2)
    print("stock:", stock)
    sold = transaction(
        {"method": "DELETE", "key": shop + "Åland", "ifMatch": etag},
        {"method": "POST", "key": shop + "stock", "add": -1, "min": 0},
        {"method": "PUT", "key": shop + "東京", "value": item})
    print("sold:", "yes" if sold else "no")
    while sold and latest[0] != {shop + "stock": "19", shop + "東京": item}:
        time.sleep(0.1)
    for key, value in sorted(latest[0].items()):
        print("copy:", key, "=", value)


if __name__ == "__main__":
    main()
