# SPDX-License-Identifier: GPL-3.0-or-later
"""Every payment passes the same checks, however it came in: clearing, grants, banks, keys, and the accounts that it would open."""
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from hosts.harness import running_cluster
from service.access.applications_test import PAYER, TODAY, TOMORROW, Caller, HostedShop, Market, collector, euros, transfer
from support.api import Client
from support.cases import run_parts
from support.checks import equal, eventually, matches
from support.failures import TRANSIENT, UNKNOWN_TOKEN

OWN_BANK, OTHER_BANK = "BLACLUL0", "COBADEFF"  # The first is the BIC of B.
LOST_GRANT = "application was removed, or may no longer"


@contextmanager
def empty_cluster(programs):
    with Market(programs, "--http", "127.0.0.1:0") as bank:
        bank.restart(TODAY)
        yield bank
        assert bank("log", "verify")["whole"]


def open_customers(bank):
    bank.open("ANNA", "A", 10_000)
    bank.open("SHOP", "B", 0)


def owed(positions, currency="EUR"):
    """What each bank owes, in whole units."""
    rows = [row for one in positions["currencies"] if one["currency"] == currency for row in one["banks"]]
    return [row["owes_minor"] / 100 for row in rows]


def expect_owed(bank, expected, currency="EUR"):
    eventually(lambda: equal(owed(bank("settle", "positions"), currency), expected))


def accounts(bank):
    """Everything about each account but its balance."""
    return {row["account"]: row.get("bank", "") for row in bank("account", "list")["accounts"]}


def reason_of(bank, key):
    def reasons():
        return [row["reason"] for row in bank("scheduled", "list", "--filter", "state:rejected")["parked"] if row["key"].startswith(key)]
    return eventually(reasons)[0]


def release_unpaid(bank, key):
    return bank("--as", "ben", "review", "release", key, "--reason", "test", codes=(1,))["reason"]


def add_user(bank, name):
    bank("user", "add", name, "--permissions", "submit", "--token-file", f"{name}.token")
    return Caller(bank, bank.read_token(bank.directory / f"{name}.token"))


def status_of(caller, key):
    return caller("GetPayment", idempotency_key=key)["status"].removeprefix("PAYMENT_STATUS_")


def an_agent_can_be_named_before_any_account_exists(bank):
    bank("settle", "agent", "C")
    open_customers(bank)
    equal(Caller(bank).pay("first", 5000), "PAID")
    expect_owed(bank, [5000, -5000, 0])


def the_first_payments_in_a_new_currency_are_cleared(bank):
    open_customers(bank)
    bank("settle", "agent", "C")
    for currency in "USD", "CHF":
        bank.open(f"ANNA-{currency}", "A", 100, currency)
        bank.open(f"SHOP-{currency}", "B", 0, currency)
        payments = [transfer(f"{currency}-{number}", 0, f"ANNA-{currency}", f"SHOP-{currency}") | {"amount": {"minor": 100, "currency": currency}}
                    for number in range(8)]
        with ThreadPoolExecutor(8) as pool:
            equal(list(pool.map(Caller(bank).submit, payments)), ["PAID"] * 8)
        expect_owed(bank, [8, -8, 0], currency)
    bank.open("ANNA-GBP", "A", 100, "GBP")
    bank.open("SHOP-GBP", "B", 0, "GBP")
    bank("settle", "cap", "A", 10, "--currency", "GBP")
    matches("cap", bank.pay("pounds", 50, "--currency", "GBP", payer="ANNA-GBP", payee="SHOP-GBP", codes=(1,)))
    bank("settle", "close")
    before = accounts(bank)
    equal(Caller(bank).submit(transfer("yen", 0) | {"amount": {"minor": 5, "currency": "JPY"}}), "FAILED")
    equal(accounts(bank), before)


def stored_payments_from_before_the_agent_are_cleared_and_capped(bank):
    open_customers(bank)
    bank.load_rules("rule large 60 amount>=60\n")
    bank.pay("rent", 30, "--every", "day", "--execution-date", TOMORROW, payer="ANNA", payee="SHOP")
    equal([Caller(bank).pay("huge", 2000), Caller(bank).pay("fits", 60)], ["HELD", "HELD"])
    bank("settle", "agent", "C")
    bank("settle", "cap", "A", 100)
    matches("cap", release_unpaid(bank, "huge"))
    bank.review("release", "fits")
    expect_owed(bank, [60, -60, 0])
    bank.restart(TOMORROW)
    expect_owed(bank, [90, -90, 0])
    equal(Caller(bank).pay("fits", 60), "PAID")
    bank.restart("2056-02-02")
    matches("cap", reason_of(bank, "rent"))
    bank.expect_balances({"SHOP": 9000, "A/clearing": 9000})


