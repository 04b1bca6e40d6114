# SPDX-License-Identifier: GPL-3.0-or-later
"""Damages each file of a data directory in each way, running and stopped, and follows the commands that `indoubtctl doctor` prints.

A case is named FILE:DAMAGE:running|stopped:STEP. A step says which copies the operator has, and only a cluster that asks for a recovery needs one.
With --manual, the operator takes the steps of the released manual instead, as a recovery script does.
"""
import itertools
import random
import re
import shutil
import signal
import sys
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from recovery import damage
from recovery.doctor import Operator
from recovery.history import FIRST_START, LATE_CONTROLS, LATE_FORBIDDEN, LATE_SETTINGS, WHY, Bank
from support.api import grpc
from support.cases import NEW_SEED, argument_parser, report
from support.checks import PATIENCE_S, equal, eventually, matches, wait_for
from support.failures import TRANSIENT

STEPS = ["no-copy", "newest-copy", "backup-copy", "rehearsed-copy", "restore"]
KNOWN_FAULTS = ["A.db:deleted:running:no-copy", "A.db:emptied:stopped:backup-copy", "A.db:deleted:stopped:rehearsed-copy",
                "T.db.lock:deleted:stopped:no-copy", "T.db:deleted:stopped:restore", "T.db:deleted:stopped:backup-copy",
                "risk.txt:deleted:stopped:newest-copy", "risk.txt:zeroed:running:no-copy",
                "people.json:older:stopped:no-copy", "rules.json:zeroed:stopped:no-copy", "journal.sqlite-shm:emptied:running:no-copy"]


class MappingLost(Exception):
    """SQLite maps its -shm files into memory. After one is shortened, the next access ends the daemon with SIGBUS, during any request."""


def make_copies(bank):
    """Leaves the early history as `older`, a backup of it, and a copy that was restored, started and used once."""
    bank.start(*FIRST_START)
    bank.make_early_history()
    bank.ctl("backup", "backup")
    bank.kill()
    damage.copy_data(bank.data, bank.directory / "older")
    bank.ctl("restore", "backup", "--data", "rehearsed")
    bank.restart("rehearsed")
    bank.accept_restore()
    bank.pay("rehearsal", "rich", "shop", 100)
    bank.stop()


