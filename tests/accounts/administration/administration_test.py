# SPDX-License-Identifier: GPL-3.0-or-later
"""What administrators do to a real database or service behind a participant. The rows of the store show what happened to the money."""
import re
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from banks import OPENING, Pooler, run_cases, start_server
from support.api import events, operator
from support.checks import equal, eventually, matches
from support.failures import UNAVAILABLE

ALICE, BOB = "alice@BLACLUL0", "bob@KSTLNLA0"
REASON = ("--reason", "test")


def run_import(site, rows):
    """Returns the numbers of the rows that were paid."""
    lines = [f"{payer},{payee},{minor / 100:.2f},EUR,R{number}" for number, (payer, payee, minor) in enumerate(rows)]
    (site.directory / "pay.csv").write_text("\n".join(["debtor_account,creditor_account,amount,currency,end_to_end_id", *lines]) + "\n")
    site.run("import", "pay.csv")
    paid = site.do("tx", "list", "--json", "--limit", "1000", "--filter", "state:committed,committing").json["transactions"]
    return sorted(int(row["refs"]["end_to_end_id"][1:]) for row in paid)


# Locks

def contend(site, client_count):
    """Pays in every direction through one hot row in each database, checks the balances, and returns the reasons for the aborts."""
    site.open()
    for store in site.b, site.c:
        store.book_twice()
    routes = [("alice", "bob"), ("bert", "anna"), ("anna", "alice"), ("bob", "shop"), ("shop", "anna"), ("bert", "bob"), ("bob", "alice")]
    transfers = [(f"k{number}", 1 + number % 9, *routes[number % len(routes)]) for number in range(350)]
    with ThreadPoolExecutor(client_count) as clients:
        replies = list(clients.map(lambda transfer: site.submit(*transfer), transfers))
    paid = [transfer for transfer, reply in zip(transfers, replies) if reply.outcome == events.OUTCOME_COMMIT]
    assert paid, replies[0].text
    changes = {name: sum(minor * ((payee == name) - (payer == name)) for _, minor, payer, payee in paid) for name in ("alice", "anna", "bob", "bert")}
    site.has(**{name: change for name, change in changes.items() if change})
    equal([sum(store.balances().values()) for store in (site.b, site.c)], [2 * OPENING] * 2)
    return {reply.text for reply in replies if reply.outcome != events.OUTCOME_COMMIT}


def own_payments_never_deadlock(site):
    equal(contend(site, 4), set())


def a_burst_aborts_only_by_timeout(site):
    """A pause of one second releases the coordinator's queue, which a slow machine cannot serve in time. A burst without such a pause
    must commit completely: LockOrderTest shows that in virtual time, and burst_bench_test.py on an idle machine."""
    for reason in contend(site, 64):
        matches("Lock wait timeout exceeded|lock timeout|statement timeout|did not answer within|no vote from", reason)


def waiting_behind_a_slow_payment_is_no_lock_timeout(site):
    site.open("--prepare-timeout-ms", "600000")
    site.hold("slow", 100)
    with ThreadPoolExecutor(1) as client:
        second = client.submit(site.submit, "second", 200)
        eventually(lambda: any(branch.waiting for row in site.client.call("ListTransactions", filter="second").transactions for branch in row.branches), 60)
        threading.Event().wait(1.2)  # longer than the lock timeout
        site.do("fault", "clear")
        equal(second.result().outcome, events.OUTCOME_COMMIT)
    site.has(alice=-300, bob=300)


def imports_keep_the_file_order(site):
    site.open()
    rows = [(ALICE, BOB, 1000)] * 100 + [(ALICE, "bert@KSTLNLA0", 1000), (BOB, ALICE, 700), (ALICE, "shop", 800), (ALICE, "shop", 700)]
    rows += [("shop", payee, 10_000) for payee in (BOB, "anna@BLACLUL0") * 6]
    equal(run_import(site, rows), [*range(100), 101, *range(103, 114)])
    site.has(alice=-OPENING, bob=OPENING - 700 + 50_000, anna=50_000)


# Identity

def a_wrong_store_is_refused_and_left_alone(site):
    site.open("--prepare-timeout-ms", "600000")
    site.hold("open", 900)
    empty, before = site.new_store(), site.c.ids()
    for wrong in empty, site.c:
        site.kill()
        site.start(f"--accounts=B={wrong.address()}")
        site.wait_for_state("foreign")
        site.alerts("not the store that the participant has used")
        site.aborts("new", 1, "anna", "shop")
        equal(site.json("tx", "show", "open")["heuristic"], "none")
    equal(empty.tables(), [])
    equal([one for one in site.c.ids() if "-B-" in one], [one for one in before if "-B-" in one])
    site.kill()
    site.start(f"--accounts=B={site.b.address()}")
    site.has(alice=-900, bob=900)
    equal(site.b.prepared(), [])


