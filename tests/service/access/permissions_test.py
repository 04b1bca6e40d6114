# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls every RPC with every permission, over gRPC and HTTP, and does each permission's work on the command line."""
import hashlib
import json
import sys
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import DaemonWithUsers, add_cluster_user
from hosts.harness import running_cluster
from support.api import SERVICE, Client, grpc, operator
from support.cases import run_parts
from support.checks import PATIENCE_S, equal, eventually, matches
from support.connect import post

# Each key lists alternatives with "|", and permissions that are needed together with ",". The owner may make every call that needs no invitation.
METHODS = {
    "look": """GetInfo Watch GetClock ListTypes GetRiskRules TryRiskRules GetFollowUps ListParked ListTransactions ExportTransactions
        ResolveReference GetPayment GetTransaction GetTimeline ReadRecords CutLogs ReadMoment GetHistorySpan GetSummary ListCauses ListOrders ListFaults
        ListRules TryRule ListAccounts GetAccountHistory GetStatement ReadBooks ListDifferences KeepTrace ListPeople ListApplications GetPositions CompareStore ReadFeed ListSubscriptions
        GetRecovery ListRequests Examine GetSharing PreviewClosing QuotePayoff ListEvents GetRequestHealth""",
    "act|resolve": "Order ResolvePayment ClosePayment AcknowledgeAlert",
    "act|submit": "Submit Pay Enqueue WithdrawParked",
    "act|submit|resolve": "CancelPayments RequestApproval",
    "act|submit|resolve|approve": "AnswerRequest",
    "act|accounts": "OpenAccounts SetAccount CloseAccount",
    "act|submit,accounts": "PayOffLoan",
    "act|publish": "AckFeed",
    "act": """MarkPayment ControlNode AddFault ClearFaults SetRule RemoveRule TestWay AddSilence RemoveSilence RecordReconciliation
        ResolveDifferences RepairStore Settle SetSubscription SetRequestThreshold""",
    "approve": "DecideReview",
    "administer": "LoadTypes LoadRiskRules DownloadBackup ChangePeople AcceptRecovery InviteUser ChangeApplication ApplyCluster",
    "owner": "SetSharing",
    "invitation": "AcceptInvitation",
}
PAYMENT_ACTIONS = {
    "look": "UNMASK",
    "act|resolve": "UNSPECIFIED ABORT RESOLVE_COMMIT RESOLVE_ROLLBACK FORGET RETRY REFUSE DELIVER NOTE CLAIM RELEASE COMPENSATE",
    "approve": "APPROVE",
    "act|resolve|approve": "DECLINE",
}
NODE_ACTIONS = {"act": "UNSPECIFIED START STOP CRASH RESTART PAUSE RESUME KILL_HOST DRAIN", "administer": "ACCEPT_LOSS"}
STREAMS = "Watch Pay ExportTransactions ReadBooks ReadMoment ListCauses TryRule ReadFeed DownloadBackup"
LOAN = {"payment": {"recurrence": {"loan": {"principal_minor": 100}}}}
USERS = ["look", "resolve", "submit", "accounts", "publish", "act", "approve", "administer", "submit,accounts", "resolve,submit,accounts,publish,approve,administer"]


def rows(table, declared, prefix=""):
    found = [(prefix + name, needs) for needs, names in table.items() for name in names.split()]
    differing = {name for name, _ in found} ^ set(declared)
    assert not differing, f"the table and the .proto files differ in {differing}"
    return found


def calls():
    for method, needs in rows(METHODS, SERVICE.methods_by_name):
        yield method, {}, needs
    for action, needs in rows(PAYMENT_ACTIONS, operator.OrderAction.keys(), "ORDER_ACTION_"):
        yield "Order", {"action": action}, needs
        yield "Order", {"action": action, "pays_file": True}, "act|submit" if action == "ORDER_ACTION_NOTE" else needs
    for action, needs in rows(NODE_ACTIONS, operator.NodeAction.keys(), "NODE_ACTION_"):
        yield "ControlNode", {"action": action}, needs
    yield "ReadFeed", {"subscription": "books"}, "act|publish"
    yield "Submit", {"payment": {"recurrence": {"every": "PERIOD_MONTH"}}}, "act|submit"
    yield "Submit", LOAN, "act|submit,accounts"
    yield "Pay", {"items": [{"id": 1}, {"id": 2} | LOAN]}, "act|submit,accounts"


