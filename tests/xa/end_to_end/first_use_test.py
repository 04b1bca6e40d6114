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


def main():
    arguments = argument_parser(__doc__).parse_args()
    with contextlib.ExitStack() as stack:
        server, = start_servers(stack, {"my-prod-01": "mariadb"}, accounts=1)
        server.prepare("nightly-batch", 0, 25)
        for test in (localhost_with_a_port_is_reached_at_that_port,
                     ):
            test(Indoubt(stack, arguments.bin), server)
        print("passed")


if __name__ == "__main__":
    main()
