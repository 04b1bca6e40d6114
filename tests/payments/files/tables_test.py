# SPDX-License-Identifier: GPL-3.0-or-later
"""Every kind of table, in every convention and with one damaged cell. The expected results follow from the values, not from a file."""
import datetime
import itertools
import json
import random
import re
import sys
from collections import Counter
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.files.encoded_lists import LISTS, list_text, open_payees, saved_forms
from payments.files.table_writer import CLEAN, CONVENTIONS, answers, any_convention, write_table
from payments.series.bank import run
from payments.workbook.writers import by_openpyxl, openpyxl
from support.cases import NEW_SEED, report
from support.checks import equal, matches

MEMBERS = ["IDA", "BEN", "EVA"]
MARGIN = "margin run --house CCP --positions positions --prices prices --dry-run"


def prepare(bank):
    bank("instrument", "add", "SAP", "--name", "SAP SE")
    rows = [f"{name},{name},A,EUR,9000000\n{name}-SAP,{name},C,SAP,90000\n" for name in [*MEMBERS, "CCP"]]
    (bank.directory / "accounts").write_text("account,holder,bank,currency,balance\n" + "".join(rows))
    bank("account", "import", "accounts", "--yes")


def cents(chance):
    return Decimal(chance.choice([chance.randint(100, 99_999), chance.randint(100_000, 900_000)])).scaleb(-2)


def size(chance):
    return Decimal(chance.choice([chance.randint(1, 999), 1000 * chance.randint(1, 9), chance.randint(1001, 9999)]))


def tables(chance, rules):
    """For each file: its header, its rows, the command, a function of the command's reply, and the value that this must have."""
    def day(month):
        return datetime.date(2056, month, chance.randint(1, 28))

    accounts = [[f"N-{n}", holder, chance.choice("ABC"), "EUR", chance.choice([cents(chance), size(chance)]) if n else None]
                for n, holder in enumerate(["Jörg Müller", "Berg, Anna", "Zoë Größe"])]
    opened = ("account import accounts --dry-run", lambda reply: [(one["account"], one["holder"], one["node"], one["posted_minor"]) for one in reply["accounts"]],
              [(number, holder, node, 100 * (balance or 0)) for number, holder, node, _, balance in accounts])
    yield "accounts", ["account", "holder", "bank", "currency", "balance"], accounts, *opened
    yield "accounts", ["account", "holder", "bank", "currency", "balance", "team"], [[*row, "North"] for row in accounts], *opened

    trades = [[f"交易-{n}", day(2), "SAP", size(chance), *((cents(chance), None) if n % 2 else (None, cents(chance))), buyer, f"{buyer}-SAP", seller, f"{seller}-SAP"]
              for n, (buyer, seller) in enumerate(chance.sample(MEMBERS, 2) for _ in range(3))]
    yield ("trades", ["id", "date", "instrument", "quantity", "price", "amount", "buyer", "buyer_securities", "seller", "seller_securities"], trades,
           "trade import trades --dry-run",
           lambda reply: [tuple(one[key] for key in ("id", "date", "quantity_minor", "amount_minor", "buyer", "seller")) for one in reply["trades"]],
           [(row[0], str(row[1]), row[3], 100 * (row[5] or row[3] * row[4]), row[6], row[8]) for row in trades])

    date, positions, due = day(1), [], Counter()
    prices = [[date, name, "EUR", Decimal(multiplier), previous, previous + Decimal(chance.randint(1, 900)).scaleb(-2)]
              for name, multiplier, previous in [("FESX", 10, 4000 + cents(chance)), ("FGBL", 1000, Decimal(chance.randint(12000, 14000)).scaleb(-2))]]
    for (_, name, _, multiplier, previous, price), traded in zip([*prices, prices[0], prices[1]], [False, False, True, True]):
        quantity, start = size(chance), previous + Decimal("-1.25") * traded
        for member, sign in zip(chance.sample(MEMBERS, 2), (1, -1)):
            positions.append([member, name, sign * quantity, start if traded else None])
            due[member] += 100 * sign * quantity * multiplier * (price - start)
    margin = MARGIN, lambda reply: (reply["date"], {one["account"]: one["due_minor"] for one in reply["members"]}), (str(date), dict(due))
    yield "positions", ["member", "contract", "quantity", "trade_price"], positions, *margin
    yield "prices", ["date", "contract", "currency", "multiplier", "previous_price", "price"], prices, *margin

    payments = [[member, day(2), chance.choice([cents(chance), size(chance)]), "EUR", f"Invoice {member}"] for member in MEMBERS]
    yield ("payments", ["creditor_account", "execution_date", "amount", "currency", "reference"], payments, "import payments --from CCP --dry-run",
           lambda reply: [(one["creditor_account"], one["paid_on"], one["amount_minor"]) for one in reply["rows"]],
           [(account, str(date), 100 * amount) for account, date, amount, *_ in payments])

    labelled = [[f"2026-01-0{n}T09:00:00Z", "1", "P", f"SHOP{n}", chance.choice([cents(chance), size(chance)])] for n in (1, 2, 3)]
    rules.write_text("".join(f"rule r{n} 1 payee:{payee} amount:{amount}\n" for n, (*_, payee, amount) in enumerate(labelled)))
    yield ("labelled", ["time", "fraud", "payer", "payee", "amount"], labelled, "risk try rules --csv labelled",
           lambda reply: [rule["fraud"] for rule in reply["rules"]], [1, 1, 1])


