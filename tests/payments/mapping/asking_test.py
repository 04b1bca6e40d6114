# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports files with ignored columns, titles and wrong names, as a script and at a terminal. INDOUBT_SEED selects other random files."""
import os
import random
import re
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.checks import equal, matches
from support.terminal import converse

IMPORT = "import", "list.csv", "--from", "PAYER", "--currency", "EUR"
WORDS = "Team Zone Batch Status Approved Flag Kostenstelle 部门 Lot Hold".split()
VALUES = "", "yes", "No", "Q7", "Disputed", "north", "作废", "a=b #1"


def write(bank, *lines):
    (bank.directory / "list.csv").write_text("\n".join(lines) + "\n")


def to_pay(bank, *options):
    return [row["amount_minor"] for row in bank(*IMPORT, "--dry-run", *options)["rows"] if row["fate"] == "now"]


def balance(bank):
    return bank("account", "show", "PAYEE")["posted_minor"]


def at_a_terminal(bank, answer, *options):
    """Calls answer(part, value) for each question, with the value None for a question about the whole part. Returns the questions."""
    questions = []

    def reply(shown):
        value = re.search(r'rows with "(.*)"\?.*$', shown)
        questions.append((re.findall(r'(?:Column|Title) "(.*?)"', shown)[-1], value and value[1]))
        return answer(*questions[-1])

    converse(bank, [*IMPORT, *options], reply)
    return questions


def nothing_is_paid_unacknowledged(bank):
    rng = random.Random(int(os.environ.get("INDOUBT_SEED", "87")))
    paid = 0
    for number in range(12):
        names = [*rng.sample(WORDS, rng.randrange(3)), f"Extra {number}", *[""] * rng.randrange(2)]
        titles = rng.sample(["Payroll", "All amounts in cents", "内部", "Draft only"], rng.randrange(3))
        order = rng.sample(range(len(names) + 3), len(names) + 3)
        columns = [name or f"#{order.index(3 + at) + 1}" for at, name in enumerate(names)]
        pays = {(column, value): rng.random() < 0.8 for column in columns for value in VALUES}
        answered = set()
        for month in "March", "April":
            rows = [["PAYEE", str(2 ** row), f"{number}-{month}-{row}", *(rng.choice(VALUES[not name:]) for name in names)] for row in range(4)]
            write(bank, *(f"{title} {month}" for title in titles), *(",".join(row[at] for at in order) for row in [["Account", "Amount", "end_to_end_id", *names], *rows]))
            values = sorted({pair for row in rows for pair in zip(columns, row[3:])})
            expected = [100 * int(row[1]) for row in rows if all(pays[pair] for pair in zip(columns, row[3:]))]
            options = [f"--ignore={title}" for title in titles] + [f"--{'pay' if pays[pair] else 'skip'}-if={'='.join(pair)}" for pair in values]
            matches("no mapping covers|new value|not known to mean|another unit", bank.error(*IMPORT, "--strict", *rng.sample(options, len(options) - 1)))
            equal(to_pay(bank, "--strict", *options, "--save-map", "saved.map"), expected)
            equal(to_pay(bank, "--strict", "--map-file", "saved.map"), expected)
            if not answered:
                at_a_terminal(bank, lambda part, value: "", "--ask-again")
            equal(balance(bank), paid)
            asked = at_a_terminal(bank, lambda part, value: "ignore" if part not in columns else "values" if value is None else "ny"[pays[part, value]],
                                  *["--ask-again"] * (not answered))
            parts = [] if answered else [(part, None) for part in [*columns, *(f"{title} {month}" for title in titles)]]
            equal(set(asked) - {(column, None) for column in columns if answered}, {*parts, *values} - answered)
            answered.update(asked)
            paid += sum(expected)
            bank.expect_balances({"PAYEE": paid})


def an_answer_covers_only_what_was_seen(bank):
    write(bank, "Account,Gross pay,Take home,Flag,Reference", "PAYEE,30.00,30.00,,March 2056")
    equal(len(at_a_terminal(bank, lambda part, value: "ignore", "--ask-again")), 2)
    write(bank, "Account,Gross pay,Take home,Flag,Reference", "PAYEE,30.00,24.00,,April 2056", "PAYEE,50.00,40.00,Disputed,Bonus")
    at_a_terminal(bank, lambda part, value: {"Take home": "amount", "Gross pay": "ignore", "Flag": "values", "": "y", "Disputed": "n"}[part if value is None else value])
    write(bank, "Account,Gross pay,Take home,Flag,Reference", "PAYEE,30.00,25.00,,May 2056")
    equal(at_a_terminal(bank, None), [])
    for rows in ["PAYEE,7,2056-01-10", "PAYEE,1,"], ["PAYEE,9,2056-01-11"]:
        write(bank, "Account,Amount,Date de règlement", *rows)
        at_a_terminal(bank, lambda part, value: {None: "values", "": "y", "(a past date)": "n"}[value])
    bank.expect_balances({"PAYEE": 8000})


