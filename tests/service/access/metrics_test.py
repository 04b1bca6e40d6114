# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the metrics with the test's own sums, its clock, du and statvfs, and runs the manual's configuration on a real Prometheus."""
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import DaemonWithUsers, add_cluster_user
from hosts.harness import running_cluster
from hosts.workload import Transfer
from support.cases import run_parts
from support.checks import equal, eventually
from support.failures import TRANSIENT
from support.prometheus import MANUAL, Prometheus, address_of, get
from support.requirements import require

AGE = "indoubt_oldest_open_payment_age_seconds"


def scrape(ready, token):
    return get(address_of(ready), "/metrics", {"Authorization": f"Bearer {token}"})


def samples(ready, token):
    status, page = scrape(ready, token)
    equal(status, 200)
    return dict(line.rsplit(" ", 1) for line in page.splitlines() if not line.startswith("#"))


def holds(values):
    """The text of each value that is not zero, by node and currency."""
    return {" ".join(re.findall('"(.*?)"', name)): value for name, value in values.items()
            if name.startswith("indoubt_money_on_hold_minor_units{") and value != "0"}


def check_age(read, earliest_start, latest_start):
    """The events that the daemon has seen may lag behind the clock, but are never ahead of it."""
    at_least = time.time() - latest_start
    eventually(lambda: float(read()[AGE]) > at_least)
    assert float(read()[AGE]) <= time.time() - earliest_start + 0.01


def check_disk(read, directory):
    def matches_du():
        used = int(subprocess.run(["du", "-sB1", directory], capture_output=True, check=False).stdout.split()[0])
        return equal(int(read()["indoubt_data_directory_bytes"]), used - directory.stat().st_blocks * 512)

    def matches_statvfs():
        values, disk = read(), os.statvfs(directory)
        expected = {"indoubt_disk_size_bytes": disk.f_blocks, "indoubt_disk_available_bytes": disk.f_bavail}
        return all(abs(int(values[name]) - blocks * disk.f_frsize) < 2**24 for name, blocks in expected.items())  # Others write to the disk too.

    (directory / "nested").mkdir()
    (directory / "nested/file").write_bytes(os.urandom(300_000))
    (directory / "nested/loop").symlink_to(directory)
    eventually(matches_du)
    eventually(matches_statvfs)


def leave_in_doubt(daemon, number, node, amount, currency):
    """The payer's node votes YES, but does not receive the decision."""
    daemon.ctl(f"account open FROM-{number} --node {node} --currency {currency} --balance {amount}")
    daemon.ctl(f"account open TO-{number} --node C --currency {currency}")
    daemon.ctl(f"submit --from FROM-{number} --to TO-{number} --currency {currency} --amount {amount}")


def drop_decisions(daemon):
    for node in "AB":
        daemon.ctl(f"fault add drop COMMIT from T to {node} always")


def the_values_match_and_unknown_is_not_zero(daemon):
    token = daemon.add_user("look")

    def read():
        return samples(daemon.ready, token)

    eventually(lambda: equal((read()[AGE], holds(read())), ("0", {})))
    equal(read()['indoubt_money_on_hold_minor_units{node="A",currency="EUR"}'], "0")
    check_disk(read, daemon.directory / "data")
    daemon.ctl("node crash B")
    equal((read()[AGE], holds(read())["B EUR"]), ("NaN", "NaN"))
    daemon.ctl("node restart B")

    drop_decisions(daemon)
    earliest = time.time()
    leave_in_doubt(daemon, 0, "A", "0.10", "EUR")
    latest = time.time()
    for number, payment in enumerate([("A", "999999999.21", "EUR"), ("A", "500", "JPY"), ("B", "1.234", "KWD"), ("B", "7.00", "EUR")], 1):
        leave_in_doubt(daemon, number, *payment)
    expected = {"A EUR": "99999999931", "A JPY": "500", "B KWD": "1234", "B EUR": "700"}
    eventually(lambda: equal(holds(read()), expected))
    check_age(read, earliest, latest)

    def is_older_than_the_others():
        at_least = time.time() - latest
        return float(read()[AGE]) >= at_least - 0.01

    eventually(is_older_than_the_others)
    daemon.ctl("node crash T")
    equal(holds(read()), expected)
    daemon.ctl("node crash B")
    equal([holds(read())[key] for key in expected], ["99999999931", "500", "NaN", "NaN"])
    check_age(read, earliest, latest)
    page = scrape(daemon.ready, token)[1]
    subprocess.run(["promtool", "check", "metrics"], input=page, text=True, check=True)
    equal([name for name in re.findall(r"# TYPE (\w+)", page) if f"`{name}`" not in MANUAL], [])

    daemon.ctl("node restart B")
    eventually(lambda: equal(holds(read()), expected))
    daemon.restart()
    eventually(lambda: equal((read()[AGE], holds(read())), ("0", {})))


