# SPDX-License-Identifier: GPL-3.0-or-later
"""Assertions, and polling until a condition holds."""
import re
import sys
import time

from support import failures

PATIENCE_S = 180  # This only ends a test that hangs.


def matches(pattern, text):
    assert re.search(pattern, str(text)), f"expected {pattern!r} in: {text}"
    return True


def equal(actual, expected):
    assert actual == expected, f"expected {expected}, but found {actual}"
    return True


def attempts(patience_s=PATIENCE_S, longest_pause_s=0.2, sleep=time.sleep, retrying=()):
    """Yields at once, and then after growing pauses until the time is up.

    If a request that changes state has failed in an attempt, this raises instead of starting another one, unless the error matches `retrying`.
    That is one pattern or several, such as those of failures.py.
    """
    deadline, pause_s, start = time.monotonic() + patience_s, 0.02, len(failures.recorded.failures)
    yield
    while time.monotonic() < deadline:
        failures.allow_retry(start, retrying)
        sleep(pause_s)
        pause_s = min(2 * pause_s, longest_pause_s)
        yield


def wait_for(what, condition, **options):
    """Returns the first true result of a function. Any exception ends the wait."""
    for _ in attempts(**options):
        if result := condition():
            return result
    raise AssertionError(f"timed out waiting for {what}")


def eventually(condition, patience_s=PATIENCE_S, retrying=()):
    """Returns the first true result of a function. A failed assertion or gRPC call counts as false, within the limits of attempts()."""
    for _ in attempts(patience_s, retrying=retrying):
        try:
            result = condition()
            assert result, "the condition did not become true"
            return result
        except (AssertionError, getattr(sys.modules.get("grpc"), "RpcError", AssertionError)) as error:
            failure = error
    raise failure
