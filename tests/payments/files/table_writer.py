# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a table as programs and people do. Its values are texts, Decimals, dates or None. It shares no code with the product."""
import csv
import datetime
import io
from decimal import Decimal

from payments.workbook.writers import by_openpyxl, by_xlsxwriter

CONVENTIONS = {
    "container": ["csv", "openpyxl", "xlsxwriter", "1904", "sheet of texts"],
    "separator": [",", ";", "\t", "|", "，", "sep=;"],
    "encoding": ["utf-8", "utf-8-sig", "utf-16", "windows-1252", "gb18030"],
    "ending": ["\n", "\r\n", "\r"],
    "quoting": [csv.QUOTE_MINIMAL, csv.QUOTE_ALL],
    "row end": ["full", "trimmed", "separator", "separator, not in the header"],
    "titles": [[], [["Export of the back office"], []], [["Report", "Nord AG"], ["Page 1"]]],
    "header": [str, str.upper, lambda name: name.replace("_", " ").capitalize()],
    "number": [(".", ""), (",", ""), (".", ","), (",", "."), (",", " "), (",", "\u202f"), (".", "'")],
    "negative": ["-{}", "\u2212{}", "({})", "{}-"],
    "date": ["%Y-%m-%d", "%d.%m.%Y", "%m/%d/%Y", "%d/%m/%Y", "%d %b %Y", "%Y%m%d", "%Y年%m月%d日", "%Y-%m-%d 00:00:00", "serial"],
    "order": ["given", "shuffled"],
}
CLEAN = {name: values[0] for name, values in CONVENTIONS.items()}


def any_convention(chance, **fixed):
    return {name: chance.choice(values) for name, values in CONVENTIONS.items()} | fixed


def as_text(value, convention):
    if isinstance(value, Decimal):
        mark, group = convention["number"]
        digits = f"{abs(value):,f}".translate({ord("."): mark, ord(","): group})
        return convention["negative"].format(digits) if value < 0 else digits
    if isinstance(value, datetime.date):
        return str((value - datetime.date(1899, 12, 30)).days) if convention["date"] == "serial" else value.strftime(convention["date"])
    return value or ""


def answers(convention):
    """The options with which the writer of the file would answer the reader's questions."""
    return {"--encoding": convention["encoding"], "--decimal": "point" if convention["number"][0] == "." else "comma",
            "--dates": "month-first" if convention["date"].startswith("%m") else "day-first"}


def as_csv(lines, convention):
    separator = convention["separator"][-1]
    text = io.StringIO()
    for line in lines:
        # A fullwidth separator also needs quotes around the plain one.
        quoting = csv.QUOTE_ALL if separator == "，" and any("," in cell for cell in line) else convention["quoting"]
        csv.writer(text, delimiter=separator, quoting=quoting, lineterminator=convention["ending"]).writerow(line)
    first = "sep=;" + convention["ending"] if convention["separator"] == "sep=;" else ""
    try:
        return (first + text.getvalue()).encode(convention["encoding"])
    except UnicodeEncodeError:
        return (first + text.getvalue()).encode()


def write_table(header, rows, convention, chance, damage=lambda index, cells: cells):
    """Returns the bytes and the line of the first row. `damage` gets each row as it would be saved."""
    order = chance.sample(range(len(header)), len(header)) if convention["order"] == "shuffled" else range(len(header))
    header, rows = [convention["header"](header[at]) for at in order], [[row[at] for at in order] for row in rows]
    container, end = convention["container"], convention["row end"]
    if container in ("csv", "sheet of texts"):
        rows = [[as_text(value, convention) for value in row] for row in rows]
    if container == "csv":
        for row in rows:
            while end == "trimmed" and not row[-1]:
                row.pop()
            row += [""] * end.startswith("separator")
        header += [""] * (end == "separator")
    lines = [*convention["titles"], header, *(damage(index, row) for index, row in enumerate(rows))]
    first = len(convention["titles"]) + 2
    if container == "csv":
        return as_csv([[as_text(cell, CLEAN) for cell in line] for line in lines], convention), first + (convention["separator"] == "sep=;")
    return by_openpyxl(lines) if container == "openpyxl" else by_xlsxwriter(lines, date_1904=container == "1904"), first