def a_held_payment_needs_its_grant_when_it_is_released(bank):
    open_customers(bank)
    bank.load_rules("rule large 60 amount>=60\n")
    bank("settle", "agent", "C")
    shop = bank.add(collector(limit=5000, daily=9000))
    equal([shop.pay("kept", 60), shop.pay("narrowed", 500), shop.pay("removed", 2000)], ["HELD"] * 3)
    equal(Caller(bank).pay("app~other/1", 70), "HELD")  # No application has this name, so the key is the owner's.
    bank.set(collector(limit=100, daily=9000))
    bank.restart()
    for key in "app~shop/kept", "app~other/1":
        bank.review("release", key)
    matches(LOST_GRANT, release_unpaid(bank, "app~shop/narrowed"))
    bank.expect_balances({"SHOP": 13_000})
    bank.set(collector(limit=5000, daily=9000))
    bank("application", "remove", "shop")
    matches(LOST_GRANT, release_unpaid(bank, "app~shop/removed"))
    bank.expect_balances({"SHOP": 13_000})


def import_row(bank, name, bic, *options, codes=(0,)):
    (bank.directory / f"{name}.csv").write_text(f"debtor_account,creditor_account,creditor_bic,amount,currency,reference\nANNA,12345678,{bic},10.00,EUR,{name} 1\n")
    return bank("import", f"{name}.csv", *options, codes=codes)


def a_payment_that_names_another_bank_is_refused_and_changes_nothing(bank):
    open_customers(bank)
    bank.open("12345678", "B", 0)
    before = accounts(bank)
    payouts = bank.add(PAYER | {"accounts": [{"account": "ANNA"}], "daily": euros(20)})
    for caller, amount in (payouts, 50), (payouts, 1), (Caller(bank), 1):
        for payee in {"account": "12345678", "bic": OTHER_BANK}, {"account": f"12345678@{OTHER_BANK}"}:
            equal(caller.submit(transfer("foreign", amount) | {"creditor": payee}), "REJECTED")
    advice = f"account set 12345678 --bank {OTHER_BANK}"
    matches(advice, import_row(bank, "preview", OTHER_BANK, "--dry-run"))
    matches(advice, import_row(bank, "foreign", OTHER_BANK, "--open-accounts", 0, codes=(1,)))
    matches("not found", bank.error("loan", "open", "HOUSE", "--account", f"12345678@{OTHER_BANK}", "--amount", 100, "--rate", 1, "--months", 12))
    matches("set its bank first", bank.error("account", "open", "12345678", "--node", "B", "--bank", OTHER_BANK))
    bank.expect_balances({"12345678": 0})

    equal(import_row(bank, "wage", OWN_BANK)["committed"], 1)
    (bank.directory / "banks").write_text(f"{OTHER_BANK}=B\n")
    equal(import_row(bank, "mapped", OTHER_BANK, "--mapping", "banks", "--open-accounts", 0)["committed"], 1)
    bank.restart()
    equal(import_row(bank, "next wage", OWN_BANK)["committed"], 1)
    bank.expect_balances({"12345678": 3000})
    equal(accounts(bank), before)

    bank("account", "set", "12345678", "--bank", OTHER_BANK)
    equal(import_row(bank, "foreign", OTHER_BANK, "--allow-duplicates")["committed"], 1)
    import_row(bank, "mapped", OTHER_BANK)
    bank.expect_balances({"12345678": 4000})


def a_failed_key_stays_its_users(bank):
    open_customers(bank)
    ana, ben = add_user(bank, "Ana"), add_user(bank, "Ben")
    equal([ana.pay(key, 20_000) for key in ("order-7", "order-8", "order-9")], ["FAILED"] * 3)
    equal(ana.pay("order-6", 1), "PAID")  # Its commit also forces the records of the failures to disk.
    for _ in range(2):
        equal([ben.pay("order-7", 1), Caller(bank).pay("order-7", 1), status_of(ana, "order-7")], ["KEY_REUSED", "KEY_REUSED", "FAILED"])
        bank.restart()
        # The history is read in the background.
        eventually(lambda: equal(ben.pay("order-7", 30_000), "KEY_REUSED"), retrying="INSUFFICIENT_FUNDS")
    equal([ana.pay("order-8", 5), ben.pay("order-8", 5), ben.pay("order-8", 6)], ["PAID", "PAID", "KEY_REUSED"])
    equal(ben.pay("order-9", 20_000), "FAILED")  # A colleague may try the same payment again.
    bank.expect_balances({"SHOP": 600})