def the_token_lasts_until_it_is_revoked(daemon):
    def statuses(*tokens):
        return [scrape(daemon.ready, token)[0] for token in tokens]

    token, first_owner = daemon.add_user("look"), daemon.owner_token
    daemon.restart()
    equal(statuses(token, daemon.owner_token, first_owner, "", token[:-1]), [200, 200, 401, 401, 401])
    daemon.ctl("backup saved")
    daemon.ctl("restore saved --data restored")
    daemon.restart(data="restored")
    equal(statuses(token), [200])
    daemon.ctl("user rotate-token look --token-file next.token")
    rotated = (daemon.directory / "next.token").read_text().strip()
    equal(statuses(token, rotated), [401, 200])
    daemon.ctl("user remove look")
    equal(statuses(rotated), [401])


def prometheus_scrapes_across_a_restart(daemon):
    target = address_of(daemon.ready)
    daemon.ctl(re.search("indoubtctl (user add prometheus .*)", MANUAL)[1])
    query = Prometheus(daemon, target).query
    euros = 'sum(indoubt_money_on_hold_minor_units{currency="EUR"})'
    eventually(lambda: equal(query(euros), ["0"]))
    daemon.serve_metrics_at(target)
    daemon.restart()
    drop_decisions(daemon)
    leave_in_doubt(daemon, 0, "A", "999999999.21", "EUR")
    eventually(lambda: equal(query(euros), ["99999999921"]))
    daemon.ctl("node crash B")
    eventually(lambda: equal(query(euros), ["NaN"]))
    eventually(lambda: query('ALERTS{alertname="IndoubtNodeDown",node="B"}'))
    eventually(lambda: query('ALERTS{alertname="IndoubtPaymentStuck"}'))
    eventually(lambda: query("indoubt_disk_available_bytes / indoubt_disk_size_bytes <= 1"))


def every_gateway_accepts_the_token_and_measures_its_host(cluster):
    token = add_cluster_user(cluster, "look")
    readers = {}
    for gateway in cluster.gateways:
        gateway.stop()
        ready = json.loads(gateway.launch("--metrics", "127.0.0.1:0").wait_for_line("{"))
        readers[gateway] = lambda ready=ready: samples(ready, token)
        cluster.wait_until_healthy()
    for coordinator in "T", "T2", "T3":
        cluster.retry(*f"fault add drop COMMIT from {coordinator} to A always".split())
    earliest = time.time()
    transfer = Transfer("held", {("A", "A-000001"): -123, ("B", "B-000001"): 123})
    eventually(lambda: equal(transfer.submit(cluster.primary().client).outcome, "commit"), retrying=TRANSIENT)
    latest = time.time()
    for gateway, read in readers.items():
        eventually(lambda: equal(holds(read()), {"A EUR": "123"}))
        check_disk(read, gateway.data)
    lost = next(host for host in cluster.hosts.values() if "B" in host.nodes)
    lost.kill()
    readers.pop(lost, None)
    for read in readers.values():
        eventually(lambda: equal(holds(read()).get("B EUR"), "NaN"))
        check_age(read, earliest, latest)


if __name__ == "__main__":
    require("promtool", "prometheus")
    run_parts(__doc__, daemon=(DaemonWithUsers, [the_values_match_and_unknown_is_not_zero, the_token_lasts_until_it_is_revoked]),
              prometheus=(DaemonWithUsers, [prometheus_scrapes_across_a_restart]),
              hosts=(running_cluster, [every_gateway_accepts_the_token_and_measures_its_host]))
