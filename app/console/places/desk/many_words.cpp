// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/many_words.h"

#include <QTextLayout>
#include <algorithm>
#include <map>
#include <numeric>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "base/text.h"
#include "feed/queries/vote_time.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "ui/theme/fonts.h"

namespace indoubt::console::desk {

using commit::Verdict;
using feed::countText;

namespace {

QString titleOf(const batch::Group& group) {
    switch (group.left) {
        case batch::Left::over:
            return tr("Finished");
        case batch::Left::undetermined:
            return tr("Outcome unknown");
        case batch::Left::out_of_reach:
            return tr("Awaiting a response");
        case batch::Left::claimed:
            return tr("Claimed");
        case batch::Left::other:
            return tr("Needs review");
        case batch::Left::no:
            break;
    }
    if (group.verdict == Verdict::safe_to_commit || group.verdict == Verdict::safe_to_roll_back)
        return capitalized(base::term(commit::word(group.verdict)));
    return tr("Safe after one step");
}

QString reasonsOf(const batch::Group& group) {
    if (group.reasons.size() == 1) return feed::localized(group.reasons.front().first);
    QStringList reasons;
    const bool phrases = group.left == batch::Left::over || group.left == batch::Left::claimed;  // the other reasons are sentences
    const QString pattern = phrases ? tr("%1 %2") : tr("%2 (%1)");
    for (const auto& [reason, count] : group.reasons) reasons << pattern.arg(countText(count), feed::localized(reason));
    return reasons.join(phrases ? tr(", ") : tr("; "));
}

QString actionWords(const batch::Group& group) {
    if (group.verdict == Verdict::safe_to_commit) return tr("Commit %1");
    if (group.verdict == Verdict::safe_to_roll_back) return tr("Roll back %1");
    if (group.order->order == client::Action::abort) return tr("Abort %1 at the coordinator");
    if (group.order->order == client::Action::refuse)
        return tr("Ask %1 to vote NO on %2").arg(feed::qs(group.order->branch.name()), QStringLiteral("%1"));
    return tr("Retry %1");
}

widgets::Cell amountCell(const widgets::Amount& amount) {
    return {widgets::amountText(amount), widgets::Tone::Text, theme::Glyph::None, {}, {}, amount};
}

// Whether one button resolves both groups: they have the same verdict, or else the same action.
bool alike(const batch::Group& one, const batch::Group& other) {
    const bool certain = one.verdict == Verdict::safe_to_commit || one.verdict == Verdict::safe_to_roll_back;
    return one.verdict == other.verdict && (certain || one.order == other.order);
}

bool byItself(const batch::Outcome& outcome) { return outcome.by_itself != events::Outcome::none; }
bool isFine(const batch::Outcome& outcome) { return outcome.end == batch::End::done || byItself(outcome); }

}  // namespace

bool ManyAction::aborts() const { return groups.front().order->order == client::Action::abort; }

bool ManyAction::asks() const { return aborts() || groups.front().order->order == client::Action::refuse; }

std::size_t ManyAction::payments() const {
    return std::accumulate(groups.begin(), groups.end(), std::size_t{0},
                           [](std::size_t sum, const auto& group) { return sum + group.payments.size(); });
}

QString ManyAction::label() const { return words.arg(countText(payments())); }

QString ManyAction::button() const { return asks() ? tr("%1...").arg(label()) : label(); }

QStringList toStartFirst(const batch::Summary& summary) {
    QStringList nodes;
    for (const auto& group : summary.groups())
        for (const auto node : group.start_first)
            if (const QString name = feed::qs(node.name()); !nodes.contains(name)) nodes << name;
    return nodes;
}

QList<ManyAction> actionsOf(const batch::Summary& summary) {
    QList<ManyAction> actions;
    for (const auto& group : summary.groups()) {
        if (!group.order) continue;
        auto same = std::ranges::find_if(actions, [&](const ManyAction& one) { return alike(one.groups.front(), group); });
        if (same == actions.end()) same = actions.insert(actions.end(), ManyAction{actionWords(group), {}});
        same->groups.push_back(group);
    }
    return actions;
}

QString byItselfText(const QList<ManyAction>& actions, const feed::Session& session) {
    const bool aborts = std::ranges::any_of(actions, [](const ManyAction& one) { return one.aborts(); });
    return aborts ? u' ' + feed::givesUpText(session) : QString();
}

QList<widgets::CellRow> verdictRows(const batch::Summary& summary, std::size_t older, const SelectionFacts& facts) {
    QList<widgets::CellRow> rows;
    const auto money = facts.moneyWithout(summary.money());  // of the older payments
    for (const bool ordered : {true, false})
        for (const auto& group : summary.groups()) {
            if (group.order.has_value() != ordered) continue;
            const std::size_t merged = group.left == batch::Left::over && money ? std::exchange(older, 0) : 0;
            events::Sums total = group.money;
            if (merged > 0 && money)
                for (const auto& [currency, minor] : *money) events::add(total, currency, minor);
            const auto sums = feed::amountsOf(total);
            rows.append({{{titleOf(group), ordered ? widgets::Tone::Strong : widgets::Tone::Text},
                          {countText(group.payments.size() + merged)},
                          sums.isEmpty() ? widgets::Cell{QStringLiteral("–")} : amountCell(sums.first()),
                          {merged > 0 ? tr("No action is needed.") : reasonsOf(group), widgets::Tone::Muted}},
                         widgets::RowTint::None,
                         feed::qs(group.payments.front().xid.text())});
            // one row per currency, so that none is truncated
            for (const auto& sum : sums.mid(1)) rows.append({{{}, {}, amountCell(sum), {}}});
        }
    if (older == 0) return rows;
    const auto sums = feed::amountsOf(money.value_or(events::Sums()));
    rows.append(
        {{{money ? tr("Finished") : tr("Finished earlier")},
          {countText(older)},
          sums.isEmpty() ? widgets::Cell{money ? QStringLiteral("–") : QStringLiteral("?")} : amountCell(sums.first()),
          {money ? tr("Finished earlier; no action is needed.") : tr("Older payments; details are not loaded."), widgets::Tone::Muted}}});
    for (const auto& sum : sums.mid(1)) rows.append({{{}, {}, amountCell(sum), {}}});
    return rows;
}

QList<widgets::CellRow> readWhole(const QList<widgets::CellRow>& rows, int width) {
    constexpr int least = 120;
    QList<widgets::CellRow> all;
    QStringList rest;  // of the reason above
    const auto goOn = [&] {
        for (; !rest.isEmpty(); rest.removeFirst()) all.append({{{}, {}, {}, {rest.first(), widgets::Tone::Muted}}});
    };
    for (widgets::CellRow row : rows) {
        if (!row.cells.first().text.isEmpty()) goOn();
        QString& why = row.cells.last().text;
        if (why.isEmpty() && !rest.isEmpty()) {
            row.cells.last() = {rest.takeFirst(), widgets::Tone::Muted};
        } else if (width >= least) {
            QTextLayout lines(why, theme::font(theme::TextRole::Body));
            lines.beginLayout();
            for (QTextLine line = lines.createLine(); line.isValid(); line = lines.createLine()) {
                line.setLineWidth(width);
                rest << why.mid(line.textStart(), line.textLength()).trimmed();
            }
            lines.endLayout();
            if (!rest.isEmpty()) why = rest.takeFirst();
        }
        all.append(row);
    }
    goOn();
    return all;
}

QString resultText(const feed::ManyOrders::Results& results, const feed::ManyOrders::LeftOut& leftOut) {
    const std::size_t left = leftOut.payments;
    if (results.empty() && left == 0) return tr("There was nothing to do.");
    std::size_t aborted = 0, committed = 0, ended = 0;
    std::map<batch::End, std::size_t> others;  // each payment is counted exactly once
    for (const auto& [payment, outcome] : results)
        ++(outcome.by_itself == events::Outcome::abort    ? aborted
           : outcome.by_itself == events::Outcome::commit ? committed
           : outcome.ended                                ? ended
                                                          : others[outcome.end]);
    QString text = tr("%1 of %2 done.").arg(countText(others[batch::End::done]), countText(results.size() + left));
    if (aborted > 0) text += u' ' + feed::counted(aborted, tr("1 had already failed."), tr("%1 had already failed."));
    if (committed > 0) text += u' ' + feed::counted(committed, tr("1 had already been paid."), tr("%1 had already been paid."));
    if (ended > 0) text += u' ' + feed::counted(ended, tr("1 had already finished."), tr("%1 had already finished."));
    for (const auto& [end, sentence] : {std::pair{batch::End::in_part, tr("%1 partly done.")},
                                        {batch::End::requested, tr("%1 sent for approval.")},
                                        {batch::End::refused, tr("%1 rejected.")},
                                        {batch::End::skipped, tr("%1 skipped.")},
                                        {batch::End::changed, tr("%1 skipped because the state changed.")},
                                        {batch::End::not_known, tr("%1 with an unknown result.")},
                                        {batch::End::not_tried, tr("%1 not attempted.")}})
        if (others[end] > 0) text += u' ' + sentence.arg(countText(others[end]));
    return left == 0 ? text : text + u' ' + feed::ended(tr("%1 skipped: %2").arg(countText(left), leftOut.why()));
}

QString nothingLeftText(const batch::Summary& summary, const feed::ManyOrders::Results* came, std::size_t older) {
    std::unordered_set<base::Xid, base::IdHash> done;
    if (came)
        for (const auto& one : *came)
            if (one.outcome.end == batch::End::done) done.insert(one.payment.xid);
    std::size_t over = older, ordered = 0, left = 0;
    for (const batch::Group& group : summary.groups())
        for (const batch::Member& member : group.payments)
            ++(group.left == batch::Left::over ? over : done.contains(member.xid) ? ordered : left);
    if (over + ordered == 0) return tr("No bulk action applies to these payments.");
    if (left == 0) return tr("The action was applied to all of them. The evidence shows what is still in progress.");
    QStringList sentences;
    if (over > 0) sentences << feed::counted(over, tr("1 has finished."), tr("%1 have finished."));
    if (ordered > 0) sentences << feed::counted(ordered, tr("The action was applied to 1."), tr("The action was applied to %1."));
    sentences << feed::counted(left, tr("1 is skipped; see the table for the reason."),
                               tr("%1 are skipped; see the table for the reasons."));
    return sentences.join(u' ');
}

QList<widgets::CellRow> paymentRows(const batch::Summary& summary, const std::vector<base::Xid>& all, const feed::ManyOrders::Results* came,
                                    std::vector<base::Xid>& order, const SelectionFacts& facts) {
    struct Place {
        const batch::Group* group;
        const batch::Member* member;
    };
    std::unordered_map<base::Xid, Place, base::IdHash> judged;
    std::unordered_map<base::Xid, const feed::ManyOrders::Result*, base::IdHash> results;
    for (const auto& group : summary.groups())
        for (const auto& member : group.payments) judged.insert({member.xid, {&group, &member}});
    if (came)
        for (const auto& one : *came) results.insert({one.payment.xid, &one});
    if (order.empty()) {
        const auto add = [&](const base::Xid& xid, bool isResult) {
            if (results.contains(xid) == isResult) order.push_back(xid);
        };
        const auto addResults = [&](bool done) {
            for (const auto& xid : all)
                if (const auto one = results.find(xid); one != results.end() && isFine(one->second->outcome) == done) order.push_back(xid);
        };
        addResults(false);
        for (const bool ordered : {true, false})
            for (const auto& group : summary.groups())
                for (const auto& member : group.payments)
                    if (group.order.has_value() == ordered) add(member.xid, false);
        const std::size_t end = order.size() + evicted_rows_listed;
        for (auto xid = all.begin(); xid != all.end() && order.size() < end; ++xid)
            if (!judged.contains(*xid) && (!facts.money || facts.members.contains(*xid))) add(*xid, false);
        addResults(true);
    }
    std::unordered_map<std::string, QString> translated;  // thousands of rows say the same few sentences
    const auto once = [&](const Text& text) -> const QString& {
        const auto [at, fresh] = translated.try_emplace(text.english());
        if (fresh) at->second = feed::localized(text);
        return at->second;
    };
    QList<widgets::CellRow> rows;
    rows.reserve(static_cast<qsizetype>(order.size()));
    for (const auto& xid : order) {
        const auto result = results.find(xid);
        const auto place = judged.find(xid);
        const auto fact = facts.members.find(xid);
        const batch::Member* known = fact != facts.members.end() ? &fact->second
                                     : place != judged.end()     ? place->second.member
                                     : result != results.end()   ? &result->second->payment
                                                                 : nullptr;
        const QString reference = feed::qs(known && !known->reference.empty() ? known->reference : xid.short_text());
        const auto amount = known && known->amount ? std::optional(feed::amountOf(*known->amount)) : std::nullopt;
        widgets::Cell stands{tr("Finished")},
            why{known ? tr("Finished earlier; no action is needed.") : tr("Older payments; details are not loaded."), widgets::Tone::Muted};
        if (result != results.end()) {
            const batch::Outcome& outcome = result->second->outcome;
            stands = {byItself(outcome) ? tr("already finished") : feed::localized(batch::label(outcome.end)),
                      isFine(outcome) ? widgets::Tone::Text : widgets::Tone::Strong};
            why.text =
                outcome.end == batch::End::done && !outcome.names_result ? QString() : once(outcome.text);  // success needs no reason
        } else if (place != judged.end()) {
            const batch::Group& group = *place->second.group;
            stands.text = titleOf(group);
            // The table above gives the reason for all of them.
            const bool inEvidence = (group.order || group.left == batch::Left::undetermined) && group.reasons.size() == 1;
            why.text = inEvidence ? QString() : once(group.reasons[place->second.member->reason].first);
        }
        rows.append({{{reference, widgets::Tone::Reference}, amount ? amountCell(*amount) : widgets::Cell{}, stands, why},
                     widgets::RowTint::None,
                     feed::qs(xid.text()),
                     {feed::qs(xid.text())}});
    }
    return rows;
}

}  // namespace indoubt::console::desk
