# SPDX-License-Identifier: GPL-3.0-or-later
"""Retries and closes the payments that were forced under release 77d10bb0, and retries requests that are no longer accepted."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from fixture import OPENED_ON, WRITTEN_ON, main
from payments.series.bank import Bank
from support.api import events
from support.checks import equal, eventually, matches
from support.failures import DECISION_PENDING, UNAVAILABLE

# The decision, the forced outcome, the forced banks, and what the operator did afterwards. Payment number n moves 2^n EUR.
FORCED = {
    "open": ("abort", "commit", "AB", None),
    "partial": ("abort", "commit", "A", None),
    "kept": ("abort", "commit", "AB", "forget"),
    "undone": ("abort", "commit", "AB", "compensate"),
    "rolled-back": ("commit", "rollback", "AB", "forget"),
    "dismissed": ("commit", "rollback", "A", "forget"),
    "completed": ("commit", "rollback", "B", "compensate"),
    "twice": ("abort", "commit", "AB", "retry"),
}
AMOUNTS = {key: 2**number for number, key in enumerate(FORCED)}


def balances(bank):
    return {row["account"]: row["posted_minor"] for row in bank("account", "list")["accounts"]}


def force(bank, key, decision, outcome, banks, then):
    bank("fault", "add", f"crash {'after' if decision == 'commit' else 'before'} force COMMIT at T")
    bank.pay(key, AMOUNTS[key], codes=(1, 2, 3))
    for node in banks:
        eventually(lambda: bank("tx", "resolve", key, f"--{outcome}", "--branch", node, "--reason", "the customer waits"), retrying=UNAVAILABLE)
    bank("node", "restart", "T")
    eventually(lambda: equal("".join(row["node"] for row in bank("tx", "show", key)["branches"] if row["damage"]), banks))
    if then == "retry":
        bank.pay(key, AMOUNTS[key], "--wait", "applied")
    elif then:
        for node in banks:
            bank("tx", then, key, "--branch", node, "--reason", "checked")


def contradictory_requests():
    def request(key, debtor, *legs):
        return events.Payment(idempotency_key=key, refs={"reference": key}, debtor={"account": debtor}, creditor={"account": "PAYEE"},
                              amount={"minor": 1, "currency": "EUR"},
                              legs=[{"node": node, "kind": f"LEG_KIND_{kind}", "account": account, "amount": {"minor": minor, "currency": "EUR"}}
                                    for node, kind, account, minor in (("A", "DEBIT", "PAYER", 1), ("B", "CREDIT", "PAYEE", 1), *legs)])
    return request("other-debtor", "BYSTANDER"), request("own-out", "PAYER", ("A", "OWN_OUT", "PAYER", 20000), ("B", "OWN_IN", "PAYEE", 20000))


def write(programs, fixture):
    with Bank(programs) as bank:
        bank.restart(WRITTEN_ON)
        for account in ("PAYER", "A", 10000), ("BYSTANDER", "A", 0), ("PAYEE", "B", 0):
            bank.open(*account)
        for bic in "AAAADEFF", "BBBBDEFF":
            bank("account", "open", "1001", "--node", "C", "--bank", bic)
        bank.pay("numbered", 1, payee="1001@AAAADEFF")
        for payment in contradictory_requests():
            equal(bank.client.call("Submit", payment=payment, wait="WAIT_APPLIED").outcome, events.OUTCOME_COMMIT)
        for key, case in FORCED.items():
            force(bank, key, *case)
        equal(bank.stop(), 0)
        fixture.pack(bank.directory, "data")


def correct(expected):
    """The release reported a payment as pending although its forced rollback had been kept."""
    for row in expected["tx list --filter state:committed"]["transactions"]:
        if row["refs"]["reference"] == "rolled-back":
            row["iso_status"] = "RJCT"


def check(programs, fixture):
    if not fixture.record:
        correct(fixture.expected)
    with Bank(programs) as bank:
        fixture.unpack(bank.directory)
        bank.restart(OPENED_ON)
        fixture.compare_output(bank, "account list", "tx list --filter state:committed")
        fixture.compare_feed(bank.ctl)
        if fixture.record:
            return

        def retry(key, codes=(0,)):
            return bank.pay(key, AMOUNTS[key], "--wait", "applied", codes=codes)

        before = balances(bank)
        for reason, keys in ("FORCED_OUTCOME_PENDING", ("open", "partial", "twice")), ("KEY_SPENT", ("rolled-back", "dismissed")):
            for key in keys:
                equal(retry(key, codes=(1,))["error"]["reason"], reason)
        for key in "kept", "completed":
            assert retry(key)["duplicate"]
        assert bank.pay("numbered", 1, payee="1001@AAAADEFF")["duplicate"]
        bank.pay("numbered", 1, payee="1001@BBBBDEFF", codes=(1, 2))
        for payment in contradictory_requests():
            reply = bank.client.call("Submit", payment=payment, wait="WAIT_APPLIED")
            equal((reply.outcome, reply.duplicate), (events.OUTCOME_COMMIT, True))
        for key in "other-debtor", "own-out":
            bank("submit", "--type", "return", "--of", key, "--key", f"return-{key}", codes=(1, 2))
        bank("tx", "close", "open", "--as", "paid", "--reason", "the payee has the money")
        assert retry("open")["duplicate"]
        equal(balances(bank), before)

        bank("tx", "close", "partial", "--as", "unpaid", "--reason", "the payee received nothing")
        matches("has also paid this key", bank.error("tx", "close", "twice", "--as", "paid", "--reason", "the customer has paid"))
        bank("tx", "close", "twice", "--as", "unpaid", "--reason", "a second attempt has paid it")
        assert retry("twice")["duplicate"]
        for key in "partial", "undone":
            equal([retry(key)["duplicate"] for _ in range(2)], [False, True])
        bank.expect_balances({"PAYER": before["PAYER"] + 100 * (AMOUNTS["twice"] - AMOUNTS["undone"]), "BYSTANDER": 0,
                              "PAYEE": before["PAYEE"] + 100 * (AMOUNTS["undone"] + AMOUNTS["partial"] - AMOUNTS["twice"])})
        assert bank("log", "verify")["whole"]

        # The release recorded a kept outcome only at the bank that had forgotten it.
        before = balances(bank)
        bank.stop()
        for file in bank.data.glob("A.db*"):
            if not file.name.endswith("lock"):
                file.unlink()
        bank.start("--accept-loss", "A", "--reason", "the disk has failed")
        eventually(lambda: balances(bank).get("PAYER") == before["PAYER"] - 1000000)  # The opening balance is lost.
        bank.open("PAYER", "A", 10000)
        bank.expect_balances({account: before[account] for account in ("PAYER", "PAYEE")})

    with Bank(programs) as bank:  # The release has paid this key with a second attempt, so dismissing the first does not spend it.
        fixture.unpack(bank.directory)
        bank.restart(OPENED_ON)
        (first,) = bank("tx", "list", "--filter", "twice state:aborted")["transactions"]
        (second,) = bank("tx", "list", "--filter", "twice state:committed")["transactions"]
        bank("tx", "compensate", first["xid"], "--branch", "B", "--reason", "the payee was paid twice")
        eventually(lambda: bank("tx", "forget", first["xid"], "--branch", "A", "--reason", "the payer was repaid in cash"),
                   retrying=[UNAVAILABLE, DECISION_PENDING])
        equal(bank("tx", "show", first["xid"])["booked_result"], "dismissed")
        reply = bank.pay("twice", AMOUNTS["twice"], "--wait", "applied")
        equal((reply["xid"], reply["duplicate"]), (second["xid"], True))


if __name__ == "__main__":
    main(__doc__, "forced", write, check)
