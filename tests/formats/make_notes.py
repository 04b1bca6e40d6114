#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes data directories that together hold every kind of operator note of release f1b8ada6.

The daemon runs under libfaketime (Debian package faketime) with a clock that starts on 2025-01-15. The data is therefore already
older than every retention period, and it reads the same on any later day. The XA directory needs PostgreSQL and MariaDB.
"""
import argparse
import json
import socket
import subprocess
import sys
from base64 import b64encode
from pathlib import Path
from unittest.mock import patch
from urllib.parse import parse_qs, urlsplit

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[1]))
from compatibility.cluster import MARA, VELO, Cluster
from support.checks import wait_for
from support.clock import fake_clock, seconds_until
from support.failures import STALE_VIEW, TRANSIENT, UNAVAILABLE

PREPARED = ("prepared",) * 3


def set_clock(cluster, moment):
    """Sets the time, in UTC, for the next start of the daemon."""
    cluster.daemon_environment = fake_clock(seconds_until(moment + "+00:00"))


def daemon_clock(cluster):
    """Gives the client the daemon's clock, for commands that reject a time in the past."""
    return patch.dict(cluster.environment, cluster.daemon_environment)


def restart(cluster, moment, lose=None):
    cluster.stop()
    set_clock(cluster, moment)
    for file in cluster.data.glob(f"{lose}.db*") if lose else []:
        file.unlink()
    cluster.start(f"--accept-loss {lose} --reason 'the disk failed'" if lose else "")


def pay(cluster, reference, options="--wait applied"):
    cluster.run(f"submit --first --reference {reference} --key key-{reference} {options}")


def approvals(cluster):
    """The coordinator loses its log, so the payments stay in doubt and their requests, claims and alerts stay open after a restart."""
    do = cluster.do
    set_clock(cluster, "2025-01-15T08:00:00")
    cluster.start()
    pay(cluster, "PAID")
    do("fault add hold YES from C to T always")
    stuck = "APPROVED DECLINED WITHDRAWN EXPIRED PENDING PENDING-ALL CLAIMED RELEASED TAKEN-OVER REMINDED INFORMED".split()
    for reference in stuck:
        pay(cluster, reference, "--wait none")
        cluster.wait_for_branches(reference, *PREPARED)
    restart(cluster, "2025-01-15T08:30:00", lose="T")
    for reference in stuck:
        cluster.wait_for_payment(reference, state="blocked")

    do("person add 'Ana Ruiz' --may act --token-file ana.token")
    do("person add 'Ben Roth' --may act,approve --token-file ben.token")
    do("person add 'Cleo Marsh' --may look --token-file cleo.token")
    do("person second 100EUR --reason 'company policy'")
    do("rule add 'Old payments' --when 'age>10m' --filter 'amount>100' --reason 'find stuck payments'")
    cluster.wait_for_note("rule Old payments: alert: ")

    def request(reference, outcome, reason):
        do(f"@ana tx resolve {reference} --{outcome} --branch A --reason '{reason}' --ticket CASE-1 --key ask-{reference}", 1)

    request("EXPIRED", "commit", "the payee confirms the order")
    do("node stop C")
    cluster.wait_for_note("request lapsed")
    do("node start C")
    do("@ben tx approve EXPIRED", 1)
    request("APPROVED", "rollback", "the customer is waiting / customer was told: we will call back")
    do("@ana tx approve APPROVED", 1)
    do("@ben tx approve APPROVED --reason 'compared with the bank' --key approve-APPROVED")
    request("DECLINED", "commit", "the goods were delivered")
    do("@ben tx decline DECLINED --reason 'a backup may exist' --key decline-DECLINED")
    request("WITHDRAWN", "rollback", "the customer cancelled")
    do("@ana tx decline WITHDRAWN --reason 'wrong payment' --key decline-WITHDRAWN")
    request("PENDING", "rollback", "the hold blocks the rent")
    # Only the API can request an outcome for all branches.
    status = cluster.call("Order", {1: cluster.wire_xid("PENDING-ALL"), 2: 2, 4: "Ana Ruiz", 5: "all three voted YES", 7: "ask-PENDING-ALL"},
                          cluster.token("ana"))
    assert status[1].startswith("the request is made"), status

    do("@ana tx claim CLAIMED --reason 'I know the customer' --ticket CASE-2")
    do("@ana tx claim RELEASED")
    do("@ana tx release RELEASED --reason 'my shift ends' --due 2099-01-01T09:00")
    do("@ana tx claim TAKEN-OVER")
    cluster.do_when_allowed("@ben tx claim TAKEN-OVER --reason 'Ana is at lunch'")
    with daemon_clock(cluster):
        do("@ana tx note REMINDED 'ask the bank again' --due 2025-01-16T09:00")
    do("@ben tx claim INFORMED --due 2099-01-01T09:00")
    do("@ben tx release INFORMED --due none")
    do("@ana tx note INFORMED --told")
    do("@ana tx note CLAIMED --told 'We are looking into it.'")
    # Free text that resembles the sentences of other notes must remain a plain remark.
    do("@ana tx note PAID 'approved by Ben Roth: told the customer: 已通知'")
    do("@ana tx note --filter 'is:stuck REMINDED' --yes 'reviewed in bulk'")

    do("@cleo tx claim PENDING", 1)
    do("@cleo tx resolve PENDING --commit --branch B --reason 'it looks right'", 1)
    do("@ana person remove 'Ben Roth'", 2)
    do("@cleo node crash A", 2)
    cluster.wait_for_note("Cleo Marsh: refused: ", 3)


