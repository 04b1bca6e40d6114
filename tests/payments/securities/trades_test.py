# SPDX-License-Identifier: GPL-3.0-or-later
"""Instruments and trades, with the features that they meet."""
import json
import re
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from outbox.consumer import VALIDATOR
from payments.series.bank import run
from payments.workbook.writers import by_openpyxl
from support.api import grpc
from support.checks import equal, eventually, matches

SAP = "DE0007164600"
ACCOUNTS = {"buyer": "PAYER", "buyer-securities": "IN", "seller": "PAYEE", "seller-securities": "OUT"}
UNTOUCHED = {"PAYER": 1000000, "PAYEE": 0, "IN": 0, "OUT": 150}
SETTLED = {"PAYER": 879500, "PAYEE": 120500, "IN": 100, "OUT": 50}


def prepare(bank):
    bank("instrument", "add", SAP.lower(), "--name", "SAP SE")
    (bank.directory / "accounts.csv").write_text(f"account,holder,bank,currency,balance\nIN,Payer,C,{SAP},\nOUT,Payee,C,{SAP},150\n")
    bank("account", "import", "accounts.csv", "--yes")


def command(name="T-1", **terms):
    terms = ACCOUNTS | {"instrument": SAP, "quantity": 100, "price": "12.05"} | {key.replace("_", "-"): value for key, value in terms.items()}
    return ["trade", "settle", name, *(f"--{key}={value}" for key, value in terms.items() if value is not None)]


def settle(bank, name="T-1", **terms):
    return bank(*command(name, **terms), codes=(0, 1))["trades"][0]


def the_register(bank):
    prepare(bank)
    equal(bank("instrument", "add", SAP, "--name", "SAP SE")["added"], False)
    matches("already registered", bank.error("instrument", "add", SAP, "--name", "Siemens"))
    matches("has 0 decimals", bank.error("instrument", "add", SAP, "--name", "SAP SE", "--decimals", 2))
    matches("registered instrument", bank.error("account", "open", "X", "--node", "A", "--currency", "ACME"))
    bank.restart()
    equal(eventually(lambda: bank("instrument", "list"))["instruments"], [{"code": SAP, "name": "SAP SE", "decimals": 0}])


def unclear_terms_move_nothing(bank):
    prepare(bank)
    bank.open("DOLLARS", "B", "0", "USD")
    for terms, cause in [({"quantity": 3, "price": "0.3333"}, "0.9999 has more decimals"), ({"quantity": "1.5"}, "more decimals"),
                         ({"amount": "1205.01"}, "is 1,205.00 EUR, but"), ({"price": None}, "price or an amount"), ({"price": "1.250"}, "ambiguous"),
                         ({"quantity": -1, "price": -1}, "greater than zero"), ({"quantity": "9" * 18, "price": "9" * 18}, "too large"),
                         ({"seller": "DOLLARS"}, "in USD"), ({"buyer": "IN"}, "not a cash account"), ({"instrument": "ACME"}, "not a securities account"),
                         ({"buyer_securities": "OUT", "seller_securities": "IN"}, "swapped"), ({"date": "2056-02-30"}, "not a date")]:
        matches(cause, bank.error(*command(**terms)))
    matches("in the past", settle(bank, date="2056-01-30")["detail"])
    bank.open("STRANGER", "B", "0", "EUR")
    matches("holders differ.*--allow-other-holders", bank.error(*command(seller="STRANGER")))
    matches("cannot be lent", bank.error("loan", "open", "L", "--account", "IN", "--amount", 1200, "--rate", 0, "--months", 2))
    matches("only be debited", bank.error("submit", "--type", "fee", "--from", "OUT", "--amount", 1, "--currency", SAP))
    bank.expect_balances(UNTOUCHED)


