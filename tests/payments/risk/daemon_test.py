# SPDX-License-Identifier: GPL-3.0-or-later
"""Risk rules on a real daemon that is killed between the steps."""
import datetime
import random
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from risk_model import DAY, TEXT, Payment, check_backtest, hits
from support.checks import equal, eventually, matches


def await_history(bank):
    eventually(lambda: equal(bank("risk", "list")["incomplete"], None))


def load(bank, text):
    (bank.directory / "rules").write_text(text)
    bank("risk", "load", "rules", "--allow-weaker-rules", "--reason", "a test")
    await_history(bank)


def restart(bank, date=None):
    bank.restart(date)
    await_history(bank)


def pay(bank, key, amount, *options, **accounts):
    """Returns the payment as the service shows it. That query also waits until the service has seen the commit."""
    return bank("tx", "show", bank.pay(key, amount, "--wait", "applied", *options, codes=(0, 1), **accounts)["xid"])


def rules_of(payment):
    return [hit["rule"] for hit in payment["assessment"]["hits"]]


def live_rules_and_the_backtest_equal_the_model(bank):
    rng, assessed, accounts = random.Random(1), [], [f"ACC{i}" for i in range(4)]
    for account, node in zip(accounts, "ABCA"):
        bank.open(account, node, "500")
    for day in 0, 2, 91:
        restart(bank, str(datetime.date(2056, 2, 1) + datetime.timedelta(day)))
        for step in range(24):
            number = len(assessed)
            if number == 8:
                load(bank, "shadow\n" + TEXT)
            amount = 9000 if step % 9 == 4 else rng.randint(1, 6)
            payment = Payment(day * DAY, *rng.sample(accounts, 2), 100 * amount, committed=amount < 9000)
            assessed.append((payment, hits(payment, [one for one, _ in assessed])))
            shown = pay(bank, f"p-{number}", amount, payer=payment.payer, payee=payment.payee)
            if number < 8:
                assert "assessment" not in shown, shown
            else:
                equal((number, rules_of(shown), shown["assessment"]["verdict"], shown["assessment"]["unknown"]), (number, assessed[-1][1], "accept", []))
            if step % 3 == 0:
                marked = rng.choice([index for index, (one, _) in enumerate(assessed) if one.fraud is None and one.committed][-8:])
                assessed[marked][0].fraud = rng.random() < 0.7
                bank("tx", "mark", f"p-{marked}", "fraud" if assessed[marked][0].fraud else "good")
        if day == 2:  # The history must also come back if the read model is rebuilt from the logs.
            bank.kill()
            assert [file.unlink() for file in (bank.directory / "data").glob("payments.sqlite*")]
    eventually(lambda: check_backtest(bank("risk", "try"), assessed) or True)


