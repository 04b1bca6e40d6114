# SPDX-License-Identifier: GPL-3.0-or-later
"""Skips a test that cannot run on this machine. This is the only way to skip: ctest reports the exit code, and CI fails on it."""
import importlib
import shutil
import sys

from support.process import PATH


def skip(reason):
    print(f"skipped: {reason}", flush=True)
    sys.exit(77)


def require(*programs, path=PATH):
    """The default is the PATH of a sandbox. With `path=None`, it is that of the test itself."""
    if missing := [program for program in programs if not shutil.which(program, path=path)]:
        skip(f"not installed: {', '.join(missing)}")


def require_modules(*names):
    for name in names:
        try:
            importlib.import_module(name)
        except ModuleNotFoundError as error:
            skip(f"the Python module {error.name} is not installed for {sys.executable}")
