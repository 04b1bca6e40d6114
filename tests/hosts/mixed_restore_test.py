# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores one of three hosts from the previous backup, after 300 payments under another coordinator, and starts the hosts in every order."""
import itertools
import random
import re
import shutil
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.harness import running_cluster
from hosts.workload import pay
from support.cases import NEW_SEED, argument_parser, report
from support.checks import equal, eventually, matches

# Without the file `restored`, which names a host's backup, only the votes in the other logs reveal the older log.
CASES = list(itertools.product(itertools.permutations(("h1", "h2", "h3")), ("with", "without")))


def transfer(key, amount):
    return "submit", "--key", key, "--from", "savings", "--to", "A-000001", "--amount", amount, "--wait", "applied"


def make_backups(cluster):
    """Only h1, with A and T, and h3, with C, know of the payment between the two backups."""
    cluster.retry("account", "open", "savings", "--node", "C", "--balance", 1000)
    cluster.activate("T2")
    client = cluster.primary().client
    with ThreadPoolExecutor(8) as pool:
        earlier = list(pool.map(lambda number: pay(client, f"earlier-{number}", "BC"), range(300)))
    cluster.activate("T")
    cluster.retry("backup", cluster.directory / "previous")
    last = cluster.retry(*transfer("last", 100)).json["xid"]
    cluster.retry("backup", cluster.directory / "latest")
    report(f"{sum(one.answers[-1].xid.startswith('T2.') for one in earlier)} payments were made by T2, and the last one is {last}.")


def restore(cluster, backup_of_h3):
    for host in cluster.hosts.values():
        host.kill()
        shutil.rmtree(host.data)
    eventually(lambda: cluster.hosts["h1"].etcdctl("del", "--prefix", f"/indoubt/{cluster.identity}/").exit_code == 0)
    for host in cluster.hosts.values():
        cluster.retry("restore", cluster.directory / (backup_of_h3 if host.name == "h3" else "latest"), "--data", host.data, file=host.file)


def start_in_order(cluster, order):
    """Each host starts only after a gateway has reached the earlier ones."""
    started = []
    for name in order:
        started.append(cluster.hosts[name])
        started[-1].start()
        for gateway in (host for host in started if host.gateway and len(started) > 1):
            eventually(lambda: all(gateway.client.hosts()[host.name].reachable for host in started))


def start_result(host, node):
    return eventually(lambda: re.search(f"node {node} (is up|stays down).*\n", host.daemon.output()))[0]


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--orders", type=int, default=len(CASES), help="run only this many cases")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    options = parser.parse_args()
    report(f"seed {options.seed}")
    with running_cluster(options.bin) as cluster:
        older = cluster.hosts["h3"]
        make_backups(cluster)
        for order, marker in random.Random(options.seed).sample(CASES, options.orders):
            report(f"{' '.join(order)}, {marker} the file `restored`")
            restore(cluster, "previous")
            if marker == "without":
                (older.data / "restored").unlink()
            start_in_order(cluster, order)
            matches("stays down: .*(earlier backup|no record of payment)", start_result(older, "C"))
            for host, node in ("h1", "A"), ("h2", "B"):
                matches("is up", start_result(cluster.hosts[host], node))
            assert cluster.ctl("cluster", "check").exit_code != 0
        assert cluster.ctl(*transfer("too-much", 1000)).exit_code != 0

        report("Restoring the same backup on every host.")
        restore(cluster, "previous")
        start_in_order(cluster, cluster.hosts)
        start_result(older, "C")
        findings = cluster.ctl("doctor", older.data, file=older.file).json["findings"]
        commands = [command for finding in findings for remedy in finding["remedies"] if remedy["action"] == "restore" for command in remedy["commands"]]
        for host in cluster.hosts.values():
            host.kill()
        equal(cluster.run(["sh", "-c", next(command for command in commands if command.startswith("etcdctl"))]).exit_code, 0)
        assert "kvs" not in older.etcdctl("get", "--prefix", "/indoubt/").json
        restore(cluster, "latest")
        start_in_order(cluster, cluster.hosts)
        cluster.wait_until_healthy()
        cluster.retry(*transfer("the-rest", 900))
        eventually(lambda: equal(cluster.primary().client.balances()["C", "savings"], 0))
    report("All cases have passed.")


if __name__ == "__main__":
    main()
