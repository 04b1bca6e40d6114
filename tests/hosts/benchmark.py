# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the same payment by turns in one process, on three hosts, on three hosts with etcd, and on three PostgreSQL servers.

It prints the figures, and fails only if a payment fails or the balances are wrong. The systems that await their turn are idle.
"""
import os
import re
import subprocess
import sys
import time
from collections import Counter
from contextlib import ExitStack, suppress
from pathlib import Path
from statistics import median

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import Cluster
from hosts.workload import BANKS, OPENING_MINOR, Workload, xid_text
from support.cases import argument_parser, report
from support.checks import eventually
from support.daemon import Daemon

CLIENTS = 32
WARM_UP_S = 1  # as in bench_load
TICKS_PER_S = os.sysconf("SC_CLK_TCK")


def processor_time(folder):
    """Returns the name and the seconds of a process or thread in /proc, and the seconds of its children that have ended."""
    name, _, rest = (folder / "stat").read_text().partition("(")[2].rpartition(")")
    user, system, child_user, child_system = map(int, rest.split()[11:15])
    return name, (user + system) / TICKS_PER_S, (child_user + child_system) / TICKS_PER_S


def children(pid):
    return subprocess.run(["ps", "-o", "pid=", "--ppid", str(pid)], capture_output=True, text=True, check=False).stdout.split()


class System:
    """A system under test with its clients."""

    def __init__(self, name, clients, processes):
        self.name, self.clients = name, clients
        self.processes = processes | {"clients": clients.pid}
        self.results, self.payments, self.seconds = [], 0, Counter()

    def sample(self):
        """Returns the processor time by process and thread name. The name of a process's total is empty."""
        seconds = Counter()
        for label, pid in self.processes.items():
            for member in [pid, *(children(pid) if label != "clients" else [])]:
                with suppress(FileNotFoundError, ProcessLookupError):
                    seconds[label, ""] += sum(processor_time(Path(f"/proc/{member}"))[1:])
            for thread in Path(f"/proc/{pid}/task").iterdir():
                with suppress(FileNotFoundError, ProcessLookupError):
                    name, own, _ = processor_time(thread)
                    seconds[label, re.sub(r"\d+$", "", name)] += own
        return seconds

    def run(self, seconds):
        print(seconds, file=self.clients.child.stdin, flush=True)
        line = self.clients.child.stdout.readline()
        assert line, f"{self.name}: {self.clients.output()}"
        return tuple(map(float, line.split()))

    def measure(self, seconds):
        before = self.sample()
        self.results.append(self.run(seconds))
        self.seconds += self.sample() - before
        self.payments += self.results[-1][0] * (seconds + WARM_UP_S)
        report(f"{self.name}: {self.results[-1][0]:.0f} payments/s")

    def wait_until_idle(self):
        """A daemon starts to update its read model some seconds after a peak, which must not slow down the next system."""
        used, started = 0, time.monotonic()
        while (used > 0.5 or time.monotonic() < started + 7) and time.monotonic() < started + 20:
            before = self.sample()
            time.sleep(1)
            used = sum(seconds for (_, thread), seconds in (self.sample() - before).items() if not thread)
            self.seconds["afterwards", ""] += used

    def print_summary(self):
        rate, p50_us, p99_us = map(median, zip(*self.results))
        print(f"\n{self.name}: {rate:.0f} payments/s, p50 {p50_us / 1000:.1f} ms, p99 {p99_us / 1000:.1f} ms. Processor time per payment:")
        each = {key: seconds * 1e6 / self.payments for key, seconds in self.seconds.most_common()}
        for label in [*self.processes, "afterwards"]:
            threads = [f"{thread} {us:.0f}" for (owner, thread), us in each.items() if owner == label and thread and us >= 2]
            print(f"  {label:12} {each.get((label, ''), 0):5.0f} µs  {', '.join(threads) if len(threads) > 1 else ''}")


def check_balances(client, accounts):
    rows = client.rows("ListAccounts", "accounts", limit=20000)
    assert sum(row.posted_minor for row in rows) == len(BANKS) * accounts * OPENING_MINOR, "the balances do not add up"
    assert not any(row.held_minor for row in rows), "money is still on hold"
    return True


def measure_failover(cluster, seed):
    """Kills h3 under load. Returns how many of T3's payments the surviving banks ended without it, and the time until the last."""
    victim, client = cluster.hosts["h3"], cluster.primary().client
    cluster.activate("T3")
    with Workload([client], seed, CLIENTS, pause_s=0) as workload:
        workload.wait_for_progress(100)
        killed_ns = time.time_ns()
        victim.kill()

    def delays():
        assert not client.hosts()[victim.name].reachable
        rows = client.rows("ListTransactions", "transactions", filter=f"load-{seed}-")
        branches = [(xid_text(row.xid), branch) for row in rows for branch in row.branches
                    if row.xid.coordinator in victim.nodes and branch.node not in victim.nodes and branch.prepared_hlc]
        assert branches and all(branch.decided_hlc for _, branch in branches)
        return [(xid, (branch.decided_hlc - killed_ns) / 1e9) for xid, branch in branches]

    late = [(xid, delay) for xid, delay in eventually(delays) if delay > 0.5]
    victim.start()
    cluster.wait_until_healthy()
    return len(dict(late)), max((delay for _, delay in late), default=0)


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=3)
    parser.add_argument("--accounts", type=int, default=100_000)
    parser.add_argument("--gateways", type=int, default=1)
    arguments = parser.parse_args()
    options = "--bench-accounts", arguments.accounts, "--no-demo-accounts"

    with ExitStack() as stack:
        plain, with_etcd = (stack.enter_context(Cluster(arguments.bin, etcd, ("--gateways", arguments.gateways), options)) for etcd in (False, True))

        def start_clients(*target):
            clients = plain.spawn("clients", [arguments.bin / "bench_load", CLIENTS, arguments.accounts, *target],
                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
            stack.callback(clients.child.communicate)  # At the end of its input, it stops its servers.
            return clients

        postgres = System("three PostgreSQL servers", start_clients(plain.directory / "decisions"), {})
        postgres.run(0.1)
        postgres.processes |= {f"postgres {number}": pid for number, pid in enumerate(children(postgres.clients.pid), 1)}
        daemon = stack.enter_context(Daemon(arguments.bin, *options))
        ready = daemon.ready
        systems = [System("one process, 2pc-pa", start_clients(ready["address"], ready["token_file"], ""), {"indoubtd": daemon.process.pid})]
        for name, cluster in ("three hosts, 2pc-pa", plain), ("three hosts, etcd-2pc", with_etcd):
            cluster.start()
            processes = {host.name: host.daemon.pid for host in cluster.hosts.values()}
            processes |= {f"etcd {host.name}": host.etcd.pid for host in cluster.hosts.values() if host.etcd}
            systems.append(System(name, start_clients(cluster.primary().gateway_address, cluster.token_file, cluster.file), processes))
        systems[-1].wait_until_idle()
        systems[-1].seconds.clear()

        for _ in range(arguments.rounds):
            for system in systems:
                system.measure(arguments.seconds)
                system.wait_until_idle()
            postgres.measure(arguments.seconds)
        for system in *systems, postgres:
            system.print_summary()

        failover = next(filter(all, (measure_failover(with_etcd, seed) for seed in range(10))))
        print("\nThe {} payments that a killed coordinator left in doubt ended after at most {:.1f} s.".format(*failover))
        for client in daemon.client, plain.primary().client, with_etcd.primary().client:
            eventually(lambda: check_balances(client, arguments.accounts))


if __name__ == "__main__":
    main()
