# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the manual's example of a standby machine to the validators of DRBD, systemd and Pacemaker, and simulates a failover."""
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.cases import run_each
from support.checks import equal, matches
from support.requirements import require

ROOT = Path(__file__).resolve().parents[2]
GUIDE = (ROOT / "resources/docs/operating/several-hosts.md").read_text().partition("### Pacemaker with DRBD")[2].partition("\n### ")[0]
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"


def block(start):
    found = [text for text in re.findall(r"```\w+\n(.*?)```", GUIDE, re.S) if text.startswith(start)]
    assert len(found) == 1, f"the guide has no example that begins with {start}"
    return found[0]


def run(directory, *command, **environment):
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True, env={"PATH": PATH, "LC_ALL": "C.UTF-8"} | environment)
    assert done.returncode == 0, done
    return done.stdout + done.stderr


def drbd_fences_its_peer(directory):
    for_8 = block("resource")
    for_9 = (for_8.replace("disk { fencing resource-and-stonith; }", "options { auto-promote no; }").replace("protocol C;", "protocol C; fencing resource-and-stonith;")
             .replace("after-resync-target", "unfence-peer").replace(".sh", ".9.sh"))
    for version, text in ("8.4.11", for_8), ("9.2.0", for_9):
        Path(directory, "h3.res").write_text(text)
        parsed = run(directory, "drbdadm", "-c", "h3.res", "dump", "h3", DRBD_DRIVER_VERSION_OVERRIDE=version, __DRBD_NODE__="left")
        matches(r"protocol\s+C;", parsed)
        matches(r"fencing\s+resource-and-stonith;", parsed)
        handlers = dict(re.findall(r"([\w-]+)\s+(/usr/lib/\S+);", parsed))
        assert "fence-peer" in handlers and len(handlers) == 2 and all(os.access(script, os.X_OK) for script in handlers.values()), handlers


def the_unit_reads_the_volume(directory):
    unit = (ROOT / "packaging/system/indoubtd.service.in").read_text().replace("@INDOUBTD@", "/bin/true")
    Path(directory, "indoubtd.service").write_text(unit)
    Path(directory, "indoubtd.service.d").mkdir()
    Path(directory, "indoubtd.service.d/override.conf").write_text(block("[Service]"))
    loaded = run(directory, "systemd-analyze", "verify", "--man=no", "./indoubtd.service", SYSTEMD_LOG_LEVEL="debug")
    matches("Restart: no", loaded)
    matches("Command Line: /bin/true --config /etc/indoubt/indoubtd.conf", loaded)
    assert not re.search(r"(override.conf|indoubtd.service):\d+:", loaded), loaded
    mount = re.search(r"directory=(\S+)", block("pcs"))[1]
    equal(mount, "/var/lib/" + re.search(r"StateDirectory=(\S+)", unit)[1])  # The unit may write nowhere else.
    matches(f"`cluster = {mount}/h3/cluster.json`", GUIDE)


def pacemaker_fences_before_it_moves_the_host(directory):
    nodes = '<nodes><node id="1" uname="left"/><node id="2" uname="right"/></nodes>'
    fence = '<resources><primitive id="power" class="stonith" type="fence_ipmilan"/></resources>'
    Path(directory, "h3.xml").write_text(run(directory, "cibadmin", "--empty").replace("<nodes/>", nodes).replace("<resources/>", fence))
    for line in block("pcs").splitlines():
        if line.startswith("pcs -f"):  # Without a running systemd, pcs cannot look the unit up.
            run(directory, *shlex.split(line), *["--force"] * ("systemd:" in line))
    saved = Path(directory, "h3.xml")
    matches('name="notify" value="true"', saved.read_text().partition("<clone")[2].partition("</primitive>")[2])
    intervals = dict(re.findall(r'<op(?=[^>]*name="monitor")(?=[^>]*role="(\w+)")(?=[^>]*interval="(\w+)")', saved.read_text()))
    equal(len(set(intervals.values())), 2)  # Each role needs a monitor with an interval of its own.

    def simulate(*events):
        return run(directory, "crm_simulate", "--simulate", "--xml-file", "h3.xml", "--save-output", "h3.xml", "--quorum=true", *events)

    for node, score in ("left", "10000"), ("right", "1000"):  # DRBD's agent sets these.
        run(directory, "crm_attribute", "--node", node, "--name", "master-h3-disk", "--update", score, CIB_file=str(saved))
    simulate("--node-up=left", "--node-up=right")
    run(directory, "crm_verify", "--xml-file", "h3.xml")
    matches(r"h3-daemon\s.*Started left", simulate())
    steps = re.findall(r"Fencing left|h3-\w+\s+(?:promote|start) on right", simulate("--node-fail=left").partition("Executing")[2])
    equal([step.split()[0] for step in steps], ["Fencing", "h3-disk", "h3-files", "h3-address", "h3-daemon"])


if __name__ == "__main__":
    require("drbdadm", "systemd-analyze", "pcs", "crm_simulate", path=PATH)
    run_each([drbd_fences_its_peer, the_unit_reads_the_volume, pacemaker_fences_before_it_moves_the_host], tempfile.TemporaryDirectory)
