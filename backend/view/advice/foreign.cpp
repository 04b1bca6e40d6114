// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/advice/foreign.h"

#include <array>

#include "base/text.h"
#include "events/at_server.h"
#include "view/advice/evidence.h"

namespace indoubt::advice {

namespace {

using Ending = ForeignAdvice::Ending;

// The three lines of databases::Keeping.
struct Kept {
    std::string where, absent, by_itself;
};

Kept kept_of(const view::Transaction& t) {
    std::array<std::string, 3> lines;
    std::string_view rest = t.payment ? std::string_view(t.payment->remark) : std::string_view();
    for (std::string& line : lines) {
        line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    }
    return {lines[0], lines[1], lines[2]};
}

std::string servers_of(const view::Transaction& t, bool in_doubt) {
    std::string names;
    for (const auto& branch : t.branches)
        if (branch.in_doubt() == in_doubt) names += (names.empty() ? "" : ", ") + branch.node.name();
    return names;
}

Ending ending_of(const view::View& view, const view::Transaction& t) {
    if (t.damage_open() || !forced_against(view, t).branches.empty()) return Ending::apart;
    if (!t.open()) return Ending::over;
    if (t.decision == events::Outcome::commit) return Ending::commit;
    if (t.decision == events::Outcome::abort) return Ending::roll_back;
    if (t.xid.coordinator == base::NodeId::of("pg-subs")) return Ending::leave_alone;
    return t.manager_log ? Ending::likely_roll_back : Ending::not_known;
}

std::vector<std::string> where_it_stands(const Kept& kept) {
    std::vector<std::string> settles;
    if (!kept.where.empty()) settles.push_back("the decision is kept " + kept.where);
    if (!kept.absent.empty()) settles.push_back(kept.absent);
    if (!kept.by_itself.empty()) settles.push_back("the manager may settle it without you: " + kept.by_itself);
    return settles;
}

}  // namespace

Text made_by(const view::Transaction& t) { return t.payment ? t.payment->debtor.name : t.xid.coordinator.name(); }

Text kept_where(const view::Transaction& t) { return kept_of(t).where; }

ForeignAdvice foreign_advice(const view::View& view, const view::Transaction& t) {
    const Kept kept = kept_of(t);
    const std::string& why = t.reason;
    const std::string waiting = servers_of(t, true);
    ForeignAdvice advice;
    advice.ending = ending_of(view, t);
    const auto say = [&advice](std::string text) {
        if (!text.empty()) advice.reason.push_back(std::move(text));
    };
    const std::string prepared = made_by(t) + " has prepared it at " + waiting + " and does not end it.";
    switch (advice.ending) {
        case Ending::not_known:
            advice.title = "How was it to end?";
            say(prepared);
            say("Until then its rows stay locked.");
            say(why);
            if (t.branches.size() > 1) say("It has to end the same way at every server.");
            advice.settles = where_it_stands(kept);
            break;
        case Ending::likely_roll_back:
            advice.title = "Most likely: roll it back";
            say(prepared);
            say(why);
            break;
        case Ending::leave_alone:
            advice.title = "Leave it alone";
            say(kept.by_itself);
            say("If it stays here for long, look whether the publisher answers.");
            break;
        case Ending::commit:
            advice.title = "Commit it";
            say(why);
            say("It cannot end any other way. At " + waiting + " it is still prepared.");
            break;
        case Ending::roll_back:
            advice.title = "Roll it back";
            say(why);
            say("It cannot end any other way. At " + waiting + " it is still prepared.");
            break;
        case Ending::apart:
            advice.title = "Ended both ways";
            say(t.decision == events::Outcome::commit ? "The decision is COMMIT." : "The decision is ROLLBACK.");
            say(why);
            for (const auto& branch : t.branches)
                if (branch.heuristic == events::Heuristic::commit)
                    say(branch.node.name() + " has committed.");
                else if (branch.heuristic == events::Heuristic::rollback)
                    say(branch.node.name() + " has rolled back.");
            say("No server takes that back: put the data right there by hand.");
            break;
        case Ending::over: {
            const bool commits = t.state == view::PaymentState::committed;
            advice.title = commits ? "Committed" : "Rolled back";
            const auto word = events::by_word_of(why);
            advice.by_word_at = word.server;
            if (word.server.empty())
                say(commits ? "Every server has committed it." : "Every server has rolled it back.");
            else
                say(word.server + " does not remember how it ended: a person has looked at the data there and said so.");
            say("Its locks are gone.");
            say(word.reason);
        }
    }
    return advice;
}

}  // namespace indoubt::advice
