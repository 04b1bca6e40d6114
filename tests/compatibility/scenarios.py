# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases of the compatibility test. Each scenario has a cluster and a golden file of its own."""
import json
import socket
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from cluster import MARA, TIMEOUT_S, VELO, decode, without_built_in_alerts
from golden import RUN_TIME_NS
from support.checks import eventually
from support.failures import UNAVAILABLE

NOTES = Path(__file__).resolve().parents[1] / "formats" / "6" / "notes"
PREPARED = ("prepared",) * 3
FIXTURE_DAYS = "--since 2025-01-15T00:00:00Z --until 2025-01-17T00:00:00Z"
START_NODE = 1
NOTE_FIELDS = {1: "actor", 2: "reason", 3: "ticket", 4: "action", 5: "idempotency_key", 7: "evidence"}
AUDIT_FIELDS = {4: "action", 5: "actor", 6: "reason", 7: "ticket", 9: "payment", 10: "account"}


def strings(message, names):
    return {name: message.get(number, [b""])[0].decode() for number, name in names.items()}


def notes_on_the_wire(cluster, node):
    """Returns the stored operator notes of a node as ReadRecords sends them."""
    status, _, reply = cluster.call("ReadRecords", {1: node, 2: 1, 3: 1000})
    notes = []
    for event in map(decode, decode(reply.get(1, [b""])[0]).get(1, [])):
        record = decode(event.get(13, [b""])[0])
        if 20 in record and event[6][0] not in RUN_TIME_NS:
            note = decode(record[20][0])
            notes.append({"lsn": event[4][0], **strings(note, NOTE_FIELDS), "look_again_ns": note.get(9, [0])[0]})
    return {"status": status, "notes": without_built_in_alerts(notes)}


def audit_on_the_wire(cluster):
    status, _, reply = cluster.call("ListOrders", {2: 1000})
    return {"status": status, "orders": without_built_in_alerts([strings(decode(order), AUDIT_FIELDS) for order in reply.get(1, [])])}


def references(document):
    return [row["refs"]["reference"] for row in document["transactions"]] if "transactions" in document else document


def shape(document):
    """Keeps the top-level keys and their types, for output that consists of prose or of a varying number of rows."""
    return {key: type(value).__name__ for key, value in document.items()}


def report_with(*words):
    """A report is prose. This keeps its structure, and whether it quotes the given names and reasons."""
    def select(report):
        if "error" in report:
            return report
        return {"keys": shape(report), "fact": shape(report["facts"][0]), "table": shape(report["tables"][0]),
                "quotes": {word: word in json.dumps(report) for word in words}}
    return select


def open_fixture(check, cluster, name, options=""):
    cluster.unpack(NOTES / f"{name}.tar.gz")
    cluster.start(options)
    check.new_cluster = False


def check_wire(check, cluster, nodes):
    for node in nodes:
        check.check(f"gRPC ReadRecords: notes of {node}", lambda: notes_on_the_wire(cluster, node), repeatable=True)


