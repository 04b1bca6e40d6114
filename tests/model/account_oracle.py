# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rows of `account show`, which the console's account page shares, against the ledgers and against hand-computed bookings."""
import itertools

from history_oracle_test import expect
from support.checks import eventually

OPENING = 1_000_000
ACCOUNTS = {"BUYER": ("A", "EUR"), "XBUYER": ("A", "EUR"), "SELLER": ("B", "EUR"), "CHARGES": ("C", "EUR"), "DOLLARS": ("B", "USD"),
            "DEALER-EUR": ("C", "EUR"), "DEALER-USD": ("C", "USD")}  # The search for BUYER also finds XBUYER.


def compare_with_ledger(cluster, number):
    """Returns the page, once its rows with a balance have proved to be the ledger's postings, and to add up."""
    page, ledger = cluster.do(f"account show {number} --limit 1000"), cluster.do(f"account history {number}")
    expect(f"the completeness of {number}", (page["incomplete"], page["older_activity"], ledger["complete"]), (None, False, True))
    rows = [row for row in reversed(page["activity"]) if row["balance_minor"] is not None]
    expect(f"the postings of {number}", [(row["id"], row["amount_minor"]) for row in rows],
           [(one["xid"], one["amount_minor"]) for one in ledger["postings"] if one["amount_minor"]])
    balances = list(itertools.accumulate((row["amount_minor"] for row in rows), initial=ledger["opening_minor"]))
    expect(f"the balances of {number}", ([row["balance_minor"] for row in rows], page["posted_minor"]), (balances[1:], balances[-1]))
    newest = cluster.do(f"account show {number} --limit 2")
    expect(f"the newest rows of {number}", (newest["activity"], newest["holds"]), (page["activity"][:2], page["holds"]))
    return page