def an_upgrade_adopts_only_a_store_that_was_used(site):
    def start_as_after_an_upgrade(store):
        site.stop()
        (site.data / "B.store").unlink(missing_ok=True)
        site.start(f"--accounts=B={store.address()}")

    site.open()
    site.pay("before", 100)
    site.b.forget_identity()
    for wrong in site.new_store(), site.c:
        start_as_after_an_upgrade(wrong)
        site.wait_for_state("foreign")
    if site.server and site.b.is_postgres:  # the privileges of the released guide
        user = f"user_of_{site.b.name}"
        site.b.sql(f"CREATE ROLE {user}", f"GRANT SELECT, INSERT ON indoubt_journal TO {user}", f"GRANT SELECT, UPDATE ON indoubt_accounts TO {user}",
                   f"ALTER ROLE bank IN DATABASE {site.b.name} SET role = {user}")
    start_as_after_an_upgrade(site.b)
    site.pay("after", 100)
    equal(sum(one.endswith("-store") for one in site.b.ids()), 1)
    site.has(alice=-200, bob=200)


# Lost commits

def a_restored_dump_is_noticed_and_repaired_once(site):
    site.open()
    site.pay("kept", 1000)
    restore = site.b.dump()
    site.pay("rent", 90_000)
    site.pay("refund", 5000, "bob", "alice")
    site.pay("by-hand", 300, "anna", "shop")
    site.pay("rest", 14_000)  # It needs the refund.
    restore()
    site.aborts("again", 90_000)
    site.alerts("lost 4 committed payments")
    site.pay("elsewhere", 1, "shop", "bert")
    for restarts in False, True:
        if restarts:
            site.restart()
        site.aborts("again", 90_000)
        equal([(entry["reference"], entry["legs"][0]["amount_minor"]) for entry in site.wait_for_state("behind")["entries"]],
              [("rent", -90_000), ("refund", 5000), ("by-hand", -300), ("rest", -14_000)])
    matches("by-hand .* skip", site.do("participant", "rebook", "B", "--skip", "by-hand", "--dry-run"))
    matches("no missing payment", site.run("participant", "rebook", "B", "--skip", "kept", "--yes", *REASON))
    equal(site.b.balances(), {"alice": OPENING - 1000, "anna": OPENING})

    site.b.adjust("anna", -300)
    site.b.adjust("alice", -1)  # The application has spent a cent meanwhile, so the last payment does not fit.
    stopped = site.rejects("participant", "rebook", "B", "--skip", "by-hand", "--yes", *REASON)
    for words in "cannot book .* again", "Booked 2 payments, and skipped 1", "Still missing: 1, beginning with rest":
        matches(words, stopped)
    site.restart()
    equal([entry["reference"] for entry in site.wait_for_state("behind")["entries"]], ["rest"])
    site.b.adjust("alice", 1)
    with ThreadPoolExecutor(2) as operators:
        list(operators.map(lambda _: site.do("participant", "rebook", "B", "--yes", *REASON), range(2)))
    site.pay("later", 1, "bob", "alice")
    site.has(alice=1 - OPENING, bob=OPENING - 1, anna=-300, bert=1)
    matches("repair of store B: 3 to book, 1 to skip " + site.json("tx", "show", "by-hand")["xid"][:4], site.do("audit", "--csv"))


def an_old_copy_of_the_store_ends_no_branch(site):
    site.open("--prepare-timeout-ms", "600000")
    site.pay("kept", 1000)
    stale = site.new_store()
    site.b.dump(into=stale)()
    site.pay("newer", 100)
    site.hold("open", 900)
    site.kill()
    site.start(f"--accounts=B={stale.address()}")
    site.wait_for_state("behind")
    threading.Event().wait(2)  # The participant tries to commit every second.
    equal(site.json("tx", "show", "open")["heuristic"], "none")
    site.kill()
    site.start(f"--accounts=B={site.b.address()}")
    site.has(alice=-2000, bob=2000)


