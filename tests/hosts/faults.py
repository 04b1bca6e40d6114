# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of the Jepsen-style test. Each is a context manager that injects the fault around one host and heals it on exit."""
import re
import time
from contextlib import contextmanager

from hosts.workload import pay
from support.cases import report
from support.checks import eventually, matches

ETCD_QUOTA_BYTES = 10 << 20


def others(cluster, host):
    return [other for other in cluster.hosts.values() if other is not host]


@contextmanager
def kill_host(cluster, host):
    host.kill()
    yield
    host.start()


@contextmanager
def freeze_host(cluster, host):
    host.daemon.freeze()
    yield
    host.daemon.thaw()


@contextmanager
def kill_all_hosts(cluster, host):
    second, third = others(cluster, host)
    with kill_host(cluster, host), kill_host(cluster, second), kill_host(cluster, third):
        yield


@contextmanager
def kill_host_and_etcd(cluster, host):
    with kill_host(cluster, host):
        host.etcd.kill()
        yield
        host.start_etcd()


@contextmanager
def lose_etcd_majority(cluster, host):
    killed, frozen = others(cluster, host)
    killed.etcd.kill()
    frozen.etcd.freeze()
    yield
    killed.start_etcd()
    frozen.etcd.thaw()


def limit_etcd(cluster):
    """Call this before the cluster starts, so that fill_etcd has little to write."""
    for host in cluster.hosts.values():
        path = host.folder / "etcd.yaml"
        path.write_text(re.sub("(auto-compaction-retention:).*", r"\1 5s", path.read_text()) + f"quota-backend-bytes: {ETCD_QUOTA_BYTES}\n")


@contextmanager
def fill_etcd(cluster, host):
    def recovered():
        deleted = host.etcdctl("del", "--prefix", "filler")
        assert deleted.exit_code == 0, deleted
        host.etcdctl("compact", "--physical", deleted.json["header"]["revision"])
        host.etcdctl("defrag", "--cluster")
        host.etcdctl("alarm", "disarm")
        return all(member.etcdctl("put", "filler", "x").exit_code == 0 for member in cluster.hosts.values())

    eventually(lambda: matches("space exceeded", host.etcdctl("put", f"filler-{time.time_ns()}", stdin="x" * 1_400_000)))
    yield
    eventually(recovered)


@contextmanager
def dropped(cluster, links, **options):
    for sender, receiver in links:
        cluster.network.drop(sender, receiver, **options)
    yield
    cluster.network.heal()


def isolate_host(cluster, host):
    """Clients still reach the host, so two gateways may both act as the primary."""
    return dropped(cluster, [link for other in others(cluster, host) for link in ((host, other), (other, host))])


def cut_one_link(cluster, host):
    first, second = others(cluster, host)
    return dropped(cluster, [(first, second), (second, first)])


def block_incoming_connections(cluster, host):
    return dropped(cluster, [(other, host) for other in others(cluster, host)], ports=f"{host.port}-{host.port + 9}")


def cut_from_etcd(cluster, host):
    """The host's coordinator is fenced while it still reaches its branches."""
    return dropped(cluster, [(host, member) for member in cluster.hosts.values()], ports=host.port + 2)


@contextmanager
def move_to_standby(cluster, host):
    """Acts as a cluster manager. It fences the machine, and starts the host's folder and address on a new one, without any option."""
    cluster.network.disconnect(host.index)
    for process in filter(None, (host.daemon, host.etcd)):
        process.kill()
    yield
    machine = cluster.network.move_to_new_machine(host.index)
    host.launcher, began = cluster.network.launcher(host.index), time.monotonic()
    if host.etcd:
        host.start_etcd()
    host.start(environment={"XDG_STATE_HOME": str(cluster.directory / machine)})
    pay(cluster.gateways[0].client, f"moved-{machine}", host.nodes[-1] * 2)
    report(f"{host.nodes[-1]} committed {time.monotonic() - began:.1f} s after the start on {machine}")
    eventually(lambda: matches(f"Host {host.name} runs on the machine {machine}", cluster.ctl("status", as_json=False)))


def available(etcd, namespaces):
    faults = [kill_host, freeze_host, kill_all_hosts]
    if etcd:
        faults += [kill_host_and_etcd, lose_etcd_majority, fill_etcd]
    if namespaces:
        faults += [isolate_host, cut_one_link, block_incoming_connections, move_to_standby]
    if etcd and namespaces:
        faults += [cut_from_etcd]
    return {fault.__name__: fault for fault in faults}
