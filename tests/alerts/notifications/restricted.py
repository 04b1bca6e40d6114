# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command with the restrictions of the shipped unit, as systemd.exec(5) describes them, on a machine without a service manager."""
import configparser
import errno
import os
import socket
import sys
from pathlib import Path

import seccomp

unit = configparser.ConfigParser(interpolation=None)
unit.optionxform = str
unit.read(Path(__file__).resolve().parents[3] / "packaging/indoubtd.service.in")
service = {key: value for key, value in unit["Service"].items() if not key.startswith(("Type", "Exec", "Restart", "Timeout"))}
families = {getattr(socket, name) for name in service.pop("RestrictAddressFamilies").split()}
assert service == {"NoNewPrivileges": "yes", "LockPersonality": "yes", "RestrictRealtime": "yes", "SystemCallArchitectures": "native"}, service

calls = seccomp.SyscallFilter(seccomp.ALLOW)  # It permits only the native architecture, and loading it sets no_new_privs.
for family in set(range(64)) - families:
    calls.add_rule(seccomp.ERRNO(errno.EAFNOSUPPORT), "socket", seccomp.Arg(0, seccomp.EQ, family))
for policy in set(range(7)) - {os.SCHED_OTHER, os.SCHED_BATCH, os.SCHED_IDLE}:
    calls.add_rule(seccomp.ERRNO(errno.EPERM), "sched_setscheduler", seccomp.Arg(1, seccomp.EQ, policy))
calls.add_rule(seccomp.ERRNO(errno.EPERM), "personality", seccomp.Arg(0, seccomp.NE, 0))
calls.load()
os.execv(sys.argv[1], sys.argv[1:])