def a_cancelled_key_pays_for_no_user(bank):
    open_customers(bank)
    ana, ben = add_user(bank, "Ana"), add_user(bank, "Ben")
    equal(ana.pay("order-7", 50, execution_date=TOMORROW), "SCHEDULED")
    bank("scheduled", "cancel", "order-7", "--reason", "test")
    equal(ben.pay("order-7", 1), "PAYMENT_CANCELLED")
    equal([status_of(caller, "order-7") for caller in (ana, ben, Caller(bank))], ["CANCELLED"] * 3)


def a_refused_payment_opens_no_account(bank):
    open_customers(bank)
    bank.open("MULE", "A", 100)
    bank.load_rules("block mules MULE\n")
    shop = bank.add(collector(limit=10, daily=5))
    before = accounts(bank)
    loan = "--amount", 1200, "--rate", 12, "--months", 12
    matches("does not permit", bank("loan", "open", "BLOCKED", "--account", "MULE", *loan, codes=(1,)))
    equal([shop.pay("large", 11, type="card-authorise"), shop.pay("daily", 6, type="card-authorise"),
           Caller(bank).pay("blocked", 1, payer="MULE", type="card-authorise")], ["PAYMENT_LIMIT_EXCEEDED", "DAILY_TOTAL_EXCEEDED", "REJECTED"])
    bank("node", "stop", "T")
    matches("not started|is down", bank("loan", "open", "EARLY", "--account", "ANNA", *loan, codes=(1, 2)))
    bank("node", "start", "T")
    equal(accounts(bank), before)

    equal(shop.pay("card", 5, type="card-authorise"), "AUTHORISED")
    bank.load_rules("")
    bank("loan", "open", "BLOCKED", "--account", "ANNA", *loan)  # The name is still free.
    bank.expect_balances({"A/reserved": 500, "A/loan-BLOCKED": -120_000, "A/interest": 0})


def two_currencies_that_need_the_same_account_at_once_both_pay(bank):
    currencies = "EUR", "USD", "CHF", "GBP"
    for currency in currencies:
        bank.open(f"ANNA-{currency}", "A", 100, currency)
        bank.open(f"SHOP-{currency}", "B", 0, currency)
    payments = [transfer(one, 0, f"ANNA-{one}", f"SHOP-{one}", type="card-authorise") | {"amount": {"minor": 100, "currency": one}}
                for one in currencies]
    with ThreadPoolExecutor(4) as pool:
        equal(list(pool.map(Caller(bank).submit, payments)), ["AUTHORISED"] * 4)
    equal(sorted(row["currency"] for row in bank("account", "list")["accounts"] if row["account"].startswith("A/reserved")), sorted(currencies))


def a_new_primary_clears_a_held_payment_and_checks_its_grant(cluster):
    primary = cluster.primary()
    (cluster.directory / "rules").write_text("rule large 60 amount>=20\n")
    cluster.retry("risk", "load", "rules", "--reason", "test")
    shop = Client(primary.client.channel, HostedShop(primary, "B").token)
    for key, amount in ("kept", 20), ("removed", 30):
        payment = transfer(key, amount, "A-000001", "B-000001")
        eventually(lambda: shop.call("Submit", payment=payment, wait="WAIT_APPLIED").held, retrying=[TRANSIENT, UNKNOWN_TOKEN])
    cluster.retry("settle", "agent", "C")
    primary.kill()
    cluster.primary()
    primary.start()
    cluster.wait_until_healthy()
    cluster.retry("--as", "ben", "review", "release", "app~shop/kept", "--reason", "test")
    eventually(lambda: equal(owed(cluster.retry("settle", "positions").json), [20, -20, 0]))
    cluster.retry("application", "remove", "shop")
    matches(LOST_GRANT, cluster.ctl("--as", "ben", "review", "release", "app~shop/removed", "--reason", "test").output)
    equal(owed(cluster.retry("settle", "positions").json), [20, -20, 0])


if __name__ == "__main__":
    run_parts(__doc__, hosts=(running_cluster, [a_new_primary_clears_a_held_payment_and_checks_its_grant]), daemon=(empty_cluster, [
        an_agent_can_be_named_before_any_account_exists, the_first_payments_in_a_new_currency_are_cleared,
        stored_payments_from_before_the_agent_are_cleared_and_capped, a_held_payment_needs_its_grant_when_it_is_released,
        a_payment_that_names_another_bank_is_refused_and_changes_nothing, a_failed_key_stays_its_users,
        a_cancelled_key_pays_for_no_user, a_refused_payment_opens_no_account,
        two_currencies_that_need_the_same_account_at_once_both_pay]))
