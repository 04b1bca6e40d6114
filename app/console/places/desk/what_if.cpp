// SPDX-License-Identifier: GPL-3.0-or-later
// The predictive part of case_facts.h: the effect of a forced outcome on the balances, and what the action does.
#include <algorithm>

#include "base/reason_code.h"
#include "events/stake.h"
#include "feed/text/discrepancy.h"
#include "feed/text/localized.h"
#include "places/desk/case_cells.h"
#include "places/desk/case_facts.h"
#include "places/desk/words.h"
#include "view/fold/accounts/external.h"
#include "view/fold/node_names.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::console::desk {

using cells::money;
using cells::text;
using events::Heuristic;
using events::Outcome;
using feed::qs;
using theme::Glyph;
using widgets::Tone;

std::vector<base::NodeId> forceable(const view::View& view, const view::Transaction& t) {
    return view::branches_where(t, [&](const view::Branch& branch) {
        return branch.in_doubt() && branch.heuristic == Heuristic::none && branch.booking == Outcome::none &&
               advice::reached(view, branch.node);
    });
}

WhatIf whatIf(const view::View& view, const view::Transaction& t, const std::optional<Force>& force) {
    WhatIf what;
    if (!t.payment) {
        what.known = false;
        return what;
    }
    what.currency = t.payment->amount.currency;
    const auto forcing = force ? advice::Forcing{force->outcome, {force->branch}} : advice::Forcing{};
    what.ifCommit = advice::wrong_after(t, Outcome::commit, forcing);
    what.ifRollback = advice::wrong_after(t, Outcome::abort, forcing);
    for (const auto& leg : t.payment->legs) {
        if (!leg.moves_money()) continue;
        const bool external = view::is_external(view, leg.node);
        const auto account =
            external ? view::AccountRow{leg.node, leg.name(), {}, leg.amount.currency} : view.account(leg.node, leg.name());
        const auto* branch = t.branch(leg.node);
        if (!account || !branch) {
            what.known = false;
            continue;
        }
        // This branch's outcome under each decision. A forced outcome, actual or proposed, does not follow the decision.
        const Outcome fixed = advice::fixed_outcome(t, *branch, forcing);
        // Only the account's currency is shown. A leg in another currency does not affect it.
        const bool same = account->currency == leg.amount.currency;
        what.committable = what.committable && same;
        const std::int64_t moves = same ? leg.signed_minor() : 0;
        if (t.decision == Outcome::none && fixed == Outcome::none && branch->updater && branch->vote == events::Vote::none) {
            const auto add = [&](std::vector<base::NodeId>& nodes) {
                if (std::find(nodes.begin(), nodes.end(), leg.node) == nodes.end()) nodes.push_back(leg.node);
            };
            add(what.toVote);
            if (!external && -moves > account->posted_minor) add(what.unable);
        }
        const bool posted = view::posted(*branch);
        if (posted) events::add(what.nowSum, leg.amount.currency, leg.signed_minor());
        const auto change = [&](Outcome decision) {
            return ((fixed == Outcome::none ? decision : fixed) == Outcome::commit ? moves : 0) - (posted ? moves : 0);
        };
        const auto same_account = [&](const WhatIf::Line& one) { return one.leg.node == leg.node && one.leg.name() == leg.name(); };
        auto line = std::ranges::find_if(what.lines, same_account);
        if (line == what.lines.end()) {
            const QString holder = qs(account->holder.empty() ? leg.account : account->holder);
            const std::int64_t now = account->posted_minor;
            line = what.lines.insert(line, {leg, holder, feed::nodeTitle(view, leg.node), account->currency, now, now, now, external});
        }
        line->commit += change(Outcome::commit);
        line->rollback += change(Outcome::abort);
    }
    return what;
}

QString differenceText(std::int64_t sum, base::Currency currency) {
    if (sum == 0) return tr("balanced, %1").arg(widgets::amountNumber(feed::amountOf({0, currency})));
    // Over all accounts, a positive sum means credits without their debit.
    return feed::offByText(sum, currency);
}

static QString againstBranches(std::size_t count) { return feed::counted(count, tr("1 branch"), tr("%1 branches")); }

QString againstText(const std::vector<base::NodeId>& against) { return tr("damage at %1").arg(againstBranches(against.size())); }

