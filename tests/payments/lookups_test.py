# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the quick ways to read a payment or the books with the thorough ones, also after eviction and a restart."""
import csv
import random
import sys
from pathlib import Path

import grpc

sys.path.append(str(Path(__file__).resolve().parents[1]))
from payments.series.bank import RULES, run
from support.cases import NEW_SEED, report
from support.checks import equal, eventually


def compare_status(bank, key):
    """The short reply comes first, because the full one makes the history catch up."""
    def ask(**options):
        try:
            reply = bank.client.call("GetPayment", idempotency_key=key, **options)
        except grpc.RpcError as error:
            return error.code()
        terms = reply.payment.payment
        assert bool(reply.customer) != bool(options) and bool(reply.rows) != bool(options), reply
        return reply.status, reply.id, reply.has_every_payment, terms.idempotency_key, terms.follows, terms.debtor, terms.creditor, terms.amount
    short = ask(status_only=True)
    equal(short, ask())
    return short if isinstance(short, grpc.StatusCode) else short[0]


def the_status_is_that_of_the_full_reply(bank):
    report(f"seed {NEW_SEED}")
    chance, keys, statuses = random.Random(NEW_SEED), ["never used"], set()
    bank.load_rules(RULES)
    bank.open("POOR", "A", 0)

    def pay(key, amount, *options, **parties):
        bank.pay(key, amount, "--wait", "applied", "--pay-again", *options, **parties, codes=(0, 1))

    def give_back(key, amount):
        keys.append(f"{key}-back-{amount}")
        bank("submit", "--type", "return", "--of", key, "--amount", amount, "--key", keys[-1], "--wait", "applied")

    def cancel(key):
        bank("payment", "cancel", key, "--reason", "test")

    lives = [[lambda key: pay(key, 5), lambda key: give_back(key, 2), lambda key: give_back(key, 3)],
             [lambda key: pay(key, 50, payer="POOR"), lambda key: pay(key, 50, payer="POOR"), cancel],
             [lambda key: pay(key, 1, payer="POOR"), lambda key: (pay(f"{key}-funds", 1, payee="POOR"), pay(key, 1, payer="POOR"))],
             [lambda key: pay(key, 7, "--execution-date", "2056-03-01"), cancel],
             [lambda key: pay(key, 100), lambda key: bank("--as", "ben", "review", "reject", key, "--reason", "test")],
             [lambda key: pay(key, 9, "--type", "card-authorise"),
              lambda key: bank("submit", "--type", "card-capture", "--of", key, "--wait", "applied")]]
    waiting = {f"K{number}": list(life) for number, life in enumerate(lives * 2)}
    keys += waiting
    for step in range(sum(map(len, waiting.values()))):
        key = chance.choice([key for key, steps in waiting.items() if steps])
        waiting[key].pop(0)(key)
        if step == 14:
            bank.restart()
        eventually(lambda: not bank("tx", "list", "--filter", "is:open")["transactions"])
        statuses |= {compare_status(bank, one) for one in (key, chance.choice(keys))}
    for _ in "before a restart", "after it":
        statuses |= {compare_status(bank, key) for key in keys}
        bank.restart()
    assert len(statuses) >= 10, statuses


def a_reference_is_found_by_its_own_spelling(bank):
    references = "INV-Ab", "inv-ab", "Café-É1", "Cafe-E1", "工资-7"
    for number, reference in enumerate(references):
        bank("submit", "--from", "PAYER", "--to", "PAYEE", "--amount", number + 1, "--key", f"k{number}", "--reference", reference)
    for _ in "before a restart", "after it":
        equal([bank("payment", "show", reference)["key"] for reference in references], [f"k{number}" for number in range(5)])
        equal([row["key"] for row in bank("payment", "list", "--filter", "ref=CAFE-e1,inv")["payments"]], ["k3", "k2"])
        bank.restart()


