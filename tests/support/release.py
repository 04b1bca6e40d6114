# SPDX-License-Identifier: GPL-3.0-or-later
"""The source files of release 0.6.0, whose manual and API later versions must honour."""
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from support.cases import ROOT
from support.requirements import require, skip

COMMIT = "25b72ceb6"


@contextmanager
def released_files(*paths: str) -> Iterator[Path]:
    """Yields a temporary directory with the given paths of the release, or with all of them. A checkout without that commit skips the test."""
    require("git", path=None)
    if subprocess.run(["git", "-C", ROOT, "cat-file", "-e", COMMIT], stderr=subprocess.DEVNULL, check=False).returncode != 0:
        skip(f"the Git history does not contain release 0.6.0 ({COMMIT})")
    archive = subprocess.check_output(["git", "-C", ROOT, "archive", COMMIT, *paths])
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["tar", "-xC", directory], input=archive, check=True)
        yield Path(directory)
