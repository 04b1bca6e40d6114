# SPDX-License-Identifier: GPL-3.0-or-later
"""The product's table of doubts, and the rule that every command must follow for each of its entries."""
import re
from collections import namedtuple

from support.cases import ROOT
from support.checks import equal, eventually

Doubt = namedtuple("Doubt", "name option code question")
SOURCE = (ROOT / "backend/base/doubt.h").read_text()
DOUBTS = {entry[0]: Doubt(*entry) for entry in re.findall(r'\{DoubtKind::\w+, "(.*?)", "(.*?)", "(.*?)",\s+"(.*?)"', SOURCE)}
equal(len(DOUBTS), int(re.search(r"DoubtWords, (\d+)>", SOURCE)[1]))


def check_doubt(run, name, command, is_done, operand=None):
    """`run` takes the arguments of indoubtctl, and accepts any exit code. `is_done` says whether the doubtful thing has happened."""
    doubt = DOUBTS[name]
    offered = run(*command, "--help").output
    yes = ["--yes"] * ("--yes " in offered)
    others = [one.option for one in DOUBTS.values() if one.option not in (doubt.option, "--ignore") and f"{one.option} " in offered]
    others += ["--ignore", "Something else"] * ("--ignore " in offered)
    for options in [], yes, yes + others:
        reply = run(*command, *options)
        assert reply.exit_code != 0 and doubt.option in reply.output + reply.messages and not is_done(), (name, options, reply)
    document = run("--json", *command, *yes).json
    stated = [(row["doubt"], row["code"]) for row in document["results"] if row["doubt"]] if "error" not in document else \
        [(document["error"]["doubt"], document["error"]["reason_code"])]
    equal(set(stated), {(name, doubt.code)})
    reply = run(*command, *yes, doubt.option, *[operand] * bool(operand))
    assert reply.exit_code == 0, (name, reply)
    eventually(is_done)
