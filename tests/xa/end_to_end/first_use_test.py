#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What indoubtctl tells an administrator who attaches a server for the first time and makes the usual mistakes."""
import contextlib

from programs import Indoubt, argument_parser, expect, reply_of
from servers import start_servers


def localhost_with_a_port_is_reached_at_that_port(indoubt, server):
    options = indoubt.home / "tunnel.cnf"
    options.write_text(f"[client]\npassword={server.password}\nsocket={indoubt.home / 'other.sock'}\n")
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
    options = indoubt.home / "wrong.cnf"
    options.write_text("[client]\npassword=wrong\n")
    for reply in (indoubt.do("database", "add", server.name, f"mysql://bank@127.0.0.1:{server.port}?defaults-file={options}"),
                  indoubt.do("database", "list"), indoubt.rejects("branches", "list"), reply_of(indoubt.spawn("branches", "check"))):
        text = reply.output + reply.messages
        expect("inaccessible" in text and "unreachable" not in text, True, f"the state of the server ({reply})")


def main():
    arguments = argument_parser(__doc__).parse_args()
    with contextlib.ExitStack() as stack:
        server, = start_servers(stack, {"my-prod-01": "mariadb"}, accounts=1)
        server.prepare("nightly-batch", 0, 25)
        for test in (localhost_with_a_port_is_reached_at_that_port,
                     a_transaction_of_an_unknown_manager_is_listed_by_its_global_id,
                     a_check_counts_what_its_filter_leaves_out,
                     a_server_that_rejects_the_account_is_not_called_unreachable,
                     ):
            test(Indoubt(stack, arguments.bin), server)
        print("passed")


if __name__ == "__main__":
    main()
