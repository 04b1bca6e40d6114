# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of steps, and a seeded random sequence of them."""
import random
import time
from dataclasses import dataclass, replace

from comparison import BANKS, Command, Comparison, expect
from ledger import CAPTURES, CONTINUES, NO_FUNDS, Account, Payment, Request, Verdict
from service import Failure

CANDIDATES = 12  # commands that are drawn for one step, of which the one with the rarest outcome is run
CARD_NUMBER = "card:4111111111111111"


@dataclass
class Row:
    id: str
    request: Request
    payment: Payment | None = None


@dataclass
class File:
    name: str
    rows: list
    accounts: list  # that its names stood for at the first import
    day: int


def decimal(minor):
    return f"{'-' * (minor < 0)}{abs(minor) // 100}.{abs(minor) % 100:02}"


def options(**values):
    """Command-line options for the values that are not None. Integers are amounts."""
    given = {name.rstrip("_").replace("_", "-"): value for name, value in values.items() if value is not None}
    return [word for name, value in given.items() for word in (f"--{name}", decimal(value) if isinstance(value, int) else value)]


def limit_options(floor=None, ceiling=None, day_limit=None):
    """Command-line options for the limits of the model's accounts."""
    return options(min_balance=floor, max_balance="none" if ceiling == 0 else ceiling, daily_limit="none" if day_limit == 0 else day_limit)


