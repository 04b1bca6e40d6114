# SPDX-License-Identifier: GPL-3.0-or-later
"""The service over a simulated cluster (tests/model/simulated/main.cpp), and indoubtctl to talk to it.

Waiting advances the virtual clock and takes no real time. The virtual clock is ahead of the real one that indoubtctl reads, so the time
zone file of indoubtctl makes up the difference.
"""
import select
import subprocess
import time

from service import CLOCK_READ_S, DAY_S, MORNING_S, Failure, Service
from support.checks import PATIENCE_S

SECOND_NS = 10**9


class SimulatedService(Service):
    keeps_dates = True

    def __init__(self, programs, directory, log, seed):
        super().__init__(programs, directory, log)
        self.data.mkdir(mode=0o700)
        command = [programs / "simulated_daemon", self.data, seed, (self.first_day * DAY_S + MORNING_S) * SECOND_NS]
        self.daemon = self.spawn("daemon", command, {"TZ": "UTC"}, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0).child
        self.environment.update(INDOUBT_CONNECT=f"unix:{self.data / 'operator.sock'}", INDOUBT_TOKEN_FILE=str(self.data / "token"))

    def _send(self, command):
        """Returns the virtual time after the command, in seconds."""
        self.daemon.stdin.write(f"{command}\n".encode())
        line = self.daemon.stdout.readline() if select.select([self.daemon.stdout], [], [], PATIENCE_S)[0] else b""
        if not line:
            raise Failure(f"simulated_daemon did not answer {command!r}")
        return int(line) / SECOND_NS

    def wait(self, seconds):
        return self._send(f"advance {int(seconds * SECOND_NS)}")

    def expiry_in(self, seconds):
        return f"{int(self.wait(0) - time.time()) + seconds}s"

    def start(self):
        self._send("start")

    def start_day(self, day, at_midnight):
        self.wait((self.first_day + day) * DAY_S + (-2 if at_midnight else MORNING_S) - self.wait(0))
        self.start()
        if at_midnight:
            self.wait(2 + CLOCK_READ_S)
        self._set_time(day, CLOCK_READ_S if at_midnight else MORNING_S)

    def stop(self, kill):
        if not kill:
            self.wait(1)  # A clean stop loses no record.
        self._send("kill")
