#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Model-based test of the service: seeded random sequences of commands go to a real indoubtd and to the model in ledger.py."""
import shlex
import sys
import tempfile
import time
import traceback
from argparse import BooleanOptionalAction
from collections import Counter
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
import settlement
import trades
from controls import coverage
from controls.deployment import Deployment
from controls.steps import ControlSequence
from sequence import Sequence
from service import Failure, Service
from simulated_service import SimulatedService
from support.cases import NEW_SEED, argument_parser
from support.requirements import require_modules

# Each kind of step, with the outcomes that a run must have seen. The other outcomes are checked too, whenever they occur.
OUTCOMES = {
    "open": "done, name in use",
    "limit": "done, own account",
    "alias": "done, name in use, card number as alias",
    "freeze": "done, own account",
    "unfreeze": "done",
    "close": "done, closed, frozen, payer of an authorisation, payee of an authorisation, no account for the balance",
    "payment": "committed, scheduled, insufficient funds, above daily limit, above maximum balance, frozen, closed, wrong currency, "
    "not a wallet, own account, unused option, zero amount",
    "follow-up": "committed, nothing left, more than is left, cannot be continued, not compensated, partial name, other currency, "
    "zero amount, frozen, insufficient funds, above daily limit, above maximum balance",
    "repeated payment": "duplicate, key of another payment",
    "repeated scheduled payment": "duplicate, key of another payment",
    "repeated follow-up": "duplicate, key of another payment",
    "import": "committed, scheduled, insufficient funds, frozen, above daily limit, above maximum balance, unknown account, "
    "alias with --open-accounts, unsupported file",
    "import again": "committed, committed before, scheduled before, insufficient funds, unpaid row equals one of another file",
    "cancel": "done, too late",
    "scheduled": "committed, failed, waits for funds, retried after a deposit, no funds until the day ended",
    "order of a day": "wage before rent, rent before wage, two debits with funds for one",
    "day": "began while stopped, midnight while running",
    "resolve": "done, partial name",
    "forced": "commit of a commit, commit of an abort, rollback of a commit, rollback of an abort",
    "compensate": "done, insufficient funds",
    "restart": "after SIGTERM, after SIGKILL",
    "type": "none, transfer, top-up, withdraw, deposit, cash, fee, correct, card-authorise, card-capture, card-capture-part, "
    "card-release, refund, return",
    "exactly": "the overdraft limit, the maximum balance, the daily limit",
    "case": "follow-up with a key, follow-up without a key, follow-up named by its authorisation, follow-ups at once, "
    "release to a frozen account, release above the maximum balance, return above the daily limit, refund after a returned refund, "
    "return of an imported payment, authorisation expired",
}

OUTAGES = {"outage": "h1, h2, h3", "with a dead host": "payment, follow-up, cancel, a new day"}


def labels(table):
    return [f"{kind}: {outcome}" for kind, outcomes in table.items() for outcome in outcomes.split(", ")]


def required_outcomes(arguments):
    if arguments.applications:
        import applications  # Only some modes need the modules of gRPC.

        return applications.OUTCOMES
    if arguments.settlement:
        return settlement.OUTCOMES
    return coverage.OUTCOMES if arguments.controls else OUTAGES if arguments.hosts else trades.OUTCOMES if arguments.trades else OUTCOMES


def new_sequence(seed, arguments, directory):
    if arguments.controls:
        require_modules("grpc", "google.protobuf")  # for the example service

        return ControlSequence(seed, partial(Deployment, arguments.bin, directory), arguments.patience, arguments.features)
    if arguments.settlement:
        return settlement.SettlementSequence(seed, partial(settlement.LedgerDeployment, arguments.bin, directory), arguments.patience)
    if arguments.hosts:
        require_modules("grpc", "google.protobuf")
        from outages import OutageSequence, ThreeHosts

        return OutageSequence(seed, partial(ThreeHosts, arguments.bin, directory, arguments.hosts), arguments.patience)
    if arguments.applications:
        from applications import ApplicationSequence

        return ApplicationSequence(seed, partial(Service, arguments.bin, directory), arguments.patience)
    service = partial(SimulatedService, seed=seed) if arguments.simulated else Service
    return (trades.TradeSequence if arguments.trades else Sequence)(seed, partial(service, arguments.bin, directory), arguments.patience)