def a_short_trade_is_retried_on_its_date(bank):
    prepare(bank)
    waiting = settle(bank, quantity=200, price=60)
    matches(f"buyer lacks 2,000.00 EUR; the seller lacks 50 {SAP}", waiting["detail"])
    equal(settle(bank, "LATER", quantity=1, date="2056-02-02")["state"], "scheduled")
    bank.expect_balances(UNTOUCHED)
    bank("submit", "--type", "deposit", "--to", "OUT", "--amount", 50, "--currency", SAP)
    bank("submit", "--type", "deposit", "--to", "PAYER", "--amount", 2100)
    bank.expect_balances({"PAYER": 10000, "PAYEE": 1200000, "IN": 200, "OUT": 0})
    bank.restart("2056-02-03")
    bank.expect_scheduled("rejected", [("LATER", "2056-02-02")])
    matches(f"0 {SAP} available", bank.ctl("payment", "show", "LATER"))
    eventually(lambda: matches("LATER", bank.ctl("alerts", codes=(0, 1))))
    equal(settle(bank, quantity=200, price=60)["state"], "already settled")
    matches("already settled or scheduled", settle(bank, quantity=200, price=60, date="today")["detail"])
    matches("in the past", settle(bank, "LATER", quantity=1)["detail"])


def quantities_are_not_money(bank):
    prepare(bank)
    bank("settle", "agent", "C")
    bank.load_rules("rule large 100 amount>=20\nrule sum 100 payer.sum-24h>=20")
    equal(settle(bank, price="0.10")["state"], "settled")
    equal(settle(bank, "DEAR", quantity=1, price=20)["state"], "rejected")
    bank.pay("FREE", 50, "--currency", SAP, "--wait", "applied", payer="OUT", payee="IN")
    bank.expect_balances({"IN": 150, "A/clearing": 1000, "B/clearing": -1000, "C/clearing": 0})
    equal(bank("tx", "list", "--filter", "amount>20")["transactions"], [])
    for report in ["settle positions", "books trial-balance", "report day", "report shift"]:
        text = bank.ctl("--json", *report.split())
        assert "EUR" in text and SAP not in text.replace(f"A/outside-{SAP}", ""), text
    matches("holds securities", bank.error("account", "statement", "IN"))
    matches(f"150 {SAP}", bank.ctl("account", "history", "IN"))


def controls_apply_to_all_four_accounts(bank):
    prepare(bank)
    equal(settle(bank, "LATER", date="2056-02-01")["state"], "scheduled")
    for account in ACCOUNTS.values():
        bank("account", "freeze", account, "--reason", "test")
        matches("frozen", settle(bank, f"FROZEN-{account}")["detail"])
        bank("account", "unfreeze", account, "--reason", "test")
    for account in ACCOUNTS.values():
        bank.load_rules(f"block listed {account}")
        matches("does not permit", settle(bank, f"BLOCKED-{account}")["detail"])
    matches("does not permit", bank.pay("FREE", 1, "--currency", SAP, payer="OUT", payee="IN", codes=(1,)))
    bank.restart("2056-02-01")
    eventually(lambda: matches("LATER.*no longer permits", bank("scheduled", "list")))
    bank.expect_balances(UNTOUCHED)


def both_legs_are_shown(bank):
    prepare(bank)
    bank("fault", "add", *"crash after force COMMIT at T".split())
    equal(settle(bank)["state"], "waiting")
    for shown in ["tx list", "payment list", "scheduled list", "tx show T-1", "payment show T-1", "tx timeline T-1"]:
        eventually(lambda: matches(f"1,205.00 EUR / 100 {SAP}", bank.ctl(*shown.split())))
    matches(f"trade of 100 {SAP} against 1205.00 EUR", bank("tx", "advise", "T-1"))
    for branch, loser in [("C", f"Payer is left with neither 1,205.00 EUR nor 100 {SAP}"), ("B", f"Payee is left with neither 100 {SAP} nor 1,205.00 EUR")]:
        matches(loser, bank("tx", "resolve", "T-1", "--rollback", "--branch", branch, "--dry-run")["consequence"])
    assert "neither" not in bank.ctl("tx", "resolve", "T-1", "--rollback", "--branch", "A", "--dry-run")
    bank("node", "restart", "T")
    bank.expect_balances(SETTLED)
    matches("only be returned in full", bank.error("submit", "--type", "return", "--of", "T-1", "--amount", 1))