def verdict(client, method, fields, retries=20):
    """Most requests are incomplete, so an error about their content also shows that the caller was admitted."""
    message = SERVICE.methods_by_name[method].input_type
    module = sys.modules[message.file.name.replace(".proto", "_pb2").replace("/", ".")]
    request = getattr(module, message.name)(**fields).SerializeToString()
    replies = client.channel.unary_stream(f"/{SERVICE.full_name}/{method}")(request, PATIENCE_S, client.metadata, wait_for_ready=True)
    try:
        next(replies, None)
    except grpc.RpcError as error:
        if retries and error.code().name in ("CANCELLED", "UNAVAILABLE"):  # An admitted ApplyCluster restarts the daemon under later calls.
            return verdict(client, method, fields, retries - 1)
        if error.code().name not in ("INVALID_ARGUMENT", "NOT_FOUND", "FAILED_PRECONDITION"):
            return error.code().name
    finally:
        replies.cancel()
    return "admitted"


def verdict_over_http(url, client, method, fields):
    status, reply = post(url, method, fields, dict(client.metadata)["authorization"])
    return "admitted" if status == 200 or reply["code"] in ("invalid_argument", "not_found", "failed_precondition") else reply["code"].upper()


def walk(owner, tokens, verdict=verdict, methods=SERVICE.methods_by_name):
    wrong = []
    for method, fields, needs in calls():
        if method not in methods:
            continue
        callers = [("owner", owner, "admitted"), ("unknown token", Client(owner.channel, "0" * 64), "UNAUTHENTICATED")]
        for user, token in tokens.items():
            allowed = any(set(option.split(",")) <= {"look", *user.split(",")} for option in needs.split("|"))
            callers.append((user, Client(owner.channel, token), "admitted" if allowed else "PERMISSION_DENIED"))
        if needs == "invitation":
            callers = [(user, client, "UNAUTHENTICATED") for user, client, _ in callers]
        wrong += [f"{method} {fields} by {user}: {actual}, expected {expected}"
                  for user, client, expected in callers if (actual := verdict(client, method, fields)) != expected]
    assert not wrong, "\n".join(wrong)


def every_rpc_with_every_permission_after_a_restart(daemon):
    declared = SERVICE.file.pool.FindMessageTypeByName("indoubt.v1.Person").fields_by_name
    equal(set(declared) - set(USERS), {"name"})
    tokens = {user: daemon.add_user(user) for user in USERS if user != "act"} | {"act": "a" * 64}
    # This user is stored as the first release stored them.
    file = daemon.directory / "data/people.json"
    stored = json.loads(file.read_text())
    stored["people"].append({"person": {"name": "act", "act": True}, "tokenHash": hashlib.sha256(b"a" * 64).hexdigest()})
    file.write_text(json.dumps(stored))
    daemon.restart()
    daemon.run("recovery", "accept", "people.json", "--reason", "edited by hand")
    walk(daemon.client, tokens)
    unary = set(SERVICE.methods_by_name) - set(STREAMS.split())
    walk(daemon.client, tokens, partial(verdict_over_http, daemon.ready["http"]), unary)


def every_rpc_through_a_standby_gateway(cluster):
    tokens = {user: add_cluster_user(cluster, user) for user in USERS}
    standby = cluster.standby().client
    eventually(lambda: equal(verdict(Client(standby.channel, tokens[USERS[-1]]), "GetInfo", {}), "admitted"))
    walk(standby, tokens)


def denied(daemon, command, user):
    output = daemon.ctl(command, user, codes=(1, 2))
    matches("permission denied", output)
    return output


def accounts(daemon):
    return {row.account: (row.posted_minor, row.state) for row in daemon.client.rows("ListAccounts", "accounts")}