def a_commit_by_hand_can_be_lost_too(site):
    site.open("--prepare-timeout-ms", "600000")
    site.pay("kept", 1000)
    restore = site.b.dump()
    site.hold("by-hand", 900)
    branch = next(one for one in site.b.prepared() if "-B-" in one)
    site.b.sql(f"COMMIT PREPARED '{branch}'")
    eventually(lambda: site.json("tx", "show", "by-hand")["heuristic"] != "none", 60)
    restore()
    equal([entry["reference"] for entry in site.wait_for_state("behind")["entries"]], ["by-hand"])
    site.do("fault", "clear")
    site.do("participant", "rebook", "B", "--yes", *REASON)
    site.has(alice=-1900, bob=1900)


def a_failover_loses_commits(site):
    site.server = primary = start_server(site.stack, site.kind)
    replica = primary.standby(site.stack)
    site.open("--prepare-timeout-ms", "600000")
    site.pay("kept", 1000)
    site.hold("prepared-there", 20)
    eventually(lambda: replica.has_replayed(primary), 60)
    replica.stop_replicating()
    site.do("fault", "clear")
    with ThreadPoolExecutor(8) as clients:
        list(clients.map(lambda number: site.pay(f"lost-{number}", 100, "anna" if number % 2 else "alice"), range(230)))
    for server in primary, replica:
        server.kill()
    replica.port = primary.port
    replica.start()
    site.b.server = site.c.server = replica
    site.aborts("again", 100)
    for node in "BC":
        equal(site.wait_for_state("behind", node)["total"], 230)
    eventually(lambda: equal(site.b.prepared(), []), 60)
    for node in "BC":
        site.do("participant", "rebook", node, "--yes", *REASON)
    site.pay("later", 3)
    site.has(alice=-12_523, anna=-11_500, bob=24_023)


def pruning_is_no_loss(site):
    site.open()
    for key in "old", "older":
        site.pay(key, 100)
    threading.Event().wait(1)  # MySQL's times have whole seconds.
    site.pay("new", 100)
    site.b.prune(keep=1)
    site.restart()
    site.wait_for_state("in-step")
    eventually(lambda: any(one.endswith("-m") for one in site.b.ids()), 60)
    site.b.prune()
    equal(site.compare()["state"], "in-step")
    site.restart()
    site.wait_for_state("in-step")
    site.pay("just-before-the-stop", 100)
    site.stop()
    site.b.prune()
    site.start()
    site.wait_for_state("in-step")
    restore = site.b.dump()
    site.pay("lost", 100)
    restore()
    equal([entry["reference"] for entry in site.wait_for_state("behind")["entries"]], ["lost"])
    site.do("participant", "accept", "B", "--yes", *REASON)
    site.restart()
    site.pay("last", 1)
    site.has(alice=-401, bob=501)


def a_store_can_be_ahead_of_a_restored_cluster(site):
    site.open()
    site.pay("known", 100)
    site.do("backup", "backup")
    began = time.time()
    site.pay("unknown", 900, "alice", "shop")
    xid = site.json("tx", "show", "unknown")["xid"]
    site.do("restore", "backup", "--data", "restored")
    site.stop()
    site.data = site.directory / "restored"
    site.start("--attach-accounts")
    equal([entry["xid"] for entry in site.wait_for_state("ahead")["entries"]], [xid])
    entry = site.compare()["entries"][0]
    if site.server:
        assert began - 1 <= entry["at"] / 1e9 <= time.time(), entry
    else:
        legs = [{"account": "alice", "amount_minor": -900, "currency": "EUR"}] if site.kind == "node" else []  # Only that example reports them.
        equal((entry["reference"], entry["legs"]), ("unknown", legs))
    site.alerts("1 payment that this copy of the cluster does not know")
    site.aborts("unknown", 900, "alice", "shop")
    site.pay("elsewhere", 1, "shop", "bob")
    site.do("participant", "accept", "B", "--yes", *REASON)
    site.pay("later", 10)
    site.restart()
    site.pay("last", 10)
    site.has(alice=-1020, bob=121)


# The user's server

