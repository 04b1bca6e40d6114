// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/invariants/invariants_sheet.h"

#include <QCoreApplication>
#include <QVBoxLayout>

#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "verify/checks/invariant_names.h"

namespace indoubt::console::feed {

namespace {

struct Words {
    const char* name;   // as the checkers call it
    const char* rule;
};

constexpr Words invariant_words[] = {
    {"TCConsistent", QT_TRANSLATE_NOOP("Invariants", "No branch commits if another aborts")},
    {"Stability", QT_TRANSLATE_NOOP("Invariants", "A node never changes its decision")},
    {"Commit validity", QT_TRANSLATE_NOOP("Invariants", "Every updating participant logs PREPARED before a COMMIT")},
    {"Abort validity", QT_TRANSLATE_NOOP("Invariants", "An ABORT requires a NO vote, timeout, crash or operator action")},
    {"Non-triviality", QT_TRANSLATE_NOOP("Invariants", "All YES and no faults lead to COMMIT at the expected cost")},
    {"Log before send", QT_TRANSLATE_NOOP("Invariants", "A record is on disk before the message that depends on it is sent")},
    {"No unilateral exit", QT_TRANSLATE_NOOP("Invariants", "Only the decision or an operator can resolve a prepared branch")},
    {"PA forgetting", QT_TRANSLATE_NOOP("Invariants", "END follows a COMMIT only after every updater's ACK")},
    {"PC forgetting", QT_TRANSLATE_NOOP("Invariants", "END follows an ABORT only after every YES voter's ACK")},
    {"Locks", QT_TRANSLATE_NOOP("Invariants", "Locks are held from PREPARED until the decision")},
    {"Exactly once", QT_TRANSLATE_NOOP("Invariants", "No leg is posted twice and no payment is executed twice")},
    {"Conservation", QT_TRANSLATE_NOOP("Invariants", "Money is neither created nor lost")},
    {"Skeen", QT_TRANSLATE_NOOP("Invariants", "3PC: once a node commits, no running node is uncertain")},
    {"Quorum 3PC", QT_TRANSLATE_NOOP("Invariants", "Quorum 3PC and E3PC: every outcome requires a quorum")},
    {"Paxos", QT_TRANSLATE_NOOP("Invariants", "Each instance chooses one value; COMMIT requires all prepared")},
    {"Raft", QT_TRANSLATE_NOOP("Invariants", "Replica logs agree; a decision is sent only once committed")},
    {"Blocked label", QT_TRANSLATE_NOOP("Invariants", "Shown only if no reachable node can decide (simulation only)")},
    {"Heuristic accounting", QT_TRANSLATE_NOOP("Invariants", "A forced outcome is logged first, and any damage is recorded")},
    {"Liveness", QT_TRANSLATE_NOOP("Invariants", "After recovery, all nodes decide in bounded time (simulation only)")},
    {"Determinism", QT_TRANSLATE_NOOP("Invariants", "The same seed gives the same trace (simulation only)")},
    {"Parked payments", QT_TRANSLATE_NOOP("Invariants", "A scheduled payment never starts early and is never lost")},
    {"Account bounds", QT_TRANSLATE_NOOP("Invariants", "No YES exceeds an account limit; closed accounts never change")},
    {"Positions", QT_TRANSLATE_NOOP("Invariants", "Every interbank payment is included in the banks' positions")},
    {"Windows", QT_TRANSLATE_NOOP("Invariants", "Each payment is in one window; settlement clears all that is due")},
    {"Money at the agent", QT_TRANSLATE_NOOP("Invariants", "A bank's record of its balance at the agent matches the agent's")},
    {"Follow-ups", QT_TRANSLATE_NOOP("Invariants", "Captures, refunds and returns never exceed the original amount")},
};

const Words* wordsOf(const std::string& name) {
    for (const Words& one : invariant_words)
        if (QString::fromStdString(name).compare(QLatin1String(one.name), Qt::CaseInsensitive) == 0) return &one;  // the explorer says "stability"
    return nullptr;
}

QString told(const char* text) { return QCoreApplication::translate("Invariants", text); }

}  // namespace

QString invariantName(const std::string& name) {
    const Words* found = wordsOf(name);
    return found ? localized(checks::invariant_title(found->name)) : qs(name);
}

QString invariantRule(const std::string& name) {
    const Words* found = wordsOf(name);
    return found ? told(found->rule) : QString();
}

QString standingText(const checks::CheckResult& result) {
    if (result.holds && !result.why.empty()) return InvariantsSheet::tr("passed, except: %1").arg(localized(result.why));
    const auto untraced = InvariantsSheet::tr("%1 not traced").arg(countText(result.untraced));
    switch (checks::standing_of(result)) {
        case checks::Standing::not_exercised: return InvariantsSheet::tr("not applicable");
        case checks::Standing::not_traced: return untraced;
        case checks::Standing::in_part: return InvariantsSheet::tr("passed %1 times, %2").arg(countText(result.checked), untraced);
        case checks::Standing::holds: return result.checked == 1 ? InvariantsSheet::tr("passed once") : InvariantsSheet::tr("passed %1 times").arg(countText(result.checked));
        case checks::Standing::broken: return InvariantsSheet::tr("VIOLATED: %1").arg(localized(result.why));
    }
    return {};
}

InvariantsSheet::InvariantsSheet(Invariants* invariants, QWidget* parent) : DialogFrame(tr("Invariants"), parent), m_invariants(invariants) {
    setObjectName(QStringLiteral("invariantsSheet"));
    setSafeButton(tr("Close"));
    m_model = new widgets::CellsModel({{"number", tr("#"), 36}, {"invariant", tr("invariant"), 160}, {"demands", tr("requirement"), -1}, {"found", tr("result"), 264}}, this);
    auto* table = new widgets::DataTable("invariantsTable", tr("Invariants and their results"), m_model, this);
    setMinimumWidth(920);
    table->setMinimumHeight(440);
    body()->addWidget(table);
    setFirstFocus(table);
    connect(invariants, &Invariants::changed, this, &InvariantsSheet::refresh);
    connect(invariants, &QObject::destroyed, this, &QDialog::reject);
    refresh();
}

void InvariantsSheet::refresh() {
    const Verdict& verdict = m_invariants->verdict();
    const checks::Summary& summary = verdict.summary;
    setHeading(summary.broken > 0 ? tr("Violated: %1").arg(invariantName(summary.first.name)) : noViolationsText(summary));
    QString foot = verdict.payments == 1 ? tr("Based on this console's events for 1 payment.") : tr("Based on this console's events for %1 payments.").arg(countText(verdict.payments));
    if (!summary.except.empty()) foot = InvariantsBadge::tr("Exception: %1.").arg(localized(summary.except)) + u' ' + foot;
    if (verdict.skipped > 0) foot += u' ' + tr("%1 more were skipped because of high load.").arg(countText(verdict.skipped));
    foot += u' ' + tr("Not applicable: no event could have violated it. Not traced: the messages needed to check it were not sampled.");
    setHint(foot);
    QList<widgets::CellRow> rows;
    for (const auto& result : verdict.results) {
        const checks::Standing standing = checks::standing_of(result);
        const bool judged = standing == checks::Standing::holds || standing == checks::Standing::in_part;
        widgets::CellRow row;
        if (standing == checks::Standing::broken) row.tint = widgets::RowTint::Blocked;
        const auto tone = judged || standing == checks::Standing::broken ? widgets::Tone::Text : widgets::Tone::Muted;
        const auto sign = judged ? theme::Glyph::Check : standing == checks::Standing::broken ? theme::Glyph::Blocked : theme::Glyph::None;
        row.cells = {{QString::number(checks::check_number(result.name)), widgets::Tone::Muted},
                     {invariantName(result.name), tone == widgets::Tone::Text ? widgets::Tone::Reference : tone},
                     {invariantRule(result.name), tone},
                     {standingText(result), tone, sign}};
        rows << row;
    }
    m_model->setRows(rows);
}

}  // namespace indoubt::console::feed
