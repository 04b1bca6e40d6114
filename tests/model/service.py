# SPDX-License-Identifier: GPL-3.0-or-later
"""A private indoubtd, and indoubtctl to talk to it.

Days pass without touching the clock: both programs get a time zone file whose offset from UTC is whole days and hours. A day starts in
the morning or at midnight of that zone, so the real time of day has no effect on a run.
"""
import datetime
import json
import struct
import time

from support.checks import PATIENCE_S
from support.daemon import Daemon
from support.process import reply_of

DAY_S = 86400
MORNING_S = 6 * 3600
CLOCK_READ_S = 10  # a node trusts the date that it has read for this long


class Failure(Exception):
    pass


class Service(Daemon):
    keeps_dates = False
    actor, fixed_options, connects_explicitly = "model", ("--prepare-timeout-ms", PATIENCE_S * 1000), True

    def __init__(self, programs, directory, log):
        super().__init__(programs, "--no-demo-accounts", directory=directory)
        self.log = log
        self.first_day = int(time.time()) // DAY_S + 1
        self.environment["TZ"] = f":{directory / 'zone'}"
        self._set_time(0, MORNING_S)

    def date(self, day):
        return str(datetime.date(1970, 1, 1) + datetime.timedelta(self.first_day + day))

    def _set_time(self, day, seconds):
        """Sets the local time for the next start. The file has the format of RFC 8536, with one offset and no transitions."""
        self.offset = (self.first_day + day) * DAY_S + seconds - int(time.time())
        header = b"TZif" + bytes(16) + struct.pack(">6I", 0, 0, 0, 0, 1, 4)
        (self.directory / "zone").write_bytes(header + struct.pack(">iBB", self.offset, 0, 0) + b"MOD\0")

    def start_day(self, day, at_midnight):
        """Starts the daemon in the morning of a day, or just before the day begins. It returns when every node is in that day."""
        self._set_time(day, -2 if at_midnight else MORNING_S)
        self.start()
        time.sleep(max(0, (self.first_day + day) * DAY_S + CLOCK_READ_S - self.offset - time.time()))

    def stop(self, kill):
        if kill:
            self.kill()
        elif exit_code := super().stop():
            raise Failure(f"indoubtd stopped with exit code {exit_code}")

    def wait(self, seconds):
        time.sleep(seconds)

    def expiry_in(self, seconds):
        """The value of --expires for an authorisation that expires so many seconds from now."""
        return f"{seconds}s"

    def _spawn(self, arguments):
        return self.begin([self.ctl_program, "--json", *arguments])

    @staticmethod
    def _reply(process):
        reply = reply_of(process)
        if reply.exit_code not in (0, 1, 2):
            raise Failure(f"indoubtctl ended with {reply}")
        reply.json, reply.messages = json.loads(reply.output or "{}"), reply.messages.strip()
        return reply

    def run_at_once(self, arguments, times):
        replies = [self._reply(process) for process in [self._spawn(arguments) for _ in range(times)]]
        self.log(arguments, replies)
        return replies

    def run_together(self, commands):
        replies = [self._reply(process) for process in [self._spawn(arguments) for arguments in commands]]
        for arguments, reply in zip(commands, replies):
            self.log(arguments, [reply])
        return replies

    def run(self, *arguments):
        return self.run_at_once(arguments, 1)[0]

    def query(self, *arguments):
        """Runs a command that changes nothing, and does not log it."""
        return self._reply(self._spawn(arguments))