class Case(Bank):
    """The recovery of the released versions, which have no doctor."""

    def __init__(self, options, copies, name):
        super().__init__(options.bin)
        self.copies, self.patience_s, self.dice = copies, options.patience, random.Random(f"{options.seed} {name.rpartition(':')[0]}")
        self.file, self.damage, self.mode, self.step = name.split(":")
        self.node = self.file.partition(".")[0] if self.file and damage.kind_of(self.file) == "log" else None
        self.took_step = self.restored = self.crashed = False

    def connect(self, token):
        client = super().connect(token)
        call = client.call

        def call_unless_crashed(*arguments, **fields):
            self.check_mapping()
            try:
                return call(*arguments, **fields)
            except grpc.RpcError:
                if self.file.endswith("-shm"):  # The socket closes a moment before the process has ended.
                    wait_for("an answer or the daemon's end", lambda: self.answers() or not self.running())
                self.check_mapping()
                raise
        client.call = call_unless_crashed
        return client

    def check_mapping(self):
        if self.file.endswith("-shm") and self.process.child.poll() == -signal.SIGBUS:
            self.crashed = True
            raise MappingLost

    def reach_late_history(self):
        damage.copy_data(self.copies / "older", self.data)
        shutil.copy(self.copies / "ben.token", self.directory)
        self.expect_only_early_history()
        self.start()
        self.make_late_history()

    def starts(self, *options):
        self.kill()
        self.process = self.launch(*options)
        wait_for("the daemon's start", lambda: '"address"' in self.process.output() or not self.process.running(), longest_pause_s=0.02)
        return self.process.running() and bool(self.await_ready())

    def nodes_down(self):
        return [name for name, node in self.client.nodes().items() if node.state != "up"]

    def answers(self):
        return self.running() and self.attempt("node", "list").exit_code == 0

    def comes_up(self):
        """A node can start with a damaged page, and stop when it writes there."""
        if not self.restarts():
            return False
        return not (self.node and self.damage in ("flipped", "zeroed") and re.search("malformed|paid", self.attempt("log", "verify").text))

    def restarts(self, accepts_loss=False):
        """Restarts the node if the others run, and the daemon otherwise."""
        if self.node and self.answers():
            if self.attempt("node", "restart", self.node, *(["--accept-loss", *WHY] if accepts_loss else [])).exit_code != 0 and self.running():
                return False
            if self.running():
                return True
        return self.starts(*(["--accept-loss", self.node, *WHY] if accepts_loss and self.node else [])) and not self.nodes_down()

    def put_back(self, source):
        pattern = f"{self.node}.db*" if self.node else self.file
        for file in self.data.glob(pattern):
            file.unlink()
        for file in source.glob(pattern):
            shutil.copy(file, self.data)

    def take_step(self):
        self.took_step = True
        if self.step == "restore":
            self.kill()
            shutil.rmtree(self.data)
            self.ctl("restore", self.copies / "backup", "--data", self.data)
            self.restored = True
            self.expect_only_early_history()
            assert self.starts() and not self.nodes_down(), "the restored cluster does not start"
            return
        if self.step == "backup-copy":
            self.ctl("restore", self.copies / "backup", "--data", "backup-copy")
        if self.step != "no-copy":
            self.put_back(self.copies / "rehearsed" if self.step == "rehearsed-copy" else self.directory / self.step)
        if self.comes_up():
            return
        if not self.node:
            (self.data / self.file).unlink(missing_ok=True)
        assert self.restarts(accepts_loss=True), "the documented steps do not start the cluster"

    def recover(self):
        if not self.comes_up() or (not self.took_step and self.open_items()):
            self.take_step()
        self.restore_openings()

    def restore_openings(self):
        if self.node in ("A", "B", "C"):  # An application does this at each of its starts.
            lines = [{"account": name, "holder": name, "currency": "EUR", "limit_minor": -1} for name, (node, _) in self.accounts.items() if node == self.node]
            lines.append({"account": f"spare-{self.node}", "holder": "Spare", "currency": "EUR", "limit_minor": -1})
            eventually(lambda: self.client.call("OpenAccounts", node=self.node, actor="shop", lines=lines), retrying=TRANSIENT)
        for name in [row.account for row in self.client.rows("ListAccounts", "accounts") if row.unopened]:
            eventually(lambda: self.json("account", "open", name, "--balance", self.accounts.get(name, (None, 0))[1]), retrying=TRANSIENT)

    def review(self):
        items = self.open_items()
        if items:
            eventually(lambda: self.reports("recovery"), self.patience_s)
        waiting = {payment["key"] for item in items.values() for payment in item["payments"]}
        if "cancelled" in waiting:
            self.ctl("scheduled", "cancel", "cancelled", *WHY)
        if "time-zone" in items or "environment" in items:
            assert self.starts(*FIRST_START)
            items = self.open_items()
        for file, command in ("rules.json", "alert-rule"), ("subscriptions.json", "subscription"):
            if file in items and "error" in self.attempt(command, "list").json:
                if file == "rules.json":
                    matches("No alert rule can fire", self.error("recovery", "accept", file, *WHY))
                (self.data / file).unlink()
                eventually(lambda: matches("is missing", self.open_items()[file]["evidence"]))
        if items:
            self.ctl("recovery", "accept", *WHY)
            eventually(lambda: {f"accept recovery: {item}" for item in items} <= {row["action"] for row in self.json("audit")["orders"]})
            equal(self.open_items(), {})
        if self.restored or any(item["kind"] == "setting" for item in items.values()):
            self.repeat_changes()
        for key in self.scheduled.keys() - {"cancelled"}:
            if self.node == "T" and self.took_step and (self.file, self.step) != ("T.db.lock", "no-copy"):  # Its records may be lost.
                eventually(lambda: equal(self.schedule(key).exit_code, 0), self.patience_s, retrying=TRANSIENT)
            self.book(*self.scheduled[key])

    def repeat_changes(self):
        lost = [("subscription", "add", "early"), ("alert-rule", "add", "early", "--when", "count>1000")]
        for command in lost + LATE_SETTINGS + (LATE_CONTROLS if self.restored else []):
            self.attempt(*command)
        self.forbidden |= LATE_FORBIDDEN
        self.has_late_controls = True

    def run_case(self):
        """Returns False if this file cannot be damaged in this way."""
        self.reach_late_history()
        if self.mode == "stopped":  # A clean stop would remove some of the files.
            self.kill() if self.file.endswith(("-wal", "-shm", ".sock")) else self.stop()
        damage.copy_data(self.data, self.directory / "newest-copy")
        if not damage.apply(self.damage, self.data / self.file, self.dice, self.copies):
            return False
        if self.mode == "running":
            with suppress(MappingLost):
                self.recover_while_running()
            self.kill()
        return self.recover_and_check()

    def recover_while_running(self):
        if self.node:
            self.recover()
        if self.node or self.answers():
            self.check_controls()

    def recover_and_check(self):
        interrupted = dict(self.unanswered) if self.crashed else {}
        self.set_day(1)
        self.recover()
        self.check_controls()
        self.review()
        for key, (payment, bookings) in interrupted.items():  # Whether or not it had committed, it must now be booked once.
            self.pay(key, *payment)
            self.balances.update(bookings)
        for key, payment in self.paid.items():
            self.send(key, *payment)
        for key, payment in ("after", ("rich", "shop", 128)), ("back", ("shop", "rich", 256)):
            self.pay(key, *payment)
            self.book(*payment)
        self.check_controls(may_wait=False)
        self.check_balances()
        assert self.starts()
        equal((self.nodes_down(), self.open_items()), ([], {}))
        eventually(lambda: equal(self.attempt("recovery", "show").json["items"], []), self.patience_s)
        self.check_balances()
        equal(self.attempt("log", "verify").exit_code, 0)
        return bool(damage.files_in(self.data))