def a_list_settles_once(bank):
    prepare(bank)
    header = "ID;Date;Instrument;Quantity;Price;Amount;Buyer;Buyer securities;Seller;Seller securities\n"
    rows = [f"{name};2056-01-31;{SAP};{terms};PAYER;IN;PAYEE;OUT\n" for name, terms in [("L-1", "40;12,050;"), ("L-2", "60;;723,00")]]
    for extra, cause in [(rows[0], "line 4: L-1 is listed twice"), (rows[0].replace("L-1", "L-3").replace("OUT", "NONE"), "line 4.*NONE")]:
        (bank.directory / "trades.csv").write_text(header + "".join(rows) + extra)
        matches(cause, bank.error("trade", "import", "trades.csv", "--yes"))
    (bank.directory / "trades.csv").write_text(header + "".join(rows), encoding="utf-16")
    bank("trade", "import", "trades.csv", codes=(2,))
    bank.expect_balances(UNTOUCHED)
    for state in "settled", "already settled":
        equal([trade["state"] for trade in bank("trade", "import", "trades.csv", "--yes")["trades"]], [state] * 2)
        bank.expect_balances(SETTLED)


def a_list_keeps_its_order_where_that_matters(bank):
    """The securities go back and forth, so each trade needs the one before it. None may have to wait for a retry."""
    prepare(bank)
    sides = "PAYER,IN,PAYEE,OUT", "PAYEE,OUT,PAYER,IN"
    rows = "".join(f"L-{number},2056-01-31,{SAP},150,2,{sides[number % 2]}\n" for number in range(41))
    (bank.directory / "trades.csv").write_text("id,date,instrument,quantity,price,buyer,buyer_securities,seller,seller_securities\n" + rows)
    equal([trade["state"] for trade in bank("trade", "import", "trades.csv", "--yes")["trades"]], ["settled"] * 41)
    bank.expect_balances({"PAYER": 970000, "PAYEE": 30000, "IN": 150, "OUT": 0})
    equal(bank("tx", "list", "--filter", "state:aborted")["transactions"], [])


def the_preview_warns(bank):
    prepare(bank)

    def warning(name, **terms):
        return bank(*command(name, **terms), "--dry-run")["trades"][0]["detail"]
    equal(warning("T-1"), "")
    matches("2056-01-30 is in the past", warning("T-1", date="2056-01-30"))
    settle(bank)
    settle(bank, "LATER", date="2056-02-02")
    bank.pay("trade/OTHER", 1)
    for name, terms, cause in [("T-1", {}, "will not settle again"), ("T-1", {"quantity": 5}, "other terms"), ("LATER", {}, "will not settle again"),
                               ("LATER", {"date": "2056-02-03"}, "another date"), ("OTHER", {}, "not a trade")]:
        matches(cause, warning(name, **terms))
    equal(settle(bank, price="12.0500")["state"], "already settled")
    bank("scheduled", "cancel", "trade/LATER", "--reason", "test")
    equal(warning("LATER"), "")
    bank("account", "close", "PAYEE", "--to", "PAYER", "--reason", "test")
    matches('PAYEE is marked "closed"', warning("T-2"))


def a_bond_is_priced_in_percent(bank):
    prepare(bank)
    header = ["id", "date", "instrument", "quantity", "price", *(name.replace("-", "_") for name in ACCOUNTS)]
    for price, formats in ("99,875 %", {}), (0.99875, {"E": "0.000%"}), (99.875, {"E": '0.000"%"'}):
        (bank.directory / "trades.xlsx").write_bytes(by_openpyxl([header, ["B-1", "31.01.2056", SAP, 80, price, *ACCOUNTS.values()]], formats))
        equal(bank("trade", "import", "trades.xlsx", "--dry-run")["trades"][0]["amount_minor"], 7990)
    matches("nothing is rounded", bank.error(*command(price="99.875%")))
    equal(settle(bank, quantity=80, price="99.875%")["state"], "settled")
    bank.expect_balances({"PAYEE": 7990, "IN": 80})
    for title, prices, cause in [("Prices in percent", [99], "line 1: the title"), ("Cancelled trades", [99], "line 1: the title"), ("Lots of 100", [99], "line 1: the title"),
                                 ("Trades", ["99%", 99], "line 4: only some prices"), ("Trades", ["99%", "9900%"], "B-21: the price is far")]:
        rows = [f"B-2{at},2056-01-31,{SAP},8,{price},{','.join(ACCOUNTS.values())}" for at, price in enumerate(prices)]
        (bank.directory / "trades.csv").write_text("\n".join([title, ",".join(header), *rows]))
        matches(cause, bank("trade", "import", "trades.csv", "--dry-run", codes=(0, 2)))


def refusal_of(bank, method, **fields):
    try:
        return f"accepted: {bank.client.call(method, **fields)}"
    except grpc.RpcError as error:
        return error.details()


