# SPDX-License-Identifier: GPL-3.0-or-later
"""64 clients pay in every direction through one hot row in each database, and every payment must commit. This needs an idle machine,
because the product's timeouts abort a burst that the databases cannot serve in time."""
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from administration_test import contend
from banks import run_cases
from support.checks import equal


def a_whole_burst_commits(site):
    equal(contend(site, 64), set())


if __name__ == "__main__":
    run_cases(__doc__, {"": [a_whole_burst_commits]})
