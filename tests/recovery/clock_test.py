# SPDX-License-Identifier: GPL-3.0-or-later
"""A wrong clock in production: nothing expires or is paid early, and new payments continue."""
import datetime
import json
import sys
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from payments.series.bank import RULES, Bank, months_after
from support.cases import argument_parser, run_each
from support.checks import equal, eventually, matches
from support.clock import fake_clock, seconds_until

TODAY = "2056-01-10"
WHY = "--reason", "test"
RENTS = [(f"rent-{month}", months_after("2056-02-01", month)) for month in range(13)]


def after(days):
    return str(datetime.date.fromisoformat(TODAY) + datetime.timedelta(days))


class ProductionBank(Bank):
    fixed_options = *Bank.fixed_options, "--environment", "production"

    def items(self):
        return {item["id"]: item for item in self("recovery", "show", codes=(0, 1))["items"]}

    def alerts(self):
        return self.ctl("alerts", codes=(0, 1))

    def enqueue(self, key, **body):
        payment = {"idempotency_key": key, "refs": {"reference": key}, "debtor": {"account": "PAYER"}, "creditor": {"account": "OTHER"},
                   "amount": {"minor": 100, "currency": "EUR"}}
        eventually(lambda: self.client.call("Enqueue", messages=[{"body": json.dumps({"payment": payment, **body}).encode()}]).results[0].disposition)

    def authorise(self, key, expires):
        self.pay(key, 7, "--type", "card-authorise", "--expires", expires, "--wait", "applied", payee="OTHER")

    def pay_from_queue(self, key):
        """The schedule starts its payments by date, so it has then dealt with all that were due earlier."""
        self.enqueue(key)
        eventually(lambda: self("tx", "list", "--filter", f"ref:{key} state:committed")["transactions"])

    def waiting(self):
        return {row["refs"]["reference"]: row["due"] for row in self("scheduled", "list", "--filter", "state:waiting")["parked"]}

    def ended(self, state):
        return sorted(row["refs"]["reference"] for row in self("scheduled", "list", "--filter", f"state:{state}")["parked"])


def expect_an_end_to_the_lead_finding(bank):
    def findings():
        return bank("doctor", codes=(0, 1))["findings"]
    bank.ctl("node", "stop", "C")
    equal([finding["subject"] for finding in findings()], ["C", "logs"])
    bank.ctl("node", "start", "C")
    equal(findings()[-1]["remedies"][-1]["commands"], ["indoubtctl alerts --acknowledge logs-ahead.cluster --reason TEXT"])
    bank.ctl("alerts", "--acknowledge", "logs-ahead.cluster", *WHY)
    equal(findings(), [])
    bank.stop()
    matches("^Nothing is wrong.*\nWarning: clock logs: the logs have reached", bank.ctl("doctor", bank.data))
    bank.start()
    eventually(lambda: equal(findings(), []))


def a_start_far_ahead_harms_no_future_payment(bank):
    for key, date in RENTS:
        bank.pay(key, 10, "--execution-date", date)
    bank.restart(after(400))
    item = bank.items()["clock"]
    equal((item["kind"], item["payment_count"]), ("clock", 13))
    matches(f"from {TODAY} to {after(400)}", item["evidence"])
    eventually(lambda: matches("clock jumped", bank.alerts()))
    equal(bank("recovery", "accept", *WHY)["accepted"], [])
    equal([item.id for item in bank.client.call("AcceptRecovery", actor="Mara", reason="test").items], ["clock"])
    bank.pay("new", 1, payee="OTHER")
    bank.pay("dated-today", 1, "--execution-date", after(400), payee="OTHER")
    wrong_clock = dict(bank.environment)
    bank.environment |= fake_clock(seconds_until(f"{TODAY}T07:00+00:00"))  # The client's clock is right.
    bank.pay("within-the-gap", 10, "--execution-date", after(100))
    bank.pay(RENTS[0][0], 10, "--execution-date", RENTS[0][1])
    bank.environment |= wrong_clock
    bank.pay_from_queue("queued-1")
    bank.restart()
    bank.pay_from_queue("queued-2")
    expected = [*RENTS, ("within-the-gap", after(100))]
    bank.expect_scheduled("waiting", expected)
    bank.expect_balances({"PAYEE": 0, "OTHER": 400})

    bank.restart(TODAY, "07:00")
    item = bank.items()["clock"]
    equal(item["payment_count"], 0)
    matches(f"set back; check that today is {TODAY}", item["advice"])
    eventually(lambda: matches(f"logs have reached {after(400)}, but the machine's clock shows {TODAY}", bank.alerts()))
    matches("^clock: the machine", bank.ctl("doctor", codes=(1,)))
    matches("except those that are held for review", bank.ctl("recovery", "accept", "clock", *WHY))
    equal(bank.items(), {})
    expect_an_end_to_the_lead_finding(bank)
    bank.pay_from_queue("queued-3")
    bank.expect_scheduled("waiting", expected)

    bank.restart(RENTS[0][1])
    bank.expect_scheduled("waiting", expected[1:])
    bank.expect_balances({"PAYEE": 1000})
    equal(bank.items(), {})
    bank.restart(after(399))  # The hybrid clock is already further, so only the trusted time can show this gap.
    bank.pay_from_queue("queued-4")
    equal(list(bank.items()), ["clock"])
    bank.expect_scheduled("waiting", expected[1:])