def rejections(cluster):
    """After 100 rejections of one user within an hour, only some are recorded, and their reasons carry a count."""
    set_clock(cluster, "2025-01-15T08:00:00")
    cluster.start()
    cluster.do("person add 'Cleo Marsh' --may look --token-file cleo.token")
    pay(cluster, "PAID")
    xid, wire_xid = cluster.payment("PAID")["xid"], cluster.wire_xid("PAID")
    # A key that ends with the XID marks a part of a bulk action.
    for key in [f"claim-{number}" for number in range(128)] + [f"bulk/{xid}"]:
        assert cluster.call("Order", {1: wire_xid, 2: 9, 4: "Cleo Marsh", 7: key}, cluster.token("cleo"))[0] == "PERMISSION_DENIED"
    cluster.wait_for_note("within an hour")
    cluster.wait_for_note("of one order for many payments")


def operations(cluster):
    """Everything else that an operator can do to a payment cluster. All payments are finished at the end."""
    do = cluster.do
    set_clock(cluster, "2025-01-15T08:00:00")
    cluster.start()
    pay(cluster, "PAID")

    do("person add 'Ana Ruiz' --may act --token-file ana.token --reason 'joined the team'")
    do("person add 'Dan Okafor' --may look --token-file dan.token")
    do("person set 'Ana Ruiz' --may act,approve,administer")
    do("person token 'Ana Ruiz' --token-file ana-2.token")
    do("person remove 'Dan Okafor' --reason 'left the team'")
    do("person second 1000USD")
    do("person second USD --off")
    assert cluster.call("Order", {2: 10, 4: "owner", 5: "the customer called", 7: "unmask"})[0] == "OK"

    # No rule uses these channels, and they are removed again, so nothing is ever sent.
    with socket.create_server(("127.0.0.1", 0)) as endpoint:
        do(f"rule ways --mail ops@example.org --webhook http://127.0.0.1:{endpoint.getsockname()[1]}/alerts --reason 'on-call rota'")
        do("rule ways --mail '' --webhook ''")
    do("rule test window")
    do("rule add 'Any payment' --when 'count>1' --within 10s --filter BURST --reason 'watch the burst'")
    do("rule add 'Large total' --when 'amount>100 EUR' --within 1h")
    do("rule add 'High abort rate' --when 'refused>20%'")
    do("rule add 'High abort rate' --when 'refused>50%' --within 10m")
    pay(cluster, "BURST-1")
    pay(cluster, "BURST-2")
    cluster.wait_for_note("rule Any payment: alert: ")
    cluster.wait_for_note("rule Large total: alert: ")
    do("rule remove 'Large total' --reason 'too noisy'")

    (cluster.directory / "types.txt").write_text("wage debit payer amount; credit payee amount\n")
    do("type load types.txt --reason 'wages get a type'")
    (cluster.directory / "wages.csv").write_text(
        f"end_to_end_id,debtor_account,creditor_account,amount,currency\nWAGE-1,{MARA},{VELO},1.25,EUR\nWAGE-2,{MARA},{VELO},2.25,EUR\n")
    do("import wages.csv")

    do("account open W-1 --at B --holder 'Noor Aziz' --balance 50.00 --ceiling 1000.00 --alias phone:+4940123")
    do("account open W-2 --at A --holder 'Ann Able' --kind wallet --balance 10.00")
    for setting in ("--floor -20.00", "--ceiling 2000.00", "--day-limit 500.00", "--alias card:4471", "--alone on", "--alone off",
                    "--bank CHASUS33"):
        do(f"account set W-1 {setting} --reason 'the holder asked' --ticket CASE-3")
    do("account freeze W-1 --outgoing --reason 'suspected fraud'")
    do("account unfreeze W-1 --reason 'the suspicion was wrong'")
    do("account freeze W-1 --reason 'court order 17'")
    do(f"account close W-2 --to {VELO} --reason 'the holder moved'")

    with daemon_clock(cluster):
        for reference, date in ("LATER", "2099-12-31"), ("CANCELLED", "2099-12-31"), ("NEXT-DAY", "2025-01-16"):
            do(f"submit --first --reference {reference} --key key-{reference} --on {date}")
    do("parked withdraw CANCELLED --reason 'the lease has ended' --ticket CASE-4")

    do("fault add hold YES from C to T")
    pay(cluster, "ABORTED", "--wait none")
    cluster.wait_for_branches("ABORTED", *PREPARED)
    do("tx retry ABORTED")
    do("tx abort ABORTED --reason 'the customer called' --ticket CASE-5")
    do("fault clear 1")
    do("fault add drop PREPARE to C always")
    pay(cluster, "REFUSED", "--wait none")
    wait_for("the vote of A", lambda: cluster.payment("REFUSED").get("votes", {}).get("A") == "YES")
    do("tx refuse REFUSED --branch C --reason 'C has not voted'")
    do("fault clear")
    cluster.wait_for_payment("REFUSED", state="aborted")

    for reference, when, outcome in (("UNHARMED", "after", "commit"), ("COMPENSATED", "after", "rollback"),
                                     ("FORGOTTEN", "after", "rollback"), ("DAMAGED", "after", "rollback")):
        do(f"fault add crash {when} force COMMIT at T")
        pay(cluster, reference, "--wait none")
        cluster.wait_for_node("T", "down")
        do(f"tx resolve {reference} --{outcome} --branch A --reason 'T is away' --ticket CASE-6")
        do("node restart T")
        cluster.wait_for_payment(reference, decision="COMMIT", damage=outcome == "rollback", held_minor=0)
    do("tx compensate COMPENSATED --reason 'T had decided COMMIT'")
    cluster.do_when_allowed("tx forget FORGOTTEN --branch A --reason 'booked by hand'")
    do("fault add crash after send COMMIT 1 of 3 at T")
    pay(cluster, "DELIVERED", "--wait none")
    cluster.wait_for_node("T", "down")
    cluster.do_when_allowed("tx deliver DELIVERED --reason 'A has the decision'")
    for action in "start T", "pause B", "resume B", "crash B", "start B", "restart B":
        do(f"node {action}")
    cluster.wait_for_note("rule Any payment: alert is over: ", timeout_s=120)

    restart(cluster, "2025-01-16T08:00:00")
    cluster.wait_for_payment("NEXT-DAY", state="committed")
    restart(cluster, "2025-01-16T08:30:00", lose="C")
    cluster.do_when_allowed("submit --first --reference REPAIRED --key key-REPAIRED --wait applied", retrying=[TRANSIENT, STALE_VIEW])
    do("settle agent B --reason 'B keeps the settlement accounts'")
    pay(cluster, "CLEARED")
    for action in ("fund A 50.00", "credit A 20.00 --reason 'bonds in pledge'", "cap A 40000.00", "guarantee 1000.00", "close", "run --cover",
                   "fund A 500.00", "repay A 10.00", "stop C"):
        do(f"settle {action}")
    pay(cluster, "UNSETTLED")
    # The window closes at 10:00. With the coordinator down, the daemon postpones that and records why.
    restart(cluster, "2025-01-16T09:59:48")
    do("node stop T")
    cluster.wait_for_note("put off closing the window", timeout_s=120)
    do("node start T")


