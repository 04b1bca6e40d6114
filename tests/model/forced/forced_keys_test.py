# SPDX-License-Identifier: GPL-3.0-or-later
"""Forces every subset of a payment's banks both ways, against both decisions, and ends the case in every way.

The request is repeated after each ambiguous answer and each operator action. The answers, the balances, the payment's state and the
event feed must agree with the model in keys.py.

Guarantee: An idempotency key is paid at most once.
Guarantee: Retries and forced outcomes do not change that, under any protocol.
Guarantee: The answer to a repeated key agrees with the bookings, and is pending while a forced outcome awaits or contradicts the decision.
"""
import json
import random
import sys
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from case import ENDINGS, PATIENCE_S, Case, Service, forced_outcomes
from entries import ENTRIES
from hosts.harness import Cluster
from support.cases import NEW_SEED, argument_parser, report
from support.checks import equal, eventually
from support.daemon import Daemon
from support.failures import FEED_INTERRUPTED, UNAVAILABLE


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


def all_cases(entries):
    return ((entry, outcomes, decision) for entry in entries for outcomes, decision in forced_outcomes(ENTRIES[entry].banks))


def check_feed(service, cases):
    service.do("subscription", "add", "books", "--since", "start")
    events = {}

    def agrees():
        for line in service.ctl("publish", "books", "--to", "-", "--once").output.splitlines():
            if "specversion" in line:
                events[json.loads(line)["id"]] = json.loads(line)
        for case, closed_as in cases:
            reported = events.get(f"{case.xid}/closed", {"data": {}})["data"].get("result")
            if reported and not closed_as and set(case.model.forced.values()) == {case.model.decision}:
                closed_as = "paid" if case.model.decision else "unpaid"  # It has closed by itself before the test forgot its branches.
            equal(reported, closed_as)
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
        eventually(lambda: service.do("risk", "load", "--allow-weaker-rules", service.directory / "rules", "--reason", "test"), retrying=UNAVAILABLE)
        cases, seen = [], Counter()
        for number, (_, entry, outcomes, decision, ending) in enumerate(planned):
            crashes = may_crash and rng.random() < 0.5
            report(f"K{number:04}: {entry}, forced {outcomes}, decision {decision}, {'crash' if crashes else 'lost votes'}, {ending}")
            case = Case(service, f"K{number:04}", ENTRIES[entry], crashes)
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
