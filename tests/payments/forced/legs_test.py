# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests whose key, parties or amount say something else than their legs. The balances are the oracle."""
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from payments.series.bank import run
from support.api import events, grpc
from support.checks import equal, eventually, matches

TRANSFER = ("A", "DEBIT", "PAYER", 10000), ("B", "CREDIT", "PAYEE", 10000)


def submit(bank, key, *legs, debtor="PAYER", creditor="PAYEE", amount=10000):
    """Returns the message of a refusal, or None for a commit."""
    def leg(node, kind, account, minor, currency="EUR"):
        return {"node": node, "kind": f"LEG_KIND_{kind}", "account": account, "amount": {"minor": minor, "currency": currency}}
    payment = events.Payment(idempotency_key=key, refs={"reference": key}, debtor={"account": debtor}, creditor={"account": creditor},
                             amount={"minor": amount, "currency": "EUR"}, legs=[leg(*one) for one in legs])
    try:
        equal(bank.client.call("Submit", payment=payment, wait="WAIT_APPLIED").outcome, events.OUTCOME_COMMIT)
    except grpc.RpcError as error:
        equal(error.code(), grpc.StatusCode.INVALID_ARGUMENT)
        return error.details()


def one_number_at_two_banks_is_two_payments(bank):
    """Guarantee: A request that reuses a paid or scheduled key with another amount, other accounts or another execution date is rejected."""
    bank("account", "open", "1001", "--node", "C", "--bank", "AAAADEFF")
    bank.pay("before", 1, payee="1001@AAAADEFF")
    bank("account", "open", "1001", "--node", "C", "--bank", "BBBBDEFF")
    bank.pay("after", 2, payee="1001@AAAADEFF")
    bank.pay("dated", 4, "--execution-date", "2056-02-01", payee="1001@AAAADEFF")
    for _ in range(2):
        for key, amount, *date in ("before", 1), ("after", 2), ("dated", 4, "--execution-date", "2056-02-01"):
            assert bank.pay(key, amount, *date, payee="1001@aaaadeffxxx")["duplicate"]
            for changed in ((amount, *date), "1001@BBBBDEFF"), ((amount + 1, *date), "1001@AAAADEFF"), ((amount, "--execution-date", "2056-03-01"), "1001@AAAADEFF"):
                matches("different payment", bank.pay(key, *changed[0], payee=changed[1], codes=(2,))["error"]["message"])
        bank.restart("2056-02-01")
        bank.expect_balances({"PAYER": 999300})


def a_request_that_contradicts_its_legs_is_refused(bank):
    """Guarantee: A request is rejected if its legs do not debit its debtor, do not credit its creditor, or take more of its currency than its
    amount shows."""
    bank.open("BYSTANDER", "A", 0)
    matches("no leg debits the account of the debtor, BYSTANDER", submit(bank, "k1", *TRANSFER, debtor="BYSTANDER"))
    matches("no leg credits the account of the creditor, BYSTANDER", submit(bank, "k2", *TRANSFER, creditor="BYSTANDER"))
    matches("no leg debits", submit(bank, "k3", *TRANSFER, debtor="PAYEE", creditor="PAYER"))
    matches("own-out", submit(bank, "k4", *TRANSFER, ("A", "OWN_OUT", "PAYER", 20000), ("B", "OWN_IN", "PAYEE", 20000)))
    (bank.directory / "types").write_text("skim debit payer amount; credit payee amount; own-out payer 200.00 EUR; own-in payee 200.00 EUR\n")
    bank("type", "load", "types", "--reason", "test")
    matches("own-out", bank.pay("k5", 1, "--type", "skim", codes=(2,))["error"]["message"])
    bank.expect_balances({"PAYER": 1000000})
    bank("account", "set", "PAYER", "--alias", "mail:payer@example.org", "--reason", "test")
    equal([submit(bank, "k1", *TRANSFER, debtor="mail:payer@example.org"), submit(bank, "k2", *TRANSFER, debtor="", creditor="")], [None] * 2)
    bank.expect_balances({"PAYER": 980000})
    bank("submit", "--type", "return", "--of", "k1", "--wait", "applied")
    bank.expect_balances({"PAYER": 990000})

    bank("account", "open", "1001", "--node", "A", "--bank", "AAAADEFF", "--balance", 100)
    bank("account", "open", "1001", "--node", "C", "--bank", "BBBBDEFF", "--balance", 100)
    legs = ("A", "DEBIT", "1001", 10000), TRANSFER[1]
    matches("no leg debits", submit(bank, "k6", *legs, debtor="1001@BBBBDEFF"))
    equal(submit(bank, "k6", *legs, debtor="1001@AAAADEFF"), None)


