# SPDX-License-Identifier: GPL-3.0-or-later
"""What surrounds a cancellation: files, the question of a rollback, cases that close by themselves, and requests from support.

model/forced/cancellation_test.py covers the states of a payment.
"""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, eventually
from support.failures import TRANSIENT
from support.terminal import converse

REASON = "--reason", "fraud"
HEAD = "debtor_account,creditor_account,amount,currency,end_to_end_id,execution_date\n"


def state(bank, key):
    return bank("payment", "show", key)["state"]


def reason_of(reply):
    return reply["error"]["reason"]


def write_wages(bank, name, day, amounts):
    (bank.directory / name).write_text(HEAD + "".join(f"PAYER,PAYEE,{amount},EUR,{name}-{amount},{day}\n" for amount in amounts))


def make_stuck(bank, key, *options):
    bank("fault", "add", "crash before force COMMIT at T")
    bank.pay(key, 20, *options, codes=(0, 1, 2))
    eventually(lambda: equal([row["state"] for row in bank("tx", "show", key)["branches"]], ["prepared"] * 2))


def add_users(bank):
    for name, permissions in ("sam", "resolve"), ("ben", "approve,submit"), ("eve", "approve"), ("lou", "look"):
        bank("user", "add", name, "--permissions", permissions, "--token-file", f"{name}.token")
    return lambda name, *arguments, codes=(0,): bank("--token-file", f"{name}.token", *arguments, codes=codes)


def a_wrong_payroll_is_cancelled_in_one_step(bank):
    write_wages(bank, "wages.csv", "2056-02-10", range(1, 251))  # more than one call takes
    write_wages(bank, "old-wages.csv", "2056-02-10", [700])
    bank("account", "set", "PAYER", "--overdraft", 100000, *REASON)
    for name in "wages.csv", "old-wages.csv":
        bank("import", name)
    assert "payment cancel" in bank.run("tx", "abort", "--filter", "file=wages.csv", "--yes", *REASON, codes=(1,)).text
    preview = bank("payment", "cancel", "--filter", "file=wages.csv", "--dry-run")["preview"]
    equal([(day["date"], day["payments"]) for day in preview["days"]], [("2056-02-10", 250)])
    equal(state(bank, "wages.csv-1"), "scheduled")
    bank("node", "crash", "T")
    results = bank("payment", "cancel", "--filter", "file=wages.csv", "--yes", *REASON)["results"]
    equal([result["result"] for result in results], ["cancelled"] * 250)
    bank.expect_scheduled("waiting", [("", "2056-02-10")])
    equal(bank("payment", "cancel", "--filter", "file=wages.csv", "--yes", *REASON)["preview"]["already_cancelled"], 250)
    bank.restart("2056-02-10")
    bank.expect_balances({"PAYEE": 70000})

    again = bank("import", "wages.csv", "--allow-duplicates", codes=(1,))["results"]
    equal({row["code"] for row in again}, {"DS02"})
    bank.expect_balances({"PAYEE": 70000})
    for _ in range(2):
        bank("import", "wages.csv", "--allow-cancelled")
        bank.expect_balances({"PAYEE": 70000 + 100 * sum(range(1, 251))})


def an_unknown_name_stops_everything(bank):
    for key in "INV-1", "INV-10":
        bank.pay(key, 5, "--execution-date", "2056-02-10")
    assert "INV-2" in bank.error("payment", "cancel", "INV-1", "INV-2", "--yes", *REASON)
    equal(state(bank, "INV-1"), "scheduled")
    bank("payment", "cancel", "INV-1", *REASON)
    equal([state(bank, key) for key in ("INV-1", "INV-10")], ["cancelled", "scheduled"])


def too_late_names_the_way_back(bank):
    bank.pay("rent", 30, "--wait", "applied")
    (result,) = bank("payment", "cancel", "rent", *REASON, codes=(1,))["results"]
    equal(result["result"], "too-late")
    command = next(one for one in result["next"] if "return" in one)
    bank(*command.split()[1:], "--wait", "applied")
    bank.expect_balances({"PAYEE": 0})
    sale = bank.pay("sale", 40, "--type", "card-authorise", "--wait", "applied")["xid"]
    bank("submit", "--type", "card-capture", "--of", sale, "--key", "capture", "--wait", "applied")
    refund = bank("submit", "--type", "refund", "--of", "capture", "--amount", 5, "--wait", "applied")["xid"]
    for name in "sale", "capture":  # Returning the refund would debit the customer.
        commands = bank("payment", "cancel", name, *REASON, codes=(1,))["results"][0]["next"]
        assert commands and not any(refund in one for one in commands), commands


