# SPDX-License-Identifier: GPL-3.0-or-later
"""`indoubtctl participant check` against faulty and unusual services. Their SQLite files show what it has left behind."""
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
import altered_service
from services import BIN, OPENING, PYTHON, Check, Service
from support.cases import ROOT


class CheckTest(unittest.TestCase):
    def altered(self, name):
        return Service(self, sys.executable, "-B", altered_service.__file__, name)

    def assert_untouched(self, service):
        self.assertEqual((service.balances(), service.prepared()), (OPENING, set()))

    def test_each_fault_is_named_by_its_rule(self):
        for fault in altered_service.FAULTY:
            with self.subTest(fault.__name__):
                service = self.altered(fault.__name__)
                check = Check(service.address, at_prompt=lambda _: service.restart())
                self.assertEqual((check.code, check.rules("failed")), (1, [fault.breaks] + ["cleanup"] * fault.loses_money), check.output)
                self.assertEqual(service.prepared(), set())
                if not fault.loses_money:
                    self.assertEqual(service.balances(), OPENING)
                service.kill()

    def test_each_rule_has_a_faulty_service_and_is_documented(self):
        rules = [rule["rule"] for rule in Check(Service(self, *PYTHON).address).report["rules"]]
        self.assertEqual(set(rules), {fault.breaks for fault in altered_service.FAULTY} | {"cleanup"})
        page = (ROOT / "resources/docs/reference/accounts-contract.md").read_text()
        self.assertEqual(re.findall(r"^\| `([a-z-]+)` \|", page.split("\n## Rules")[1].split("\n## ")[0], re.M), rules)

    def test_the_other_permitted_designs_pass(self):
        for name in ("Barrier", "Minimal"):
            service = self.altered(name)
            check = Check(service.address)
            self.assertEqual((check.code, check.rules("not_checked")), (0, ["durable-prepare", "durable-commit"]), check.output)
            self.assert_untouched(service)

    def test_rules_about_funds_are_not_checked_without_a_limit(self):
        service = self.altered("Unlimited")
        check = Check(service.address, at_prompt=lambda _: service.restart())
        self.assertEqual(check.code, 0)
        self.assertEqual(check.rules("passed"), ["valid-replies", "recover-lists", "repeated-abort", "unknown-branch", "late-prepare"])
        self.assert_untouched(service)

    def test_one_minor_unit_is_enough(self):
        service = Service(self, *PYTHON)
        service.sql("INSERT INTO accounts VALUES ('o''hara', 'JPY', 1), ('李', 'JPY', 1)")
        check = Check(service.address, "--from", "o'hara", "--to", "李", "--currency", "JPY", "--restart", "echo restarted")
        self.assertEqual((check.code, check.rules("not_checked")), (0, []), check.output)
        self.assertIn("moves 1 JPY from o'hara to 李 and back", check.messages)
        self.assertIn("restarted", check.messages)
        self.assertEqual(service.balances(), OPENING | {"o'hara": 1, "李": 1})

    def test_the_branch_of_another_check_is_left_alone(self):
        service = Service(self, *PYTHON)
        inner = []
        outer = Check(service.address, at_prompt=lambda _: inner.append(Check(service.address)))
        self.assertEqual((inner[0].code, outer.code, outer.rules("not_checked")), (0, 0, []))
        self.assert_untouched(service)

    def test_a_hanging_or_stopped_service_fails_the_first_rule(self):
        service = self.altered("Hangs")
        for cause in ("did not answer Recover within 2 s", "is unavailable"):
            check = Check(service.address, "--timeout", "2")
            self.assertEqual((check.code, check.rules("failed"), check.rules("passed")), (1, ["valid-replies"], []))
            self.assertIn(cause, check.output)
            service.kill()

    def test_it_names_what_it_could_not_clean_up(self):
        service = Service(self, *PYTHON)
        check = Check(service.address, "--timeout", "10", "--restart", f"kill -KILL {service.process.pid}")
        self.assertEqual(check.rules("failed"), ["durable-prepare", "cleanup"])
        self.assertEqual(check.report["open_branches"], list(service.prepared()))
        self.assertIn("0.01 EUR was moved from alice to bob", check.messages)

    def test_an_interrupt_still_cleans_up(self):
        service = Service(self, *PYTHON)
        check = Check(service.address, at_prompt=lambda process: (process.terminate(), process.wait()))
        self.assertEqual((check.code, check.rules("not_checked")), (-signal.SIGTERM, ["durable-prepare", "durable-commit"]))
        self.assert_untouched(service)

    def test_bad_input_is_not_blamed_on_the_service(self):
        service = Service(self, *PYTHON)
        for options, cause in ((["--from", "carol"], "there is no account carol"), (["--currency", "USD"], "alice is in EUR"),
                               (["--to", "alice"], "two different"), (["--restart", "exit 3"], "exit code 3"),
                               ([f"grpc://me:secret@{service.listen}"], "")):
            check = Check(service.address, *options)
            self.assertEqual((check.code, check.report.get("failed", 0)), (2, 0), check.output)
            self.assertIn(cause, check.report["error"]["message"])
            self.assertNotIn("secret", check.output + check.messages)
            self.assert_untouched(service)

    def test_nothing_is_sent_without_confirmation(self):
        service = Service(self, *PYTHON)
        result = subprocess.run([BIN / "indoubtctl", "participant", "check", service.address], input="", capture_output=True, text=True)
        self.assertEqual((result.returncode, service.sql("SELECT * FROM branches")), (2, []))
        self.assertIn("moves 0.01 EUR from alice to bob", result.stderr)


if __name__ == "__main__":
    unittest.main()