class Bookkeeper:
    """Makes payments whose postings differ from their amounts, and notes what each account must show."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.posted = {number: [] for number in ACCOUNTS}  # (key, amount), oldest first
        self.unposted = {number: set() for number in ACCOUNTS}  # (key, the amount that it would post)
        self.holds = []  # of BUYER: (key, amount, whether it expires)
        for number, (node, currency) in ACCOUNTS.items():
            cluster.do(f"account open {number} --node {node} --holder {number.title()} --currency {currency} --balance 10000.00")

    def note(self, key, posted, unposted=None):
        for number, minor in posted.items():
            self.posted[number].append((key, minor))
        for number, minor in (unposted or {}).items():
            self.unposted[number].add((key, minor))

    def pay(self, key, amount, options="--wait applied", exit_code=0, payer="BUYER"):
        self.cluster.do(f"submit --from {payer} --to SELLER --amount {amount} --key {key} --reference {key} {options}", exit_code)

    def fees(self):
        fee = "--fee 0.60 --fee-account CHARGES --wait applied"
        self.pay("FEE", "120.00", fee)
        self.note("FEE", {"BUYER": -12000, "SELLER": 11940, "CHARGES": 60})
        self.pay("UNFUNDED", "50000.00", fee, 1)
        self.note("UNFUNDED", {}, {"BUYER": -5_000_000, "SELLER": 4_999_940, "CHARGES": 60})
        self.pay("NEIGHBOUR", "99999.00", exit_code=1, payer="XBUYER")
        self.note("NEIGHBOUR", {}, {"XBUYER": -9_999_900, "SELLER": 9_999_900})

    def exchange(self):
        amounts = {"BUYER": -10000, "DEALER-EUR": 10000, "DEALER-USD": -10850, "DOLLARS": 10850}
        legs = [{"node": ACCOUNTS[number][0], "kind": "LEG_KIND_DEBIT" if minor < 0 else "LEG_KIND_CREDIT", "account": number,
                 "amount": {"minor": abs(minor), "currency": ACCOUNTS[number][1]}} for number, minor in amounts.items()]
        self.cluster.client.call("Submit", wait="WAIT_APPLIED", payment={
            "idempotency_key": "FX", "amount": legs[0]["amount"], "legs": legs, "debtor": {"account": "BUYER", "name": "Buyer"},
            "creditor": {"account": "DOLLARS", "name": "Dollars"}})
        self.note("FX", amounts)

    def cards(self):
        for key, options in ("HOTEL", "--expires 2056-03-09T14:30:00Z"), ("CAR", ""), ("BIKE", ""):
            self.pay(key, "300.00", f"--type card-authorise --wait applied {options}")
            self.note(key, {"BUYER": -30000}, {"SELLER": None})
        self.cluster.do("submit --type card-capture-part --of HOTEL --amount 100.00 --key NIGHT --wait applied")
        self.note("NIGHT", {"SELLER": 9900}, {"BUYER": None})  # The three fees are 1 % together.
        self.cluster.do("submit --type card-capture --of BIKE --amount 200.00 --key SOLD --wait applied")
        self.note("SOLD", {"SELLER": 19800, "BUYER": 10000})
        self.holds = [("HOTEL", 20000, True), ("CAR", 30000, False)]

    def closed_case(self, key, decision, forced, result):
        """BUYER's bank is forced against the coordinator's decision, and the case is then closed."""
        self.cluster.do(f"fault add crash {'after' if decision == 'commit' else 'before'} force COMMIT at T")
        self.pay(key, "40.00", "--wait none")
        self.cluster.wait_for_branches(key, "prepared", "prepared")
        self.cluster.wait_for_node("T", "down")
        eventually(lambda: expect("the hold of a stuck payment", self.shown_holds(), [*self.holds, (key, 4000, False)]) or True)
        self.cluster.do(f"tx resolve {key} --{forced} --branch A --reason guess")
        self.cluster.do("node restart T")
        self.cluster.do_when_allowed(f"tx close {key} --as {result} --reason corrected")

    def closed_cases(self):
        self.closed_case("LATE", "commit", "rollback", "paid")
        self.note("LATE", {"BUYER": -4000, "SELLER": 4000})
        self.closed_case("UNDONE", "abort", "commit", "unpaid")
        self.note("UNDONE", {"BUYER": -4000}, {"SELLER": 4000})
        self.note("UNDONE", {"BUYER": 4000})

    def shown_holds(self):
        return [(one["key"], one["amount_minor"], bool(one["expires_at"])) for one in self.cluster.do("account show BUYER")["holds"]]

    def compare_account(self, number):
        page = compare_with_ledger(self.cluster, number)
        rows = [(row["key"], row["amount_minor"], row["balance_minor"] is not None) for row in reversed(page["activity"])]
        expect(f"the bookings of {number}", [row[:2] for row in rows if row[2]], self.posted[number])
        expect(f"the other rows of {number}", sorted(row[:2] for row in rows if not row[2]), sorted(self.unposted[number]))
        expect(f"the balance of {number}", page["posted_minor"], OPENING + sum(minor for _, minor in self.posted[number]))
        expect(f"the number of holds of {number}", len(page["holds"]), len(self.holds) if number == "BUYER" else 0)
        return True

    def compare(self):
        for number in ACCOUNTS:
            eventually(lambda number=number: self.compare_account(number), patience_s=60)
        expect("the reservations", self.shown_holds(), self.holds)
        hotel, car = self.cluster.do("payment show HOTEL"), self.cluster.do("payment show CAR")
        shown = self.cluster.do("account show BUYER")["holds"][0]
        expect("the expiry", {hotel["expires_at"], shown["expires_at"]}, {"2056-03-09T14:30:00.000000000Z"})
        expect("the reserved amounts", (hotel["reserved_minor"], car["reserved_minor"], car["expires_at"]), (20000, 30000, None))
        assert "lasts until 2056-03-09 at 14:30 UTC" in hotel["customer"], hotel["customer"]
        assert "lasts until the merchant charges or releases it" in car["customer"], car["customer"]
        for words in ("account", "show", "BUYER"), ("payment", "show", "HOTEL"):
            text = self.cluster.execute([self.cluster.ctl_program, *words]).output
            line = next(line for line in text.splitlines() if "200.00 EUR" in line)
            assert "2056-03-" in line, text
