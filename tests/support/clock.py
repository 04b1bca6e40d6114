# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a program independent of the real date and time of day."""
import datetime
import time
from pathlib import Path

from support.requirements import skip


def seconds_until(moment):
    """`moment` is an ISO 8601 time with an offset."""
    return round(datetime.datetime.fromisoformat(moment).timestamp() - time.time())


def fake_clock(offset_s):
    """Returns the environment variables with which libfaketime moves a program's wall clock."""
    library = next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"), None) or skip("not installed: faketime")
    return {"LD_PRELOAD": str(library), "FAKETIME": f"{offset_s:+.0f}", "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}


def early_zone():
    """Returns a value of TZ in which it is now between 02:00 and 03:00 on the date of UTC, so that a run cannot cross midnight."""
    return f"TEST{time.gmtime().tm_hour - 2:+d}"
