# SPDX-License-Identifier: GPL-3.0-or-later
"""The assertions of tests/support, under the name by which guards_test.py imports them."""
from support.checks import equal, eventually, matches
