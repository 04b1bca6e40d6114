# SPDX-License-Identifier: GPL-3.0-or-later
"""A private cluster of three hosts, which is created and started with the commands of the manual.

    with Cluster(programs, etcd=True) as cluster:
        cluster.start()
        cluster.primary().kill()
        cluster.retry("tx", "list")

On a busy machine, any host may be unreachable or lose its lease at any time. Use retry() and eventually() for whatever that can delay.
Set INDOUBT_KEEP=1 to keep the cluster's directory.
"""
import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from api import Client, open_channel
from network import SKIPPED, Loopback
from process import PATH, PATIENCE_S, Process, eventually


def require(*programs):
    for program in programs:
        if not shutil.which(program, path=PATH):
            print(f"Skipped: {program} is not installed.")
            sys.exit(SKIPPED)


def report(text):
    print(time.strftime("%H:%M:%S", time.gmtime()), text, flush=True)


def joined(address, port):
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def argument_parser(description):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--bin", type=lambda path: Path(path).resolve(), required=True, help="the directory of indoubtd and indoubtctl")
    return parser


@contextmanager
def edited_json(path):
    document = json.loads(path.read_text())
    yield document
    path.write_text(json.dumps(document))


@dataclass
class Reply:
    exit_code: int
    output: str
    messages: str

    @property
    def json(self):
        return json.loads(self.output or "{}")

    @property
    def text(self):
        return self.output + self.messages


class Host:
    def __init__(self, cluster, index, entry):
        self.cluster, self.index = cluster, index
        self.name, self.address, self.port, self.gateway, self.nodes = (entry[key] for key in ("name", "address", "port", "gateway", "nodes"))
        self.gateway_address, self.etcd_address = joined(self.address, self.port), joined(self.address, self.port + 2)
        self.folder = cluster.folder / self.name
        self.file, self.certificate, self.data = self.folder / "cluster.json", self.folder / "host.pem", self.folder / "data"
        self.launcher = cluster.network.launcher(index)
        self.client = cluster.client(self.gateway_address)
        self.daemon = self.etcd = None

    def launch(self, *options, environment=None):
        command = [*self.launcher, self.cluster.programs / "indoubtd", "--cluster", self.file, "--json", *self.cluster.daemon_options, *options]
        self.daemon = self.cluster.spawn(self.name, command, environment)
        return self.daemon

    def start(self, *options, environment=None):
        self.launch(*options, environment=environment).wait_for_line("{")

    def running(self):
        return self.daemon is not None and self.daemon.running()

    def stop(self):
        exit_code = self.daemon.stop()
        assert exit_code == 0, f"{self.name} stopped with exit code {exit_code}"

    def kill(self):
        self.daemon.kill()

    def start_accepting_loss(self):
        self.start(*(f"--accept-loss={node}" for node in self.nodes), "--reason", "the disk has failed")

    def mirror_files(self, nodes):
        return [path for node in nodes for path in (self.data / "gateway").glob(f"{node}.db*")]

    def start_etcd(self):
        self.etcd = self.cluster.spawn(f"etcd-{self.name}", [*self.launcher, "etcd", "--config-file", f"{self.name}/etcd.yaml"])

    def etcdctl(self, *arguments, **options):
        return self.cluster.run(["etcdctl", "--endpoints", f"https://{self.etcd_address}", "--cacert", self.folder / "ca.pem",
                                 "--cert", self.certificate, "--key", self.certificate, "--write-out", "json", *arguments], **options)