def outcome(bank, command, convention):
    """Returns the reply and all messages. The convention is revealed only in answer to a question."""
    arguments = command.split()
    while True:
        done = bank.run("--json", *arguments, codes=(0, 2))
        reply = done.json
        error = reply.get("error", {}).get("message", "")
        asked = [option for option, word in answers(convention).items() if (option if option == "--encoding" else f"{option} {word}") in error and option not in arguments]
        if not asked:
            return reply, "\n".join([error, *reply.get("warnings", []), *reply.get("remarks", []), done.messages])
        arguments += [asked[0], answers(convention)[asked[0]]]


def readable(content):
    return "a workbook" if content.startswith(b"PK") else content


def named_lines(messages):
    lists = re.findall(r"(?:\blines? |\bcell [A-Z]+)(\d+(?:, \d+)*)", messages)
    return {int(number) for numbers in lists for number in numbers.split(", ")}


def may_lack_any_cell(convention, messages):
    """Beside an unused column, a short row does not show which of its cells is missing."""
    return convention["row end"] == "trimmed" and "add the missing cell" in messages


def each_table(bank, chance):
    """Yields each kind, while the files of the others are clean."""
    prepare(bank)
    kinds = list(tables(chance, bank.directory / "rules"))
    for kind in kinds:
        for name, header, rows, *_ in [*kinds, kind]:
            (bank.directory / name).write_bytes(write_table(header, rows, CLEAN, chance)[0])
        yield kind


def every_convention_gives_the_same_result(bank):
    report(f"INDOUBT_ROTATION={NEW_SEED}")
    chance = random.Random(NEW_SEED)
    for name, header, rows, command, result, expected in each_table(bank, chance):
        alone = [CLEAN | {aspect: value} for aspect, values in CONVENTIONS.items() for value in values[1:]]
        for convention in [CLEAN, *alone, *(any_convention(chance) for _ in range(10))]:
            content, _ = write_table(header, rows, convention, chance)
            (bank.directory / name).write_bytes(content)
            reply, messages = outcome(bank, command, convention)
            if "team" in header and convention["order"] == "shuffled" and may_lack_any_cell(convention, messages):
                continue
            assert "error" not in reply and result(reply) == expected, (name, convention, readable(content), messages, reply, expected)


def a_damaged_cell_is_harmless_or_named(bank):
    report(f"INDOUBT_ROTATION={NEW_SEED}")
    chance, verdicts = random.Random(NEW_SEED), Counter()
    for name, header, rows, command, result, expected in each_table(bank, chance):
        strays = [None, Decimal(7), Decimal(250), "x"]
        edits = [lambda cells, at, stray=stray: [*cells[:at], stray, *cells[at:]] for stray in strays] + [lambda cells, at: [*cells[:at], *cells[at + 1:]]]
        if name != "labelled":  # There, 0 is an ordinary time, label, identifier and amount.
            edits.append(lambda cells, at: [*cells[:at], Decimal(0), *cells[at + 1:]])
        for column in range(len(header)):
            for edit in edits:
                for container in "csv", chance.choice(CONVENTIONS["container"]):
                    convention, row = any_convention(chance, order="given", container=container), chance.randrange(len(rows))
                    keeps_empty_ends = container == "csv" and convention["row end"] != "trimmed"
                    if name == "accounts" and not keeps_empty_ends and edit(rows[row], column)[column:] in ([7, None], [250, None]):
                        continue  # The result is a clean file in which this account has a balance.
                    if (header[column], edit(rows[row], column)[column:]) in [("balance", [0]), ("balance", [0, "North"])]:
                        continue  # The result is a clean file in which this account is empty.
                    if header[column] == "balance" and len(edit(rows[row], column)) == column:
                        continue  # The result is a clean file in which this account has no balance.
                    content, first = write_table(header, rows, convention, chance, lambda index, cells: edit(cells, column) if index == row else cells)
                    (bank.directory / name).write_bytes(content)
                    reply, messages = outcome(bank, command, convention)
                    rejected = "rows" in reply and reply["rows"][row]["fate"] == "refused"  # A payment file can also reject a single row.
                    verdict = "refused" if "error" in reply or rejected else "equal" if result(reply) == expected else "misread"
                    named = rejected or first + row in named_lines(messages)
                    assert verdict == "equal" or (verdict == "refused" and named), (name, first + row, edit(rows[row], column), convention, readable(content), messages, reply)
                    verdicts[verdict] += 1
    report(str(dict(verdicts)))
    equal(set(verdicts), {"equal", "refused"})