def a_script_is_refused_on_evidence(bank):
    marks = ("Approved", "No"), ("Approved", ""), ("Status", "Queried"), ("Freigabe", "offen"), ("Document type", "Credit note"), ("收/支", "收入"), \
        ("On hold", "x"), ("Pay Y/N", "N"), ("Approved by", ""), ("Flag", "Disputed"), ("Take home", "24.00"), ("Unit", "cents"), ("Do not pay", "yes"), \
        ("Payout status", "Done"), ("Approved by", "Not yet"), ("Remaining", "0")
    for column, value in marks:
        write(bank, f"Account,Amount,{column}", f"PAYEE,30.00,{value}")
        matches(f'line 2: .*("{column}"|another unit)', bank.error(*IMPORT))
        equal(to_pay(bank, "--ignore", column), [3000])
    write(bank, "Account,end_to_end_id,Gross pay,Deductions,Yours", "PAYEE,W-1,30.00,6.00,24")
    matches('"Yours" is 24', bank.error(*IMPORT, "--ignore", "Deductions"))
    equal(to_pay(bank, "--map", "Yours=amount", "--ignore", "Deductions", "--ignore", "Gross pay"), [2400])
    write(bank, "Account,Amount,Date de règlement", "PAYEE,7,2056-01-10", "PAYEE,2,")
    matches("may have been paid", bank.error(*IMPORT))
    write(bank, "Paid invoices, December", "Account,Amount,Gross", "PAYEE,7,9")
    matches("not to be paid", bank.error(*IMPORT, "--ignore", "Gross"))
    for title in "Amounts in thousands", "Lohnliste (TEUR)", "单位：万元", "金额单位：分", "Wages (all in cents)":
        write(bank, title, "Account,Amount", "PAYEE,3000")
        matches("another unit", bank.error(*IMPORT))
    equal(to_pay(bank, "--minor-units", "--strict"), [3000])
    matches("does not have", bank.error(*IMPORT, "--minor-units", "--pay-if", "Status=OK"))
    equal(balance(bank), 0)


def ordinary_files_need_no_answer(bank):
    write(bank, "Thousand Oaks Ltd: bonus of 5 per cent (Hartford CT) (12'000.00 EUR)", "Staff no,Account,Amount,Status,Approved by,State,Department,VAT,Pay period,On hold,Home phone,Confirmation email,Remarks,Reference",
          *(f"{100 + amount},PAYEE,{amount},Open,Ana,{state},Sales,1.90,2056-01,no,5550100,a@b.c,new,INV-{amount}" for amount, state in ((10, "CA"), (20, "NY"), (30, "TX"))), ",合计（大写）,60")
    equal(to_pay(bank), [1000, 2000, 3000])


def a_paid_row_never_becomes_new(bank):
    """With the added title, the stored source row no longer leads to the payment. The first releases stored none."""
    table = "Account,Payment ID,Gross pay,Take home", "PAYEE,W-17,30.00,24"
    write(bank, *table)
    bank(*IMPORT, "--ignore", "Take home")
    for titles in [], ["Wages"]:
        write(bank, *titles, *table)
        equal(bank(*IMPORT, "--map", "Take home=amount", codes=(1,))["suspected"], 1)
        equal(bank(*IMPORT, "--pay-if", "Take home=24")["duplicates"], 1)


def names_are_compared_with_holders(bank):
    for account, holder in ("IDA", "Ida Berg"), ("OMAR", "Omar Haddad"), ("ZS", "张三"), ("ZSF", "张三丰"):
        bank("account", "open", account, "--node", "B", "--holder", holder)
    cases = {"IDA,BERG IDA": ("match", ""), "IDA,I. Berg": ("close match", ""), "OMAR,Omar Hadad": ("close match", ""), "IDA,Quill Ltd": ("no match", "BE01"),
             "IDA,": ("not checked", ""), "IDA,Omar Haddad": ("no match", "BE01"), "ZS,张三丰": ("close match", "BE01")}
    write(bank, "Account,Name,Amount", *(f"{row},{10 + number}" for number, row in enumerate(cases)))
    for rows in bank(*IMPORT, "--dry-run")["rows"], bank(*IMPORT, codes=(1,))["results"]:
        equal([(row["name_check"], row["code"]) for row in rows], list(cases.values()))
        matches("belongs to Ida Berg", rows[3]["reason"])
    equal(bank(*IMPORT, "--allow-other-names")["committed"], 3)
    equal(bank(*IMPORT)["duplicates"], len(cases))


def logins_find_their_aliases(bank):
    bank("account", "set", "PAYEE", "--alias", "mail:lisi@example.com", "--alias", "phone:+8613800138000", "--alias", "phone:5550100")
    bank.open("5550100", "C", 0)
    write(bank, "Account,Amount", "LiSi@example.com,1", "+86 (0)138-0013-8000,2", "13800138000,4", "5550100,8")
    result = bank(*IMPORT, "--open-accounts", 0, codes=(1,))
    equal(result["accounts_opened"], 0)
    matches("country code", result["results"][2]["reason"])
    bank.expect_balances({"PAYEE": 300, "5550100": 800})


def a_bank_mapping_may_have_any_line_ends(bank):
    write(bank, "Account,Amount", "PAYEE,1")
    for end in "\r", "\r\n", "\n":
        (bank.directory / "banks").write_bytes(f"\ufeff# banks{end}default=refuse{end}".encode())
        equal(bank(*IMPORT, "--dry-run", "--mapping", "banks")["rows"][0]["code"], "RC01")


def too_many_rows_take_little_memory(bank):
    write(bank, "Name,Account,Amount,Reference", *(f"Employee {row},DE89370400440532013000,12.50,Pay {row}" for row in range(220_000)))
    child = bank.begin([bank.ctl_program, *IMPORT])
    matches("at most 200000 payments", child.stderr.read().decode())
    peak_kib = os.wait4(child.pid, 0)[2].ru_maxrss
    assert peak_kib < 200_000, peak_kib


if __name__ == "__main__":
    run(__doc__, [nothing_is_paid_unacknowledged, an_answer_covers_only_what_was_seen,
                  a_script_is_refused_on_evidence, ordinary_files_need_no_answer, a_paid_row_never_becomes_new,
                  names_are_compared_with_holders, logins_find_their_aliases, a_bank_mapping_may_have_any_line_ends, too_many_rows_take_little_memory])
