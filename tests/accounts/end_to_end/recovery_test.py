# SPDX-License-Identifier: GPL-3.0-or-later
"""Faulty services, branches that people finish, lost data, copies of a cluster, and several hosts."""
import datetime
import shutil
import sys
import threading
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from accounts.end_to_end.stores import accounts_options, decoded
from atomicity import violations
from deployment import run_cases
from hosts.harness import Cluster
from hosts.node_log import read_log
from hosts.workload import DAEMON_OPTIONS, pay
from support.api import events, operator
from support.checks import equal, eventually, matches
from support.clock import fake_clock
from support.failures import STORE_ERROR, TRANSIENT
from support.requirements import require


def logged(daemon, pattern):
    eventually(lambda: matches(pattern, daemon.output()))


def branch(site, transfer, node):
    return next(branch for branch in site.payment(transfer).branches if branch.node == node)


def hanging_service_costs_only_its_own_payments(site):
    def hang(_request, context):
        ended = threading.Event()
        if context.add_callback(ended.set):
            ended.wait()
        return b""
    proxy = site.stores["D"].proxy
    site.pay()
    proxy.replies = dict.fromkeys(("Prepare", "Commit", "Abort", "Recover"), hang)
    for _ in range(5):
        site.transfer("AD").submit(site, wait=operator.WAIT_NONE)
        site.pay("ABC")
    equal(site.transfer().submit(site, 120).outcome, "abort")
    logged(site.process, "node D: the external accounts are unavailable")
    site.pay("ABC")
    proxy.replies = {}
    logged(site.process, "node D: the external accounts are available again")
    site.check()


def nonsense_costs_only_its_own_payments(site):
    service = site.stores["D"]
    for nonsense in (b"", b"\xff\xff\xff", b"\x08\x63"):
        site.pay()
        service.proxy.replies = {"Prepare": lambda request, _: service.call("Prepare", request) and nonsense}
        equal(site.transfer().submit(site, 120).outcome, "abort")
        service.proxy.replies = {"Commit": lambda *_: nonsense}
        transfer = site.transfer()
        eventually(lambda: equal(transfer.submit(site).outcome, "commit"), retrying=[TRANSIENT, STORE_ERROR])
        service.proxy.set(None)
        eventually(lambda: "Commit" in service.proxy.statements)
        site.pay("ABC")
        assert service.prepared() and not site.payment(transfer).ended
        service.proxy.replies = {}
        site.check()


def branch_finished_by_hand_is_heuristic(site):
    transfer = site.hold("hold COMMIT always")
    site.do("node", "crash", "C")  # MariaDB ties a branch to its connection.
    site.stores["C"].kill()
    site.stores["C"].start()
    for store in site.stores["B"], site.stores["C"]:
        store.sql(f"{store.statements['Abort']} '{decoded(store.prepared()[0])}'")
    site.stores["D"].sql("UPDATE branches SET state = 'aborted' WHERE state = 'prepared'")
    site.do("node", "restart", "C")
    site.do("fault", "clear")
    for node in "BCD":
        eventually(lambda: branch(site, transfer, node).damage)
        equal(branch(site, transfer, node).heuristic, events.HEURISTIC_ROLLBACK)
    eventually(lambda: equal(site.verify()["forced_minor"], min(transfer.legs.values())))
    for node in "BD":
        site.do("tx", "compensate", transfer.key, "--branch", node, "--reason", "test")
    eventually(lambda: equal(site.verify()["forced_minor"], -max(transfer.legs.values())))
    site.do("tx", "forget", transfer.key, "--branch", "C", "--reason", "corrected in the database")
    eventually(site.idle)


def forced_outcomes_reach_the_accounts(site):
    transfer = site.hold("hold YES from A always")
    site.do("node", "crash", "T")
    before = {node: sum(store.changes().values()) for node, store in site.stores.items()}
    share = max(transfer.legs.values())
    for node, outcome, change in (("B", "--commit", share), ("C", "--rollback", 0), ("D", "--commit", share)):
        site.run("tx", "resolve", transfer.key, outcome, "--branch", node, "--reason", "T is lost")
        eventually(lambda: equal((site.stores[node].prepared(), sum(site.stores[node].changes().values())), ([], before[node] + change)))
    site.do("fault", "clear")
    site.do("node", "restart", "T")
    eventually(lambda: equal([branch(site, transfer, node).damage for node in "BCD"], [True, False, True]))
    eventually(lambda: equal(site.verify()["forced_minor"], 2 * share))


def lost_commit_is_repeated(site):
    service, transfer = site.stores["D"], site.pay()
    site.check()
    site.pay()  # This raises the low-water mark, so only the log on disk remembers the first payment.
    site.check()
    site.kill()
    (_, account), amount = list(transfer.legs.items())[-1]
    service.sql(f"UPDATE branches SET state = 'prepared' WHERE rowid = (SELECT max(rowid) FROM branches WHERE reference = '{transfer.key}')",
                f"UPDATE accounts SET balance = balance - {amount} WHERE name = '{account}'")
    assert site.violations()
    site.start()
    site.check()
    logged(site.process, "node D: the external accounts have lost the commit")


