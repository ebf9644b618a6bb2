"""The stores that are measured, each as processes on 127.0.0.1 with a temporary folder."""

import json
import os
import re
import secrets
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

TOP = Path(__file__).resolve().parent.parent
PORTS = 30  # of one cluster: ten each for clients, peers and the Redis protocol


def program(name):
    """The path of a program that must be installed."""
    if not shutil.which(name):
        raise SystemExit(f"{name} is not on the PATH; docs/reference/benchmarks.md says what to install")
    return shutil.which(name)


def java():
    """The path of the Java that the build uses."""
    return subprocess.check_output(["bash", "-c", '. .mvn/jdk.sh; echo -n "$JAVA_HOME/bin/java"'], cwd=TOP, text=True)


def get(port, path):
    """The JSON at this path, or an empty object if there is no good answer."""
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=5) as answer:
            return json.load(answer)
    except OSError:
        return {}


def disk_mib(folder):
    return int(subprocess.run(["du", "-sm", folder], capture_output=True, text=True).stdout.split()[0])


class Cluster:
    """Subclasses give command(n) and is_ready(n). Leaving a 'with' ends the nodes, and removes their files."""

    def __init__(self, name, port, size=3):
        self.name, self.size, self.nodes = name, size, {}
        self.port, self.peer_port, self.resp_port = port, port + 10, port + 20
        self.peer_host = self.advertised_host = "127.0.0.1"

    def __enter__(self):
        for port in range(self.port, self.port + PORTS):
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", port)) == 0:
                    raise SystemExit(f"port {port} is taken; choose others with --port")
        self.folder = Path(tempfile.mkdtemp(prefix="trefoil-bench-"))
        return self

    def __exit__(self, *_):
        self.stop()
        shutil.rmtree(self.folder)

    def endpoints(self):
        return ",".join(f"http://127.0.0.1:{self.port + n}" for n in range(self.size))

    def launch(self):
        """Starts the nodes that do not run."""
        for n in set(range(self.size)) - set(self.nodes):
            (self.folder / f"n{n}").mkdir(exist_ok=True)
            with open(self.folder / f"n{n}.log", "ab") as log:
                self.nodes[n] = subprocess.Popen(self.command(n), cwd=self.folder / f"n{n}",
                                                 stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def start(self):
        """The same, and waits until all are ready."""
        self.launch()
        self.wait("ready", lambda: all(map(self.is_ready, self.nodes)), seconds=600)

    def stop(self, only=None, by=signal.SIGKILL):
        """Ends all nodes, or those with these numbers."""
        numbers = only or list(self.nodes)
        for n in numbers:
            self.nodes[n].send_signal(by)
        for n in numbers:
            self.nodes[n].wait()
            del self.nodes[n]

    def check(self):
        """Ends the benchmark if a node has ended by itself."""
        for n, node in self.nodes.items():
            if node.poll() is not None:
                log = (self.folder / f"n{n}.log").read_text(errors="replace")
                raise SystemExit(f"{self.name}: node {n} ended with code {node.returncode}:\n{log[-2000:]}")

    def wait(self, state, is_reached, seconds=1800):
        end = time.monotonic() + seconds
        while not is_reached():
            self.check()
            if time.monotonic() > end:
                raise SystemExit(f"{self.name} is not {state} after {seconds} s")
            time.sleep(0.25)

    def proc(self, n, file):
        self.check()
        return Path(f"/proc/{self.nodes[n].pid}/{file}")

    def cpu_seconds(self, only=None):
        """User and system time of all nodes, or those with these numbers, and their ended children."""
        stats = (self.proc(n, "stat").read_text().rpartition(")")[2].split() for n in only or self.nodes)
        return sum(int(ticks) for stat in stats for ticks in stat[11:15]) / os.sysconf("SC_CLK_TCK")

    def mib(self, n, field):
        """Resident memory: VmRSS is that of now, VmHWM the peak."""
        return int(re.search(field + r":\s+(\d+)", self.proc(n, "status").read_text())[1]) / 1024

    def reset_peaks(self):
        for n in self.nodes:
            self.proc(n, "clear_refs").write_text("5")

    def java(self):
        """The program of the running nodes, if it is Java."""
        path = self.proc(0, "exe").resolve()
        return path if path.name == "java" else None


class Trefoil(Cluster):
    """'build' is a list: the path of a jar, a native executable or a checkout, and then options of its nodes."""

    protocol = "http"

    def __init__(self, name, port, build, size=3, resp=False):
        super().__init__(name, port, size)
        self.path, *self.options = build
        self.resp = resp

    def launcher(self, java_options=()):
        if self.path.suffix != ".jar":
            return [self.path / "trefoil" if self.path.is_dir() else self.path, *java_options]
        return [java(), "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                f"-XX:Flags={self.path.parent}/java.flags", f"-XX:AOTCache={self.path.parent}/app.aot",
                "-Xlog:aot=off,cds=off", *java_options, "-jar", self.path]

    def command(self, n):
        seeds = ",".join(f"{self.advertised_host}:{self.peer_port + seed}" for seed in range(min(3, self.size)))
        return [*self.launcher(option for option in self.options if option.startswith("-X")), "serve",
                f"-Dtrefoil.node.name=n{n}", "-Dtrefoil.node.data-dir=data", f"-Dtrefoil.cluster.seeds={seeds}",
                f"-Dtrefoil.peer.host={self.peer_host}", f"-Dtrefoil.peer.port={self.peer_port + n}",
                f"-Dtrefoil.peer.advertise={self.advertised_host}",
                "-Dquarkus.http.host=127.0.0.1", f"-Dquarkus.http.port={self.port + n}",
                *([f"-Dtrefoil.resp.port={self.resp_port + n}"] if self.resp else []),
                *(option for option in self.options if not option.startswith("-X"))]

    def is_ready(self, n):
        return bool(get(self.port + n, "/q/health/ready"))

    def view(self, n):
        """Whether node n finds the cluster stable, and how many active members it knows."""
        view = get(self.port + n, "/v1/cluster")
        return view.get("stable"), sum(member["status"] == "active" for member in view.get("members", []))

    def has_all_replicas(self):
        counts = get(self.port, "/v1/cluster").get("partitions", {})
        return counts.get("total") and not (counts["moving"] or counts["underReplicated"] or counts["unavailable"])

    def await_stable(self):
        self.wait("stable", lambda: all(self.view(n) == (True, len(self.nodes)) for n in self.nodes))

    def start_with(self, keys):
        """Starts a stable cluster with the keys of a Load. They are written in batches, which is faster."""
        self.start()
        self.await_stable()
        self.load(range(keys), value_bytes=100)
        self.await_stable()

    def run(self, command, *arguments):
        """Runs the command line against this cluster, and returns the seconds that it took."""
        began = time.monotonic()
        subprocess.run([*self.launcher(), command, "--endpoint", self.endpoints(), *arguments],
                       stdout=subprocess.DEVNULL, check=True)
        return time.monotonic() - began

    def load(self, numbers, value_bytes, prefix="key", options=("--repeat-unknown",)):
        """Gives the keys with these numbers random values, and returns the seconds that 'trefoil load' took."""
        with tempfile.NamedTemporaryFile("w", dir=self.folder, suffix=".tsv") as file:
            file.writelines(f"{prefix}:{number:012}\t{secrets.token_urlsafe(value_bytes)[:value_bytes]}\n" for number in numbers)
            file.flush()
            return self.run("load", *options, file.name)


class Etcd(Cluster):
    protocol = "grpc"

    def command(self, n):
        client = f"http://127.0.0.1:{self.port + n}"
        peers = [f"http://{self.advertised_host}:{self.peer_port + i}" for i in range(self.size)]
        return [program("etcd"), "--name", f"n{n}", "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", f"http://{self.peer_host}:{self.peer_port + n}", "--initial-advertise-peer-urls", peers[n],
                "--initial-cluster", ",".join(f"n{i}={peer}" for i, peer in enumerate(peers))]

    def is_ready(self, n):
        return get(self.port + n, "/health").get("health") == "true"


class Valkey(Cluster):
    """Node 0 is the primary."""

    protocol = "resp"

    def command(self, n):
        return [program("valkey-server"), "--bind", "127.0.0.1", "--port", str(self.resp_port + n),
                "--appendonly", "yes", "--appendfsync", "always", "--save", "", "--maxclients", "100000",
                "--repl-diskless-sync-delay", "0", *(["--replicaof", "127.0.0.1", str(self.resp_port)] if n else [])]

    def is_ready(self, n):
        info = subprocess.run([program("valkey-cli"), "-p", str(self.resp_port + n), "info", "replication"],
                              capture_output=True, text=True).stdout
        return "master_link_status:up" in info if n else info.count("state=online") == self.size - 1
