// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/report/xa_advice.h"

#include "base/text.h"
#include "events/notes.h"
#include "view/advice/evidence.h"
#include "view/fold/view.h"
#include "view/fold/xa.h"
#include "xa/databases/judge.h"

namespace indoubt::report {

namespace {

using Ending = XaAdvice::Ending;

databases::Keeping keeping_of(const view::Transaction& t) {
    const std::string global = t.payment ? t.payment->refs.reference : std::string();
    return databases::keeping(databases::maker_of_name(databases::manager_of_node(t.xid.coordinator.name()), global));
}

Ending ending_of(const view::View& view, const view::Transaction& t) {
    if (t.damage_open() || !advice::forced_against(view, t).branches.empty()) return Ending::apart;
    if (!t.open()) return Ending::over;
    if (t.decision == events::Outcome::commit) return Ending::commit;
    if (t.decision == events::Outcome::abort) return Ending::roll_back;
    if (view::settles_itself(t.xid.coordinator)) return Ending::leave_alone;
    return t.manager_log ? Ending::likely_roll_back : Ending::not_known;
}

std::vector<Text> where_it_stands(const databases::Keeping& kept) {
    std::vector<Text> settles;
    if (!kept.where.empty()) settles.push_back(msg("the decision is stored %1", kept.where));
    if (!kept.absent.empty()) settles.push_back(kept.absent);
    if (!kept.by_itself.empty()) settles.push_back(msg("the transaction manager may resolve it automatically: %1", kept.by_itself));
    return settles;
}

}  // namespace

std::string server_name(const view::View& view, base::NodeId node) {
    const view::NodeRow* row = view.node(node);
    return row && !row->title.empty() ? row->title : node.name();
}

Text made_by(const view::Transaction& t) {
    if (!t.payment) return base::verbatim(t.xid.coordinator.name());
    return t.xid.coordinator == view::unknown_manager ? msg("an application") : base::verbatim(t.payment->debtor.name);
}

XaAdvice xa_advice(const view::View& view, const view::Transaction& t) {
    const databases::Keeping kept = keeping_of(t);
    const Text& why = t.reason;
    std::vector<Text> servers;
    for (const auto& branch : t.branches)
        if (branch.in_doubt()) servers.push_back(base::verbatim(server_name(view, branch.node)));
    const Text waiting = base::join(servers);
    XaAdvice advice;
    advice.ending = ending_of(view, t);
    const auto say = [&advice](Text text) {
        if (!text.empty()) advice.reason.push_back(std::move(text));
    };
    const Text prepared = msg("%1 prepared this transaction at %2 but has not committed or rolled it back.", made_by(t), waiting);
    switch (advice.ending) {
        case Ending::not_known:
            advice.title = msg("Decision unknown");
            say(prepared);
            say(msg("Its rows stay locked until it is resolved."));
            say(why);
            if (t.branches.size() > 1) say(msg("It must have the same outcome at every server."));
            advice.settles = where_it_stands(kept);
            break;
        case Ending::likely_roll_back:
            advice.title = msg("Probably roll back");
            say(prepared);
            say(why);
            break;
        case Ending::leave_alone:
            advice.title = msg("Do not resolve");
            say(kept.by_itself);
            say(msg("If it stays prepared for long, check that the publisher is reachable."));
            break;
        case Ending::commit:
        case Ending::roll_back:
            advice.title = advice.ending == Ending::commit ? msg("Safe to commit") : msg("Safe to roll back");
            say(why);
            say(msg("No other outcome is possible. It is still prepared at %1.", waiting));
            break;
        case Ending::apart:
            advice.title = msg("Mixed outcome");
            say(t.decision == events::Outcome::commit ? msg("The decision is COMMIT.") : msg("The decision is ROLLBACK."));
            say(why);
            for (const auto& branch : t.branches)
                if (branch.heuristic == events::Heuristic::commit)
                    say(msg("%1 has committed.", server_name(view, branch.node)));
                else if (branch.heuristic == events::Heuristic::rollback)
                    say(msg("%1 has rolled back.", server_name(view, branch.node)));
            say(msg("This cannot be undone at the server: correct the data manually."));
            break;
        case Ending::over: {
            const bool commits = t.state == view::PaymentState::committed;
            advice.title = commits ? msg("Committed") : msg("Rolled back");
            advice.by_word_at = server_name(view, t.unconfirmed_at);
            if (advice.by_word_at.empty())
                say(commits ? msg("Every server has committed it.") : msg("Every server has rolled it back."));
            else
                say(msg("%1 has no record of the outcome: an operator confirmed it from the data.", advice.by_word_at));
            say(msg("Its locks are released."));
            say(why.substr(0, why.size() - events::unconfirmed_suffix(t.unconfirmed_at).size()));
        }
    }
    return advice;
}

}  // namespace indoubt::report
