#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What indoubtctl tells an administrator who attaches a server for the first time and makes the usual mistakes."""
import contextlib
import re
import sys
import threading
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.cases import argument_parser
from support.checks import wait_for
from support.ports import free_port
from support.process import reply_of
from xa.end_to_end.programs import Indoubt, expect
from xa.end_to_end.servers import start_servers


def localhost_with_a_port_is_reached_at_that_port(indoubt, server):
    options = indoubt.directory / "tunnel.cnf"
    options.write_text(f"[client]\npassword={server.password}\nsocket={indoubt.directory / 'other.sock'}\n")
    reply = indoubt.do("database", "add", server.name, f"mysql://bank@localhost:{server.port}?defaults-file={options}")
    expect("1 branch prepared" in reply.output, True, f"the server behind the port ({reply})")


def a_transaction_of_an_unknown_manager_is_listed_by_its_global_id(indoubt, server):
    indoubt.attach(server)
    listed = indoubt.do("branches", "list")
    expect("nightly-batch" in listed.output, True, f"the global id in the list ({listed})")
    preview = indoubt.run("branches", "resolve", "--filter", "advice:unknown", "--as-advised", "--reason", "a trial", "--yes")
    expect("nightly-batch" in preview.output, True, f"the global id in the preview ({preview})")


def a_check_counts_what_its_filter_leaves_out(indoubt, server):
    indoubt.attach(server)
    for name, summary in [("my-prod-1", "0 prepared transactions at 1 server; the filter excludes 1 more"),
                          (server.name, "1 prepared transaction at 1 server")]:
        reply = indoubt.do("branches", "check", "--older", "1h", "--filter", f"server:{name}", "--json")
        expect(reply.json["text"], summary, "the summary")


def a_server_that_rejects_the_account_is_not_called_unreachable(indoubt, server):
    options = indoubt.directory / "wrong.cnf"
    options.write_text("[client]\npassword=wrong\n")
    for reply in (indoubt.do("database", "add", server.name, f"mysql://bank@127.0.0.1:{server.port}?defaults-file={options}"),
                  indoubt.do("database", "list"), indoubt.rejects("branches", "list"), reply_of(indoubt.begin_ctl("branches", "check"))):
        text = reply.output + reply.messages
        expect("inaccessible" in text and "unreachable" not in text, True, f"the state of the server ({reply})")


def expect_text(reply, text, present=True):
    expect(text in reply.output + reply.messages, present, f"{text!r} in the reply ({reply})")


def id_of(indoubt, global_id, server):
    listed = indoubt.do("branches", "list", "--filter", f"server:{server.name} {global_id}")
    return re.search(r"\b[0-9a-f]{10}\b", listed.output).group()


def a_wrong_password_and_a_stopped_server_are_told_apart(indoubt, server):
    indoubt.attach(server)
    transaction = id_of(indoubt, "nightly-batch", server)
    options = indoubt.directory / "wrong.cnf"
    options.write_text("[client]\npassword=wrong\n")
    indoubt.do("database", "add", "denied", f"mysql://bank@127.0.0.1:{server.port}?defaults-file={options}")
    indoubt.do("database", "add", "stopped", server.uri(free_port()))
    reply = indoubt.rejects("branches", "resolve", transaction, "--rollback", "--reason", "a trial")
    expect_text(reply, "denied is not responding", False)
    expect_text(reply, "stopped is not responding")
    expect_text(reply, "the server is stopped")
    expect_text(reply, "(115)", False)
    expect_text(indoubt.do("database", "remove", "stopped"), "may still have prepared branches")
    expect_text(indoubt.do("database", "remove", server.name), "still has 1 prepared branch")


def only_the_known_holder_of_a_lock_is_said_to_block(indoubt, server):
    indoubt.attach(server)
    with server.connect() as client:
        waiter = threading.Thread(target=server.sql, args=["UPDATE account SET cents = cents WHERE id = 1"], kwargs={"client": client})
        server.prepare("holder", 1, 5)
        waiter.start()
        wait_for("the lock wait", lambda: int(server.sql("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'")[0][1]))
        innocent = indoubt.do("branches", "show", id_of(indoubt, "nightly-batch", server))
        server.sql(f"XA ROLLBACK 'holder', '{server.name}', 4711")
        waiter.join()
    expect_text(innocent, "may block session")
    expect_text(innocent, "blocks session", False)


