# SPDX-License-Identifier: GPL-3.0-or-later
"""What a sequence with controls can generate, and what a run must have seen."""

# Each feature can be left out, so that one fault does not hide another.
FEATURES = (
    "listed-bic",  # A rule names an account of a built-in ledger with its BIC.
    "listed-external",  # A rule names an external account with its BIC.
    "listed-alias",
    "namesakes",  # Rows differ only in the bank of their payee, or in the case or punctuation of its name.
    "respelled-rows",  # A file is imported again with other spellings.
    "rare-spellings",
    "iban-like-names",
    "iban-without-bank",
    "filters",
    "preview",
    "demo-loan",
    "block-held",  # An account is blocked while one of its payments is held.
    "block-scheduled",
    "block-standing-order",
    "block-follow-up",
    "loan-limit",  # Concurrent payments ask for more than the overpayment of a loan.
    "loan-status",  # Loans are listed, and their borrowers have daily limits.
    "pass-through",
    "sums",
)

OUTCOMES = {
    "payment": "committed, scheduled, held, rejected by score, blocked, insufficient funds, loan is being collected",
    "paid by": "number, node, alias, short BIC, long BIC, lower-case BIC, IBAN, lower-case IBAN, printed IBAN, IBAN with hyphens",
    "listed": "current account by long BIC, external account by short BIC",
    "repeated payment": "duplicate",
    "import": "committed, scheduled, held, blocked, again in other spellings, external IBAN without a bank",
    "namesakes": "two external banks, two banks in one ledger",
    "review": "release, reject, expired",
    "released": "committed, blocked",
    "scheduled": "committed, blocked",
    "standing order": "committed, blocked",
    "follow-up": "committed, blocked",
    "despite a block": "card-release, return, compensation",
    "loan": "blocked, active, overdue, stopped, repaid",
    "payout": "committed, blocked",
    "instalment": "committed, committed despite a block, insufficient funds",
    "overpayment at once": "committed, insufficient funds, while no bank votes",
    "pass-through at once": "while no bank votes",
    "sum at once": "committed, held, rejected by score, in a file, from several clients, while no bank votes",
    "case": "demo payment with a loan, filter by account, mixed clients",
}