def approvals(check, cluster):
    open_fixture(check, cluster, "approvals")
    cluster.wait_for_payment("PENDING", state="blocked")
    check.read("audit --each")
    check.check("gRPC ListOrders", lambda: audit_on_the_wire(cluster), repeatable=True)
    check_wire(check, cluster, "TABC")
    for reference in "APPROVED DECLINED WITHDRAWN EXPIRED PENDING PENDING-ALL CLAIMED RELEASED TAKEN-OVER REMINDED INFORMED PAID".split():
        check.read(f"tx show {reference}")
    for expression in "is:stuck", "is:to-approve", "claimed:none", "claimed:Ben", "is:heuristic", "is:look-again", "is:to-tell":
        check.read(f"tx list --filter {expression}", references)
    for expression in "is:refused", "by:Ben", "APPROVED":
        check.read(f"audit --filter {expression}")
    for command in "alerts", "alert-rule list", "user list", "tx advise PENDING", "account list":
        check.read(command)
    check.read("report payment APPROVED", report_with("Ana Ruiz", "Ben Roth", "the customer is waiting", "we will call back", "CASE-1"))
    check.read(f"report incident {FIXTURE_DAYS}", report_with("Old payments", "Cleo Marsh", "a backup may exist", "my shift ends"))
    check.read("tx list --at 2025-01-16T00:00:00Z")

    # Stored requests and claims still take effect, and stored keys are still recognised.
    check.new_cluster = True
    check.run("--as 'Ana Ruiz' tx resolve PENDING --rollback --branch A --reason 'the hold blocks the rent' --ticket CASE-1 --key ask-PENDING",
              "--as 'Ana Ruiz' tx resolve DECLINED --commit --branch A --reason 'the goods were delivered' --ticket CASE-1 --key ask-DECLINED",
              "--as 'Ana Ruiz' tx resolve WITHDRAWN --rollback --branch A --reason 'the customer cancelled' --ticket CASE-1 --key ask-WITHDRAWN",
              "tx approve EXPIRED", "tx approve DECLINED", "tx approve WITHDRAWN", "tx approve APPROVED", "tx approve PENDING",
              "tx approve PENDING-ALL", "tx release CLAIMED", "tx claim TAKEN-OVER --reason 'Ben has left'", "alert-rule remove 'Old payments'")
    for reference in "PENDING", "PENDING-ALL":
        check.read(f"tx show {reference}", lambda payment: {
            "request": payment["request"], "heuristic": [branch["heuristic"] for branch in payment["branches"]]})


def rejections(check, cluster):
    open_fixture(check, cluster, "rejections")
    check.read("audit --filter is:refused --limit 3")
    check.read("audit --each", lambda document: len(document["orders"]))
    check.read("tx show PAID")


def operations(check, cluster):
    open_fixture(check, cluster, "operations")
    cluster.wait_for_payment("UNSETTLED", state="committed")
    # Its forced outcome matches the decision, so it closes by itself since 0.7.0. The golden file has that state.
    eventually(lambda: cluster.run("tx show UNHARMED").json["branches"][0]["state"] == "forgotten")
    # The upgrade adds a note for the branch that was forgotten against the decision.
    check.read("audit --each", lambda audit: audit | {"orders": [row for row in audit["orders"] if row["reason"] != "A keeps its forced rollback"]})
    check_wire(check, cluster, "TABC")
    for reference in "ABORTED REFUSED UNHARMED COMPENSATED DELIVERED NEXT-DAY".split():
        check.read(f"tx show {reference}")
    for reference in "FORGOTTEN", "DAMAGED":
        # The release offered to return these payments although the payer was never debited. That has been corrected.
        check.read(f"tx show {reference}", lambda payment: payment | {"next_types": type(payment["next_types"]).__name__})
    for command in ("tx list", "tx advise DAMAGED", "tx compensate DAMAGED", "alerts", "alert-rule list", "channel list", "user list", "type list",
                    "scheduled list", "scheduled show LATER", "account list", "account show W-1", "account show W-2", f"account history {MARA}",
                    "account locks", "settle positions", "fault list"):
        check.read(command)
    # The unpacked logs are copies, so they skip a random number of incarnations.
    check.read("node list", lambda listed: listed | {"nodes": [node | {"incarnation": type(node["incarnation"]).__name__} for node in listed["nodes"]]})
    check.read("report payment COMPENSATED", report_with("T is away", "T had decided COMMIT", "CASE-6"))
    check.read(f"report incident {FIXTURE_DAYS}", report_with("Any payment", "Large total", "court order 17"))
    for command in "report shift", "tx timeline PAID", "events --since 1 --node A", "log verify", "alert-rule suggest":
        check.read(command, shape)


