# SPDX-License-Identifier: GPL-3.0-or-later
"""A name means one payment, and a key alone does not make a payment a follow-up, a trade or a row of a file."""
import json
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))

from payments.series.bank import run
from support.api import SERVICE, queue_messages
from support.checks import equal, eventually, matches

TOMORROW = "2056-02-01"


def submit(bank, key, reference, amount, *options):
    return bank("submit", "--from", "PAYER", "--to", "PAYEE", "--key", key, "--reference", reference, "--amount", amount, *options, codes=(0, 1))


def a_key_of_one_payment_does_not_select_another(bank):
    bank.load_rules("rule large 60 amount>=500\n")
    for name in "1001", "1002":
        submit(bank, name, f"paid-{name}", 1, "--wait", "applied")
    submit(bank, "dated", "1001", 2, "--execution-date", TOMORROW)
    submit(bank, "held", "1002", 500)
    submit(bank, "other", "1003", 3, "--execution-date", TOMORROW)
    for _ in range(2):
        for *command, key in ("scheduled", "cancel", "1001", "dated"), ("review", "release", "1002", "held"), ("review", "reject", "1002", "held"):
            matches(f"is the key of the payment .* with the key {key};", bank.error("--as", "ben", *command, "--reason", "test"))
        bank.restart()
    for name in "dated", "1003":
        equal(bank("scheduled", "cancel", name, "--reason", "test")["state"], "withdrawn")
    bank.expect_balances({"PAYEE": 200})


def an_authorisation_expires_although_its_next_keys_are_taken(bank):
    submit(bank, "K/after/1", "first", 1, "--wait", "applied")
    submit(bank, "K/after/2", "second", 2, "--execution-date", "2056-03-01")
    submit(bank, "K", "K", 300, "--type", "card-authorise", "--expires", "1h", "--wait", "applied")
    equal(bank("tx", "show", "K")["next_key"], "K/after/3")
    bank("submit", "--type", "card-capture-part", "--of", "K", "--amount", 10, "--key", "K/after/3", "--wait", "applied")
    submit(bank, "K/after/4", "third", 4, "--wait", "applied")
    bank.restart(TOMORROW)
    bank.expect_balances({"PAYER": 1000000 - 1500, "A/reserved": 0})


def a_transfer_is_not_a_row_of_a_file(bank):
    first, second, earlier = (f"import-{digit * 32}" for digit in "abc")
    for key in first, second, first, f"{earlier}-undated":
        equal(submit(bank, key, "", 10, "--wait", "applied")["outcome"], "committed")
    equal(bank("payment", "show", first)["key"], first)
    assert submit(bank, earlier, "", 10)["duplicate"]  # Earlier versions stored this request under the key with a date.
    bank.expect_balances({"PAYEE": 3000})


def a_transfer_is_not_a_trade(bank):
    bank("instrument", "add", "SAP", "--name", "SAP")
    for account, node in ("PAYER-SAP", "A"), ("PAYEE-SAP", "B"):
        bank.open(account, node, 0, "SAP")
    submit(bank, "trade/T-1", "T-1", 1, "--wait", "applied")
    answer = bank("trade", "settle", "T-1", "--instrument", "SAP", "--quantity", 1, "--price", 1, "--buyer", "PAYER", "--buyer-securities",
                  "PAYER-SAP", "--seller", "PAYEE", "--seller-securities", "PAYEE-SAP", "--yes", codes=(1,))
    matches("a payment that is not a trade has used the key", json.dumps(answer))


def the_queue_refuses_a_field_in_both_spellings(bank):
    def enqueue(key, dates):
        body = (f'{{"payment": {{"idempotencyKey": "{key}", "debtor": {{"account": "PAYER"}}, "creditor": {{"account": "PAYEE"}}, '
                f'"amount": {{"minor": 100, "currency": "EUR"}}, {dates}}}}}')
        request = queue_messages.EnqueueRequest(messages=[{"body": body.encode()}]).SerializeToString()
        reply = bank.client.channel.unary_unary(f"/{SERVICE.full_name}/Enqueue")(request, 30, bank.client.metadata)
        return queue_messages.EnqueueReply.FromString(reply).results[0]

    result = enqueue("twice", '"execution_date": "2056-04-30", "executionDate": "2056-01-31"')
    equal((result.disposition, "is given twice" in result.reason), (queue_messages.DISPOSITION_DEAD_LETTER, True))
    equal(enqueue("once", '"executionDate": "2056-01-31"').disposition, queue_messages.DISPOSITION_ACKNOWLEDGE)
    eventually(lambda: equal([row["key"] for row in bank("payment", "list")["payments"]], ["once"]))


if __name__ == "__main__":
    run(__doc__, [a_key_of_one_payment_does_not_select_another, an_authorisation_expires_although_its_next_keys_are_taken,
                  a_transfer_is_not_a_row_of_a_file, a_transfer_is_not_a_trade, the_queue_refuses_a_field_in_both_spellings],
        "--memory-payments", 4)
