# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes payments on three hosts while faults are injected, heals the cluster, and checks the history against the logs.

The seed determines the payments and the faults, but not how they interleave.
"""
import random
import shlex
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts import faults
from hosts.checker import Books, verify
from hosts.harness import Cluster
from hosts.mutations import check_the_checker
from hosts.network import Loopback, Namespaces
from hosts.workload import DAEMON_OPTIONS, Workload
from support.cases import NEW_SEED, argument_parser, report

# The first outage goes unnoticed, the second makes a host unreachable, and the others outlast its lease.
DURATIONS_S = 0.5, 4, 8, 12


def inject(cluster, workload, chosen, rng, seconds):
    """Injects every fault once for longer than a lease, and then random ones until the time is over."""
    deadline = time.monotonic() + seconds
    pending = rng.sample(chosen, len(chosen))
    while pending or time.monotonic() < deadline:
        fault, duration = (pending.pop(), 8) if pending else (rng.choice(chosen), rng.choice(DURATIONS_S))
        host = cluster.primary() if rng.random() < 0.5 else rng.choice(list(cluster.hosts.values()))
        report(f"{fault.__name__} at {host.name} for {duration} s")
        with fault(cluster, host):
            time.sleep(duration)
        # Some faults hit a cluster that is still recovering.
        if pending or rng.random() < 0.7:
            workload.wait_for_progress()
        for host in cluster.hosts.values():
            assert host.running(), f"{host.name} has ended with {host.daemon.wait()}"


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--protocol", default="etcd-2pc")
    parser.add_argument("--no-etcd", dest="etcd", action="store_false")
    parser.add_argument("--loopback", action="store_true", help="run without network namespaces, and therefore without partitions")
    parser.add_argument("--faults", nargs="+", choices=faults.available(True, True), help="the default is every fault that applies")
    parser.add_argument("--seconds", type=float, default=220)
    parser.add_argument("--clients", type=int, default=16)
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    arguments = parser.parse_args()
    network = Loopback() if arguments.loopback else Namespaces()
    available = faults.available(arguments.etcd, not arguments.loopback)
    chosen = [available[name] for name in arguments.faults or available]
    report(f"To repeat this run: {shlex.join([sys.executable, *sys.argv])} --seed {arguments.seed}")

    options = "--protocol", arguments.protocol, "--prepare-timeout-ms", 3000
    with Cluster(arguments.bin, arguments.etcd, options, DAEMON_OPTIONS, network) as cluster:
        if arguments.etcd:
            faults.limit_etcd(cluster)
        cluster.start()
        with Workload([host.client for host in cluster.gateways], arguments.seed, arguments.clients) as workload:
            workload.wait_for_progress()
            inject(cluster, workload, chosen, random.Random(arguments.seed), arguments.seconds)
            cluster.wait_until_healthy()
            workload.wait_for_progress()
        report(workload.summary())
        logs, gateways = verify(cluster, workload.history)
        books = Books(logs)
        unknown = books.posted.keys() - {transfer.key for transfer in workload.history}
        assert all(key.startswith("moved-") for key in unknown), "a payment was made that no client submitted"
        assert min(books.balances.values()) >= 0, "an account is overdrawn"
        for host in cluster.hosts.values():
            host.stop()
        check_the_checker(workload.history, logs, gateways)
        report(f"No violations in {len(books.committed)} committed payments and {sum(map(len, logs.values()))} records.")


if __name__ == "__main__":
    main()