def a_flag_column_is_a_doubt_under_any_heading(bank):
    """A column of free text under the same heading is only a note."""
    report(f"INDOUBT_ROTATION={NEW_SEED}")
    chance = random.Random(NEW_SEED)
    flags = ["yes", "no"], ["x", None], ["J", "N"], ["是", "否"], ["ok", "stop"], ["1", "0"], ["no", "no"], ["2056-05-01", None], ["USD", "GBP"]
    for name, header, rows, command, result, expected in each_table(bank, chance):
        if name == "labelled":  # It moves no money, and its further columns are its model's features.
            continue
        for values in [*flags, None]:
            heading = "".join(chance.choices("bcdfgklmprvz", k=chance.randint(5, 9))).title()
            cells = [values[at % 2] if values else f"Spoke to colleague {'ABCDEFGH'[at]} about it" for at in range(len(rows))]
            convention = any_convention(chance, header=str)
            content, _ = write_table([*header, heading], [[*row, cell] for row, cell in zip(rows, cells)], convention, chance)
            (bank.directory / name).write_bytes(content)
            reply, messages = outcome(bank, command, convention)
            if values and not may_lack_any_cell(convention, messages):
                assert reply.get("error", {}).get("doubt") == "column" and heading in messages, (name, readable(content), messages)
                reply, messages = outcome(bank, f"{command} --ignore {heading}", convention)
            is_right = "error" not in reply and result(reply) == expected
            assert is_right or may_lack_any_cell(convention, messages), (name, readable(content), messages)


def a_list_is_paid_once_however_it_is_saved(bank):
    report(f"INDOUBT_ROTATION={NEW_SEED}")
    chance = random.Random(NEW_SEED)
    for number, (legacy, rows) in enumerate(LISTS.items()):
        open_payees(bank, number, rows)
        forms = saved_forms(list_text(number, rows, chance.random() < 0.5), legacy)
        for content, options in chance.sample(forms, len(forms)):
            (bank.directory / "list").write_bytes(content)
            if options:
                matches("line 2: .*--encoding", bank.error("import", "list"))
            equal([row["name_check"] for row in bank("import", "list", *options)["results"]], ["match", "match"])
        bank.expect_balances({f"PAYEE-{number}-{row}": 100 * (10 * number + row + 1) for row in (0, 1)})
        paid = bank("tx", "list", "--filter", f"account:PAYEE-{number}-0")["transactions"]
        equal([(one["creditor"]["name"], one["refs"]["reference"]) for one in paid], rows[:1])


def every_table_takes_a_mapping(bank):
    chance = random.Random(NEW_SEED)
    for name, header, rows, command, result, expected in each_table(bank, chance):
        at = chance.choice([at for at in range(len(header)) if all(row[at] is not None for row in rows) and header[at] != "team"])
        (bank.directory / name).write_bytes(write_table([*header[:at], "Qwz", *header[at + 1:]], rows, CLEAN, chance)[0])
        reply, messages = outcome(bank, f"{command} --map Qwz={header[at]}", CLEAN)
        assert "error" not in reply and result(reply) == expected, (name, header[at], messages)


def an_unquoted_number_is_named(bank):
    """Its row may also lack its last cell, so that it has as many as the header."""
    chance = random.Random(NEW_SEED)
    for name, header, rows, command, *_ in each_table(bank, chance):
        numbers = [at for at in range(len(header)) if any(isinstance(row[at], Decimal) for row in rows)]
        for column, halves, dropped in itertools.product(numbers, [("1", "000"), ("1", "250.00"), ("12", "50")], [0, 1]):
            if dropped and column == len(header) - 1:
                continue
            row = chance.randrange(len(rows))
            content, first = write_table(header, rows, CLEAN, chance,
                                         lambda index, cells: [*cells[:column], *halves, *cells[column + 1:len(cells) - dropped]] if index == row else cells)
            (bank.directory / name).write_bytes(content)
            reply, messages = outcome(bank, command, CLEAN)
            assert first + row in named_lines(messages) and "error" in reply, (content, messages)


