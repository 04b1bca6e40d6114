# SPDX-License-Identifier: GPL-3.0-or-later
"""Closes forced payments on a real daemon, and follows them into schedules, loans, refunds, reports and repairs. Balances are the oracle."""
import json
import shutil
import sqlite3
import sys
from contextlib import closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import annuity, run
from support.api import SERVICE, queue_messages
from support.checks import equal, eventually, matches
from support.clock import fake_clock, seconds_until
from support.failures import DECISION_PENDING, STALE_VIEW, TRANSIENT, UNAVAILABLE

TODAY = "2056-01-31"


def crash_coordinator(bank, decision):
    bank("fault", "add", f"crash {'after' if decision == 'commit' else 'before'} force COMMIT at T")


def force(bank, name, outcome, banks="AB"):
    """Forces the open attempt of this payment while T is down, and returns its XID."""
    eventually(lambda: bank.client.nodes()["T"].state == "down")
    (attempt,) = bank("tx", "list", "--filter", f"is:open {name}", codes=(0, 1))["transactions"]
    for node in banks:
        bank("tx", "resolve", attempt["xid"], f"--{outcome}", *["--attempt-only"] * (outcome == "rollback"), "--branch", node, "--reason", "the customer waits")
    return attempt["xid"]


def forced_payment(bank, key, decision, outcome, banks="AB"):
    crash_coordinator(bank, decision)
    bank.pay(key, 120, codes=(1,))
    xid = force(bank, key, outcome, banks)
    bank("node", "start", "T")
    eventually(lambda: equal(bank("tx", "show", xid)["decision"], decision.upper()))
    return xid


def close(bank, payment, result, *options, codes=(0,), actor="ana"):
    return bank("--as", actor, "tx", "close", payment, "--as", result, "--reason", "checked", *options, codes=codes)


def expect_paid(bank, euros):
    bank.expect_balances({"PAYER": 1000000 - 100 * euros, "PAYEE": 100 * euros})


def feed(bank):
    bank("subscription", "add", "books", "--since", "start")
    return [json.loads(line) for line in bank.ctl("publish", "books", "--to", "-", "--once").splitlines()]


def check_filters_of_the_day(bank):
    report = bank("report", "day")
    for row in report["outcomes"] + report["failures"] + report["payer_banks"]:
        equal(len(bank("tx", "list", "--filter", row["filter"])["transactions"]), row["payments"])


def a_kept_commit_is_paid_everywhere(bank):
    """Guarantee: After a case is closed, the payment's state, its follow-ups, the reports and the event feed follow its result."""
    xid = forced_payment(bank, "kept", "abort", "commit")
    matches("close that case first", bank.error("submit", "--type", "return", "--of", "kept"))
    for command in ("payment", "show"), ("tx", "advise"), ("report", "payment"):
        matches("close the case as unpaid to reverse it, or as paid to keep it", bank.ctl(*command, "kept"))
    matches("until we confirm its result", bank("payment", "show", "kept")["customer"])
    preview = bank("tx", "close", "kept", "--as", "paid", "--dry-run")
    equal((preview["keeps_forced_outcome"], preview["resolved"]), (True, False))
    for _ in range(2):
        assert close(bank, "kept", "paid", "--key", "once")["resolved"]
    matches("already closed as paid", close(bank, "kept", "unpaid", codes=(1,))["error"]["message"])
    for _ in range(2):
        shown = bank("payment", "show", "kept")
        equal((shown["state"], shown["customer"]), ("paid", "Your payment was successful."))
        equal([bank("tx", "show", xid)[name] for name in ("decision", "booked_result", "iso_status")], ["ABORT", "kept-commit", "ACSC"])
        equal([row["xid"] for row in bank("payment", "list", "--filter", "state:paid")["payments"]], [xid])
        matches("State:? +closed as paid", bank.ctl("report", "payment", "kept"))
        matches(r"paid +1 +120.00 EUR", bank.ctl("report", "day"))
        assert "ongoing" not in bank.ctl("report", "day")
        check_filters_of_the_day(bank)
        equal(bank.pay("kept", 120)["xid"], xid)
        matches("different payment.*Check all payments with this key before", bank.pay("kept", 121, codes=(2,))["error"]["message"])
        bank("alerts")  # Exit code 0 means that nothing needs attention.
        bank.restart()
    equal([event["id"] for event in feed(bank) if event["id"].startswith(xid) and event["id"].endswith(("/committed", "/closed"))],
          [f"{xid}/committed", f"{xid}/closed"])
    expect_paid(bank, 120)
    bank("submit", "--type", "return", "--of", "kept", "--wait", "applied")
    expect_paid(bank, 0)
    equal(bank("payment", "show", "kept")["state"], "refunded")