class DoctorCase(Case, Operator):
    """The operator repeats changes and payments only if doctor has said that they are lost."""

    def find_copies(self):
        if self.step == "restore":
            self.kill()
            shutil.rmtree(self.data)
            self.values["BACKUP"], self.restored = self.copies / "backup", True
            self.expect_only_early_history()
        elif self.step == "backup-copy":
            self.ctl("restore", self.copies / "backup", "--data", "backup-copy")
        if self.step.endswith("-copy") and self.step != "no-copy":
            self.values["COPY"] = self.copies / "rehearsed" if self.step == "rehearsed-copy" else self.directory / self.step

    def recover(self, all_records=True):
        if not self.took_step and self.examine(*["--all-records"] * all_records):
            self.took_step = True
            self.find_copies()
        self.follow_doctor(accepts=False, all_records=all_records)

    def recover_while_running(self):
        self.recover(all_records=False)
        self.check_controls()

    def review(self):
        if self.open_items():
            eventually(lambda: self.reports("recovery"), self.patience_s)
        self.follow_doctor()
        if self.accepted:
            eventually(lambda: {f"accept recovery: {item}" for item in self.accepted} <= {row["action"] for row in self.json("audit")["orders"]})
        equal(self.open_items(), {})
        if {"directory", "setting", "setting-damaged"} & set(self.losses.values()):
            self.repeat_changes()
        for key in self.scheduled.keys() - {"cancelled"}:
            if {"T", "schedule"} & self.losses.keys() and (self.file, self.step) != ("T.db.lock", "no-copy"):
                eventually(lambda: equal(self.schedule(key).exit_code, 0), self.patience_s, retrying=TRANSIENT)
            self.book(*self.scheduled[key])


def run_steps(options, copies, prefix, steps):
    """Returns the names of the cases that were run, each with whether it has passed."""
    results = {}
    for step in steps:
        name = f"{prefix}:{step}"
        try:
            with (Case if options.manual else DoctorCase)(options, copies, name) as case:
                if case.run_case():
                    report(name)
                    results[name] = True
        except Exception:
            report(f"FAILED {name}\n{traceback.format_exc(limit=-4)}")
            results[name] = False
        if not case.took_step:
            break
    return results


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--cases", nargs="+", help="run only these")
    parser.add_argument("--known", dest="cases", action="store_const", const=KNOWN_FAULTS, help="run only the cases that once failed")
    parser.add_argument("--manual", action="store_true", help="take the steps of the released manual instead of asking doctor")
    parser.add_argument("--sample", type=int, help="run this many damages, each with one step")
    parser.add_argument("--seed", type=int, default=NEW_SEED)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--patience", type=int, default=PATIENCE_S, help="the seconds after which a wrong state counts as final")
    options = parser.parse_args()
    with Bank(options.bin) as original:
        make_copies(original)
        with Case(options, original.directory, ":::") as example:
            example.reach_late_history()
            files = damage.files_in(example.data)
        dice = random.Random(options.seed)
        work = [(":".join(case), STEPS) for case in itertools.product(files, damage.DAMAGES, ("running", "stopped"))]
        dice.shuffle(work)
        if options.cases:
            work = [(prefix, [step]) for prefix, _, step in (case.rpartition(":") for case in options.cases)]
        elif options.sample:
            work = [(prefix, [dice.choice(STEPS)]) for prefix, _ in work[:options.sample]]
        report(f"seed {options.seed}: {len(work)} damages of {len(files)} files")
        with ThreadPoolExecutor(options.jobs) as pool:
            results = {name: passed for part in pool.map(lambda job: run_steps(options, original.directory, *job), work) for name, passed in part.items()}
    failed = [name for name, passed in results.items() if not passed]
    assert not failed, f"{len(failed)} of {len(results)} cases have failed; repeat them with --seed {options.seed}{' --manual' * options.manual} --cases {' '.join(failed)}"
    assert results and len(results) == len(options.cases or results), f"only these cases are possible: {list(results)}"
    report(f"All {len(results)} cases have passed.")


if __name__ == "__main__":
    main()
