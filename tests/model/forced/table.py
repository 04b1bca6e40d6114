# SPDX-License-Identifier: GPL-3.0-or-later
"""Generates the rows of results_test.py: every entry with every kind of ending, and the twins that they need."""
import re
from collections import defaultdict
from dataclasses import replace

from case import ENDINGS, Case, forced_outcomes
from customer_entries import CUSTOMER_ENTRIES
from entries import ENTRIES
from observed_case import Row, model_of
from settlement_entries import SETTLEMENT_ENTRIES
from support.cases import ROOT
from twins import twins_needed

ALL_ENTRIES = ENTRIES | {entry.__name__.lower(): entry for entry in CUSTOMER_ENTRIES + SETTLEMENT_ENTRIES}
DAY_ROWS = 20  # A day has 99 windows, and a row closes up to four.


class PlannedCase(Case):
    """Ends a case in the model alone."""

    def __init__(self, row):
        self.model = model_of(row.entry)
        for bank, commit in row.outcomes.items():
            self.model.force(bank, commit)
        self.model.decide(row.decision)

    def act(self, *_):
        pass

    retry = act


def result_of(row):
    case = PlannedCase(row)
    if row.ending == "keep" and not case.model.may_close(not row.decision):
        return None
    case.end(row.ending)
    return case.model.result()


def rows_of(entry, rng):
    """One row for each kind of ending. The seed chooses the banks, and whether the case is closed at once or bank by bank."""
    kinds = defaultdict(list)
    for outcomes, decision in forced_outcomes(entry.banks):
        for row in (Row(entry, decision, ending, outcomes) for ending in ENDINGS):
            result = result_of(row)
            if result == "dismissed":
                for corrected_as in "paid", "unpaid":
                    kinds[result, decision, corrected_as].append(replace(row, corrected_as=corrected_as))
            elif result:
                kinds[result, decision, row.is_damaged()].append(row)
    return [rng.choice(rows) for rows in kinds.values()]


def sample_of(rows, size, rng):
    """Takes three rows of each chosen entry, because they share their twins. Most faults need a result that differs from the decision."""
    entries = list(dict.fromkeys(row.entry for row in rows))
    rng.shuffle(entries)
    entries.insert(0, entries.pop(next((place for place, entry in enumerate(entries) if len(entry.banks) > 1), 0)))  # It can be dismissed.
    ranked = []
    for place, entry in enumerate(entries):
        own = [row for row in rows if row.entry is entry]
        rng.shuffle(own)
        kept = [row for row in own if result_of(row) == ("unpaid" if row.decision else "paid")]
        own = kept + sorted((row for row in own if row not in kept), key=lambda row: (not row.corrected_as, not row.is_damaged()))
        if entry.is_overdue:  # Each of its rows takes a business day, so the one that ends unpaid stands for all.
            own = [row for row in kept if row.decision]
        ranked += [((number // 3, place), row) for number, row in enumerate(own)]
    return [row for _, row in sorted(ranked, key=lambda pair: pair[0])[:size]]


def twins_of(rows):
    needed = dict.fromkeys((row.entry, ending) for row in rows for ending in sorted(twins_needed(row, result_of(row))))
    return [Row(entry, ending == "commit", ending) for entry, ending in needed]


def next_day(rows):
    """Removes a day's rows from the list. One alert covers all loans, so a day has one overdue instalment at most."""
    overdue, others = ([row for row in rows if row.entry.is_overdue == wanted] for wanted in (True, False))
    days = max(len(overdue), -(-len(rows) // DAY_ROWS))
    chosen = overdue[:1] + others[:-(-len(others) // days)]
    rows[:] = [row for row in rows if not any(row is one for one in chosen)]
    return chosen


def types_without_entry(cluster):
    """The types are those that the cluster lists, and those that the service makes itself, which the sources name in constants."""
    types = {row["name"] for row in cluster.do("type", "list")["types"]}
    for file in (ROOT / "backend").rglob("*.h"):
        types.update(re.findall(r'\b\w+_type = "([a-z.-]+)"', file.read_text()))
    return sorted(types - {"any"} - {entry.type for entry in ALL_ENTRIES.values()})