def a_closing_waits_for_a_bank_that_is_writing_the_decision(bank):
    crash_coordinator(bank, "commit")
    bank.pay("slow", 120, codes=(1,))
    xid = force(bank, "slow", "commit", "A")
    bank("fault", "add", "slow disk 500ms at A")
    bank("node", "start", "T")
    assert close(bank, xid, "paid")["resolved"]
    expect_paid(bank, 120)


def a_kept_rollback_is_unpaid_everywhere(bank):
    forced_payment(bank, "undone", "commit", "rollback")
    close(bank, "undone", "unpaid")
    bank.restart()
    shown = bank("payment", "show", "undone")
    equal(shown["state"], "failed")
    matches("was not carried out", shown["customer"])
    equal(bank("payment", "list", "--filter", "state:paid")["payments"], [])
    equal(bank.pay("undone", 120, codes=(1,))["error"]["reason"], "KEY_SPENT")
    check_filters_of_the_day(bank)
    matches("was not paid", bank.error("submit", "--type", "return", "--of", "undone"))
    expect_paid(bank, 0)


def closing_needs_a_reason_and_one_approval(bank):
    """Guarantee: A forced outcome requires a reason and is recorded with the operator's name.

    Guarantee: If a forced outcome contradicts the decision, the payment is marked as damaged and shows the amount involved.
    Guarantee: `tx forget` and `tx close` remove a branch from the work lists, but never from its node's log.
    """
    crash_coordinator(bank, "abort")
    bank.pay("large", 120, codes=(1,))
    for blank in ("", " \t"):
        matches("reason", bank.error("tx", "resolve", "large", "--commit", "--branch", "A", "--reason", blank))
    xid = force(bank, "large", "commit")
    matches("decision is still unknown", close(bank, "large", "paid", codes=(1,))["error"]["message"])
    bank("node", "start", "T")
    eventually(lambda: equal([bank("tx", "show", xid)[name] for name in ("damage", "damage_minor")], [True, 12000]))
    bank("user", "approval-threshold", "100EUR", "--reason", "policy")
    matches("reason", bank.error("tx", "close", "large", "--as", "paid", "--reason", ""))
    equal(close(bank, "large", "paid", codes=(1,))["error"]["reason"], "APPROVAL_PENDING")
    bank("--as", "ana", "tx", "approve", "large", codes=(1, 2))
    equal(bank("payment", "show", "large")["state"], "damaged")
    bank("--as", "ben", "tx", "approve", "large")
    equal(bank("tx", "list", "--filter", "is:uncorrected or is:uncompared")["transactions"], [])
    bank.restart()
    actions = {(row["node"], row["action"], row["actor"], row["reason"].replace("\xa0", " ")) for row in bank("audit")["orders"]}
    for node in "AB":
        assert {(node, "force COMMIT", "ana", "the customer waits"), (node, "forget", "ana", "approved by ben: checked")} <= actions, actions
    expect_paid(bank, 120)


def a_closing_takes_before_it_gives_and_resumes(bank):
    """Guarantee: A closing that was acknowledged is completed after a crash, or as soon as its banks and their funds allow it, unless an operator first
    forgets one of its branches or closes the case with the other result."""
    forced_payment(bank, "spent", "abort", "commit")
    bank.open("SHOP", "C", 0)
    bank.pay("shopping", 100, "--wait", "applied", payer="PAYEE", payee="SHOP")
    assert not close(bank, "spent", "unpaid", codes=(1,))["resolved"]
    bank.expect_balances({"PAYER": 988000, "PAYEE": 2000})
    bank.restart()
    bank.pay("back", 100, "--wait", "applied", payer="SHOP", payee="PAYEE")
    expect_paid(bank, 0)

    forced_payment(bank, "away", "abort", "commit")
    bank("node", "crash", "B")
    equal([row["result"] for row in close(bank, "away", "paid", codes=(1,))["branches"]], ["pending", "unreachable"])
    matches("already chosen", bank.error("tx", "compensate", "away", "--branch", "A", "--reason", "changed my mind"))
    bank.restart()
    eventually(lambda: equal(bank("payment", "show", "away")["state"], "paid"))
    expect_paid(bank, 120)


