# SPDX-License-Identifier: GPL-3.0-or-later
"""The command line of a test script, and running its cases. A case is a function that takes a fixture."""
import argparse
import os
import random
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The gate sets this. It gives a commit the same seeds in every run, and selects the SHORTER options from scripts.cmake.
ROTATION = os.environ.get("INDOUBT_ROTATION")
NEW_SEED = int(ROTATION) if ROTATION else random.randrange(10**6)


def report(text):
    print(time.strftime("%H:%M:%S", time.gmtime()), text, flush=True)


def argument_parser(description, cases=()):
    """If there are cases, `only` in the result lists those that --only names."""
    if ROTATION:
        sys.argv += os.environ.pop("INDOUBT_SHORTER", "").split()
    by_name = {case.__name__: case for case in cases}
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--bin", type=lambda path: Path(path).resolve(), required=True, help="the directory of indoubtd and indoubtctl")
    if cases:
        parser.add_argument("--only", nargs="+", metavar="CASE", help=", ".join(by_name),
                            type=lambda name: by_name.get(name) or parser.error(f"there is no case {name}"))
    return parser


def run_each(cases, fixture):
    """`fixture` returns a new context manager for each case."""
    for case in cases:
        report(case.__name__)
        with fixture() as value:
            case(value)
    report("All cases have passed.")


def run_parts(description, **parts):
    """Runs the part that the command line names. Each part is a fixture, which takes the directory of the programs, and a list of cases."""
    parser = argument_parser(description, [case for _, cases in parts.values() for case in cases])
    parser.add_argument("part", choices=parts)
    arguments = parser.parse_args()
    fixture, cases = parts[arguments.part]
    run_each(arguments.only or cases, lambda: fixture(arguments.bin))
