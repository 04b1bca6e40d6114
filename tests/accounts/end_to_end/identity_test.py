# SPDX-License-Identifier: GPL-3.0-or-later
"""Every spelling of an account reaches that account and no other. The stores' own tables show where the money went."""
import json
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from deployment import run_cases
from features_test import changed, fails, submit
from support.api import events, operator
from support.checks import equal, eventually, matches

PAYER, IBAN = "A-000001", "LU289990000000471200"
UUID = "de12f3a4-5b6c-4d7e-8f90-a1b2c3d4e5f6"
HEADER = "debtor_account,creditor_account,creditor_bic,amount,currency,end_to_end_id,message_id\n"
# The rows have no IDs, so only their keys can show that they were paid.
RELEASED_ROWS = [("alice", "BLACLUL0XXX"), ("alice", "KSTLNLA0"), ("alice@BLACLUL0", ""), ("alice@KSTLNLA0", ""), ("ab12cd", "BLACLUL0"),
                 ("A-000002", ""), ("A-000003", "HAFBDEH0"), (IBAN, "BLACLUL0"), ("late", "BLACLUL0"), ("late", "KSTLNLA0")]


def start(site, **accounts):
    """Opens accounts in the stores, and waits until every store takes part in payments."""
    for node, names in accounts.items():
        site.stores[node].open_accounts(*names)
    for node in accounts:
        there = f"{node}-000001"
        submit(site, f"to-{node}", "--from", PAYER, "--to", there, "--to-node", node, "--amount", "1")
        submit(site, f"from-{node}", "--to", PAYER, "--from", there, "--from-node", node, "--amount", "1")


def run_import(site, rows, *options, end_to_end_id="NOTPROVIDED", message="M"):
    (site.directory / "pay.csv").write_text(HEADER + "".join(f"{PAYER},{name},{bic},1.00,EUR,{end_to_end_id},{message}\n" for name, bic in rows))
    return site.run("import", "pay.csv", *options)


def counts(site, rows, *options, **ids):
    """Returns how many rows were paid now, paid before and rejected."""
    report = run_import(site, rows, "--json", *options, **ids).json
    return report["committed"], report["duplicates"], report["rejected"]


def received(site, node, expected):
    eventually(lambda: equal({name: change for (_, name), change in site.stores[node].changes().items()}, expected))


def keys_of(site, text):
    return {row.payment.idempotency_key for row in site.client.call("ListTransactions", filter=text).transactions}


def banks_in_any_spelling(site):
    start(site, B=["bob", "j.doe"], C=["bob"])
    site.do("account", "open", "880042@deutdeffxxx", "--node", "A")
    site.do("account", "open", "880042", "--bank", "COBADEFF", "--node", "A")
    amount, keys = {"minor": 100, "currency": "EUR"}, {}
    for node, number, bic in (("B", "bob", "BLACLUL0"), ("A", "880042", "DEUTDEFF")):
        names = [f"{number}@{bank}" for bank in (bic, bic + "XXX", bic.lower(), bic.lower() + "xxx")]
        before = keys_of(site, "")
        for name in names:
            submit(site, f"plain-{name}", "--from", PAYER, "--to", name, "--amount", "1")
            submit(site, f"typed-{name}", "--type", "transfer", "--from", PAYER, "--to", name, "--amount", "1")
            legs = [{"node": "A", "kind": "LEG_KIND_DEBIT", "account": PAYER, "amount": amount},
                    {"node": node, "kind": "LEG_KIND_CREDIT", "account": name, "amount": amount}]
            pay(site, {"idempotency_key": f"api-{name}", "amount": amount, "legs": legs})
        equal(counts(site, [(name, "") for name in names], "--allow-repeated-rows", end_to_end_id=f"E-{node}"), (4, 0, 0))
        eventually(lambda: equal(len(keys_of(site, "") - before), 16))
        keys |= dict.fromkeys(names, keys_of(site, "") - before)
    for name in ("bob@kstlnla0", "880042@COBADEFFXXX", "j.doe@BLACLUL0", "A-000002@hafbdeh0"):
        submit(site, name, "--from", PAYER, "--to", name, "--amount", "1")
        keys[name] = {name}
    received(site, "B", {"bob": 1600, "j.doe": 100})
    received(site, "C", {"bob": 100})
    matches(r"16\.00", site.do("account", "show", "880042@deutdeffxxx"))
    fails(site, "built-in ledger", "account", "freeze", "bob@blaclul0xxx", "--reason", "test")
    site.do("subscription", "add", "books", "--since", "start", "--full")
    feed = [json.loads(line) for line in site.do("publish", "books", "--to", "-", "--once").output.splitlines()]
    equal({(leg["node"], leg["account"], leg.get("bic")) for event in feed if event.get("subject") in keys["bob@BLACLUL0"]
           for leg in event["data"].get("legs", [])}, {("A", PAYER, None), ("B", "bob", None)})
    check_filters(site, keys)
    site.stop()
    site.start("--memory-payments", "1")  # Now the read model answers.
    check_filters(site, keys)


def check_filters(site, keys):
    for name, expected in (keys | {"j.doe": {"j.doe@BLACLUL0"}}).items():
        eventually(lambda: equal(keys_of(site, f"account:{name}"), expected))
    equal(keys_of(site, "bic:kstlnla0xxx"), {"bob@kstlnla0"})


