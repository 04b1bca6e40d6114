# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that a cluster has acknowledged before a damage, and what must therefore be true. No expectation comes from the cluster."""
from collections import Counter

from support.api import events, grpc, operator
from support.checks import equal, eventually
from support.clock import fake_clock, seconds_until
from support.daemon import Daemon
from support.failures import STALE_VIEW, TRANSIENT

TOMORROW = "2056-02-01"
OFFSET_S = seconds_until("2056-01-31T06:00+00:00")
FIRST_START = "--no-demo-accounts", "--environment", "production", "--time-zone", "Europe/Berlin"
PHONE = "phone:+4940123456"
WHY = "--reason", "test"

# The backup and the older copies are made between the early and the late commands. Amounts are in euros.
EARLY_ACCOUNTS = {"rich": ("A", 9000), "cold": ("A", 50), "frozen": ("A", 60), "closed": ("A", 0), "limited": ("A", 70), "former": ("A", 0),
                  "owner": ("A", 0), "shop": ("B", 500), "mule": ("B", 0), "landlord": ("B", 0)}
LATE_ACCOUNTS = {"unused": ("A", 777)}
EARLY_PAYMENTS = {"one": ("rich", "shop", 1), "two": ("shop", "rich", 2)}
LATE_PAYMENTS = {"four": ("rich", "shop", 4), "eight": ("shop", "rich", 8), "inside": ("rich", "owner", 16)}
EARLY_SCHEDULE = {"rent": ("rich", "landlord", 32), "cancelled": ("rich", "landlord", 700)}
LATE_SCHEDULE = {"bill": ("rich", "landlord", 64)}
FILES = {"early.risk": "block mules nobody\n", "late.risk": "block mules mule\n",
         "early.types": "gift debit payer amount; credit payee amount\n",
         "late.types": "gift debit payer amount; fee payer.bank/fees 1.00EUR; credit payee rest\n"}
EARLY_CONTROLS = [("settle", "agent", "C"), ("account", "freeze", "cold", *WHY), ("account", "set", "former", "--alias", PHONE, *WHY),
                  ("risk", "load", "early.risk", "--allow-weaker-rules", *WHY), ("type", "load", "early.types", *WHY), ("subscription", "add", "early"),
                  ("alert-rule", "add", "early", "--when", "count>1000"), ("user", "add", "ben", "--token-file", "ben.token")]
LATE_SETTINGS = [("risk", "load", "late.risk", "--allow-weaker-rules", *WHY), ("type", "load", "late.types", *WHY), ("subscription", "add", "late"),
                 ("alert-rule", "add", "late", "--when", "count>1000"), ("user", "remove", "ben")]
LATE_CONTROLS = [("account", "close", "closed", *WHY), ("account", "set", "limited", "--daily-limit", 10, *WHY), ("account", "set", "former", "--alias", "", *WHY),
                 ("account", "set", "owner", "--alias", PHONE, *WHY), ("settle", "cap", "A", 2000), ("account", "freeze", "frozen", *WHY)]
# Each of these payments breaks a control.
EARLY_FORBIDDEN = {"an old freeze": ("cold", "shop", 1)}
LATE_FORBIDDEN = {"a freeze": ("frozen", "shop", 1), "a closure": ("shop", "closed", 1), "a limit": ("limited", "shop", 11),
                  "a cap": ("rich", "shop", 3000), "a block list": ("rich", "mule", 1)}


def read(client, method, field, only=None):
    """Returns a list of the reply. It is empty if the call fails, and `only` names the one status that may cause that."""
    try:
        return getattr(client.call(method), field)
    except grpc.RpcError as error:
        assert only in (None, error.code().name), error
        return []


