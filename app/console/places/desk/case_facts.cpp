// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/case_facts.h"

#include <QStringList>
#include <algorithm>

#include "base/text.h"
#include "feed/text/wording.h"
#include "places/desk/case_cells.h"
#include "places/desk/words.h"
#include "events/references.h"
#include "feed/text/localized.h"
#include "places/timeline/follow_dialog.h"
#include "places/timeline/party_line.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/accounts/external.h"
#include "view/fold/outcomes/forced_outcomes.h"
#include "view/queries/iso_status.h"
#include "view/fold/causes/why.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::console::desk {

using events::Heuristic;
using events::Outcome;
using cells::money;
using cells::plate;
using cells::text;
using feed::qs;
using theme::Glyph;
using view::BranchPhase;
using widgets::Tone;

namespace {

QString recordText(const QString& word, std::uint64_t lsn) { return lsn ? tr("%1, record %2").arg(word, feed::countText(lsn)) : word; }

// The stream is the reading: a node that is reached has told all that it has, however long nothing has happened.
QString readText(const view::View& view, base::NodeId node, const feed::Session& session) {
    const auto* row = view.node(node);
    if (!row || !row->last_hlc) return tr("never");
    return advice::reached(view, node) ? tr("now") : feed::timeText(row->last_hlc, session.zone(), feed::Precision::Seconds);
}

CellRow managerRow(const view::View& view, const view::Transaction& t, const commit::Reading& reading, const feed::Session& session) {
    const auto node = reading.node;
    Cell says;
    QString record, means;
    const bool within = advice::reached(view, node);
    switch (reading.fact) {
        case commit::Fact::committed:
            says = {tr("COMMIT"), Tone::Text, Glyph::Committed};
            record = recordText(tr("COMMIT"), t.decision_lsn);
            means = tr("final");
            break;
        case commit::Fact::aborted:
            says = {tr("ABORT"), Tone::Text, Glyph::Aborted};
            record = t.decision_lsn ? recordText(tr("ABORT"), t.decision_lsn) : tr("none: presumed abort");
            means = tr("every branch rolls back");
            break;
        case commit::Fact::preparing:
            says = {tr("collecting votes"), Tone::Text, Glyph::Preparing};
            record = tr("no decision");
            means = tr("may decide either way");
            break;
        case commit::Fact::nothing:
            says = t.open() ? Cell{tr("no decision"), Tone::Text, Glyph::Dot} : Cell{tr("finished"), Tone::Text, Glyph::Check};
            record = tr("none");
            means = tr("keeps no decision");
            break;
        default:
            says = within ? Cell{tr("outcome unknown"), Tone::Text, Glyph::Undetermined} : Cell{tr("not responding"), Tone::Text, Glyph::Crash};
            record = within ? tr("no decision") : tr("unavailable");
            if (reading.lost) says.text = tr("records lost");
            else if (within && reading.leans != Outcome::none) says.text = feed::localized(base::term(commit::word(reading)));
            means = reading.lost ? tr("decision unrecoverable") : within || !t.decided_at.empty() ? tr("cannot decide alone") : tr("may have decided");
    }
    const bool muted = !within;
    return {{plate(node), text(feed::nodeTitle(view, node)), says, text(record, muted ? Tone::Muted : Tone::Text), text(means, Tone::Muted), text(readText(view, node, session), Tone::Muted)}};
}

CellRow branchRow(const view::View& view, const view::Transaction& t, const view::Branch& branch, bool against, const feed::Session& session) {
    CellRow row;
    Cell says;
    QString record, means;
    const bool within = advice::reached(view, branch.node);
    switch (advice::branch_fact(view, t, branch)) {
        case commit::Fact::forced_commit:
        case commit::Fact::forced_rollback: {
            const bool commits = branch.heuristic == Heuristic::commit;
            const bool damaged = branch.damage && !view::was_kept(t);
            says = {damaged ? tr("heuristic damage") : commits ? tr("forced COMMIT") : tr("forced ROLLBACK"), Tone::Text, damaged ? Glyph::Damage : Glyph::Heuristic};
            if (branch.ended_externally && !branch.damage) says.text = tr("ended externally");
            record = recordText(tr("HEURISTIC"), branch.decided_lsn);
            means = branch.damage || against ? feed::localized(base::term(view::meaning::contradicts)) : branch.phase == BranchPhase::forgotten ? feed::localized(base::term(view::meaning::forgotten)) : feed::localized(base::term(view::meaning::no_evidence));
            break;
        }
        case commit::Fact::prepared:
            says = {feed::branchesText(base::term(branch.state())), Tone::Text, Glyph::InDoubt};
            record = branch.stand == view::Branch::Stand::none ? recordText(tr("PREPARED"), branch.prepared_lsn) : qs(branch.state()).toUpper();
            means = feed::localized(base::term(view::meaning::prepared));
            if (const Outcome booking = view::awaited_booking(view.node(branch.node), t, branch); booking != Outcome::none) {
                says = {tr("booking %1").arg(qs(events::word(booking))), Tone::Text, Glyph::Clock};
                means = tr("retries automatically");
            }
            break;
        case commit::Fact::committed:
            says = {tr("committed"), Tone::Text, Glyph::Committed};
            record = recordText(tr("COMMIT"), branch.decided_lsn);
            means = tr("proves the decision");
            break;
        case commit::Fact::aborted:
            says = {tr("rolled back"), Tone::Text, Glyph::Aborted};
            record = recordText(tr("ABORT"), branch.decided_lsn);
            means = tr("proves the decision");
            break;
        case commit::Fact::refused:
            says = {tr("voted NO"), Tone::Text, Glyph::VoteNo};
            record = branch.refusal == events::Refusal::none ? tr("REFUSED") : tr("REFUSED: %1").arg(feed::localized(base::term(events::word(branch.refusal))));
            means = tr("cannot commit");
            break;
        case commit::Fact::refusing:
            says = {tr("voted NO"), Tone::Text, Glyph::VoteNo};
            record = tr("REFUSED, not on disk yet");
            means = within ? tr("final once on disk") : tr("may be lost in a crash");
            break;
        case commit::Fact::read_only:
            says = {tr("read-only"), Tone::Text, Glyph::VoteReadOnly};
            record = tr("none needed");
            means = tr("not affected");
            break;
        case commit::Fact::nothing:
            says = {branch.waiting ? tr("waiting for a lock") : tr("has not voted"), Tone::Text, branch.waiting ? Glyph::Lock : Glyph::VotePending};
            record = tr("none");
            if (t.open()) means = feed::localized(base::term(view::meaning::not_voted));
            break;
        default:
            says = {tr("not responding"), Tone::Text, Glyph::Crash};
            record = tr("unavailable");
            means = feed::localized(base::term(view::meaning::out_of_reach));
    }
    row.cells = {plate(branch.node), text(feed::nodeTitle(view, branch.node)), says, text(record, within ? Tone::Text : Tone::Muted), text(means, Tone::Muted),
                 text(readText(view, branch.node, session), Tone::Muted)};
    return row;
}

// In the order of the timeline's lanes.
std::vector<const view::Branch*> branchesByName(const view::Transaction& t) {
    std::vector<const view::Branch*> branches;
    for (const auto& branch : t.branches) branches.push_back(&branch);
    std::ranges::sort(branches, {}, [](const view::Branch* branch) { return branch->node.name(); });
    return branches;
}

}  // namespace