def lost_log_is_repaired(site):
    for rule in ("hold COMMIT always", "hold YES from A always"):
        transfer = site.hold(rule)
        if "COMMIT" in rule:
            eventually(lambda: site.payment(transfer).decision_durable)
        site.kill()
        for name in ("B.db", "B.db-wal"):
            (site.data / name).unlink(missing_ok=True)
        site.stores["B"].kill()  # The repair has to wait for it.
        site.start("--accept-loss", "B", "--reason", "the disk failed")
        site.pay("ACD")
        site.stores["B"].start()
        logged(site.process, r"resolved \d payments? again")
        if "YES" in rule:  # No log proves a commit, and B cannot presume an abort, so the operator ends this branch.
            eventually(lambda: equal([kind for kind, _ in site.violations()], ["left prepared"]) and site.idle())
            site.stores["B"].sql(f"ROLLBACK PREPARED '{site.stores['B'].prepared()[0]}'")
        site.check()
        site.verify()


def copies_leave_the_accounts_alone(site):
    site.pay()
    site.check()
    site.do("backup", "backup")
    site.do("restore", "backup", "--data", "restored")
    site.stop()
    shutil.copytree(site.data, site.directory / "copied", ignore=shutil.ignore_patterns("*.sock"))
    known = len(site.transfers)
    site.start()
    site.hold("hold COMMIT always")
    for name in ("restored", "copied"):
        for options, reason in (([], "not attached"), (["--attach-accounts"], r"by hand \(1 left"), ([], "not attached")):
            copy = site.launch(*options, data=site.directory / name, name="copy")
            for node in "BCD":
                logged(copy, f"node {node}: .* is a copy.*{reason}")
            equal(copy.stop(), 0)
    site.do("fault", "clear")
    site.check()

    # The copy replaces the original. It must not reuse the XIDs that the accounts already know.
    site.stop()
    site.data = site.directory / "copied"
    site.start("--attach-accounts")
    for node in "BCD":
        logged(site.process, f"node {node}: .* that this copy of the cluster does not know")
        site.do("participant", "accept", node, "--yes", "--reason", "reconciled")
    used = {answer.xid.rpartition(".")[0] for transfer in site.transfers[known:] for answer in transfer.answers}
    incarnation = site.pay().answers[-1].xid.rpartition(".")[0]
    assert incarnation not in used and int(incarnation[2:]) > 1000, incarnation
    site.kill()
    site.start()
    site.pay()


def a_restored_payment_that_a_store_may_have_booked_is_accepted_alone(site):
    """The original pays one scheduled payment after the backup. The other one is still due when the copy takes over."""
    def start_after(days, *options):
        site.kill()  # An orderly stop waits for a timer of gRPC, which does not fire under libfaketime.
        site.environment |= fake_clock(days * 86400)
        site.start(*options)

    def open_items():
        return sorted(item["id"] for item in site.run("--json", "recovery", "show").json["items"])

    def received(minor):
        eventually(lambda: equal(site.stores["B"].changes(), {("B", "B-000001"): minor}))
    for key, days in ("paid", 2), ("due", 5):
        day = datetime.datetime.now(datetime.timezone.utc).date() + datetime.timedelta(days)
        site.do("submit", "--key", key, "--from", "A-000001", "--to", "B-000001", "--to-node", "B", "--amount", days, "--execution-date", day)
    site.do("backup", "backup")
    site.do("restore", "backup", "--data", "restored")
    start_after(2)
    received(200)
    site.data = site.directory / "restored"
    start_after(5, "--attach-accounts")
    logged(site.process, "node B: .* that this copy of the cluster does not know")
    site.do("participant", "accept", "B", "--yes", "--reason", "reconciled")
    site.do("recovery", "accept", "--reason", "nothing was cancelled")
    equal(open_items(), ["payment:due", "payment:paid"])
    site.do("recovery", "accept", "payment:due", "--reason", "B has not booked it")
    received(700)
    site.do("scheduled", "cancel", "paid", "--reason", "B has booked it")
    equal(open_items(), [])
    received(700)


def several_hosts(site):
    site.stop()
    with Cluster(site.programs, init_options=accounts_options(site.stores), daemon_options=DAEMON_OPTIONS) as cluster:
        cluster.start()
        transfers = [pay(cluster.primary().client, "first", "ABCD")]
        cluster.retry("fault", "add", "hold COMMIT to C always")
        transfers.append(pay(cluster.primary().client, "second", "CBDA"))
        cluster.hosts["h3"].kill()
        cluster.hosts["h3"].start()
        cluster.wait_until_healthy()
        cluster.retry("fault", "clear")
        transfers.append(pay(cluster.standby().client, "third", "DCBA"))

        def logs():
            return {node: read_log(host.data / f"{node}.db") for host in cluster.hosts.values() for node in host.nodes}
        eventually(lambda: equal(list(violations(logs(), site.stores, transfers)), []))
        cluster.retry("log", "verify")


if __name__ == "__main__":
    require("etcd", "etcdctl")
    run_cases(__doc__, [hanging_service_costs_only_its_own_payments, nonsense_costs_only_its_own_payments, branch_finished_by_hand_is_heuristic,
                        forced_outcomes_reach_the_accounts, lost_commit_is_repeated, copies_leave_the_accounts_alone, several_hosts,
                        a_restored_payment_that_a_store_may_have_booked_is_accepted_alone, lost_log_is_repaired])
