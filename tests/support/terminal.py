# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs indoubtctl as a person at a terminal does."""
import os
import pty
import select

from support.checks import PATIENCE_S

PROMPT_ENDS = b"/quit] ", b"y/N ", b"correctly? ", b"only the attempt: "


def converse(daemon, arguments, answer):
    """Calls answer() with all that has been shown, for each question. Returns that text."""
    ours, theirs = pty.openpty()
    child = daemon.begin([daemon.ctl_program, *arguments], stdin=theirs, stderr=theirs)
    os.close(theirs)
    shown = b""
    with os.fdopen(ours, "r+b", buffering=0) as terminal:
        while select.select([terminal], [], [], PATIENCE_S)[0]:
            try:
                shown += terminal.read(4096)
            except OSError:  # The program has ended.
                break
            if shown.endswith(PROMPT_ENDS):
                terminal.write(f"{answer(shown.decode())}\n".encode())
    child.communicate(timeout=PATIENCE_S)
    return shown.decode()