QList<CellRow> evidenceRows(const view::View& view, const view::Transaction& t, std::int64_t nowHlc, const feed::Session& session, bool past) {
    QList<CellRow> rows;  // one for each reading
    const auto readings = advice::readings_of(view, t);
    for (const auto& reading : readings)
        if (reading.coordinator) rows << managerRow(view, t, reading, session);
    const auto against = advice::forced_against(view, t).branches;
    for (const view::Branch* one : branchesByName(t)) {
        const view::Branch& branch = *one;
        rows << branchRow(view, t, branch, std::find(against.begin(), against.end(), branch.node) != against.end(), session);
        // Forgotten damage was not put right: somebody answers for it with their name.
        const bool signed_off = branch.damage && branch.phase == BranchPhase::forgotten && branch.closed_by;
        if (signed_off) rows.last().cells[4].text = tr("signed off by %1: %2").arg(qs(branch.closed_by->actor), feed::localized(branch.closed_by->reason));
    }
    for (const auto& reading : readings)
        for (CellRow& row : rows)
            if (past && reading.reached && row.cells.first().plate == qs(reading.node.name())) row.cells.last().text = feed::timeText(nowHlc, session.zone(), feed::Precision::Seconds);
    return rows;
}

QList<CellRow> moneyRows(const view::View& view, const view::Transaction& t, const feed::Session& session) {
    QList<CellRow> rows;
    if (!t.payment) return rows;
    events::Sums sums;
    bool moves = false;
    for (const auto& leg : t.payment->legs) {
        const bool passed = timeline::passedOver(t, leg);
        const auto account = view.account(leg.node, leg.name());
        CellRow row;
        Cell name = text(account && !account->holder.empty() ? qs(account->holder) : feed::accountText(leg.account, session));
        name.tail = feed::nodeTitle(view, leg.node);
        row.cells = {name, text(feed::localized(base::term(events::word(leg.kind))), Tone::Muted), passed ? text(tr("not posted"), Tone::Muted) : money(leg.signed_minor(), leg.amount.currency),
                     account ? money(account->posted_minor, account->currency) : text(view::is_external(view, leg.node) ? tr("external") : tr("unknown"), Tone::Muted),
                     !account ? text({}) : account->held_minor == 0 ? text(QStringLiteral("–"), Tone::Muted) : money(account->held_minor, account->currency)};
        events::add(sums, leg.amount.currency, passed ? 0 : leg.signed_minor());
        moves = moves || !passed;
        rows << row;
    }
    sums.try_emplace(t.payment->amount.currency);
    for (const auto& [currency, sum] : sums)
        rows << CellRow{{text(moves ? tr("Sum of legs") : tr("No funds moved"), Tone::Strong), text({}), money(sum, currency), text({}), text({})}, widgets::RowTint::Sum};
    return rows;
}

