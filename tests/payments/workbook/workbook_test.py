# SPDX-License-Identifier: GPL-3.0-or-later
"""A workbook gives the same payments as the clean CSV, or a message that names the cause."""
import datetime
import json
import random
import struct
import sys
import zipfile
from decimal import Decimal
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser, report
from support.checks import equal, eventually, matches
from support.failures import ROW_INTERRUPTED, UNAVAILABLE
from writers import SHEET, Importer, as_csv, by_openpyxl, by_xlsxwriter, openpyxl, packed, patched, unpacked

DAY = datetime.date(datetime.date.today().year + 1, 3, 4)
HEADER = ["Name", "IBAN", "Amount", "Execution date", "Reference"]
ROWS = [HEADER, ["Müller & <Söhne>", "LU289990000000471200", 1234.56, DAY, 'Invoice "7",\npart 2'],
        ["李明", "0012345678", 0.3, DAY, "4711"], ["Ida Berg", "123456789012345", 2400, DAY, "Rent"]]


def changed(rows=ROWS, **cells):
    rows = [list(row) for row in rows]
    for name, value in cells.items():
        rows[int(name[1:]) - 1][ord(name[0]) - ord("A")] = value
    return rows


def second_sheet(rows, hidden=False):
    def edit(sheet):
        other = sheet.parent.create_sheet("Other", 0)
        other.sheet_state = "hidden" if hidden else "visible"
        sheet.parent.active = 1
        for row in rows:
            other.append(row)
    return edit


class Checker(Importer):
    def preview(self, data, *options):
        done = self.import_list(data, "--dry-run", *options)
        assert done.exit_code == 0, done.messages
        return json.loads(done.output)

    def payments(self, data, *options):
        """The message ID of a list without IDs is the digest of its accounts, names, amounts, dates and references."""
        preview = self.preview(data, *options)
        return preview["message_id"], [(row["creditor_account"], row["amount_minor"], row["currency"], row["code"]) for row in preview["rows"]]

    def same(self, rows, *workbooks, options=()):
        expected = self.payments(as_csv(rows))
        for number, data in enumerate(workbooks):
            equal((number, self.payments(data, *options)), (number, expected))

    def rejects(self, cause, data, *options):
        done = self.import_list(data, *options)
        matches(cause, done.messages)
        equal(done.exit_code, 2)


def layouts_and_strings(check):
    plain = by_xlsxwriter(ROWS)
    titled = [["Payroll"], [], *ROWS, []]
    check.same(ROWS, plain, by_openpyxl(ROWS), by_xlsxwriter(ROWS, constant_memory=True), by_openpyxl([[], *([None, None, *row] for row in ROWS)]),
               by_openpyxl([*titled, ["Total", None, 3634.86000001]], edit=lambda sheet: sheet.merge_cells("A1:E2")),
               by_openpyxl([*ROWS[:3], [*ROWS[3], None, "ask Anna about the new address"]]), by_openpyxl(ROWS, edit=lambda sheet: sheet.merge_cells("D2:D4")),
               by_xlsxwriter(ROWS, lambda sheet, book: sheet.write_rich_string("A4", "Ida", book.add_format({"bold": True}), " ", "Berg")),
               patched(plain, "Ida Berg</t>", "Ida_x000D_<![CDATA[Berg]]></t><rPh><t>イダ</t></rPh>", "xl/sharedStrings.xml"),
               patched(plain, r' r="\w+"', ""), patched(patched(plain, r"<(/?)(?=\w)", r"<\1x:"), "xmlns=", "xmlns:x="))
    check.same(changed(E4="_x0041_ a_xb"), by_xlsxwriter(changed(E4="_x0041_ a_xb")))
    twice = [HEADER, ROWS[1], ROWS[1]]
    check.same(twice, by_openpyxl(twice, edit=lambda sheet: [sheet.merge_cells(f"{c}2:{c}3") for c in "ABDE"]))
    check.rejects("line 3: Amount: is empty", by_openpyxl(twice, edit=lambda sheet: sheet.merge_cells("C2:C3")))
    check.rejects("C3: is merged", patched(plain, "</sheetData>", '</sheetData><mergeCells><mergeCell ref="C2:C3"/></mergeCells>'))
    check.rejects("line 8: Amount: the total is", by_openpyxl([*titled, ["Total", None, 3634.87]]))
    check.same(ROWS, by_openpyxl(changed(C2=123456, C3=30, C4=240000)[1:]),
               options=["--map", "1=creditor_name,2=creditor_account,3=amount,4=execution_date,5=reference", "--minor-units"])