def a_kept_outcome_survives_a_lost_log(bank):
    """Guarantee: The result of a closed case survives the loss of any one node's log."""
    forced_payment(bank, "kept", "abort", "commit")
    older = bank.directory / "older"
    bank.stop()
    older.mkdir()
    for file in bank.data.glob("B.db"):
        (older / file.name).write_bytes(file.read_bytes())
    bank.start()
    close(bank, "kept", "paid")
    forced_payment(bank, "undone", "commit", "rollback")
    for node in "AB":
        eventually(lambda: bank("tx", "forget", "undone", "--branch", node, "--reason", "the customer paid in cash"),
                   retrying=[UNAVAILABLE, DECISION_PENDING])
    forced_payment(bank, "reversed", "abort", "commit")
    close(bank, "reversed", "unpaid")
    forced_payment(bank, "dismissed", "commit", "rollback", "B")
    eventually(lambda: bank("tx", "forget", "dismissed", "--branch", "B", "--reason", "the payee was paid in cash"),
               retrying=[UNAVAILABLE, DECISION_PENDING])
    bank.stop()
    whole = shutil.copytree(bank.data, bank.directory / "whole")
    bank.start()
    for node, copy in ("B", older / "B.db"), ("B", None), ("A", None), ("T", None):
        bank.stop()
        shutil.rmtree(bank.data)
        shutil.copytree(whole, bank.data)
        for file in bank.data.glob(f"{node}.db*"):
            if not file.name.endswith("lock"):
                file.unlink()
        if copy:
            (bank.data / copy.name).write_bytes(copy.read_bytes())
        bank.start("--accept-loss", node, "--reason", "the disk has failed")
        eventually(lambda: bank.pay(f"probe-{node}-{bool(copy)}", 1, "--wait", "applied", payer="PAYEE", payee="PAYER"), retrying=[TRANSIENT, STALE_VIEW])
        if node == "A":
            bank.open("PAYER", "A", 10000)
        bank.pay(f"back-{node}-{bool(copy)}", 1, "--wait", "applied")
        if node == "B" and not copy:
            bank.open("PAYEE", "B", 0)
        bank.expect_balances({"PAYER": 976000, "PAYEE": 12000})
        eventually(lambda: equal([bank("payment", "show", key)["state"] for key in ("kept", "undone", "reversed", "dismissed")],
                                 ["paid", "failed", "failed", "dismissed"]))
        assert bank.pay("kept", 120)["duplicate"]
        equal(bank.pay("undone", 120, codes=(1,))["error"]["reason"], "KEY_SPENT")
        assert not bank.pay("reversed", 120, "--wait", "applied")["duplicate"]
        bank.expect_balances({"PAYER": 964000, "PAYEE": 24000})


def lose_log(bank, node):
    bank.stop()
    for file in bank.data.glob(f"{node}.db*"):
        if not file.name.endswith("lock"):
            file.unlink()
    bank.start("--accept-loss", node, "--reason", "the disk has failed")


def a_saved_trace_does_not_replace_a_lost_decision(bank):
    crash_coordinator(bank, "commit")
    bank.pay("stuck", 120, codes=(1,))
    lose_log(bank, "T")  # The daemon saves the trace of the stuck payment when it stops.
    for _ in range(2):
        equal(bank("tx", "advise", "stuck")["verdict"], "undetermined")
        bank.stop()
        bank.start()


