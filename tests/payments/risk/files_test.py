# SPDX-License-Identifier: GPL-3.0-or-later
"""`risk try` on CSV files: random payments against the model, the forms in which files are saved, and bad input."""
import random
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import Bank
from risk_model import DAY, HOUR, TEXT, Payment, check_backtest, hits
from support.cases import argument_parser
from support.checks import equal, matches

HEADER = "time,payer,payee,amount,fraud\n"
IBAN = "DE37900000010000471108"
SMALL = f"{HEADER}2026-01-05T03:00:00Z,{IBAN},M,1250.50,1\n2026-01-05T09:00:00Z,B,M,2.00,0\n2026-01-12T03:00:00Z,C,M,3.00,\n"


def random_payments_equal_the_model(backtest):
    for seed in range(3):
        rng, payments, now = random.Random(seed), [], 0
        for number in range(400):  # Round times and amounts put many payments exactly on a boundary.
            now += 80 * DAY if number == 250 else rng.choice([0, 0, HOUR // 2, HOUR, 6 * HOUR, DAY])
            payments.append(Payment(now, *rng.sample([f"ACC{i}" for i in range(6)], 2), 100 * rng.randint(1, 6), rng.choice(["EUR", "EUR", "JPY"]),
                                    fraud=rng.choice([True, False, None]), labelled=now + seed * DAY))
        rows = [f"{one.currency},{one.time},{one.payer},{one.payee},{one.minor // (100 if one.currency == 'EUR' else 1)},"
                f"{'' if one.fraud is None else one.fraud}\n" for one in sorted(payments, key=lambda one: -one.time)]
        result = backtest(TEXT, "currency," + HEADER + "".join(rows), "--label-delay", f"{seed}d", "--since", "1970-01-03T00:00:00Z")
        assessed = [(one, hits(one, payments[:index])) for index, one in enumerate(payments) if one.time >= 2 * DAY]
        check_backtest(result, assessed)
        equal(round(result["alerts_per_day"] * (now - assessed[0][0].time) / DAY), result["alerts"]["payments"])


def dropped_history_is_unknown_and_not_new(backtest):
    rows = ["0,P,OLD,1,,0"] + [f"{second},P,SHOP,1,,0" for second in range(1, 1001)] + ["2000,P,OLD,1,,1"]
    conditions = {"payee.paid-before:0": (0, 1), "not payee.paid-before>0": (0, 1), "payee.paid-before:0 amount>1": (0, 0),
                  "payee.paid-before:0 or amount:1": (1, 0), "payer.attempts-1h>999": (1, 0), "payer.attempts-1h>1000": (0, 1),
                  "payer.attempts-1h<5": (0, 0), "payer.times-median:1": (1, 0)}
    result = backtest("".join(f"rule r{number} 1 {text}\n" for number, text in enumerate(conditions)), "\n".join([HEADER.strip() + ",counted", *rows]))
    equal([(row["payments"], row["unknown"]) for row in result["rules"]], list(conditions.values()))


def files_read_the_same_however_they_were_saved(backtest):
    rules = f"review 20 # low\nblock bad {IBAN}\nblock bad X, Y\nrule night 5 hour:0..5 currency:EUR\nrule big 5 amount:1250.50\nshadow rule m 20 payee.latest-frauds:1\n"
    expected = backtest(rules, SMALL)
    equal([row["score"] for row in expected["scores"]], [0, 25, 1010])
    for change in (lambda text: text.replace("\n", "\r\n").encode("utf-16"), lambda text: "\ufeff" + text.replace("\n", "\r").strip(),
                   lambda text: text.replace(" ", "\t\u00a0").replace("\n", "\n\n"), lambda text: text.replace(IBAN, "de37 9000 0001 0000 4711 08")):
        equal(backtest(change(rules), SMALL), expected)
        equal(backtest(rules, change(SMALL)), expected)
    for entry in "bob", "bob@BLACLUL0":
        equal(backtest(f"block mules {entry}", HEADER + "2026-01-05,ANA,bob@BLACLUL0XXX,1.00,1\n")["rejected"]["payments"], 1)
    equal(backtest(rules, SMALL.replace(",1\n", ",1.0\n").replace(",0\n", ",0.0\n")), expected)
    equal(backtest(rules, "Export, January\n" + SMALL.upper().replace(",", ";").replace(".", ",").replace("1250", "1.250").replace("09:00:00Z", "10:00:00+01:00")), expected)


def bad_input_names_the_cause(backtest):
    def error(*arguments):
        return backtest(*arguments, "--allow-shifted-cells", codes=(2,))["error"]["message"]

    for rules, cause in (("\nlarge 5 amount>1", "line 2.*begins with rule"), ("rule a amount>1", "points"), ("rule a -1 *", "points"), ("rule a 5", "filter is missing"),
                         ("rule a 5 state:blocked", "cannot use .state"), ("rule a 5 large", "cannot use .large"), ("rule a 5 payer.idl>1d", "payer.idle"),
                         ("rule a 5 payer.times-median>3EUR", "without a currency"), ("rule a 5 payee:DE*", "whole names"), ("rule a 5 hour:24", "0 to 23"),
                         ("rule a 1 *\nblock a X", "already used"), ("review 101", "above reject"), ("review 5\nreview 6", "already set"), ("# none", "no rules"),
                         (f"block {IBAN}", "missing"), (f"block {IBAN}, X", "expected a name"), ("block a X Y", "commas"), (f"block a {IBAN[:-1]}9", "check digits"),
                         (f"block a {IBAN} {IBAN}", IBAN), ("".join(f"rule r{i} 1 *\n" for i in range(101)), "at most 100"), ("#" * 300_000, "limit")):
        matches(cause, error(rules, SMALL))
    for rows, cause in (("", "no rows"), ("1,A,B,1", "line 2.*4 fields"), ("1,A,B,1,50,1", "6 fields"), ("09:15,A,B,1,1", "time"), ("1,,B,1,1", "payer"),
                        ("1700000000000,A,B,1,1", "time"), ("1,A,6.2E+18,1,1", "payee"), ("1,A,B,-1,1", "amount"), ("1,A,B,1.250,1", "amount"), ("1,A,B,1,maybe", "fraud")):
        matches(cause, error(TEXT, HEADER + rows))
    def at(times):
        return HEADER + "".join(f"{time},A,B,1,0\n" for time in times.split())
    for times in ("20260504", "20260504 20260532 20260511", "20260504 1777852800 1777852801", "04052026 25052026", "5252026", "260504", "2026050409", "46146 46153"):
        matches(f"line 2: time: {times.split()[0]} looks like a date", error(TEXT, at(times)))
    for times in ("0 46146 20260504", "2026-05-04 2026-05-11 1779667200"):
        equal(backtest("rule burst 60 payer.attempts-1h>1", at(times))["alerts"]["payments"], 0)
    matches('one column "payee"', error(TEXT, SMALL.replace("payee", "shop")))
    matches("unit", error(TEXT, SMALL, "--label-delay", "7"))


def main():
    with Bank(argument_parser(__doc__).parse_args().bin) as ctl:  # The daemon is never started.
        def backtest(rules, payments, *options, codes=(0,)):
            for name, content in ("rules", rules), ("payments", payments):
                (ctl.directory / name).write_bytes(content if isinstance(content, bytes) else content.encode())
            return ctl("risk", "try", "rules", "--csv", "payments", *options, codes=codes)

        for case in random_payments_equal_the_model, dropped_history_is_unknown_and_not_new, files_read_the_same_however_they_were_saved, bad_input_names_the_cause:
            print(case.__name__, flush=True)
            case(backtest)


if __name__ == "__main__":
    main()
