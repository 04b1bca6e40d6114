# SPDX-License-Identifier: GPL-3.0-or-later
"""Workbooks from two independent libraries, and a daemon that imports them."""
import csv
import io
import re
import zipfile

from payments.statements.bank import ACCOUNT, Ledger
from support.requirements import require_modules

require_modules("openpyxl", "xlsxwriter")
import openpyxl
import xlsxwriter

SHEET = "xl/worksheets/sheet1.xml"


def as_csv(rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def by_openpyxl(rows, formats=None, edit=lambda sheet: None, **properties):
    book, out = openpyxl.Workbook(), io.BytesIO()
    for name, value in properties.items():
        setattr(book, name, value)
    for row in rows:
        book.active.append(row)
    for column, code in (formats or {}).items():
        for cell in book.active[column]:
            cell.number_format = code
    edit(book.active)
    book.save(out)
    return out.getvalue()


def by_xlsxwriter(rows, edit=lambda sheet, book: None, **options):
    out = io.BytesIO()
    with xlsxwriter.Workbook(out, {"default_date_format": "mm/dd/yy"} | options) as book:
        sheet = book.add_worksheet("Pay")
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
        edit(sheet, book)
    return out.getvalue()


def packed(parts, method=zipfile.ZIP_DEFLATED):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", method, compresslevel=1) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return out.getvalue()


def unpacked(data):
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}


def patched(data, pattern, replacement, part=SHEET):
    parts = unpacked(data)
    parts[part], count = re.subn(pattern, replacement, parts[part])
    assert count, pattern
    return packed(parts)


class Importer(Ledger):
    timeout_s = 900

    def __init__(self, programs):
        super().__init__(programs, dated=False)

    def import_list(self, data, *options, before=("--json",)):
        (self.directory / "list").write_bytes(data)
        return self.run(*before, "import", "list", "--from", ACCOUNT, "--open-accounts", "0", *options, codes=(0, 1, 2))