def an_outcome_against_the_decision_is_called_mixed(indoubt, server, other):
    for one in (server, other):
        one.prepare("split", 1, 5)
        indoubt.attach(one)
    transaction = id_of(indoubt, "split", server)
    resolve = ("branches", "resolve", transaction, "--reason", "a trial", "--yes", "--server")
    expect_text(indoubt.do(*resolve, other.name, "--commit"), "Mixed outcome", False)
    server.sql(f"XA ROLLBACK 'split', '{server.name}', 4711")
    expect_text(indoubt.do(*resolve, server.name, "--rollback"), "Mixed outcome")


def the_daemon_agrees_with_the_branches_commands(indoubt, server, other):
    for one in (server, other):
        one.prepare("halfway", 2, 5)
    time.sleep(4)  # MariaDB's branch is older than Indoubt's first look at it
    first_look = time.monotonic()
    for one in (server, other):
        indoubt.attach(one)
    indoubt.do("branches", "resolve", id_of(indoubt, "halfway", server), "--commit", "--reason", "a trial", "--server", other.name)
    indoubt.start_daemon()
    wait_for("the decision", lambda: "decided;" in indoubt.do("tx", "list", "--filter", "halfway").output)
    expect_text(indoubt.do("tx", "list", "--filter", "halfway"), f"not yet acknowledged by {server.name}\n")
    row, = indoubt.do("tx", "list", "--filter", "nightly-batch", "--json").json["transactions"]
    expect(row["age_ms"] > (time.monotonic() - first_look) * 1000, True, f"an age that began before the first look ({row})")
    expect_text(indoubt.do("tx", "list", "--filter", "halfway", "--json"), f'not yet acknowledged by {server.name}"')
    expect_text(indoubt.do("tx", "deliver", "halfway", "--reason", "a trial"), f"delivered to {server.name}")


def the_daemon_refuses_a_namesake_with_the_opposite_outcome(indoubt, server, other):
    with server.connect() as client:
        server.sql("XA START 'twin'", "UPDATE account SET cents = 0 WHERE id = 3", "XA END 'twin'", "XA PREPARE 'twin'", client=client)
    other.sql("BEGIN; UPDATE account SET cents = 0 WHERE id = 3; PREPARE TRANSACTION 'twin'")
    for one in (server, other):
        indoubt.attach(one)
    indoubt.start_daemon()
    rows = wait_for("both", lambda: (rows := indoubt.do("tx", "list", "--filter", "twin", "--json").json["transactions"])[1:] and rows)
    xids = {name: row["xid"] for row in rows for name in row["votes"]}
    first = indoubt.do("tx", "resolve", xids[other.name], "--commit", "--reason", "a trial", "--branch", other.name, "--json")
    expect_text(first, "No logged decision", False)
    expect_text(first, "warning", False)
    second = indoubt.run("tx", "resolve", xids[server.name], "--rollback", "--reason", "a trial", "--branch", server.name)
    expect((second.exit_code, "the opposite outcome, COMMIT" in second.messages, "--allow-namesakes" in second.messages), (1, True, True), str(second))
    expect((other.change(3), server.is_prepared("twin")), (-1000, True), "the outcomes")


def main():
    arguments = argument_parser(__doc__).parse_args()
    with contextlib.ExitStack() as stack:
        server, other = start_servers(stack, {"my-prod-01": "mariadb", "pg-prod-01": "postgresql"}, accounts=4)
        server.prepare("nightly-batch", 0, 25)
        for test in (localhost_with_a_port_is_reached_at_that_port,
                     a_transaction_of_an_unknown_manager_is_listed_by_its_global_id,
                     a_check_counts_what_its_filter_leaves_out,
                     a_server_that_rejects_the_account_is_not_called_unreachable,
                     a_wrong_password_and_a_stopped_server_are_told_apart,
                     only_the_known_holder_of_a_lock_is_said_to_block,
                     ):
            test(Indoubt(stack, arguments.bin), server)
        for test in (an_outcome_against_the_decision_is_called_mixed,
                     the_daemon_agrees_with_the_branches_commands,
                     the_daemon_refuses_a_namesake_with_the_opposite_outcome,
                     ):
            with contextlib.ExitStack() as daemons:
                test(Indoubt(daemons, arguments.bin), server, other)
        print("passed")


if __name__ == "__main__":
    main()
