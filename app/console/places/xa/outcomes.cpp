// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/outcomes.h"

#include <QCoreApplication>
#include <algorithm>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/xa/wording.h"

namespace indoubt::console::xa {

using feed::countText;
using recovery::Resolution;
using theme::Glyph;

namespace {

struct XaOutcomes {
    Q_DECLARE_TR_FUNCTIONS(XaOutcomes)
};

widgets::CellRow outcomeRow(const recovery::Outcome& outcome, const Status& status, const QString& remark) {
    return {.cells = {{feed::qs(outcome.transaction.id), widgets::Tone::Mono},
                      {globalIdText(outcome.transaction)},
                      {status.text, widgets::Tone::Text, status.glyph},
                      {remark}}};
}

// Builds the title of a summary from the counts that are not zero.
struct Tally {
    QStringList parts;
    void add(std::size_t count, const QString& pattern) {
        if (count > 0) parts << pattern.arg(countText(count));
    }
};

std::size_t sizeOf(const QList<widgets::CellRow>& rows) { return static_cast<std::size_t>(rows.size()); }

}  // namespace

Outcomes previewOf(const std::vector<recovery::Outcome>& outcomes, const recovery::Request& request) {
    Outcomes preview;
    QList<widgets::CellRow> warned, plain;
    for (const recovery::Outcome& outcome : outcomes) {
        const recovery::Transaction& transaction = outcome.transaction;
        preview.namesakeConflict |= outcome.namesake_conflict;
        if (outcome.error || !outcome.resolution) {
            preview.skipped << outcomeRow(outcome, {Glyph::Undetermined, XaOutcomes::tr("skipped")},
                                          outcome.error ? sentence(outcome.error->message) : QString());
            continue;
        }
        preview.accepted.push_back({transaction.id, transaction.use});
        preview.vanished |= std::ranges::count(transaction.branches, recovery::BranchState::vanished, &recovery::Branch::state) > 0;
        if (outcome.resolution == Resolution::commit) ++preview.commits;
        QStringList remarks;
        for (const Text& warning : outcome.warnings) remarks << sentence(warning);
        if (!transaction.claimed_by.empty() && transaction.claimed_by != request.by.actor)
            remarks << XaOutcomes::tr("%1 has claimed it.").arg(feed::qs(transaction.claimed_by));
        auto& rows = remarks.isEmpty() ? plain : warned;
        if (!outcome.resolved.empty()) remarks << XaOutcomes::tr("At %1.").arg(namesText(outcome.resolved));
        if (!outcome.left.empty()) remarks << XaOutcomes::tr("It stays prepared at %1.").arg(namesText(outcome.left));
        rows << outcomeRow(outcome, {glyphOf(*outcome.resolution), resolutionText(*outcome.resolution)}, remarks.join(u' '));
    }
    preview.rows = warned + preview.skipped + plain;
    Tally tally;
    tally.add(preview.commits, XaOutcomes::tr("%1 to commit"));
    tally.add(preview.accepted.size() - preview.commits, XaOutcomes::tr("%1 to roll back"));
    tally.add(sizeOf(preview.skipped), XaOutcomes::tr("%1 skipped"));
    preview.summary << Line::title(Glyph::None, feed::listed(tally.parts));
    if (!warned.isEmpty())
        preview.summary << Line::sentence(feed::counted(sizeOf(warned), XaOutcomes::tr("1 transaction has a warning, and is listed first."),
                                                        XaOutcomes::tr("%1 transactions have warnings, and are listed first.")),
                                          Glyph::InDoubt);
    return preview;
}

Outcomes resultOf(const std::vector<recovery::Outcome>& outcomes, const QList<widgets::CellRow>& skipped) {
    QList<widgets::CellRow> failed, partial, resolved;
    std::size_t commits = 0;
    for (const recovery::Outcome& outcome : outcomes) {
        QStringList remarks;
        if (!outcome.resolved.empty() && outcome.resolution)
            remarks << XaOutcomes::tr("%1 at %2.").arg(resolutionText(*outcome.resolution), namesText(outcome.resolved));
        if (outcome.error) remarks << sentence(outcome.error->message);
        if (!outcome.left.empty()) remarks << XaOutcomes::tr("Not resolved at %1.").arg(namesText(outcome.left));
        const QString remark = remarks.join(u' ');
        if (!outcome.error && outcome.left.empty() && outcome.resolution) {
            const bool committed = outcome.resolution == Resolution::commit;
            commits += committed ? 1 : 0;
            resolved << outcomeRow(
                outcome, {glyphOf(*outcome.resolution), committed ? XaOutcomes::tr("committed") : XaOutcomes::tr("rolled back")}, remark);
        } else if (outcome.resolved.empty()) {
            failed << outcomeRow(outcome, {Glyph::Blocked, XaOutcomes::tr("not resolved")}, remark);
        } else {
            partial << outcomeRow(outcome, {Glyph::InDoubt, XaOutcomes::tr("partly resolved")}, remark);
        }
    }
    Tally tally;
    tally.add(commits, XaOutcomes::tr("%1 committed"));
    tally.add(sizeOf(resolved) - commits, XaOutcomes::tr("%1 rolled back"));
    tally.add(sizeOf(partial), XaOutcomes::tr("%1 partly resolved"));
    tally.add(sizeOf(failed), XaOutcomes::tr("%1 not resolved"));
    tally.add(sizeOf(skipped), XaOutcomes::tr("%1 skipped"));
    Outcomes result;
    result.rows = partial + failed + skipped + resolved;
    result.summary << Line::title(failed.isEmpty() && partial.isEmpty() ? Glyph::Check : Glyph::Blocked, feed::listed(tally.parts));
    return result;
}

}  // namespace indoubt::console::xa
