# SPDX-License-Identifier: GPL-3.0-or-later
"""Injects faults under traffic. The causes that the cluster names must be the injected ones, the next steps that it offers must end them,
and its share of failed requests must be the one that the client has seen."""
import itertools
import random
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from alerts.health_test import ExternalBank, Hosts, Site
from hosts.workload import BANKS, OPENING_MINOR, Transfer
from support.api import events, grpc
from support.cases import NEW_SEED, argument_parser, report
from support.checks import equal, eventually

SYMPTOMS = "failing-commits.cluster", "insufficient-funds.cluster"
REPLICATED = "raft-2pc", "paxos-commit", "paxos-commit-fast"
# The refusals that have another name in gRPC.
CODES = {"restarted-since": "wrong-incarnation", "not-the-leader": "not-leader", "external-accounts-error": "accounts-error"}


@dataclass
class Request:
    banks: set
    sent: float
    answered: float = None
    reason: str = None  # why it failed


class Traffic:
    """Submits five payments a second without waiting for their answers, and keeps its own tally."""

    def __init__(self, client, seed):
        self.client, self.rng, self.requests, self.done = client, random.Random(seed), [], threading.Event()
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def run(self):
        with ThreadPoolExecutor(400) as pool:
            for number in itertools.count():
                if self.done.wait(0.2):
                    return
                banks = self.rng.sample(BANKS, self.rng.choice((2, 3, 3)))
                transfer = Transfer.between(f"p{number}", banks, self.rng, 10 * OPENING_MINOR if number % 20 == 7 else None)
                self.requests.append(Request(set(banks), time.time()))
                pool.submit(transfer.submit, Recorder(self.client, self.requests[-1]), 600)

    def stop(self):
        self.done.set()
        self.thread.join()

    def wait_until_paid(self, count=8):
        """Waits for that many consecutive payments that did not fail, except for a lack of funds."""
        start = len(self.requests)
        eventually(lambda: len(last := self.requests[start:-2][-count:]) == count and all(one.answered and one.reason in (None, "insufficient-funds") for one in last))

    def wait_for_more(self, count):
        start = len(self.requests)
        eventually(lambda: len(self.requests) >= start + count)


@dataclass
class Recorder:
    client: object
    request: Request

    def call(self, *arguments, **fields):
        try:
            reply = self.client.call(*arguments, **fields)
            if reply.outcome == events.OUTCOME_ABORT:
                self.request.reason = events.Refusal.Name(reply.refusal).removeprefix("REFUSAL_").lower().replace("_", "-")
            if reply.outcome == events.OUTCOME_NONE:
                self.request.reason = "outcome-unknown"
            return reply
        except grpc.RpcError as error:
            self.request.reason = error.code().name.lower().replace("_", "-")
            raise
        finally:
            self.request.answered = time.time()


@dataclass
class Fault:
    name: str
    commands: list  # of indoubtctl, or functions of the site
    causes: list  # the names of the alerts that are true; one of them must be raised
    facts: dict = field(default_factory=dict)  # what that alert must say besides
    stuck: bool = True  # whether payments wait for it

    def inject(self, site):
        for command in self.commands:
            command(site) if callable(command) else site.json(*command)

    def is_named_by(self, alert):
        return alert["name"] in self.causes and all(value(alert[key]) if callable(value) else alert[key] == value for key, value in self.facts.items())


def rule(name, text, *causes, **options):
    return Fault(name, [("fault", "add", text)], list(causes), **options)


def faults_at(bank, rng):
    """One of each kind, which concerns only this bank."""
    silent, down, links = f"no-answer.{bank}", f"node-down.{bank}", [f"cut-link.T.{bank}", f"cut-link.{bank}.T"]
    message = lambda: rng.choice([f"PREPARE from T to {bank}", f"YES from {bank} to T", f"COMMIT from T to {bank}"])
    return [Fault("down", [("node", "crash", bank)], [down], {"disk": None}),
            Fault("suspended", [("node", "pause", bank)], [f"node-suspended.{bank}"]),
            rule("crash", f"crash {rng.choice(['before', 'after'])} force {rng.choice(['PREPARED', 'COMMIT'])} at {bank} always", down),
            rule("drop", f"drop {message()} always", silent),
            rule("delay", f"delay {rng.choice([1500, 3000])}ms {message()}", silent, stuck=False),
            rule("hold", f"hold {rng.choice(['PREPARE', 'COMMIT'])} from T to {bank} always", f"held-message.{bank}"),
            rule("cut", f"cut {rng.choice([f'T and {bank}', f'T to {bank}', f'{bank} to T'])}", *links),
            rule("partition", f"partition {bank} from {','.join(sorted(set('T' + BANKS) - {bank}))}", *links),
            rule("slow-disk", f"slow disk {rng.choice([500, 2000])}ms at {bank}", silent, facts={"disk": "slow"}, stuck=False),
            rule("full-disk", f"full disk at {bank}", down, facts={"disk": "full"})]