def commit_to_everything(bank):
    bank.load_rules(RULES)
    bank.pay("held", 500, codes=(0, 1))
    bank.pay("order", 20, "--every", "month", "--execution-date", after(5))
    bank.pay("late", 1, "--execution-date", after(20))
    bank.pay("in-time", 2, "--execution-date", after(65))
    bank("loan", "open", "loan", "--account", "BORROWER", "--amount", "60", "--rate", "0", "--months", "6")
    bank.expect_balances({"BORROWER": 6000})
    bank.authorise("card", "30d")
    bank.enqueue("request", payment={"idempotency_key": "request", "refs": {"reference": "request"}, "execution_date": after(3),
                                     "debtor": {"account": "PAYER"}, "creditor": {"account": "PAYEE"},
                                     "amount": {"minor": 300, "currency": "EUR"}}, expires_at=f"{after(4)}T12:00:00Z")
    bank.expect_balances({"PAYER": 999300})
    return bank("scheduled", "list")["parked"]


def expect_untouched(bank, scheduled, queued_keys):
    bank.pay_from_queue(queued_keys[-1])

    def states(rows):
        return {row["key"]: (row["state"], row["due"]) for row in rows if row["key"] not in queued_keys and row["state"] != "started"}
    equal(states(bank("scheduled", "list")["parked"]), states(scheduled))
    bank.expect_balances({"PAYEE": 0, "BORROWER": 6000, "PAYER": 999300 - 100 * len(queued_keys)})


def every_expiry_waits_while_a_running_clock_is_wrong(bank):
    offset_file, offset_s = bank.directory / "offset", seconds_until(f"{TODAY}T07:00+00:00")

    def set_clock(days):
        (bank.directory / "next").write_text(f"{offset_s + days * 86400:+}\n")
        (bank.directory / "next").replace(offset_file)
    set_clock(0)
    bank.environment |= fake_clock(offset_s)
    client_clock = bank.environment.pop("FAKETIME")
    bank.daemon_environment = {"FAKETIME_TIMESTAMP_FILE": str(offset_file), "FAKETIME_CACHE_DURATION": "1"}
    bank.restart()
    bank.environment["FAKETIME"] = client_clock
    scheduled = commit_to_everything(bank)

    set_clock(400)
    eventually(lambda: "clock" in bank.items())
    eventually(lambda: bank("events", "--filter", f'"it is {after(400)}"')["events"])
    expect_untouched(bank, scheduled, ["first"])
    set_clock(0)
    eventually(lambda: matches("set back", bank.items()["clock"]["advice"]))
    bank("recovery", "accept", "clock", *WHY)  # The coordinator may not have noticed the new date yet.
    expect_untouched(bank, scheduled, ["first", "second"])

    bank("submit", "--type", "card-capture", "--of", "card")
    bank.authorise("next-week", "7d")
    bank.authorise("soon", "2s")
    bank.expect_balances({"PAYER": 999100 - 700})
    eventually(lambda: bank("--as", "ben", "review", "release", "held", *WHY), retrying="clock|try again")
    bank.expect_balances({"PAYEE": 50000})


def a_long_downtime_continues_after_its_acceptance(bank):
    scheduled = commit_to_everything(bank)
    bank.restart(after(70))
    expect_untouched(bank, scheduled, ["first"])
    bank.restart(after(85))  # The review takes longer than a payment may be late.
    expect_untouched(bank, scheduled, ["first", "second"])
    bank("recovery", "accept", "clock", *WHY)
    bank.expect_balances({"PAYEE": 200 + 2000, "BORROWER": 4000, "PAYER": 1000000 - 200 - 2200})
    eventually(lambda: equal(bank.waiting().get("order"), months_after(after(5), 3)))
    assert {"held", "late", "request"} <= set(bank.ended("expired"))
    matches("accept recovery: clock", bank.ctl("audit"))


def shorter_gaps_and_an_old_date_need_no_review(bank):
    bank.pay("rent", 10, "--execution-date", after(118))
    for days in (59, -400, 59, 118):
        bank.restart(after(days))
        equal(bank.items(), {})
    bank.expect_balances({"PAYEE": 1000})


def a_file_is_recognised_while_the_logs_are_ahead(bank):
    bank.restart(after(400))
    bank.restart(TODAY, "07:00")
    for name in ("first.csv", "second.csv"):
        padding = "PAYER,OTHER,1.00,EUR,other\n" if name == "second.csv" else ""
        (bank.directory / name).write_text(f"from,to,amount,currency,reference\n{padding}PAYER,PAYEE,5.00,EUR,INV-1\n")
        bank("import", name, codes=(0, 1))
        bank.restart()
    bank.expect_balances({"OTHER": 100})
    equal(bank("account", "show", "PAYEE")["posted_minor"], 500)


CASES = [a_start_far_ahead_harms_no_future_payment, every_expiry_waits_while_a_running_clock_is_wrong,
         a_long_downtime_continues_after_its_acceptance, shorter_gaps_and_an_old_date_need_no_review,
         a_file_is_recognised_while_the_logs_are_ahead]


def main():
    arguments, options = argument_parser(__doc__, CASES).parse_known_args()

    @contextmanager
    def new_bank():
        with ProductionBank(arguments.bin, *options) as bank:
            bank.restart(TODAY)
            for account, node, balance in (("PAYER", "A", 10000), ("PAYEE", "B", 0), ("OTHER", "B", 0), ("BORROWER", "A", 0)):
                bank.open(account, node, balance)
            yield bank
            assert bank("log", "verify")["whole"]
    run_each(arguments.only or CASES, new_bank)


if __name__ == "__main__":
    main()
