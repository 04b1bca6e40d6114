# SPDX-License-Identifier: GPL-3.0-or-later
"""Selects payments by their exact names, and approves a bulk request once. The oracle is the sum of the amounts that must stay paid."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.forced.bulk_test import REASON, Cluster
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches

ALIKE = {"INV-1": (1, "EUR"), "INV-2": (2, "EUR"), "INV-10": (4, "EUR"), "XINV-1": (8, "EUR"), 'rent, "May"': (16, "EUR")}
ANA, BEN = ("--as", "ana"), ("--as", "ben")


def listed(bank, expression):
    return sorted(row["refs"]["reference"] for row in bank("tx", "list", "--filter", expression)["transactions"])


def results(reply):
    return {row["reference"]: row["result"] for row in reply["results"]}


def an_equals_sign_matches_the_whole_text(bank):
    bank.open("PAYEE-EUR-2", "B", 0)
    bank.submit(ALIKE, "applied")
    bank.pay("OTHER", 1, "--wait", "applied", payer="PAYER-EUR", payee="PAYEE-EUR-2")
    equal([row["account"] for row in bank("account", "list", "--filter", "account=PAYEE-EUR")["accounts"]], ["PAYEE-EUR"])
    for _ in "in memory", "from the history":
        eventually(lambda: equal(listed(bank, "ref:INV-1"), ["INV-1", "INV-10", "XINV-1"]))
        equal(listed(bank, "ref=inv-1,INV-2"), ["INV-1", "INV-2"])
        equal(listed(bank, "ref=INV-1*"), ["INV-1", "INV-10"])
        equal(listed(bank, "ref:INV-1 ref!=INV-1"), ["INV-10", "XINV-1"])
        equal((len(listed(bank, "account=PAYEE-EUR")), listed(bank, "account=EE-EUR")), (len(ALIKE), []))
        bank.restart()


def only_the_named_payments_are_forced(bank):
    bank.crash_coordinator(ALIKE)
    rollback = "tx", "resolve", "--rollback", *REASON, "--yes"
    matches("INV-3.*Nothing was done", bank.error(*rollback, "INV-1", "INV-3"))
    matches("partial reference", bank.error(*rollback, "INV-1", "XINV"))
    equal(bank.forced_banks(), {})
    equal(results(bank(*rollback, "INV-1", "INV-2", "INV-1")), {"INV-1": "done", "INV-2": "done"})
    (bank.directory / "names").write_text('\r\n "rent, ""May""" \r\n', encoding="utf-16")
    equal(results(bank(*rollback, "--list", "names")), {'rent, "May"': "done"})
    equal(set(bank.forced_banks()), {"INV-1", "INV-2", 'rent, "May"'})
    bank.run("tx", "claim", "--list", "-", "--yes", stdin="XINV-1\nINV-10")
    eventually(lambda: equal(listed(bank, "claimed:me"), ["INV-10", "XINV-1"]))


def an_abort_does_not_hide_scheduled_payments(bank):
    bank.pay("WAGE", 5, "--execution-date", "2090-01-31", payer="PAYER-EUR", payee="PAYEE-EUR")
    for command in ["abort"], ["resolve", "--rollback", *REASON]:
        matches("1 scheduled or held payment", bank.run("tx", *command, "--filter", "ref=WAGE", "--yes", codes=(1,)).messages)
        for expression in "ref=OTHER", "ref=WAGE is:open":
            bank.run("tx", *command, "--filter", expression, "--yes")


def request_rollback(bank, *names, actor=ANA):
    reply = bank(*actor, "tx", "resolve", *names, "--rollback", *REASON, "--yes", "--key", "run", codes=(1,))
    equal(results(reply), dict.fromkeys(names, "awaiting approval"))
    return reply["batch"]


