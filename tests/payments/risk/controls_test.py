# SPDX-License-Identifier: GPL-3.0-or-later
"""The controls hold when the money moves: block lists at the start of a payment, payments in flight, warnings and the preview."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from daemon_test import load, pay, restart, rules_of
from payments.series.bank import run
from support.checks import equal, eventually, matches

DAILY = "rule daily 100 payer.sum-24h>3000EUR\n"


def write_rows(bank, name, rows, date=""):
    lines = [f"{name}-{number},PAYER,{payee},{amount},EUR,{date}\n" for number, (payee, amount) in enumerate(rows)]
    (bank.directory / f"{name}.csv").write_text("end_to_end_id,debtor_account,creditor_account,amount,currency,execution_date\n" + "".join(lines))
    return f"{name}.csv"


def fates(bank, file, *options):
    return [row["fate"] for row in bank("import", file, "--dry-run", *options)["rows"]]


def is_refused(reply):
    return reply.get("refusal") == "not permitted"


def every_name_of_an_account_blocks_it(bank):
    bank("account", "open", "880042", "--node", "C", "--bank", "KSTLNLA0XXX", "--alias", "mail:mule@example.org")
    bank("account", "open", "880042", "--node", "B", "--bank", "BLACLUL0")
    for number, name in enumerate(("880042@KSTLNLA0XXX", "880042@kstlnla0", "mail:mule@example.org")):
        load(bank, f"block suspects {name}, PAYEE@BLACLUL0XXX")
        equal(bank("risk", "list")["warnings"], [])
        for payee in "880042@KSTLNLA0", "mail:mule@example.org", "PAYEE":
            assert is_refused(bank.pay(f"{number}-{payee}", 5, payee=payee, codes=(1,))), (name, payee)
        equal(bank.pay(f"namesake-{number}", 5, payee="880042@BLACLUL0")["outcome"], "committed")
    eventually(lambda: equal(bank("risk", "try")["rejected"]["payments"], 9))


def stored_payments_are_checked_when_they_start(bank):
    bank.open("GOOD", "C", "0")
    load(bank, "rule large 60 amount>=100")
    assert bank.pay("held", 100)["held"]
    bank.pay("rent", 1, "--every", "day")
    bank.pay("dated", 20, "--execution-date", "2056-02-01")
    bank.pay("good", 7, "--execution-date", "2056-02-01", payee="GOOD")
    bank.expect_balances({"PAYEE": 100})
    load(bank, "block mules PAYEE\nshadow block watched GOOD\nrule later 1000 amount:7")
    bank("--as", "ben", "review", "release", "held", "--reason", "confirmed", codes=(0, 1))
    bank.expect_scheduled("rejected", [("held", "2056-01-31")])
    restart(bank, "2056-02-01")
    bank.expect_scheduled("rejected", [("held", "2056-01-31"), ("rent", "2056-02-01"), ("dated", "2056-02-01")])
    bank.expect_balances({"PAYEE": 100, "GOOD": 700})
    eventually(lambda: "3 payments were not paid" in bank.ctl("alerts", codes=(0, 1)))

    (bank.directory / "data/risk.txt").write_text("block")  # Nothing starts unchecked while the rules cannot be read.
    bank.ctl("alerts", "--acknowledge", codes=(0, 1))
    bank.restart("2056-02-02")
    eventually(lambda: "payments were postponed" in bank.ctl("alerts", codes=(0, 1)))
    load(bank, "block mules PAYEE")
    bank.expect_scheduled("waiting", [("rent", "2056-02-03")])
    load(bank, "")
    bank.restart("2056-02-03")
    bank.expect_scheduled("waiting", [("rent", "2056-02-04")])
    bank.expect_balances({"PAYEE": 200})


def money_that_goes_back_is_never_blocked(bank):
    def follow(kind, original, *options, codes=(0,)):
        return bank("submit", "--type", kind, "--of", original, "--wait", "applied", *options, codes=codes)

    bank("settle", "agent", "C")
    bank("settle", "fund", "A", "1000")
    bank("loan", "open", "CAR", "--account", "PAYER", "--amount", "100", "--rate", "0", "--months", "1")
    pay(bank, "transfer", 50)
    for key in "captured", "open":
        pay(bank, key, 100, "--type", "card-authorise")
    follow("card-capture", "captured")
    load(bank, "block mules PAYEE")
    assert is_refused(follow("card-capture", "open", codes=(1,)))
    follow("refund", "captured", "--amount", 10)
    load(bank, "block all PAYER, PAYEE, A/reserved, A/clearing, B/clearing, C/due-A, C/for-A")
    assert is_refused(follow("refund", "captured", "--amount", 20, codes=(1,)))
    follow("card-release", "open")
    follow("return", "transfer", "--code", "FRAD")
    bank("settle", "close")
    bank("settle", "run")
    restart(bank, "2056-02-29")
    bank.expect_balances({"PAYER": 991000, "PAYEE": 8900, "A/reserved": 0, "A/loan-CAR": 0, "A/clearing": 0})


def rows_in_flight_count_and_the_preview_agrees(bank):
    bank.open("SOURCE", "C", "10000")
    bank.open("MULE", "C", "0")
    pay(bank, "in", 10000, payer="SOURCE", payee="PAYER")
    load(bank, "rule through 60 payer.pass-through>90\nblock mules MULE")
    bank("fault", "add", *"delay 200ms YES from B always".split())
    file = write_rows(bank, "rows", [("MULE", 20000)] + [("PAYEE", 500)] * 20)
    for _ in range(2):  # A preview leaves no trace.
        equal(fates(bank, file), ["refused"] + ["now"] * 18 + ["review"] * 2)
    equal(bank("import", file, codes=(1,))["committed"], 18)
    equal(bank("review", "list")["matched"], 2)
    bank.expect_balances({"PAYEE": 900000, "MULE": 0})

    load(bank, "rule second 60 payee.paid-before:0 amount>5")  # The second verdict depends on when the first row commits.
    equal(fates(bank, write_rows(bank, "twice", [("MULE", 1), ("MULE", 9)])), ["now", "unknown"])


def scheduled_payments_count_until_they_are_cancelled(bank):
    load(bank, DAILY)
    bank.pay("later", 1000, "--execution-date", "2056-02-01")
    file = write_rows(bank, "tomorrow", [("PAYEE", 500)] * 6, "2056-02-01")
    equal(fates(bank, file), ["ahead"] * 4 + ["refused"] * 2)
    equal(bank("import", file, codes=(1,))["rejected"], 2)
    restart(bank)
    eventually(lambda: equal(bank("scheduled", "list", "--filter", "state:waiting")["matched"], 5))
    assert is_refused(bank.pay("over", "0.01", "--execution-date", "2056-02-01", codes=(1,)))
    bank("scheduled", "cancel", "later", "--reason", "not needed")
    bank.pay("fits", 1000, "--execution-date", "2056-02-01")
    equal(bank.pay("today", 3000)["outcome"], "committed")

    load(bank, DAILY + "rule weekly 100 payer.sum-7d>5000")  # Payments that are submitted weeks apart add up on their execution dates.
    restart(bank, "2056-02-01")
    bank.expect_balances({"PAYEE": 600000})
    assert is_refused(bank.pay("this-week", 1, "--execution-date", "2056-02-05", codes=(1,)))
    restart(bank, "2056-02-10")
    bank.pay("first", 3000, "--execution-date", "2056-04-10")
    restart(bank, "2056-02-20")
    bank.expect_scheduled("waiting", [("first", "2056-04-10")])
    for day, amount, refused in (10, 1, True), (4, 2001, True), (16, 2001, True), (17, 2001, False):
        equal(is_refused(bank.pay(f"on-{day}", amount, "--execution-date", f"2056-04-{day:02}", codes=(0, 1))), refused)


def a_released_payment_counts_when_it_moves(bank):
    load(bank, "rule hourly 50 payer.sum-1h>100")
    assert bank.pay("large", 500)["held"]
    restart(bank, "2056-02-01")
    bank("--as", "ben", "review", "release", "large", "--reason", "confirmed")
    bank.expect_balances({"PAYEE": 50000})
    assert bank.pay("small", 1)["held"]


def an_aborted_payment_stops_counting(bank):
    load(bank, DAILY)
    bank.open("POOR", "A", "10")
    assert not is_refused(bank.pay("unfunded", 3000, payer="POOR", codes=(1,)))
    equal(bank.pay("small", 10, payer="POOR")["outcome"], "committed")
    if "--protocol" in bank.options:  # The other coordinators would finish the payment below.
        return
    bank("fault", "add", *"crash before force COMMIT at T".split())
    bank.pay("doubtful", 3000, codes=(1,))
    file = write_rows(bank, "next", [("PAYEE", 1)])
    equal(fates(bank, file), ["refused"])
    bank("node", "restart", "T")
    eventually(lambda: equal(fates(bank, file), ["now"]))


def an_account_stays_idle_after_90_days(bank):
    load(bank, "rule dormant 1 payer.idle>60d")
    equal(rules_of(pay(bank, "first", 1)), [])
    restart(bank, "2056-05-10")
    equal(rules_of(pay(bank, "second", 1)), ["dormant"])
    eventually(lambda: equal(bank("risk", "try", "--since", "2056-05-10")["rules"][0]["payments"], 1))


def rules_that_cannot_match_get_warnings(bank):
    expected = {"type:withdrawl": 'no payment type "withdrawl"', "type:refund": "not scored", "payee:PAYEE@NOPEDEFF": "bank code NOPEDEFF",
                "payer:NOBODY": "no known account", "payee:PAYEE@KSTLNLA0": "no known account", "payee:A/fees": "account:A/fees",
                "amount>100 amount<50": "value of amount", "hour>22 hour<6": "value of hour", "amount>5USD currency:EUR": "value of currency",
                "type:cash type:fee": "value of type", "payer.attempts-24h>5000": "value of payer.attempts-24h"}
    sound = ["*", "type:Withdraw", "hour>22 or hour<6", "amount>5 amount<5.02", "payee:payee", "account:A/fees", "-type:cash", "amount>5 -amount>1EUR",
             "not payer.idle>=0s", "payer.idle>400d", "payee:DE89370400440532013000", "currency:EUR,USD amount>5USD", "payer.sum-30d>10000EUR"]
    (bank.directory / "rules").write_text("".join(f"rule r{number} 1 {text}\n" for number, text in enumerate([*expected, *sound])))
    warnings = bank("risk", "load", "--allow-weaker-rules", "rules", "--reason", "a test")["warnings"]
    assert len(warnings) == len(expected), warnings
    for number, (warning, cause) in enumerate(zip(warnings, expected.values())):
        matches(f"rule r{number}: .*{cause}", warning)
    assert "r11" in rules_of(pay(bank, "assessed", 1))
    equal(bank("risk", "load", "--allow-weaker-rules", "--default", "--reason", "a test")["warnings"], [])


if __name__ == "__main__":
    run(__doc__, [every_name_of_an_account_blocks_it, stored_payments_are_checked_when_they_start, money_that_goes_back_is_never_blocked,
                  rows_in_flight_count_and_the_preview_agrees, scheduled_payments_count_until_they_are_cancelled, a_released_payment_counts_when_it_moves,
                  an_aborted_payment_stops_counting, an_account_stays_idle_after_90_days, rules_that_cannot_match_get_warnings])
