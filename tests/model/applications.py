# SPDX-License-Identifier: GPL-3.0-or-later
"""Two applications and a user pay with colliding keys, over gRPC and HTTP.

The model is the ledger of ledger.py, in which each caller's keys have its name in front, and the roles from the manual's page on access control.
"""
import json
import random
import re
from collections import Counter
from dataclasses import dataclass, field, replace

from comparison import Comparison, expect
from ledger import CONTINUES, NO_FUNDS, Account, Request, Verdict
from sequence import decimal
from support.answers import new_request, over_grpc, over_http
from support.api import events, local_channel, operator
from support.failures import DECISION_PENDING, STALE_VIEW, UNAVAILABLE

COLLECT_LIMIT = 200_000_000
HELD_AMOUNT = 77_700  # The risk rules hold only this amount.
ADMINISTRATOR, OPERATOR, REASON = "Ottoline", "Barnabas", "Kumquat"
# Balances have more digits than any other number in a reply, apart from times. No payment takes money from POOR.
ACCOUNTS = [Account("ANN", "A", 7_341_862_959), Account("BOB", "B", 5_918_273_641), Account("EVE", "C", 6_172_839_457, "wallet"),
            Account("POOR", "C", 186_429_753), Account("TILL", "B", 4_826_159_377), Account("SAFE", "A", 3_791_358_243, "wallet"),
            Account("WAGES", "C", 8_264_917_533, "wallet")]
FIRST_TYPES = {"collect": ("transfer", "top-up", "card-authorise"), "pay": ("transfer", "withdraw")}
EVENT_TYPES = {f"indoubt.{name}.v1" for name in ("payment.committed", "payment.aborted", "payment.closed", "request.refused", "log.lost", "log.restored")}
# Loaded types with built-in names, whose legs take money from somebody whom the request does not name as the payer.
OVERRIDES = ("transfer debit payee amount; credit payer amount", "transfer debit payee.bank/outside amount; credit payee amount; check payer amount")
OUTCOMES = {
    "collect": f"committed, duplicate, key of another payment, {NO_FUNDS}, wrong type, foreign account, payer of an application, above the limit",
    "pay": "committed, duplicate, key of another payment, wrong type, foreign account, debits a foreign account",
    "user": "committed, duplicate, key of another payment",
    "follow-up": ", ".join(CONTINUES) + ", of a foreign payment, by an operator",
    "key": "paid by all three, with a prefix",
    "held": "release, reject",
    "forced": "commit of a commit, commit of an abort, rollback of a commit, rollback of an abort",
    "type": "overridden",
    "token": "rotated, adopted, fewer accounts",
    "restart": "after SIGTERM, after SIGKILL",
}


def holder_of(account):
    return f"Holder{account.lower()}planted"


@dataclass(eq=False)
class Caller:
    name: str
    role: str  # collect, pay or user
    secret: str  # in the reference and the metadata of its payments
    accounts: tuple = ()
    token: str = ""
    keys: set = field(default_factory=set)  # all that it has sent
    ended_keys: set = field(default_factory=set)  # rejected by a reviewer
    position: str = ""
    events: dict = field(default_factory=dict)  # by id


def plain(key):
    return key.partition(":")[2]


