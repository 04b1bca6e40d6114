// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "base/text.h"
#include "feed/text/localized.h"
#include "places/desk/advice_words.h"
#include "places/desk/words.h"
#include "view/advice/evidence.h"
#include "view/advice/foreign.h"

namespace indoubt::console::desk {

using feed::qs;
using Ending = advice::ForeignAdvice::Ending;

namespace {

QString saidTogether(const std::vector<Text>& sentences) {
    QString all;
    for (const Text& one : sentences) all += (all.isEmpty() || all.endsWith(u'。') ? QString() : QStringLiteral(" ")) + sentenceOf(one);
    return all;
}

// It is decided: the decision only has to be delivered to the servers that have it prepared.
AdviceAction carryOut(const view::View& view, const commit::Advice& advised, bool commits) {
    const int count = static_cast<int>(advised.to_tell.size());
    const QString resolution = commits ? QStringLiteral("COMMIT") : QStringLiteral("ROLLBACK");
    AdviceAction action{Act::Deliver, count == 1 ? tr("%1 on 1 server").arg(resolution) : tr("%1 on %2 servers").arg(resolution).arg(count),
                        advised.node};
    const auto away = std::ranges::find_if(advised.to_tell, [&](const base::NodeId& node) { return !advice::reached(view, node); });
    if (count == 1 && away != advised.to_tell.end()) action.whyNot = tr("%1 is not responding.").arg(qs(away->name()));
    return action;
}

}  // namespace

void fillForeign(AdviceWords& words, const view::View& view, const view::Transaction& t, const commit::Advice& advised) {
    const auto known = advice::foreign_advice(view, t);
    const auto manager = t.xid.coordinator;
    words.title = feed::localized(known.title);
    words.reason = saidTogether(known.reason);
    words.settles = saidTogether(known.settles);
    const AdviceAction tellMe{Act::TellMe, tr("Notify me when resolved"), manager};
    const AdviceAction commit{Act::SettleCommit, tr("Commit..."), manager}, rollBack{Act::SettleRollback, tr("Roll back..."), manager};
    const QString stays =
        tr("A prepared transaction stays on each server, even across restarts, until it is committed or rolled back. Elapsed time is not "
           "evidence.");
    switch (known.ending) {
        case Ending::not_known: {
            const bool readable = manager == base::NodeId::of("narayana") || manager == base::NodeId::of("atomikos");
            words.actions << (readable && t.reason.empty() ? AdviceAction{Act::ReadDecisions, tr("Read decision log..."), manager}
                                                           : tellMe);
            words.actions << commit << rollBack;
            words.rule = stays;
            break;
        }
        case Ending::likely_roll_back:
            words.glyph = theme::Glyph::Aborted;
            words.actions << rollBack << tellMe << commit;
            words.rule = tr("A transaction manager logs COMMIT before it notifies any server. If it is still running, it may yet do so.");
            break;
        case Ending::leave_alone:
            words.actions << tellMe;
            words.rule = stays;
            break;
        case Ending::commit:
        case Ending::roll_back:
            words.glyph = theme::Glyph::Check;
            words.actions << carryOut(view, advised, known.ending == Ending::commit);
            words.rule = tr("The decision is logged and final. Every server must apply the same outcome.");
            break;
        case Ending::apart:
            words.glyph = theme::Glyph::Damage;
            if (!advised.to_tell.empty()) words.actions << carryOut(view, advised, t.decision == events::Outcome::commit);
            for (const auto& branch : t.branches)
                if (branch.heuristic != events::Heuristic::none && branch.phase != view::BranchPhase::forgotten && branch.heard)
                    words.actions << AdviceAction{Act::Forget, tr("Mark %1 as repaired").arg(qs(branch.node.name())), branch.node};
            words.rule = tr("A server cannot undo a finished transaction. It stays listed until an operator marks the data as repaired.");
            break;
        case Ending::over:
            words.glyph = theme::Glyph::Check;
            words.rule = known.by_word_at.empty() ? tr("Every server has confirmed that the transaction is no longer prepared.")
                                                  : tr("The transaction is no longer prepared on any server. Its outcome on %1 was entered "
                                                       "by an operator, with the reason above.")
                                                        .arg(qs(known.by_word_at));
            break;
    }
}

}  // namespace indoubt::console::desk
