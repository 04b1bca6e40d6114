# SPDX-License-Identifier: GPL-3.0-or-later
"""A short test cannot use what only the longer modes install, although it is installed."""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import ROOT
from support.requirements import require, require_modules, skip

SCRIPT = """set -euo pipefail
source packaging/lib/setup.sh
source packaging/lib/test_setup.sh
short_test_packages+=($2)
hide_long_test_packages "$1/hidden"
exec sh tests/support/run_short.sh sh -c "$3"
"""


class HiddenPackagesTest(unittest.TestCase):
    def works(self, command, also_short=""):
        with tempfile.TemporaryDirectory() as directory:
            result = subprocess.run(["bash", "-c", SCRIPT, "bash", directory, also_short, f"echo started; {command}"], cwd=ROOT,
                                    capture_output=True, text=True, check=False)
        self.assertIn("started", result.stdout, result.stderr)
        return result.returncode == 0

    def test_modules_and_programs_of_the_longer_modes_are_hidden(self):
        # The last program comes from a dependency of a listed package, and is not on the PATH.
        for command in f"{sys.executable} -c 'import psycopg2'", "command -v etcd", "ls /usr/lib/postgresql/*/bin/postgres":
            with self.subTest(command):
                self.assertFalse(self.works(command))
                subprocess.run(command, shell=True, capture_output=True, check=True)

    def test_those_of_the_short_mode_remain(self):
        self.assertTrue(self.works(f"{sys.executable} -c 'import grpc, google.protobuf, jsonschema, openpyxl' && curl --version && setpriv -V"))

    def test_a_package_in_both_lists_remains(self):
        self.assertTrue(self.works(f"{sys.executable} -c 'import psycopg2'", also_short="python3-psycopg2"))


if __name__ == "__main__":
    require("etcd")
    require_modules("psycopg2")
    if os.geteuid() != 0:
        skip("only root can mount the overlay")
    unittest.main()
