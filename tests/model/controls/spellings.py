# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways to write an account. The model never reads a spelling: it knows for which account the spelling was made.

In the model, an account is called NUMBER, or NUMBER@BIC if it is external or was opened with a bank.
"""
import textwrap
from dataclasses import dataclass

BICS = {"A": "HAFBDEH0", "B": "BLACLUL0", "C": "KSTLNLA0", "D": "FJRDNOO0", "E": "BTEJPTP0"}
EXTERNAL = ("D", "E")
MARA, SHOP, FEES = "DE37900000010000471108", "LU289990000000471200", "NL36KSTL0000471300"
EXTERNAL_IBAN = "NO9386011117947"
IBANS = (MARA, SHOP, FEES, EXTERNAL_IBAN)


@dataclass(frozen=True)
class Spelling:
    kind: str
    number: str
    bic: str = ""
    node: str | None = None

    def __str__(self):
        return f"{self.number}@{self.bic}" if self.bic else self.number


def number_of(name):
    return name.partition("@")[0]


def written_forms(account):
    """The number in each form, with and without its bank. Without the bank, it may fit several accounts."""
    number, _, bic = account.name.partition("@")
    bic = bic or BICS[account.bank]
    numbers = {"number": number}
    if number in IBANS:
        groups = textwrap.wrap(number, 4)
        numbers = {"IBAN": number, "lower-case IBAN": number.lower(), "printed IBAN": " ".join(["IBAN", *groups]), "IBAN with hyphens": "-".join(groups)}
    bics = {"short BIC": bic, "long BIC": bic + "XXX", "lower-case BIC": bic.lower()}
    forms = [Spelling(kind, text) for kind, text in numbers.items()]
    if account.own or account.kind == "loan":
        return forms
    return forms + [Spelling(kind, text, code) for kind, code in bics.items() for text in numbers.values()]


def spellings(account, accounts):
    """The spellings by which a payment reaches exactly this account."""
    number = number_of(account.name)
    namesakes = [each for each in accounts if each is not account and number_of(each.name) == number]
    found = [each for each in written_forms(account) if each.bic or not (namesakes or account.bank in EXTERNAL)]
    if all(each.bank != account.bank for each in namesakes):
        found.append(Spelling("node", number, node=account.bank))
    return found + [Spelling("alias", alias) for alias in account.aliases]
