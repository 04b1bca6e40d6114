# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores that leave a gap, and failovers with a silent or a returning server. The rows of the store show what happened to the money."""
import os
import re
import signal
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from banks import OPENING, Pooler, run_cases, start_server
from accounts.end_to_end.stores import ServiceProxy
from support.api import events, local_channel
from support.cases import report
from support.checks import equal, eventually, matches
from support.clock import fake_clock
from support.requirements import require

PATIENT, CONFIRMED = ("--prepare-timeout-ms", "600000"), ("--yes", "--reason", "test")


def missing(site):
    return [entry["reference"] for entry in site.wait_for_state("behind")["entries"]]


def lose(site, key, minor):
    site.b.forget(site.json("tx", "show", key)["xid"])
    site.b.adjust("alice", minor)


def pay_around(site):
    site.pay("older", 1, "anna", "bert")
    site.pay("rent", 90_000)
    site.pay("newer", 1, "anna", "bert")


# Gaps


def compare_looks_up_every_commit(site):
    site.open()
    pay_around(site)
    found = site.compare()
    equal((found["state"], found["audited"], found["pruned_until"]), ("in-step", 3, None))
    matches(f"Server: .*:{(site.server or site.b).port}", site.do("participant", "compare", "B"))
    site.stop()  # The mark of a stop proves nothing about older commits either.
    site.start()
    site.wait_for_state("in-step")
    lose(site, "rent", 90_000)
    matches("lost 1 committed payment, but has newer ones", site.rejects("participant", "compare", "B"))
    site.aborts("again", 90_000)
    site.restart()
    site.aborts("again", 90_000)
    equal(missing(site), ["rent"])
    site.do("participant", "rebook", "B", *CONFIRMED)
    site.pay("last", 1)
    site.has(alice=-90_001, bob=90_001, anna=-2, bert=2)


def a_restarted_server_is_audited(site):
    site.open()
    site.pay("oldest", 1, "anna", "bert")
    pay_around(site)
    lose(site, "rent", 90_000)
    (site.server or site.b).kill()
    (site.server or site.b).start()
    if site.server:  # A service cannot show in a Prepare that it has restarted.
        site.aborts("again", 90_000)
    site.alerts("lost 1 committed payment")
    site.do("participant", "accept", "B", *CONFIRMED)
    site.restart()
    site.pay("last", 1)
    site.has(alice=-1, bob=90_001, anna=-3, bert=3)
    matches("except for 1 whose loss was accepted", site.compare()["text"])
    lose(site, "older", 0)
    equal(missing(site), ["older"])


def the_background_audit_finds_a_gap(site):
    site.open()
    pay_around(site)
    lose(site, "rent", 90_000)
    eventually(lambda: matches("lost 1 committed payment", site.run("alerts")))
    site.aborts("again", 90_000)


def pruning_past_a_repair_is_no_gap(site):
    site.open()
    pay_around(site)
    lose(site, "rent", 0)
    site.do("participant", "rebook", "B", "--skip", "rent", *CONFIRMED)
    site.pay("kept", 1)
    for key in "older", "newer":
        lose(site, key, 0)
    site.kill()
    (site.server or site.b).kill()
    (site.server or site.b).start()
    site.environment |= fake_clock(90 * 86400)
    site.start()
    site.wait_for_state("in-step")
    site.restart()
    found = site.wait_for_state("in-step")
    assert found["audited"] == 1 and found["pruned_until"], found
    site.kill()


def a_dump_omits_prepared_branches(site):
    """The first round loses the oldest commit, which looks like pruning. The others take the dump under load, and the last one
    changes the account again, so that the replayed balance includes the lost payment."""
    def tool(name, *arguments, **options):
        return subprocess.check_output([name, "--no-defaults", "-uroot", "-S", site.server.directory / "socket", *arguments], **options)

    def pay_others(numbers):
        return [clients.submit(site.pay, f"k{number}", 7, f"a{number}", "shop") for number in numbers]

    require("mariadb-dump", "mariadb-binlog")
    site.open(*PATIENT)
    clients = site.stack.enter_context(ThreadPoolExecutor(8))
    site.b.sql("INSERT INTO indoubt_accounts VALUES " + ", ".join(f"('a{number}', 'EUR', {OPENING})" for number in range(500)))
    for turn in range(5):
        site.do("fault", "add", "hold YES from C to T always")
        held = clients.submit(site.pay, f"rent-{turn}", 900)
        eventually(lambda: equal(len(site.b.prepared()), 2), 60)
        load = pay_others(range(100 * turn, 100 * turn + 99) if turn else [])
        dump = tool("mariadb-dump", "--single-transaction", "--master-data=2", site.b.name)
        site.do("fault", "clear")
        for payment in held, *load:
            payment.result()
        pay_others([100 * turn + 99])[0].result()
        if overwritten := turn == 4:
            site.pay("later", 1)
        balances, ids = site.b.balances(), set(site.b.ids())
        file, position = re.search(rb"MASTER_LOG_FILE='(.*)', MASTER_LOG_POS=(\d+)", dump).groups()
        replay = tool("mariadb-binlog", "--start-position", position, site.server.directory / "data" / file.decode())
        with frozen(site.process):  # It would roll back the branches that the replay prepares.
            tool("mariadb", "--force", site.b.name, input=b"SET sql_log_bin = 0;\n" + dump + replay, stderr=subprocess.DEVNULL)
        lost = ids - set(site.b.ids())
        equal(site.b.balances()["alice"], balances["alice"] + (0 if overwritten else 900))
        site.aborts("again", balances["alice"] + 900)
        equal({entry["id"] for entry in site.wait_for_state("behind")["entries"]}, lost)
        if overwritten:
            matches("may already include 1 of", site.rejects("participant", "rebook", "B", *CONFIRMED))
            matches("rent-4 .*EUR +book", site.do("participant", "rebook", "B", "--book", "rent-4", "--dry-run"))
        site.do("participant", "rebook", "B", *(["--skip", "rent-4"] if overwritten else []), *CONFIRMED)
        equal(site.b.balances(), balances)