def dates(check):
    from_1900, from_1904 = datetime.datetime(1899, 12, 30), datetime.datetime(1904, 1, 1)
    check.same(ROWS, by_xlsxwriter(ROWS, date_1904=True), by_openpyxl(ROWS, iso_dates=True),
               by_openpyxl(changed(D2=f"{DAY:%d.%m.%Y}", D3=int(f"{DAY:%Y%m%d}"))),
               *(by_openpyxl(changed(D2=(DAY - epoch.date()).days), epoch=epoch) for epoch in (from_1900, from_1904)),
               *(by_openpyxl(ROWS, {"D": code}, epoch=from_1904) for code in ("mm-dd-yy", 'yyyy"年"m"月"d"日"', "[$-F800]dddd, mmmm dd", "DD.MMM.YY")))
    check.same(changed(E2=f"{DAY} 09:30:00"), by_openpyxl(changed(E2=datetime.datetime.combine(DAY, datetime.time(9, 30)))))
    check.rejects("--dates", by_openpyxl(changed(D2=f"{DAY:%d/%m/%Y}")))


def amounts_and_accounts(check):
    check.same(ROWS, by_openpyxl(changed(C2="1.234,56 €", C4="2.400", B4=123456789012345, E3=4711)), by_openpyxl(changed(B3=12345678), {"B": "0" * 10}),
               patched(patched(by_openpyxl(ROWS), ">0.3<", ">0.30000000000000004<"), ">1234.56<", ">1.2345599999999999E3<"),
               *(by_openpyxl(ROWS, {"C": code}) for code in ("0", "0.00E+00", "[Red]#,##0.00 [$€-407]", '_-* #,##0.00\\ "€"_-;-0', "0.00 EUR", r"#\,##\,##0")))
    one = [HEADER[:3], ROWS[1][:3]]
    check.same(changed(one, C2="1234.56 USD"), *(by_openpyxl(one, {"C": code}) for code in ('"$"#,##0.00', "[$USD] 0.00", "0.00 USD")))
    equal(check.payments(by_openpyxl(changed(one, C2=1.234), {"C": "0.000 [$KWD]"}), "--decimal", "comma")[1][0][1:3], (1234, "KWD"))
    for cause, cells in [("more decimals", {"C2": 1.234}), ("more decimals", {"C2": 10.0000000001}), ("more decimals", {"C2": 999999999999.9996}),
                         ("negative", {"C2": -5}), ("--decimal", {"C4": "2.400"}), ("C2.*15 digits", {"C2": 12345678901234.56}),
                         ("B3.*15 digits", {"B3": 6222020200112230}), ("E3.*15 digits", {"E3": 2.1e26}), ("B3.*not an account", {"B3": 1234.567}),
                         ("C2.*as a date", {"C2": DAY}), ("B2.*as a date", {"B2": DAY}), ("TRUE.*not a valid amount", {"C2": True})]:
        check.rejects(cause, by_openpyxl(changed(**cells), {"C": "0.00"} if cause == "more decimals" else {}))
    for cause, code in [("percentage", "0%"), ("thousands", "#,##0,"), ('shows "kr"', '0.00 "kr"'), ('shows "TEUR"', '0 "TEUR"'),
                        ("shifted decimal point", '#"."00'), ("shifted decimal point", r"#\,##")]:
        check.rejects(cause, by_openpyxl(ROWS, {"C": code}))