class Sequence(Comparison):
    def __init__(self, seed, make_service, patience_s):
        super().__init__(make_service, patience_s)
        self.random = random.Random(seed)
        self.steps_begun = 0
        self.names = 0
        self.files = []
        self.banks = BANKS  # those at which new accounts are drawn
        self.focus = None  # an account that is drawn more often than the others

    def weights(self):
        return {
            self.open_account: 3,
            self.change_account: 7,
            self.close_account: 5,
            self.pay: 15,
            self.pay_up_to_limit: 3,
            self.use_restricted_account: 3,
            self.follow_up: 18,
            self.follow_up_under_restriction: 5,
            self.refund_again: 1,
            self.follow_ups_at_once: 1,
            self.repeat_key: 8,
            self.let_authorisation_expire: 1,
            self.import_new_file: 2,
            self.import_file_again: 3,
            self.import_unsupported_file: 1,
            self.schedule: 3,
            self.cancel: 2,
            self.pass_days: 3,
            self.force_outcome: 3,
            self.compensate: 3,
            self.restart: 2,
        }

    def run(self, steps, wanted=()):
        """Runs so many steps, and up to twice as many while one of the wanted outcomes has not been seen."""
        try:
            self.service.start()
            self.set_up()
            # Each round is a shuffled deck of steps, so that no kind is left out by chance.
            deck = []
            while self.steps_begun < (steps if all(self.seen[label] for label in wanted) else 2 * steps):
                if not deck:
                    deck = [step for step, weight in self.weights().items() for _ in range(weight)]
                    self.random.shuffle(deck)
                step = deck.pop()
                self.before_step(steps)
                self.steps_begun += 1
                self.transcript.append(f"step {self.steps_begun}, day {self.model.today}: {step.__name__.replace('_', ' ')}")
                step()
                self.check_accounts()
            self.check_at_end()
            self.service.stop(kill=False)
        finally:
            self.service.close()

    def before_step(self, steps):
        pass

    def check_at_end(self):
        self.check_schedule()
        self.check_books()

    def execute_rarest(self, draw):
        """Draws several commands and runs the one whose outcome has been seen least, or at times just an accepted one."""
        commands = [command for _ in range(CANDIDATES) if (command := draw())]
        if self.chance(0.25):
            commands = [command for command in commands if command.verdict.accepted][:1] or commands
        if commands:
            return self.execute(min(commands, key=lambda command: min(self.seen[label] for label in command.labels())))
        return None

    # Random choices. They depend on the seed and the model only, never on what the service answers.

    def chance(self, probability):
        return self.random.random() < probability

    def pick(self, choices):
        choices = list(choices)
        return self.random.choice(choices) if choices else None

    def rarest(self, labels):
        return min(self.random.sample(list(labels), len(labels)), key=lambda label: self.seen[label])

    def new_name(self, prefix):
        self.names += 1
        return f"{prefix}-{self.names}"

    def new_key(self):
        """Some keys begin with an earlier key, as ORD-12 does with ORD-1."""
        earlier = self.pick(command.request.key for command in self.submitted[-20:] if "/" not in command.request.key)
        return self.new_name(earlier if earlier and len(earlier) < 20 and self.chance(0.3) else "KEY")

    def customers(self, *states):
        return [each for each in self.model.accounts.values() if not each.own and (not states or each.state in states)]

    def customer(self, *besides):
        if self.focus and self.focus not in besides and self.chance(0.5):
            return self.focus
        usual = [each for each in self.customers("open") if each.currency == "EUR" and each not in besides]
        return self.pick(usual if usual and self.chance(0.8) else [each for each in self.customers() if each not in besides])

    def name_of(self, account):
        return self.pick(account.aliases) if account.aliases and self.chance(0.5) else account.name

    def name_of_payment(self, payment):
        return self.pick(name for name in (payment.xid, payment.key, payment.reference) if name)

    def amount(self, payer, payee):
        """Either a small amount, or one at a limit or just beyond it."""
        limits = [payer.balance - payer.floor, payer.day_limit - payer.spent, payee.ceiling - payee.balance]
        limit = self.pick(each for each in limits if each > 0)
        return limit + self.pick((0, 1)) if limit and self.chance(0.35) else self.random.randint(1, 6000)

    # Accounts

    def open_command(self, account):
        settings = limit_options(floor=account.floor or None, ceiling=account.ceiling or None, day_limit=account.day_limit or None)
        arguments = options(at=account.bank, kind=account.kind, currency=account.currency, balance=account.balance, holder="Noor Haddad")
        aliases = [word for alias in account.aliases for word in ("--alias", alias)]
        return Command("open", ["account", "open", account.name, *arguments, *settings, *aliases], self.model.open(account))

    def change_command(self, name, **settings):
        if "state" in settings:
            kind, *arguments = {"open": ["unfreeze"], "frozen": ["freeze"], "no payments out": ["freeze", "--outgoing"]}[settings["state"]]
            verb = kind
        elif "aliases" in settings:
            kind, verb, arguments = "alias", "set", [word for alias in settings["aliases"] or [""] for word in ("--alias", alias)]
        else:
            kind, verb, arguments = "limit", "set", limit_options(**settings)
        return Command(kind, ["account", verb, name, *arguments, "--reason", "test"], self.model.change(name, **settings))

    def change(self, account, **settings):
        return self.execute(self.change_command(account.name, **settings))

    def set_up(self):
        for bank in BANKS:
            self.execute(self.open_command(Account(f"{bank}/unapplied", bank, 20000, "own")))
            self.execute(self.open_command(Account(self.new_name("ACC"), bank, 90000, aliases=(self.new_name("mail:user"),))))
            self.execute(self.open_command(Account(self.new_name("ACC"), bank, 30000, "wallet", ceiling=60000)))
        for bank in BANKS[:2]:
            self.execute(self.open_command(Account(self.new_name("ACC"), bank, 50000, currency="USD")))

    def draw_alias(self):
        other = self.pick(self.customers("open", "frozen"))
        return self.pick([self.new_name("mail:user"), self.new_name("mail:user"), self.name_of(other), CARD_NUMBER])

    def open_account(self):
        def draw():
            name = self.name_of(self.customer()) if self.chance(0.2) else self.new_name("ACC")
            account = Account(name, self.pick(self.banks), self.pick((0, 20000, 70000)), self.pick(("current", "current", "wallet")))
            account.floor = self.pick((0, 0, -10000))
            account.ceiling = self.pick((0, 0, 60000))
            account.day_limit = self.pick((0, 0, 15000))
            account.aliases = (self.draw_alias(),) if self.chance(0.3) else ()
            return self.open_command(account)

        self.execute_rarest(draw)

    def change_account(self):
        def draw():
            restricted = self.pick(self.customers("frozen", "no payments out", "closing"))
            if restricted and self.chance(0.3):
                return self.change_command(self.name_of(restricted), state="open")
            account = self.pick(each for each in self.model.accounts.values() if each.own) if self.chance(0.15) else self.customer()
            choices = [
                {"state": self.pick(("frozen", "no payments out"))},
                {"floor": -self.random.randint(1, 20000)},
                {"ceiling": max(1, account.balance + self.random.randint(-2000, 10000))},
                {"day_limit": self.random.randint(1, 12000)},
            ]
            if account.state == "closed":
                choices = choices[:1]
            elif not account.own:
                choices += [{self.pick(("floor", "ceiling", "day_limit")): 0}, {"aliases": (*account.aliases[:1], self.draw_alias())}]
                choices += [{"aliases": ()}] if account.aliases else []
            settings = self.pick(choices)
            if len(set(aliases := settings.get("aliases", ()))) < len(aliases) or account.name in aliases:
                return None
            return self.change_command(self.name_of(account), **settings)

        self.execute_rarest(draw)

    def close_account(self):
        def draw():
            account = self.focus or self.pick(self.customers())
            if any(account.name == leg.account for each in self.model.payments for legs in each.owed.values() for leg in legs):
                return None
            to = self.name_of(self.customer()) if account.balance and self.chance(0.9) else None
            name = self.name_of(account)
            return Command("close", ["account", "close", name, *options(to=to, reason="test")], self.model.close(name, to))

        verdict = self.execute_rarest(draw)
        if verdict and verdict.accepted:
            self.execute(self.open_command(Account(self.new_name("ACC"), self.pick(self.banks), 40000, self.pick(("current", "wallet")))))

    # Payments

    def submit_command(self, request, kind="payment", of=None, reference=None):
        """`of` is the name by which the command refers to `request.of`."""
        if not request.of:
            # No reference begins with another, so that a part of one names exactly one payment.
            reference = reference or self.new_name("INV") + "-X"
        arguments = options(
            type=request.type, from_=request.payer, to=request.payee, of=of, amount=request.amount, currency=request.currency
        )
        arguments += options(fee=request.fee or None, fee_account=request.fee_account, execution_date=self.date(request))
        arguments += options(key=request.key, reference=reference, wait="applied")
        cases = (f"type: {request.type or 'none'}",)
        return Command(kind, ["submit", *arguments], self.model.submit(request), request, reference, cases)

    def draw_request(self, types):
        payer = self.customer()
        payee = self.customer(payer)
        request = Request(self.pick(types), self.name_of(payer), self.name_of(payee), self.amount(payer, payee), key=self.new_key())
        wallet = self.pick(each.name for each in self.customers("open") if each.kind == "wallet" and each not in (payer, payee))
        if request.type in ("top-up", "withdraw") and wallet and self.chance(0.6):
            return replace(request, **{"payee" if request.type == "top-up" else "payer": wallet})
        if request.type in ("deposit", "correct"):
            return replace(request, payer=None)
        if request.type in ("cash", "fee"):
            return replace(request, payee=None)
        if request.type is None and payer.currency != "EUR":
            others = (each.name for each in self.customers() if each.currency == payer.currency and each is not payer)
            return replace(request, currency=payer.currency, payee=self.pick(others))
        if request.type is None and request.amount > 1 and self.chance(0.2):
            return replace(request, fee=self.random.randint(1, request.amount // 2), fee_account=self.customer(payer, payee).name)
        return request

    def pay(self):
        def draw():
            types = (None, None, "transfer", "top-up", "withdraw", "deposit", "cash", "fee", "correct", "card-authorise", "card-authorise")
            request = self.draw_request(types)
            if self.chance(0.15):
                own = f"{self.pick(self.banks)}/{self.pick(('fees', 'reserved'))}"
                mistakes = [{"payer": self.customer().name}, {"payee": self.customer().name}, {"amount": 0}]
                if request.type is None and not request.fee:
                    mistakes = [{"payer": own}, {"payee": "A/reserved"}, {"payee": "NOBODY"}, {"payee": request.payer}]
                    mistakes.append({"fee_account": self.customer().name})
                elif request.type not in ("deposit", "correct", "cash", "fee"):
                    mistakes = [{"amount": 0}]
                request = replace(request, **self.pick(mistakes))
            return self.submit_command(replace(request, key=None) if self.chance(0.2) else request)

        self.execute_rarest(draw)

    def draw_accepted(self, draw_request, suitable=lambda payment: True):
        """The command for the first request that the model accepts."""
        commands = (self.submit_command(draw_request()) for _ in range(10 * CANDIDATES))
        return next((command for command in commands if command.verdict.accepted and suitable(command.verdict.payment)), None)

    def make_payment(self, *types):
        command = self.draw_accepted(lambda: self.draw_request(types))
        return command and self.execute(command).payment

    def deposit(self, account, amount):
        return self.execute(self.submit_command(Request("deposit", payee=account.name, amount=amount)))

    def pay_up_to_limit(self):
        """Sets a limit, uses a part of it, and pays first one cent more than the rest and then the rest."""
        cases = {
            "exactly: the overdraft limit": "floor",
            "exactly: the maximum balance": "ceiling",
            "exactly: the daily limit": "day_limit",
        }
        setting = cases[case := self.rarest(cases)]
        payer, payee = (Account(self.new_name("ACC"), self.pick(self.banks), 10000) for _ in range(2))
        room = self.random.randint(2, 9000)
        for account in (payer, payee):
            self.execute(self.open_command(account))
        if setting == "ceiling":
            self.change(payee, ceiling=payee.balance + room)
        elif setting == "floor":
            self.change(payer, floor=-room)
            room += payer.balance
        else:
            self.change(payer, day_limit=room)
        part = self.random.randint(1, room - 1)
        for amount in (part, room - part + 1, room - part):
            self.execute(self.submit_command(Request(None, payer.name, payee.name, amount)))
            if amount == part and self.chance(0.5):
                self.restart()
            self.check_accounts()
        self.note(case)

    def use_restricted_account(self):
        """Restricts an account, and then tries each way to move its money."""
        cases = {
            "case: use of a frozen account": {"state": "frozen"},
            "case: use of an account that is frozen for debits": {"state": "no payments out"},
            "case: use of an account with a daily limit": {"day_limit": self.random.randint(1000, 5000)},
        }
        settings = cases[case := self.rarest(cases)]
        account = self.pick(each for each in self.customers("open") if each.currency == "EUR" and each.balance > 0)
        if not account:
            return
        before = {name: getattr(account, name) for name in settings}
        self.change(account, **settings)
        self.focus = account
        for step in (self.pay, self.import_new_file, self.close_account):
            step()
            self.check_accounts()
        self.focus = None
        if account.state != "closed":
            self.change(account, **before)
            # The rows that the restriction stopped can be paid now.
            self.import_file(self.files[-1], "import again")
        self.note(case)

    def follow_up_command(self, follow_up, payment, amount=None, **more):
        return self.submit_command(Request(follow_up, amount=amount, of=payment, **more), "follow-up", self.name_of_payment(payment))

    def continue_payment(self, follow_up, payment, amount=None):
        return payment and self.execute(self.follow_up_command(follow_up, payment, amount)).payment

    def follow_up(self):
        def draw():
            follow_up = self.pick(CONTINUES)
            known = [each for each in self.model.payments if each.xid]
            fitting = [each for each in known if each.left_for(follow_up)]
            chains = [each for each in known if each.parent or each.children or each.owed]
            payment = self.pick(self.pick((fitting, fitting, fitting, chains, known)))
            if not payment:
                return None
            left = max(1, payment.left_for(follow_up))
            part = self.random.randint(1, left)
            amount = None if follow_up == "card-release" else self.pick((None, None, left, left + 1, 0, part, part, part))
            currency = self.pick(("EUR", "USD")) if self.chance(0.1) else None
            command = self.follow_up_command(follow_up, payment, amount, currency=currency, key=self.pick((None, self.new_key())))
            command.cases += ("case: follow-up with a key" if command.request.key else "case: follow-up without a key",)
            if command.verdict.accepted and command.verdict.payment.parent is not payment:
                command.cases += ("case: follow-up named by its authorisation",)
            if any(row.payment is payment for file in self.files for row in file.rows):
                command.cases += ("case: return of an imported payment",)
            if payment.reference and command.verdict.accepted and self.chance(0.1):
                arguments = ["submit", *options(type=follow_up, of=payment.reference[:-1], amount=amount)]
                return Command("follow-up", arguments, Verdict("partial name", accepted=False, exit_code=2))
            return command

        if not any(each.left_for("card-release") for each in self.model.payments):
            self.make_payment("card-authorise")
        verdict = self.execute_rarest(draw)
        if verdict and verdict.accepted:
            self.check_remainder(verdict.payment.parent)

    def follow_up_under_restriction(self):
        """Restricts an account between a payment and its follow-up."""
        cases = {
            "case: release to a frozen account": ("card-authorise", "payer", "state"),
            "case: release above the maximum balance": ("card-authorise", "payer", "ceiling"),
            "case: return above the daily limit": ("transfer", "payee", "day_limit"),
            "follow-up: frozen": ("transfer", self.pick(("payer", "payee")), "state"),
            "follow-up: above maximum balance": ("transfer", "payer", "ceiling"),
            "follow-up: above daily limit": ("card-capture", "payee", "day_limit"),
            "follow-up: insufficient funds": ("transfer", "payee", "floor"),
        }
        first, party, setting = cases[self.rarest(cases)]
        payment = self.make_payment("transfer" if first == "transfer" else "card-authorise")
        if first == "card-capture":
            payment = self.continue_payment(first, payment)
        if not payment:
            return
        account = self.model.accounts[getattr(payment, party)]
        before = getattr(account, setting)
        if setting == "floor":
            self.spend_everything(account)
        else:
            self.change(account, **{setting: {"state": "frozen", "ceiling": max(1, account.balance), "day_limit": 1}[setting]})
        if first != "card-authorise":
            self.continue_payment("return" if first == "transfer" else "refund", payment)
        elif self.chance(0.5):
            self.continue_payment("card-release", payment)
        else:
            self.continue_payment("card-capture", payment, max(1, payment.amount // 3))
        self.check_accounts()
        if setting != "floor":
            self.change(account, **{setting: before})

    def spend_everything(self, account):
        if account.balance > account.floor and account.currency == "EUR":
            self.execute(self.submit_command(Request("cash", payer=account.name, amount=account.balance - account.floor)))

    def refund_again(self):
        capture = self.continue_payment(self.pick(CAPTURES), self.make_payment("card-authorise"))
        if self.continue_payment("return", self.continue_payment("refund", capture)):
            self.check_remainder(capture)
            self.continue_payment("refund", capture)

    def follow_ups_at_once(self):
        """Equal returns without a key, started together: each is a payment of its own, as long as something is left."""
        if not (payment := self.make_payment("transfer")):
            return
        amount = max(1, payment.amount // self.pick((3, 6)))
        command = self.follow_up_command("return", payment, amount)
        replies = [self.retried(command.arguments, reply) for reply in self.service.run_at_once(command.arguments, 5)]
        replies = [reply.json for reply in replies if reply.exit_code == 0]
        booked = 0
        while booked < 5 and (verdict := self.model.submit(command.request)).accepted:
            verdict.apply()
            booked += 1
        expect("returns with exit code 0", len(replies), booked)
        expect("distinct returns", len({reply["xid"] for reply in replies}), booked)
        for child, reply in zip(payment.children, replies):
            child.xid, child.key = reply["xid"], reply["idempotency_key"]
        self.check_remainder(payment)
        if booked > 1:
            self.note("case: follow-ups at once")

    def repeat_key(self):
        def draw():
            ahead = [each for each in self.submitted if each.request.day is not None and each.request.day > self.model.today]
            if not (earlier := self.pick(ahead if ahead and self.chance(0.3) else self.submitted)):
                return None
            request = earlier.request
            if request.day is not None and request.day <= self.model.today:
                return None
            changes = [{}, {}]
            if request.amount:
                changes.append({"amount": request.amount + 1})
            if request.day is not None:
                changes += [{"day": request.day + 1}, {"day": None}]
            elif request.of:
                others = [each for each in self.model.payments if each.xid and each.left_for(request.type) and not each.parent]
                changes += [{"of": other} for other in others[-1:] if other not in (request.of, request.of.parent)]
            elif request.payee:
                changes.append({"payee": self.customer().name})
                changes += [{"day": self.model.today + 1}] if request.type is None else []
            request = replace(request, **self.pick(changes))
            if request.fee and self.model.lookup(request.payee) is self.model.lookup(request.fee_account):
                return None
            # A scheduled payment that was paid is also known by its key without the date.
            if any(each.key == request.key and each.was_scheduled and each.request.day <= self.model.today for each in self.model.payments):
                return None
            kind = "repeated follow-up" if request.of else "repeated scheduled payment" if request.day is not None else "repeated payment"
            command = self.submit_command(request, kind, request.of and self.name_of_payment(request.of), earlier.reference)
            # Other rejections have steps of their own.
            return command if command.verdict.accepted or command.verdict.outcome.startswith("key of") else None

        self.execute_rarest(draw)

    def let_authorisation_expire(self):
        if not (command := self.draw_accepted(lambda: replace(self.draw_request(["card-authorise"]), key=None))):
            return
        # On a busy machine the expiry can be past when the request arrives. Then it is tried again with a later one.
        for seconds in (2, 10, 40):
            started = time.monotonic()
            reply = self.run_command(*command.arguments, "--expires", self.service.expiry_in(seconds))
            if reply.exit_code == 0 or time.monotonic() - started < seconds:
                break
        authorisation = self.compare(command, reply).payment
        if self.chance(0.5):
            self.restart()
        self.model.submit(Request("card-release", of=authorisation)).apply()
        self.check_accounts()
        self.note("case: authorisation expired")
        self.continue_payment("card-capture", authorisation)

    # Payment files

    def import_new_file(self):
        rows = []
        for _ in range(self.random.randint(3, 7)):
            payer = self.customer()
            capped = self.pick(each for each in self.customers("open") if each.ceiling and each is not payer)
            payee = capped if capped and self.chance(0.3) else self.customer(payer)
            request = Request(None, self.name_of(payer), self.name_of(payee), self.amount(payer, payee))
            if (paid := [row for file in self.files[-2:] for row in file.rows if row.payment]) and self.chance(0.3):
                # The same accounts and amount as in another file, like a weekly wage.
                request = self.pick(paid).request
            elif self.chance(0.1):
                request = replace(request, payee="NOBODY")
            day = self.model.today + self.random.randint(1, 2) if self.chance(0.2) else None
            rows.append(Row(self.new_name("ROW") + "-X", replace(request, day=day)))
        name = self.new_name("file") + ".csv"
        lines = ["end_to_end_id,reference,debtor_account,creditor_account,amount,currency,execution_date"]
        for row in rows:
            request = row.request
            lines.append(f"{row.id},{row.id},{request.payer},{request.payee},{decimal(request.amount)},EUR,{self.date(request) or ''}")
        self.write_file(name, lines)
        file = File(name, rows, self.accounts_in(rows), self.model.today)
        self.files.append(file)
        self.import_file(file, "import")
        self.check_accounts()
        self.import_file(file, "import again")

    def import_file_again(self):
        """A file is the same only while its aliases name the same accounts, and is recognised for five days."""
        files = [file for file in self.files if self.accounts_in(file.rows) == file.accounts and self.model.today - file.day < 5]
        if files:
            self.import_file(self.pick(files), "import again")

    def accounts_in(self, rows):
        found = (self.model.lookup(name) for row in rows for name in (row.request.payer, row.request.payee))
        return [account and account.name for account in found]

    def write_file(self, name, lines):
        (self.service.directory / name).write_text("\n".join(lines) + "\n")
        self.transcript += [f"    # {name}: {line}" for line in lines]

    def import_row(self, row):
        """Applies a row to the model. Returns what the preview must say of it, and why."""
        if row.payment and row.payment.state != "failed":
            fate = {"committed": "paid_before", "scheduled": "ahead", "cancelled": "refused"}[row.payment.state]
            return fate, f"{row.payment.state} before"
        verdict = self.model.submit(row.request)
        if not verdict.accepted:
            return "refused", verdict.outcome
        verdict.apply()
        row.payment = verdict.payment
        row.payment.reference = row.id
        return ("ahead" if verdict.outcome == "scheduled" else "now"), verdict.outcome

    def import_file(self, file, kind, *options):
        rows = file.rows
        arguments = ["import", file.name, *options]
        if None not in self.accounts_in(rows) and self.chance(0.5):
            arguments += ["--open-accounts", "10"]
            if any(name not in self.model.accounts for row in rows for name in (row.request.payer, row.request.payee)):
                self.note("import: alias with --open-accounts")
        preview = self.run_command(*arguments, "--dry-run")
        if preview.exit_code != 0:
            raise Failure(f"the preview failed with {preview}")
        self.check_accounts()
        reply = self.run_command(*arguments)
        previewed = {row["id"]: row for row in preview.json["rows"]}
        results = {row["id"]: row for row in reply.json.get("results", ())}
        expect("rows of the preview and of the result", [sorted(previewed), sorted(results)], 2 * [sorted(row.id for row in rows)])
        fates = []
        for row in rows:
            fate, reason = self.import_row(row)
            result = results[row.id]
            paid = "paid_before" if result["duplicate"] else "now"
            actual = (
                "suspected" if result["suspected"] else {"committed": paid, "parked": "ahead", "rejected": "refused"}.get(result["outcome"])
            )
            expect(f"result of {row.id} ({reason}; the service says: {result['reason']})", actual, fate)
            expect(f"preview of {row.id} ({reason})", previewed[row.id]["fate"], fate)
            if fate == "now":
                row.payment.xid = result["xid"]
            fates.append(fate)
            self.note(f"{kind}: {reason}")
            others = (other for each in self.files if each is not file for other in each.rows if other.payment)
            if kind == "import again" and fate in ("now", "refused") and any(other.request == row.request for other in others):
                self.note("import again: unpaid row equals one of another file")
        expect("exit code of the import", reply.exit_code, 1 if {"refused", "suspected"} & set(fates) else 0)

    def import_unsupported_file(self):
        """Direct debits and typed payments must not be paid as transfers."""
        request = self.draw_request(["transfer"])
        columns, values = self.pick((("Mandate ID,Mandate date", "M-1,2025-03-01"), ("type", "refund")))
        name = self.new_name("file") + ".csv"
        self.write_file(name, [f"debtor_account,creditor_account,amount,{columns}", f"{request.payer},{request.payee},0.01,{values}"])
        self.execute(Command("import", ["import", name], Verdict("unsupported file", accepted=False)))

    # Scheduled payments and days

    def schedule(self):
        request = replace(self.draw_request([None]), day=self.model.today + self.random.randint(1, 2))
        self.execute(self.submit_command(request))
        self.check_schedule()

    def cancel_command(self, payment):
        name = self.pick((payment.key or payment.reference, payment.reference))
        return Command("cancel", ["scheduled", "cancel", name, "--reason", "test"], self.model.cancel(payment))

    def cancel(self):
        if payments := [each for each in self.model.payments if each.was_scheduled and each.state in ("scheduled", "committed")]:
            self.execute_rarest(lambda: self.cancel_command(self.pick(payments)))
            self.check_schedule()

    def schedule_for_new_account(self):
        """Schedules payments for tomorrow whose outcome depends on their order or on a retry."""
        cases = {
            "order of a day: wage before rent": (0, (1, -1)),
            "order of a day: rent before wage": (0, (-1, 1)),
            "order of a day: two debits with funds for one": (1, (-1, -1)),
            "order of a day: debit without funds": (0, (-1,)),
        }
        balance, directions = cases[case := self.rarest(cases)]
        amount = self.random.randint(100, 3000)
        account = Account(self.new_name("ACC"), self.pick(self.banks), balance * amount)
        others = [each.name for each in self.customers("open") if each.currency == "EUR" and each.balance > amount]
        self.execute(self.open_command(account))
        for direction in directions if others else ():
            payer, payee = (self.pick(others), account.name)[::direction]
            self.execute(self.submit_command(Request(None, payer, payee, amount, day=self.model.today + 1, key=self.new_key())))
        self.note(case)

    def start_next_day(self):
        # Waiting for midnight is slow, so it happens once. The nodes notice it at different times, which matters to a daily limit.
        limited = any(self.model.accounts[each.payer].day_limit for each in self.model.due(1))
        midnight = self.model.today > 0 and not limited and not self.seen["day: midnight while running"]
        days = 1 if midnight or self.chance(0.8) else 2
        while racing := [each for each in self.model.racing(days) if each.request.day > self.model.today]:
            self.execute(self.cancel_command(racing[-1]))
        self.service.stop(kill=self.chance(0.5))
        self.day_ends[self.model.today] = self.balances()
        self.model.pass_days(days)
        self.service.start_day(self.model.today, midnight)
        self.note("day: midnight while running" if midnight else "day: began while stopped")
        self.run_due()

    def run_due(self):
        due = self.model.due()
        self.model.run_due()
        self.check_schedule()
        self.check_accounts()
        for payment in due:
            self.note(f"scheduled: {'waits for funds' if payment.state == 'scheduled' else payment.state}")
        if any(payment.state == "failed" for payment in due):
            self.eventually(lambda: expect("alert", "Scheduled payments failed" in str(self.service.query("alerts").json), True))

    def pass_days(self):
        """Retries happen at times of the service's choosing, so this step ends only when no payment waits for funds."""
        self.schedule_for_new_account()
        self.start_next_day()
        while due := self.model.due():
            payment, payer = due[0], self.model.accounts[due[0].payer]
            deposit = self.submit_command(Request("deposit", payee=payer.name, amount=payment.amount - payer.balance + payer.floor))
            funded, unfunded = "scheduled: retried after a deposit", "scheduled: no funds until the day ended"
            if len(due) == 1 and deposit.verdict.accepted and self.rarest((funded, unfunded)) == funded:
                self.execute(deposit)
                self.run_due()
                self.note(funded)
            else:
                self.start_next_day()
                self.note(unfunded)

    def restart(self):
        kill = self.chance(0.5)
        self.service.stop(kill)
        self.service.start()
        self.note("restart: after SIGKILL" if kill else "restart: after SIGTERM")
        self.wait_for_recovery()

    def wait_for_recovery(self):
        """A credit that is in doubt shows in no balance, but counts towards a maximum balance."""
        self.eventually(lambda: expect("branches in doubt", sum(node["in_doubt"] for node in self.query("node", "list")["nodes"]), 0))

    # Forced outcomes

    def force_outcome(self):
        """The coordinator crashes around its decision, and an operator forces one branch before it is back."""

        def suitable(payment):
            # The manual does not say how a forced branch counts towards a daily limit.
            return len(self.model.banks_of(payment)) > 1 and not self.model.accounts[payment.payer].day_limit

        if not (command := self.draw_accepted(lambda: self.draw_request([None, "transfer", "withdraw"]), suitable)):
            return
        payment = command.verdict.payment
        cases = {f"forced: {a} of {b}": (a == "commit", b == "a commit") for a in ("commit", "rollback") for b in ("a commit", "an abort")}
        case = self.rarest(cases)
        commit, decision = cases[case]
        self.execute(
            Command("fault", ["fault", "add", *f"crash {'after' if decision else 'before'} force COMMIT at T".split()], Verdict("added"))
        )
        reply = self.run_command(*command.arguments)
        expect("exit code and outcome", (reply.exit_code, reply.json.get("outcome")), (1, "in-doubt"))
        payment.xid, payment.reference = reply.json["xid"], command.reference
        self.model.prepare(payment)
        self.check_accounts()

        forced, *others = self.random.sample(banks := self.model.banks_of(payment), len(banks))
        resolve = ["--commit" if commit else "--rollback", "--branch", forced, "--reason", "test"]
        if self.chance(0.5):
            # With a node down the service cannot know that the name is unknown, and may answer UNAVAILABLE for good.
            partial = Command("resolve", ["tx", "resolve", payment.reference[:-1], *resolve], Verdict("partial name", accepted=False))
            self.compare(partial, self.service.run(*partial.arguments))
        self.execute(Command("resolve", ["tx", "resolve", self.name_of_payment(payment), *resolve], Verdict("done")))
        self.model.end_branch(payment, forced, commit, decision)
        self.note(case)
        self.check_accounts()

        if self.chance(0.5):
            self.restart()
        else:
            self.execute(Command("node", ["node", "restart", "T"], Verdict("restarted")))
            self.wait_for_recovery()
        for bank in others:
            self.model.end_branch(payment, bank, decision, decision)
        self.check_accounts()
        self.eventually(lambda: expect("damage", self.query("tx", "show", payment.xid)["damage"], bool(payment.owed)))
        if not payment.owed:
            # Until then its accounts cannot be closed.
            self.execute(Command("forget", ["tx", "forget", payment.xid, "--branch", forced], Verdict("done")))
        elif decision:
            self.continue_payment("return", payment)

    def compensate(self):
        if not (payment := self.pick(each for each in self.model.payments if each.owed)):
            return
        bank, legs = next(iter(payment.owed.items()))

        def check_preview():
            owed = self.query("tx", "compensate", payment.xid)["owed"]
            expect(
                "preview", sorted((row["account"], row["amount_minor"]) for row in owed), sorted((leg.account, leg.amount) for leg in legs)
            )

        def book():
            arguments = ["tx", "compensate", payment.xid, "--reason", "test"]
            return self.execute(Command("compensate", arguments, self.model.compensate(payment, bank)))

        debit = min(legs, key=lambda leg: leg.amount)
        account = self.model.accounts[debit.account]
        if debit.amount < 0 and not account.own and self.rarest(("compensate: done", f"compensate: {NO_FUNDS}")) != "compensate: done":
            self.spend_everything(account)
        self.eventually(check_preview)
        if book().outcome == NO_FUNDS:
            self.check_accounts()
            if account.kind == "wallet":
                self.deposit(account, -debit.amount - account.balance)
            else:
                self.change(account, floor=account.balance + debit.amount)
            book()
        if not payment.owed:
            self.check_accounts()
            # Whatever it answers, a second compensation must book nothing.
            self.service.run("tx", "compensate", payment.xid, "--reason", "test")
            if payment.state == "committed":
                self.check_remainder(payment)