def the_api_and_the_feed(bank):
    prepare(bank)
    terms = {"instrument": SAP, "quantity": "100", "price": "12.05", "buyer_securities": "IN", "seller_securities": "OUT"}
    payment = {"idempotency_key": "K", "debtor": {"account": "PAYER"}, "creditor": {"account": "PAYEE"}, "execution_date": "2056-01-31", "trade": terms}
    for change, cause in [({"execution_date": ""}, "settlement date"), ({"type": "transfer"}, "another type"),
                          ({"trade": terms | {"price": "12.05001"}}, "nothing is rounded"), ({"trade": terms | {"price": "12,05"}}, "not a number"),
                          ({"amount": {"minor": 1, "currency": "EUR", "instrument": f"{SAP}:0"}}, "together with an instrument")]:
        matches(cause, refusal_of(bank, "Submit", payment=payment | change))
    for instrument, cause in [(f"{SAP}:2", "has 0 decimals"), ("ACME:0", "registered instrument")]:
        matches(cause, refusal_of(bank, "OpenAccounts", node="B", lines=[{"account": "X", "instrument": instrument}]))
    bank.client.call("Submit", payment=payment)
    bank.expect_balances(SETTLED)
    matches("different payment", refusal_of(bank, "Submit", payment=payment | {"trade": terms | {"quantity": "50", "price": "24.10"}}))

    # Released clients reject an account without a currency, and an unknown currency in a payment.
    equal({(row.currency, row.instrument) for row in bank.client.call("ListAccounts").accounts}, {("EUR", ""), ("XXX", f"{SAP}:0")})
    for reply in [bank.client.call("ListTransactions"), bank.client.call("ListParked")]:
        equal(set(re.findall(r'^ *currency: "(.*)"', str(reply), re.MULTILINE)), {"EUR"})
        matches(f'instrument: "{SAP}:0"', reply)

    def committed():
        events = [json.loads(event.json) for event in bank.client.call("ListEvents", position="start").events]
        for event in events:
            VALIDATOR.validate(event)
        return [event["data"] for event in events if event["type"] == "indoubt.payment.committed.v1"]
    amounts = [leg["amount"] for leg in eventually(committed)[0]["legs"]]
    equal(sorted((int(each["minor"]), each["currency"], each.get("instrument")) for each in amounts),
          [(-120500, "EUR", None), (-100, "XXX", f"{SAP}:0"), (100, "XXX", f"{SAP}:0"), (120500, "EUR", None)])


def an_exchange_shows_both_currencies(bank):
    bank.open("DEALER", "B", "500", "USD")
    bank.open("DOLLARS", "C", "0", "USD")
    euros, dollars = {"minor": 10000, "currency": "EUR"}, {"minor": 10850, "currency": "USD"}
    legs = [{"node": node, "kind": f"LEG_KIND_{kind}", "account": account, "amount": amount} for node, kind, account, amount in
            [("A", "DEBIT", "PAYER", euros), ("B", "CREDIT", "PAYEE", euros), ("B", "DEBIT", "DEALER", dollars), ("C", "CREDIT", "DOLLARS", dollars)]]
    bank("fault", "add", *"crash after force COMMIT at T".split())
    bank.client.call("Submit", payment={"idempotency_key": "FX", "amount": euros, "legs": legs, "debtor": {"account": "PAYER", "name": "Ida"},
                                        "creditor": {"account": "DOLLARS", "name": "Ida"}})
    eventually(lambda: matches("100.00 EUR / 108.50 USD +blocked", bank.ctl("tx", "list")))
    matches("two amounts: 100.00 EUR and 108.50 USD", bank("payment", "show", "FX"))
    matches("Ida is left with neither 100.00 EUR nor 108.50 USD", bank.ctl("tx", "resolve", "FX", "--rollback", "--branch", "C", "--dry-run"))


if __name__ == "__main__":
    run(__doc__, [the_register, unclear_terms_move_nothing, a_short_trade_is_retried_on_its_date, quantities_are_not_money,
                  controls_apply_to_all_four_accounts, both_legs_are_shown, a_list_settles_once, the_preview_warns, a_bond_is_priced_in_percent,
                  a_list_keeps_its_order_where_that_matters, the_api_and_the_feed, an_exchange_shows_both_currencies])