def random_amounts_stay_exact(check):
    """The sheet and its strings are long enough to be parsed in several pieces."""
    generator = random.Random(1)
    cents = [generator.randrange(1, 10 ** generator.randint(1, 14)) for _ in range(2000)]
    rows = [HEADER[:3], *([f"The payee of the invoice number {i}", "OTHER", Decimal(cent).scaleb(-2)] for i, cent in enumerate(cents))]
    like_excel = patched(by_xlsxwriter(rows), r"(?<=<v>)\d+\.\d+", lambda number: f"{float(number[0]):.17g}")
    check.same(rows, like_excel)
    equal([row[1] for row in check.payments(like_excel)[1]], cents)


def formulas(check):
    def calculated(sheet, _):
        sheet.write_formula("C3", "=5000.3-5000", None, 5000.3 - 5000)
        sheet.write_formula("A4", '="Ida "&"Berg"', None, "Ida Berg")
        sheet.write_formula("F2", "=1/0", None, "#DIV/0!")
    check.same(ROWS, by_xlsxwriter(ROWS, calculated))
    check.rejects("more decimals", by_xlsxwriter(ROWS, lambda sheet, _: sheet.write_formula("C3", "=9.99*1.19", None, 9.99 * 1.19)))
    empty = patched(by_xlsxwriter(changed(D3="=Z1")), "><f>Z1</f><v>0", ' t="str"><f>Z1</f><v>')
    check.rejects("D3.*result of this formula", empty)
    check.same(changed(D3=""), patched(empty, 'fullCalcOnLoad="1"', "", "xl/workbook.xml"))
    for writer in (by_openpyxl, by_xlsxwriter):
        total = writer([*ROWS, ["Total", None, "=SUM(C2:C4)"]])
        check.same(ROWS, total)
        matches("C5 was not checked", check.import_list(total, "--dry-run").messages)
        for cell in ("B3", "C3", "D3", "D1"):
            check.rejects(f"cell {cell}.*result of this formula", writer(changed(**{cell: "=Z1"})))
    for cell in ("A2", "C2", "D2"):
        check.rejects(f"cell {cell}.*error #N/A", by_openpyxl(changed(**{cell: "#N/A"})))


def grouped(rows, merged=True, formulas=None, below=()):
    """Rows of a reference and an amount, all for one account."""
    def edit(sheet, _):
        if merged:
            sheet.merge_range(1, 0, len(rows), 0, "OTHER")
        for line, formula in (formulas or {}).items():
            sheet.write_formula(f"C{line}", formula, None, rows[line - 2][1])
    return by_xlsxwriter([["Account", "Reference", "Amount"], *(["OTHER", *row] for row in rows), *below], edit)