def a_rollback_of_a_scheduled_payment_needs_a_choice(bank):
    rollback = "--rollback", "--all-branches", *REASON
    for key, choice, paid in ("once", "--attempt-only", 2000), ("never", "--cancel", 2000):
        make_stuck(bank, key, "--every", "month", "--count", 2)
        equal(reason_of(bank("tx", "resolve", key, *rollback, codes=(2,))), "CHOICE_REQUIRED")
        equal(bank("tx", "show", key)["heuristic"], "none")
        bank("tx", "resolve", key, *rollback, choice)
        bank("node", "start", "T")
        eventually(lambda: equal(state(bank, key), "paid" if key == "once" else "cancelled"), 60)
        bank.expect_balances({"PAYEE": paid})
    bank.restart("2056-02-29")  # Both standing orders continue.
    bank.expect_balances({"PAYEE": 6000})


def a_terminal_asks_and_a_script_is_told(bank):
    bank("fault", "add", "hold YES from A always")
    for key in "asked", "script":
        bank.pay(key, 20, "--wait", "none")
    assert "repeating the request" in converse(bank, ["tx", "abort", "asked", *REASON], lambda shown: "c")
    assert "ends only the attempt" in bank.run("tx", "abort", "script", *REASON).messages
    bank("fault", "clear")
    eventually(lambda: equal([state(bank, key) for key in ("asked", "script")], ["cancelled", "failed"]))
    equal(reason_of(bank.pay("asked", 20, codes=(1,))), "PAYMENT_CANCELLED")
    bank.pay("script", 20)
    bank.expect_balances({"PAYEE": 2000})


def only_a_forced_outcome_that_matches_closes_itself(bank):
    for key, outcome in ("wrong", "--commit"), ("right", "--rollback"):
        make_stuck(bank, key)
        bank("tx", "resolve", key, outcome, "--all-branches", *REASON)
        bank("node", "start", "T")
    eventually(lambda: equal([state(bank, key) for key in ("wrong", "right")], ["damaged", "failed"]))
    open_cases = "tx", "list", "--filter", "is:uncompared,uncorrected"
    eventually(lambda: equal([row["refs"]["reference"] for row in bank(*open_cases)["transactions"]], ["wrong"]))
    bank("tx", "close", "right", "--as", "unpaid", *REASON)


def support_requests_a_return(bank):
    user = add_users(bank)
    bank.pay("order", 30, "--wait", "applied")
    request = "submit", "--type", "return", "--of", "order", "--amount", 10, "--request", *REASON
    equal(user("lou", *request, codes=(1, 2))["error"]["code"], "PERMISSION_DENIED")
    first = user("sam", *request, codes=(1,))["id"]
    equal(user("sam", *request, codes=(1,))["id"], first)
    bank.restart()
    eventually(lambda: equal([(one["id"], one["amount_minor"]) for one in bank("payment", "requests")["requests"]], [(first, 1000)]))
    bank("user", "set", "sam", "--permissions", "resolve,approve,submit")
    for name in "sam", "eve":
        equal(user(name, "tx", "approve", "--request", first, codes=(1,))["error"]["code"], "PERMISSION_DENIED")
    bank.expect_balances({"PAYEE": 3000})
    for _ in range(2):
        user("ben", "tx", "approve", "--request", first)
        bank.expect_balances({"PAYEE": 2000})
    second = user("sam", *request, codes=(1,))["id"]
    user("eve", "tx", "decline", "--request", second, "--reason", "no")
    user("ben", "tx", "approve", "--request", second, codes=(1,))
    equal(bank("payment", "requests")["requests"], [])
    bank.expect_balances({"PAYEE": 2000})


def a_request_pays_nothing_if_the_return_was_made_meanwhile(bank):
    user = add_users(bank)
    bank.pay("order", 30, "--wait", "applied")
    back = "submit", "--type", "return", "--of", "order", "--amount"
    asked = user("sam", *back, 10, "--request", *REASON, codes=(1,))["id"]
    bank(*back, 5, "--wait", "applied")
    assert "decline it" in user("ben", "tx", "approve", "--request", asked, codes=(1,))["error"]["message"]
    bank.expect_balances({"PAYEE": 2500})


def a_rollback_does_not_call_a_retried_payment_cancelled(bank):
    bank("fault", "add", "hold YES from A")
    first = bank.pay("order", 20, "--wait", "none")["xid"]
    bank("tx", "abort", first, *REASON, "--attempt-only")
    bank("fault", "clear")
    eventually(lambda: bank.pay("order", 20, "--wait", "applied"), retrying=TRANSIENT)
    assert "too late" in bank.error("tx", "abort", first, *REASON, "--cancel")