def a_long_audit_runs_beside_payments(site):
    def list_slowly(request, _):
        if len(request) > 50_000:
            auditing.set()
            paid.wait(60)
            time.sleep(1.1)
        return site.b.call("ListCommitted", request)

    site.open()
    site.pay("older", 1)
    site.pay("rent", 90_000)
    with ThreadPoolExecutor(16) as clients:
        list(clients.map(lambda number: site.pay(f"k{number}", 1, "anna", "shop"), range(2100)))
    channel, auditing = local_channel(f"127.0.0.1:{site.b.port}"), threading.Event()
    paid = threading.Event()
    paid.set()
    site.b.call = lambda name, request: channel.unary_unary(f"/indoubt.v1.Accounts/{name}")(request, 30)
    proxy = ServiceProxy(site.b)
    site.stack.callback(proxy.server.stop, 0)
    proxy.replies["ListCommitted"] = list_slowly
    site.stop()
    site.start(f"--accounts=B=grpc://127.0.0.1:{proxy.port}")
    site.wait_for_state("in-step")
    auditing.clear()
    paid.clear()
    with ThreadPoolExecutor(1) as operator:
        compared = operator.submit(site.compare)
        assert auditing.wait(60)
        equal(site.submit("during", 1).outcome, events.OUTCOME_COMMIT)
        paid.set()
        equal(compared.result()["audited"], 2102)
    lose(site, "rent", 90_000)
    equal(missing(site), ["rent"])
    site.restart()
    eventually(lambda: matches("lost 1", site.aborts("again", 90_000)), 60, retrying="being audited|no vote from")
    site.do("participant", "rebook", "B", *CONFIRMED)
    site.has(alice=-90_002, bob=90_002, anna=-2100)


# Failovers


@contextmanager
def frozen(process):
    os.kill(process.pid, signal.SIGSTOP)
    children = [int(child) for child in Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()]
    try:
        for child in children:
            os.kill(child, signal.SIGSTOP)
        yield
    finally:
        for pid in *children, process.pid:
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)


def start_pair(site):
    site.server = start_server(site.stack, site.kind)
    return site.server, site.server.standby(site.stack)


def promote(site, replica):
    eventually(lambda: replica.has_replayed(site.server), 60)
    replica.stop_replicating()
    site.b.server = site.c.server = replica


def old_primary_returns(site, old, new, switch_to):
    """`both` is prepared at both servers, and `open` only at the new one. Nothing commits in between, so no commit is missing."""
    def heuristics():
        return {row["heuristic"] for row in site.json("tx", "list")["transactions"]}

    site.pay("kept", 1)
    site.hold("both", 20)
    promote(site, new)
    switch_to(new)
    for node in "BC":
        eventually(lambda: matches(f":{new.port}/", site.wait_for_state("in-step", node)["server"]), 60)
    with ThreadPoolExecutor(1) as client:
        paying = client.submit(site.pay, "open", 900, "anna", "bert")
        eventually(lambda: equal([node.in_doubt for name, node in site.client.nodes().items() if name in "BC"], [2, 2]), 60)
        switch_to(old)
        site.do("fault", "clear")
        site.alerts("older copy than the server that was last used")
        site.do("node", "restart", "B")
        site.wait_for_state("foreign")
        site.aborts("new", 1, "anna", "shop")
        time.sleep(2)  # The participants try to commit every second.
        equal((len(old.prepared()), heuristics()), (2, {"none"}))
        switch_to(new)
        paying.result()
    site.has(alice=-21, bob=21, anna=-900, bert=900)
    equal((new.prepared(), heuristics()), ([], {"none"}))


