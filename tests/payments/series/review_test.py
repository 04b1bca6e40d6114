# SPDX-License-Identifier: GPL-3.0-or-later
"""Held payments on a real daemon that is killed between the steps."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from bank import RULES, run
from support.checks import equal, eventually, matches
from support.failures import TRANSIENT

TODAY = "2056-01-31"


def decide(bank, verb, key, codes=(0,)):
    return bank("--as", "ben", "review", verb, key, "--reason", "checked by phone", codes=codes)


def a_review_decides_once(bank):
    bank.load_rules(RULES)
    for key, amount in ("good", 101), ("bad", 102), ("late", 104):
        reply = bank.pay(key, amount)
        equal((reply["held"], reply["xid"], reply["reason"]), (True, None, "held for review"))
    assert bank.pay("dated", 108, "--execution-date", "2056-02-02")["held"]
    assert bank.pay("rent", 116, "--every", "day", "--count", 2)["held"]
    reply = bank.pay("huge", 1000, codes=(1,))
    assert reply["outcome"] == "aborted" and "huge" not in reply["reason"], reply
    bank.restart()
    bank.expect_scheduled("held", [(key, TODAY) for key in ("good", "bad", "late", "rent")] + [("dated", "2056-02-02")])
    for row in bank("review", "list")["held"]:
        equal((row["score"], [hit["rule"] for hit in row["rules"]], row["by"]), (60, ["large"], "ana"))

    bank.load_rules("rule harmless 1 amount>0\n")  # Milder rules must not let a retry pass.
    assert eventually(lambda: bank.pay("good", 101), retrying=TRANSIENT)["held"]
    assert bank.pay("good", 101, "--protocol", "2pc-pa")["held"]
    matches("different payment", bank.pay("good", 1, codes=(2,))["error"]["message"])
    for verb, name in ("release", "ana"), ("release", "ANA"), ("reject", "ana"):
        matches("submitter", bank.error("--as", name, "review", verb, "good", "--reason", "mine"))
    bank.expect_balances({"PAYEE": 0})
    for verb, key in ("release", "dated"), ("reject", "bad"), ("release", "rent"), ("release", "good"):
        decide(bank, verb, key)
    bank.restart("2056-02-01")
    bank.expect_balances({"PAYEE": 10100 + 2 * 11600})
    bank.expect_scheduled("held", [("late", TODAY)])
    equal(bank.pay("bad", 102, codes=(1,))["outcome"], "aborted")
    equal(bank.pay("bad", 102, "--protocol", "2pc-pa", codes=(1,))["outcome"], "aborted")
    matches("already ended", decide(bank, "release", "bad", (1,)))
    matches("already released", decide(bank, "reject", "dated", (1,)))
    bank.load_rules("rule everything 100 amount>0\n")
    eventually(lambda: equal(bank.pay("good", 101)["outcome"], "committed"), retrying=TRANSIENT)

    bank("backup", "copy")
    bank.kill()
    (bank.directory / "data").rename(bank.directory / "original")
    bank("restore", "copy", "--data", "data")
    bank.restart("2056-02-02")
    bank("recovery", "accept", "restore", "--reason", "nothing was cancelled")
    bank.expect_scheduled("expired", [("late", TODAY)])
    matches("not released in time", decide(bank, "release", "late", (1,)))
    bank.expect_balances({"PAYEE": 10100 + 2 * 11600 + 10800})

    def audited(action):
        return sorted((row["actor"], row["payment"]) for row in bank("audit")["orders"] if row["action"] == action)
    eventually(lambda: equal(audited("release held payment"), [("ben", "dated"), ("ben", "good"), ("ben", "rent")]))
    equal(audited("reject held payment"), [("ben", "bad")])
    equal(audited("pay"), [("ana", key) for key in ("bad", "dated", "good", "huge", "late", "rent")])


def reviewers_need_their_own_token_and_the_permission(bank):
    bank.load_rules(RULES)
    bank.open("POOR", "A", "1")
    bank.pay("owners", 100, payer="POOR")
    for name, permissions in ("clerk", "act"), ("chen", "act,approve"):
        bank("user", "add", name, "--permissions", permissions, "--token-file", name)
    bank("--token-file", "chen", "submit", "--from", "PAYER", "--to", "PAYEE", "--key", "chens", "--amount", 200)
    matches("owner's token; ask chen", decide(bank, "release", "owners", (1, 2)))
    matches("approve permission", bank.error("--token-file", "clerk", "review", "release", "owners", "--reason", "fine"))
    matches("submitter", bank.error("--token-file", "chen", "--as", "ben", "review", "release", "chens", "--reason", "fine"))
    for name in "clerk", "chen", "later":
        assert bank.pay(f"as-{name}", 300, "--as", name)["held"]
    bank("user", "add", "later", "--permissions", "act", "--token-file", "later")
    bank("--token-file", "clerk", "submit", "--type", "transfer", "--from", "PAYER", "--to", "PAYEE", "--key", "typed", "--amount", 200)
    bank.restart()
    eventually(lambda: equal(len(bank("review", "list")["held"]), 6))
    for key in "as-clerk", "as-chen", "as-later":
        matches("owner's token; ask chen", decide(bank, "release", key, (1, 2)))
    matches("submitter", bank.error("--token-file", "chen", "review", "release", "as-chen", "--reason", "fine"))
    decide(bank, "release", "typed")
    decide(bank, "release", "chens")
    bank("--token-file", "chen", "review", "release", "owners", "--reason", "fine", codes=(0, 1))
    bank.expect_scheduled("rejected", [("owners", TODAY)])  # for lack of funds
    bank.expect_balances({"PAYEE": 40000})


def a_cancelled_payment_cannot_be_replaced_under_its_key(bank):
    bank.load_rules(RULES)
    assert bank.pay("seen", 100)["held"]
    bank("scheduled", "cancel", "seen", "--reason", "mistake")
    for amount in 900, 100:
        equal(bank.pay("seen", amount, codes=(1,))["error"]["reason"], "PAYMENT_CANCELLED")
    matches("already ended", decide(bank, "release", "seen", (1,)))


def a_reused_reference_does_not_release_the_replacement(bank):
    bank.load_rules(RULES)
    payment = "submit", "--from", "PAYER", "--to", "PAYEE", "--reference", "INV"
    bank(*payment, "--key", "checked", "--amount", 100)
    bank("scheduled", "cancel", "checked", "--reason", "mistake")
    bank(*payment, "--key", "replacement", "--amount", 200)
    matches("by its key: replacement", decide(bank, "release", "INV", (1,)))
    decide(bank, "release", "replacement")
    bank.expect_balances({"PAYEE": 20000})


def texts_say_what_became_of_a_payment(bank):
    bank.load_rules(RULES)
    order = "submit", "--from", "PAYER", "--to", "PAYEE", "--key", "rent", "--reference", "rent", "--amount", 100, "--every", "month"
    matches("Once released, it repeats", bank.ctl(*order))
    matches("no second payment", bank.ctl(*order))
    eventually(lambda: matches("is held for review", bank.error("tx", "show", "rent")))
    decide(bank, "reject", "rent")
    equal(bank.ctl(*order, codes=(1,)).splitlines(), ["not started  100.00 EUR  rejected", "the bank does not permit this payment",
                                                      "This idempotency key was already used; no new attempt was made."])
    eventually(lambda: matches("was rejected", bank.error("tx", "show", "rent")))


def a_blocked_account_gets_no_loan(bank):
    bank.open("MULE", "B", "0")
    bank.load_rules(RULES + "\nblock mules MULE\n")
    terms = "--amount", 5000, "--rate", 5, "--months", 12
    bank("loan", "open", "BAD", "--account", "MULE", *terms, codes=(1,))
    bank("loan", "open", "GOOD", "--account", "PAYEE", *terms)
    bank.expect_balances({"MULE": 0, "PAYEE": 500000})
    assert len(bank("scheduled", "list", "--filter", "state:waiting")["parked"]) == 1


def customer_accounts_named_like_internal_ones_are_assessed(bank):
    bank.open("A/savings", "A", "500")
    bank.load_rules("rule savings 60 payer:A/savings amount>=100\n")
    bank.open("B/shop", "B", "0")
    assert bank.pay("named", 100, payer="A/savings", payee="B/shop")["held"]


def an_import_reports_held_rows(bank):
    bank.load_rules(RULES)
    rows = "".join(f"PAYER,PAYEE,{amount}.00,EUR,ROW-{amount}\n" for amount in (1, 100, 200, 1000))
    (bank.directory / "rows.csv").write_text("debtor_account,creditor_account,amount,currency,reference\n" + rows)

    def imported():
        return [(row["held"], row["code"]) for row in bank("import", "rows.csv", "--output", "status.xml", codes=(1,))["results"]]
    for _ in range(2):
        equal(imported(), [(False, ""), (True, ""), (True, ""), (False, "MS03")])
        status = (bank.directory / "status.xml").read_text()
        assert status.count("pending further checks") == 2 and "large" not in status, status
        (bank.directory / "status.xml").unlink()
    decide(bank, "release", "ROW-100")
    decide(bank, "reject", "ROW-200")
    bank.expect_scheduled("waiting", [])
    bank.expect_balances({"PAYEE": 10100})
    equal(imported(), [(False, ""), (False, ""), (False, "MS03"), (False, "MS03")])
    bank.expect_balances({"PAYEE": 10100})


if __name__ == "__main__":
    run(__doc__, [a_review_decides_once, reviewers_need_their_own_token_and_the_permission, an_import_reports_held_rows,
                  a_cancelled_payment_cannot_be_replaced_under_its_key, customer_accounts_named_like_internal_ones_are_assessed,
                  a_reused_reference_does_not_release_the_replacement, a_blocked_account_gets_no_loan, texts_say_what_became_of_a_payment],
        "--environment", "test")  # In a sandbox, the owner may review under another name.
