# SPDX-License-Identifier: GPL-3.0-or-later
"""One forced case: interrupts a payment, forces its banks, delivers the decision and ends the case, in step with the model in keys.py."""
import itertools

from keys import Key
from support.checks import attempts, equal, eventually
from support.failures import DECISION_PENDING, ROW_INTERRUPTED, TRANSIENT, UNAVAILABLE
from support.process import reply_of

ENDINGS = "close", "keep", "compensate", "forget", "dismiss"
OPENING = 100000
PATIENCE_S = 60
STATES = {"pending": {"forced", "damaged"}, "paid": {"paid"}, "free": {"failed"}, "unpaid": {"failed"}, "dismissed": {"dismissed"}}
ANSWERS = {"pending": "pending", "paid": "duplicate", "free": "paid", "unpaid": "spent", "dismissed": "spent"}


class Service:
    def __init__(self, sandbox, command, client):
        self.directory, self.client = sandbox.directory, client
        self.begin = lambda *arguments: sandbox.begin(command(*arguments))
        self.ctl = lambda *arguments: sandbox.execute(command(*arguments))

    def do(self, *arguments):
        reply = self.ctl(*arguments)
        assert reply.exit_code == 0, (arguments, reply)
        return reply.json


class Case:
    def __init__(self, service, name, entry, crashes):
        self.service, self.crashes = service, crashes
        self.entry = entry(service, name)
        self.model = Key(self.entry.legs)
        self.xid = None

    def shown(self):
        return self.service.do("tx", "show", self.xid)

    def check(self):
        def changes():
            posted = {account: minor for (_, account), minor in self.service.client().balances().items()}
            return {account: posted[account] - OPENING * (account in self.entry.accounts()) for account in self.model.legs}
        eventually(lambda: equal(changes(), self.model.changes()), PATIENCE_S)
        eventually(lambda: self.service.do("payment", "show", self.xid)["state"] in STATES[self.model.result()], PATIENCE_S)

    def retry(self):
        result = self.model.result()
        if result == "free" and self.entry.is_stored:  # The schedule makes the next attempt by itself.
            self.model.paid_again, result = True, "paid"
        self.check()
        # After a restart, a node may be reconnecting. Such an abort moves no money, and the client tries again.
        for _ in attempts(retrying=[TRANSIENT, ROW_INTERRUPTED]):
            answer = self.entry.send()
            if answer not in ("unknown", "aborted") or self.model.decision is None:
                break
        allowed = {ANSWERS[result]} | ({"unknown"} if self.model.decision is None else set())
        if self.entry.acknowledges_all or (self.entry.is_stored and result == "paid"):
            allowed.add("stored")
        assert answer in allowed, f"the model has {result}, but the answer is {answer}"
        self.model.paid_again |= result == "free"
        self.check()

    def act(self, verb, *options):
        too_early = UNAVAILABLE, DECISION_PENDING, r"the branch at \w+ is preparing", r'"missed": \[\n'
        eventually(lambda: self.service.do("tx", verb, self.xid, *options, "--reason", "test"), PATIENCE_S, retrying=too_early)

    def open_accounts(self):
        for account, bank in self.entry.accounts().items():
            options = "--node", bank, "--balance", OPENING // 100, *self.entry.account_options(account)
            eventually(lambda: self.service.do("account", "open", account, *options), retrying=UNAVAILABLE)

    def interrupt(self, decision):
        """Leaves every branch of the first attempt prepared. Returns the first client."""
        if self.crashes:
            self.service.do("fault", "add", f"crash {'after' if decision else 'before'} force COMMIT at T")
        else:
            self.service.do("fault", "add", f"{'hold' if decision else 'drop'} YES from {self.entry.banks[0]} always")
        client = self.entry.start()

        def prepared():
            for row in self.service.do("tx", "list", "--filter", f"is:open {self.entry.filter()}")["transactions"]:
                branches = self.service.do("tx", "show", row["xid"])["branches"]
                if sorted(branch["node"] for branch in branches if branch["state"] == "prepared") == list(self.entry.banks):
                    return row["xid"]
        self.xid = eventually(prepared, PATIENCE_S)
        if self.crashes:
            reply_of(client, "", PATIENCE_S) if client else None
            eventually(lambda: self.service.client().nodes()["T"].state == "down", PATIENCE_S)
            answer = self.entry.send()  # An import reads the result, which is paid once the coordinator's log has the COMMIT.
            assert answer in ("unknown", "stored", *(("duplicate",) if decision else ())), answer
        return None if self.crashes else client

    def decide(self, decision):
        coordinator = self.service.client().call("ResolveReference", text=self.xid).xid.coordinator
        if not decision and not self.crashes:
            self.service.do("node", "crash", coordinator)
        self.service.do("fault", "clear")
        if self.crashes or not decision:
            self.service.do("node", "start", coordinator)

        def heard():
            shown = self.shown()
            return shown["state"] in ("committed", "aborted") and shown["decision"]
        # Acceptors may get the remaining votes after all, so the model takes the decision that was made.
        self.model.decide(eventually(heard, PATIENCE_S) == "COMMIT")

    def end(self, ending):
        model = self.model
        if ending in ("close", "keep"):
            paid = model.decision == (ending == "close")
            if not model.may_close(paid):
                equal(self.service.ctl("tx", "close", self.xid, "--as", "paid" if paid else "unpaid", "--reason", "test").exit_code, 1)
                paid = not paid
            self.act("close", "--as", "paid" if paid else "unpaid")
            model.close(paid)
            self.retry()
            return "paid" if paid else "unpaid"
        for number, bank in enumerate(sorted(model.unclosed)):
            compensates = bank in model.damaged() and (ending == "compensate" or (ending == "dismiss" and number > 0))
            self.act("compensate" if compensates else "forget", "--branch", bank)
            (model.compensate if compensates else model.forget)(bank)
            self.retry()
        kept = model.forced == dict.fromkeys(model.banks, not model.decision) and model.booked == (set() if model.decision else model.banks)
        return ("unpaid" if model.decision else "paid") if kept else None

    def run(self, outcomes, decision, ending):
        """Returns the result that the feed must report."""
        self.open_accounts()
        self.entry.prepare()
        client = self.interrupt(decision)
        for bank, commit in outcomes.items():
            self.act("resolve", *(["--commit"] if commit else ["--rollback", "--attempt-only"]), "--branch", bank)
            self.model.force(bank, commit)
            if self.crashes and decision:  # The service knows the decision from the coordinator's log.
                assert self.entry.send() in ("pending", "unknown", "stored", *(("duplicate",) if all(self.model.forced.values()) else ()))
            else:
                self.retry()
        self.decide(decision)
        if client:
            reply_of(client, "", PATIENCE_S)
        self.retry()
        return self.end(ending)


def forced_outcomes(banks):
    """Yields every way to force some of the banks, with both decisions."""
    for choice, decision in itertools.product(itertools.product((None, True, False), repeat=len(banks)), (True, False)):
        if outcomes := {bank: commit for bank, commit in zip(banks, choice) if commit is not None}:
            yield outcomes, decision
