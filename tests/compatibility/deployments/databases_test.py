# SPDX-License-Identifier: GPL-3.0-or-later
"""Continues with the tables and procedures that a release created in PostgreSQL (B) and MariaDB (C)."""
import json
import subprocess
import sys
from contextlib import ExitStack, contextmanager
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from accounts.end_to_end.stores import MariadbStore, PostgresStore, decoded
from fixture import OPENED_ON, WRITTEN_ON, main
from payments.series.bank import Bank
from support.checks import equal, eventually
from support.failures import ROW_INTERRUPTED, STORE_ERROR, TRANSIENT, UNAVAILABLE

IBAN, UUID = "LU289990000000471200", "7c9e6679-7425-40de-944b-e07fc1f90ae7"
WAGES = f"""debtor_account,creditor_account,creditor_bic,amount,currency,end_to_end_id
PAYER,alice,BLACLUL0XXX,1.00,EUR,LONG-BIC
PAYER,alice@KSTLNLA0,,2.00,EUR,FULL-NAME
PAYER,Bob.Roth@BLACLUL0,,4.00,EUR,NOTPROVIDED
PAYER,{IBAN},BLACLUL0,8.00,EUR,IBAN
alice@BLACLUL0,{UUID},KSTLNLA0,16.00,EUR,UUID
"""
CHANGES = {("B", "alice"): -4700, ("B", "Bob.Roth"): 400, ("B", IBAN): 800, ("C", "alice"): 3400, ("C", UUID): 1600}
ALICES = {"payer": "alice@BLACLUL0", "payee": "alice@KSTLNLA0"}


@contextmanager
def deployment(programs, *options):
    with ExitStack() as stack:
        stores = postgres, mariadb = PostgresStore("postgresql", "B"), MariadbStore("mariadb", "C", tls=False)
        for store in stores:
            stack.callback(store.close)
            store.create(1)
            store.sql("DROP TABLE account")
        addresses = f"--accounts=B={postgres.uri()}", f"--accounts=C={mariadb.uri().replace('/?', '/bank?')}"
        yield stack.enter_context(Bank(programs, *addresses, *options)), postgres, mariadb


def mariadb_statements(server):
    """The tests do not install mariadb-dump."""
    for table in "indoubt_accounts", "indoubt_journal":
        yield decoded(server.sql(f"SHOW CREATE TABLE {table}")[0][1])
        for row in server.sql(f"SELECT * FROM {table}"):
            yield f"INSERT INTO {table} VALUES {server.client.escape(tuple(map(decoded, row)))}"
    for procedure in "indoubt_debit", "indoubt_credit":
        _, mode, definition, *_ = map(decoded, server.sql(f"SHOW CREATE PROCEDURE {procedure}")[0])
        yield from (f"SET sql_mode = '{mode}'", definition)


def write(programs, fixture):
    with deployment(programs) as (bank, postgres, mariadb):
        bank.restart(WRITTEN_ON)
        bank.open("PAYER", "A", 1000)
        for store in postgres, mariadb:
            eventually(lambda: store.sql("SELECT 1 FROM information_schema.routines WHERE routine_name = 'indoubt_credit'"))
            store.open_accounts(*(name for node, name in CHANGES if node == store.name))
        (bank.directory / "wages.csv").write_text(WAGES)
        eventually(lambda: bank("import", "wages.csv"), retrying=[UNAVAILABLE, ROW_INTERRUPTED])
        bank.pay("rent", 64, "--every", "month", "--execution-date", "2091-02-28", **ALICES)
        eventually(lambda: not any(node["in_doubt"] for node in bank("node", "list")["nodes"]))
        # Both databases commit this payment, but only their journals say so.
        for node in "BC":
            bank("fault", "add", f"crash before force COMMIT at {node}")
        bank.pay("unlogged", 32, **ALICES)
        eventually(lambda: equal([node["node"] for node in bank("node", "list", codes=(0, 1))["nodes"] if node["state"] == "down"], ["B", "C"]))
        equal(postgres.changes() | mariadb.changes(), CHANGES)
        bank.stop()
        subprocess.check_call([postgres.program.with_name("pg_dump"), "--file", bank.directory / "postgresql.sql", postgres.uri()])
        (bank.directory / "mariadb.json").write_text(json.dumps(list(mariadb_statements(mariadb))))
        fixture.pack(bank.directory, "data", "wages.csv", "postgresql.sql", "mariadb.json")


def check(programs, fixture):
    with deployment(programs, "--attach-accounts") as (bank, postgres, mariadb):
        fixture.unpack(bank.directory)
        psql = postgres.program.with_name("psql")
        subprocess.check_output([psql, "-X", "--set=ON_ERROR_STOP=1", "--file", bank.directory / "postgresql.sql", postgres.uri()])
        mariadb.sql(*json.loads((bank.directory / "mariadb.json").read_text()))
        bank.restart(OPENED_ON)
        eventually(lambda: equal(list(map(bank("tx", "show", "unlogged").get, ("state", "damage"))), ["committed", False]))
        fixture.compare_output(bank, "account list", "tx list --filter 'not unlogged'", "scheduled list", f"import wages.csv {fixture.dry_run}")
        fixture.compare_feed(bank.ctl)

        equal([row["duplicate"] for row in bank("import", "wages.csv")["results"]], [True] * 5)
        assert bank.pay("unlogged", 32, **ALICES)["duplicate"]
        equal(postgres.changes() | mariadb.changes(), CHANGES)
        eventually(lambda: bank.pay("new", 128, "--wait", "applied", **ALICES), retrying=[TRANSIENT, STORE_ERROR])
        eventually(lambda: bank("submit", "--type", "return", "--of", "unlogged", "--key", "returned", "--wait", "applied"),
                   retrying=[TRANSIENT, STORE_ERROR])
        bank.restart("2091-02-28")
        eventually(lambda: equal(postgres.changes() | mariadb.changes(), CHANGES | {("B", "alice"): -20700, ("C", "alice"): 19400}))
        assert bank("log", "verify")["whole"]


if __name__ == "__main__":
    main(__doc__, "databases", write, check)