def an_outcome_kept_without_the_coordinator_survives_a_lost_log(bank):
    bank.open("NEIGHBOUR", "A", 0)
    for key, amount, payee in ("within", 120, "NEIGHBOUR"), ("between", 30, "PAYEE"):
        crash_coordinator(bank, "commit")
        bank.pay(key, amount, payee=payee, codes=(1,))
        xid = force(bank, key, "rollback", "A")
        bank("node", "start", "T")
        eventually(lambda: equal([bank("tx", "show", xid)[name] for name in ("state", "damage")], ["committed", True]))
    bank.pay("ordinary", 1, "--wait", "applied")
    bank("node", "crash", "T")
    close(bank, "within", "unpaid")
    bank("tx", "forget", "between", "--branch", "A", "--reason", "the payer paid in cash")
    lose_log(bank, "A")
    eventually(lambda: bank.pay("probe", 1, "--wait", "applied", payer="PAYEE", payee="PAYER"), retrying=[TRANSIENT, STALE_VIEW])
    bank.open("NEIGHBOUR", "A", 0)
    bank.open("PAYER", "A", 10000)
    bank.expect_balances({"PAYER": 1000000, "PAYEE": 3000})
    eventually(lambda: equal([bank("payment", "show", key)["state"] for key in ("within", "between")], ["failed", "dismissed"]))


def an_edited_file_does_not_repeat_a_row_that_only_the_payee_has_booked(bank):
    rows = ["debtor_account,creditor_account,amount,currency,end_to_end_id", "PAYER,PAYEE,120.00,EUR,wage"]

    def import_rows(*more):
        rows.extend(more)
        (bank.directory / "wages.csv").write_text("\n".join(rows) + "\n")
        return bank("import", "wages.csv", codes=(0, 1))

    crash_coordinator(bank, "abort")
    import_rows()
    xid = force(bank, "wage", "commit", "B")
    bank("node", "start", "T")
    eventually(lambda: equal([bank("tx", "show", xid)[name] for name in ("state", "damage")], ["aborted", True]))
    matches("is pending", import_rows("PAYER,PAYEE,1.00,EUR,second"))
    bank("tx", "forget", xid, "--branch", "B", "--reason", "the payer paid in cash")
    bank.restart()
    wage = import_rows("PAYER,PAYEE,2.00,EUR,third")["results"][0]
    equal(wage["outcome"], "rejected")
    matches("key is spent", wage)
    bank.expect_balances({"PAYER": 999700, "PAYEE": 12300})


def a_scheduled_payment_that_was_closed_as_unpaid_is_not_called_executed(bank):
    """Guarantee: It is either paid once, or listed with the reason why it was not paid."""
    bank.pay("rent", 120, "--execution-date", "2056-02-01")
    start_day_with_crash(bank, "2056-02-01", "commit")
    xid = force(bank, "rent", "rollback")
    bank("node", "start", "T")
    eventually(lambda: close(bank, xid, "unpaid"), retrying=[UNAVAILABLE, DECISION_PENDING])
    bank.expect_scheduled("waiting", [])
    equal([row["xid"] for row in bank("payment", "list", "--filter", "state:failed")["payments"]], [xid])
    matches("closed as unpaid", bank.ctl("payment", "show", "rent"))
    matches("closed as unpaid", bank.error("scheduled", "cancel", "rent", "--reason", "not needed"))
    equal(bank.pay("rent", 120, "--execution-date", "2056-02-01", codes=(1,))["error"]["reason"], "KEY_SPENT")
    expect_paid(bank, 0)


def a_case_is_closed_although_the_decision_is_lost(bank):
    crash_coordinator(bank, "commit")
    bank.pay("apart", 120, codes=(1,))
    xid = force(bank, "apart", "commit", "A")
    force(bank, "apart", "rollback", "B")
    lose_log(bank, "T")
    eventually(lambda: equal(bank.pay("apart", 120, codes=(1,))["error"]["reason"], "FORCED_OUTCOME_PENDING"), retrying=TRANSIENT)
    bank("user", "approval-threshold", "100EUR")  # No decision exists that the closing could follow.
    eventually(lambda: matches("four-eyes", bank.error("tx", "close", xid, "--as", "paid", "--reason", "test")), retrying=[UNAVAILABLE, DECISION_PENDING])
    bank("--as", "ben", "tx", "approve", xid)
    assert bank.pay("apart", 120)["duplicate"]
    expect_paid(bank, 120)