def an_outdated_server_ends_no_branch(site):
    def switch_to(server):
        for one in old, new:
            if one.process.poll() is None:
                one.kill()
        server.port = old.port
        server.start()

    old, new = start_pair(site)
    site.open(*PATIENT)
    old_primary_returns(site, old, new, switch_to)


def an_outdated_server_behind_pgbouncer_ends_no_branch(site):
    old, new = start_pair(site)
    pooler, kept = Pooler(site, 10), []
    site.open(*PATIENT, port=pooler.port)
    old_primary_returns(site, old, new, lambda server: kept.append(pooler.switch_to(server)))
    assert all(kept), "the participants had no open connection"


def a_failover_behind_pgbouncer_is_audited(site):
    old, new = start_pair(site)
    pooler = Pooler(site, 10)
    site.open(port=pooler.port)
    pay_around(site)
    promote(site, new)
    lose(site, "rent", 90_000)
    assert pooler.switch_to(new)
    site.aborts("again", 90_000)
    equal(missing(site), ["rent"])
    site.do("participant", "rebook", "B", *CONFIRMED)
    site.has(alice=-90_000, bob=90_000, anna=-2, bert=2)

    pooler.switch_to(old)  # The operator may choose the older copy, which then makes the other one outdated.
    site.wait_for_state("foreign")
    site.do("participant", "accept", "B", *CONFIRMED)
    pooler.switch_to(new)
    site.wait_for_state("foreign")


def a_silent_host_is_passed_over(site):
    old, new = start_pair(site)
    site.open(port=f"{old.port},127.0.0.1:{new.port}")
    site.b.sql("INSERT INTO indoubt_accounts VALUES " + ", ".join(f"('a{number}', 'EUR', {OPENING + 1})" for number in range(64)))
    with ThreadPoolExecutor(32) as clients:  # This leaves many idle connections.
        list(clients.map(lambda number: site.pay(f"k{number}", 1, f"a{number}", "shop"), range(64)))
    promote(site, new)
    with frozen(old.process):
        began = time.monotonic()
        site.pay("after", 900, "alice", "shop")
        report(f"Payments resumed after {time.monotonic() - began:.1f} s.")
    site.restart()  # The first host answers again, and still acts as a primary.
    site.pay("later", 1, "alice", "shop")
    site.has(alice=-901)
    site.b.server = old
    site.has()

    site.do("backup", "backup")  # It does not say which server was last used.
    site.do("restore", "backup", "--data", "restored")
    site.stop()
    site.data = site.directory / "restored"
    site.start("--attach-accounts")
    site.alerts("act as primaries")
    site.rejects("participant", "rebook", "B", *CONFIRMED)
    old.kill()
    matches(f":{new.port}/", site.wait_for_state("in-step")["server"])


def a_read_only_host_is_passed_over(site):
    old, new = start_pair(site)
    site.open(port=f"{old.port},127.0.0.1:{new.port}")
    site.pay("before", 1)
    promote(site, new)
    old.sql("ALTER SYSTEM SET default_transaction_read_only = on")
    old.kill()
    old.start()
    site.pay("after", 900)
    site.has(alice=-901, bob=901)


def every_form_of_a_list_finds_the_primary(site):
    primary, standby = start_pair(site)
    site.open()
    user, parameters = re.match(r"\w+://([^@]*)@[^?]*\?(.*)", site.b.address()).groups()
    ports, services = f"{standby.port},{primary.port}", site.directory / "services"
    services.write_text(f"[pair]\nhost=127.0.0.1,127.0.0.1\nport={ports}\n")
    site.environment["PGSERVICEFILE"] = str(services)
    forms = [("", f"host=127.0.0.1,127.0.0.1&port={ports}"), ("127.0.0.1,127.0.0.1", f"port={ports}"),
             ("", f"hostaddr=127.0.0.1%2C127.0.0.1&port={ports}"), ("", "service=pair")]
    for number, (hosts, listed) in enumerate(forms):
        site.stop()
        site.start(f"--accounts=B=postgresql://{user}@{hosts}/{site.b.name}?{listed}&{parameters}")
        matches(f":{primary.port}/", site.wait_for_state("in-step")["server"])
        site.pay(f"form{number}", 1)
    site.has(alice=-len(forms), bob=len(forms))


if __name__ == "__main__":
    run_cases(__doc__, {
        "": [compare_looks_up_every_commit, a_restarted_server_is_audited, pruning_past_a_repair_is_no_gap],
        "python": [the_background_audit_finds_a_gap, a_long_audit_runs_beside_payments],
        "mariadb": [a_dump_omits_prepared_branches],
        "postgresql|mariadb|mysql": [an_outdated_server_ends_no_branch, a_silent_host_is_passed_over],
        "postgresql": [an_outdated_server_behind_pgbouncer_ends_no_branch, a_failover_behind_pgbouncer_is_audited, a_read_only_host_is_passed_over,
                       every_form_of_a_list_finds_the_primary],
    })