def work_that_pays_and_changes_accounts_needs_both(daemon):
    both = "submit,accounts"
    for user in "submit", "accounts", both:
        daemon.add_user(user)
    for account in "IDA-1 --balance 50", "OLE-1", "EMPTY-1":
        daemon.ctl(f"account open {account} --node A", "accounts")
    daemon.ctl("account close EMPTY-1 --reason unused", "accounts")
    for name, payee in ("known", "OLE-1"), ("new", "NEW-1"):
        (daemon.directory / f"{name}.csv").write_text(f"from,to,amount,currency,reference\nIDA-1,{payee},5.00,EUR,{name}\n")
    daemon.ctl("import known.csv", "submit")
    eventually(lambda: matches(r"submit .*known\.csv", daemon.ctl("audit")))
    assert "denied" not in daemon.ctl("audit")
    eventually(lambda: equal([accounts(daemon)[name][0] for name in ("IDA-1", "OLE-1")], [4500, 500]))

    before = accounts(daemon)
    loan = "loan open CAR-7 --account IDA-1 --amount 1000.00 --rate 10 --months 12"
    close, opening_import = "account close OLE-1 --to IDA-1 --reason moved", "import new.csv --open-accounts 900"
    for command in loan, close:
        for user in "submit", "accounts":
            denied(daemon, command, user)
    matches("the accounts or act permission", denied(daemon, opening_import, "submit"))
    matches("the accounts or act permission.*both submit and accounts", denied(daemon, loan, "submit"))
    matches("the submit or act permission", denied(daemon, "import known.csv", "accounts"))
    equal(accounts(daemon), before)
    for command in loan, close, opening_import:
        daemon.ctl(command, both)

    eventually(lambda: matches("instalment 1", daemon.ctl("scheduled list")))
    denied(daemon, "scheduled cancel loan/CAR-7 --reason forgiven", "submit")
    daemon.ctl("scheduled cancel loan/CAR-7 --reason repaid", both)
    daemon.ctl("submit --demo --key rent --execution-date 2100-01-01 --every month", "submit")
    daemon.ctl("scheduled cancel rent --reason moved", "submit")


def resolving_keeps_approvals_and_reviews(daemon):
    def stuck():
        return len(daemon.client.call("ListTransactions", filter="is:blocked").transactions)

    for user in "resolve", "submit", "approve":
        daemon.add_user(user)
    (daemon.directory / "rules.txt").write_text("rule large 60 amount>=200\n")
    daemon.ctl("risk load rules.txt --reason test")
    daemon.ctl("submit --from DE37900000010000471108 --to LU289990000000471200 --amount 200.00 --key large", "submit")
    for user in "resolve", "submit":
        denied(daemon, "review release large --reason checked", user)
    daemon.ctl("review reject large --reason checked", "approve")

    daemon.ctl("user approval-threshold 100EUR")
    daemon.ctl("fault add crash before force COMMIT at T")
    daemon.ctl("submit --demo --reference INV-1", "submit", codes=(1,))
    eventually(lambda: equal(stuck(), 1))
    denied(daemon, "tx claim --filter is:open --yes", "submit")
    daemon.ctl("tx claim --filter is:open --yes", "resolve")
    force = "tx resolve INV-1 --rollback --branch A --reason waiting"
    matches("approv", daemon.ctl(force, "resolve", codes=(1,)))
    daemon.ctl("tx decline INV-1 --reason mistaken", "resolve")
    matches("approv", daemon.ctl(force, "resolve", codes=(1,)))
    denied(daemon, "tx approve INV-1", "resolve")
    daemon.ctl("tx approve INV-1", "approve")

    daemon.ctl("user set RESOLVE --permissions accounts")
    denied(daemon, "tx claim INV-1", "resolve")
    matches(r"\nresolve +accounts\n", daemon.ctl("user list"))
    eventually(lambda: matches("RESOLVE: accounts", daemon.ctl("audit")))


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [every_rpc_through_a_standby_gateway]),
              daemon=(DaemonWithUsers, [every_rpc_with_every_permission_after_a_restart, work_that_pays_and_changes_accounts_needs_both,
                                        resolving_keeps_approvals_and_reviews]))
