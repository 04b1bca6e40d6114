// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/votes_cell.h"

#include <QCoreApplication>

#include "engine/commit/declared.h"
#include "feed/text/localized.h"
#include "feed/text/vote_mark.h"
#include "feed/text/wording.h"
#include "view/fold/view.h"

namespace indoubt::console::watch {

namespace {

struct VotesCell {
    Q_DECLARE_TR_FUNCTIONS(VotesCell)
};

}  // namespace

widgets::Votes voteMarks(const view::View& view, const view::Transaction& payment, const std::vector<base::NodeId>& participants,
                         std::int64_t nowHlc) {
    using enum theme::VoteMark;
    widgets::Votes marks;
    if (payment.stored) return marks;
    QStringList missing, refusing;
    int voted = 0;
    for (const base::NodeId node : participants) {
        theme::VoteMark& mark = marks.votes.emplace_back(None);
        const view::Branch* branch = payment.branch(node);
        if (branch == nullptr) continue;
        const view::BranchVote vote = view::vote_of(view, payment, *branch);
        mark = feed::voteMark(vote.vote, vote.stage, view::vote_wait(view, payment, *branch, nowHlc));
        voted += mark == Yes || mark == No || mark == ReadOnly ? 1 : 0;
        if (mark == No) refusing << feed::qs(node.name());
        if (mark == Awaited || mark == Late || mark == Unknown) missing << feed::qs(node.name());
    }
    marks.summary = VotesCell::tr("%1 of %2").arg(voted).arg(marks.votes.size() - marks.votes.count(None));
    if (!refusing.isEmpty())
        marks.summary = VotesCell::tr("%1, NO from %2").arg(marks.summary, feed::listed(refusing));
    else if (!missing.isEmpty())
        marks.summary = (payment.open() ? VotesCell::tr("%1, waiting for %2") : VotesCell::tr("%1, none from %2"))
                            .arg(marks.summary, feed::listed(missing));
    return marks;
}

QString votesInWords(const view::View& view, const view::Transaction& payment, const QString& separator) {
    if (payment.stored) return {};
    QStringList parts;
    for (const view::Branch& branch : payment.branches) {
        const view::BranchVote vote = view::vote_of(view, payment, branch);
        const bool timedOut =
            view::vote_wait(view, payment, branch, 0) == view::VoteWait::late && !vote.missing() && vote.vote != events::Vote::none;
        const QString words =
            timedOut ? VotesCell::tr("%1, not received in time").arg(feed::qs(events::word(vote.vote))) : feed::localized(view::text(vote));
        parts << VotesCell::tr("%1: %2").arg(feed::qs(branch.node.name()), words);
    }
    return parts.join(separator);
}

QString decisionWord(const view::Transaction& payment) {
    if (payment.stored) return {};
    return payment.decision_durable && payment.decision != events::Outcome::none ? feed::qs(events::word(payment.decision))
                                                                                 : VotesCell::tr("none yet");
}

QString acknowledgementsText(const view::View& view, const view::Transaction& payment) {
    const bool commits = payment.decision_durable && payment.decision == events::Outcome::commit;
    if (!commits || payment.ended || !commit::declared_of(payment.protocol.name).acks_commit) return {};
    int owed = 0, arrived = 0;
    for (const view::Branch& branch : payment.branches) {
        const view::BranchVote vote = view::vote_of(view, payment, branch);
        owed += vote.vote == events::Vote::yes ? 1 : 0;
        arrived += vote.vote == events::Vote::yes && vote.acknowledged ? 1 : 0;
    }
    return arrived < owed ? QStringLiteral("%1/%2").arg(arrived).arg(owed) : QString();
}

}  // namespace indoubt::console::watch
