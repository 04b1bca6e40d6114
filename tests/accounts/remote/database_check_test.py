# SPDX-License-Identifier: GPL-3.0-or-later
"""`indoubtctl participant check` against a database server that is killed on the way: database_check_test.py postgresql|mariadb"""
import contextlib
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from services import Check
from xa.end_to_end import servers


class DurablePostgres(servers.Postgres):
    def command(self):
        return [*super().command(), "--fsync=on"]


kind = sys.argv[1]
with contextlib.closing(DurablePostgres(kind, "bank") if kind == "postgresql" else servers.Mysql(kind, "bank", False)) as server:
    server.create(1)
    address = server.uri().replace("/?", "/bank?")
    check = Check(address)  # This creates the tables, which have no accounts yet.
    assert check.code == 2 and not check.rules("failed"), check.output
    server.sql("INSERT INTO indoubt_accounts (account, currency, balance_minor) VALUES ('alice', 'EUR', 700), ('bob', 'EUR', 30)")
    check = Check(address, at_prompt=lambda _: (server.kill(), server.start()))
    assert check.code == 0 and not check.rules("not_checked"), check.output
    assert server.sql("SELECT balance_minor FROM indoubt_accounts ORDER BY account") == [(700,), (30,)]
    assert not server.prepared()
