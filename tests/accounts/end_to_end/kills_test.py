# SPDX-License-Identifier: GPL-3.0-or-later
"""Kills the daemon or a store at each step of a payment, which must then commit or abort everywhere and leave nothing prepared."""
import itertools
import random
import sys
import threading
import time
from collections import Counter, namedtuple
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from accounts.end_to_end.stores import start_stores
from deployment import Deployment
from hosts.workload import OPENING_MINOR, Answer
from support.cases import NEW_SEED, argument_parser, report
from support.checks import equal, eventually
from support.failures import UNAVAILABLE
from xa.end_to_end.proxy import Breakpoint

VICTIMS = ("daemon", "B", "C", "D")
# `action` is a call to a store, or the name of a forced record in capitals. On the abort path, A votes NO after the others have prepared.
Step = namedtuple("Step", "path when action node")
ACTIONS = {"commit": {"Prepare": "BCD", "PREPARED": "ABCD", "COMMIT": "TABCD", "Commit": "BCD"},
           "abort": {"Prepare": "BCD", "PREPARED": "BCD", "ABORT": "TBCD", "Abort": "BCD"}}
STEPS = [Step(path, when, action, node) for path, actions in ACTIONS.items() for action, nodes in actions.items() for node in nodes
         for when in ("before", "after")]
SAMPLE = [(victim, Step(*step.split())) for victim, step in [
    ("daemon", "commit after Prepare B"), ("daemon", "commit after COMMIT T"), ("daemon", "commit after Commit C"),
    ("daemon", "abort before Abort D"), ("B", "commit after Commit B"), ("B", "abort before ABORT T"), ("C", "commit after Prepare C"),
    ("C", "commit before Commit C"), ("D", "commit before PREPARED D"), ("D", "commit after Commit D")]]


def kill_at(site, victim_name, step):
    """Returns the payment, or None if a timeout has aborted it before the step."""
    victim, killed = site.stores.get(victim_name, site), threading.Event()
    forced_write = step.action.isupper()

    def kill():
        victim.kill()
        killed.set()
        return victim_name not in ("daemon", step.node)

    site.protocol = "2pc" if step.action == "ABORT" else None  # Presumed abort does not force that record.
    site.pay()
    eventually(site.idle)
    if forced_write:  # The fault stops the node exactly there, and the kill follows.
        site.do("fault", "add", f"crash {step.when} force {step.action} at {step.node}")
    else:
        store = site.stores[step.node]
        store.proxy.set(Breakpoint(lambda seen: seen[-1].startswith(store.statements[step.action]), step.when == "after", kill))
    held = site.client.call("AddFault", rule="hold NO from A", actor="ana").fault.id if step.path == "abort" else None
    transfer = site.transfer(share=OPENING_MINOR if held else None)

    def reached_or_finished():
        nonlocal held
        if killed.is_set():
            return True
        nodes = site.client.call("GetInfo", timeout=1).nodes
        if any(node.state == "down" for node in nodes):
            kill()
        elif held and step.action.lower() == "abort" and sum(node.in_doubt for node in nodes) == len(site.stores):
            rule, held = held, None
            site.client.call("ClearFaults", id=rule, actor="ana")
        return killed.is_set() or (answer.done() and not any(node.instances for node in nodes))

    with ThreadPoolExecutor(1) as client:
        answer = client.submit(transfer.submit, site, 120)
        eventually(reached_or_finished, retrying=UNAVAILABLE)
        if not forced_write:
            if not store.proxy.breakpoint:
                killed.wait()
            store.proxy.set(None)
        if killed.is_set():
            victim.start()
        site.do("fault", "clear")
        if site.client.nodes()[step.node].state == "down":
            site.do("node", "restart", step.node)
    site.check()
    return transfer if killed.is_set() else None


def kill_at_steps(site, trials):
    for victim, step in trials:
        report(f"killing {victim} {step.when} {step.action} at {step.node} on the {step.path} path")
        before = site.client.balances()
        first = len(site.transfers)
        transfer = next(filter(None, (kill_at(site, victim, step) for _ in range(5))), None)
        assert transfer, "the step was never reached"
        # A pays for everything, so its total shows whether this payment has committed.
        others = sum(min(other.legs.values()) for other in site.transfers[first:] if other is not transfer and other.acknowledged())
        def committed():
            return sum(site.client.balances().values()) - sum(before.values()) != others
        if step.path == "abort" or step[1:] == ("before", "COMMIT", "T"):
            eventually(lambda: not committed())
        elif step.action.lower() == "commit":
            eventually(committed)


def kill_under_load(site, kills, seed):
    report(f"replay with --random {kills} --seed {seed}")
    rng, done = random.Random(seed), threading.Event()

    def client(number):
        own = random.Random(f"{seed} {number}")
        while not done.wait(0.05):
            transfer = site.transfer(own.sample("ABCD", own.randint(2, 4)))
            while transfer.submit(site, 5).outcome == "unknown" and not done.wait(0.2):
                pass

    with ThreadPoolExecutor(8) as pool:
        clients = [pool.submit(client, number) for number in range(8)]
        try:
            for _ in range(kills):
                site.pay()
                time.sleep(rng.random())
                victims = [site.stores.get(name, site) for name in rng.sample(VICTIMS, rng.randint(1, 2))]
                for victim in victims:
                    victim.kill()
                for victim in victims:
                    victim.start()
        finally:
            done.set()
    for finished in clients:
        finished.result()


def checker_detects_violations(site):
    def found():
        return {kind for kind, _ in site.violations()}
    site.stop()
    site.transfer().answers.append(Answer("commit"))
    equal(found(), {"wrong answer"})
    site.transfers.pop()
    for store in site.stores.values():
        account, balance = store.columns.split(", ")
        for change, expected in ((1, {"balance"}), (-1, set())):
            store.sql(f"UPDATE {store.table} SET {balance} = {balance} + {change} WHERE {account} = '{store.name}-000001'")
            equal(found(), expected)
    site.start()
    site.hold("hold COMMIT to B always")
    eventually(lambda: {"left prepared", "in doubt", "balance"} <= found())
    site.stores["B"].sql(f"ROLLBACK PREPARED '{site.stores['B'].prepared()[0]}'")
    site.do("fault", "clear")
    eventually(lambda: {"heuristic", "balance"} <= found())


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--every-step", nargs="+", choices=VICTIMS, default=[], help="kill these at every step, instead of a sample")
    parser.add_argument("--sample", type=int, default=len(STEPS), help="with --every-step, let the seed choose only so many steps")
    parser.add_argument("--random", type=int, metavar="KILLS", help="kill at random times under load instead")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--daemon", type=str.split, default=[], help="further options of indoubtd")
    arguments = parser.parse_args()
    with ExitStack() as stack:
        timeout = {"prepare_timeout_ms": 10_000} if arguments.random else {}  # Paxos Commit needs it to end payments that lack a vote.
        site = Deployment(stack, arguments.bin, start_stores(stack), *arguments.daemon, **timeout)
        if arguments.random:
            kill_under_load(site, arguments.random, arguments.seed)
        else:
            steps = sorted(random.Random(arguments.seed).sample(STEPS, arguments.sample), key=STEPS.index)
            kill_at_steps(site, list(itertools.product(arguments.every_step, steps)) or SAMPLE)
        site.pay()
        site.check()
        site.verify()
        report(f"No violations. Answers: {dict(Counter(answer.outcome for transfer in site.transfers for answer in transfer.answers))}")
        if not arguments.random:
            checker_detects_violations(site)


if __name__ == "__main__":
    main()
