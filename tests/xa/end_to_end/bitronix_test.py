#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Crashes a real Bitronix transaction manager at each stage of a commit, and resolves what it leaves behind with indoubtctl."""
import contextlib
import datetime
import shutil
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser
from support.checks import PATIENCE_S
from support.requirements import skip
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.servers import start_servers

CENTS = 25
COPY_MARGIN_S = 62  # a decision may be missing from a copy that was made less than a minute after the prepare
LIBRARIES = {"btm": "libbtm-java", "geronimo-jta-1.2-spec": "libgeronimo-jta-1.2-spec-java", "slf4j-api": "libslf4j-java",
             "slf4j-simple": "libslf4j-java", "postgresql": "libpostgresql-jdbc-java", "mariadb-java-client": "libmariadb-java"}


class Application:
    """transfers.java, with a journal directory of its own."""

    def __init__(self, class_path, journal, source, target):
        journal.mkdir()
        self.journal = journal
        self.command = ["java", "-XX:TieredStopAtLevel=1", "-cp", class_path, "Transfers", journal, source.jdbc_url(), target.jdbc_url()]

    def run(self, exit_code, *arguments):
        done = subprocess.run([*self.command, *arguments], capture_output=True, text=True, timeout=PATIENCE_S)
        expect(done.returncode, exit_code, f"the exit code of the application ({done.stderr})")
        return done

    def crash(self, first_account):
        """Returns the account and the global id of the transfer at each stage."""
        lines = (line.split() for line in self.run(9, "crash", str(first_account)).stdout.splitlines())
        return {stage: (int(account), bytes.fromhex(gtrid)) for stage, account, gtrid in lines}

    def expect_a_clean_restart(self):
        done = self.run(0, "restart")
        expect(done.stdout.strip(), "runs 1, rolled back 0, error null, unfinished 0", "Bitronix's recovery")
        complaints = [line for line in done.stderr.splitlines() if " INFO " not in line and "active log file is unclean" not in line]
        expect(complaints, [], "Bitronix's warnings")


def by_stage(transactions, transfers):
    names = {f"shop-1 {gtrid.removeprefix(b'shop-1').hex()}": stage for stage, (_, gtrid) in transfers.items()}
    expect(len(transactions), 3, "the number of transactions")
    return {names[transaction["global_id"]]: transaction for transaction in transactions}


def advice(transactions):
    return {stage: (transaction["advice"], transaction["sure"]) for stage, transaction in transactions.items()}


def copy_of(journal, name):
    """Returns the copy and its time."""
    now = datetime.datetime.now(datetime.timezone.utc)
    return shutil.copytree(journal, journal.with_name(name)), now.strftime("%Y-%m-%d %H:%M:%S +00:00")


def crash_and_resolve(indoubt, application, source, target, first_account, from_a_copy, late_copy):
    if from_a_copy:
        application.run(0, "restart")
        early_copy, early_time = copy_of(application.journal, "early-copy")
    transfers = application.crash(first_account)

    def changes():
        return {stage: (source.change(account), target.change(account)) for stage, (account, _) in transfers.items()}

    moved, nothing = (-CENTS, CENTS), (0, 0)
    after_the_crash = {"FINISHED": moved, "BEFORE_DECISION": nothing, "AFTER_DECISION": nothing, "BETWEEN_COMMITS": (-CENTS, 0)}
    expect(changes(), after_the_crash, "the rows after the crash")

    listed = by_stage(indoubt.transactions(), transfers)
    both = sorted([source.name, target.name])
    expect({stage: [branch["server"] for branch in transaction["branches"]] for stage, transaction in listed.items()},
           {"BEFORE_DECISION": both, "AFTER_DECISION": both, "BETWEEN_COMMITS": [target.name]}, "the branches")
    expect({(one["manager"], one["instance"]) for one in listed.values()}, {("bitronix", "shop-1")}, "the manager")
    expect(set(advice(listed).values()), {(None, "unknown")}, "the advice without a journal")

    journal = [application.journal]
    if from_a_copy:
        too_early = by_stage(indoubt.transactions("--decisions", early_copy, "--copied-at", early_time), transfers)
        expect(set(advice(too_early).values()), {(None, "unknown")}, "the advice from a copy that is older than the transactions")
        time.sleep(COPY_MARGIN_S * late_copy)
        copy, copy_time = copy_of(application.journal, "copy")
        journal = [copy, "--copied-at", copy_time]
    indoubt.do("database", "decisions", *journal)
    undecided = (None, "unknown") if from_a_copy and not late_copy else ("ROLLBACK", "likely")
    expect(advice(by_stage(indoubt.transactions(), transfers)),
           {"BEFORE_DECISION": undecided, "AFTER_DECISION": ("COMMIT", "certain"), "BETWEEN_COMMITS": ("COMMIT", "certain")},
           "the advice from the journal")

    def resolve(stage, *options):
        return "branches", "resolve", listed[stage]["id"], "--reason", "see the journal", *options

    for stage in "AFTER_DECISION", "BETWEEN_COMMITS":
        indoubt.rejects(*resolve(stage, "--rollback"))
        indoubt.rejects(*resolve(stage, "--rollback", "--server", target.name))
    expect((changes(), len(source.prepared()), len(target.prepared())), (after_the_crash, 2, 3), "the servers after rejected commands")

    indoubt.do(*resolve("BEFORE_DECISION", "--rollback"))
    indoubt.do(*resolve("AFTER_DECISION", "--commit"))
    indoubt.do(*resolve("BETWEEN_COMMITS", "--commit"))
    resolved = {"FINISHED": moved, "BEFORE_DECISION": nothing, "AFTER_DECISION": moved, "BETWEEN_COMMITS": moved}
    expect((changes(), source.prepared(), target.prepared()), (resolved, [], []), "the servers after the resolution")
    expect(indoubt.transactions(), [], "the list after the resolution")

    application.expect_a_clean_restart()
    expect(changes(), resolved, "the rows after the restart of Bitronix")
    print(f"{source.kind} to {target.kind}, from {'a copy of ' * from_a_copy}the journal: passed", flush=True)


def main():
    parser = argument_parser(__doc__)
    parser.add_argument("--servers", nargs=2, default=["postgresql", "mariadb"], help="a PostgreSQL, and a MariaDB or MySQL")
    parser.add_argument("--late-copy", action="store_true", help="wait a minute before copying the journal")
    arguments = parser.parse_args()
    jars = [f"/usr/share/java/{name}.jar" for name in LIBRARIES]
    missing = {package for jar, package in zip(jars, LIBRARIES.values()) if not Path(jar).exists()}
    if missing or not shutil.which("javac"):
        skip("not installed: " + " ".join(sorted(missing or ["default-jdk-headless"])))

    with contextlib.ExitStack() as stack:
        orders, ledger = start_servers(stack, dict(zip(["pg-prod-01", "my-prod-01"], arguments.servers)), accounts=8)
        users = Indoubt(stack, arguments.bin), Indoubt(stack, arguments.bin)
        class_path = ":".join([*jars, str(users[0].directory)])
        subprocess.run(["javac", "-cp", class_path, "-d", users[0].directory, Path(__file__).with_name("transfers.java")], check=True)
        for turn, (source, target) in enumerate([(orders, ledger), (ledger, orders)]):
            indoubt = users[turn]
            indoubt.attach(orders)
            indoubt.attach(ledger)
            application = Application(class_path, indoubt.directory / "journal", source, target)
            crash_and_resolve(indoubt, application, source, target, first_account=4 * turn, from_a_copy=turn == 1,
                              late_copy=arguments.late_copy)


if __name__ == "__main__":
    main()
