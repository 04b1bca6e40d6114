# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of a sequence with controls. Rules, block lists and stored payments outlast their step, so the steps combine.

The customers have ample funds, so the order of the payments of one day does not matter. Funds run out only where a step intends it.
"""
from contextlib import contextmanager
from dataclasses import replace
from itertools import product

from comparison import BANKS, expect
from controls.commands import Commands, actual_result
from controls.coverage import OUTCOMES
from controls.model import BLOCKED, StandingOrder, kind_of
from controls.rules import REJECT, REVIEW, WINDOW_HOURS, Amount, PassThrough, Rule, Sum
from controls.spellings import BICS, EXTERNAL, EXTERNAL_IBAN, FEES, IBANS, MARA, SHOP, number_of
from ledger import CONTINUES, Account, Request
from sequence import options

AMPLE = 100_000_000
C, D, E = (BICS[bank] for bank in "CDE")
CUSTOMERS = {"ACC-1": "A", "shop-7": "B", f"880042@{C}": "C", "5501@CHASUS33": "A", "5501@BOFAUS3N": "A", f"alice@{D}": "D", f"alice@{E}": "E",
             f"Bob.Roth@{D}": "D", f"bobroth@{D}": "D", f"880042@{E}": "E", f"{EXTERNAL_IBAN}@{D}": "D"}
IBAN_LIKE = {f"de12a3f0-7425-40de-944b-e07fc1f90ae7@{D}": "D", f"ab12cd@{E}": "E"}
NAMESAKES = {
    "two external banks": (f"alice@{D}", f"alice@{E}"),
    "a ledger and an external bank": (f"880042@{C}", f"880042@{E}"),
    "two banks in one ledger": ("5501@CHASUS33", "5501@BOFAUS3N"),
    "case and punctuation": (f"Bob.Roth@{D}", f"bobroth@{D}"),
}
WAYS = ("in a file", "from several clients", "while no bank votes")


def review_arguments(verb, payment):
    return ["--token-file", "ben.token", "review", verb, payment.key, "--reason", "test"]


class ControlSequence(Commands):
    def weights(self):
        steps = [
            (self.pay, 6),
            (self.follow_up, 3),
            (self.repeat_key, 2),
            (self.change_rules, 3),
            (self.change_block_lists, 5),
            (self.review, 4),
            (self.cancel, 1),
            (self.import_new_file, 3),
            (self.follow_up_after_block, 5),
            (self.compensate_blocked_account, 2),
            (self.open_loan, 3),
            (self.miss_instalment, 1),
            (self.overpay_loan, 2),
            (self.pay_demo, 1),
            (self.pass_days, 1),
            (self.restart, 1),
            (self.mix_clients, 2),
            (self.block_stored_payment, 5),
            (self.pay_namesakes, 2 * ("namesakes" in self.features)),
            (self.pay_iban_without_bank, "iban-without-bank" in self.features),
            (self.search, 2 * ("filters" in self.features)),
            (self.split_payment, 2 * ("pass-through" in self.features) + 4 * ("sums" in self.features)),
        ]
        return dict(steps)

    def set_up(self):
        demo = [Account(MARA, "A", 248000), Account(SHOP, "B", 31075), Account(FEES, "C")]
        others = [Account("LU449990000000471300", "B", 1250000, currency="JPY"), Account("NL52KSTL0000471400", "C", 812450, currency="KWD")]
        for account in demo + others:
            self.add_account(account, exists=True)
        self.pool = demo[:2]
        for account in self.pool:
            self.change(account, floor=-AMPLE)
        for name, bank in (CUSTOMERS | (IBAN_LIKE if "iban-like-names" in self.features else {})).items():
            aliases = () if bank in EXTERNAL else (self.new_name("mail:user") + "@example.org",)
            self.pool.append(self.add_account(Account(name, bank, AMPLE, "external" if bank in EXTERNAL else "current", aliases=aliases)))
        self.do("user", "add", "ben", "--permissions", "approve", "--token-file", "ben.token")
        self.change_rules()

    def restart(self):
        self.service.stop(kill=True)
        self.service.start()
        self.wait_for_recovery()

    def wait_for_recovery(self):
        super().wait_for_recovery()
        self.wait_for_history()

    # Choices

    def case(self, kind, names):
        """Chooses the rarest case, beginning with those that a run must cover."""
        required = [name for name in names if name in OUTCOMES.get(kind, "").split(", ") and not self.seen[f"{kind}: {name}"]]
        label = self.rarest([f"{kind}: {name}" for name in required[:1] or names])
        self.note(label)
        return label.removeprefix(f"{kind}: ")

    def parties(self, count, ledger=False, unblocked=False):
        accounts = [each for each in self.pool if not (ledger and each.bank in EXTERNAL) and not (unblocked and self.model.file.blocks([each.name]))]
        return self.random.sample(accounts, count)

    def transfer(self, payer, payee, **more):
        return Request(**{"payer": payer.name, "payee": payee.name, "amount": self.random.randint(400, 9000)} | more)

    def standing_order(self, request, days_ahead):
        terms = {"day": self.model.today + days_ahead, "every": self.pick(("day", "day", "week", "month")), "count": self.random.randint(2, 4)}
        return StandingOrder(**vars(request) | terms)

    def draw_request(self, types):
        """For forced outcomes, which only the built-in ledger can compensate."""
        return self.transfer(*self.parties(2, ledger=True))

    def draw_transfer(self, accounts):
        payer, payee, third = self.random.sample(accounts, 3)
        return self.transfer(payer, payee, **self.pick(({}, {"type": "transfer"}, {"fee": self.random.randint(1, 199), "fee_account": third.name})))

    def submit(self, request):
        return self.execute(self.submit_command(request)).payment

    # Rules and block lists

    @contextmanager
    def rules(self, *rules):
        before = self.model.file.rules
        self.load(rules=rules)
        yield
        self.load(rules=before)

    def change_rules(self):
        def term():
            terms = [Amount(self.random.randint(5000, 9000)), self.named(self.pick(self.pool), self.pick(("payer", "payee", "account")))]
            if "sums" in self.features:
                terms.append(Sum(self.pick(("payer", "payee")), self.pick(WINDOW_HOURS), self.random.randint(6000, 30000)))
            if "pass-through" in self.features:
                terms.append(PassThrough(self.random.randint(50, 200)))
            return self.pick(terms)

        def rule():
            return Rule(self.new_name("rule"), self.pick((25, 49, 50, 50, 100)), tuple(term() for _ in range(self.pick((1, 1, 2)))), self.chance(0.15))

        self.load(rules=tuple(rule() for _ in range(self.random.randint(2, 5))))

    def block(self, account, entry=None):
        """Lists the account, and keeps one earlier entry. Payments that would exercise a feature that is left out are cancelled."""
        entry = entry or self.named(account)
        for payment in self.model.in_state("held", "scheduled"):
            feature = "block-held" if payment.state == "held" else "block-standing-order" if kind_of(payment) == "standing order" else "block-scheduled"
            if feature not in self.features and payment.type != "instalment" and any(entry.covers(leg.account) for leg in payment.legs):
                self.cancel(payment)
        self.load(blocked=(*self.model.file.blocked[-1:], entry), watched=(self.named(self.pick(self.pool)),))

    def change_block_lists(self):
        """Blocks an account, and tries it and its namesakes."""
        entries = {}
        for account in self.parties(8, unblocked=True) * 4:
            entry = self.named(account)
            kind = "IBAN" if number_of(account.name) in IBANS else f"{account.kind} account by {entry.spelling.kind}"
            entries[kind] = account, entry
        blocked, entry = entries[self.case("listed", entries)]
        self.block(blocked, entry)
        for account in [blocked, *(self.model.accounts[name] for pair in NAMESAKES.values() if blocked.name in pair for name in pair)]:
            others = [each for each in self.parties(3, unblocked=True) if each is not account]
            self.submit(self.pick((self.transfer(others[0], account), self.draw_transfer([account, *others[:2]]))))

    # Payments

    def draw_payment(self):
        request = self.draw_transfer(self.pool)
        card = self.transfer(*self.parties(2, ledger=True), type="card-authorise")
        later = replace(request, day=self.model.today + self.random.randint(1, 3))
        return self.submit_command(self.pick((request, request, card, later, self.standing_order(request, self.pick((0, 1))))))

    def pay(self):
        self.execute_rarest(self.draw_payment)
        self.run_due()

    def pay_demo(self):
        if "demo-loan" in self.features and not self.seen["case: demo payment with a loan"]:
            self.load(blocked=())
            self.lend(self.model.accounts[MARA])
            self.note("case: demo payment with a loan")
        command = self.submit_command(Request(None, MARA, SHOP, 12000, fee=60, fee_account=FEES))
        arguments = ["submit", "--demo", *options(key=command.request.key, reference=command.reference, wait="applied")]
        self.execute(replace(command, arguments=arguments, cases=()))

    def repeat_key(self):
        """A retry gets its first answer, whatever the spelling and the rules are now."""
        commands = [each for each in self.submitted[-10:] if not each.request.of and each.request.day is None and "--demo" not in each.arguments]
        today = self.model.in_state("held") + self.model.committed_today()
        if earlier := self.pick(each for each in commands if each.verdict.payment in today):
            self.execute(self.submit_command(earlier.request, "repeated payment", reference=earlier.reference))

    def follow_up_command(self, follow_up, payment, amount=None, **more):
        return self.submit_command(Request(follow_up, amount=amount, of=payment, **more), "follow-up", payment.xid)

    def follow_up(self):
        def draw():
            kind = self.pick(CONTINUES)
            among_customers = (each for each in self.model.payments if {each.payer, each.payee} <= {account.name for account in self.pool})
            if payment := self.pick(each for each in among_customers if each.xid and each.left_for(kind)):
                command = self.follow_up_command(kind, payment, None if kind == "card-release" else self.random.randint(1, payment.left_for(kind)))
                return command if command.verdict.outcome != BLOCKED or "block-follow-up" in self.features else None
            return None

        self.execute_rarest(draw)

    def follow_up_after_block(self):
        kind = self.case("follow-up to a blocked account", CONTINUES if "block-follow-up" in self.features else ("card-release", "return"))
        payer, payee = self.parties(2, ledger=kind != "return", unblocked=True)
        with self.rules():
            payment = self.submit(self.transfer(payer, payee, type=None if kind == "return" else "card-authorise"))
        if kind == "refund":
            payment = self.continue_payment("card-capture", payment)
        self.block(payee if kind.startswith("card-capture") else payer)
        self.continue_payment(kind, payment)

    def compensate_blocked_account(self):
        with self.rules():
            self.force_outcome()
        if self.model.payments[-1].state == "aborted":
            self.restart()  # Otherwise the rules could count it as in flight for another second.
        for payment in self.model.payments:
            for bank, legs in list(payment.owed.items()):
                self.block(self.model.accounts[legs[0].account])
                self.do("tx", "compensate", payment.xid, "--reason", "test")
                self.model.compensate(payment, bank).apply()
                self.note("despite a block: compensation")

    def search(self):
        """A filter with a bank finds the payments of that account, and not those of its namesakes."""

        def check():
            found = {row["xid"] for row in self.query("tx", "list", "--limit", "10000", "--filter", str(term))["transactions"]}
            expect(f"payments with {term}", [each.key for each in known if each.xid in found], [each.key for each in known if term.matches(each, None)])

        known = [each for each in self.model.in_state("committed") if each.xid and not each.parent]
        for account in self.parties(4):
            term = replace(self.named(account), spelling=self.spell(account.name))
            if term.spelling.kind != "alias" and (term.spelling.bic or "IBAN" in term.spelling.kind):
                self.eventually(check)
                self.note("case: filter by account")

    # Files

    def import_new_file(self):
        accounts = self.parties(4)
        days = (None, None, None, self.model.today + 1)
        rows = [(self.new_name("ROW"), self.transfer(*self.random.sample(accounts, 2), day=self.pick(days))) for _ in range(8)]
        verdicts = self.compare_results("import", [request for _, request in rows], self.import_rows(rows))
        self.import_again([row for row, verdict in zip(rows, verdicts) if verdict.accepted])

    def import_again(self, rows):
        if rows and "respelled-rows" in self.features:
            self.check_accounts()
            results = self.import_rows(self.random.sample(rows, len(rows)))
            expect("results of the same rows in other spellings", list(map(actual_result, results)), ["duplicate"] * len(rows))
            self.note("import: again in other spellings")

    def pay_namesakes(self):
        """Equal rows to two accounts with similar names are two payments, in one file or in two."""
        names = NAMESAKES[self.case("namesakes", NAMESAKES)]
        payer = next(each for each in self.parties(3, unblocked=True) if each.name not in names)
        self.load(blocked=tuple(entry for entry in self.model.file.blocked if not any(map(entry.covers, names))))
        # In two files, rows that differ only in case or punctuation are suspected duplicates.
        for together, bic_column in product([True] if names == NAMESAKES["case and punctuation"] else [False, True], (0, 1)):
            id, request = self.new_name("ROW"), self.transfer(payer, payer)
            rows = [(id, replace(request, payee=name)) for name in self.random.sample(names, 2)]
            options = [] if together else ["--allow-duplicates"]  # The same ID for another account may be a correction.
            for file in [rows] if together else [rows[:1], rows[1:]]:
                self.compare_results("import", [request for _, request in file], self.import_rows(file, *options, bic_column=bic_column))

    def pay_iban_without_bank(self):
        """The service cannot know where an external IBAN is. It must ask for the bank, and not offer to open the account elsewhere."""
        name = self.new_name("file") + ".csv"
        self.write_file(name, ["debtor_account,creditor_account,amount,currency", f"ACC-1,{EXTERNAL_IBAN},1.00,EUR"])
        for more in ["--open-accounts", "0"], []:
            (result,) = self.run_command("import", name, *more).json["results"]
            self.check_accounts()
            expect("result of a row without a bank", (result["outcome"], result["code"]), ("rejected", "AC01"))
            expect(f"whether '{result['reason']}' offers --open-accounts", "--open-accounts" in result["reason"], False)
        self.note("import: external IBAN without a bank")

    # Concurrent payments

    def mix_clients(self):
        """Payments of all kinds, a file and releases arrive together. Without rules on history, their order does not matter."""
        with self.rules(*(rule for rule in self.model.file.rules if not rule.uses_history())):
            commands, held = [self.draw_payment() for _ in range(5)], self.model.in_state("held")[:2]
            rows = [(self.new_name("ROW"), self.transfer(*self.parties(2))) for _ in range(5)]
            others = [each.arguments for each in commands] + [review_arguments("release", each) for each in held]
            imported, *replies = self.service.run_together([["import", self.write_rows(rows)], *others])
            for command, reply in zip(commands, replies):
                self.compare(command, reply)
            self.compare_results("import", [request for _, request in rows], imported.json["results"])
            for payment in held:
                self.model.review("release", payment)
            self.run_due()
        self.note("case: mixed clients")

    def pay_at_once(self, kind, request, count):
        """Submits equal payments in different spellings. Any order of them has the same results."""
        way = self.case(kind, WAYS)
        if way == "in a file":
            results = self.import_rows([(self.new_name("ROW"), request) for _ in range(count)])
        else:
            commands = [self.submit_command(request).arguments for _ in range(count)]
            results = self.submit_without_votes(commands) if way == "while no bank votes" else [each.json for each in self.service.run_together(commands)]
        self.compare_results(kind, [request] * count, results, ordered=False)

    def submit_without_votes(self, commands):
        """Every payment is admitted before the first one is prepared."""

        def outcome(xid):
            state = self.query("tx", "show", xid)["state"]
            expect(f"whether {xid} has finished", state in ("committed", "aborted"), True)
            return state

        self.do("fault", "add", "hold PREPARE always")
        replies = self.service.run_together([["none" if word == "applied" else word for word in command] for command in commands])
        self.do("fault", "clear")
        return [each.json | ({"outcome": self.eventually(lambda: outcome(each.json["xid"]))} if each.json.get("xid") else {}) for each in replies]

    def split_payment(self):
        """A rule allows only some of the concurrent parts of an amount. Aborted payments and held ones must not count."""
        fields = [f"{side} {window}" for side in ("payer", "payee") for window in WINDOW_HOURS if "sums" in self.features]
        through = "pass-through" in self.features and (not fields or self.case("limit", ("pass-through", "sum", "another sum")) == "pass-through")
        payer, payee, third = self.parties(3, unblocked=True)
        request, allowed = self.transfer(payer, payee), self.random.randint(2, 4)
        with self.rules(Rule("shadow", 1, (Amount(1),), shadow=True)):
            self.submit(self.transfer(third, payer))
            self.submit(replace(request, amount=3 * AMPLE))
            if through:
                sent, received = (self.model.moved(side, payer.name, "24h") for side in ("payer", "payee"))
                term = PassThrough(100 * (sent + allowed * request.amount) // received + self.pick((0, 1)))
            else:
                side, window = self.case("sum", fields).split()
                term = Sum(side, window, self.model.fullest_window(None, side, getattr(request, side), window) + allowed * request.amount - self.pick((0, 1)))
            self.check_accounts()
            self.load(rules=(Rule("limit", self.pick((REVIEW, REJECT)), (term,)),))
            self.pay_at_once("pass-through at once" if through else "sum at once", request, allowed + 2)
            self.submit(replace(request, amount=1))

    # Reviews and stored payments

    def decide(self, verb, payments):
        """Several reviewers decide at once, and two of them decide the first payment."""
        self.service.run_together([review_arguments(verb, each) for each in payments + payments[:1]])
        for payment in payments:
            self.model.review(verb, payment)
        self.run_due()

    def review(self):
        self.check_reviews()
        if held := self.model.in_state("held"):
            self.decide(self.case("review", ("release", "reject")), self.random.sample(held, min(3, len(held))))

    def cancel(self, payment=None):
        if payment := payment or self.pick(each for each in self.model.in_state("held", "scheduled") if each.type != "instalment"):
            self.do("scheduled", "cancel", payment.key.partition("/from-")[0], "--reason", "test")
            payment.state = "cancelled"
            self.check_schedule()

    def block_stored_payment(self):
        """Blocks an account after its payment was accepted. A standing order goes on once the account is removed from the list."""
        kind = self.case("blocked later", ("held", "scheduled", "standing order", "held standing order", "payout"))
        request = self.draw_transfer(self.parties(3, unblocked=True))
        if kind == "payout":
            payment = self.lend(self.borrower(unblocked=True), days_ahead=1).payments[0]
        else:
            if kind.endswith("order"):
                request = replace(self.standing_order(request, 0), every="day", count=3)
            with self.rules(*[Rule("all", REVIEW, (Amount(1),))] * kind.startswith("held")):
                payment = self.submit(replace(request, day=self.model.today + 1) if kind == "scheduled" else request)
            self.run_due()
        self.block(self.model.accounts[self.pick(leg.account for leg in payment.legs if "/" not in leg.account)])
        if payment.state == "held":
            self.decide("release", [payment])
        elif not kind.startswith("held"):
            self.pass_days(1)
        if kind.endswith("order"):
            self.load(blocked=())
            self.pass_days(1)

    def pass_days(self, days=None):
        self.check_accounts()
        self.model.pass_days(days or self.pick((1, 1, 2, 6, 7)))
        self.transcript.append(f"    # the daemon starts again on {self.service.date(self.model.today)}")
        self.service.set_day(self.model.today)
        self.restart()
        self.run_due()
        self.check_loans()

    # Loans

    def borrower(self, unblocked):
        accounts = self.parties(3, ledger=True, unblocked=unblocked)
        return next(each for each in accounts if each.name not in (MARA, SHOP) or "demo-loan" in self.features)

    def lend(self, borrower, days_ahead=0):
        name, principal, percent = self.new_name("LOAN"), self.random.randint(10000, 90000), self.pick(("0", "4.25", "19.9"))
        months, day = self.random.randint(1, 3), self.model.today + days_ahead
        terms = options(account=str(self.spell(borrower.name)), amount=principal, rate=percent, months=str(months), execution_date=self.service.date(day))
        loan = self.model.open_loan(name, borrower, principal, percent, months, day)
        expect(f"exit code of the loan to {borrower.name}", self.run_command("loan", "open", name, *terms).exit_code, 0 if loan else 1)
        self.note(f"loan: {'opened' if loan else BLOCKED}")
        self.run_due()
        return loan

    def open_loan(self):
        borrower = self.borrower(unblocked=False)
        if not self.seen["loan: blocked"] or self.chance(0.2):
            self.block(borrower)
        if loan := self.lend(borrower, self.pick((0, 0, 2))):
            self.submit(self.transfer(borrower, loan.account))

    def miss_instalment(self):
        """One borrower has spent the loan and pays late. Another is blocked, which does not stop the collection."""
        poor = self.add_account(Account(self.new_name("POOR"), self.pick(BANKS)))
        loan, other = self.lend(poor), self.lend(self.borrower(unblocked=True))
        with self.rules():
            self.spend_everything(poor)
        if "loan-status" in self.features:
            self.change(poor, day_limit=1)
        self.block(other.borrower)
        self.pass_days(self.model.stored[loan.waiting()] - self.model.today + 1)
        with self.rules():
            self.deposit(poor, 2 * loan.payments[0].amount)
        self.run_due()
        self.check_loans()

    def overpay_loan(self):
        """Repays a loan early with too much, and takes the overpayment back in concurrent parts."""
        running = (each for each in self.model.loans if each.waiting() and each.account.balance < 0)
        loan = self.pick(running) or self.lend(self.borrower(unblocked=True))
        payer, payee = self.parties(2, unblocked=True)
        request, parts = self.transfer(loan.account, payee), self.random.randint(1, 2)
        self.cancel(loan.waiting())
        self.check_loans()
        with self.rules():
            self.submit(self.transfer(payer, loan.account, amount=parts * request.amount - loan.account.balance))
            self.check_accounts()
            self.check_loans()
            self.pay_at_once("overpayment at once", request, parts + 4 * ("loan-limit" in self.features))
