# SPDX-License-Identifier: GPL-3.0-or-later
"""A private cluster of three hosts, which is created and started with the commands of the manual.

    with Cluster(programs, etcd=True) as cluster:
        cluster.start()
        cluster.primary().kill()
        cluster.retry("tx", "list")

On a busy machine, any host may be unreachable or lose its lease at any time. Use retry() and eventually() for whatever that can delay.
Set INDOUBT_KEEP=1 to keep the cluster's directory.
"""
import json
import time
from contextlib import contextmanager
from pathlib import Path

from hosts.network import Loopback
from hosts.workload import DAEMON_OPTIONS, pay
from support.api import Client, open_channel
from support.cases import argument_parser, report
from support.checks import eventually
from support.failures import NODE_RESTARTING, STALE_VIEW, TRANSIENT, UNKNOWN_TOKEN
from support.requirements import require
from support.sandbox import Sandbox


def joined(address, port):
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


@contextmanager
def edited_json(path):
    document = json.loads(path.read_text())
    yield document
    path.write_text(json.dumps(document))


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
        self.http_url = f"http://127.0.0.1:{self.port + 15}"  # if the cluster serves HTTP

    def launch(self, *options, environment=None):
        command = [*self.launcher, self.cluster.programs / "indoubtd", "--cluster", self.file, "--json", *self.cluster.daemon_options, *options]
        if self.cluster.serves_http and self.gateway:
            command += ["--http", self.http_url.removeprefix("http://")]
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


class Cluster(Sandbox):
    actor, serves_http = "owner", False
    run = Sandbox.execute

    def __init__(self, programs, etcd=True, init_options=(), daemon_options=(), network=None):
        if etcd:
            require("etcd", "etcdctl")
        super().__init__()
        self.programs, self.has_etcd, self.daemon_options = Path(programs).resolve(), etcd, daemon_options
        self.network = network or Loopback()
        self.folder = self.directory / "pay"
        self.file, self.token_file = self.folder / "cluster.json", self.folder / "owner.token"
        self.clients = []
        hosts = [f"--host=h{index + 1}={joined(*self.network.endpoint(index))}" for index in range(3)]
        environment = [] if {"--from", "--environment"} & set(init_options) else ["--environment", "sandbox"]
        made = self.run([self.programs / "indoubtctl", "cluster", "init", self.folder, *hosts, *environment,
                         *(["--etcd"] if etcd else []), *init_options])
        if made.exit_code != 0:
            self.close()
            raise AssertionError(made)
        description = json.loads(self.file.read_text())
        self.identity = description["identity"]
        self.hosts = {entry["name"]: Host(self, index, entry) for index, entry in enumerate(description["hosts"])}
        self.gateways = [host for host in self.hosts.values() if host.gateway]

    def close(self):
        for client in self.clients:
            client.channel.close()
        super().close()
        self.network.close()

    def spawn(self, name, command, environment=None, **options):
        return super().spawn(name, command, environment, cwd=self.folder, **options)

    def adopt_the_file(self):
        """Replaces the hosts after a change of the cluster file, and keeps their processes."""
        for index, entry in enumerate(json.loads(self.file.read_text())["hosts"]):
            old, host = self.hosts.get(entry["name"]), Host(self, index, entry)
            host.daemon, host.etcd = (old.daemon, old.etcd) if old else (None, None)
            self.hosts[host.name] = host
        self.gateways = [host for host in self.hosts.values() if host.gateway]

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

    def activate(self, coordinator):
        """Makes this coordinator of etcd-2pc the one that takes the payments. The schedule must be unused, or its owner takes them."""
        others = {"T", "T2", "T3"} - {coordinator}
        for node in others:
            self.retry("node", "stop", node, retrying=NODE_RESTARTING)
        pay(self.primary().client, f"activate-{coordinator}-{time.time_ns()}", "AB")
        for node in others:
            self.retry("node", "restart", node)
        self.wait_until_healthy()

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

    def retry(self, *arguments, retrying=(), **options):
        """Repeats an idempotent command until it succeeds. `retrying` names errors besides those that a busy machine can always cause."""
        def succeeded():
            reply = self.ctl(*arguments, **options)
            assert reply.exit_code == 0, f"{arguments}: {reply}"
            return reply
        return eventually(succeeded, retrying=[TRANSIENT, STALE_VIEW, UNKNOWN_TOKEN if "token" in options else (), retrying])


@contextmanager
def running_cluster(programs):
    """A healthy cluster with etcd and the accounts of the workload."""
    with Cluster(programs, daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.start()
        yield cluster


def run_cases(description, quick, slow, **cluster_options):
    """Runs functions on one shared cluster. Each of them must leave it healthy."""
    parser = argument_parser(description, quick + slow)
    parser.add_argument("--slow", action="store_true", help="run the slow cases instead of the quick ones")
    arguments = parser.parse_args()
    with Cluster(arguments.bin, **cluster_options) as cluster:
        cluster.start()
        for case in arguments.only or (slow if arguments.slow else quick):
            report(case.__name__)
            case(cluster)
            cluster.wait_until_healthy()
        report("All cases have passed.")