def a_missing_standby_costs_no_more_connections(site):
    site.open()
    site.b.sql("INSERT INTO indoubt_accounts VALUES " + ", ".join(f"('a{number}', 'EUR', {OPENING})" for number in range(200)))
    site.pay("before", 1, "alice", "shop")
    site.server.await_missing_standby(True)
    counts, done = [], threading.Event()
    try:
        threading.Timer(17, done.set).start()  # three call timeouts
        for number in range(10**6):
            site.submit(f"during-{number}", 1, f"a{number % 200}", "shop", operator.WAIT_NONE)
            counts.append(site.server.sessions(site.b.name))
            if done.wait(0.02):
                break
        site.alerts("synchronous standby")
    finally:
        site.server.await_missing_standby(False)
    most = max(map(min, counts, counts[1:], counts[2:]))  # The server lists a closed connection for a moment longer.
    assert 0 < most <= 29, most
    site.pay("after", 1, "alice", "shop")
    eventually(lambda: equal(site.b.prepared(), []), 60)
    paid = sum(OPENING - balance for balance in site.b.balances().values())
    eventually(lambda: equal(site.client.balances()["A", "shop"], OPENING + paid), 60)


def a_commit_counts_only_when_it_is_replicated(site):
    def is_booked():
        return next(branch for branch in site.json("tx", "show", "debit")["branches"] if branch["node"] == "B")["state"] == "committed"

    site.open("--prepare-timeout-ms", "600000")
    site.hold("debit", 900)
    site.server.await_missing_standby(True)
    try:
        if site.b.is_postgres:
            eventually(lambda: site.server.sql("SHOW synchronous_standby_names") == [("absent",)])
            threading.Event().wait(0.5)  # The checkpointer announces the setting.
        site.do("fault", "clear")
        for _ in range(3 if site.b.is_postgres else 0):
            eventually(lambda: site.server.sql(f"SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND datname = '{site.b.name}'"), 60)
        threading.Event().wait(1 if site.b.is_postgres else 8)  # MySQL: until the call has timed out and been repeated
        assert not is_booked()
    finally:
        site.server.await_missing_standby(False)
    eventually(is_booked, 60)
    site.has(alice=-900, bob=900)


def pgbouncer_in_transaction_mode(site):
    server, port = site.server, Pooler(site, 3).port
    site.open(port=port)
    with ThreadPoolExecutor(8) as clients:
        replies = list(clients.map(lambda number: site.submit(f"k{number}", 10, *(("alice", "bob"), ("bert", "anna"))[number % 2]), range(80)))
    equal([reply.text for reply in replies if reply.outcome != events.OUTCOME_COMMIT], [])
    matches("too low", site.aborts("unfunded", 10**9))
    site.has(alice=-400, bob=400, bert=-400, anna=400)
    with ExitStack() as stack:
        for _ in range(3):  # Each open transaction occupies another session of the pool.
            client = stack.enter_context(closing(sys.modules["psycopg2"].connect(site.b.address(port))))
            equal(server.sql("SELECT current_setting('lock_timeout'), current_setting('statement_timeout'), "
                             "(SELECT count(*) FROM pg_prepared_statements), (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory')", client=client),
                  [("0", "0", 0, 0)])


def a_pooler_must_not_skip_the_standby(site):
    port = Pooler(site, 3).port
    site.server.sql("ALTER SYSTEM SET synchronous_commit = local", "SELECT pg_reload_conf()")
    try:
        site.open(port=port)
        site.pay("alone", 1)
        site.server.await_missing_standby(True)
        site.restart()
        site.alerts("might not reach the synchronous standby")
    finally:
        site.server.sql("ALTER SYSTEM RESET synchronous_commit")
        site.server.await_missing_standby(False)


def a_stalled_standby_is_blamed_on_its_bank(site):
    site.open()
    site.server.await_missing_standby(True)
    blamed = set()

    def is_explained():
        site.submit(f"k{time.time_ns()}", 1, "alice", "bob", operator.WAIT_NONE)
        causes = [cause for cause in site.run("alerts", "--json").json["alerts"] if cause["kind"] != "rule"]
        blamed.update(cause["node"] for cause in causes)
        return any("synchronous standby" in cause["text"] for cause in causes)
    try:
        threading.Event().wait(0.5)  # The checkpointer announces the setting.
        eventually(is_explained, 60)
    finally:
        site.server.await_missing_standby(False)
    equal(blamed, {"B"})