def accounts_of(bank, content, *options):
    (bank.directory / "list").write_bytes(content if isinstance(content, bytes) else content.encode())
    reply = bank("account", "import", "list", "--dry-run", *options, codes=(0, 2))
    return reply["error"]["message"] if "error" in reply else [one["posted_minor"] for one in reply["accounts"]]


def one_file_has_one_decimal_mark(bank):
    def balances(*cells, options=()):
        return accounts_of(bank, "account;holder;bank;currency;balance\n" + "".join(f"N{n};N;A;{cell}\n" for n, cell in enumerate(cells)), *options)

    equal(balances("EUR;1.250", "EUR;0,50"), [125000, 50])
    equal(balances("EUR;1.250", options=("--decimal", "comma")), [125000])
    equal(balances("EUR;1.000", "EUR;5000.000"), [100, 500000])
    equal(balances("KWD;812.450", "JPY;120,000", "EUR;12 EUR"), [812450, 120000, 1200])
    matches("line 2 has a decimal point, but line 3 has a decimal comma", balances("EUR;1.50", "EUR;2,50"))
    matches(r"line 2: .*\(1.25 or 1250\).*--decimal point or --decimal comma", balances("EUR;1.250"))
    matches("line 2: .*ambiguous", balances("EUR;1.000", "EUR;0.50"))
    matches("line 2: .*ambiguous", balances("KWD;812.450", "EUR;0,50"))
    matches("line 2: .*ambiguous", balances("EUR;1.250", "EUR;0,50", options=("--decimal", "point")))
    matches("line 2: .*is in USD, not EUR", balances("EUR;5 USD"))
    matches("line 2: .*only a price", balances("EUR;5%"))


def further_columns_and_titles_never_change_an_account(bank):
    header = "account,holder,bank,currency,balance"
    for column, value in ("Email", "ida@example.org"), ("Status", "active"), ("Department", "North"), ("Customer no", "4711"):
        equal(accounts_of(bank, f"Opening balances 2056\n{header},{column}\nN,Ida,A,EUR,5,{value}\n"), [500])
    matches('skipped the title on line 1.*ignored column: \\\\"Customer no', json.dumps(bank("account", "import", "list", "--dry-run")["warnings"]))
    matches("line 1: the title", bank.error("account", "import", "list", "--dry-run", "--strict"))
    for column, value in [("Status", "pending review"), ("Remark", "frozen since May"), ("Frozen", "no"), ("Opened on", "2020-01-05"), ("Overdraft limit", "500"), ("Unit", "cents"),
                          ("D/C", "D"), ("IBAN", "DE89370400440532013000"), ("Amount", "7"), ("", "250"), ("Note", "000"),
                          ("kind", "wallet"), ("state", "no-payments-out"), ("Type", "DR"), ("Enabled", "false"), ("Note", "balance in cents")]:
        content = f"{header},{column}\nN,Ida,A,EUR,5,{value}\n"
        matches(f'line 2: .*"{value}" may change.*--ignore', accounts_of(bank, content))
        equal(accounts_of(bank, content, "--ignore", column or "#6", "--allow-shifted-cells"), [500])
    matches('line 2: .*"Start".*--map Start=balance', accounts_of(bank, "account,holder,bank,currency,Start\nN,Ida,A,EUR,5\n"))
    matches("line 3: has 5 fields", accounts_of(bank, f"{header},Team\nN,Ida,A,EUR,5.00,1\nM,Ben,A,EUR,2\n"))
    matches("line 3: .*total", accounts_of(bank, f"{header}\nN,Ida,A,EUR,5\nTotal,,,,5\n"))
    matches("line 3: the header is repeated", accounts_of(bank, f"{header}\nN,Ida,A,EUR,5\n" * 2))
    for title in "Balances in cents", "In thousands", "Closed accounts", "Gekündigte Konten", "Cancelled applications", "Balances in USD", "M,Ben,A,EUR,9":
        content = f"{title}\n{header}\nN,Ida,A,EUR,5\n"
        matches("--ignore", accounts_of(bank, content))
        equal(accounts_of(bank, content, "--ignore", title), [500])