def a_scheduled_payment_neither_repeats_nor_expires_while_it_is_forced(bank):
    """Guarantee: It is either paid once, or listed with the reason why it was not paid."""
    bank.pay("rent", 120, "--execution-date", "2056-02-01")
    start_day_with_crash(bank, "2056-02-01")
    eventually(lambda: matches("the schedule pays it again by itself", bank.ctl("tx", "resolve", "rent", "--rollback", "--all-branches", "--dry-run")))
    xid = force(bank, "rent", "commit")
    for day in "2056-02-01", "2056-03-15":
        bank.restart(day)
        eventually(lambda: equal(bank("tx", "show", xid)["booked_result"], "pending"))
        equal(bank("scheduled", "cancel", "rent", "--reason", "too late", codes=(1,))["error"]["reason"], "FORCED_OUTCOME_PENDING")
        bank.expect_scheduled("waiting", [("rent", "2056-02-01")])
    close(bank, xid, "paid")
    bank.expect_scheduled("waiting", [])
    equal([event for event in feed(bank) if "refused" in event["type"]], [])
    expect_paid(bank, 120)


def the_advice_says_that_a_reversed_scheduled_payment_is_paid_again(bank):
    bank.pay("rent", 120, "--execution-date", "2056-02-01")
    start_day_with_crash(bank, "2056-02-01")
    xid = force(bank, "rent", "commit", "B")
    bank("node", "start", "T")
    for command in ("payment", "show"), ("tx", "advise"):
        eventually(lambda: matches(r"reverse it and let the schedule pay it again[\s\S]*It is still scheduled", bank.ctl(*command, xid)))
    close(bank, xid, "unpaid")
    expect_paid(bank, 120)


def enqueue(bank, key, expires_at=f"{TODAY}T12:00:00Z", payee="PAYEE"):
    payment = {"idempotencyKey": key, "refs": {"reference": key}, "debtor": {"account": "PAYER"}, "creditor": {"account": payee},
               "amount": {"minor": 12000, "currency": "EUR"}}
    body = json.dumps({"payment": payment, "expiresAt": expires_at}).encode()
    request = queue_messages.EnqueueRequest(messages=[{"body": body}]).SerializeToString()
    bank.client.channel.unary_unary(f"/{SERVICE.full_name}/Enqueue")(request, 30, bank.client.metadata)


def a_queued_request_is_refused_only_if_nothing_stays_booked(bank):
    for key in "kept", "reversed":
        crash_coordinator(bank, "abort")
        eventually(lambda: enqueue(bank, key) or bank.client.nodes()["T"].state == "down" or bank("tx", "list", "--filter", key)["transactions"],
                   retrying=UNAVAILABLE)
        force(bank, key, "commit")
        bank("node", "start", "T")
    bank.restart("2056-02-03")
    bank.expect_scheduled("waiting", [("kept", TODAY), ("reversed", TODAY)])
    close(bank, "kept", "paid")
    close(bank, "reversed", "unpaid")
    bank.expect_scheduled("waiting", [])
    equal([event["subject"] for event in feed(bank) if "refused" in event["type"]], ["reversed"])
    expect_paid(bank, 120)


def a_queued_request_does_not_expire_while_its_banks_are_in_doubt(bank):
    bank.open("SHOP", "C", 0)
    bank.environment |= fake_clock(seconds_until(f"{TODAY}T12:00+00:00") - 20)
    bank.restart()
    crash_coordinator(bank, "abort")
    eventually(lambda: enqueue(bank, "doubtful") or bank.client.nodes()["T"].state == "down", retrying=UNAVAILABLE)
    eventually(lambda: bank.client.nodes()["T"].state == "down")
    for node in "ABC":
        bank("node", "crash", node)
    bank("node", "start", "T")
    eventually(lambda: enqueue(bank, "later", f"{TODAY}T12:00:03Z", "SHOP") or True, retrying=UNAVAILABLE)
    eventually(lambda: matches("later", bank("scheduled", "list", "--filter", "not state:waiting")))
    bank.expect_scheduled("waiting", [("doubtful", TODAY)])

    bank("node", "crash", "T")
    for node in "ABC":
        bank("node", "start", node)
    xid = force(bank, "doubtful", "commit")
    bank("node", "start", "T")
    eventually(lambda: close(bank, xid, "paid"), retrying=[UNAVAILABLE, DECISION_PENDING])
    bank.expect_scheduled("waiting", [])
    equal([event["subject"] for event in feed(bank) if "refused" in event["type"]], ["later"])
    expect_paid(bank, 120)


