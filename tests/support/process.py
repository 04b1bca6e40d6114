# SPDX-License-Identifier: GPL-3.0-or-later
"""Child processes that cannot outlive the test, and the replies of commands."""
import json
import os
import shutil
import signal
import subprocess
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from support.checks import PATIENCE_S, wait_for
from support.failures import record_command

# Debian's Node.js is too old, so the first directory is that of the user's.
PATH = f"{os.path.dirname(shutil.which('node') or '/usr/bin/node')}:/usr/bin:/bin:/usr/sbin:/sbin"


@dataclass
class Reply:
    exit_code: int
    output: str
    messages: str

    @cached_property
    def json(self):
        return json.loads(self.output or "{}")

    @property
    def text(self):
        return self.output + self.messages


def reply_of(command, stdin="", timeout_s=PATIENCE_S):
    """Waits for a command that Sandbox.begin() has started."""
    with command:
        try:
            output, messages = command.communicate(stdin.encode(), timeout_s)
        finally:
            command.kill()
    reply = Reply(command.returncode, (output or b"").decode(), messages.decode())
    record_command(command.args, reply)
    return reply


class Process:
    """The kernel kills this process when the thread that started it ends. Its output goes to `log`, unless `stdout_log` is given too."""

    def __init__(self, command, log, stdout_log=None, **options):
        self.log, self.stdout_log = log, stdout_log or log
        with open(self.stdout_log, "ab") as output, open(log, "ab") as messages:
            self.log_starts = {self.stdout_log: output.tell(), log: messages.tell()}
            options = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": messages, "env": {"PATH": PATH}} | options
            self.child = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *map(str, command)], **options)
        self.pid = self.child.pid
        # libfaketime can leave these behind, and the faketime command then fails when it gets the same process ID.
        self.leftovers = [f"faketime_shm_{self.pid}", f"sem.faketime_sem_{self.pid}"] if "LD_PRELOAD" in options["env"] else []

    def _read(self, log):
        return log.read_bytes()[self.log_starts[log]:].decode(errors="replace")

    def output(self):
        return "".join(map(self._read, self.log_starts))

    def running(self):
        return self.child.poll() is None

    def wait(self):
        exit_code = self.child.wait(PATIENCE_S)
        leftovers, self.leftovers = self.leftovers, []
        for name in leftovers:
            Path("/dev/shm", name).unlink(missing_ok=True)
        return exit_code

    def wait_for_line(self, start=""):
        def found():
            return next((line for line in self._read(self.stdout_log).split("\n")[:-1] if line.startswith(start)), None)
        wait_for(f"a line that starts with {start!r}", lambda: found() or not self.running(), longest_pause_s=0.02)
        assert found(), f"the process ended with {self.child.returncode}: {self.output()}"
        return found()

    def stop(self):
        self.child.terminate()
        return self.wait()

    def kill(self):
        self.child.kill()
        self.wait()

    def freeze(self):
        self.child.send_signal(signal.SIGSTOP)

    def thaw(self):
        self.child.send_signal(signal.SIGCONT)