def workbooks_hide_nothing(bank):
    rows = [["account", "holder", "bank", "currency", "balance"], ["N", "Ida", "A", "EUR", 5], ["M", "Ben", "A", "EUR", 6]]

    def hide(sheet):
        sheet.row_dimensions[3].hidden = True

    def strike(sheet):
        sheet["A3"].font = openpyxl.styles.Font(strike=True)

    def copy(sheet):
        sheet.parent.copy_worksheet(sheet)["E2"] = 9

    for edit, cause in (hide, "line 3: the row is hidden"), (strike, "A3 is struck"), (lambda sheet: sheet.merge_cells("E2:E3"), "E3: is merged"), (copy, "--sheet 'Sheet Copy'"):
        matches(cause, accounts_of(bank, by_openpyxl(rows, edit=edit)))
    equal(accounts_of(bank, by_openpyxl(rows, edit=copy), "--sheet", "Sheet Copy"), [900, 600])
    equal(accounts_of(bank, by_openpyxl(rows, edit=lambda sheet: sheet.merge_cells("C2:C3"))), [500, 600])
    matches("E2: .*percentage", accounts_of(bank, by_openpyxl(rows, {"E": "0%"})))
    matches("A2: .*15 digits", accounts_of(bank, by_openpyxl([rows[0], [62220202001122334455, *rows[1][1:]]])))


def labelled_times_follow_the_rules_for_dates(bank):
    def span(times, *options, workbook=False):
        rows = [["time", "payer", "payee", "amount", "fraud"], *([time, "A", "B", "5", "0"] for time in times)]
        (bank.directory / "labelled").write_bytes(by_openpyxl(rows) if workbook else "\n".join(map(";".join, rows)).encode())
        reply = bank.run("--json", "risk", "try", "--default", "--csv", "labelled", *options, codes=(0, 2)).json
        return reply["error"]["message"] if "error" in reply else (reply["from"], reply["until"])

    times = [datetime.datetime(2026, 2, 1, 9, 5), datetime.datetime(2026, 2, 13, 21, 40)]
    expected = span([time.isoformat() for time in times])
    equal(span(times, workbook=True), expected)
    for form in "%d.%m.%Y %H:%M", "%d/%m/%Y %H:%M:%S", "%-m/%-d/%Y %-I:%M %p", "%d %b %Y %H:%M", "%Y/%-m/%-d %-H:%M", "%Y年%m月%d日 %H:%M":
        equal((form, span([time.strftime(form) for time in times])), (form, expected))
    equal(span(["01.02.2026 09:05 -05:30", "13.02.2026"]), span(["2026-02-01T14:35:00Z", "2026-02-13"]))
    matches("line 2: time: .*2026-02-01 or 2026-01-02.*--dates day-first", span(["01/02/2026 09:05"]))
    equal(span(["01/02/2026 09:05"], "--dates", "month-first"), span(["2026-01-02T09:05"]))
    for time in "13.02.2026 09:05 EST", "13.02.2026 25:00", "13.02.2026 09.05", "30.02.2026 09:05", "46146.5":
        matches("line 2: time: ", span([time]))


def an_unquoted_thousand_shifts_no_payment(bank):
    prepare(bank)
    for rows, cause in [("IDA,5,|BEN,1,250,|EVA,6,", "line 3: has 4 fields"), ("IDA,5,Rent|BEN,1,000|EVA,6,", "line 3: the number 1,000"),
                        ("IDA,5,Rent|BEN,1,250", "line 3: two cells look like the one")]:
        (bank.directory / "list").write_text("creditor_account,amount,reference\n" + rows.replace("|", "\n"))
        reply, messages = outcome(bank, "import list --from CCP --currency EUR --dry-run", CLEAN)
        matches(cause if "error" in reply else cause.partition(": ")[2], messages if "error" in reply else reply["rows"][1]["reason"])
        assert "error" in reply or reply["rows"][1]["doubt"] == "shifted-cells", reply


if __name__ == "__main__":
    run(__doc__, [every_convention_gives_the_same_result, a_damaged_cell_is_harmless_or_named, a_flag_column_is_a_doubt_under_any_heading,
                  a_list_is_paid_once_however_it_is_saved, every_table_takes_a_mapping, an_unquoted_number_is_named, one_file_has_one_decimal_mark,
                  further_columns_and_titles_never_change_an_account, workbooks_hide_nothing, labelled_times_follow_the_rules_for_dates,
                  an_unquoted_thousand_shifts_no_payment])
