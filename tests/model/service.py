# SPDX-License-Identifier: GPL-3.0-or-later
"""A private indoubtd, and indoubtctl to talk to it.

Days pass without touching the clock: both programs get a time zone file whose offset from UTC is whole days and hours. A day starts in
the morning or at midnight of that zone, so the real time of day has no effect on a run.
"""
import datetime
import json
import select
import struct
import subprocess
import time
from dataclasses import dataclass

TIMEOUT_S = 120  # only ends a run that hangs
DAY_S = 86400
MORNING_S = 6 * 3600
CLOCK_READ_S = 10  # a node trusts the date that it has read for this long


class Failure(Exception):
    pass


@dataclass
class Reply:
    exit_code: int
    json: dict
    messages: str

    def __str__(self):
        return f"exit code {self.exit_code}: {json.dumps(self.json)[:2000]} {self.messages}"


class Service:
    def __init__(self, programs, directory, log):
        self.programs = programs
        self.directory = directory
        self.log = log
        self.daemon = None
        self.options = ["--no-story-accounts"]
        self.first_day = int(time.time()) // DAY_S + 1
        self.environment = {
            "HOME": str(directory),
            "XDG_RUNTIME_DIR": str(directory),
            "TZ": f":{directory / 'zone'}",
            "LC_ALL": "C.UTF-8",
            "INDOUBT_ACTOR": "model",
        }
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
        while time.time() + self.offset < (self.first_day + day) * DAY_S + CLOCK_READ_S:
            time.sleep(0.05)

    def start(self):
        options = ["--data", self.directory / "data", "--json", *self.options, "--prepare-timeout-ms", str(TIMEOUT_S * 1000)]
        with open(self.directory / "daemon.log", "ab") as log:
            self.daemon = subprocess.Popen([self.programs / "indoubtd", *options], env=self.environment, stdout=subprocess.PIPE, stderr=log)
        line = self.daemon.stdout.readline() if select.select([self.daemon.stdout], [], [], TIMEOUT_S)[0] else b""
        if not line:
            raise Failure("indoubtd did not start")
        ready = json.loads(line)
        self.environment.update(INDOUBT_CONNECT=ready["address"], INDOUBT_TOKEN_FILE=ready["token_file"])

    def stop(self, kill):
        daemon, self.daemon = self.daemon, None
        if daemon is None:
            return
        with daemon:
            try:
                if not kill:
                    daemon.terminate()
                    if daemon.wait(TIMEOUT_S) != 0:
                        raise Failure(f"indoubtd stopped with exit code {daemon.returncode}")
            finally:
                daemon.kill()

    def close(self):
        self.stop(kill=True)

    def wait(self, seconds):
        time.sleep(seconds)

    def expiry_in(self, seconds):
        """The value of --expires for an authorisation that expires so many seconds from now."""
        return f"{seconds}s"

    def _spawn(self, arguments):
        command = [self.programs / "indoubtctl", "--json", *arguments]
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        return subprocess.Popen(command, env=self.environment, cwd=self.directory, text=True, **pipes)

    @staticmethod
    def _reply(process):
        with process:
            try:
                output, messages = process.communicate(timeout=TIMEOUT_S)
            finally:
                process.kill()
        if process.returncode not in (0, 1, 2):
            raise Failure(f"indoubtctl ended with {process.returncode}: {messages}")
        return Reply(process.returncode, json.loads(output or "{}"), messages.strip())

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
