# SPDX-License-Identifier: GPL-3.0-or-later
"""One case for each entry of the table of doubts. Each returns its command, and a function that says whether it has had its effect."""
import sys
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.doubts.table import DOUBTS, check_doubt
from payments.series.bank import run
from support.checks import equal, eventually
from support.terminal import converse

HEADER = "Account,Amount,Currency,end_to_end_id"


def write(bank, name, *lines):
    (bank.directory / name).write_text("\n".join(lines) + "\n")


def balance(bank, account):
    return bank("account", "show", account)["posted_minor"]


def paying(bank, account, minor, *lines, currency="EUR"):
    """The list pays `minor` to a new account if the doubt is answered."""
    bank.open(account, "B", 0, currency)
    write(bank, "list.csv", *lines)
    return ["import", "list.csv", "--from", "PAYER" if currency == "EUR" else "POUNDS"], lambda: balance(bank, account) == minor


def other_name(bank):
    return paying(bank, "IDA", 500, HEADER + ",Name", "IDA,5.00,EUR,W-1,Lena Vogt")


def duplicate(bank):
    command, is_done = paying(bank, "WAGE", 4850, HEADER, "WAGE,24.00,EUR,WAGE-7")
    bank(*command)
    bank.restart()
    write(bank, "list.csv", HEADER, "WAGE,24.50,EUR,WAGE-7")
    return command, is_done


def cancelled(bank):
    command, is_done = paying(bank, "LATER", 700, HEADER + ",Execution date", "LATER,7.00,EUR,LATER-1,2056-02-20")
    bank(*command)
    bank("payment", "cancel", "LATER-1", "--reason", "test")
    return command, lambda: "LATER-1" in bank.ctl("scheduled", "list", "--filter", "state:waiting")


def repeated_row(bank):
    return paying(bank, "TWICE", 1000, HEADER, *["TWICE,5.00,EUR,INV-9"] * 2)


def total(bank):
    return paying(bank, "VELO", 7000, "Account,Amount,Currency", "VELO,10.00,EUR", "VELO,25.00,EUR", "VELO,35.00,EUR")


def shifted_cells(bank):
    return paying(bank, "SHIFT", 600, "Account,Currency,Amount,Reference", "SHIFT,EUR,5,Rent", "SHIFT,EUR,1,250")


def zeros(bank):
    return paying(bank, "ZERO", 1100, HEADER + ",Execution date", "ZERO,5.00,EUR,Z-1,2056-01-31", "ZERO,6.00,EUR,Z-2,0")


def minor_units(bank):
    bank.open("POUNDS", "A", 1000, "GBP")
    return paying(bank, "PENCE", 25000, HEADER, "PENCE,250,GBp,P-1", currency="GBP")


def column(bank):
    return *paying(bank, "GOODS", 500, HEADER + ",Goods received", "GOODS,5.00,EUR,G-1,no"), "Goods received"


def title(bank):
    return *paying(bank, "DRAFT", 500, "Draft", HEADER, "DRAFT,5.00,EUR,D-1"), "Draft"


def margin(bank, name, previous, price, date="2056-01-10"):
    for account, funds in (f"{name}-CCP", 0), (f"{name}-LONG", 1000), (f"{name}-SHORT", 1000):
        bank.run("account", "open", account, "--node", "A", "--balance", funds, codes=(0, 1))
    write(bank, "positions.csv", "member,contract,quantity", f"{name}-LONG,F,1", f"{name}-SHORT,F,-1")
    write(bank, "prices.csv", "date,contract,currency,multiplier,previous_price,price", f"{date},F,EUR,1,{previous},{price}")
    before = balance(bank, f"{name}-LONG")
    return (["margin", "run", "--house", f"{name}-CCP", "--positions", "positions.csv", "--prices", "prices.csv"],
            lambda: balance(bank, f"{name}-LONG") == before + 100 * (price - previous))


def zero_price(bank):
    return margin(bank, "Z", 100, 0)


def large_move(bank):
    return margin(bank, "L", 100, 150)


def repeated_prices(bank):
    command, is_done = margin(bank, "R", 100, 101)
    bank(*command, "--yes")
    eventually(is_done)
    command, _ = margin(bank, "R", 100, 101, "2056-01-11")
    write(bank, "positions.csv", "member,contract,quantity", "R-LONG,F,3", "R-SHORT,F,-3")
    return command, lambda: balance(bank, "R-LONG") == 100_400


