# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests one example service alone, with the contract check and behind a daemon: example_test.py python|node"""
import random
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from services import BIN, NODE, NODE_MODULES, OPENING, PYTHON, Check, Service, grpc, pb
from support.checks import eventually
from support.daemon import Daemon
from support.failures import STORE_ERROR, TRANSIENT
from support.requirements import require, skip

COMMAND = {"python": PYTHON, "node": NODE}[sys.argv.pop(1)]


class ExampleTest(unittest.TestCase):
    def test_it_is_short(self):
        self.assertLess(len(COMMAND[-1].read_text().splitlines()), 170)

    def test_it_passes_every_rule(self):
        service = Service(self, *COMMAND)
        self.assertEqual(service.prepare("another program's", ("alice", -5)), "YES")
        check = Check(service.address, at_prompt=lambda _: service.restart())
        self.assertEqual((check.code, check.report["passed"]), (0, 14), check.output)
        self.assertEqual((service.balances(), service.prepared()), (OPENING, {"another program's"}))

    def test_amounts_are_exact_up_to_64_bits(self):
        service = Service(self, *COMMAND)
        self.assertEqual(service.prepare("fill", ("alice", 2**63 - 1 - OPENING["alice"])), "YES")
        self.assertEqual(service.prepare("overflow", ("alice", 1)), "REASON_OVER_MAXIMUM_BALANCE")
        service.call("Commit", branch_id="fill")
        self.assertEqual(service.prepare("odd", ("alice", -(2**53) - 1)), "YES")
        service.call("Commit", branch_id="odd")
        self.assertEqual(service.balances()["alice"], 2**63 - 2**53 - 2)

    def test_a_repeated_prepare_is_an_error_that_changes_nothing(self):
        service = Service(self, *COMMAND)
        self.assertEqual(service.prepare("x", ("alice", -1), currency="USD"), "REASON_WRONG_CURRENCY")
        self.assertEqual(service.prepare("x", ("alice", -1)), "YES")
        self.assertRaisesRegex(Exception, "UNIQUE", service.prepare, "x", ("alice", -1))
        service.call("Commit", branch_id="x")
        self.assertEqual(service.balances()["alice"], 99999)

    def test_random_calls_agree_with_a_model(self):
        service, dice = Service(self, *COMMAND), random.Random(1)
        balances, prepared, committed = dict(OPENING), {}, set()
        for step in range(200):
            legs = [(dice.choice(list(OPENING)), dice.randint(-5, 4) * 10000) for _ in range(dice.randint(1, 3))]
            debits = [leg for leg in sum(prepared.values(), legs) if leg[1] < 0]
            covered = all(balances[name] + sum(minor for account, minor in debits if account == name) >= 0 for name in balances)
            self.assertEqual(service.prepare(str(step), *legs), "YES" if covered else "REASON_INSUFFICIENT_FUNDS")
            if covered:
                prepared[str(step)] = legs
            if step % 70 == 69:
                service.restart()
            branch, method = dice.choice([*prepared, str(dice.randrange(200)), str(step - 3)]), dice.choice(["Commit", "Abort"])
            for account, minor in prepared.pop(branch, []):
                if method == "Commit":
                    balances[account] += minor
                    committed.add(branch)
            outcome = pb.BRANCH_OUTCOME_COMMITTED if branch in committed else pb.BRANCH_OUTCOME_ABORTED
            self.assertEqual(service.call(method, branch_id=branch).outcome, outcome)
            listed = service.call("Recover", expected=[branch])
            self.assertEqual((service.balances(), set(listed.prepared), listed.ended[0].outcome), (balances, set(prepared), outcome))

    def test_mutual_tls_with_separate_issuers(self):
        files = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("server", "client"):
            subprocess.run(f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN={name} -keyout {name}.key "
                           f"-out {name}.pem -addext subjectAltName=IP:127.0.0.1".split(), cwd=files, check=True, capture_output=True)
        service = Service(self, *COMMAND, "--cert", files / "server.pem", "--key", files / "server.key", "--ca", files / "client.pem")
        anonymous = f"{service.address}?ca={files}/server.pem"
        self.assertEqual(Check(anonymous).rules("failed"), ["valid-replies"])
        check = Check(f"{anonymous}&cert={files}/client.pem&key={files}/client.key")
        self.assertEqual(check.code, 0, check.output)

    def test_a_service_gets_the_context_of_the_caller(self):
        trace, seen = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01", []

        class Recorder(grpc.GenericRpcHandler):
            def service(self, details):
                def relay(request, _):
                    if details.method.endswith("/Prepare"):
                        payment = pb.PrepareRequest.FromString(request).payment
                        seen.append((dict(payment.metadata), payment.traceparent, dict(details.invocation_metadata).get("traceparent")))
                    return channel.unary_unary(details.method)(request)
                return grpc.unary_unary_rpc_method_handler(relay)

        channel = self.enterContext(grpc.insecure_channel(Service(self, *COMMAND).listen, [("grpc.enable_http_proxy", 0)]))
        server = grpc.server(ThreadPoolExecutor(4), [Recorder()])
        port = server.add_insecure_port("127.0.0.1:0")
        server.start()
        self.addCleanup(server.stop, None)
        daemon = self.enterContext(Daemon(BIN, "--accounts", f"A=grpc://127.0.0.1:{port}"))
        eventually(lambda: daemon.run(*f"--json submit --from alice --from-node A --to bob --to-node A --amount 1 --key k --meta order=7 --traceparent {trace}".split()),
                   retrying=[TRANSIENT, STORE_ERROR])
        self.assertEqual(seen[-1], ({"order": "7"}, trace, trace))

    def test_a_daemon_pays_through_it(self):
        payer, payee = Service(self, *COMMAND), Service(self, *PYTHON)
        daemon = self.enterContext(Daemon(BIN, "--accounts", f"A={payer.address}", "--accounts", f"B={payee.address}"))

        def submit(amount):
            return daemon.run(*f"--json submit --from alice --from-node A --to bob --to-node B --amount {amount} --key pay-{amount}".split(), codes=(0, 1, 2))

        # On an overloaded machine, an attempt can time out. The key makes the retry safe.
        eventually(lambda: submit("12.34").exit_code == 0, retrying=[TRANSIENT, STORE_ERROR])
        eventually(lambda: "alice has insufficient funds" in submit("987.67").output, retrying=[TRANSIENT, STORE_ERROR])
        eventually(lambda: not payer.prepared() and not payee.prepared())
        self.assertEqual((payer.balances(), payee.balances()), (OPENING | {"alice": 98766}, OPENING | {"bob": 101234}))


if __name__ == "__main__":
    require("openssl", *["node"] * (COMMAND is NODE), path=None)
    if COMMAND is NODE and not NODE_MODULES.exists():
        skip(f"there is no {NODE_MODULES}; packaging/test.sh --all installs it")
    unittest.main()
