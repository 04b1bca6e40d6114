// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/votes_cell.h"

#include <QCoreApplication>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/fold/view.h"
#include "view/queries/votes.h"

namespace indoubt::console::watch {

namespace {

struct VotesCell {
    Q_DECLARE_TR_FUNCTIONS(VotesCell)
};

events::Outcome shownDecision(const view::Transaction& payment) {
    return payment.decision_durable ? payment.decision : events::Outcome::none;
}

}  // namespace

widgets::Votes voteSigns(const view::View& view, const view::Transaction& payment, const std::vector<base::NodeId>& participants) {
    widgets::Votes signs;
    if (payment.stored) return signs;
    for (const base::NodeId node : participants) {
        const view::Branch* branch = payment.branch(node);
        const view::BranchVote vote = branch != nullptr ? view::vote_of(view, payment, *branch) : view::BranchVote();
        signs.votes << (branch != nullptr ? feed::voteGlyph(vote.vote, vote.stage) : theme::Glyph::VoteNotEnrolled);
        if (vote.acknowledged) signs.acknowledged << theme::plateLetters(feed::qs(node.name()));
    }
    if (const events::Outcome decision = shownDecision(payment); decision != events::Outcome::none)
        signs.decision = decision == events::Outcome::commit ? theme::Glyph::Committed : theme::Glyph::Aborted;
    return signs;
}

QString votesInWords(const view::View& view, const view::Transaction& payment, const QString& separator) {
    if (payment.stored) return {};
    QStringList parts, acknowledged;
    for (const view::Branch& branch : payment.branches) {
        const view::BranchVote vote = view::vote_of(view, payment, branch);
        parts << VotesCell::tr("%1: %2").arg(feed::qs(branch.node.name()), feed::localized(view::text(vote)));
        if (vote.acknowledged) acknowledged << feed::qs(branch.node.name());
    }
    if (const events::Outcome decision = shownDecision(payment); decision != events::Outcome::none)
        parts << VotesCell::tr("decision: %1").arg(feed::qs(events::word(decision)));
    if (!acknowledged.isEmpty()) parts << VotesCell::tr("acknowledged by %1").arg(feed::listed(acknowledged));
    return parts.join(separator);
}

QString missingVotesText(const view::View& view, std::int64_t nowHlc) {
    QStringList parts;
    for (const auto& [node, payments] : view::missing_votes(view, nowHlc))
        parts << VotesCell::tr("%1 (%2)").arg(feed::qs(node.name()),
                                              feed::counted(payments, VotesCell::tr("1 payment"), VotesCell::tr("%1 payments")));
    return parts.isEmpty() ? QString() : VotesCell::tr("Vote missing from %1").arg(feed::listed(parts));
}

}  // namespace indoubt::console::watch