def faults_at_the_coordinator(rng):
    return [rule("coordinator-crash", f"crash {rng.choice(['before', 'after'])} force COMMIT at T", "node-down.T"),
            rule("coordinator-slow-disk", "slow disk 600ms at T", "no-answer.T", facts={"disk": "slow"}, stuck=False),
            rule("coordinator-full-disk", "full disk at T", "node-down.T", facts={"disk": "full"}, stuck=False)]


def lost_majority(members, away, *others):
    """In three-phase commit, the members are the banks of one payment, which may be only two."""
    def fact(lost):
        return lost and set(lost["members"]) <= set(members) and lost["away"] == [node for node in away if node in lost["members"]] and lost["needed"] == 2

    def await_open_payments(site):
        """Only a payment that is open when its coordinator crashes can lose its majority."""
        eventually(lambda: not others or site.json("tx", "list", "--filter", "is:open")["matched"] >= 5)

    commands = [*(("node", "crash", node) for node in away), await_open_payments, *(("node", "crash", node) for node in others)]
    return Fault("majority", commands, [f"node-down.{node}" for node in (*away, *others)], {"lost_majority": fact})


def live_causes(site):
    return [one for one in site.json("alerts", codes=(0, 1))["alerts"] if not one["over"] and one["name"] not in SYMPTOMS]


def diagnosis(site, faults, injected):
    """Returns the first cause, once one of `faults` is named and nothing else is blamed."""
    causes = live_causes(site)
    summary = [(one["name"], one["text"], len(one["payments"])) for one in causes]
    assert all(any(one["name"] in fault.causes for fault in injected) for one in causes), f"a healthy node is blamed: {summary}"
    named = [one for one in causes for fault in faults if not one["mended"] and fault.is_named_by(one) and (one["payments"] or not fault.stuck)]
    assert named, f"the cause is not named: {summary}"
    return next(one for one in causes if not one["mended"])


def take(site, cause):
    actions = cause["next_step"]["actions"]
    report(f"{cause['name']}: {cause['text']}. Next step: {cause['next_step']['text']}")
    assert actions, f"no step is offered: {cause}"
    for action in actions:
        if action["action"] == "remove-fault":
            site.json("fault", "clear", action["fault"])
        elif action["action"] in ("restart", "resume"):
            site.json("node", action["action"], action["node"])
        else:  # Indoubt cannot take this step itself.
            getattr(site, action["action"].replace("-", "_"))()


def compare_shares(site, requests):
    """On a slow machine the oldest answers have left the window, and those at its edge may or may not count."""
    asked = time.time()
    counted = site.json("status", codes=(0, 1))["requests"]
    surely = [one for one in requests if one.sent > time.time() - counted["window_s"] + 1]
    perhaps = [one for one in requests if one.answered > asked - counted["window_s"]]
    reasons = Counter()
    for row in counted["reasons"]:
        reasons[CODES.get(row["code"], row["code"])] += row["requests"]
        if row["node"]:
            assert row["requests"] <= sum(row["node"] in one.banks for one in perhaps if one.reason), row
    least, most = (Counter(one.reason for one in some if one.reason) for some in (surely, perhaps))
    assert len(surely) <= counted["answered"] <= len(perhaps), (len(surely), counted)
    assert least <= reasons <= most, f"the client has seen {dict(most)}, but the cluster reports {counted}"
    equal(counted["failed"], reasons.total())
    report(f"{counted['failed']} of {counted['answered']} requests failed: {dict(reasons)}")


def no_abort_is_refused(site):
    """Without a majority, a bulk action must not call an abort safe that the coordinator then refuses."""
    done = site.json("tx", "abort", "--filter", "is:stuck", "--yes", codes=(0, 1))
    equal([row for row in done.get("results", []) if row["error"]], [])