def one_approval_answers_a_bulk_request(bank):
    bank.crash_coordinator(ALIKE)
    bank("user", "approval-threshold", "0.50EUR")
    batch, other = request_rollback(bank, "INV-1", "INV-2", "INV-10"), request_rollback(bank, "XINV-1", 'rent, "May"', actor=("--as", "eva"))
    assert batch != other, "the same key of another user must not join the batch"
    equal(listed(bank, f"batch:{batch}"), ["INV-1", "INV-10", "INV-2"])
    equal(set(results(bank(*ANA, "tx", "approve", "--batch", batch, "--yes", codes=(1,))).values()), {"refused"})
    matches("heuristic damage of 7.00 EUR(?s:.*)Add --yes", bank.run(*BEN, "tx", "approve", "--batch", batch, codes=(2,)).text)
    matches("no request", bank.error(*BEN, "tx", "approve", "--batch", "abc", "--yes"))
    equal(bank.forced_banks(), {})

    bank(*BEN, "tx", "decline", "INV-10", "--reason", "not this one")
    equal(results(bank(*BEN, "tx", "approve", "--batch", batch, "--yes", codes=(1,))), {"INV-1": "done", "INV-2": "done", "INV-10": "skipped"})
    equal(bank(*BEN, "tx", "approve", "--batch", batch, "--yes", codes=(1,))["ordered"], False)
    equal(set(results(bank(*BEN, "tx", "decline", "--batch", other, "--reason", "no", "--yes")).values()), {"done"})
    equal((set(bank.forced_banks()), listed(bank, "is:to-approve")), ({"INV-1", "INV-2"}, []))


def an_expired_request_is_skipped_and_named(bank):
    bank.crash_coordinator({"INV-1": (1, "EUR"), "INV-2": (2, "EUR")})
    bank("user", "approval-threshold", "0.50EUR")
    batch = request_rollback(bank, "INV-1", "INV-2")
    bank.restart()
    bank.await_decisions()
    reply = eventually(lambda: bank(*BEN, "tx", "approve", "--batch", batch, "--yes", codes=(1, 2))["preview"])
    equal({row["reference"]: "expired" in row["reason"] for row in reply["payments"]}, {"INV-1": True, "INV-2": True})
    equal(bank.forced_banks(), {})


def only_a_departure_from_the_decision_needs_approval(bank):
    bank.crash_coordinator({"RIGHT": (200, "EUR")}, {"DISMISSED": (300, "EUR"), "CORRECTED": (400, "EUR"), "KEPT": (500, "EUR")})
    for name, banks in ("RIGHT", "AB"), ("DISMISSED", "A"), ("CORRECTED", "A"), ("KEPT", "AB"):
        for node in banks:
            bank("tx", "resolve", name, "--rollback", "--branch", node, *REASON)
    bank("user", "approval-threshold", "100EUR")
    bank("node", "restart", "T")
    bank.await_decisions()
    bank(*ANA, "tx", "forget", "RIGHT", "--branch", "A")
    bank(*ANA, "tx", "close", "CORRECTED", "--as", "paid", *REASON)
    for name, *command in ["DISMISSED", "forget", "--branch", "A"], ["KEPT", "forget", "--branch", "A"], ["KEPT", "close", "--as", "unpaid"]:
        for _ in "the request", "its retry":
            reply = bank(*ANA, "tx", *command, name, *REASON, "--key", name + command[0], codes=(1,))
            equal(reply["error"]["reason"], "APPROVAL_PENDING")
        equal(listed(bank, f"ref={name} is:uncorrected is:to-approve"), [name])
        matches("own request", bank.error(*ANA, "tx", "approve", name))
        bank(*BEN, "tx", "approve", name)
    eventually(lambda: equal((listed(bank, "result:dismissed"), listed(bank, "is:kept-rollback")), (["DISMISSED"], ["KEPT"])))
    equal(bank.books()["PAYEE-EUR"], (70_000, 0))
    forgetting = [row for row in bank("audit", "--filter", "DISMISSED")["orders"] if row["action"] == "forget"]
    equal([(row["actor"], "approved by ben" in row["reason"]) for row in forgetting], [("ana", True)])


if __name__ == "__main__":
    CASES = [an_equals_sign_matches_the_whole_text, only_the_named_payments_are_forced, an_abort_does_not_hide_scheduled_payments,
             one_approval_answers_a_bulk_request, an_expired_request_is_skipped_and_named, only_a_departure_from_the_decision_needs_approval]
    ARGUMENTS = argument_parser(__doc__, CASES).parse_args()
    run_each(ARGUMENTS.only or CASES, lambda: Cluster(ARGUMENTS.bin))