def xa(check, cluster):
    """Both servers are a socket that never answers, so everything shown comes from the logs."""
    servers = "drill-pg", "drill-my"
    path = cluster.directory / ".s.PGSQL.5432"
    uris = f"postgresql://drill@/postgres?host={cluster.directory}", f"mariadb://drill@localhost/?socket={path}"
    (cluster.directory / "databases.json").write_text(json.dumps(
        {"databases": [{"name": name, "uri": uri, "environment": "drill"} for name, uri in zip(servers, uris)]}))
    cluster.environment["INDOUBT_DATABASES"] = str(cluster.directory / "databases.json")

    def read(name, produce):
        def with_all_logs():
            # The daemon stops the node of a server that has timed out, and the log of a stopped node cannot be read.
            for server in servers:
                cluster.call("ControlNode", {1: server, 2: START_NODE, 3: "owner"})
            return produce()
        check.check(name, with_all_logs, repeatable=True, retrying=[UNAVAILABLE, "already up|up already"])

    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(str(path))
        listener.listen()
        open_fixture(check, cluster, "xa", "--databases --environment drill")
        read("audit", lambda: [row for row in cluster.audit() if row["at"] not in RUN_TIME_NS])
        read("tx list", lambda: cluster.run("tx list").json)
        for node in "INDOUBT", *servers:
            read(f"gRPC ReadRecords: notes of {node}", lambda: notes_on_the_wire(cluster, node))
        for row in cluster.do("tx list")["transactions"]:
            read(f"tx advise {row['xid']}", lambda: cluster.run(f"tx advise {row['xid']}").json)
        for reference in "end-unknown", "ended-both-ways":
            read(f"tx show {reference}", lambda: cluster.payment(reference))


def payments(check, cluster):
    """Commands that write, and their errors, in a new cluster."""
    check.check("indoubtd --json", cluster.start)
    transfer = f"submit --from {MARA} --to {VELO} --wait applied"
    check.run("submit --demo --reference INV-1 --key key-1 --wait applied", "submit --demo --reference INV-1 --key key-1 --wait applied",
              f"{transfer} --amount 1.00 --key key-1", f"{transfer} --amount 99999.00 --reference TOO-MUCH",
              f"{transfer} --amount 0", f"{transfer} --amount 1.001", f"{transfer} --amount many", f"{transfer} --amount 1 --currency XXY",
              f"{transfer} --amount 1 --protocol none", f"{transfer} --amount 1 --type none", f"{transfer} --amount 1 --execution-date 2099-13-01",
              f"submit --from {MARA} --to NOBODY --amount 1", "submit", "submit --no-such-option", "no-such-command",
              f"{transfer} --amount 50.00 --type card-authorise --reference CARD --key key-card",
              "submit --type card-capture --of CARD --amount 60.00 --wait applied",
              "submit --type card-capture --of CARD --amount 40.00 --wait applied",
              "submit --type return --of INV-1 --amount 20.00 --code AC04 --wait applied",
              "submit --type return --of NOTHING --code AC04",
              "submit --demo --reference RENT --key key-rent --execution-date 2099-12-31", "scheduled cancel RENT --reason 'the lease has ended'",
              "scheduled cancel RENT --reason 'the lease has ended'", "scheduled cancel NOTHING --reason none", "scheduled show NOTHING",
              "tx show NOTHING", "tx advise NOTHING", "tx list --filter 'age>>'", "audit --filter 'at:never'", "report payment NOTHING")

    header = "end_to_end_id,debtor_account,creditor_account,amount,currency\n"
    (cluster.directory / "wages.csv").write_text(f"{header}WAGE-1,{MARA},{VELO},1.25,EUR\nWAGE-2,{MARA},NOBODY,2.25,EUR\n")
    (cluster.directory / "broken.csv").write_text("no,known,columns\n1,2,3\n")
    (cluster.directory / "types.txt").write_text("wage debit payer amount; credit payee amount\n")
    check.run("import wages.csv --dry-run", "import wages.csv", "import wages.csv", "import broken.csv", "import missing.csv",
              "type load types.txt --reason 'wages get a type'", "type load broken.csv --reason none")

    check.run("account open W-1 --node B --holder Noor --kind wallet --balance 50.00 --alias phone:+4940123",
              "account open W-1 --node B --holder Other --currency USD", "account open W-2 --node Z", "account show NOBODY",
              "account set W-1 --max-balance 1000.00 --daily-limit 500.00 --reason limits", "account set NOBODY --max-balance 1.00",
              "account freeze W-1 --reason 'court order'", f"submit --from W-1 --to {MARA} --amount 1.00 --wait applied",
              "account unfreeze W-1 --reason lifted", "account close W-1 --reason moved", f"account close W-1 --to {VELO} --reason moved",
              "account unfreeze W-1 --reason mistake")
    check.run("settle close", "settle agent Z", "settle agent C", "submit --demo --reference CLEARED --wait applied", "settle close",
              "settle run", "settle fund A 500.00 --key key-fund", "settle run", "settle cap A 10.00",
              "submit --demo --reference CAPPED --wait applied", "settle credit A 20.00 --reason bonds", "settle repay A 10.00")
    check.run("alert-rule add Slow --when 'took>2h' --reason latency", "alert-rule add Bad --when sometimes", "alert-rule add Bad --when 'count>1' --within 1s",
              "alert-rule remove Slow", "alert-rule remove Slow", "channel set --webhook not-a-url", "channel test mail", "channel test window")
    check.run("backup copy", "restore copy --data restored", select=shape)
    check.run("backup copy", "restore nothing --data other")


