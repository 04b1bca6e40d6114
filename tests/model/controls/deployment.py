# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon with the demo accounts, whose participants D and E keep their accounts in the Python example service.

The windows of risk rules need time to pass, so libfaketime sets the clock of both programs.
"""
import datetime
import json
import os
import sqlite3
import sys
import time
from contextlib import closing

from controls.model import FIRST_DATE, first_hour
from controls.spellings import EXTERNAL
from service import DAY_S, Failure, Service
from support.cases import ROOT
from support.clock import fake_clock
from support.process import reply_of

EXAMPLE = ROOT / "resources/examples/accounts/python/service.py"


class Deployment(Service):
    external, cluster_options = EXTERNAL, ("--participants", "5")

    def __init__(self, programs, directory, log):
        super().__init__(programs, directory, log)
        self.environment["TZ"] = "UTC"
        self.first_day = (FIRST_DATE - datetime.date(1970, 1, 1)).days
        self.set_day(0)
        self.options = list(self.cluster_options)
        for bank in self.external:
            store = self.spawn(bank, [sys.executable, "-B", EXAMPLE, "--listen", "127.0.0.1:0", "--db", directory / bank], env=os.environ)
            self.options.append(f"--accounts={bank}=grpc://{store.wait_for_line('listening').split()[-1]}")
            self.sql(bank, "DELETE FROM accounts")

    def set_day(self, day):
        self.environment |= fake_clock(self.first_day * DAY_S + first_hour(day) * 3600 - time.time())

    def sql(self, bank, statement, *values):
        with closing(sqlite3.connect(self.directory / bank, isolation_level=None)) as database:
            return database.execute(statement, values).fetchall()

    def publish(self, subscription):
        reply = reply_of(self._spawn(["publish", subscription, "--to", "-", "--once"]))
        if reply.exit_code != 0:
            raise Failure(f"the feed cannot be read: {reply.messages}")
        return [json.loads(line) for line in reply.output.splitlines()]

    def stop(self, kill):
        """Always kills the daemon. With external accounts, a clean stop can hang under libfaketime."""
        super().stop(kill=True)