def another_machine_needs_verified_tls(site):
    """0.0.0.0 reaches this machine, but is no loopback address. No server of the tests has a certificate for it."""
    def start_with(address):
        site.kill()
        site.start(f"--accounts=B={address}")

    site.open()
    site.pay("local", 1)
    remote = site.b.address().replace("127.0.0.1", "0.0.0.0")
    for file in site.server.directory.glob("pgpass"):
        file.write_text(file.read_text().replace("127.0.0.1", "*"))
    start_with(remote)
    site.aborts("unverified", 1)
    stored = site.data / "configuration.json"
    mode = re.search("[?&](sslmode=verify-full|ssl-mode=VERIFY_IDENTITY)", stored.read_text())[0]
    stored.write_text(stored.read_text().replace(mode, ""))  # as 0.6.0 stored it
    start_with(remote)
    site.pay("as-before", 1)
    site.alerts("unverified-tls.B +warning")
    start_with(remote + mode[0] + "sslmode=prefer")
    site.pay("stated", 1)
    equal(site.json("cluster", "apply", site.data, f"--accounts=B={remote}", "--yes")["changes"], [])
    start_with(remote)
    site.pay("same-options", 1)
    eventually(lambda: "unverified-tls" not in site.run("alerts").output, 60)


def tables_without_transactions_are_refused(site):
    site.open()
    site.b.sql("CREATE TABLE notes (text TEXT) ENGINE = MyISAM")
    site.pay("unrelated-table", 1)
    site.stop()
    site.b.sql("ALTER TABLE indoubt_accounts MODIFY account VARCHAR(160), ENGINE = MyISAM")
    site.start()
    site.alerts("indoubt_accounts has no transactions")
    site.aborts("refused", 900, "alice", "bobby")
    site.b.sql("ALTER TABLE indoubt_accounts ENGINE = InnoDB")
    site.pay("converted", 1)
    site.has(alice=-2, bob=2)

    site.b.sql("CREATE VIEW remarks AS SELECT * FROM notes")  # The view hides the table from the check of the procedure's text.
    site.b.replace_procedure("indoubt_debit", "INSERT INTO remarks VALUES (p_reference);")
    site.restart()
    site.wait_for_state("in-step")
    for key in "first", "second":
        matches("undo that change", site.aborts(key, 1))
    site.alerts("without transactions")
    equal(site.b.sql("SELECT text FROM notes"), [("first",)])


def branches_of_other_databases_are_left_alone(site):
    site.open()
    other, branch = site.new_store(), site.b.ids()[0].removesuffix("-store") + "0123456789abcdef" * 2
    other.sql("CREATE TABLE t (id int)")
    begin, end = (["BEGIN"], [f"PREPARE TRANSACTION '{branch}'"]) if other.is_postgres else ([f"XA START '{branch}'"], [f"XA END '{branch}'", f"XA PREPARE '{branch}'"])
    other.sql(*begin, "INSERT INTO t VALUES (1)", *end)
    site.restart()
    site.pay("own", 1)
    threading.Event().wait(1.5)
    equal(other.prepared(), [branch])
    assert branch[-8:] not in site.do("events", "--json").output
    other.sql(f"{'ROLLBACK PREPARED' if other.is_postgres else 'XA ROLLBACK'} '{branch}'")


# XA recovery

# The server has not closed the preparing connection yet, or a server or the cluster has not answered in time.
BRANCH_BUSY = r'may still resolve it|may still be running|has not yet reported how it ended|still resolving|cannot be asked|"unchecked": \[\n'


def xa_recovery_asks_the_cluster(site):
    def roll_back_all():
        return site.run("branches", "resolve", "--filter", "*", "--rollback", "--yes", *REASON)

    site.open("--prepare-timeout-ms", "600000")
    site.attach(site.server)
    site.hold("decided", 900, "crash after force COMMIT at T")
    eventually(lambda: matches("Safe to commit", site.do("tx", "advise", "decided")), 60)
    equal([(one["sure"], one["advice"].lower()) for one in site.transactions()], [("certain", "commit")])
    assert eventually(lambda: matches("decided to commit", reply := roll_back_all()) and reply, 60, retrying=BRANCH_BUSY).exit_code == 1
    site.stop()
    site.environment.pop("INDOUBT_CONNECT")
    assert matches("cannot be asked", reply := roll_back_all()) and reply.exit_code == 1
    equal(len(site.b.prepared()), 2)
    site.start()
    site.has(alice=-900, bob=900)