def other_holder(bank):
    bank("instrument", "add", "SAP", "--name", "SAP SE")
    for account, holder, shares in ("IN", "Eva Stranger", 0), ("OUT", "Payee", 10):
        bank("account", "open", account, "--node", "C", "--holder", holder, "--currency", "SAP", "--balance", shares)
    return ("trade settle T-1 --instrument SAP --quantity 2 --price 3.00 --buyer PAYER --buyer-securities IN --seller PAYEE --seller-securities OUT".split(),
            lambda: balance(bank, "IN") == 2)


def weaker_rules(bank):
    bank.load_rules("block mules PAYEE\n")
    write(bank, "rules", "# nothing")
    return ["risk", "load", "rules", "--reason", "test"], lambda: not bank("risk", "list")["rules"]


def unfinished_request(bank):
    """The first outcome cannot be printed."""
    bank.open("AGAIN", "B", 0)
    command = ["submit", "--from", "PAYER", "--to", "AGAIN", "--amount", "5", "--wait", "applied"]
    with open("/dev/full", "w") as full:
        equal(bank.begin([bank.ctl_program, *command], stdout=full).wait(), 2)
    return command, lambda: balance(bank, "AGAIN") == 1000


def cases(bank):
    """xa/end_to_end/psycopg_test.py checks the namesake in the same way, because it has the servers."""
    for name in DOUBTS:
        if name != "namesake":
            yield name, *globals()[name.replace("-", "_")](bank)


def only_its_option_lifts_a_doubt(bank):
    for name, *case in cases(bank):
        check_doubt(partial(bank.run, codes=(0, 1, 2)), name, *case)


def a_terminal_asks_about_each_doubt(bank):
    for name, command, is_done, *_ in cases(bank):
        yes = ["--yes"] * (command[0] == "margin")
        assert DOUBTS[name].question in converse(bank, command + yes, lambda shown: "") and not is_done(), name
        converse(bank, command + yes, lambda shown: "y" if shown.endswith("y/N ") else "ignore")
        eventually(is_done)


def a_typed_name_is_checked(bank):
    command = ["submit", "--from", "PAYER", "--to", "PAYEE", "--amount", "5", "--wait", "applied", "--to-name"]
    check_doubt(partial(bank.run, codes=(0, 1, 2)), "other-name", [*command, "Lena Vogt"], lambda: balance(bank, "PAYEE") == 500)
    bank(*command, "PAYEE")


def near_misses_are_not_paid(bank):
    """Each list has one row too many, or a reason not to pay its last row."""
    plain = "Account,Amount,Currency"
    lists = [[plain + ",Reference", "PAYEE,1.00,EUR,Invoice 17", "PAYEE,2.50,EUR,Invoice 18", "PAYEE,3.50,EUR,January 2056"],
             ["Account,Currency,Amount,Reference", "PAYEE,EUR,5.50,4711", "PAYEE,EUR,1,250"],
             [HEADER + ",Reference", "PAYEE,6.50,EUR,ROW-A,Invoice 19", "PAYEE,6.50,EUR,ROW-B,Invoice 19"],
             [plain + ",Full name", "PAYEE,6.00,EUR,Lena Vogt"],
             [plain + ",Remarks", "PAYEE,7.00,EUR,", "PAYEE,7.00,EUR,moved to IT"],
             *([plain + ",Notes", f"PAYEE,8.00,EUR,{note}"] for note in ("on hold", "already paid by cheque", "disputed"))]
    for lines in lists:
        write(bank, "list.csv", *lines)
        rows = bank("import", "list.csv", "--from", "PAYER", "--dry-run")["rows"]
        equal((lines, [row["fate"] for row in rows]), (lines, ["now"] * (len(lines) - 2) + ["refused"]))
    for stop in "already paid", "CANCELLED", "superseded, do not use", "to be paid on 25.03.2056", "due March 25th, 2056", "发放于2056年3月25日":
        write(bank, "list.csv", f"Payroll January - {stop}", plain, "PAYEE,9.00,EUR")
        equal(bank("import", "list.csv", "--from", "PAYER", codes=(2,))["error"]["doubt"], "title")
    for period in "01.01.2056 - 31.01.2056", "1 January 2056 to 31 January 2056", "run of 02.12.2020", "January 2056, 12 employees":
        write(bank, "list.csv", f"Payroll {period}", plain, "PAYEE,9.00,EUR")
        equal(bank("import", "list.csv", "--from", "PAYER", "--dry-run")["rows"][0]["fate"], "now")
    for remark, doubt in ("new hire", None), ("moved to IT", "duplicate"):
        write(bank, "list.csv", plain + ",Remarks", f"PAYEE,9.50,EUR,{remark}")
        equal(bank("import", "list.csv", "--from", "PAYER", codes=(0, 1))["results"][0]["doubt"], doubt)
    for header, name in (HEADER, "INV-9"), (plain + ",Reference", "Invoice 10"):
        for date, doubt in ("2056-03-01", None), ("2056-03-15", "duplicate"):
            write(bank, "list.csv", header + ",Execution date", f"PAYEE,{len(name)}.00,EUR,{name},{date}")
            equal(bank("import", "list.csv", "--from", "PAYER", codes=(0, 1))["results"][0]["doubt"], doubt)


