# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs a finished build with packaging/bundle.sh and uses the archive outside the checkout. Usage: bundle_test.py BUILD

This machine has all the libraries anyway, so the tests also check where the programs loaded theirs from.
"""
import contextlib
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import ROOT
from support.checks import PATIENCE_S, wait_for
from support.requirements import require
from xa.end_to_end.servers import conda_programs, start_servers

SYSTEM_RUNTIME = re.compile(r"/(ld-linux[^/]*|lib(c|m|dl|pthread|resolv|gcc_s|nss_\w+)|gconv/[^/]+)\.so")


class BundleTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        subprocess.run(["bash", ROOT / "packaging/bundle.sh", "--from", BUILD, "--output", directory], check=True)
        (archive,) = directory.iterdir()
        cls.bundle, cls.links = directory / "course files", directory / "links"
        cls.bundle.mkdir()
        cls.links.mkdir()
        subprocess.run(["tar", "-xf", archive, "-C", cls.bundle, "--strip-components=1"], check=True)
        for program in (cls.bundle / "bin").iterdir():
            (cls.links / program.name).symlink_to(program)

    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": f"{self.home}:{self.links}:/usr/bin", "HOME": self.home, "XDG_RUNTIME_DIR": self.home,
                            "LANG": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"}

    def ctl(self, *words, **variables):
        return subprocess.run(["indoubtctl", *words], cwd=self.home, env=self.environment | variables, capture_output=True, text=True,
                              timeout=PATIENCE_S)

    def start_and_pay(self, *command):
        """Returns the file that lists what the running program has mapped."""
        process = self.enterContext(subprocess.Popen([*command, "--data", self.home / "data"], cwd=self.home, env=self.environment))
        self.addCleanup(process.terminate)
        wait_for("the cluster", lambda: process.poll() is not None or self.ctl("node", "list").returncode == 0)
        payment = self.ctl("submit", "--demo", "--wait", "applied")
        self.assertRegex(payment.stdout, r"120\.00 EUR +committed", payment.stderr)
        return Path(f"/proc/{process.pid}/maps")

    def assert_bundled(self, files, expected):
        libraries = {os.path.realpath(file) for file in files if re.search(r"\.so(\.|$)", file)}
        self.assertIn(str(self.bundle / expected), libraries)
        self.assertEqual([file for file in libraries if not file.startswith(str(self.bundle)) and not SYSTEM_RUNTIME.search(file)], [])

    def test_the_daemon_makes_a_payment(self):
        maps = self.start_and_pay("indoubtd")
        self.assert_bundled(re.findall("/.*", maps.read_text()), "lib/libsqlite3.so.0")

    def test_the_console_makes_a_payment_with_the_bundled_plugins_and_translations(self):
        maps = self.start_and_pay("indoubt", "--language", "zh_CN").read_text()
        self.assert_bundled(re.findall("/.*", maps), "lib/qt6/platforms/libqoffscreen.so")
        self.assertIn(f"{self.bundle}/share/qt6/translations/qtbase_zh_CN.qm", maps)

    def test_the_font_configuration_finds_the_bundled_fonts(self):
        fonts = subprocess.check_output(["fc-list"], env=self.environment | {"FONTCONFIG_FILE": self.bundle / "share/fonts.conf"}, text=True)
        for family in ("Inter", "JetBrains Mono", "WenQuanYi Micro Hei"):
            self.assertRegex(fonts, f"{self.bundle}/share/fonts/.*: {family}[,:]")

    def test_a_mysql_login_uses_the_bundled_plugin(self):
        (server,) = start_servers(self.enterContext(contextlib.ExitStack()), {"bank": "mysql-8"}, 1)
        result = self.ctl("database", "add", "bank", server.uri(), LD_DEBUG="files")
        self.assertEqual(result.returncode, 0, result.stdout)
        self.assert_bundled(re.findall("calling init: (.*)", result.stderr), "lib/plugin/caching_sha2_password.so")

    def test_a_foreign_child_process_gets_the_libraries_of_the_system(self):
        etcd = self.home / "etcd"
        etcd.write_text('#!/bin/sh\n{ env; ldd /usr/bin/openssl; } >"$HOME/$$" && mv "$HOME/$$" "$HOME/child"\nexit 1\n')
        etcd.chmod(0o755)
        self.ctl("cluster", "demo")
        child = (self.home / "child").read_text()
        self.assertIn("libssl.so", child)
        self.assertNotIn(str(self.bundle), child)

    def test_the_manual_and_the_licences_are_included(self):
        self.assertTrue((self.bundle / "share/doc/indoubt-server/manual/tour.md").is_file())
        for name in "indoubt-rules.yml", "indoubt-rules.test.yml", "indoubt-dashboard.json":
            self.assertTrue((self.bundle / "share/indoubt/monitoring" / name).is_file(), name)
        self.assertIn("GNU GENERAL PUBLIC LICENSE", (self.bundle / "LICENSE").read_text())
        for package in ("libqt6core6", "libmariadb3", "zlib1g", "fonts-inter"):
            self.assertTrue(list(self.bundle.glob(f"share/doc/third-party/{package}*/copyright")), package)


if __name__ == "__main__":
    BUILD = sys.argv.pop(1)
    require("fc-list", str(conda_programs("mysql-8") / "mysqld"))
    unittest.main()