class Cluster:
    def __init__(self, programs, etcd=True, init_options=(), daemon_options=(), network=None):
        if etcd:
            require("etcd", "etcdctl")
        self.programs, self.has_etcd, self.daemon_options = Path(programs).resolve(), etcd, daemon_options
        self.network = network or Loopback()
        self.directory = Path(tempfile.mkdtemp(prefix="indoubt-hosts-"))
        self.folder = self.directory / "pay"
        self.file, self.token_file = self.folder / "cluster.json", self.folder / "owner.token"
        self.environment = {"PATH": PATH, "HOME": str(self.directory), "XDG_RUNTIME_DIR": str(self.directory), "LC_ALL": "C.UTF-8",
                            "TZ": "UTC", "INDOUBT_ACTOR": "owner"}
        self.processes, self.clients = [], []
        hosts = [f"--host=h{index + 1}={joined(*self.network.endpoint(index))}" for index in range(3)]
        made = self.run([self.programs / "indoubtctl", "cluster", "init", self.folder, *hosts, "--environment", "sandbox",
                         *(["--etcd"] if etcd else []), *init_options])
        if made.exit_code != 0:
            self.close()
            raise AssertionError(made)
        description = json.loads(self.file.read_text())
        self.identity = description["identity"]
        self.hosts = {entry["name"]: Host(self, index, entry) for index, entry in enumerate(description["hosts"])}
        self.gateways = [host for host in self.hosts.values() if host.gateway]

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        if failure:
            for log in sorted(self.directory.glob("*.log")):
                lines = log.read_text(errors="replace").splitlines()[-3 if log.name.startswith("etcd") else -25:]
                print(f"--- {log.name}", *(line[:400] for line in lines), sep="\n", flush=True)
        self.close()

    def close(self):
        for process in self.processes:
            process.kill()
        for client in self.clients:
            client.channel.close()
        self.network.close()
        if os.environ.get("INDOUBT_KEEP"):
            report(f"The files are in {self.directory}.")
        else:
            shutil.rmtree(self.directory)

    def spawn(self, name, command, environment=None, **options):
        """Starts a process that ends with the cluster. Its output goes to NAME.log."""
        self.processes.append(Process(command, self.directory / f"{name}.log", cwd=self.folder, env=self.environment | (environment or {}), **options))
        return self.processes[-1]

    def run(self, command, stdin=""):
        done = subprocess.run(list(map(str, command)), cwd=self.directory, env=self.environment, input=stdin, capture_output=True,
                              encoding="utf-8", timeout=PATIENCE_S, check=False)
        return Reply(done.returncode, done.stdout, done.stderr)

    def certificate_name(self, name):
        return f"{name}.{self.identity}.indoubt.internal"

    def client(self, address):
        channel = open_channel(address, (self.folder / "ca.pem").read_bytes(), self.certificate_name("gateway"))
        self.clients.append(Client(channel, self.token_file.read_text().strip()))
        return self.clients[-1]

    def start(self):
        if self.has_etcd:
            for host in self.hosts.values():
                host.start_etcd()
        for daemon in [host.launch() for host in self.hosts.values()]:
            daemon.wait_for_line("{")
        self.wait_until_healthy()

    def discard_mirrors(self, nodes):
        for gateway in self.gateways:
            gateway.stop()
            for path in gateway.mirror_files(nodes):
                path.unlink()
            gateway.start()

    def wait_until_healthy(self):
        def healthy():
            for gateway in self.gateways:
                info = gateway.client.call("GetInfo")
                problems = [(node.node, node.state, node.problem) for node in info.nodes if node.state != "up"]
                problems += [host for host in info.hosts if not host.reachable or host.etcd_problem or host.broken_links]
                assert not problems, f"{gateway.name} reports {problems}"
            return True
        eventually(healthy)
        self.primary()

    def primary(self):
        """Waits until the running gateways agree on a running primary, and returns it."""
        def agreed():
            views = {tuple(name for name, host in gateway.client.hosts().items() if host.primary) for gateway in self.gateways if gateway.running()}
            found = [host for host in self.gateways if host.running() and views == {(host.name,)}]
            assert found, f"the gateways name these primaries: {views}"
            return found[0]
        return eventually(agreed)

    def standby(self):
        primary = self.primary()
        return next(host for host in self.gateways if host is not primary)

    def command(self, *arguments, via=None, token=None, file=None, as_json=True):
        """The command line of indoubtctl. `via` is a host's name or an address. Without it, the client chooses a gateway."""
        address = self.hosts[via].gateway_address if via in self.hosts else via
        return [self.programs / "indoubtctl", "--cluster", file or self.file, "--token-file", token or self.token_file,
                *(["--connect", address] if via else []), *(["--json"] if as_json else []), *arguments]

    def ctl(self, *arguments, **options):
        return self.run(self.command(*arguments, **options))

    def retry(self, *arguments, **options):
        """Repeats an idempotent command until it succeeds."""
        def succeeded():
            reply = self.ctl(*arguments, **options)
            assert reply.exit_code == 0, f"{arguments}: {reply}"
            return reply
        return eventually(succeeded)


def run_cases(description, quick, slow, **cluster_options):
    """Runs functions on one shared cluster. Each of them must leave it healthy."""
    cases = {case.__name__: case for case in quick + slow}
    parser = argument_parser(description)
    parser.add_argument("--slow", action="store_true", help="run the slow cases instead of the quick ones")
    parser.add_argument("--only", nargs="+", choices=cases, default=[])
    arguments = parser.parse_args()
    with Cluster(arguments.bin, **cluster_options) as cluster:
        cluster.start()
        for case in [cases[name] for name in arguments.only] or (slow if arguments.slow else quick):
            report(case.__name__)
            case(cluster)
            cluster.wait_until_healthy()
        report("All cases have passed.")
