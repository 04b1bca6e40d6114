# SPDX-License-Identifier: GPL-3.0-or-later
"""Importing this module makes the fixtures of the XA tests and of the tests on several hosts importable."""
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path += [str(ROOT / "tests/xa/end_to_end"), str(ROOT / "tests/hosts")]
