# SPDX-License-Identifier: GPL-3.0-or-later
"""Forces every subset of a payment's banks both ways, against both decisions, and ends the case in every way.

The request is repeated after each ambiguous answer and each operator action. The answers, the balances, the payment's state and the
event feed must agree with the model in keys.py.

Guarantee: An idempotency key is paid at most once.
Guarantee: Retries and forced outcomes do not change that, under any protocol.
Guarantee: The answer to a repeated key agrees with the bookings, and is pending while a forced outcome awaits or contradicts the decision.
"""
import itertools
import json
import random
import sys
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from entries import ENTRIES
from hosts.harness import Cluster
from keys import Key
from support.cases import NEW_SEED, argument_parser, report
from support.checks import attempts, equal, eventually
from support.daemon import Daemon
from support.failures import DECISION_PENDING, FEED_INTERRUPTED, ROW_INTERRUPTED, TRANSIENT, UNAVAILABLE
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


@contextmanager
def running_service(arguments):
    timeouts = "--prepare-timeout-ms", 60000
    if arguments.hosts:
        with Cluster(arguments.bin, init_options=("--protocol", arguments.protocol, *timeouts)) as cluster:
            cluster.start()
            yield Service(cluster, cluster.command, lambda: cluster.primary().client)
        return
    replicas = ("--faults", 1) if arguments.protocol.startswith(("paxos", "raft")) else ()
    with Daemon(arguments.bin, "--no-demo-accounts", "--protocol", arguments.protocol, *replicas, *timeouts) as daemon:
        yield Service(daemon, lambda *words: [daemon.ctl_program, "--json", *words], lambda: daemon.client)


class Case:
    def __init__(self, service, name, entry, crashes):
        self.service, self.crashes = service, crashes
        self.entry = ENTRIES[entry](service, name)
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

    def interrupt(self, decision):
        """Leaves every branch of the first attempt prepared. Returns the first client."""
        for account, bank in self.entry.accounts().items():
            eventually(lambda: self.service.do("account", "open", account, "--node", bank, "--balance", OPENING // 100), retrying=UNAVAILABLE)
        self.entry.prepare()
        if self.crashes:
            self.service.do("fault", "add", f"crash {'after' if decision else 'before'} force COMMIT at T")
        else:
            self.service.do("fault", "add", f"{'hold' if decision else 'drop'} YES from A always")
        client = self.entry.start()

        def prepared():
            for row in self.service.do("tx", "list", "--filter", f"is:open {self.entry.key}")["transactions"]:
                if [branch["state"] for branch in self.service.do("tx", "show", row["xid"])["branches"]] == ["prepared"] * len(self.entry.banks):
                    return row["xid"]
        self.xid = eventually(prepared, PATIENCE_S)
        if self.crashes:
            reply_of(client, "", PATIENCE_S) if client else None
            eventually(lambda: self.service.client().nodes()["T"].state == "down", PATIENCE_S)
            assert self.entry.send() in ("unknown", "stored")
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
        client = self.interrupt(decision)
        for bank, commit in outcomes.items():
            self.act("resolve", "--commit" if commit else "--rollback", "--branch", bank)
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


def all_cases(entries):
    for entry in entries:
        banks = ENTRIES[entry].banks
        for choice, decision in itertools.product(itertools.product((None, True, False), repeat=len(banks)), (True, False)):
            if outcomes := {bank: commit for bank, commit in zip(banks, choice) if commit is not None}:
                yield entry, outcomes, decision


def check_feed(service, cases):
    service.do("subscription", "add", "books", "--from", "start")
    events = {}

    def agrees():
        for line in service.ctl("publish", "books", "--to", "-", "--once").output.splitlines():
            if "specversion" in line:
                events[json.loads(line)["id"]] = json.loads(line)
        for case, closed_as in cases:
            equal(events.get(f"{case.xid}/closed", {"data": {}})["data"].get("result"), closed_as)
            equal(f"{case.xid}/committed" in events, case.model.decision or closed_as == "paid")
            if case.model.result() == "paid":
                equal([event for event in events.values() if "refused" in event["type"] and event["subject"] == case.entry.key], [])
        return True
    eventually(agrees, PATIENCE_S, retrying=FEED_INTERRUPTED)


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--protocol", default="2pc-pa")
    parser.add_argument("--hosts", action="store_true", help="run on three hosts with etcd")
    parser.add_argument("--entries", nargs="+", choices=ENTRIES, default=list(ENTRIES))
    parser.add_argument("--all-endings", action="store_true", help="run each case with every ending, instead of one")
    parser.add_argument("--sample", type=int, help="run only so many cases")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    arguments = parser.parse_args()
    report(f"To repeat these cases, pass --seed {arguments.seed}.")
    rng = random.Random(f"{arguments.seed} {arguments.protocol}")
    planned = []
    for entry, outcomes, decision in all_cases(arguments.entries):
        can_be_kept = outcomes == dict.fromkeys(ENTRIES[entry].banks, not decision)
        endings = ENDINGS if arguments.all_endings else ("keep", rng.choice(ENDINGS[2:]), "close") if can_be_kept else (rng.choice(ENDINGS),)
        planned += [(can_be_kept, entry, outcomes, decision, ending) for ending in endings]
    rng.shuffle(planned)
    if arguments.sample:  # One half of a sample are the rare cases.
        rare, usual = ([case for case in planned if case[0] == kept] for kept in (True, False))
        planned = rare[:arguments.sample // 2] + usual[:arguments.sample // 2]
    may_crash = arguments.protocol.startswith("2pc")  # Other protocols finish a payment without its coordinator.
    with running_service(arguments) as service:
        (service.directory / "rules").write_text("rule large 60 amount>=500\n")
        eventually(lambda: service.do("risk", "load", service.directory / "rules", "--reason", "test"), retrying=UNAVAILABLE)
        cases, seen = [], Counter()
        for number, (_, entry, outcomes, decision, ending) in enumerate(planned):
            crashes = may_crash and rng.random() < 0.5
            report(f"K{number:04}: {entry}, forced {outcomes}, decision {decision}, {'crash' if crashes else 'lost votes'}, {ending}")
            case = Case(service, f"K{number:04}", entry, crashes)
            cases.append((case, case.run(outcomes, decision, ending)))
            seen[f"decision {case.model.decision}"] += 1
            seen[case.model.result()] += 1
        check_feed(service, cases)
        for case, _ in cases:  # No later retry of the schedule has paid anything.
            case.check()
        assert service.do("log", "verify")["whole"] if not arguments.hosts else True
        assert seen["decision True"] and seen["decision False"], seen
        report(f"{len(cases)} cases have passed: {dict(seen)}")


if __name__ == "__main__":
    main()
