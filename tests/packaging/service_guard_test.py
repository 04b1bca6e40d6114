# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a maintainer script with and without packaging/lib/service_guard.sh. Debian's real helpers enable the service in a temporary DPKG_ROOT."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

GUARD = pathlib.Path(__file__).resolve().parents[2] / "packaging/lib/service_guard.sh"
RECORDED = ("invoke-rc.d", "deb-systemd-invoke", "systemctl", "pg_createcluster")
FILES = {
    "lib/systemd/system/sample.service": "[Install]\nWantedBy=multi-user.target\n",
    "etc/init.d/sample": "### BEGIN INIT INFO\n# Default-Start: 2\n# Default-Stop: 0\n### END INIT INFO\n",
    "guards/removed": "",
    **{f"tools/{name}": f'#!/bin/sh\necho {name} "$@"\n' for name in RECORDED},
}
POSTINST = """
update-rc.d sample defaults
if deb-systemd-helper --quiet was-enabled sample.service; then
  deb-systemd-helper enable sample.service
else
  deb-systemd-helper update-state sample.service
fi
systemctl --system daemon-reload
invoke-rc.d --quiet sample status
invoke-rc.d --skip-systemd-native sample start
deb-systemd-invoke restart sample.service
systemctl try-restart sample.service
pg_createcluster 15 main
"""


class ServiceGuardTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            path = self.root / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o755)
        for name in (*RECORDED, "update-rc.d", "deb-systemd-helper"):
            shutil.copy(GUARD, self.root / "guards" / name).chmod(0o755)

    def configure(self, guarded):
        path = (f"{self.root}/guards:" if guarded else "") + f"{self.root}/tools:/usr/sbin:/usr/bin"
        environment = {"PATH": path, "DPKG_ROOT": str(self.root), "DPKG_MAINTSCRIPT_PACKAGE": "sample"}
        return subprocess.check_output(["sh", "-ec", POSTINST], env=environment, text=True).splitlines()

    def enabled(self):
        return [link.name for pattern in ("etc/rc?.d/S*", "etc/systemd/system/*.wants/*") for link in self.root.glob(pattern)]

    def test_only_queries_and_bookkeeping_reach_the_service_manager(self):
        self.assertEqual(self.configure(guarded=True), ["systemctl --system daemon-reload", "invoke-rc.d --quiet sample status"])

    def test_a_new_service_stays_disabled_even_after_an_ordinary_upgrade(self):
        self.configure(guarded=True)
        self.configure(guarded=False)
        self.assertEqual(self.enabled(), [])

    def test_an_enabled_service_stays_enabled(self):
        self.configure(guarded=False)
        self.configure(guarded=True)
        self.assertEqual(self.enabled(), ["S01sample", "sample.service"])

    def test_the_links_of_a_removed_package_do_not_enable_it_again(self):
        self.configure(guarded=False)
        (self.root / "guards/removed").write_text("sample\n")
        self.configure(guarded=True)
        self.assertEqual(self.enabled(), [])


if __name__ == "__main__":
    unittest.main()