def external_names_are_untouched(site):
    names = [UUID, UUID.replace("-", ""), UUID.upper(), "ab12cd", "AB12CD", "be12f3a45b6c4d7e8f90a1b2", "no12-savings-account",
             "ravi@axisbank", "noor@example.org"]
    start(site, B=names)
    for name in names:
        submit(site, f"node-{name}", "--from", PAYER, "--to", name, "--to-node", "B", "--amount", "1")
        submit(site, f"typed-{name}", "--type", "transfer", "--from", PAYER, "--to", f"{name}@blaclul0xxx", "--amount", "1")
    (site.directory / "banks.txt").write_text("default=B\n")
    for message, bic, options in (("bic", "BLACLUL0", []), ("default", "", ["--mapping", "banks.txt"])):
        equal(counts(site, [(name, bic) for name in names], *options, end_to_end_id=message, message=message), (len(names), 0, 0))
    changed(site, dict.fromkeys(names, 400))
    matches("check digits are wrong", run_import(site, [(IBAN[:-1] + "1", "BLACLUL0")]))
    for name in UUID, "mira@hdfcbank":
        site.do("account", "open", name, "--node", "A")
        submit(site, f"ledger-{name}", "--from", PAYER, "--to", name, "--amount", "1")
        eventually(lambda: equal(site.client.balances()["A", name], 100))


def one_name_at_two_participants(site):
    start(site, B=["alice", "bob", "Bob"], C=["alice", "bob"])
    rows = [("alice", "BLACLUL0"), ("alice", "KSTLNLA0"), ("bob@BLACLUL0", ""), ("bob@KSTLNLA0", "")]
    for expected in ((1, 0, 0), (0, 1, 0)):
        for row in rows:
            equal(counts(site, [row], "--allow-duplicates", end_to_end_id="E"), expected)  # One ID for two payees may be a correction.
    equal(counts(site, [("alice@kstlnla0xxx", ""), ("bob", "BLACLUL0XXX")], end_to_end_id="E", message="again"), (0, 2, 0))
    matches("differ only in spelling", run_import(site, [("Bob", "BLACLUL0")], end_to_end_id="E"))
    (site.directory / "banks.txt").write_text("BLACLUL0=D\n")
    equal(counts(site, rows[:1], "--mapping", "banks.txt", end_to_end_id="E"), (0, 1, 0))
    matches("another participant", run_import(site, rows[:1], "--mapping", "banks.txt", end_to_end_id="E", message="again"))
    for node in "BC":
        received(site, node, {"alice": 100, "bob": 100})


def external_accounts_are_never_opened(site):
    start(site, B=[IBAN, "alice"])
    accounts = set(site.client.balances())
    for name, bic in ((IBAN, ""), ("alice", ""), (IBAN, "BLACLUL0123")):
        for options in ([], ["--dry-run"], ["--open-accounts", "0"]):
            reply = run_import(site, [(name, bic)], *options)
            assert matches(f"{name}@BLACLUL0 for B", reply) and "--open-accounts" not in str(reply), reply
    reply = run_import(site, [("nobody", "BLACLUL0")])
    assert matches("1 rejected", reply) and "--open-accounts" not in str(reply), reply
    matches("use --open-accounts", run_import(site, [("nobody", "HAFBDEH0")]))
    equal(counts(site, [(IBAN, ""), (f"{IBAN}@BLACLUL0", "")], "--open-accounts", "0", "--allow-repeated-rows"), (2, 0, 0))
    submit(site, "grouped", "--from", PAYER, "--to", "lu28 9990 0000 0047 1200@blaclul0xxx", "--amount", "1")
    changed(site, {IBAN: 300})
    equal(set(site.client.balances()), accounts)


def pay(site, payment):
    reply = site.client.call("Submit", payment=payment, allow_duplicate=True, wait=operator.WAIT_APPLIED)
    assert reply.outcome == events.OUTCOME_COMMIT, reply


def replay_release(site):
    """released_import.json has the payments that release 8fe5d3c8 made from RELEASED_ROWS while B had no account `late`."""
    for payment in json.loads(Path(__file__).with_name("released_import.json").read_text()):
        pay(site, payment)


def file_of_the_release_stays_paid(site, first_import=replay_release):
    start(site, B=["alice", "AB12CD", "ab12cd", IBAN], C=["alice", "late"])
    first_import(site)
    received(site, "B", {"alice": 200, "AB12CD": 100, IBAN: 100})
    site.stores["B"].open_accounts("late")
    equal(counts(site, RELEASED_ROWS, "--allow-duplicates"), (1, 9, 0))
    equal(counts(site, RELEASED_ROWS, "--allow-duplicates"), (0, 10, 0))
    received(site, "B", {"alice": 200, "AB12CD": 100, IBAN: 100, "late": 100})
    received(site, "C", {"alice": 200, "late": 100})


if __name__ == "__main__":
    run_cases(__doc__, [banks_in_any_spelling, external_names_are_untouched, one_name_at_two_participants,
                        external_accounts_are_never_opened, file_of_the_release_stays_paid])
