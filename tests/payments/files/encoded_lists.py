# SPDX-License-Identifier: GPL-3.0-or-later
"""Payment lists in several languages, and the ways in which their users save them."""
import unicodedata

# The encoding of each language's Windows, and two payees with the purpose of their payment.
LISTS = {
    "windows-1252": [("Jörg Müller", "Prämie März"), ("Zoë Lefèvre", "Août à payer")],
    "windows-1250": [("Jiří Dvořák", "Mzda září"), ("Růžena Černá", "Odměna říjen")],
    "windows-1254": [("Çağrı Şahin", "Maaş ödemesi"), ("Gülşen Yıldız", "Ağustos primi")],
    "windows-1251": [("Ольга Зайцева", "Зарплата май"), ("Пётр Ильин", "Премия июнь")],
    "windows-1253": [("Γιώργος Παππάς", "Μισθός Μαΐου"), ("Ελένη Δήμου", "Δώρο Πάσχα")],
    "windows-1257": [("Jānis Bērziņš", "Alga jūlijā"), ("Rūta Žukauskė", "Atlyginimas už gegužę")],
    "euc-kr": [("김민준", "급여 지급"), ("이서연", "상여금")],
    "gb18030": [("张伟", "十二月工资"), ("李娜", "年终奖金")],
    "shift_jis": [("佐藤 太郎", "給与振込"), ("ガンバ 花子", "ボーナス")],
    "utf-8": [("Nguyễn Thị Huệ", "Lương tháng một"), ("Trần Đức Việt", "Thưởng Tết")],
}


def list_text(number, rows, with_ids=False):
    """Each list has its own amounts."""
    lines = [f"PAYER;PAYEE-{number}-{row};{name};{10 * number + row + 1}.00;EUR;{purpose}" + f";{purpose.split()[0]}-{row}" * with_ids
             for row, (name, purpose) in enumerate(rows)]
    return "\r\n".join(["debtor_account;creditor_account;creditor_name;amount;currency;reference" + ";end_to_end_id" * with_ids, *lines, ""])


def saved_forms(text, legacy):
    """Pairs of the bytes and the options that they need."""
    decomposed = unicodedata.normalize("NFD", text)
    unicode = [text.encode(), text.encode("utf-8-sig"), text.encode("utf-16"), decomposed.encode(), decomposed.encode("utf-16")]
    return [(content, []) for content in unicode] + [(text.encode(legacy), ["--encoding", legacy])] * (legacy != "utf-8")


def open_payees(bank, number, rows, named=True):
    for row, (name, _) in enumerate(rows):
        bank("account", "open", f"PAYEE-{number}-{row}", "--node", "B", *["--holder", name] * named)
