# SPDX-License-Identifier: GPL-3.0-or-later
"""One private indoubtd, and indoubtctl to talk to it.

    with Daemon(programs, "--protocol", "3pc") as daemon:
        daemon.ctl("submit", "--demo")
        daemon.restart()
        eventually(lambda: daemon.json("tx", "list")["transactions"])
"""
import json
from functools import cache, partial

from support.sandbox import Sandbox


class Daemon(Sandbox):
    launcher = ()  # a command that runs the daemon
    fixed_options = ()  # what a subclass passes at every start, in addition to `options`
    starts_on_entry = True
    connects_explicitly = False  # Otherwise indoubtctl finds the daemon through the runtime directory.

    def __init__(self, programs, *options, directory=None):
        super().__init__(directory)
        self.programs, self.options = programs, options
        self.daemon_program, self.ctl_program = programs / "indoubtd", programs / "indoubtctl"
        self.data, self.daemon_environment = self.directory / "data", {}
        self.process = self.ready = self.owner_token = self._client = None

    def set_up(self):
        if self.starts_on_entry:
            self.start()

    def launch(self, *options, data=None, name="daemon"):
        """Returns a new process without waiting until it is ready."""
        data = data or self.data
        command = [*self.launcher, self.daemon_program, "--json", *(["--data", data] if data else []), *self.fixed_options, *self.options, *options]
        return self.spawn(name, command, self.daemon_environment, stdout_log=self.directory / f"{name}.out")

    def start(self, *options):
        """Returns what the daemon prints when it is ready."""
        self.process = self.launch(*options)
        return self.await_ready()

    def await_ready(self):
        self.ready = json.loads(self.process.wait_for_line())
        assert "address" in self.ready, f"indoubtd did not start: {self.process.output()}"
        self.owner_token = self.read_token(self.ready["token_file"])
        self._client = cache(partial(self.connect, self.owner_token))
        if self.connects_explicitly:
            self.environment.update(INDOUBT_CONNECT=self.ready["address"], INDOUBT_TOKEN_FILE=self.ready["token_file"])
        return self.ready

    def running(self):
        return self.process is not None and self.process.running()

    def stop(self):
        """Sends SIGTERM, and returns the exit code."""
        return self.process.stop()

    def kill(self):
        if self.process:
            self.process.kill()

    def restart(self, data=None):
        """Kills the daemon and starts it again, on another data directory if one is named."""
        self.kill()
        if data:
            self.data = self.directory / data
        self.start()

    def run(self, *arguments, codes=(0,), **options):
        """Runs indoubtctl, which must end with one of the exit codes, and returns its reply."""
        reply = self.execute([self.ctl_program, *arguments], **options)
        assert reply.exit_code in codes, f"{arguments} ended with {reply.exit_code}: {reply.output[:3000]} {reply.messages[:3000]}"
        return reply

    def ctl(self, *arguments, **options):
        return self.run(*arguments, **options).output

    def json(self, *arguments, **options):
        return json.loads(self.run("--json", *arguments, **options).output)

    def error(self, *arguments):
        return self.json(*arguments, codes=(1, 2))["error"]["message"]

    def accept_restore(self):
        """A restored production copy pays nothing before this, and indoubtctl does not choose it."""
        self.ctl("--connect", self.ready["address"], "recovery", "accept", "restore", "--reason", "it replaces the original")

    def read_token(self, file):
        return (self.directory / file).read_text().strip()

    def connect(self, token):
        from support.api import Client, local_channel  # Only the tests that use gRPC need its modules.
        return Client(local_channel(self.ready["uri"]), token)

    @property
    def client(self):
        """The owner's gRPC client. It is replaced at each start."""
        return self._client()