def a_loan_follows_its_bookings(bank):
    def open_loan(name, decision, outcome, result):
        bank.open(name, "A", 0)
        crash_coordinator(bank, decision)
        bank("loan", "open", name, "--account", name, "--amount", 300, "--rate", 10, "--months", 3, codes=(0, 1))
        xid = force(bank, name, outcome, "A")
        bank("node", "start", "T")
        eventually(lambda: close(bank, xid, result), retrying=[UNAVAILABLE, DECISION_PENDING])

    open_loan("KEPT", "abort", "commit", "paid")
    open_loan("UNDONE", "commit", "rollback", "unpaid")
    bank.pay("salary", 500, "--wait", "applied", payee="UNDONE")
    eventually(lambda: equal([bank("loan", "show", name, codes=(0, 1))["state"] for name in ("KEPT", "UNDONE")], ["active", "failed"]))
    bank.restart("2056-02-29")
    first, second, _ = map(sum, annuity(30000, "10", 3))
    bank.expect_scheduled("waiting", [("KEPT", "2056-03-31")])
    bank.expect_balances({"KEPT": 30000 - first, "UNDONE": 50000})

    start_day_with_crash(bank, "2056-03-31", "commit")
    xid = force(bank, "KEPT", "rollback", "A")
    bank("node", "start", "T")
    eventually(lambda: close(bank, xid, "unpaid"), retrying=[UNAVAILABLE, DECISION_PENDING])
    loan = bank("loan", "show", "KEPT", codes=(0, 1))
    equal((loan["state"], loan["arrears_minor"], [row["state"] for row in loan["instalments"]]), ("overdue", second, ["paid", "overdue", "planned"]))
    bank.expect_balances({"KEPT": 30000 - first})


def start_day_with_crash(bank, day, decision="abort"):
    """The daemon starts shortly before midnight, so that the fault is in place when the day's payments start."""
    bank.environment |= fake_clock(seconds_until(f"{day}T00:00+00:00") - 6)
    bank.restart()
    crash_coordinator(bank, decision)


def a_flipped_bit_in_the_paid_keys_is_found_and_pays_nothing(bank):
    bank.pay("once", 120, "--wait", "applied")
    bank.stop()
    with closing(sqlite3.connect(bank.data / "T.db")) as log, log:  # As after an upgrade, the next start fills the table.
        log.execute("DELETE FROM paid_unread")
        log.execute("PRAGMA user_version=8")
    bank.start()
    bank.pay("other", 1, "--wait", "applied")
    bank.stop()
    with closing(sqlite3.connect(bank.data / "T.db")) as log:
        ((key,),) = log.execute("SELECT key FROM paid")
    content = bytearray((bank.data / "T.db").read_bytes())
    content[content.index(key) + 15] ^= 1
    (bank.data / "T.db").write_bytes(content)
    matches("table of paid idempotency keys is damaged", bank.ctl("log", "verify", "--data", bank.data, codes=(1,)))
    bank.start()
    assert bank.pay("once", 120)["duplicate"]
    matches("being rebuilt from the log", (bank.directory / "daemon.log").read_text())
    expect_paid(bank, 121)


if __name__ == "__main__":
    run(__doc__, [a_kept_commit_is_paid_everywhere, a_kept_rollback_is_unpaid_everywhere, closing_needs_a_reason_and_one_approval,
                  a_closing_waits_for_a_bank_that_is_writing_the_decision,
                  a_closing_takes_before_it_gives_and_resumes, a_kept_outcome_survives_a_lost_log, a_saved_trace_does_not_replace_a_lost_decision,
                  an_outcome_kept_without_the_coordinator_survives_a_lost_log, a_case_is_closed_although_the_decision_is_lost,
                  an_edited_file_does_not_repeat_a_row_that_only_the_payee_has_booked,
                  a_scheduled_payment_that_was_closed_as_unpaid_is_not_called_executed,
                  a_scheduled_payment_neither_repeats_nor_expires_while_it_is_forced, a_queued_request_is_refused_only_if_nothing_stays_booked,
                  a_queued_request_does_not_expire_while_its_banks_are_in_doubt, a_loan_follows_its_bookings,
                  the_advice_says_that_a_reversed_scheduled_payment_is_paid_again, a_flipped_bit_in_the_paid_keys_is_found_and_pays_nothing], first_day=TODAY)