def branches_of_dtm_are_one_transaction(site):
    stores = [site.new_store() for _ in range(4)]
    names = ["mFxQ3kVbT7pZ2nHsWc9RdA-01", "mFxQ3kVbT7pZ2nHsWc9RdA-02", "payroll-2026-01", "payroll-2026-02"]
    for store, name in zip(stores, names):
        store.sql("CREATE TABLE t (id int)")
        begin, end = (["BEGIN"], [f"PREPARE TRANSACTION '{name}'"]) if store.is_postgres else ([f"XA START '{name}'"], [f"XA END '{name}'", f"XA PREPARE '{name}'"])
        store.sql(*begin, "INSERT INTO t VALUES (1)", *end)
    site.attach(site.server)
    equal(sorted((one["manager"], len(one["branches"])) for one in site.transactions()), [("dtm", 2), ("unknown", 1), ("unknown", 1)])
    for manager, outcome in ("dtm", "--commit"), ("unknown", "--rollback"):
        eventually(lambda: site.do("--json", "branches", "resolve", "--filter", f"manager:{manager}", outcome, "--yes", *REASON), 60,
                   retrying=[UNAVAILABLE, BRANCH_BUSY])
    equal([store.sql("SELECT count(*) FROM t")[0][0] for store in stores], [1, 1, 0, 0])


# Damage

def damage(site, key, crash, forced):
    site.hold(key, 900, f"crash {crash} force COMMIT at T")
    eventually(lambda: equal(site.client.nodes()["T"].state, "down"), 60)
    eventually(lambda: site.do("--json", "tx", "resolve", key, forced, "--branch", "C", *REASON), 60, retrying=UNAVAILABLE)
    site.do("node", "restart", "T")
    eventually(lambda: matches("is:damaged|tx close", site.run("tx", "advise", key)) and site.json("tx", "show", key)["damage"], 60)


def damage_is_compensated_or_corrected(site):
    site.open("--prepare-timeout-ms", "600000")
    damage(site, "missing", "after", "--rollback")
    site.has(alice=-900)
    restore = site.c.dump()
    site.do("tx", "close", "missing", "--as", "paid", *REASON)
    site.has(alice=-900, bob=900)
    site.rejects("tx", "compensate", "missing", *REASON)

    damage(site, "excess", "before", "--commit")
    site.c.adjust("bob", -OPENING - 1000)
    matches("nothing was posted", site.rejects("tx", "compensate", "excess", *REASON))
    site.c.adjust("bob", OPENING + 1000)
    site.do("tx", "compensate", "excess", *REASON)
    site.has(alice=-900, bob=900)
    site.restart()
    site.do("log", "verify")
    history = eventually(lambda: (found := site.json("account", "history", BOB))["complete"] and found, 60)
    equal([(one["reference"], one["amount_minor"], one["compensation"], one["balance_minor"]) for one in history["postings"]],
          [("missing", 900, True, None), ("excess", 900, False, None), ("excess", -900, True, None)])
    restore()
    equal([entry["legs"][0]["amount_minor"] for entry in site.wait_for_state("behind", "C")["entries"]], [900, 900, -900])
    site.do("participant", "rebook", "C", "--yes", *REASON)
    site.has(alice=-900, bob=900)

    site.pay("recovered", 1, "shop", "bert")
    damage(site, "corrected", "after", "--rollback")
    matches("close that case first", site.rejects("submit", "--type", "return", "--of", "corrected"))
    site.c.adjust("bob", 900)
    site.do("tx", "forget", "corrected", "--branch", "C", *REASON)
    site.do("submit", "--type", "return", "--of", "corrected", "--wait", "applied")
    site.has(alice=-900, bob=900, bert=1)


EVERYWHERE = [imports_keep_the_file_order, a_wrong_store_is_refused_and_left_alone, an_upgrade_adopts_only_a_store_that_was_used,
              a_restored_dump_is_noticed_and_repaired_once, pruning_is_no_loss, a_store_can_be_ahead_of_a_restored_cluster,
              damage_is_compensated_or_corrected]
DATABASES = [own_payments_never_deadlock, a_burst_aborts_only_by_timeout, waiting_behind_a_slow_payment_is_no_lock_timeout, a_failover_loses_commits,
             a_missing_standby_costs_no_more_connections, a_commit_counts_only_when_it_is_replicated, branches_of_other_databases_are_left_alone,
             xa_recovery_asks_the_cluster, branches_of_dtm_are_one_transaction, another_machine_needs_verified_tls]
POSTGRES = [pgbouncer_in_transaction_mode, an_old_copy_of_the_store_ends_no_branch, a_commit_by_hand_can_be_lost_too, a_pooler_must_not_skip_the_standby,
            a_stalled_standby_is_blamed_on_its_bank]
MYSQL = [tables_without_transactions_are_refused]


if __name__ == "__main__":
    run_cases(__doc__, {"": EVERYWHERE, "postgresql|mariadb|mysql": DATABASES, "postgresql": POSTGRES, "mariadb|mysql": MYSQL})