class Bank(Daemon):
    starts_on_entry = False

    def set_up(self):
        self.balances, self.paid, self.forbidden, self.scheduled = Counter(), {}, {}, {}
        self.accounts, self.has_late_controls, self.probes = {}, False, 0
        self.unanswered = {}  # The valid probes that got no outcome, by key, each with its bookings.
        self.set_day(0)
        for name, text in FILES.items():
            (self.directory / name).write_text(text)

    def await_ready(self):
        """A restored copy is not chosen automatically."""
        ready = super().await_ready()
        self.environment.pop("INDOUBT_CONNECT", None)
        if (self.data / "restored").exists():
            self.environment["INDOUBT_CONNECT"] = ready["address"]
        return ready

    def set_day(self, day):
        """It takes effect at the daemon's next start."""
        self.environment |= fake_clock(OFFSET_S + 86400 * day)

    def attempt(self, *arguments):
        return self.run("--json", *arguments, codes=(0, 1, 2))

    def submit(self, key, payer, payee, amount, *options):
        return self.attempt("submit", "--key", key, "--from", payer, "--to", payee, "--amount", amount, "--wait", "applied", *options)

    def send(self, key, payer, payee, amount, payment_type=""):
        """Returns the outcome or the error. It uses gRPC, because starting indoubtctl would take most of a case's time."""
        payment = {"idempotency_key": key, "type": payment_type, "debtor": {"account": payer}, "creditor": {"account": payee},
                   "amount": {"minor": 100 * amount, "currency": "EUR"}}
        try:
            reply = self.client.call("Submit", wait=operator.WAIT_APPLIED, payment=payment)
        except grpc.RpcError as error:
            return error.details()
        return {events.OUTCOME_COMMIT: "committed", events.OUTCOME_ABORT: "aborted"}.get(reply.outcome, "undecided")

    def pay(self, key, *payment):
        eventually(lambda: equal(self.send(key, *payment), "committed"), retrying=[TRANSIENT, STALE_VIEW])

    def schedule(self, key):
        return self.submit(key, *self.scheduled[key], "--execution-date", TOMORROW)

    def book(self, payer, payee, amount):
        self.balances.update({payer: -amount, payee: amount})

    def expect(self, accounts, payments, schedule, forbidden):
        self.accounts |= accounts
        self.balances.update({name: opening for name, (_, opening) in accounts.items()})
        for payment in payments.values():
            self.book(*payment)
        self.paid |= payments
        self.scheduled |= schedule
        self.forbidden |= forbidden

    def expect_only_early_history(self):
        self.balances, self.paid, self.forbidden, self.scheduled, self.accounts, self.has_late_controls = Counter(), {}, {}, {}, {}, False
        self.expect(EARLY_ACCOUNTS, EARLY_PAYMENTS, EARLY_SCHEDULE, EARLY_FORBIDDEN)

    def carry_out(self, accounts, payments, schedule):
        for name, (node, opening) in accounts.items():
            self.ctl("account", "open", name, "--node", node, "--holder", name, "--balance", opening)
        for key, payment in payments.items():
            self.pay(key, *payment)
        for key in schedule:
            equal(self.schedule(key).exit_code, 0)

    def make_early_history(self):
        self.expect_only_early_history()
        self.carry_out(EARLY_ACCOUNTS, {}, EARLY_SCHEDULE)
        for command in EARLY_CONTROLS:
            self.ctl(*command)
        self.carry_out({}, EARLY_PAYMENTS, {})

    def make_late_history(self):
        """It ends with changes that no later payment shows."""
        self.expect(LATE_ACCOUNTS, LATE_PAYMENTS, LATE_SCHEDULE, LATE_FORBIDDEN)
        self.carry_out(LATE_ACCOUNTS, LATE_PAYMENTS, LATE_SCHEDULE)
        for command in LATE_SETTINGS + LATE_CONTROLS + [("scheduled", "cancel", "cancelled", *WHY)]:
            self.ctl(*command)
        self.has_late_controls = True

    def open_items(self):
        """The items that need an operator. Released versions have no review, and one item ends by itself when the history is complete."""
        if not read(self.client, "GetRecovery", "items", only="UNIMPLEMENTED"):
            return {}
        return {item["id"]: item for item in self.attempt("recovery", "show").json["items"] if item["id"] != "correction:unknown"}

    def probe(self, *payment, bookings=None):
        self.probes += 1
        key = f"probe-{self.probes}"
        if bookings:
            self.unanswered[key] = payment, bookings
        outcome = self.send(key, *payment)
        if outcome in ("committed", "aborted"):
            self.unanswered.pop(key, None)
        return outcome

    def check_controls(self, may_wait=True):
        """A valid payment may be refused while something waits. If it is paid, check_balances() shows where it went."""
        for control, payment in self.forbidden.items():
            outcome = self.probe(*payment)
            assert outcome != "committed", f"a payment has passed {control}"
            assert may_wait or outcome == "aborted", f"the payment that tests {control} was not even tried: {outcome}"
        if not self.has_late_controls:
            return
        for payment, bookings in (("shop", PHONE, 3), {"shop": -3, "owner": 3}), (("rich", "shop", 5, "gift"), {"rich": -5, "shop": 4}):
            outcome = self.probe(*payment, bookings=bookings)
            assert may_wait or outcome == "committed", f"the valid payment {payment} has failed: {outcome}"
            self.balances.update(bookings if outcome == "committed" else {})
        assert not read(self.connect(self.read_token("ben.token")), "GetInfo", "nodes", only="UNAUTHENTICATED"), "a removed user is admitted"
        both = {"early", "late"}
        eventually(lambda: {row.rule.name for row in read(self.client, "ListRules", "rules")} >= both or self.reports("rules.json"))
        eventually(lambda: {row.name for row in read(self.client, "ListSubscriptions", "subscriptions")} >= both or self.reports("subscriptions.json"))

    def reports(self, file):
        return file in self.open_items() or file in self.attempt("alerts").output

    def check_balances(self):
        def agree():
            posted = self.client.balances()
            return equal({name: posted.get((node, name)) for name, (node, _) in self.accounts.items()},
                         {name: 100 * self.balances[name] for name in self.accounts})
        eventually(agree, self.patience_s)
