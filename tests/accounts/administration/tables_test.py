# SPDX-License-Identifier: GPL-3.0-or-later
"""Tables, triggers and settings of a real server that cannot keep the promise of a vote."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from banks import run_cases, start_server
from support.checks import equal, eventually, matches
from support.failures import STORE_ERROR
from support.ports import free_port
from support.requirements import skip


def check(site, code):
    return site.run("participant", "check", site.b.address(), "--to", "anna", "--yes", codes=(code,))


def on_low_balance(store, statement):
    body = f"BEGIN IF NEW.balance_minor = 10000 THEN {statement}; END IF;"
    if store.is_postgres:
        store.sql(f"CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS $$ {body} RETURN NEW; END $$")
    store.sql("CREATE TRIGGER warn AFTER UPDATE ON indoubt_accounts FOR EACH ROW " + ("EXECUTE FUNCTION warn()" if store.is_postgres else f"{body} END"))


def a_violated_constraint_keeps_the_connection(site):
    def connections():
        counter = f"SELECT 0, sessions FROM pg_stat_database WHERE datname = '{site.b.name}'" if site.b.is_postgres else "SHOW STATUS LIKE 'Connections'"
        return int(site.server.sql(counter)[0][1])

    site.open()
    site.b.sql("ALTER TABLE indoubt_accounts ADD CONSTRAINT reserve CHECK (balance_minor >= 50000)")
    before = connections()
    for number in range(100):
        matches("reserve", site.aborts(f"k{number}", 90_000))
    assert connections() - before <= 29
    site.pay("small", 1)
    site.has(alice=-1, bob=1)


def an_occasional_write_to_myisam_raises_an_alert(site):
    site.open()
    other = site.new_store()
    other.sql("CREATE TABLE warnings (account TEXT) ENGINE = MyISAM")
    on_low_balance(site.b, f"INSERT INTO {other.name}.warnings VALUES (NEW.account)")
    for number in range(20):
        site.pay(f"k{number}", 1, "anna")
    matches("undo that change", site.aborts("large", 90_000, "alice", "bobby"))
    site.alerts("without transactions")
    site.aborts("large", 90_000)
    equal(other.sql("SELECT * FROM warnings"), [("alice",)])
    site.has(anna=-20, bob=20)


def the_check_does_not_run_unreadable_procedures_on_myisam(site):
    site.open()
    site.b.sql("CREATE TABLE notes (text TEXT) ENGINE = MyISAM")
    site.b.replace_procedure("indoubt_debit", "INSERT INTO notes VALUES (p_reference);")
    site.b.sql(f"CREATE USER clerk IDENTIFIED BY '{site.server.password}'", "GRANT SELECT, INSERT, UPDATE, EXECUTE ON * TO clerk")
    matches("notes has no transactions", site.rejects("participant", "check", site.b.address().replace("bank@", "clerk@"), "--to", "anna", "--yes"))
    equal(site.b.sql("SELECT * FROM notes"), [])


def statement_based_logging_is_refused(site):
    site.open()
    site.server.sql("SET GLOBAL binlog_format = STATEMENT")
    matches("set binlog_format = ROW", check(site, 1))
    site.server.sql("SET GLOBAL binlog_format = ROW")
    check(site, 0)
    site.has()


def galera_is_refused(site):
    provider = Path("/usr/lib/galera/libgalera_smm.so")
    provider.exists() or skip("not installed: galera-4")
    site.server = server = start_server(site.stack, site.kind)
    site.open()
    server.kill()
    command = [*server.command(), "--wsrep-on", f"--wsrep-provider={provider}", "--wsrep-cluster-address=gcomm://", "--binlog-format=ROW",
               "--wsrep-node-address=127.0.0.1", f"--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:{free_port()};gcache.size=8M"]
    server.command = lambda: [option for option in command if "--init-file" not in str(option)]
    server.start()
    matches("Galera does not support", check(site, 1))
    site.alerts("Galera does not support")
    site.has()


def unlogged_tables_are_refused(site):
    site.open()
    site.b.sql("CREATE UNLOGGED TABLE warnings (account text)")
    check(site, 0)
    for table in "indoubt_accounts", "indoubt_journal":
        site.b.sql(f"ALTER TABLE {table} SET UNLOGGED")
        site.alerts(f"{table} is unlogged")
        site.aborts("refused", 900)
        site.b.sql(f"ALTER TABLE {table} SET LOGGED")
        site.pay(table, 1, "anna")
    on_low_balance(site.b, "INSERT INTO warnings VALUES (NEW.account)")
    matches("warnings is unlogged", check(site, 1))
    eventually(lambda: matches("warnings is unlogged", site.aborts("large", 90_000)), 60, retrying=STORE_ERROR)
    site.has(anna=-2, bob=2)


def an_occasional_notify_fails_the_check(site):
    site.open()
    site.b.sql("CREATE FUNCTION unrelated() RETURNS void LANGUAGE sql AS 'NOTIFY others'")
    for statement, code in ("NOTIFY low", 1), ("PERFORM pg_notify('low', NEW.account)", 1), ("RAISE NOTICE 'please notify us'", 0):
        on_low_balance(site.b, statement)
        matches("warn uses NOTIFY" if code else "0 failed", check(site, code))
        site.b.sql("DROP FUNCTION warn CASCADE")
    site.has()


if __name__ == "__main__":
    run_cases(__doc__, {
        "": [a_violated_constraint_keeps_the_connection],
        "postgresql": [unlogged_tables_are_refused, an_occasional_notify_fails_the_check],
        "mariadb|mysql": [an_occasional_write_to_myisam_raises_an_alert, statement_based_logging_is_refused],
        "mariadb": [the_check_does_not_run_unreadable_procedures_on_myisam, galera_is_refused],
    })
