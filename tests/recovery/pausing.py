# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: pausing.py THREAD FILE COMMAND...

Runs the command. If FILE exists when the thread with that name creates a directory, this writes "paused" to the file, and holds that thread
alone until the file is removed.
"""
import ctypes
import os
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path

import seccomp

PR_SET_PDEATHSIG, SECCOMP_USER_NOTIF_FLAG_CONTINUE = 1, 1
thread, file, command = sys.argv[1], Path(sys.argv[2]), sys.argv[3:]
calls = seccomp.SyscallFilter(seccomp.ALLOW)
for name in "mkdir", "mkdirat":
    calls.add_rule(seccomp.NOTIFY, name)
calls.load()
parent = os.getpid()
if os.fork():
    os.execv(command[0], command)

ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
while os.getppid() == parent:
    with suppress(RuntimeError, OSError):  # A signal has interrupted the call.
        call = calls.receive_notify()
        if file.exists() and Path(f"/proc/{call.pid}/comm").read_text().strip() == thread:
            file.write_text("paused")
            while file.exists():
                time.sleep(0.02)
        calls.respond_notify(seccomp.NotificationResponse(call, 0, 0, SECCOMP_USER_NOTIF_FLAG_CONTINUE))
