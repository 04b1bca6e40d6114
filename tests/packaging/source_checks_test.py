# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the source checks on a miniature project, to show that each of them can fail."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]


class Project(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text, encoding="utf-8")

    def expect(self, code, text, script, *arguments):
        result = subprocess.run([sys.executable, "-B", script, *arguments], cwd=self.root, capture_output=True, text=True)
        if result.returncode == 77:
            print(result.stdout, flush=True)
            sys.exit(77)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        self.assertIn(text, result.stdout)


class CheckSourcesTest(Project):
    def setUp(self):
        super().setUp()
        self.write("packaging/first_release_files.txt", "backend/old.cpp\n")
        self.write("backend/old.cpp", "struct misnamed_long_ago {};\n")
        self.write("backend/new.cpp", "struct Payment {};\n")
        self.write("backend/new.h", "struct Account {};\n")
        commands = [{"directory": str(self.root), "file": f"{self.root}/backend/{name}", "command": f"g++ -c backend/{name}"}
                    for name in ("old.cpp", "new.cpp")]
        self.write("build/compile_commands.json", json.dumps(commands))
        for name in (".clang-tidy", "packaging/check_sources.py", "packaging/lib/__init__.py", "packaging/lib/test_unit.py"):
            self.write(name, (SOURCE / name).read_text(encoding="utf-8"))
        subprocess.run("git init -q && git add backend packaging", shell=True, cwd=self.root, check=True)

    def check(self, code, text, *arguments):
        self.expect(code, text, "packaging/check_sources.py", *arguments)

    def test_tidy_checks_what_differs_from_the_baseline(self):
        self.check(0, "1 checked", "baseline", "build")
        self.check(0, "0 checked", "tidy", "build")
        self.write(".clang-tidy", (SOURCE / ".clang-tidy").read_text() + "\n")
        self.check(0, "1 checked", "baseline", "build")
        self.write("backend/new.h", "struct misnamed {};\n")
        self.check(1, "'misnamed'", "tidy", "build")

    def test_a_rejected_file_does_not_enter_the_baseline(self):
        for code, finding in (("struct misnamed {};\n", "'misnamed'"), ("int broken = unknown;\n", "'unknown'")):
            self.write("backend/new.cpp", code)
            self.check(1, finding, "baseline", "build")
            self.check(1, finding, "tidy", "build")

    def test_a_header_gets_the_same_flags_wherever_the_checkout_is(self):
        self.write("library/library.h", "struct Library {};\n")
        self.write("backend/helper.h", "#include <library.h>\n")
        subprocess.run("git add backend && git -c user.name=A -c user.email=a@example.com commit -qm Start", shell=True, cwd=self.root, check=True)
        for checkout in ("/a", "/a/much/longer/path/of/the/checkout"):
            commands = [{"directory": str(self.root), "file": f"{self.root}/backend/{name}", "command": f"g++ {flags} -c backend/{name}"}
                        for name, flags in (("old.cpp", f"-DROOT={checkout}"), ("new.cpp", "-isystem library"))]
            self.write("build/compile_commands.json", json.dumps(commands))
            self.check(0, "4 checked", "alone", "build")
        self.write("backend/helper.h", "Library library;\n")
        self.check(1, "helper.h does not compile on its own", "alone", "build")

    def test_a_script_without_annotations_is_rejected(self):
        self.write("packaging/untyped.py", "def double(amount):\n    return 2 * amount\n")
        subprocess.run(["git", "add", "packaging"], cwd=self.root, check=True)
        self.check(1, "untyped.py:1", "types")


class MessageCatalogTest(Project):
    CATALOG = "resources/i18n/messages_xx.ts"

    def catalog(self, code, text, *arguments):
        self.expect(code, text, SOURCE / "packaging/message_catalog.py", "--root", self.root, *arguments)
        return (self.root / self.CATALOG).read_text(encoding="utf-8")

    def test_a_message_is_extracted_and_must_be_translated(self):
        self.write(self.CATALOG, "<TS/>")
        self.write("backend/a.cpp", '// msg("a comment")\nf(\'"\', "plain", msg(\n  "no \\"vote\\" "\n  "from <%1>", node));\n')
        text = self.catalog(0, 'translate "no "vote" from <%1>"')
        self.assertEqual(text.count("<source>"), 1)
        self.catalog(1, "translate", "--check")
        self.write(self.CATALOG, text.replace(' type="unfinished">', ">nihil %2"))
        self.catalog(1, "other placeholders", "--check")
        self.write(self.CATALOG, text.replace(' type="unfinished">', ">nihil %1"))
        self.catalog(0, "", "--check")

        self.write("backend/a.cpp", "")
        self.catalog(1, "does not match", "--check")
        self.assertIn('type="vanished">nihil %1', self.catalog(0, ""))

    def test_two_patterns_with_one_id_are_rejected(self):
        self.write(self.CATALOG, "<TS/>")
        self.write("backend/a.cpp", 'translatable("costarring"), translatable("liquid")')  # A known collision of FNV-1a.
        self.catalog(1, '"liquid" has the same id as "costarring"', "--check")


if __name__ == "__main__":
    unittest.main()