def xa(cluster):
    """Transactions of the XA drill, resolved by an operator, by a manager's log and at the server itself."""
    do = cluster.do
    with subprocess.Popen([cluster.ctl_program, "database", "drill"], env=cluster.environment, stdout=subprocess.DEVNULL) as drill:
        try:
            wait_for("the drill", lambda: len(cluster.run("branches list").json.get("transactions", [])) == 6)
            settings = json.loads((cluster.directory / ".config/indoubt/databases.json").read_text())
            uris = {server["name"]: server["uri"] for server in settings["databases"]}

            def postgres(statement):
                subprocess.run(["psql", "-X", "-q", uris["drill-pg"], "-c", statement], check=True)

            def mariadb(statement):
                uri = urlsplit(uris["drill-my"])
                subprocess.run(["mariadb", f"--defaults-file={parse_qs(uri.query)['defaults-file'][0]}", "-h", uri.hostname, "-P",
                                str(uri.port), "-u", uri.username, "-e", statement], check=True)

            def prepare_in_mariadb(xid, row):
                mariadb(f"XA START {xid}; UPDATE bank.account SET cents = 1 WHERE id = {row}; XA END {xid}; XA PREPARE {xid}")

            mixed_xid = f"4711_{b64encode(b'ended-both-ways').decode()}_{b64encode(b'1').decode()}"  # an XA id as the JDBC driver writes it
            postgres("BEGIN; UPDATE orders SET paid = true WHERE id = 20; PREPARE TRANSACTION 'ended-at-server'")
            postgres(f"BEGIN; UPDATE orders SET paid = true WHERE id = 21; PREPARE TRANSACTION '{mixed_xid}'")
            postgres("BEGIN; UPDATE orders SET paid = true WHERE id = 22; PREPARE TRANSACTION 'committed-by-operator'")
            prepare_in_mariadb("'end-unknown'", 20)
            prepare_in_mariadb("'ended-both-ways', '2', 4711", 21)
            set_clock(cluster, "2025-01-15T08:00:00")
            cluster.start("--databases --environment drill")
            wait_for("all transactions", lambda: len(do("tx list")["transactions"]) == 10)
            cluster.wait_for_branches("ended-both-ways", "prepared", "prepared")

            do("branches resolve _sa_0b7d3f5a1c9e4d62a8f0375c6e1b94d2 --rollback --reason 'the shop has no such order' --ticket CASE-7")
            do("branches resolve committed-by-operator --commit --reason 'the shop has the order'")
            atomikos = do("branches list --filter manager:atomikos")["transactions"][0]["id"]
            do(f"branches resolve {atomikos} --commit --reason 'the log of the manager says so'")
            postgres("COMMIT PREPARED 'ended-at-server'")
            cluster.wait_for_note("it was settled at the server")
            mariadb("XA COMMIT 'end-unknown'")
            cluster.wait_for_note("Look at its data there")
            cluster.do_when_allowed("tx resolve end-unknown --commit --branch drill-my --reason 'the row has the new value'",
                                    retrying=[UNAVAILABLE, "FAILED_PRECONDITION"])
            do("tx resolve ended-both-ways --rollback --branch drill-my --reason 'the transfer was cancelled'")
            postgres(f"COMMIT PREPARED '{mixed_xid}'")
            cluster.wait_for_payment("ended-both-ways", damage=True)
            postgres("BEGIN; UPDATE orders SET paid = false WHERE id = 20; PREPARE TRANSACTION 'ended-at-server'")
            cluster.wait_for_note("a transaction of the same name")
            do("tx claim pg_gid_24597_1114 --reason 'I will ask the owner of the subscription'")
            cluster.stop()
        finally:
            drill.terminate()


def main():
    makers = {maker.__name__: maker for maker in (approvals, rejections, operations, xa)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the directory with indoubtd and indoubtctl")
    parser.add_argument("output", type=Path, help="the directory for the archives")
    parser.add_argument("--only", choices=makers, help="write only this directory")
    arguments = parser.parse_args()
    programs = arguments.programs.resolve()
    for name in [arguments.only] if arguments.only else makers:
        with Cluster(programs) as cluster:
            makers[name](cluster)
            if cluster.running():
                cluster.stop()
            subprocess.run(["tar", "-C", cluster.directory, "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--exclude=run",
                            "--exclude=token", "--exclude=cluster.lock", "--exclude=*-shm", f"--transform=s/^data/{name}/",
                            "--use-compress-program=gzip -9n", "-cf", arguments.output / f"{name}.tar.gz", "data"], check=True)


if __name__ == "__main__":
    main()
