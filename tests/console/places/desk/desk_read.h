// SPDX-License-Identifier: GPL-3.0-or-later
// What the Desk derives from a test case: the advice, its text, and the preview of an action.
#pragma once
#include "console/places/desk/desk_cases.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "places/desk/outcome_check.h"
#include "view/advice/evidence.h"

namespace indoubt::tests {

// The fold of its events so far.
struct DeskRead {
    explicit DeskRead(DeskCase& from) { more(from); }
    void more(DeskCase& from) {
        for (const auto& event : from.takeEvents()) view.fold(event);
        payment = view.find(from.xid());
    }
    commit::Advice advice() const { return advice::advise(view, *payment); }
    console::desk::AdviceWords words() const { return console::desk::wordsOf(view, *payment, advice(), true); }
    console::desk::Checked checked(client::Action action, const char* branch = nullptr, std::int64_t waitedNs = 10'000'000'000) const {
        return console::desk::checkOutcome(view, *payment, action, branch ? std::optional(base::NodeId::of(branch)) : std::nullopt,
                                           waitedNs);
    }
    view::View view;
    view::TransactionPtr payment;
};

inline console::desk::Force force(const char* branch, events::Outcome outcome) { return {base::NodeId::of(branch), outcome}; }

inline bool has(const console::desk::AdviceWords& words, console::desk::Act act) {
    return std::any_of(words.actions.begin(), words.actions.end(), [&](const console::desk::AdviceAction& a) { return a.act == act; });
}

}  // namespace indoubt::tests