def a_new_rule_that_cannot_match_is_a_doubt(bank):
    write(bank, "rules", "block mules PAYE")
    check_doubt(partial(bank.run, codes=(0, 1, 2)), "weaker-rules", ["risk", "load", "rules", "--reason", "test"], lambda: bool(bank("risk", "list")["rules"]))


def a_corrected_row_is_suspected(bank):
    """Guarantee: A paid row with a changed amount or account is a suspected duplicate if its ID, its reference or the other rows identify it."""
    for name in "ANA", "BEN", "EVA", "OLE":
        bank.open(name, "B", 0)
    for *same, paid, corrected in [("ANA,1.00,EUR,WAGE-1,", "BEN,1.00,EUR,WAGE-1,"), ("EVA,2.00,EUR,,Invoice 7", "EVA,2.50,EUR,,Invoice 7"),
                                   ("PAYEE,3.00,EUR,,", "OLE,4.00,EUR,,", "OLE,4.50,EUR,,")]:
        for row, doubt in (paid, None), (corrected, "duplicate"):
            write(bank, "list.csv", HEADER + ",Reference", *(line.replace("EUR,,", "EUR,NOTPROVIDED,") for line in (*same, row)))
            equal((row, bank("import", "list.csv", "--from", "PAYER", codes=(0, 1))["results"][-1]["doubt"]), (row, doubt))
    bank.expect_balances({"ANA": 100, "BEN": 0, "EVA": 200, "OLE": 400})


def zero_never_means_no_limit(bank):
    bank("settle", "agent", "C")
    for *command, field in (["account", "set", "PAYER", "--reason", "test", "--daily-limit", "day_limit_minor"],
                            ["account", "set", "PAYER", "--reason", "test", "--max-balance", "ceiling_minor"], ["settle", "cap", "A", "cap_minor"]):
        def limit():
            return (bank("account", "show", "PAYER") if command[0] == "account" else bank("settle", "positions")["currencies"][0]["banks"][0])[field]
        bank(*command, "20000")
        assert "none" in bank.error(*command, "0.00")
        eventually(lambda: equal(limit(), 2_000_000))
        bank(*command, "none")
        eventually(lambda: not limit())


def a_cancelled_row_says_that_it_is_still_scheduled(bank):
    write(bank, "list.csv", HEADER + ",Execution date,Status", "PAYEE,5.00,EUR,LATER-1,2056-03-01,open")
    bank("import", "list.csv", "--from", "PAYER")
    write(bank, "list.csv", HEADER + ",Execution date,Status", "PAYEE,5.00,EUR,LATER-1,2056-03-01,cancelled")
    row, = bank("import", "list.csv", "--from", "PAYER", codes=(1,))["results"]
    equal(row["parked_until"], "2056-03-01")
    assert "indoubtctl scheduled cancel" in row["reason"] + row["remark"], row


if __name__ == "__main__":
    run(__doc__, [only_its_option_lifts_a_doubt, a_terminal_asks_about_each_doubt, near_misses_are_not_paid, a_typed_name_is_checked, zero_never_means_no_limit,
                  a_corrected_row_is_suspected, a_new_rule_that_cannot_match_is_a_doubt, a_cancelled_row_says_that_it_is_still_scheduled])
