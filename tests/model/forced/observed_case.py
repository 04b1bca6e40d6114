# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs one row of the table, or a twin, and records what every observer sees at each stage.

before    The payment has not started. Only the banks are observed.
pending   The case is open, the command was repeated and the banks have settled.
ended     The case is closed or dismissed, or the twin has committed or aborted.
settled   The banks have settled, and then a follow-up was tried.
repeated  The command was repeated and the banks have settled again.
finished  After the checks of persistence, the entry has ended its loan.
"""
from dataclasses import dataclass, field

import observers
from case import PATIENCE_S, STATES, Case
from figures import figures_of_cases
from keys import Key
from support.checks import attempts, equal
from support.failures import ROW_INTERRUPTED, TRANSIENT
from support.process import reply_of

RESULTS = {"free": "unpaid"}


@dataclass
class Row:
    """Without forced outcomes, it is a twin, whose ending is commit, abort or final abort. The schedule does not retry a final abort."""
    entry: type
    decision: bool
    ending: str
    outcomes: dict = field(default_factory=dict)
    corrected_as: str = None  # How the banks settle a dismissed payment.

    def __str__(self):
        name = self.entry.__name__.lower()
        if not self.outcomes:
            return f"{name}, twin: {self.ending}"
        forced = " ".join(f"{bank}={'commit' if commit else 'rollback'}" for bank, commit in self.outcomes.items())
        return (f"{name}, forced {forced}, decision {'COMMIT' if self.decision else 'ABORT'}, {self.ending}"
                + (f", corrected as {self.corrected_as}" if self.corrected_as else ""))

    def is_damaged(self):
        return any(commit != self.decision for commit in self.outcomes.values())


def model_of(entry):
    return Key({bank: (bank, 0) for bank in entry.banks})


class ObservedCase(Case):
    def __init__(self, cluster, name, row):
        super().__init__(cluster, name, row.entry, crashes=False)
        self.name, self.row, self.model = name, row, model_of(row.entry)
        self.seen, self.faults = {}, []
        self.opening = self.earlier_figures = self.earlier_limits = None
        self.is_complete = False

    def expect(self, stage, observer, actual, expected):
        if actual != expected:
            self.faults.append((stage, observer, actual, expected))

    def expect_soon(self, stage, observer, read, expected):
        for _ in attempts(self.service.patience_s):
            if (actual := read()) == expected:
                break
        self.expect(stage, observer, actual, expected)

    def result(self):
        return RESULTS.get(self.model.result(), self.model.result())

    def customers(self):
        return self.service.balances(self.entry.key)

    def observe(self, stage, **more):
        self.seen[stage] = observers.of_payment(self.service, self.entry, self.xid) | observers.of_banks(self.service, self.opening) | more

    def check_result(self, stage):
        found = observers.result(self.service, self.xid, self.result())
        self.expect(stage, "result", found, dict.fromkeys(found, self.result()))

    def figures(self, with_metrics):
        now = figures_of_cases(self.service, with_metrics)
        return now, {name: count - self.earlier_figures[name] for name, count in now.items() if count != self.earlier_figures[name]}

    def send(self):
        for _ in attempts(self.service.patience_s, retrying=[TRANSIENT, ROW_INTERRUPTED]):
            if (answer := self.entry.send()) not in ("unknown", "aborted") or self.row.ending == "final abort":
                break
        return answer

    def try_follow_up(self, of, *options):
        outcome = self.service.outcome_of("submit", "--of", of, *options, "--key", self.service.new_key(), "--wait", "applied")
        return "allowed" if outcome == "done" else "rejected"

    def check_remainder(self, stage):
        """Unless the payment is unpaid, a second one like it would exceed the original."""
        if self.entry.original and self.result() != "unpaid":
            amount = ("--amount", self.entry.amount // 100) if self.entry.type != "card-release" else ()
            self.expect(stage, "remainder", self.try_follow_up(self.entry.original, "--type", self.entry.type, *amount), "rejected")

    def check_answer(self, stage, answer, expected):
        if not (self.entry.acknowledges_all and answer == "stored"):
            self.expect(stage, "keys", answer, expected)

    # The open case

    def repeat_while_pending(self):
        before = self.customers(), self.service.internal_balances()
        self.check_answer("pending", self.entry.send(), "pending")
        if self.model.decision is not None:
            self.service.await_idle()
        for earlier, now in zip(before, (self.customers(), self.service.internal_balances())):
            self.expect("pending", "money moved by the repetition", difference(now, earlier), {})

    def settle_while_pending(self):
        before = self.service.internal_balances()
        outcomes = self.service.settle()
        if not self.entry.is_settlement:
            return self.expect("pending", "settlement", outcomes, ["done", "done"])
        self.expect("pending", "settlement", outcomes, [f"exit code 1 {self.entry.stop_reason}" if self.entry.stop_reason else outcome
                                                        if outcome.startswith("exit code 1") else "exit code 1" for outcome in outcomes])
        self.expect("pending", "money moved by settlement", difference(self.service.internal_balances(), before), {})

    def retry(self):
        """Case.end() calls this after each operator action."""
        if self.model.result() != "pending":
            return
        self.service.await_idle()
        self.repeat_while_pending()
        self.settle_while_pending()
        if "pending" in self.seen:
            self.seen["pending"] |= observers.of_banks(self.service, self.opening)
            return
        self.expect("pending", "follow-ups", self.try_follow_up(self.xid, *self.entry.follow_up), "rejected")
        self.check_remainder("pending")
        self.check_result("pending")
        self.expect("pending", "figures", self.figures(with_metrics=False)[1], {})
        self.observe("pending")
        self.check_status("pending")

    def check_status(self, stage):
        statuses = self.seen[stage]["statuses"]
        self.expect(stage, "statuses", statuses, {"iso_status": "PDNG", "state": statuses["state"] if statuses["state"] in STATES[self.result()]
                                                  else " or ".join(sorted(STATES[self.result()]))})

    def act(self, verb, *options):
        before = self.customers()
        super().act(verb, *options)
        if verb == "forget" and self.row.corrected_as:
            self.expect("ended", "money moved by forgetting", difference(self.customers(), before), {})

    # The dismissal

    def correct(self):
        cluster, stage = self.service, "dismissed"
        customers = self.customers()
        is_consistent, checks_alert = not cluster.inconsistencies(), False
        if not is_consistent:
            self.expect_soon(stage, "review item", lambda: cluster.needs_correction(self.xid), True)
            before = cluster.internal_balances()
            self.expect(stage, "settlement", [outcome[:11] for outcome in cluster.settle()], ["exit code 1"] * 2)
            self.expect(stage, "money moved by settlement", difference(cluster.internal_balances(), before), {})
            self.expect(stage, "stop", [currency for currency, row in cluster.positions().items() if row.get("stop")], [self.entry.currency])
            if checks_alert := not cluster.has_alerted:  # It fires only after a stop has lasted, so one case waits for it.
                cluster.has_alerted = True
                self.expect_soon(stage, "alert", self.stop_alert, ["critical"])
        if not cluster.needs_correction(self.xid):
            if is_consistent:  # The banks that have legs on settlement accounts agree with each other.
                self.row.corrected_as = "paid" if self.entry.banks[0] in self.model.booked else "unpaid"
            return
        accept = "recovery", "accept", f"correction:{self.xid}", "--settle-as", self.row.corrected_as, "--reason", "test"
        self.expect(stage, "correction", cluster.outcome_of(*accept), "done")
        cluster.await_idle()
        corrected = cluster.internal_balances()
        cluster.ctl(*accept)
        cluster.await_idle()
        self.expect(stage, "money moved by a second correction", difference(cluster.internal_balances(), corrected), {})
        self.expect(stage, "money moved by the correction", difference(self.customers(), customers), {})
        self.expect(stage, "review item", cluster.needs_correction(self.xid), False)
        self.expect(stage, "invariants", cluster.inconsistencies(), {})
        if checks_alert:
            self.expect_soon(stage, "alert", self.stop_alert, [])

    def stop_alert(self):
        return [alert["severity"] for alert in self.service.alerts() if alert.get("rule") == f"settlement-stopped.{self.entry.currency}"]

    # The stages

    def lend(self):
        """Runs on the previous business day."""
        self.open_accounts()
        self.entry.lend()

    def begin(self):
        cluster, entry = self.service, self.entry
        self.opening = cluster.internal_balances()
        if not entry.lends_earlier:
            self.open_accounts()
        cluster.make_debt(entry.currency)  # This must be settled in spite of a customer's open case.
        earlier_cases = len(cluster.case_xids)
        entry.prepare()
        if len(cluster.case_xids) > earlier_cases:
            self.earlier_figures = figures_of_cases(cluster, with_metrics=True)
        if not entry.is_settlement and not self.row.is_damaged():
            equal(cluster.settle(), ["done", "done"])
        cluster.await_idle()
        self.seen["before"] = observers.of_banks(cluster, self.opening)
        self.earlier_limits = observers.limits(cluster, entry)
        client = self.interrupt(self.row.decision)
        cluster.case_xids.append(self.xid)
        equal(cluster.do("tx", "show", self.xid)["type"] or "transfer", entry.type)
        return client

    def force_and_end(self, client):
        for bank, commit in self.row.outcomes.items():
            self.act("resolve", "--commit" if commit else "--rollback", "--branch", bank)
            self.model.force(bank, commit)
        if self.row.outcomes and not self.entry.waits_for_decision:
            self.repeat_while_pending()
        if self.row.ending == "final abort":
            self.entry.prevent_retry()
            self.act("abort")
            self.service.do("fault", "clear")
            self.model.decide(False)
        else:
            self.decide(self.row.decision)
        equal(self.model.decision, self.row.decision)
        if client:
            reply_of(client, "", PATIENCE_S)
        self.retry()
        if self.row.outcomes:
            self.end(self.row.ending)
        if self.entry.is_stored and not (self.entry.is_overdue and self.row.ending == "final abort"):
            self.service.await_schedule(self.entry.key)
        self.service.await_idle()

    def run_stages(self, earlier_figures):
        """Returns the figures of the day's cases, including this one."""
        cluster, entry = self.service, self.entry
        self.earlier_figures = earlier_figures
        self.force_and_end(self.begin())
        self.check_result("ended")
        if self.result() == "unpaid" and not (entry.is_stored and self.model.result() == "free" and self.row.ending != "final abort"):
            self.expect_soon("ended", "limits", lambda: observers.limits(cluster, entry), self.earlier_limits)  # An abort frees them with a delay.
        self.observe("ended")
        if entry.is_overdue:
            self.expect_soon("ended", "arrears alert", lambda: "2 loans" in observers.arrears_alert(cluster),
                             self.seen["ended"]["loans"]["show"]["arrears_minor"] != 0)
        if self.result() == "dismissed":
            self.check_status("ended")
            self.correct()
        self.check_remainder("ended")
        self.seen["settled"] = {"settlement": cluster.settle(), **observers.of_banks(cluster, self.opening),
                                "balances": observers.anonymous(self.customers(), entry)}
        self.seen["settled"]["follow-up"] = self.try_follow_up(self.xid, *entry.follow_up)
        answer = self.send()
        if entry.is_stored and self.result() != "unpaid":
            cluster.await_schedule(entry.key)
        cluster.await_idle()
        self.observe("repeated", keys=answer, settlement=cluster.settle())
        entry.restore()
        figures, self.seen["ended"]["figures"] = self.figures(with_metrics=True)
        self.is_complete = True
        return figures

    def finish(self):
        if (finished := self.entry.finish()) is not None:
            self.service.await_idle()
            self.seen["finished"] = self.seen.get("finished", {}) | {
                "loans": finished | observers.loan(self.service, self.entry.loan)["show"], "balances": observers.anonymous(self.customers(), self.entry)}


def difference(now, before):
    return {account: change for account, minor in now.items() if (change := minor - before.get(account, 0))}