QString wrongText(const advice::Wrong& wrong, base::Currency currency) {
    // Matching sums do not rule out damage if branches have contradicted the decision.
    if (wrong.differs.empty()) return wrong.branches.empty() ? differenceText(0, currency) : againstText(wrong.branches);
    QStringList parts;
    for (const auto& [of, sum] : wrong.differs) {
        const std::int64_t stake = events::in(wrong.stake, of);
        parts << (stake > std::abs(sum) ? tr("%1 at risk").arg(feed::amountText(stake, of)) : differenceText(sum, of));
    }
    return feed::listed(parts);
}

QString toVoteText(const view::View& view, const WhatIf& what) {
    const auto banks = [&](const std::vector<base::NodeId>& nodes) { return feed::listed(titlesOf(view, nodes)); };
    if (!what.unable.empty())
        return tr("COMMIT is not possible at current balances: it needs a YES vote from %1, where funds are insufficient.")
            .arg(banks(what.unable));
    return what.toVote.empty() ? QString() : tr("COMMIT still needs a YES vote from %1. A NO vote means ROLLBACK.").arg(banks(what.toVote));
}

QList<CellRow> whatIfRows(const WhatIf& what) {
    QList<CellRow> rows;
    const bool mixed = std::ranges::any_of(what.lines, [&](const auto& line) { return line.currency != what.currency; });
    const auto number = [mixed](std::int64_t minor, base::Currency currency, Tone tone) {
        return text(
            mixed ? widgets::amountText(feed::amountOf({minor, currency})) : widgets::amountNumber(feed::amountOf({minor, currency})),
            tone);
    };
    for (const auto& line : what.lines) {
        Cell name = text(line.holder);
        name.tail = line.bank;
        const auto currency = line.currency;
        if (line.external) {
            const auto change = [&](std::int64_t minor) {
                const QString amount = number(std::abs(minor), currency, Tone::Text).text;
                return text(minor == 0 ? tr("unchanged") : (minor > 0 ? tr("rises by %1") : tr("falls by %1")).arg(amount));
            };
            rows << CellRow{{name, text(tr("external"), Tone::Muted), change(line.commit), change(line.rollback)}};
            continue;
        }
        rows << CellRow{{name, number(line.now, currency, Tone::Muted), number(line.commit, currency, Tone::Text),
                         number(line.rollback, currency, Tone::Text)}};
    }
    auto verdict = [&](const advice::Wrong& wrong) {
        Cell cell = text(wrongText(wrong, what.currency), Tone::Strong);
        cell.glyph = wrong.none() ? Glyph::Check : Glyph::Damage;
        return cell;
    };
    CellRow total;
    total.tint = widgets::RowTint::Sum;
    Cell now = number(events::in(what.nowSum, what.currency), what.currency, Tone::Muted);
    for (const auto& [of, sum] : what.nowSum)
        if (of != what.currency && sum != 0) now.text += QStringLiteral(", ") + feed::amountText(sum, of);
    total.cells = {text(tr("Sum of legs"), Tone::Strong), now, verdict(what.ifCommit), verdict(what.ifRollback)};
    if (what.ifCommit.none() && !what.toVote.empty()) {
        const QStringList names = namesOf(what.unable.empty() ? what.toVote : what.unable);
        total.cells[2].text = (what.unable.empty() ? tr("needs YES from %1") : tr("%1 cannot vote YES")).arg(feed::listed(names));
        total.cells[2].glyph = what.unable.empty() ? Glyph::VotePending : Glyph::VoteNo;
    }
    rows << total;
    return rows;
}