def import_many(bank, name, count):
    chance = random.Random(name)
    rows = [f"PAYER,{chance.choice(['PAYEE', 'THIRD', 'NEAR'])},0.{chance.randrange(1, 10):02},EUR,{name}-{number}\n" for number in range(count)]
    (bank.directory / "many.csv").write_text("debtor_account,creditor_account,amount,currency,end_to_end_id\n" + "".join(rows))
    bank("import", "many.csv")


def rows_of(text):
    return list(csv.DictReader(text.removeprefix("\ufeff").splitlines()))


def the_books_equal_the_statements_of_all_accounts(bank):
    """Bank A logs more records than one fold takes, and commits one branch a day after it has prepared it."""
    bank.open("THIRD", "C", 0)
    bank.open("NEAR", "A", 3)
    bank.open("SLOW", "A", 50)
    bank.open("LATE", "B", 0)
    import_many(bank, "first", 100)
    bank.restart("2056-02-01")
    bank("fault", "add", "drop COMMIT from T to A always")
    bank("fault", "add", "drop INQUIRY from A to T always")
    bank.pay("STUCK", 40, payer="SLOW", payee="LATE")
    bank("node", "crash", "A")
    bank("fault", "clear")
    bank.restart("2056-02-02")
    import_many(bank, "second", 4500)
    bank.open("NEW", "C", 11)
    eventually(lambda: not bank("tx", "list", "--filter", "is:open")["transactions"])
    for day in "2056-01-31", "2056-02-01", "2056-02-02":
        closing, postings = {}, []
        for account in "PAYER", "PAYEE", "THIRD", "NEAR", "SLOW", "LATE", *["NEW"] * (day == "2056-02-02"):
            closing[account] = bank("account", "statement", account, "--day", day, "--output", "statement.csv")["closing_minor"]
            postings += [(account, row["xid"], row["amount"]) for row in rows_of((bank.directory / "statement.csv").read_text()) if row["xid"]]
        trial = bank("books", "trial-balance", "--day", day, codes=(0, 1))
        equal({row["account"]: row["balance_minor"] for row in trial["accounts"]}, closing)
        equal([one["reference"] for one in trial["partly_posted"]], ["STUCK"] * (day == "2056-02-01"))
        bank("books", "journal", "--day", day, "--output", "journal.csv", "--raw", codes=(0, 1))
        journal = rows_of((bank.directory / "journal.csv").read_text())
        equal(sorted((row["account"], row["xid"], row["credit"] or "-" + row["debit"]) for row in journal if row["xid"]), sorted(postings))
        equal({row["account"] for row in journal if not row["xid"]} - {""},
              {"2056-01-31": {"PAYER", "NEAR", "SLOW"}, "2056-02-02": {"NEW"}}.get(day, set()))


def the_newest_postings_end_the_whole_history(bank):
    bank.open("THIRD", "C", 0)
    bank.open("NEAR", "A", 0)
    for name, count in ("first", 700), ("second", 3), ("third", 30):
        import_many(bank, name, count)
        eventually(lambda: not bank("tx", "list", "--filter", "is:open")["transactions"])
        for _ in "before a restart", "after it":
            whole = bank("account", "history", "PAYER")["postings"]
            for limit in 1, 10, 600, len(whole) - 1, len(whole), len(whole) + 1:
                newest = bank("account", "history", "PAYER", "--limit", limit)
                equal((newest["postings"], newest["complete"]), (whole[-limit:], limit >= len(whole)))
            reply = bank.client.call("GetAccountHistory", account="PAYER", newest=10)
            equal(([one.balance_minor for one in reply.postings], reply.complete), ([one["balance_minor"] for one in whole[-10:]], False))
            bank.restart()


if __name__ == "__main__":
    run(__doc__, [a_reference_is_found_by_its_own_spelling, the_status_is_that_of_the_full_reply,
                  the_books_equal_the_statements_of_all_accounts, the_newest_postings_end_the_whole_history],
        "--memory-payments", 12)