class ApplicationSequence(Comparison):
    def __init__(self, seed, make_service, patience_s):
        super().__init__(make_service, patience_s)
        self.service.options += ("--http", "127.0.0.1:0")
        self.service.environment["INDOUBT_ACTOR"] = OPERATOR
        self.random = random.Random(seed)
        self.steps_begun = self.names = 0
        self.applications = [Caller("velo-shop", "collect", "Marzipan", ("TILL", "SAFE")), Caller("wage-run", "pay", "Tamarind", ("TILL", "WAGES"))]
        self.user = Caller("Quillon", "user", "Saffron")
        self.callers = [*self.applications, self.user]
        self.past_balances = {account.name: set() for account in ACCOUNTS}
        self.channel = None

    def run(self, steps, wanted=()):
        weights = {self.pay: 8, self.pay_with_one_key: 1, self.break_role: 6, self.lack_funds: 1, self.repeat: 3, self.reuse_key: 3, self.follow_up: 7,
                   self.follow_foreign_payment: 1, self.return_as_operator: 1, self.use_prefix: 1, self.hold: 2, self.force_outcome: 4,
                   self.override_type: 1, self.change_application: 3, self.restart: 2}
        try:
            self.start()
            self.set_up()
            deck = []
            while self.steps_begun < (steps if all(self.seen[label] for label in wanted) else 2 * steps):
                if not deck:
                    deck = [step for step, weight in weights.items() for _ in range(weight)]
                    self.random.shuffle(deck)
                self.steps_begun += 1
                self.transcript.append(f"step {self.steps_begun}: {deck[-1].__name__}")
                deck.pop()()
                self.check_at_rest()
            for caller in self.applications:
                for key in sorted(set.union(*(each.keys for each in self.callers))):
                    self.check_payment(caller, key)
        finally:
            self.service.close()

    def start(self):
        self.channel = local_channel(self.service.start()["uri"])

    def do(self, *arguments):
        reply = self.run_command(*arguments)
        expect(f"exit code of {reply}", reply.exit_code, 0)
        return reply.json

    def with_new_token(self, caller, *arguments):
        self.names += 1
        self.do(*arguments, "--token-file", f"{self.names}.token")
        caller.token = self.service.read_token(f"{self.names}.token")

    def add(self, application, *options):
        role = ["--pay"] if application.role == "pay" else ["--collect", decimal(COLLECT_LIMIT) + "EUR", "--daily", "900000000EUR"]
        self.with_new_token(application, "application", "add", application.name, "--accounts", ",".join(application.accounts), *role,
                            "--rate", "1000", *options)

    def load(self, kind, text):
        (self.service.directory / "loaded.txt").write_text(text + "\n")
        self.do(kind, "load", "loaded.txt", "--reason", REASON)

    def set_up(self):
        for account in ACCOUNTS:
            self.model.accounts[account.name] = replace(account)
            self.do("account", "open", account.name, "--node", account.bank, "--kind", account.kind, "--balance", decimal(account.balance),
                    "--holder", holder_of(account.name))
        self.check_accounts()
        self.load("risk", f"rule {REASON.lower()} 60 amount>={decimal(HELD_AMOUNT)} amount<={decimal(HELD_AMOUNT)}")
        self.do("user", "add", ADMINISTRATOR, "--permissions", "administer", "--token-file", "administrator.token")
        self.with_new_token(self.user, "user", "add", self.user.name, "--permissions", "submit")
        for application in self.applications:
            self.add(application)

    # Calls. Every answer to an application is searched for what belongs to others.

    def call(self, caller, method, **fields):
        request = new_request(method, **fields)
        # The number of calls depends on timing, so the transport does not come from the seeded generator.
        if random.random() < 0.5:
            answer = over_grpc(self.channel, caller.token, method, request)
        else:
            answer = over_http(self.service.ready["http"], caller.token, method, request)
        if caller is not self.user:
            self.check_for_leaks(caller, answer.readable(), str(request))
        return answer

    def check_for_leaks(self, caller, text, request):
        """This raises an AssertionError and not a Failure, because a later answer cannot make up for a leak."""
        foreign = [name for name in self.past_balances if name not in caller.accounts]
        for name in self.past_balances:
            self.past_balances[name].add(str(self.model.accounts[name].balance))
        words = [ADMINISTRATOR, OPERATOR, REASON, "app~", *map(holder_of, foreign)]
        words += [word for other in self.callers if other.name != caller.name for word in (other.name, other.secret)]
        numbers = {re.sub("[,.]", "", number) for number in re.findall(r"\d[\d,.]*", text)}
        leaked = [word for word in words if word.lower() in text.lower() and word not in request]
        leaked += [f"the balance of {name}" for name in foreign if numbers & self.past_balances[name]]
        assert not leaked, f"{caller.name} has learnt {leaked} from: {text[:3000]}"

    def send(self, caller, request, follows=None):
        payment = {"idempotency_key": plain(request.key), "type": request.type, "refs": {"reference": caller.secret},
                   "metadata": {"note": caller.secret}, "follows": follows or (plain(request.of.key) if request.of else "")}
        payment |= {party: {"account": name} for party, name in (("debtor", request.payer), ("creditor", request.payee)) if name}
        payment |= {"amount": {"minor": request.amount, "currency": "EUR"}} if request.amount else {}
        caller.keys.add(plain(request.key))
        answer = self.call(caller, "Submit", payment=payment, wait="WAIT_APPLIED")
        self.transcript.append(f"    {caller.name} submits {payment}  # {answer.code} {' '.join(answer.readable().split())[:300]}")
        return answer

    def send_until_answered(self, caller, request, follows=None):
        def answered():
            answer = self.send(caller, request, follows)
            expect("the service is available", answer.code == "UNAVAILABLE", False)
            return answer

        return self.eventually(answered, retrying=UNAVAILABLE)

    # The model of the roles

    def objection(self, caller, request):
        """Why the caller's role forbids a new payment, or None."""
        if caller is self.user:
            return None
        if request.of:
            return None if request.type.startswith("card-") or request.of.payee in caller.accounts else "debits a foreign account"
        if request.type not in FIRST_TYPES[caller.role]:
            return "wrong type"
        if (request.payer if caller.role == "pay" else request.payee) not in caller.accounts:
            return "foreign account"
        if caller.role == "collect" and any(request.payer in each.accounts for each in self.applications):
            return "payer of an application"
        return "above the limit" if caller.role == "collect" and request.amount > COLLECT_LIMIT else None

    def paid_by(self, caller):
        return {plain(each.key): each for each in self.model.payments if each.key.startswith(caller.name + ":") and each.state == "committed"}

    def submit(self, caller, request):
        verdict = self.model.submit(request)
        objection = None if verdict.outcome == "duplicate" else self.objection(caller, request)
        if objection:
            verdict = Verdict(objection, accepted=False)
        answer = self.send_until_answered(caller, request)
        committed = answer.code == "OK" and answer.reply.outcome == events.OUTCOME_COMMIT
        expect(f"commit of {request.key} ({verdict.outcome})", committed, verdict.accepted)
        if committed:
            expect("duplicate", answer.reply.duplicate, verdict.outcome == "duplicate")
        elif objection:
            expect(f"status code ({objection})", answer.code, "PERMISSION_DENIED")
        elif verdict.outcome == NO_FUNDS:
            expect("refusal", answer.reply and events.Refusal.Name(answer.reply.refusal), "REFUSAL_INSUFFICIENT_FUNDS")
        elif verdict.outcome == "key of another payment":
            expect("the cause KEY_REUSED", "KEY_REUSED" in answer.error, True)
        verdict.apply()
        self.note(f"{caller.role}: {verdict.outcome}")
        for application in self.applications:
            self.check_payment(application, plain(request.key))
        return verdict

    # Comparisons

    def status_of(self, caller, key):
        answer = self.call(caller, "GetPayment", idempotency_key=key)
        return operator.PaymentStatus.Name(answer.reply.status).removeprefix("PAYMENT_STATUS_") if answer.reply else answer.code

    def check_payment(self, caller, key):
        def check_own():
            page = self.call(caller, "GetPayment", idempotency_key=key).reply
            shown = page and page.payment.payment
            expect(f"key and amount of {payment.key}", shown and (shown.idempotency_key, shown.amount.minor), (key, payment.amount))
            if payment.type == "card-authorise" and payment.left():
                expect(f"status of {payment.key}", self.status_of(caller, key), "AUTHORISED")
            elif payment.type in ("transfer", "top-up"):
                status = "REFUNDED" if not payment.left() else "PARTLY_REFUNDED" if payment.children else "PAID"
                expect(f"status of {payment.key}", self.status_of(caller, key), status)

        def check_missing():
            ask = lambda name: over_grpc(self.channel, caller.token, "GetPayment", new_request("GetPayment", idempotency_key=name))
            foreign, missing = ask(key), ask(unused := "x" * len(key))
            expect(f"answer to {caller.name} about {key}", (foreign.code, foreign.error), ("NOT_FOUND", missing.error.replace(unused, key)))

        if payment := self.paid_by(caller).get(key):
            self.eventually(check_own)
        elif key not in caller.keys:
            self.eventually(check_missing)
        else:
            self.eventually(lambda: expect(f"{caller.name}'s {key} is unpaid", self.status_of(caller, key) in ("FAILED", "REJECTED", "NOT_FOUND"), True))

    def check_events(self, caller):
        page = self.call(caller, "ListEvents", position=caller.position)
        expect("status code of ListEvents", page.code, "OK")
        caller.position = page.reply.position
        caller.events |= {event.id: json.loads(event.json) for event in page.reply.events}
        attempts, refused = {}, set()
        for event in sorted(caller.events.values(), key=lambda event: event["type"] == "indoubt.payment.closed.v1"):
            assert event["type"] in EVENT_TYPES and event["subject"] in caller.keys, f"{caller.name} has received {event}"
            data = event["data"]
            if event["type"] == "indoubt.request.refused.v1":
                refused.add(event["subject"])
            elif event["type"] == "indoubt.payment.committed.v1" or data.get("result") == "paid":
                attempts[data["xid"]] = event["subject"], int(data["amount"]["minor"])
            elif data.get("result") == "unpaid":
                attempts.pop(data["xid"], None)
        expect(f"payments in the events of {caller.name}", Counter(attempts.values()), Counter((key, each.amount) for key, each in self.paid_by(caller).items()))
        expect(f"refused requests in the events of {caller.name}", refused, caller.ended_keys)

    def check_own_accounts(self, caller):
        page = self.call(caller, "ListAccounts").reply
        expect(f"accounts of {caller.name}", page and {row.account: row.posted_minor for row in page.accounts},
               {name: self.model.accounts[name].balance for name in caller.accounts})

    def check_at_rest(self):
        self.check_accounts()
        for caller in self.applications:
            self.eventually(lambda: self.check_own_accounts(caller))
            self.eventually(lambda: self.check_events(caller))

    # Random choices

    def rarest(self, kind, cases):
        return min(self.random.sample(list(cases), len(cases)), key=lambda case: self.seen[f"{kind}: {case}"])

    def new_key(self):
        self.names += 1
        return f"order-{self.names}"

    def free_key(self, caller):
        """Mostly a key that only other callers have used."""
        others = sorted(key for each in self.callers for key in each.keys - caller.keys if "/" not in key)
        return f"{caller.name}:{self.random.choice(others) if others and self.random.random() < 0.8 else self.new_key()}"

    def draw(self, caller, key=None, types=None, objection=None):
        """A first payment between two banks to which the caller's role has exactly this objection."""
        accounts = [each for each in ACCOUNTS if each.name != "POOR"]
        while True:
            payer, payee = self.random.sample(accounts, 2)
            amount = COLLECT_LIMIT + 1 if objection == "above the limit" else self.random.randint(1000, 60_000)
            request = Request(self.random.choice(types or ("transfer", "top-up", "withdraw", "card-authorise", "deposit", "cash")), payer.name, payee.name, amount)
            request = replace(request, **{"deposit": {"payer": None}, "cash": {"payee": None}}.get(request.type, {}))
            if payer.bank != payee.bank and self.objection(caller, request) == objection and self.model.submit(request).accepted:
                return replace(request, key=f"{caller.name}:{key}" if key else self.free_key(caller))

    def some_payment(self, caller, *types):
        """A committed first payment of the caller, of which something is left."""
        fitting = [each for each in self.paid_by(caller).values() if not each.parent and each.left() > 1 and (not types or each.type in types)]
        return self.random.choice(fitting) if fitting else self.submit(caller, self.draw(caller, types=types)).payment

    def others_use(self, caller, key):
        for other in self.callers:
            if other is not caller and key not in other.keys:
                self.submit(other, self.draw(other, key))

    # Steps

    def pay(self):
        caller = self.random.choice(self.callers)
        self.submit(caller, self.draw(caller))

    def pay_with_one_key(self):
        self.others_use(None, self.new_key())
        self.note("key: paid by all three")

    def break_role(self):
        cases = {f"{caller.role}: {objection}": (caller, objection) for caller in self.applications
                 for objection in ("wrong type", "foreign account", *(("payer of an application", "above the limit") if caller.role == "collect" else ()))}
        caller, objection = cases[min(cases, key=self.seen.__getitem__)]
        self.submit(caller, self.draw(caller, objection=objection))

    def lack_funds(self):
        shop = self.applications[0]
        self.submit(shop, replace(self.draw(shop, types=("transfer", "card-authorise")), payer="POOR", amount=COLLECT_LIMIT))

    def rarest_caller(self, outcome):
        return min(self.callers, key=lambda caller: self.seen[f"{caller.role}: {outcome}"])

    def repeat(self):
        caller = self.rarest_caller("duplicate")
        self.some_payment(caller)
        self.submit(caller, self.random.choice([each for key, each in self.paid_by(caller).items() if "/" not in key]).request)

    def reuse_key(self):
        caller = self.rarest_caller("key of another payment")
        self.submit(caller, self.draw(caller, plain(self.some_payment(caller).key)))

    def continue_payment(self, caller, kind, payment):
        amount = None if kind == "card-release" else self.random.randint((payment.left_for(kind) + 1) // 2, payment.left_for(kind))
        verdict = self.submit(caller, Request(kind, amount=amount, key=self.free_key(caller), of=payment))
        if verdict.accepted and caller is not self.user:
            self.note(f"follow-up: {kind}")
        return verdict.payment

    def follow_up(self):
        shop, payouts = self.applications
        kind = self.rarest("follow-up", CONTINUES)
        for caller in (shop, payouts, self.user) if kind == "return" else (shop, self.user):
            payment = self.some_payment(caller, "transfer" if kind == "return" else "card-authorise")
            if kind == "refund":
                payment = self.continue_payment(caller, "card-capture", payment)
            made = self.continue_payment(caller, kind, payment)
            if kind == "refund":  # This would take back what the caller has paid.
                self.continue_payment(caller, "return", made)
        if kind == "return":
            outgoing = self.submit(payouts, replace(self.draw(payouts, types=["transfer"]), payee="ANN")).payment
            self.continue_payment(payouts, "return", outgoing)

    def expect_error(self, caller, request, follows=None):
        expect(f"{request.key} was accepted", self.send_until_answered(caller, request, follows).code == "OK", False)

    def follow_foreign_payment(self):
        """Each payment goes to an account of both applications, so only its key keeps them from returning it."""
        for owner in self.callers:
            key = self.new_key()
            self.submit(owner, Request("transfer", "WAGES" if owner.role == "pay" else "ANN", "TILL", 5000, key=f"{owner.name}:{key}"))
            for caller in self.applications:
                for follows in (key, f"app~{owner.name}/{key}", f"../{key}") if caller is not owner else ():
                    self.expect_error(caller, Request("return", amount=100, key=f"{caller.name}:{self.new_key()}"), follows)
        self.note("follow-up: of a foreign payment")

    def return_as_operator(self):
        caller = self.random.choice(self.applications)
        payment = self.some_payment(caller, "transfer")
        name = f"app~{caller.name}/{plain(payment.key)}"
        key = self.do("submit", "--type", "return", "--of", name, "--amount", "0.01", "--wait", "applied")["idempotency_key"]
        expect("the return has a key of the application", key.startswith(name + "/"), True)
        caller.keys.add(key := key.partition("/")[2])
        self.model.submit(Request("return", amount=1, key=f"{caller.name}:{key}", of=payment)).apply()
        self.note("follow-up: by an operator")

    def use_prefix(self):
        for caller in self.callers:
            for application in self.applications:
                self.expect_error(caller, self.draw(caller, key := f"app~{application.name}/{self.new_key()}"))
                caller.keys.remove(key)
        self.note("key: with a prefix")

    def hold(self):
        caller, decision = self.random.choice(self.applications), self.rarest("held", ("release", "reject"))
        request = replace(self.draw(caller, key := self.new_key(), ["transfer"]), amount=HELD_AMOUNT)
        for _ in range(2):
            answer = self.send_until_answered(caller, request)
            expect("status of the reply", answer.reply and answer.reply.status, operator.PAYMENT_STATUS_HELD)
        self.eventually(lambda: expect("status", self.status_of(caller, key), "HELD"))
        for other in self.callers:
            if other is not caller:
                self.model.submit(same_key := self.draw(other, key)).apply()
                expect("outcome", self.send_until_answered(other, same_key).reply.outcome, events.OUTCOME_COMMIT)
        self.do("review", decision, f"app~{caller.name}/{key}", "--reason", REASON)
        if decision == "release":
            self.model.submit(request).apply()
        else:
            caller.ended_keys.add(key)
        self.check_payment(caller, key)
        self.note(f"held: {decision}")

    def force_outcome(self):
        """The coordinator crashes around its decision, an operator forces one branch, and the case is closed as it was decided."""
        caller, case = self.random.choice(self.applications), self.rarest("forced", OUTCOMES["forced"].split(", "))
        forced, *_, decided = case.split()
        request = self.draw(caller, key := self.new_key(), ["transfer"])
        self.do("fault", "add", "crash", "after" if decided == "commit" else "before", "force", "COMMIT", "at", "T")
        answer = self.send(caller, request)
        expect("an outcome", bool(answer.reply and answer.reply.outcome), False)
        self.eventually(lambda: expect("branches in doubt", sum(node["in_doubt"] for node in self.query("node", "list")["nodes"]), 2))
        xid = self.query("tx", "list", "--filter", "is:open")["transactions"][0]["xid"]
        bank = self.model.accounts[self.random.choice((request.payer, request.payee))].bank
        self.do("tx", "resolve", xid, f"--{forced}", *["--attempt-only"] * (forced == "rollback"), "--branch", bank, "--reason", REASON)
        self.eventually(lambda: expect("the status is open", self.status_of(caller, key) in ("STUCK", "FORCED", "DAMAGED"), True))
        self.do("node", "restart", "T")
        if (forced == "commit") != (decided == "commit"):
            self.eventually(lambda: expect("status", self.status_of(caller, key), "DAMAGED"))
            self.eventually(lambda: expect("the reason", "FORCED_OUTCOME_PENDING" in self.send(caller, request).error, True), retrying=UNAVAILABLE)
        result = "paid" if decided == "commit" else "unpaid"
        self.eventually(lambda: self.do("tx", "close", xid, "--as", result, "--reason", REASON), retrying=[DECISION_PENDING, STALE_VIEW])
        if decided == "commit":
            self.model.submit(request).apply()
        self.others_use(caller, key)
        self.submit(caller, request)
        self.note(f"forced: {case}")

    def override_type(self):
        """The name of a type does not say whom it debits."""
        for line in OVERRIDES:
            self.load("type", line)
            shop, payouts = self.applications
            for caller, payer, payee in (shop, "ANN", "TILL"), (payouts, "TILL", "ANN"):
                request = Request("transfer", payer, payee, 1234, key=self.free_key(caller))
                expect(f"status code with `{line}`", self.send_until_answered(caller, request).code, "PERMISSION_DENIED")
        self.load("type", "transfer debit payer amount; credit payee amount")
        self.note("type: overridden")

    def change_application(self):
        caller, case = self.random.choice(self.applications), self.rarest("token", OUTCOMES["token"].split(", "))
        old, own = replace(caller), caller.accounts[1]
        payer, payee = (own, "ANN") if caller.role == "pay" else ("BOB", own)
        self.submit(caller, request := Request("transfer", payer, payee, 4321, key=self.free_key(caller)))
        if case == "rotated":
            self.with_new_token(caller, "application", "rotate-token", caller.name)
        elif case == "adopted":
            self.do("application", "remove", caller.name)
            refused = self.run_command("application", "add", caller.name, "--accounts", own, "--pay", "--token-file", "unused.token")
            expect("the keys were adopted without --adopt", refused.exit_code == 0, False)
            self.add(caller, "--adopt")
        else:
            self.do("application", "set", caller.name, "--accounts", caller.accounts[0])
            caller.accounts = caller.accounts[:1]
            self.submit(caller, replace(request, key=self.free_key(caller)))
            self.check_own_accounts(caller)
        self.submit(caller, request)
        if case == "fewer accounts":
            caller.accounts = old.accounts
            self.do("application", "set", caller.name, "--accounts", ",".join(caller.accounts))
        else:
            expect("the answer to the old token", self.call(old, "ListAccounts").code, "UNAUTHENTICATED")
        self.note(f"token: {case}")

    def restart(self):
        case = self.rarest("restart", OUTCOMES["restart"].split(", "))
        self.service.stop(kill="SIGKILL" in case)
        self.channel.close()
        self.start()
        self.eventually(lambda: expect("branches in doubt", sum(node["in_doubt"] for node in self.query("node", "list")["nodes"]), 0))
        self.repeat()
        self.note(f"restart: {case}")