def a_refusal_of_a_scheduled_payment_needs_a_choice(bank):
    bank("fault", "add", "hold PREPARE to B always")
    bank.pay("rent", 20, "--every", "month", "--count", 2, "--wait", "none", codes=(0, 1))
    eventually(lambda: bank("tx", "list", "--filter", "is:open")["transactions"])
    refuse = "tx", "refuse", "rent", "--branch", "B", *REASON
    equal(reason_of(bank(*refuse, codes=(2,))), "CHOICE_REQUIRED")
    bank(*refuse, "--cancel")
    bank("fault", "clear")
    eventually(lambda: equal(state(bank, "rent"), "cancelled"))
    bank.expect_balances({"PAYEE": 0})


def a_payment_that_has_begun_is_not_called_cancelled(bank):
    make_stuck(bank, "rent", "--every", "month")
    assert "not cancelled yet" in bank.error("scheduled", "cancel", "rent", *REASON)


def a_shared_reference_is_ambiguous(bank):
    request = "submit", "--from", "PAYER", "--to", "PAYEE", "--reference", "DUP", "--key"
    bank(*request, "later", "--amount", 5, "--execution-date", "2056-02-10")
    bank(*request, "unfunded", "--amount", 20000, codes=(1,))
    assert "matches 2 payments" in bank.error("payment", "cancel", "DUP", *REASON)


def the_answer_for_a_series_does_not_deny_earlier_payments(bank):
    bank.pay("gym", 30, "--every", "month", "--wait", "applied")
    bank.expect_scheduled("waiting", [("gym", "2056-02-29")])
    for _ in range(2):
        (result,) = bank("payment", "cancel", "gym", "--series", *REASON)["results"]
        assert "2056-02-29" in result["customer"] and "nothing was debited" not in result["customer"], result
    bank("loan", "open", "CAR", "--account", "PAYER", "--amount", 1200, "--rate", 12, "--months", 3)
    bank.expect_scheduled("waiting", [("CAR", "2056-02-29")])
    equal(bank("payment", "cancel", "loan/CAR", *REASON, codes=(1,))["results"][0]["next"], [])
    (result,) = bank("payment", "cancel", "loan/CAR", "--series", *REASON)["results"]
    assert "principal is still owed" in result["customer"], result


def support_requests_a_cancellation(bank):
    user = add_users(bank)
    bank.pay("gym", 30, "--execution-date", "2056-02-10", "--every", "month")
    cancel = "payment", "cancel", "gym", "--series", *REASON
    equal(user("sam", *cancel, codes=(1,))["error"]["code"], "PERMISSION_DENIED")
    asked = user("sam", *cancel, "--request", codes=(1,))
    assert "stops nothing" in asked["text"]
    equal(state(bank, "gym"), "scheduled")
    equal(user("ben", "tx", "approve", "--request", asked["id"])["result"], "cancelled")
    bank.restart("2056-03-10")
    bank.expect_scheduled("waiting", [])
    bank.expect_balances({"PAYEE": 0})
    actions = {(row["actor"], row["action"]) for row in bank("audit")["orders"]}
    assert {("sam", "ask to cancel the series of gym"), ("ben", "approve the request to cancel the series of gym")} <= actions, actions


def a_failed_payment_names_the_holder(bank):
    bank("fault", "add", "hold YES from B always")
    bank.pay("BIG-1", 9990, "--wait", "none")
    eventually(lambda: equal([row["state"] for row in bank("tx", "show", "BIG-1")["branches"]], ["prepared"] * 2))
    bank.pay("SMALL-1", 20, codes=(1,))
    eventually(lambda: "still on hold for BIG-1" in bank.ctl("payment", "show", "SMALL-1"))


def a_search_finds_an_imported_payment_without_names(bank):
    bank("account", "open", "X-17", "--node", "B", "--holder", "Lena Vogt")
    (bank.directory / "list.csv").write_text(HEAD + "PAYER,X-17,5,EUR,row-1,\n")
    bank("import", "list.csv")
    eventually(lambda: equal(len(bank("payment", "list", "--filter", "vogt")["payments"]), 1))


if __name__ == "__main__":
    run(__doc__, [a_wrong_payroll_is_cancelled_in_one_step, an_unknown_name_stops_everything, too_late_names_the_way_back,
                  a_rollback_of_a_scheduled_payment_needs_a_choice, a_terminal_asks_and_a_script_is_told,
                  only_a_forced_outcome_that_matches_closes_itself, support_requests_a_return, support_requests_a_cancellation,
                  a_failed_payment_names_the_holder, a_search_finds_an_imported_payment_without_names,
                  a_request_pays_nothing_if_the_return_was_made_meanwhile, a_rollback_does_not_call_a_retried_payment_cancelled,
                  a_refusal_of_a_scheduled_payment_needs_a_choice, a_shared_reference_is_ambiguous, a_payment_that_has_begun_is_not_called_cancelled,
                  the_answer_for_a_series_does_not_deny_earlier_payments], "--prepare-timeout-ms", "600000")
