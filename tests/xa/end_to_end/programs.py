# SPDX-License-Identifier: GPL-3.0-or-later
"""Indoubt's programs, run by a user who has a temporary home directory."""
from support.daemon import Daemon



def expect(actual, expected, what):
    if actual != expected:
        raise AssertionError(f"{what}: expected {expected!r}, found {actual!r}")


class Indoubt(Daemon):
    actor, starts_on_entry, connects_explicitly, timeout_s = "ana", False, True, 1200

    def __init__(self, stack, programs, *options, directory=None):
        """`stack` is a contextlib.ExitStack, which ends the programs."""
        super().__init__(programs, *options, directory=directory)
        self.data, self.transcript = None, []
        stack.enter_context(self)

    def begin_ctl(self, *arguments):
        return self.begin([self.ctl_program, *arguments])

    def run(self, *arguments, codes=(0, 1, 2)):
        reply = super().run(*arguments, codes=codes)
        self.transcript.append(f"{' '.join(map(str, arguments))}\n{reply}")
        return reply

    def do(self, *arguments):
        return self.run(*arguments, codes=(0,))

    def rejects(self, *arguments):
        return self.run(*arguments, codes=(1,))

    def attach(self, server, port=None):
        self.do("database", "add", server.name, server.uri(port))

    def transactions(self, *options):
        return self.do("branches", "list", "--json", *options).json["transactions"]

    def start_daemon(self, *options):
        """Later commands connect to it. Returns its process."""
        self.start("--databases", *options)
        return self.process