QString consequenceText(const view::View& view, const view::Transaction& t, const Force& force, Outcome decision) {
    const WhatIf what = whatIf(view, t, force);
    const auto& against = what.wrong(decision).branches;
    if (what.agrees(decision)) return tr("consistent, difference %1").arg(feed::amountText(0, what.currency));
    if (const Text& exposed = what.wrong(decision).exposed; !exposed.empty())
        return tr("%1; heuristic damage is recorded under your name").arg(feed::localized(exposed));
    if (what.wrong(decision).differs.empty()) {
        return (decision == Outcome::commit ? tr("%1 rolled back against the decision: the legs balance, but %2 will be recorded as "
                                                 "heuristic damage under your name")
                                            : tr("%1 committed against the decision: the legs balance, but %2 will be recorded as "
                                                 "heuristic damage under your name"))
            .arg(joinedWithAnd(titlesOf(view, against)), againstBranches(against.size()));
    }
    // Groups the parties by whether they are credited or debited, so that each group takes one verb.
    enum { Credited, NotCredited, Debited, NotDebited };
    QStringList who[4];
    for (const auto& line : what.lines) {
        const auto* branch = t.branch(line.leg.node);
        Outcome does = decision;
        if (branch && branch->heuristic != Heuristic::none)
            does = branch->heuristic == Heuristic::commit ? Outcome::commit : Outcome::abort;
        else if (line.leg.node == force.branch)
            does = force.outcome;
        const bool debit = events::takes(line.leg.kind);
        who[(debit ? Debited : Credited) + (does == Outcome::commit ? 0 : 1)] << line.holder;
    }
    const auto clause = [&](int which, const QString& one, const QString& several) {
        const QStringList& names = who[which];
        if (names.isEmpty()) return QString();
        const QString all =
            names.size() == 1 ? names.first() : tr("%1 and %2").arg(feed::listed(names.mid(0, names.size() - 1)), names.last());
        return (names.size() == 1 ? one : several).arg(all);
    };
    QStringList moved{clause(Credited, tr("%1 is credited"), tr("%1 are credited")),
                      clause(Debited, tr("%1 is debited"), tr("%1 are debited"))};
    QStringList still{clause(NotCredited, tr("%1 is not credited"), tr("%1 are not credited")),
                      clause(NotDebited, tr("%1 is not debited"), tr("%1 are not debited"))};
    moved.removeAll(QString());
    still.removeAll(QString());
    return tr("%1 and %2: %3; heuristic damage is recorded under your name")
        .arg(moved.join(tr(" and ")), still.join(tr(" and ")), wrongText(what.wrong(decision), what.currency));
}

QStringList forceEffects(const view::View& view, const view::Transaction& t, const Force& force, const feed::Session& session) {
    QStringList effects, waiting, forced;
    const bool commits = force.outcome == Outcome::commit;
    for (const auto& branch : t.branches) {
        const QString bank = feed::nodeTitle(view, branch.node);
        if (branch.node != force.branch) {
            if (branch.in_doubt())
                waiting << bank;
            else if (branch.heuristic != Heuristic::none)
                forced << tr("%1 (%2)").arg(bank, branch.heuristic == Heuristic::commit ? tr("COMMIT") : tr("ROLLBACK"));
            continue;
        }
        if (!t.payment) continue;
        for (const auto& leg : t.payment->legs) {
            if (leg.node != branch.node || !leg.moves_money()) continue;
            const auto account = view.account(leg.node, leg.name());
            const QString who =
                (account && !account->holder.empty() ? qs(account->holder) + u' ' : QString()) + feed::accountText(leg.account, session);
            const QString amount = feed::amountText(leg.amount.minor, leg.amount.currency);
            const bool debit = leg.signed_minor() < 0;
            if (commits)
                effects << (debit ? tr("%1: %2 is debited from %3 and the hold is released.") : tr("%1: %2 is credited to %3."))
                               .arg(bank, amount, who);
            else
                effects << (debit ? tr("%1: the hold of %2 on %3 is released; nothing is debited.") : tr("%1: %2 is not credited to %3."))
                               .arg(bank, amount, who);
        }
    }
    const QString T = qs(t.xid.coordinator.name());
    if (waiting.size() == 1)
        effects << tr("%1 stays in doubt and waits for %2's decision.").arg(waiting.first(), T);
    else if (!waiting.isEmpty())
        effects << tr("%1 stay in doubt and wait for %2's decision.").arg(waiting.join(tr(" and ")), T);
    if (!forced.isEmpty()) effects << tr("Already forced: %1.").arg(feed::listed(forced));
    return effects;
}

QString notCarriedOut(const base::Error& error) {
    QString why = feed::errorText(error);
    switch (error.reason) {
        case base::ReasonCode::request_superseded:
        case base::ReasonCode::request_expired:
        case base::ReasonCode::request_withdrawn:
        case base::ReasonCode::request_declined:
        case base::ReasonCode::approved_not_carried_out:
            return why;  // these messages say so themselves
        default:
            return tr("Not carried out. %1").arg(why);
    }
}

}  // namespace indoubt::console::desk