def run(site, faults, seed):
    traffic = Traffic(site.payer(), seed)
    try:
        traffic.wait_until_paid()
        for fault in faults:
            report(f"injecting {fault.name}: {[one for one in fault.commands if not callable(one)]}")
            fault.inject(site)
        traffic.wait_for_more(25)
        remaining = [fault for fault in faults if fault.causes]
        if not remaining:
            eventually(lambda: equal(live_causes(site), []))
        while remaining:
            cause = eventually(lambda: diagnosis(site, remaining, faults), 60)
            if cause["lost_majority"] and not isinstance(site, Hosts):
                no_abort_is_refused(site)
            take(site, cause)
            eventually(lambda: all(one["id"] != cause["id"] or one["mended"] for one in live_causes(site)))
            if cause["lost_majority"]:  # Each of the other nodes is still a cause.
                while others := [one for one in live_causes(site) if one["kind"] == "node-down" and not one["mended"]]:
                    take(site, others[0])
                    eventually(lambda: all(one["id"] != others[0]["id"] or one["mended"] for one in live_causes(site)))
            remaining = [fault for fault in remaining if cause["name"] not in fault.causes]
        traffic.wait_until_paid()
        traffic.stop()
    finally:
        traffic.done.set()
    eventually(lambda: compare_shares(site, traffic.requests) or True, 10)
    eventually(lambda: equal(site.json("tx", "list", "--filter", "is:stuck")["matched"], 0))
    true = {*SYMPTOMS, *(name for fault in faults for name in fault.causes)}
    equal({one["rule"] for one in site.webhook.received if not one["rule"].startswith("flapping.")} - true, set())


class StalledBank(ExternalBank):
    def check_accounts(self):
        self.store.process.thaw()


class EtcdHosts(Hosts):
    def etcd_majority(self):
        return [host.etcd for host in self.hosts.values()][1:]

    def restore_etcd(self):
        for member in self.etcd_majority():
            member.thaw()


def cases_of(seed):
    """Maps each name to a fixture and its faults."""
    rng = random.Random(seed)
    with_protocol = lambda *options: lambda programs: Site(programs, "--protocol", *options)
    cases = {fault.name: (Site, [fault]) for fault in faults_at(rng.choice(BANKS), rng) + faults_at_the_coordinator(rng)}
    cases["duplicate"] = Site, [rule("duplicate", "duplicate any always")]
    for protocol in REPLICATED:
        # Only Raft elects another coordinator.
        away = sorted(rng.sample(["T", "T2", "T3"], 2)) if protocol == "raft-2pc" and seed % 2 else ["T2", "T3"]
        fault = lost_majority(["T", "T2", "T3"], away)
        fault.stuck = "T" not in away
        cases[protocol] = with_protocol(protocol, "--faults", 1), [fault]
    for protocol in "3pc-quorum", "3pc-e3pc":
        cases[protocol] = with_protocol(protocol), [lost_majority(list(BANKS), ["A", "B"], "T")]
    for number in range(3):
        cases[f"pair-{number + 1}"] = Site, [rng.choice(faults_at(bank, rng)) for bank in rng.sample(BANKS, 2)]
    cases["stalled-accounts"] = StalledBank, [Fault("stall", [lambda site: site.store.process.freeze(), lambda site: site.webhook.expect("external-accounts.B", "firing")],
                                                    ["external-accounts.B"], stuck=False)]
    return cases


ETCD = EtcdHosts, [Fault("etcd", [lambda site: [member.freeze() for member in site.etcd_majority()]], ["no-answer.etcd", "etcd.cluster"], stuck=False)]

if __name__ == "__main__":
    parser = argument_parser(__doc__)
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--sample", type=int, help="run only this many cases")
    parser.add_argument("--only", nargs="+", metavar="CASE", help="`etcd` needs three hosts, and runs only if it is named")
    arguments = parser.parse_args()
    cases = cases_of(arguments.seed)
    for name in arguments.only or random.Random(arguments.seed).sample(list(cases), arguments.sample or len(cases)):
        report(f"{name}; to repeat it: {sys.argv[0]} --bin {arguments.bin} --seed {arguments.seed} --only {name}")
        fixture, faults = ETCD if name == "etcd" else cases[name]
        with fixture(arguments.bin) as site:
            run(site, faults, arguments.seed)
    report("All cases have passed.")
