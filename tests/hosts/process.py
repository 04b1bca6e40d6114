# SPDX-License-Identifier: GPL-3.0-or-later
"""Child processes that cannot outlive the test, and waiting for conditions."""
import re
import signal
import subprocess
import time

from api import grpc

PATIENCE_S = 120  # This only ends a test that hangs.
PATH = "/usr/bin:/bin:/usr/sbin:/sbin"


def eventually(condition, patience_s=None):
    """Returns the first true result of a function. A failed assertion or gRPC call counts as false."""
    deadline = time.monotonic() + (patience_s or PATIENCE_S)
    while True:
        try:
            result = condition()
            assert result, "the condition did not become true"
            return result
        except (AssertionError, grpc.RpcError):
            if time.monotonic() > deadline:
                raise
        time.sleep(0.2)


def matches(pattern, text):
    assert re.search(pattern, str(text)), f"expected {pattern!r} in: {text}"
    return True


def equal(actual, expected):
    assert actual == expected, f"expected {expected}, but found {actual}"
    return True


class Process:
    """The kernel kills this process when the thread that started it ends, so start it on the main thread."""

    def __init__(self, command, log, **options):
        self.log = log
        with open(log, "ab") as output:
            self.log_start = output.tell()
            options = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output, "env": {"PATH": PATH}} | options
            self.child = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *map(str, command)], **options)
        self.pid = self.child.pid

    def output(self):
        return self.log.read_bytes()[self.log_start:].decode(errors="replace")

    def running(self):
        return self.child.poll() is None

    def wait(self):
        return self.child.wait(PATIENCE_S)

    def wait_for_line(self, start):
        def found():
            return next((line for line in self.output().split("\n")[:-1] if line.startswith(start)), None)
        eventually(lambda: found() or not self.running())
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