def subtotals(check):
    def expect(data, paid, rejected=()):
        rows = check.payments(data)[1]
        equal([[row[1] // 100 for row in rows if (row[3] == "DS02") == wanted] for wanted in (False, True)], [paid, list(rejected)])
    two = [["R-1", 41], ["R-2", 19]]
    for label in ("Zwischensumme", "Sub-total:", "TOTAL", "Subtotal Velo", "Sous-total", "小计"):
        expect(grouped([*two, [label, 60]]), [41, 19])
    for merged in (True, False):
        expect(grouped([*two, ["Subtotal", 60], ["R-3", 7], ["Subtotal", 7], ["Total", 67]], merged, below=[[None, "Total", 67]]), [41, 19, 7])
        expect(grouped([["Total", 60], *two], merged), [41, 19])
        for label, amount in [("Subtotal", 61), ("Velo Total", 60), (None, 60)]:
            expect(grouped([*two, [label, amount]], merged), [41, 19], [amount])
        expect(grouped([*two, ["R-3", 60], ["Total repair", 8]], merged), [41, 19, 60, 8])
    for formula in ("=SUM(C2:C3)", "=SUBTOTAL(9,$C$2:$C$3)", "=C2+C3", "=ROUND(SUM(C2:C3),2)"):
        expect(grouped([*two, ["Due", 60]], formulas={4: formula}), [41, 19])
    for formula in ("=SUM(D4:F4)", "=SUM(C2:C3)*D1", "=SUM(Hours!C2:C3)", "=C2+19"):
        expect(grouped([*two, ["R-3", 60]], formulas={4: formula}), [41, 19, 60])
    shared = grouped([*two, ["Due", 60]] * 2, formulas={4: "=C2+C3", 7: "=Z1"})
    expect(patched(patched(shared, "<f>Z1</f>", '<f t="shared" si="0"/>'), "<f>", '<f t="shared" ref="C4:C7" si="0">'), [41, 19] * 2)
    header = ["Name", "Account", "Amount"]
    expect(as_csv([[*header, "Reference"], ["Velo", "OTHER", 5, "a"], ["Velo", "OTHER", 6, "b"], ["Velo Total", "OTHER", 12, ""]]), [5, 6], [12])
    expect(as_csv([header, *(["Total", "OTHER", amount] for amount in (5, 5, 10)), ["Total Energies", "12345678", 20]]), [5, 5, 20], [10])
    expect(as_csv([header, ["Ida", "12345678", 5], ["Ida", "12345678", 6], ["", "12345678 Total", 11]]), [5, 6], [11])


def unlabelled_and_rounded_subtotals(check):
    """Each row has an amount and perhaps a reference. Those with "!" must not be paid, and all others must."""
    for case in ["5 a, 6 b, !11, 7 c, 8 d, !15", "5 a, 6 b, !11, 7 c, 8 d, !15, !26", "5 a, 6 b, !11, !11 Total", "5 a, 6 b, !10.99",
                 "7 c, !7, 5 a, 6 b, !11, 3 d, !3", "5 a, 6 b total, !11 Total Velo", "5 a, 6 b, !11.01 Total Velo",
                 "5 Total Energies, 6 Total Energies, !11 Total Energies Total", "!11, 5 a, 6 b", "!26, !11, 5 a, 6 b, !15, 7 c, 8 d",
                 "!11.01 Total Velo, 5 a, 6 b, !15 Total Auto, 7 c, 8 d",
                 "5 a, 6 b, !11 Balance due", "5 a, 6 b, !11 2 invoices", "5 Deposit, 5 Balance due",
                 "5, 5, 10, 20", "10, 5, 5", "5 a, 5, 5 b", "5 a, 6 b, 11.05", "11 a, 5 b, 6 c, 22 d", "5 rent, 5 rent, 10 rent",
                 "5 Total Energies May, 5 Total Energies June, 10 Total Energies July", "5 R-1 total, 5 R-2 total, 10 R-3 total"]:
        rows = [row.partition(" ")[::2] for row in case.split(", ")]
        preview = check.preview(as_csv([["Account", "Amount", "Reference"], *(["OTHER", amount.lstrip("!"), text] for amount, text in rows)]), "--allow-totals")
        equal((case, [row["position"] for row in preview["rows"] if row["code"] != "DS02"]),
              (case, [position for position, (amount, _) in enumerate(rows, 1) if "!" not in amount]))
    for column in ("Reference", "Name", "Payment ID"):
        for account, rejected in [("OTHER", True), ("87654321", False)]:
            rows = [["Account", "Amount", column], ["12345678", 5, "a"], ["OTHER", 6, "b"], [account, 11, ""]]
            equal([row[3] == "DS02" for row in check.payments(as_csv(rows), "--allow-totals")[1]], [False, False, rejected])


def skipped_rows_do_not_change_keys(check):
    """The message IDs and positions, from which keys are derived, are those that release 8fe5d3c8 gave to the same files."""
    paid = [["Account", "Amount", "Date paid"], ["OTHER", 64, "2026-11-16"], ["OTHER", 38, ""]]
    for data, expected in [(grouped([["R-1", 41], ["Subtotal", 41], ["R-2", 19]]), ("csv-8e60cb1bbca85982704d4acd", [1, 3])),
                           (as_csv(paid), ("csv-145802e207e5be91b7b49076", [2]))]:
        preview = check.preview(data)
        equal((preview["message_id"], [row["position"] for row in preview["rows"] if row["code"] != "DS02"]), expected)


def dollars(check):
    def expect(currency, rows, *options):
        texts = [["$84.20" if cell == 84.2 else cell for cell in row] for row in rows]
        for data in (by_openpyxl(rows, {"B": '"$"#,##0.00'}), as_csv(texts)):
            equal([row[1:3] for row in check.payments(data, *options)[1]], [(8420, currency)])
    plain = [["Account", "Amount"], ["12345678", 84.2]]
    column = [[*plain[0], "Currency"], [*plain[1], "AUD"]]
    expect("USD", plain)
    expect("AUD", column)
    expect("CAD", plain, "--currency", "CAD")
    expect("CAD", changed(column, C2="$"), "--currency", "CAD")
    expect("CAD", changed(plain, B1="Amount ($)", B2="84.20"), "--currency", "CAD")
    expect("CAD", changed(plain, B2="$84.20 CAD"))
    expect("AUD", changed(plain, B1="Amount AUD ($)"))
    expect("CAD", changed(plain, B1="Amount (CAD)"), "--map", "2=amount")
    expect("CAD", [["Payments in CAD"], *plain])
    expect("USD", [["CAD drawings"], *plain])
    expect("NZD", changed(plain, B1="Amount (NZD)"))
    expect("SGD", [["Payments in SGD"], *changed(plain, B1="Amount ($)")])
    check.rejects("is in USD", by_openpyxl(changed(column, C2="EUR"), {"B": "$0.00"}))
    check.rejects("is in USD", by_openpyxl(column, {"B": '"US$"0.00'}))
    check.rejects("is in USD", as_csv(changed(plain, B1="Amount USD ($)")), "--currency", "AUD")


def utf_16(check):
    """The strings span several blocks. With or without a byte order mark, a block ends inside a surrogate pair."""
    rows = [*ROWS, *(["Ida", "OTHER", 1, DAY, "𠮷" * 130 + str(i)] for i in range(400))]
    parts = unpacked(by_xlsxwriter(rows))
    check.same(rows, *(packed({name: (mark + text.replace("UTF-8", "UTF-16")).encode(encoding) for name, text in parts.items()})
                       for mark in ("\ufeff", "") for encoding in ("utf-16-le", "utf-16-be")))
    check.rejects("well-formed", packed(parts | {SHEET: parts[SHEET].replace("1234.56", "1\ud800234.56").encode("utf-16", "surrogatepass")}))


def sheets_and_hidden_rows(check):
    two, hidden = (by_openpyxl(ROWS, edit=second_sheet(ROWS[:2], state)) for state in (False, True))
    check.same(ROWS, hidden, by_openpyxl(ROWS, edit=second_sheet([])), by_openpyxl(ROWS, edit=second_sheet([["Notes"], ["Rate", 19]])))
    matches('not imported: "Other"', check.import_list(hidden, "--dry-run").messages)
    check.same(ROWS[:2], two, hidden, options=["--sheet", "Other"])
    check.rejects('several sheets.*--sheet: "Other", "Sheet"', two)
    check.rejects("several sheets", by_openpyxl(ROWS, edit=second_sheet(changed(C1="Amuont"))))
    check.rejects('no sheet "May"', two, "--sheet", "May")
    check.rejects("empty or hidden", by_openpyxl([], edit=second_sheet(ROWS, True)))
    check.rejects("workbook is empty", by_openpyxl([]))

    def hide(sheet):
        sheet.row_dimensions[2].hidden = True
        sheet["C3"].font = openpyxl.styles.Font(strike=True)
    for total in (2400, 3634.86):
        rows = check.preview(by_openpyxl([*ROWS, ["Total", None, total]], edit=hide))["rows"]
        equal([row["code"] == "DS02" for row in rows], [True, True, False])
        matches("hidden or filtered.*C3 is struck through", rows)


def other_files_and_limits(check):
    plain = by_xlsxwriter(ROWS)
    stored = packed(unpacked(plain), zipfile.ZIP_STORED)
    compound = bytes.fromhex("d0cf11e0a1b11ae1") + bytes(504)

    def declaring(size):
        data = bytearray(plain)
        struct.pack_into("<I", data, data.rindex(SHEET.encode()) - 22, size)
        return data
    for cause, data in [
            (r"\(xls\)", compound), ("encrypted", compound + "EncryptedPackage".encode("utf-16-le")), (r"\.ods", packed({"META-INF/manifest.xml": ""})),
            (r"\.xlsb", packed({"xl/workbook.bin": ""})), ("unpack it", packed({"list.csv": "a"})), ("incomplete download", plain[:-100]),
            ("CRC", stored.replace(b"1234.56", b"9234.56")), ("DOCTYPE", patched(plain, "<worksheet", "<!DOCTYPE a><worksheet")),
            ("well-formed", patched(plain, "</sheetData>.*", "")), ("out of order", patched(plain, '<row r="3"', '<row r="2"')),
            ("A1 is invalid", patched(plain, "<v>0<", "<v>99<")), ("C2 is invalid", patched(plain, "1234.56", "NaN")),
            ("500 columns", patched(plain, '"E4"', '"XFD4"')), ("more than 256 MiB", declaring(257 << 20)), ("declared size", declaring(100)),
            ("more than 16 MiB", patched(plain, "</sheetData>", lambda end: " " * (17 << 20) + end[0])),
            ("more than 64 MiB", by_xlsxwriter([["x" * 32_000] * 100] * 22))]:
        check.rejects(cause, data)


def a_list_is_paid_once(check):
    for number, (column, first) in enumerate([("Reference", as_csv), ("Reference", by_openpyxl), ("end_to_end_id", as_csv), ("end_to_end_id", by_openpyxl)]):
        rows = [["IBAN", "Amount", column], ["OTHER", number + 0.25, 9001 + number], ["OTHER", number + 0.5, f"R-{number}"]]
        eventually(lambda: check.import_list(first(rows)).exit_code == 0, retrying=[UNAVAILABLE, ROW_INTERRUPTED])
        for data in (as_csv(rows), by_xlsxwriter([["Copy"], *rows])):
            eventually(lambda: equal([row["fate"] for row in check.preview(data)["rows"]], ["paid_before"] * 2))
            equal(check.import_list(data, "--allow-duplicates").exit_code, 0)
    eventually(lambda: matches("1,000,015.00", check.ctl("account", "show", "OTHER")))


def saved_by_libreoffice(check):
    samples = Path(__file__).with_name("samples")
    equal(check.payments((samples / "libreoffice.xlsx").read_bytes())[0], check.payments(as_csv(changed(D2="2027-03-04", D3="2027-03-04", D4="2027-03-04")))[0])


def main():
    with Checker(argument_parser(__doc__).parse_args().bin) as check:
        for case in (layouts_and_strings, dates, amounts_and_accounts, random_amounts_stay_exact, formulas, sheets_and_hidden_rows,
                     subtotals, unlabelled_and_rounded_subtotals, skipped_rows_do_not_change_keys, dollars, utf_16,
                     other_files_and_limits, a_list_is_paid_once, saved_by_libreoffice):
            report(case.__name__)
            case(check)


if __name__ == "__main__":
    main()