def actions(check, cluster):
    """Operator actions, permissions and approvals, and their errors, in a new cluster."""
    cluster.start()
    check.run("user add Ana --permissions act --token-file ana.token", "user add Ben --permissions act,approve --token-file ben.token",
              "user add Cleo --permissions look --token-file cleo.token", "user add Ana --permissions act --token-file other.token",
              "user add Dan --permissions everything --token-file dan.token", "user set Nobody --permissions act", "user remove Nobody",
              "user approval-threshold 100EUR", "user approval-threshold many", "@ana user remove Ben", "@cleo submit --demo", "@missing tx list",
              "node crash Z", "node start A", "node resume A", "fault add nonsense", "fault clear 99",
              "submit --demo --reference PAID --wait applied", "tx abort PAID", "tx approve PAID", "tx forget PAID --branch A",
              "tx resolve PAID --rollback --branch A --reason late", "tx compensate PAID --reason none", "tx release PAID",
              "tx note PAID later --due 2099-01-01T09:00:00Z", "tx note PAID 'called back' --ticket CASE-1", "tx abort NOTHING",
              "fault add hold YES from C to T")
    cluster.do("submit --demo --reference HELD --wait none")
    cluster.wait_for_branches("HELD", *PREPARED)
    check.run("tx deliver HELD", "tx refuse HELD --branch A", "tx abort HELD --reason 'the customer called'", "fault clear")
    cluster.wait_for_branches("HELD", *["aborted"] * 3)

    cluster.do("fault add crash before force COMMIT at T")
    cluster.run("submit --demo --reference STUCK --wait none")
    cluster.wait_for_node("T", "down")
    cluster.wait_for_branches("STUCK", *PREPARED)
    cluster.wait_for_payment("STUCK", state="blocked")
    ask = "@ana tx resolve STUCK --rollback --branch A --reason 'T is away'"
    check.run("submit --demo --reference NO-COORDINATOR", "tx abort STUCK", "@cleo tx claim STUCK", "@ana tx claim STUCK",
              "@ben tx release STUCK")
    cluster.do_when_allowed("@ben tx claim STUCK --reason 'Ana is at lunch'")
    check.run("@ben tx release STUCK --reason 'my shift ends'",
              "@ana tx note STUCK --customer-informed 'We will call back.'", "tx resolve STUCK --rollback --branch Z --reason none",
              "tx resolve STUCK --branch A --reason none", f"{ask} --key ask-1", f"{ask} --key ask-1", f"{ask} --key ask-other",
              "@ana tx approve STUCK", "@ben tx decline STUCK", "@ben tx decline STUCK --reason 'T is back soon'", f"{ask} --key ask-1",
              f"{ask} --key ask-2", "@ana tx decline STUCK", f"{ask} --key ask-2", f"{ask} --key ask-3", "node pause C")
    cluster.wait_for_note("request lapsed")
    check.run("node resume C", "@ben tx approve STUCK", f"{ask} --key ask-4", "@ben tx approve STUCK", f"{ask} --key ask-4",
              "@ben tx approve STUCK")

    xid = cluster.wire_xid("STUCK")
    force = {1: xid, 2: 3, 3: "B", 4: "Ana", 5: "T is away", 7: "wire-1"}
    check.call("no token", "GetInfo", {}, "")
    check.call("wrong token", "GetInfo", {}, "not-the-token")
    check.call("unknown method", "NoSuchMethod", {})
    check.call("no permission", "Order", force | {4: "Cleo", 7: "wire-0"}, cluster.token("cleo"))
    check.call("no action", "Order", force | {2: 0, 7: "wire-2"})
    check.call("no actor", "Order", force | {4: "", 7: "wire-3"})
    check.call("no reason", "Order", force | {5: "", 7: "wire-4"})
    check.call("unknown branch", "Order", force | {3: "Z", 7: "wire-5"})
    check.call("approval requested", "Order", force, cluster.token("ana"))
    check.call("key of another action", "Order", force | {2: 2}, cluster.token("ana"))
    check.call("declined", "Order", {1: xid, 2: 13, 4: "Ben", 5: "wait", 7: "wire-6"}, cluster.token("ben"))
    check.call("request repeated after the decline", "Order", force, cluster.token("ana"))
    check.call("unmask", "Order", {2: 10, 4: "owner", 5: "the customer called", 7: "wire-7"})
    check.call("node is down", "ReadRecords", {1: "T", 2: 1})
    check.run("node start T")
    cluster.wait_for_payment("STUCK", state="aborted", held_minor=0)
    for name, method, request in (
            ("empty", "Submit", {}), ("empty", "GetTransaction", {}), ("unknown", "ResolveReference", {1: "NOTHING"}),
            ("bad filter", "ListTransactions", {1: "age>>"}), ("bad page token", "ListTransactions", {3: "nonsense"}),
            ("bad filter", "ListOrders", {1: "at:never"}), ("unknown node", "ReadRecords", {1: "Z"}),
            ("unknown node", "ControlNode", {1: "Z", 2: 1, 3: "owner", 5: "wire-8"}), ("bad rule", "AddFault", {1: "nonsense", 2: "owner", 3: "wire-9"}),
            ("unknown account", "GetAccountHistory", {1: "NOBODY"}), ("unknown account", "SetAccount", {1: "NOBODY", 3: "owner", 6: "wire-10", 10: 1}),
            ("unknown payment", "WithdrawParked", {1: "NOTHING", 2: "owner", 3: "none", 5: "wire-11"}),
            ("unknown rule", "RemoveRule", {1: "Nothing", 2: "owner", 4: "wire-12"}), ("empty", "ChangePeople", {}), ("empty", "Settle", {}),
            ("empty", "SetRule", {}), ("empty", "OpenAccounts", {})):
        check.call(name, method, request)

    def new_notes():
        """Rejections are written asynchronously, so the order varies. So does the number of Ben's early attempts to take over. The record
        that begins STUCK is not forced, so it survives the coordinator's crash only if another write has flushed it."""
        rows = [row for row in audit_on_the_wire(cluster)["orders"] if (row["actor"], row["action"]) != ("Ben", "refused: claim")
                and (row["action"], row["payment"]) != ("pay", "STUCK")]
        return sorted(rows, key=lambda row: (row["action"], row["actor"], row["payment"], row["reason"]))

    check.check("gRPC ListOrders: new notes", new_notes, repeatable=True)
    check.run("user rotate-token Ana --token-file ana-2.token", "@ana tx list", "user set Ben --permissions look", "user remove Cleo")


def startup(check, cluster):
    """A daemon that cannot start, a cluster that cannot be reached, and a cluster that forbids faults."""
    def start_fails(*options):
        done = subprocess.run([cluster.daemon_program, "--data", cluster.data, *options], env=cluster.environment, capture_output=True,
                              encoding="utf-8", timeout=TIMEOUT_S, check=False)
        return {"exit_code": done.returncode}

    check.run("tx list", "database list", "branches list", "database remove nothing", "database add 'bad name' nonsense")
    check.check("indoubtd with an invalid option", lambda: start_fails("--participants", "99"))
    cluster.start("--environment production")
    check.run("fault add drop YES from A to T", "node crash A")
    check.check("indoubtd on a directory that is in use", start_fails)
    cluster.stop()
    check.run("node list")
    for database in cluster.data.glob("*.db"):
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("PRAGMA user_version = 9999")
    check.check("indoubtd on data of a later version", start_fails)


NEW_CLUSTERS = {scenario.__name__: scenario for scenario in (payments, actions, startup)}
SCENARIOS = {scenario.__name__: scenario for scenario in (approvals, rejections, operations, xa)} | NEW_CLUSTERS
