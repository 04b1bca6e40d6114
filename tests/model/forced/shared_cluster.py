# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster that the cases of results_test.py share: it has clearing, risk rules, a calendar and room for few payments in memory."""
import datetime
import re
import urllib.request

from case import PATIENCE_S, Service
from payments.series.bank import Bank, months_after
from support.checks import attempts, equal, eventually
from support.failures import STALE_VIEW, TRANSIENT, is_named

BANKS, CURRENCIES, INSTRUMENT = "ABC", ("EUR", "USD"), "SAP"
RESERVE = {"A": "RESERVE-A", "B": "RESERVE-B"}  # Rich customers, who are the other party of the test's own payments.
MEMORY_PAYMENTS = 60
# A payment of N cents is rejected if its payer has sent more than the Nth limit today. With 10 + N cents, the same holds for its payee.
DAILY_LIMITS = 60, 150, 260, 380, 560, 1060
RULES = ["rule large 60 amount:500"] + [f"rule {role}-{limit} 100 amount:0.{first + number:02} {role}.sum-24h>{limit}"
                                        for role, first in (("payer", 1), ("payee", 11)) for number, limit in enumerate(DAILY_LIMITS)]


def in_currency(account, currency):
    return account if currency == "EUR" else f"{account}-{currency}"


class SharedCluster(Service):
    def __init__(self, daemon, patience_s):
        super().__init__(daemon, lambda *words: [daemon.ctl_program, "--json", *words], lambda: daemon.client)
        self.daemon, self.patience_s = daemon, patience_s
        self.today, self.case_xids, self.keys = "2056-03-01", [], 0
        self.has_alerted = False
        daemon.restart(self.today)
        for bank, account in RESERVE.items():
            for currency in CURRENCIES:
                daemon.open(in_currency(account, currency), bank, 10**7, currency)
        for account in "SHOP", "FROZEN":
            daemon.open(account, "B", 1)
        self.do("account", "open", "A/unapplied", "--node", "A", "--kind", "own")
        self.do("account", "freeze", "FROZEN", "--reason", "test")
        self.do("instrument", "add", INSTRUMENT, "--name", "SAP SE")
        self.do("settle", "agent", "C")
        for currency in CURRENCIES:
            self.insist("settle", "guarantee", 10**6, "--currency", currency)
        self.make_debt("EUR", 10**5)  # The fund covers it, so that A has something to repay.
        equal(self.settle(), ["done", "done"])
        for bank in BANKS:
            self.insist("settle", "fund", bank, 10**6)
        daemon.load_rules("\n".join(RULES))

    @staticmethod
    def new_daemon(programs):
        return Bank(programs, "--prepare-timeout-ms", 60000, "--memory-payments", MEMORY_PAYMENTS, "--metrics", "127.0.0.1:0")

    # Commands

    def lasting_reply(self, *arguments):
        """Repeats a command that a restart has interrupted."""
        for _ in attempts(PATIENCE_S, retrying=TRANSIENT):
            reply = self.ctl(*arguments)
            if reply.exit_code == 0 or "FORCED_OUTCOME_PENDING" in reply.text or not is_named(reply.text, TRANSIENT):
                break
        return reply

    def outcome_of(self, *arguments):
        reply = self.lasting_reply(*arguments)
        return "done" if reply.exit_code == 0 else f"exit code {reply.exit_code} {reply.json.get('error', {}).get('reason') or ''}".strip()

    def insist(self, *arguments):
        return eventually(lambda: self.do(*arguments), PATIENCE_S, retrying=[TRANSIENT, STALE_VIEW])

    def new_key(self):
        self.keys += 1
        return f"own-{self.keys}"

    def pay(self, key, *options):
        return self.insist("submit", *options, "--key", key, "--wait", "applied")

    def make_debt(self, currency, amount=7):
        self.pay(self.new_key(), "--from", in_currency(RESERVE["A"], currency), "--to", in_currency(RESERVE["B"], currency), "--amount", amount,
                 "--currency", currency)

    def empty(self, account):
        (row,) = self.client().call("ListAccounts", numbers=[account]).accounts
        self.pay(self.new_key(), "--from", account, "--to", RESERVE[row.node], "--amount", row.posted_minor // 100)

    def lend(self, name, account, months):
        self.insist("loan", "open", name, "--account", account, "--amount", 1200, "--rate", 12, "--months", months)
        self.await_schedule(name)

    def settle(self):
        outcomes = [self.outcome_of("settle", "close"), self.outcome_of("settle", "run", "--cover")]
        self.await_idle()
        return outcomes

    def await_idle(self):
        eventually(lambda: not self.client().call("ListTransactions", filter="is:open").transactions, PATIENCE_S)

    def await_schedule(self, name):
        """Waits until nothing of this name is due."""
        def due():
            return [row["key"] for row in self.do("scheduled", "list", "--filter", f"state:waiting {name}")["parked"] if row["due"] <= self.today]
        eventually(lambda: equal(due(), []), self.patience_s)
        self.await_idle()

    # Readings

    def balances(self, text):
        return {row.account: row.posted_minor for row in self.client().rows("ListAccounts", "accounts", filter=text)}

    def internal_balances(self):
        return self.balances("-kind:current,wallet,loan")

    def positions(self):
        return {row["currency"]: row for row in self.do("settle", "positions")["currencies"]}

    def inconsistencies(self):
        """The invariants of settlement that the balances violate."""
        posted, found = self.internal_balances(), {}
        for currency in CURRENCIES:
            sums = [[f"{bank}/clearing" for bank in BANKS], [f"C/due-{bank}" for bank in BANKS], *([f"{bank}/at-C", f"C/for-{bank}"] for bank in BANKS)]
            for accounts in ([in_currency(account, currency) for account in names] for names in sums):
                if total := sum(posted[account] for account in accounts):
                    found[" + ".join(accounts)] = total
        return found

    def needs_correction(self, xid):
        return any((item["kind"], item["id"]) == ("correction", f"correction:{xid}") for item in self.ctl("recovery", "show").json["items"])

    def alerts(self):
        return self.ctl("alerts").json["alerts"]

    def metrics(self):
        request = urllib.request.Request(self.daemon.ready["metrics"], headers={"Authorization": f"Bearer {self.daemon.owner_token}"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=PATIENCE_S) as page:
            lines = re.findall(r'^indoubt_(\w+)_total(?:\{\w+="(.*)"\})? (\d+)$', page.read().decode(), re.MULTILINE)
        return {(name, label): int(value) for name, label, value in lines}

    # Time and storage

    def await_history(self):
        eventually(lambda: self.do("tx", "list", "--limit", 1)["complete"], PATIENCE_S)

    def next_day(self):
        """Goes to the tenth day after the first instalment of today's loans."""
        self.today = str(datetime.date.fromisoformat(months_after(self.today, 1)) + datetime.timedelta(days=10))
        self.case_xids = []
        self.daemon.restart(self.today)
        self.await_history()

    def evict(self):
        rows = "".join(f"{RESERVE['B']},SHOP,1.{number % 100:02},EUR,{self.new_key()}\n" for number in range(2 * MEMORY_PAYMENTS))
        (self.directory / "filler.csv").write_text("debtor_account,creditor_account,amount,currency,end_to_end_id\n" + rows)
        self.insist("import", "filler.csv", "--allow-duplicates")
        self.await_idle()

    def restart(self):
        self.daemon.restart()
        self.await_history()

    def rebuild_history(self):
        self.daemon.stop()
        for file in self.daemon.data.glob("payments.sqlite*"):
            file.unlink()
        self.daemon.start()
        self.await_history()
