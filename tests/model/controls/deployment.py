# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon with the demo accounts, whose participants D and E keep their accounts in the Python example service.

The windows of risk rules need time to pass, so libfaketime sets the clock of both programs.
"""
import datetime
import json
import sqlite3
import subprocess
import sys
import time
from contextlib import ExitStack, closing
from pathlib import Path

from controls.model import FIRST_DATE, first_hour
from controls.spellings import EXTERNAL
from service import DAY_S, TIMEOUT_S, Failure, Service

EXAMPLE = Path(__file__).resolve().parents[3] / "resources/examples/accounts/python/service.py"


class Deployment(Service):
    def __init__(self, programs, directory, log):
        super().__init__(programs, directory, log)
        library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
        self.environment.update(TZ="UTC", LD_PRELOAD=str(library), FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0")
        self.first_day = (FIRST_DATE - datetime.date(1970, 1, 1)).days
        self.set_day(0)
        self.options = ["--participants", "5"]
        self.stores = ExitStack()
        for bank in EXTERNAL:
            command = ["setpriv", "--pdeathsig", "KILL", sys.executable, "-B", EXAMPLE, "--listen", "127.0.0.1:0", "--db", directory / bank]
            store = self.stores.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            self.stores.callback(store.kill)
            self.options.append(f"--accounts={bank}=grpc://{store.stdout.readline().split()[-1]}")
            self.sql(bank, "DELETE FROM accounts")

    def set_day(self, day):
        self.environment["FAKETIME"] = f"{self.first_day * DAY_S + first_hour(day) * 3600 - time.time():+.0f}"

    def sql(self, bank, statement, *values):
        with closing(sqlite3.connect(self.directory / bank, TIMEOUT_S, isolation_level=None)) as database:
            return database.execute(statement, values).fetchall()

    def publish(self, subscription):
        with self._spawn(["publish", subscription, "--to", "-", "--once"]) as process:
            output, messages = process.communicate(timeout=TIMEOUT_S)
        if process.returncode != 0:
            raise Failure(f"the feed cannot be read: {messages}")
        return [json.loads(line) for line in output.splitlines()]

    def stop(self, kill):
        """Always kills the daemon. With external accounts, a clean stop can hang under libfaketime."""
        super().stop(kill=True)

    def close(self):
        with self.stores:
            super().close()