def labels_come_from_marks_returns_and_reviews(bank):
    def expect_frauds(count):
        for stage in "live", "restarted":
            equal(rules_of(pay(bank, f"probe-{next(probes)}", 1)), [f"f{count}"])
            if stage == "live":
                restart(bank)

    probes = iter(range(100))
    load(bank, "rule large 50 amount>=100\n" + "".join(f"rule f{count} 0 payee.latest-frauds:{count}\n" for count in range(4)))
    for key in "first", "second":
        pay(bank, key, 5)
    bank("tx", "mark", "first", "good")
    bank("tx", "mark", "first", "fraud", "--reason", "reported by phone")
    returned = bank("submit", "--type", "return", "--of", "second", "--code", "FRAD", "--wait", "applied")["xid"]
    matches("mark the original", bank.error("tx", "mark", returned, "fraud"))
    assert bank.pay("bad", 100)["held"]
    bank("--as", "ben", "review", "reject", "bad", "--reason", "not ordered")
    equal(bank("tx", "show", "first")["label"], "fraud")
    expect_frauds(3)
    assert bank.pay("fine", 100)["held"]
    bank("--as", "ben", "review", "release", "fine", "--reason", "confirmed")
    bank.expect_balances({"PAYEE": 10700})
    expect_frauds(0)
    eventually(lambda: equal(bank("risk", "try")["all"], {"payments": 8, "fraud": 3, "good": 1, "unlabelled": 4}))
    for entry in "mark as fraud", "reported by phone", r"load risk rules \(review 50, reject 100\): large":
        matches(entry, bank("audit"))

    for key in "mistake", "twin":
        assert bank("submit", "--from", "PAYER", "--to", "PAYEE", "--amount", 100, "--key", key, "--reference", "INV")["held"]
        matches("only after a reviewer", bank.error("tx", "mark", key, "good"))
        bank("--as", "ben", "review", "reject", key, "--reason", "not ordered")
        if key == "mistake":
            equal(bank("tx", "mark", "INV", "good"), {"xid": None, "label": "good"})
    matches("matches 2 payments", bank.error("tx", "mark", "INV", "good"))
    for label in "good", "fraud":
        bank("tx", "mark", "twin", label)
    expect_frauds(1)
    eventually(lambda: equal(bank("risk", "try")["all"], {"payments": 12, "fraud": 4, "good": 2, "unlabelled": 6}))
    assert ("mark as good", "mistake") in [(row["action"], row["payment"]) for row in bank("audit")["orders"]]


def block_lists_hold_across_backups_and_damage(bank):
    bank.open("MULE", "C", "10")
    pay(bank, "before", 1, payee="MULE")
    rules = "block mules mule\nrule card 50 type:card-authorise payee:PAYEE\n"
    load(bank, rules)
    for number, (options, accounts) in enumerate((((), {"payee": "MULE"}), ((), {"payer": "MULE"}), (("--fee", "1", "--fee-account", "MULE"), {}),
                                                  (("--type", "card-authorise"), {"payee": "MULE"}), (("--type", "card-authorise", "--expires", "1d"), {}))):
        reply = bank.pay(f"blocked-{number}", 5, *options, codes=(1,), **accounts)
        assert reply["refusal"] == "not permitted" and "mules" not in str(reply), reply
    equal(bank.pay("before", 1, payee="MULE")["outcome"], "committed")
    bank("user", "add", "clerk", "--permissions", "act", "--token-file", "clerk")
    matches("administer", bank.error("--token-file", "clerk", "risk", "load", "--default", "--reason", "mine"))
    bank("backup", "saved")
    bank("restore", "saved", "--data", "copy")
    equal((bank.directory / "copy/risk.txt").read_text(), rules)
    (bank.directory / "data/risk.txt").write_text("block")
    bank.restart()
    matches("risk.txt cannot be read", bank.pay("unchecked", 1, payee="MULE", codes=(1, 2)))
    bank.expect_balances({"MULE": 1100, "PAYEE": 0})
    load(bank, rules)
    load(bank, "")
    assert "assessment" not in pay(bank, "after", 1, payee="MULE")


def the_default_rules_find_planted_fraud(bank):
    sent = bank("traffic", "--fraud", "--count", 1200, "--rate", 1000)
    eventually(lambda: equal(bank("risk", "try", "--default")["all"]["fraud"], sent["fraud"]["marked"]))
    eventually(lambda: equal(bank("tx", "list", "--filter", "is:open")["transactions"], []))
    result = bank("risk", "try", "--default")
    assert sent["fraud"]["marked"] >= 10 and result["precision"] > 2 * sent["fraud"]["marked"] / 1200, (sent, result)
    bank.stop()
    restart(bank)
    eventually(lambda: equal(bank("risk", "try", "--default"), result))
    load(bank, "rule all 50 *")
    equal(bank("traffic", "--count", 5)["in_review"], 5)


if __name__ == "__main__":
    run(__doc__, [live_rules_and_the_backtest_equal_the_model, labels_come_from_marks_returns_and_reviews,
                  block_lists_hold_across_backups_and_damage, the_default_rules_find_planted_fraud])