def a_return_sends_everything_back_or_is_refused(bank):
    """Guarantee: A return sends back what the payee received, and is rejected if the payment has other parties or currencies."""
    for account in ("FEES", "C", 0), ("SECOND", "C", 0), ("DEALER-USD", "C", 1000, "USD"), ("PAYER-USD", "A", 0, "USD"):
        bank.open(*account)
    debit = TRANSFER[0]
    assert not submit(bank, "exchange", *TRANSFER, ("C", "DEBIT", "DEALER-USD", 10800, "USD"), ("A", "CREDIT", "PAYER-USD", 10800, "USD"))
    assert not submit(bank, "split", debit, ("B", "CREDIT", "PAYEE", 6000), ("C", "CREDIT", "SECOND", 4000))
    assert not submit(bank, "fee", debit, ("B", "CREDIT", "PAYEE", 9900), ("C", "FEE", "FEES", 100))
    matches("more than one currency", bank.error("submit", "--type", "return", "--of", "exchange"))
    matches("also moves money on the account SECOND", bank.error("submit", "--type", "return", "--of", "split"))
    bank("submit", "--type", "return", "--of", "fee", "--wait", "applied")
    bank.expect_balances({"PAYER": 979900, "PAYEE": 16000, "SECOND": 4000, "FEES": 100, "PAYER-USD": 10800})


def a_return_goes_by_what_each_account_paid_and_received(bank):
    bank.open("A/savings", "A", 500)
    assert not submit(bank, "two-payers", ("A", "DEBIT", "PAYER", 100), ("A", "DEBIT", "A/savings", 9900), TRANSFER[1])
    assert not submit(bank, "two-payees", TRANSFER[0], ("A", "CREDIT", "A/savings", 9900), ("B", "CREDIT", "PAYEE", 100))
    (bank.directory / "types").write_text("bonus debit payer amount; debit payer.bank/outside 5.00 EUR; credit payee rest\n")
    bank("type", "load", "types", "--reason", "test")
    bank.pay("bonus", 1, "--type", "bonus", "--wait", "applied")
    for key, account in ("two-payers", "A/savings"), ("two-payees", "A/savings"), ("bonus", "A/outside"):
        matches(f"also moves money on the account {account}", bank.error("submit", "--type", "return", "--of", key))

    assert not submit(bank, "own-in", TRANSFER[0], ("B", "CREDIT", "PAYEE", 6000), ("B", "OWN_IN", "PAYEE", 4000))
    bank("submit", "--type", "return", "--of", "own-in", "--wait", "applied")
    bank.expect_balances({"PAYER": 989800, "PAYEE": 10700, "A/savings": 50000})


def a_return_tells_apart_the_banks_of_one_number(bank):
    for node, bic in ("A", "AAAADEFF"), ("C", "BBBBDEFF"):
        bank("account", "open", "1001", "--node", node, "--bank", bic, "--balance", 500)
    assert not submit(bank, "checked", ("C", "CHECK", "1001", 10000), ("A", "DEBIT", "1001", 10000), TRANSFER[1], debtor="1001@AAAADEFF")
    assert not submit(bank, "shared", ("A", "DEBIT", "1001", 4000), ("C", "DEBIT", "1001", 6000), TRANSFER[1], debtor="1001@AAAADEFF")
    bank("submit", "--type", "return", "--of", "checked", "--wait", "applied")
    matches("also moves money on the account 1001", bank.error("submit", "--type", "return", "--of", "shared"))
    eventually(lambda: equal({row["node"]: row["posted_minor"] for row in bank("account", "list")["accounts"] if row["account"].startswith("1001")},
                             {"A": 46000, "C": 44000}))


def restrictions_hold_between_concurrent_payments(bank):
    """Guarantee: Limits and freezes also hold between concurrent payments."""
    def committed(round_name):
        with ThreadPoolExecutor(8) as pool:
            replies = pool.map(lambda n: bank.pay(f"{round_name}-{n}", 100, "--wait", "applied", codes=(0, 1)), range(8))
        return sum(reply.get("outcome") == "committed" for reply in replies)

    bank("fault", "add", "delay 300ms COMMIT from T always")  # The payments overlap.
    bank("account", "set", "PAYER", "--daily-limit", 300, "--reason", "test")
    equal(committed("daily"), 3)
    bank("account", "set", "PAYER", "--daily-limit", 9000, "--reason", "test")
    bank("account", "set", "PAYEE", "--max-balance", 500, "--reason", "test")
    equal(committed("maximum"), 2)
    bank("account", "set", "PAYEE", "--max-balance", 9000, "--reason", "test")
    bank("account", "freeze", "PAYER", "--reason", "test")
    equal(committed("frozen"), 0)
    bank.expect_balances({"PAYEE": 50000})


if __name__ == "__main__":
    run(__doc__, [one_number_at_two_banks_is_two_payments, a_request_that_contradicts_its_legs_is_refused,
                  a_return_sends_everything_back_or_is_refused, a_return_goes_by_what_each_account_paid_and_received,
                  a_return_tells_apart_the_banks_of_one_number, restrictions_hold_between_concurrent_payments])
