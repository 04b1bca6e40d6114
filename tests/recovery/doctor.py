# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who runs only the commands that `indoubtctl doctor --json` prints."""
import hashlib
import re
import shlex

from recovery.history import Bank
from support.checks import equal, eventually, wait_for
from support.failures import TRANSIENT
from support.process import PATH

ROUNDS_MAX = 60
ALERT_NOT_DUE = "is not firing"  # Alerts are evaluated a moment after a start.


def fingerprint(directory):
    """Everything that a change to a file would alter, including one that is undone again."""
    def of(path):
        status = path.lstat()
        return status.st_ino, status.st_mode, status.st_mtime_ns, path.is_file() and hashlib.sha256(path.read_bytes()).hexdigest()
    return {path: of(path) for path in [directory, *directory.rglob("*")]} if directory.exists() else None


def filled(command, values):
    return re.sub(r"(?<= )[A-Z]{3,}(?=[ /]|$)", lambda word: shlex.quote(str(values[word[0]])), command)


def shell(command, programs):
    return ["env", f"PATH={programs}:{PATH}", "sh", "-c", command]


class Operator(Bank):
    def set_up(self):
        super().set_up()
        self.values = {"TEXT": "as doctor says"}  # for the words in capitals
        self.by_hand = {}  # What the operator does for an action that has no command, or that needs root.
        self.kinds, self.losses, self.accepted, self.has_put_back = set(), {}, set(), set()

    def examine(self, *options):
        before = None if self.running() else fingerprint(self.data)
        reply = self.run("--json", "doctor", self.data, *options, codes=(0, 1))
        if before:
            equal(fingerprint(self.data), before)
        findings = reply.json["findings"]
        equal((reply.exit_code, reply.json["ok"]), (1, False) if findings else (0, True))
        assert all(remedy["commands"] or remedy["loss"] for finding in findings for remedy in finding["remedies"]), findings
        self.kinds |= {finding["kind"] for finding in findings}
        return findings

    def choose(self, finding):
        """Takes a copy once if there is one, and otherwise the last remedy, which needs nothing."""
        remedies, subject = {remedy["action"]: remedy for remedy in finding["remedies"]}, finding["subject"]
        copy = self.values.get("COPY")
        if "put-back" in remedies and copy and subject not in self.has_put_back and any((copy / name).exists() for name in (subject, f"{subject}.db")):
            self.has_put_back.add(subject)
            return remedies["put-back"]
        return next((remedy for action, remedy in remedies.items() if action in self.by_hand), finding["remedies"][-1])

    def start_by(self, command):
        self.process = self.spawn("daemon", [self.daemon_program, "--json", *shlex.split(command)[1:]], stdout_log=self.directory / "daemon.out")
        self.await_ready()

    def obey(self, command):
        words, values = shlex.split(command), self.values
        if "AMOUNT" in words:
            values = values | {"AMOUNT": self.accounts.get(words[words.index("open") + 1], (None, 0))[1]}
        if "KEY" in words:  # Only this payment was cancelled.
            if not any(payment["key"] == "cancelled" for item in self.open_items().values() for payment in item["payments"]):
                return
            values = values | {"KEY": "cancelled"}
        command = filled(command, values)
        if words[0] == "indoubtd":
            return self.start_by(command)

        def succeeds():
            reply = self.execute(shell(command, self.programs))
            self.check_mapping()
            assert reply.exit_code == 0 or words[-2:] == ["recovery", "show"], f"{command}: {reply}"
            return True
        eventually(succeeds, 0 if words[0] != "indoubtctl" else self.patience_s, retrying=[TRANSIENT, ALERT_NOT_DUE])
        if words[0] == "flock":
            wait_for("the daemon's end", lambda: not self.running())

    def check_mapping(self):
        """A subclass raises here if the daemon has crashed in a way that it expects."""

    def follow_doctor(self, accepts=True, all_records=True):
        """Returns when the cluster runs and nothing is wrong, or, without `accepts`, when the next step is to end a review."""
        for _ in range(ROUNDS_MAX):
            findings = self.examine() or (self.examine("--all-records") if all_records else [])
            if not findings and self.running():
                return
            if not findings:
                self.start()
                continue
            remedy = self.choose(findings[0])
            if any(" recovery accept " in command for command in remedy["commands"]):
                if not accepts:
                    return
                self.accepted.add(findings[0]["subject"])
            if remedy["loss"]:
                self.losses[findings[0]["subject"]] = findings[0]["kind"]
            for command in remedy["commands"]:
                if not command.startswith("sudo "):
                    self.obey(command)
            self.by_hand.get(remedy["action"], lambda: None)()
        raise AssertionError(f"the remedies do not end these findings: {findings}")
