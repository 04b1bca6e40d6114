# SPDX-License-Identifier: GPL-3.0-or-later
"""A polling loop repeats a failed request that changes state only if the test names its error. A script stands in for indoubtctl."""
import json
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
sys.path[0] = str(Path(__file__).resolve().parents[1])
from support.api import SERVICE, Client, events, grpc, local_channel, operator
from support.checks import equal, eventually, wait_for
from support.connect import decoded
from support.failures import TRANSIENT, UNAVAILABLE
from support.sandbox import Sandbox

FAILS_ONCE = '#!/bin/sh\n[ -e error ] || exit 0\ncat error\nrm error\nexit 1\n'


class Rule(unittest.TestCase):
    def assert_stops(self, error, condition, **options):
        with self.assertRaisesRegex(AssertionError, f"does not name: .*{error}"):
            eventually(condition, **options)


class Commands(Rule):
    def setUp(self):
        self.sandbox = self.enterContext(Sandbox())
        self.program = self.sandbox.directory / "indoubtctl"
        self.program.write_text(FAILS_ONCE)

    def failing_once(self, line, error="FAILED_PRECONDITION"):
        """Returns a condition that only compares the exit code."""
        (self.sandbox.directory / "error").write_text(error)
        return lambda: self.sandbox.execute(["sh", self.program, *line.split()]).exit_code == 0

    def test_a_read_is_repeated(self):
        for line in "tx show one", "--json --token-file ana --as Ana node list", "alerts", "import list --dry-run", "tx compensate one":
            eventually(self.failing_once(line))

    def test_any_other_command_is_not(self):
        for line in ("submit --reference list", "--as status tx resolve show", "alerts --acknowledge x", "import list", "tx compensate one --reason x",
                     "participant check address", "new-command"):
            self.assert_stops("FAILED_PRECONDITION", self.failing_once(line))

    def test_only_a_named_error_is_repeated(self):
        eventually(self.failing_once("submit", '"code": "UNAVAILABLE"'), retrying=UNAVAILABLE)
        eventually(self.failing_once("submit", '"refusal": "timeout"'), retrying=["other", TRANSIENT])
        self.assert_stops("insufficient", self.failing_once("submit", '"refusal": "insufficient funds"'), retrying=TRANSIENT)

    def test_a_failed_assertion_does_not_hide_it(self):
        submit = self.failing_once("submit")
        self.assert_stops("FAILED_PRECONDITION", lambda: equal(submit(), True))

    def test_an_outer_loop_does_not_hide_it(self):
        submit = self.failing_once("submit")
        self.assert_stops("FAILED_PRECONDITION", lambda: eventually(submit))

    def test_the_other_loops_follow_the_rule(self):
        with self.assertRaisesRegex(AssertionError, "does not name"):
            wait_for("a payment", self.failing_once("submit"))

    def test_a_failure_that_is_not_repeated_is_left_to_the_test(self):
        submit = self.failing_once("submit")
        eventually(lambda: not submit())
        eventually(self.failing_once("tx list"))


class Calls(Rule, grpc.GenericRpcHandler):
    """The server gives the prepared answer once, and empty replies afterwards."""

    def setUp(self):
        self.answers = []
        server = grpc.server(ThreadPoolExecutor(1), [self])
        self.client = Client(local_channel(f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"), "token")
        server.start()
        self.addCleanup(server.stop, None)
        self.addCleanup(self.client.channel.close)

    def service(self, _):
        def answer(_, context):
            prepared = self.answers.pop() if self.answers else b""
            yield context.abort(prepared, "a test") if isinstance(prepared, grpc.StatusCode) else prepared
        return grpc.stream_stream_rpc_method_handler(answer)

    def failing_once(self, method, code):
        self.answers.append(code)
        return lambda: self.client.call(method) is not None

    def test_a_status_code(self):
        eventually(self.failing_once("GetInfo", grpc.StatusCode.FAILED_PRECONDITION))
        eventually(self.failing_once("Order", grpc.StatusCode.UNAVAILABLE), retrying=UNAVAILABLE)
        self.assert_stops("FAILED_PRECONDITION", self.failing_once("Order", grpc.StatusCode.FAILED_PRECONDITION), retrying=UNAVAILABLE)

    def test_a_stream(self):
        self.answers.append(grpc.StatusCode.INTERNAL)
        self.assert_stops("INTERNAL", lambda: list(self.client.channel.stream_stream(f"/{SERVICE.full_name}/Pay")(iter([b""]))))

    def test_an_aborted_payment(self):
        def aborted_once(refusal):
            self.answers.append(operator.SubmitReply(outcome=events.OUTCOME_ABORT, refusal=refusal).SerializeToString())
            return lambda: self.client.call("Submit").outcome != events.OUTCOME_ABORT
        eventually(aborted_once(events.REFUSAL_TIMEOUT), retrying=TRANSIENT)
        self.assert_stops("INSUFFICIENT_FUNDS", aborted_once(events.REFUSAL_INSUFFICIENT_FUNDS), retrying=TRANSIENT)

    def test_http(self):
        def failing_once(code):
            answers = [(200, "{}"), (400, json.dumps({"code": code}))]
            return lambda: decoded("Submit", *answers.pop())[0] == 200
        eventually(failing_once("unavailable"), retrying=UNAVAILABLE)
        self.assert_stops("INVALID_ARGUMENT", failing_once("invalid_argument"), retrying=UNAVAILABLE)


if __name__ == "__main__":
    unittest.main()