def run_sequence(seed, arguments, wanted):
    """Returns how often each outcome was seen, or None after a failure."""
    with tempfile.TemporaryDirectory(prefix="indoubt-model-") as directory:
        sequence = new_sequence(seed, arguments, Path(directory))
        started = time.monotonic()
        try:
            sequence.run(arguments.steps, wanted)
        except Exception as error:
            print(*sequence.transcript, sep="\n")
            print("The end of the log of indoubtd:", *Path(directory, "daemon.log").read_text().splitlines()[-10:], sep="\n    ")
            print(f"FAILED: seed {seed}, step {sequence.steps_begun}: {error if isinstance(error, Failure) else traceback.format_exc()}")
            replay = [sys.executable, "-B", __file__, "--bin", arguments.bin, "--seed", seed, "--steps", sequence.steps_begun]
            replay += ["--controls"] * arguments.controls + ["--trades"] * arguments.trades + ["--applications"] * arguments.applications
            replay += ["--hosts", arguments.hosts, "--steps", arguments.steps] if arguments.hosts else []  # The outages depend on the steps.
            replay += ["--settlement", "--steps", arguments.steps] if arguments.settlement else []  # So does the agent's step.
            replay += [] if arguments.features is coverage.FEATURES else ["--features", *arguments.features]
            print("Replay:", shlex.join(map(str, replay + ["--simulated"] * arguments.simulated)))
            return None
        print(f"Seed {seed}: {sequence.steps_begun} steps passed in {time.monotonic() - started:.0f} s.", flush=True)
        return sequence.seen


def main():
    parser = argument_parser(__doc__)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--simulated", action="store_true", help="run the service over a simulated cluster and clock")
    mode.add_argument("--controls", action="store_true", help="generate risk rules, reviews, standing orders, loans and external accounts")
    mode.add_argument("--trades", action="store_true", help="generate trades in securities")
    mode.add_argument("--applications", action="store_true", help="pay as two applications and a user, with colliding keys")
    mode.add_argument("--settlement", action="store_true", help="name a settlement agent, and tally what each bank owes")
    mode.add_argument("--hosts", choices=("etcd-2pc", "raft-2pc"), help="run on three hosts with this protocol, each host dead in turn")
    parser.add_argument(
        "--features", nargs="*", choices=coverage.FEATURES, default=coverage.FEATURES, help="with --controls, leave out the other features"
    )
    parser.add_argument("--seed", type=int, default=1, help="seed of the first sequence")
    parser.add_argument("--new-seed", dest="seed", action="store_const", const=NEW_SEED, help="use the gate's rotation, or a random seed")
    parser.add_argument("--sequences", type=int, default=1, help="number of sequences, with consecutive seeds")
    parser.add_argument("--steps", type=int, default=170, help="steps of each sequence")
    parser.add_argument("--patience", type=float, default=60, help="seconds that the service may take to reach the expected state")
    parser.add_argument(
        "--coverage", action=BooleanOptionalAction, help="go on until every required outcome was seen, or fail after twice the steps"
    )
    parser.add_argument("--require", nargs="+", default=[], metavar="OUTCOME", help="fail unless these outcomes were seen")
    arguments = parser.parse_args()

    required = labels(required_outcomes(arguments))
    seen = Counter()
    seeds = range(arguments.seed, arguments.seed + arguments.sequences)
    for seed in seeds:
        wanted = [label for label in required if not seen[label]] if arguments.coverage and seed == seeds[-1] else []
        if (outcomes := run_sequence(seed, arguments, wanted)) is None:
            return 1
        seen += outcomes
    if arguments.coverage:
        print(*(f"{count:6} {label}" for label, count in sorted(seen.items())), sep="\n")
    if missing := [label for label in arguments.require + (required if arguments.coverage else []) if not seen[label]]:
        print("FAILED: these outcomes were never exercised:", *missing, sep="\n    ")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
