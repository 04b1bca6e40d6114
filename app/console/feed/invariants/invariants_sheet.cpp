// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/invariants/invariants_sheet.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include "feed/invariants/invariants_badge.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::feed {

namespace {

struct Words {
    const char* name;   // as the checkers call it
    const char* shown;
    const char* rule;
};

constexpr Words invariant_words[] = {
    {"TCConsistent", QT_TRANSLATE_NOOP("Invariants", "Consistency"), QT_TRANSLATE_NOOP("Invariants", "No branch commits where another aborts")},
    {"Stability", QT_TRANSLATE_NOOP("Invariants", "Stability"), QT_TRANSLATE_NOOP("Invariants", "No node decides twice differently")},
    {"Commit validity", QT_TRANSLATE_NOOP("Invariants", "Commit validity"), QT_TRANSLATE_NOOP("Invariants", "Before a COMMIT every updater has PREPARED on disk")},
    {"Abort validity", QT_TRANSLATE_NOOP("Invariants", "Abort validity"), QT_TRANSLATE_NOOP("Invariants", "An ABORT has a cause: a NO, a time-out, a crash, an order")},
    {"Non-triviality", QT_TRANSLATE_NOOP("Invariants", "Non-triviality"), QT_TRANSLATE_NOOP("Invariants", "All YES and no fault means COMMIT, as quickly as the formula says")},
    {"Log before send", QT_TRANSLATE_NOOP("Invariants", "Log before send"), QT_TRANSLATE_NOOP("Invariants", "What a message promises is on disk before it leaves")},
    {"No unilateral exit", QT_TRANSLATE_NOOP("Invariants", "No unilateral exit"), QT_TRANSLATE_NOOP("Invariants", "A prepared branch ends only when it is told, or by an order")},
    {"PA forgetting", QT_TRANSLATE_NOOP("Invariants", "Forgetting a commit"), QT_TRANSLATE_NOOP("Invariants", "END of a COMMIT only after the ACK of every updater")},
    {"PC forgetting", QT_TRANSLATE_NOOP("Invariants", "Forgetting an abort"), QT_TRANSLATE_NOOP("Invariants", "END of an ABORT only after the ACK of every YES voter")},
    {"Locks", QT_TRANSLATE_NOOP("Invariants", "Locks"), QT_TRANSLATE_NOOP("Invariants", "Locks are held from PREPARED until the decision")},
    {"Exactly once", QT_TRANSLATE_NOOP("Invariants", "Exactly once"), QT_TRANSLATE_NOOP("Invariants", "No leg is posted twice, no payment made twice")},
    {"Conservation", QT_TRANSLATE_NOOP("Invariants", "Conservation"), QT_TRANSLATE_NOOP("Invariants", "No money appears or disappears")},
    {"Skeen", QT_TRANSLATE_NOOP("Invariants", "Non-blocking"), QT_TRANSLATE_NOOP("Invariants", "3PC: nobody who is up is uncertain once anybody has committed")},
    {"Quorum 3PC", QT_TRANSLATE_NOOP("Invariants", "Quorums of 3PC"), QT_TRANSLATE_NOOP("Invariants", "Quorum 3PC and E3PC: an outcome needs its quorum")},
    {"Paxos", QT_TRANSLATE_NOOP("Invariants", "Paxos"), QT_TRANSLATE_NOOP("Invariants", "Each instance chooses one value; COMMIT needs all of them prepared")},
    {"Raft", QT_TRANSLATE_NOOP("Invariants", "Raft"), QT_TRANSLATE_NOOP("Invariants", "The replicated log agrees; no decision leaves before its entry is committed")},
    {"Blocked label", QT_TRANSLATE_NOOP("Invariants", "Blocked label"), QT_TRANSLATE_NOOP("Invariants", "Shown where nobody in reach may decide; judged in simulation")},
    {"Heuristic accounting", QT_TRANSLATE_NOOP("Invariants", "Heuristic accounting"), QT_TRANSLATE_NOOP("Invariants", "A forced outcome is on disk first, and its damage on record")},
    {"Liveness", QT_TRANSLATE_NOOP("Invariants", "Liveness"), QT_TRANSLATE_NOOP("Invariants", "Healed, everything decides within a bound; judged in simulation")},
    {"Determinism", QT_TRANSLATE_NOOP("Invariants", "Determinism"), QT_TRANSLATE_NOOP("Invariants", "One seed, one trace; judged in simulation")},
    {"Parked payments", QT_TRANSLATE_NOOP("Invariants", "Parked payments"), QT_TRANSLATE_NOOP("Invariants", "A payment that waits does not begin before its day, and is not forgotten")},
    {"Account bounds", QT_TRANSLATE_NOOP("Invariants", "Account bounds"), QT_TRANSLATE_NOOP("Invariants", "No YES leads out of an account's bounds; a closed account never moves")},
    {"Positions", QT_TRANSLATE_NOOP("Invariants", "Positions"), QT_TRANSLATE_NOOP("Invariants", "Every payment between banks counts in what they owe each other")},
    {"Windows", QT_TRANSLATE_NOOP("Invariants", "Windows"), QT_TRANSLATE_NOOP("Invariants", "Each payment falls due in one window, and a settlement leaves nothing due")},
    {"Money at the agent", QT_TRANSLATE_NOOP("Invariants", "Money at the agent"), QT_TRANSLATE_NOOP("Invariants", "What a bank believes to have at the agent is what lies there")},
    {"Follow-ups", QT_TRANSLATE_NOOP("Invariants", "Follow-ups"), QT_TRANSLATE_NOOP("Invariants", "Captures, refunds and returns never take more than there was")},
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
    return found ? told(found->shown) : qs(name);
}

QString invariantRule(const std::string& name) {
    const Words* found = wordsOf(name);
    return found ? told(found->rule) : QString();
}

QString standingText(const checks::CheckResult& result) {
    if (result.holds && !result.why.empty()) return InvariantsSheet::tr("held, except: %1").arg(localized(result.why));
    const auto untraced = InvariantsSheet::tr("%1 not traced").arg(countText(result.untraced));
    switch (checks::standing_of(result)) {
        case checks::Standing::not_exercised: return InvariantsSheet::tr("not exercised");
        case checks::Standing::not_traced: return untraced;
        case checks::Standing::in_part: return InvariantsSheet::tr("held %1 times, %2").arg(countText(result.checked), untraced);
        case checks::Standing::holds: return result.checked == 1 ? InvariantsSheet::tr("held once") : InvariantsSheet::tr("held %1 times").arg(countText(result.checked));
        case checks::Standing::broken: return InvariantsSheet::tr("BROKEN: %1").arg(localized(result.why));
    }
    return {};
}

InvariantsSheet::InvariantsSheet(Invariants* invariants, QWidget* parent) : QDialog(parent), m_invariants(invariants) {
    setObjectName(QStringLiteral("invariantsSheet"));
    setWindowTitle(tr("Invariants"));
    resize(920, 640);
    m_head = new widgets::TextLabel({}, theme::TextRole::Title, widgets::Ink::Text, this);
    m_foot = new widgets::TextLabel({}, theme::TextRole::Small, widgets::Ink::Muted, this);
    m_foot->setWordWrap(true);
    m_model = new widgets::CellsModel({{"number", tr("#"), 36}, {"invariant", tr("invariant"), 160}, {"demands", tr("demands"), -1}, {"found", tr("found"), 264}}, this);
    m_table = new widgets::DataTable("invariantsTable", tr("The invariants and what was found"), m_model, this);
    auto* close = widgets::primaryButton(tr("Close"), this);
    connect(close, &QPushButton::clicked, this, &QDialog::accept);
    auto* foot = new QHBoxLayout;
    foot->addWidget(m_foot, 1);
    foot->addSpacing(16);
    foot->addWidget(close, 0, Qt::AlignBottom);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(16, 16, 16, 16);
    outer->setSpacing(12);
    outer->addWidget(m_head);
    outer->addWidget(m_table, 1);
    outer->addLayout(foot);
    connect(invariants, &Invariants::changed, this, &InvariantsSheet::refresh);
    connect(invariants, &QObject::destroyed, this, &QDialog::reject);
    refresh();
}

void InvariantsSheet::refresh() {
    const Verdict& verdict = m_invariants->verdict();
    const checks::Summary& summary = verdict.summary;
    const QString rest = restText(summary);
    m_head->setText(summary.broken > 0 ? tr("Broken: %1").arg(invariantName(summary.first.name))
                    : rest.isEmpty()   ? tr("All %1 invariants hold").arg(checks::invariants)
                                       : (summary.holds == 1 ? tr("%1 of %2 invariants holds, %3") : tr("%1 of %2 invariants hold, %3")).arg(summary.holds).arg(checks::invariants).arg(rest));
    QString foot = verdict.payments == 1 ? tr("Judged by what this console knows of one payment.") : tr("Judged by what this console knows of %1 payments.").arg(countText(verdict.payments));
    if (!summary.except.empty()) foot = InvariantsBadge::tr("But %1.").arg(localized(summary.except)) + u' ' + foot;
    if (verdict.skipped > 0) foot += u' ' + tr("%1 more were left out: too many came at once.").arg(countText(verdict.skipped));
    foot += u' ' + tr("Not exercised: nothing has happened that could break it. Not traced: messages were sampled out, nothing is said of them.");
    m_foot->setText(foot);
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
