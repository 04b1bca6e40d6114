# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves a cluster from one process to three hosts with `cluster init --from`."""
import itertools
import shutil
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from hosts.checker import verify
from hosts.harness import Cluster
from hosts.schedule_test import AT_NOON, TODAY, states
from hosts.workload import DAEMON_OPTIONS, pay
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.daemon import Daemon
from support.failures import ATTEMPT_RUNNING, TRANSIENT, UNAVAILABLE
from support.requirements import require

HOSTS = "--host", "h1=10.0.0.1", "--host", "h2=10.0.0.2", "--host", "h3=10.0.0.3"


def start_error(daemon):
    return daemon.execute([daemon.daemon_program, "--data", daemon.data]).text


def everything_moves(daemon, *options, rows=300):
    paid = [pay(daemon.client, f"before-{number}", "BC") for number in range(3)]
    daemon.ctl("user", "add", "Ana", "--permissions", "act", "--token-file", "ana.token")
    daemon.ctl("subscription", "add", "books")
    daemon.ctl("account", "open", "TENANT", "--node", "B")
    rent = "--from", "TENANT", "--to", "C-000020", "--amount", 10, "--every", "month", "--execution-date", TODAY
    for key in "rent", "cancelled", "cancelled-later":
        daemon.ctl("submit", "--key", key, *rent, "--protocol", "3pc-quorum")
    eventually(lambda: daemon.json("scheduled", "cancel", "cancelled", "--reason", "moved out"), retrying=[UNAVAILABLE, ATTEMPT_RUNNING])
    lines = (f"row-{row},B-000001,C-000001,{row + 1}.00,EUR,2099-01-01\n" for row in range(rows))
    (daemon.directory / "later.csv").write_text("end_to_end_id,debtor_account,creditor_account,amount,currency,execution_date\n" + "".join(lines))
    daemon.ctl("import", "later.csv")
    schedule = {row["key"]: row["state"] for row in daemon.json("scheduled", "list", "--limit", 10000)["parked"]}
    equal(len(schedule), rows + 3)
    daemon.ctl("fault", "add", "crash after force COMMIT at T")
    daemon.ctl("submit", "--key", "in-doubt", "--from", "B-000019", "--to", "C-000019", "--amount", 5, codes=(1,))
    balances = daemon.client.balances()
    balances["B", "B-000019"] -= 500
    balances["C", "C-000019"] += 500
    matches("stop it first", daemon.error("cluster", "init", "pay", *HOSTS, "--from", daemon.data))
    daemon.kill()

    with Cluster(daemon.programs, init_options=("--from", daemon.data, *options)) as cluster:
        matches("has moved to several hosts", start_error(daemon))
        matches("has already moved", daemon.error("cluster", "init", "pay", *HOSTS, "--from", daemon.data))
        cluster.start()
        eventually(lambda: equal(cluster.primary().client.balances(), balances))
        eventually(lambda: equal(states(cluster), schedule))
        last = max(key for key in schedule if "rent" not in key and "cancelled" not in key)
        cluster.retry("scheduled", "cancel", last, "--reason", "a test")
        verify(cluster, paid)
        assert cluster.retry("log", "verify").json["whole"]
        assert "paused" not in cluster.retry("subscription", "list", as_json=False).output

        # The old coordinator's host dies. Only the banks can now recognise the old keys, and only the replicas have the schedule.
        cluster.hosts["h1"].kill()
        client, ana = cluster.primary().client, {"token": daemon.directory / "ana.token"}
        for transfer in paid:
            eventually(lambda: equal(transfer.submit(client).xid, transfer.answers[0].xid), retrying=TRANSIENT)
        matches("before-0", cluster.retry("tx", "list", "--filter", "ref:before-0", **ana))
        cluster.retry("scheduled", "cancel", "cancelled-later", "--reason", "moved out", retrying=ATTEMPT_RUNNING, **ana)
        cluster.retry("submit", "--key", "wages", "--from", "C-000020", "--to", "TENANT", "--amount", 100, **ana)
        eventually(lambda: equal(client.balances()["B", "TENANT"], 9000))
        expected = schedule | {"rent": "started", f"rent/from-{TODAY}/no-2": "waiting", "cancelled-later": "withdrawn", last: "withdrawn"}
        eventually(lambda: equal(states(cluster), expected))

        # The old coordinator returns without its disk. That must not end the payments that it has scheduled.
        first, second = cluster.hosts["h1"], cluster.hosts["h2"]
        second.stop()
        shutil.rmtree(first.data)
        first.data.mkdir(mode=0o700)
        for path in second.mirror_files(first.nodes):
            shutil.copy(path, first.data)
        second.start()
        first.start_accepting_loss()
        cluster.wait_until_healthy()
        second.stop()
        second.start()
        for gateway in cluster.gateways:
            listed = lambda: cluster.retry("payment", "list", "--filter", "state:scheduled", via=gateway.name).json["matched"]
            eventually(lambda: equal(listed(), list(expected.values()).count("waiting")))
            assert "may be missing" not in cluster.retry("scheduled", "list", via=gateway.name, as_json=False).text
        eventually(lambda: equal(states(cluster), expected))
        verify(cluster, paid)
        equal(cluster.primary().client.balances()["B", "TENANT"], 9000)


def everything_moves_to_raft(daemon):
    everything_moves(daemon, "--protocol", "raft-2pc", rows=3000)


def a_single_raft_replica_gets_no_others(daemon):
    daemon.stop()
    daemon.data = daemon.directory / "raft"
    daemon.start("--protocol", "raft-2pc", "--faults", 0)
    daemon.stop()
    matches("must keep its number of coordinators", daemon.error("cluster", "init", "pay", *HOSTS, "--from", daemon.data))
    equal(list(daemon.directory.glob("pay*")), [])
    daemon.start()


def the_move_may_be_killed_at_every_step(daemon):
    require("strace")
    paid = pay(daemon.client, "before")
    daemon.stop()
    original, target = daemon.data, daemon.directory / "pay"
    for number in itertools.count(1):
        shutil.rmtree(target, ignore_errors=True)
        daemon.data = shutil.copytree(original, daemon.directory / f"data-{number}", ignore=shutil.ignore_patterns("run"))
        command = "cluster", "init", target, *HOSTS, "--etcd", "--from", daemon.data
        killed = daemon.execute(["strace", "-f", "-o", "/dev/null", "-e", f"inject=/^rename:signal=KILL:when={number}", daemon.ctl_program, *command]).exit_code != 0
        if target.exists():
            matches("has moved to several hosts", start_error(daemon))
        else:
            daemon.start()
            equal(paid.submit(daemon.client).xid, paid.answers[0].xid)
            daemon.stop()
        daemon.ctl(*command)
        matches("has moved to several hosts", start_error(daemon))
        equal(sorted(path.name for path in target.glob("h?/data/*.db")), ["A.db", "B.db", "C.db", "T.db"])
        equal(list(daemon.directory.glob("pay.*")), [])
        if not killed:
            break
    assert number > 15, number


if __name__ == "__main__":
    daemon = lambda programs: Daemon(programs, *DAEMON_OPTIONS, *AT_NOON)
    run_parts(__doc__, move=(daemon, [everything_moves]),
              slow=(daemon, [everything_moves_to_raft, a_single_raft_replica_gets_no_others, the_move_may_be_killed_at_every_step]))