QList<CellRow> referenceRows(const view::Transaction& t, const feed::Session& session) {
    QList<CellRow> rows;
    auto add = [&](const QString& what, const QString& value, Tone tone = Tone::Text) {
        if (!value.isEmpty()) rows << CellRow{{text(what, Tone::Muted), text(value, tone)}};
    };
    add(tr("XID"), qs(t.xid.text()), Tone::Mono);
    if (!t.payment) return rows;
    const auto& p = *t.payment;
    add(tr("pain.002 status"), qs(view::iso_text(t)));
    for (const events::ReferenceKind& kind : events::reference_kinds)
        add(feed::localized(base::term(kind.title)), qs(p.refs.*kind.text),
            kind.text == &events::References::reference ? Tone::Reference : kind.text == &events::References::uetr ? Tone::Mono : Tone::Text);
    add(tr("debtor"), qs(p.debtor.name) + QStringLiteral("  ") + feed::accountText(p.debtor.account, session) + (p.debtor.bic.empty() ? QString() : QStringLiteral("  ") + qs(p.debtor.bic)));
    add(tr("creditor"), qs(p.creditor.name) + QStringLiteral("  ") + feed::accountText(p.creditor.account, session) + (p.creditor.bic.empty() ? QString() : QStringLiteral("  ") + qs(p.creditor.bic)));
    add(tr("reason code"), timeline::reasonCodeText(p.reason_code));
    add(tr("remark"), feed::localized(p.remark));
    add(tr("idempotency key"), qs(p.idempotency_key), Tone::Mono);
    add(tr("created by"), qs(p.by));
    for (const auto& entry : p.metadata) add(tr("metadata"), qs(entry.text()));
    add(tr("trace context"), qs(p.traceparent), Tone::Mono);
    return rows;
}

QList<CellRow> waitingRows(const view::View& view, const view::Transaction& t, std::int64_t nowHlc) {
    QList<CellRow> rows;
    for (const auto& xid : view.waiting_behind(t.xid)) {
        const auto other = view.find(xid);
        if (!other) continue;
        Cell state = text(tr("waiting"));
        state.tail = wholeAgeText(nowHlc - other->begun_hlc);
        state.glyph = Glyph::Lock;
        rows << CellRow{{state, text(feed::referenceText(*other), Tone::Reference), text(feed::partiesText(*other)), other->payment ? money(other->payment->amount.minor, other->payment->amount.currency) : text({})}};
    }
    return rows;
}

QString wholeAgeText(std::int64_t ns) { return feed::ageText(ns < 1'000'000'000 ? ns : ns / 1'000'000'000 * 1'000'000'000); }

WaitingHead waitingHead(const view::View& view, const view::Transaction& t, const feed::Session& session) {
    const auto count = view.waiting_count(t.xid);
    if (count == 0) return {};
    for (const auto& lock : view.locks()) {
        if (lock.holder != t.xid || lock.waiters().empty()) continue;
        const auto account = view.account(lock.node, lock.account);
        const QString name = (account && !account->holder.empty() ? qs(account->holder) + u' ' : QString()) + qs(events::mask_account(lock.account));
        return {count == 1 ? tr("1 payment is waiting for the lock on %1").arg(name) : tr("%1 payments are waiting for the lock on %2").arg(feed::countText(count), name),
                tr("locked since %1").arg(feed::timeText(lock.since_hlc, session.zone()))};
    }
    return {feed::counted(count, tr("1 payment is waiting"), tr("%1 payments are waiting")), {}};
}

QString forcedOutcomes(const view::Transaction& transaction) {
    QStringList outcomes;
    for (const view::ForcedOutcome& forced_outcome : view::forced_outcomes(transaction))
        outcomes << (forced_outcome.outcome == events::Outcome::commit ? tr("COMMIT at %1") : tr("ROLLBACK at %1"))
                        .arg(feed::listed(namesOf(forced_outcome.at)));
    return outcomes.join(QStringLiteral(", "));
}

}  // namespace indoubt::console::desk
