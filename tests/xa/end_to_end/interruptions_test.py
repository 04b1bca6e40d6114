#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interrupts a resolution just before and just after its SQL statements, and checks that the servers never end up with opposite outcomes.

The interruption is a SIGKILL for indoubtctl, the daemon or a server, or a second process that wants the opposite outcome. After it, the
test tries the opposite outcome in every way that the command line offers, finishes the transactions and compares the rows.
"""
import contextlib
import itertools
import re
import random
import shutil
import subprocess
import sys
import threading
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import NEW_SEED, argument_parser
from support.checks import wait_for
from support.process import reply_of
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.proxy import Breakpoint, Proxy
from xa.end_to_end.servers import start_servers

CENTS = 25
ACCOUNTS = 10_000
BULK = 3
STOCK = 40
RIVAL_S = 1  # a rival that waits for the paused process gets no longer than this
OPPOSITE = {"--commit": "--rollback", "--rollback": "--commit"}
RESOLVES = re.compile(r"\b((COMMIT|ROLLBACK) PREPARED|XA (COMMIT|ROLLBACK))\b")


class OppositeOutcomes(AssertionError):
    pass


def at_statement(number):
    return lambda statements: len(statements) == number


def at_resolving_statement(number, later=0):
    """At the nth statement that ends a branch, or so many statements later."""
    def reached(statements):
        resolving = [at for at, statement in enumerate(statements) if RESOLVES.search(statement)]
        return len(resolving) >= number and len(statements) - 1 == resolving[number - 1] + later
    return reached


class Trial:
    def __init__(self, stack, programs, kinds):
        self.servers = start_servers(stack, dict(zip(["pg-prod-01", "my-prod-01"], kinds)), ACCOUNTS, tls=False)
        self.proxies = {server: Proxy(server) for server in self.servers}
        self.indoubt = Indoubt(stack, programs)
        for server, proxy in self.proxies.items():
            self.indoubt.attach(server, proxy.port)
        self.accounts = iter(range(ACCOUNTS))
        self.stock = {1: [], BULK: []}
        self.outcomes = itertools.cycle(["--commit", "--rollback", "--rollback", "--commit", "--commit"])

    def prepare(self, count):
        """Returns the accounts of new transfers, by their global ids. The ids share a prefix that no others have."""
        accounts = list(itertools.islice(self.accounts, count))
        transfers = {f"run{accounts[0]:05}-{account:05}": account for account in accounts}
        for name, account in transfers.items():
            for server, cents in zip(self.servers, (-CENTS, CENTS)):
                server.prepare(name, account, cents)
        return transfers

    def take(self, count):
        """Indoubt leaves new branches to their manager for 5 seconds, so transfers are prepared in advance."""
        if not self.stock[count]:
            for size, stock in self.stock.items():
                stock += [self.prepare(size) for _ in range(STOCK - len(stock))]
            self.indoubt.transactions()
            time.sleep(5)
        return self.stock[count].pop()

    def states(self, transfers):
        def state(server, name, account):
            return "prepared" if server.is_prepared(name) else "--commit" if server.change(account) else "--rollback"

        states = {name: {state(server, name, account) for server in self.servers} for name, account in transfers.items()}
        for name, found in states.items():
            if found == set(OPPOSITE):
                raise OppositeOutcomes(f"{name} is committed at one server and rolled back at the other")
        return states

    @staticmethod
    def resolution(transfers, outcome):
        name = next(iter(transfers))
        chosen = [name] if len(transfers) == 1 else ["--filter", "ref:" + name.partition("-")[0], "--yes"]
        return "branches", "resolve", *chosen, outcome, "--reason", "a test"

    def try_the_opposite_and_finish(self, transfers, outcome):
        for options in [[], *(["--server", server.name] for server in self.servers)]:
            if any("prepared" in found for found in self.states(transfers).values()):
                self.indoubt.run(*self.resolution(transfers, OPPOSITE[outcome]), *options)
        # The first attempt may only report that MariaDB or MySQL has forgotten how a branch ended.
        for attempt in [outcome, outcome, OPPOSITE[outcome]]:
            if any("prepared" in found for found in self.states(transfers).values()):
                self.indoubt.run(*self.resolution(transfers, attempt))
        for name, found in self.states(transfers).items():
            if "prepared" in found:
                raise AssertionError(f"{name} cannot be finished")
            expect(sum(server.change(transfers[name]) for server in self.servers), 0, f"the sum of the changes of {name}")

    def interrupt(self, victim, count, server, reached, after):
        """Runs one resolution. Returns the statement at which it was interrupted, or an empty text if it ended before that."""
        transfers, outcome = self.take(count), next(self.outcomes)
        commands = [self.resolution(transfers, outcome)]
        processes, rivals, started = [], [], threading.Lock()
        if victim == "daemon":
            daemon = self.indoubt.start_daemon()
            name, = transfers
            wait_for("the daemon", lambda: self.indoubt.run("tx", "show", name).exit_code == 0)
            commands = [("tx", "resolve", name, outcome, "--branch", one.name, "--reason", "a test") for one in self.servers]

        def action():
            if victim == "rival":
                rivals.append(self.indoubt.begin_ctl(*self.resolution(transfers, OPPOSITE[outcome])))
                with contextlib.suppress(subprocess.TimeoutExpired):
                    rivals[0].wait(RIVAL_S)
                return True
            with started:
                (server if victim == "server" else daemon if victim == "daemon" else processes[0]).kill()
            return False

        point = Breakpoint(reached, after, action)
        self.proxies[server].set(point)
        self.indoubt.transcript.clear()
        replies = []
        for command in commands:
            with started:
                processes.append(self.indoubt.begin_ctl(*command))
            replies.append(reply_of(processes[-1]))
        self.proxies[server].set(None)
        try:
            claims = [outcome] * all(reply.exit_code == 0 for reply in replies)
            claims += [OPPOSITE[outcome] for rival in rivals if reply_of(rival).exit_code == 0]
            if victim == "daemon":
                daemon.kill()
            if victim == "server" and point.statement:
                server.process.wait()
                self.indoubt.run(*self.resolution(transfers, OPPOSITE[outcome]))
                server.start()
            if not point.statement:
                expect(claims, [outcome], f"the result without an interruption ({replies[-1]})")
            for claim in claims if count == 1 or not rivals else []:  # a filter that matches nothing any more is no error
                expect(self.states(transfers), {name: {claim} for name in transfers}, "the branches after exit code 0")
            self.try_the_opposite_and_finish(transfers, outcome)
        except AssertionError:
            print(f"{outcome} of {list(transfers)}: {victim} {'after' if after else 'before'} {point.statement!r} at {server.name}",
                  *replies, *self.indoubt.transcript, sep="\n")
            raise
        return point.statement

    def around_the_resolving_statements(self, victim, count):
        points = [(at_resolving_statement(min(count, 2)), after) for after in (False, True)]
        for server, (reached, after) in itertools.product(self.servers, points):
            expect(bool(self.interrupt(victim, count, server, reached, after)), True, "the breakpoint was reached")
        return len(self.servers) * len(points)

    def at_every_statement(self, victim, count):
        # The number of a statement varies with retries and with the daemon's polling, so counting alone could miss the ones that matter.
        runs = self.around_the_resolving_statements(victim, count)
        for server, after in itertools.product(self.servers, (False, True)):
            number = 1
            while self.interrupt(victim, count, server, at_statement(number), after):
                number, runs = number + 1, runs + 1
        return runs

    def at_one_statement(self, victim, count):
        rng = random.Random(f"{NEW_SEED} {victim} {count}")
        server, after = rng.choice(self.servers), rng.random() < 0.5
        number = rng.randint(1, 20)
        while not self.interrupt(victim, count, server, at_statement(number), after):  # The command has fewer statements.
            assert number > 1, "no statement was interrupted"
            number //= 2
        return 1

    def race(self, times):
        for _ in range(times):
            transfers = self.take(1)
            processes = {outcome: self.indoubt.begin_ctl(*self.resolution(transfers, outcome)) for outcome in OPPOSITE}
            winners = {outcome for outcome, process in processes.items() if reply_of(process).exit_code == 0}
            expect(self.states(transfers), {name: winners for name in transfers}, "the branches after a race with exactly one winner")

    def detects_a_lost_decision(self):
        """The checks can fail: without the decision record, the opposite outcome goes through."""
        def forget_everything():
            shutil.rmtree(self.indoubt.directory / ".config")
            for server, proxy in self.proxies.items():
                self.indoubt.attach(server, proxy.port)

        transfers = self.take(1)
        self.indoubt.do(*self.resolution(transfers, "--commit"), "--server", self.servers[0].name)
        forget_everything()
        with contextlib.suppress(OppositeOutcomes):
            self.try_the_opposite_and_finish(transfers, "--commit")
            raise AssertionError("the test does not notice opposite outcomes")


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--servers", nargs=2, default=["postgresql", "mariadb"], help="a PostgreSQL, and a MariaDB or MySQL")
    parser.add_argument("--every-statement", action="store_true", help="not only the statements that commit or roll back")
    parser.add_argument("--sample", action="store_true", help="with --every-statement, choose one statement for each victim")
    parser.add_argument("--only", nargs="+", choices=["indoubtctl", "server", "rival", "daemon"])
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        trial = Trial(stack, arguments.bin, arguments.servers)
        plan = [("indoubtctl", 1), ("indoubtctl", BULK), ("server", BULK), ("rival", 1), ("daemon", 1)]
        if arguments.every_statement:
            plan += [("server", 1), ("rival", BULK)]
        any_statement = trial.at_one_statement if arguments.sample else trial.at_every_statement
        for victim, count in plan:
            if victim in (arguments.only or [victim]):
                runs = (any_statement if arguments.every_statement else trial.around_the_resolving_statements)(victim, count)
                print(f"{victim}, {count} at once: passed at {runs} points", flush=True)
        trial.race(100 if arguments.every_statement and not arguments.sample else 5)
        trial.detects_a_lost_decision()
        print("passed")


if __name__ == "__main__":
    main()
