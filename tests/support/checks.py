# SPDX-License-Identifier: GPL-3.0-or-later
"""Assertions, and polling until a condition holds."""
import re
import sys
import time

PATIENCE_S = 180  # This only ends a test that hangs.


def matches(pattern, text):
    assert re.search(pattern, str(text)), f"expected {pattern!r} in: {text}"
    return True


def equal(actual, expected):
    assert actual == expected, f"expected {expected}, but found {actual}"
    return True


def attempts(patience_s=PATIENCE_S, longest_pause_s=0.2, sleep=time.sleep):
    """Yields at once, and then after growing pauses until the time is up."""
    deadline, pause_s = time.monotonic() + patience_s, 0.02
    yield
    while time.monotonic() < deadline:
        sleep(pause_s)
        pause_s = min(2 * pause_s, longest_pause_s)
        yield


def wait_for(what, condition, **timing):
    """Returns the first true result of a function. Any exception ends the wait."""
    for _ in attempts(**timing):
        if result := condition():
            return result
    raise AssertionError(f"timed out waiting for {what}")


def eventually(condition, patience_s=PATIENCE_S):
    """Returns the first true result of a function. A failed assertion or gRPC call counts as false."""
    for _ in attempts(patience_s):
        try:
            result = condition()
            assert result, "the condition did not become true"
            return result
        except (AssertionError, getattr(sys.modules.get("grpc"), "RpcError", AssertionError)) as error:
            failure = error
    raise failure
