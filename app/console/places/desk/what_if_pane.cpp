// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/what_if_pane.h"

#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "places/desk/verdict_delegate.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "view/advice/payment_advice.h"

namespace indoubt::console::desk {

using feed::qs;

namespace {
enum WhatIfChoice { Waits, RollsBack, Commits };
}

QList<widgets::CellRow> withoutBanks(QList<widgets::CellRow> rows, bool narrow) {
    if (narrow)
        for (widgets::CellRow& row : rows) row.cells.first().tail.clear();
    return rows;
}

WhatIfPane::WhatIfPane(const feed::Context& context, QWidget* parent)
    : Pane(tr("What if"), new QWidget(parent), parent), m_context(context), m_bankBox(new QComboBox(this)) {
    m_choice = widgets::segments("whatIfChoice", tr("Action to preview"), {tr("Wait"), tr("Roll back"), tr("Commit")}, this);
    m_model = new widgets::CellsModel({{"account", tr("posted balance"), -1},
                                       {"now", tr("now", "a balance"), 96, Qt::AlignRight},
                                       {"if_commit", {}, 184, Qt::AlignRight},
                                       {"if_abort", {}, 184, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("whatIfTable", tr("Balances after each decision"), m_model, this);
    m_words = widgets::wrappedLabel("whatIfWords", theme::TextRole::Small, widgets::Ink::Muted, this);
    for (const char* column : {"if_commit", "if_abort"})
        m_table->setItemDelegateForColumn(m_table->columnOf(column), new VerdictDelegate(m_table));
    m_table->setFocusPolicy(Qt::TabFocus);
    m_table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_words->setContentsMargins(8, 8, 8, 8);
    auto* lines = theme::tight<QVBoxLayout>(body());
    lines->addWidget(m_table);
    lines->addWidget(m_words);
    m_bankBox->setObjectName(QStringLiteral("whatIfBank"));
    m_bankBox->setAccessibleName(tr("Bank at which the outcome would be forced"));
    m_bankBox->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_bankBox->setMaximumSize(180, 24);
    head()->setRemark(tr("preview only"));
    head()->addRight(m_choice);
    head()->addRight(m_bankBox);
    connect(m_choice, &widgets::SegmentedControl::currentChanged, this, &WhatIfPane::refresh);
    connect(m_bankBox, &QComboBox::currentIndexChanged, this, [this](int bank) {
        m_bank = m_banks.at(static_cast<std::size_t>(bank));
        refresh();
    });
}

void WhatIfPane::setNarrow(bool narrow) {
    m_narrow = narrow;
    refresh();
}

void WhatIfPane::preview(const Force& force) {
    m_bank = force.branch;
    const QSignalBlocker quiet(m_choice);
    m_choice->setCurrentIndex(force.outcome == events::Outcome::commit ? Commits : RollsBack);
    refresh();
}

// An approver sees what the request would do, and not the preview that was open before.
void WhatIfPane::showFor(const view::TransactionPtr& payment) {
    const bool other = !m_payment || m_payment->xid != payment->xid;
    m_payment = payment;
    const auto* asked = payment->to_approve() && !payment->request->branch.empty() && payment->request->kind() != events::OrderKind::forget
                            ? payment->request.get()
                            : nullptr;
    const std::int64_t before = std::exchange(m_askedHlc, asked ? asked->asked_hlc : 0);
    if (asked && (other || m_askedHlc != before))
        return preview({asked->branch, asked->commit ? events::Outcome::commit : events::Outcome::abort});
    if (other) m_bank = {};
    refresh();
}

// Returns the chosen outcome to force. If its bank can no longer be forced, the preview returns to waiting.
std::optional<Force> WhatIfPane::offerChoices(const std::vector<base::NodeId>& banks) {
    const QSignalBlocker quietChoice(m_choice), quietBank(m_bankBox);
    if (std::ranges::count(banks, m_bank) == 0) {
        m_bank = banks.front();
        m_choice->setCurrentIndex(Waits);
    }
    if (std::exchange(m_banks, banks) != banks) {
        m_bankBox->clear();
        for (const base::NodeId bank : banks) m_bankBox->addItem(tr("at %1").arg(feed::nodeTitle(m_context.feed->view(), bank)));
    }
    m_bankBox->setCurrentIndex(static_cast<int>(std::ranges::find(banks, m_bank) - banks.begin()));
    m_bankBox->setEnabled(m_choice->currentIndex() != Waits);
    if (m_choice->currentIndex() == Waits) return std::nullopt;
    return Force{m_bank, m_choice->currentIndex() == Commits ? events::Outcome::commit : events::Outcome::abort};
}

void WhatIfPane::refresh() {
    const view::View& view = m_context.feed->view();
    auto banks = m_payment && m_payment->open() && m_payment->payment && !m_payment->stored ? forceable(view, *m_payment)
                                                                                            : std::vector<base::NodeId>();
    setVisible(!banks.empty());
    if (banks.empty()) return;
    std::ranges::sort(banks, {}, [](base::NodeId bank) { return bank.name(); });
    const view::Transaction& t = *m_payment;
    // If the outcome is known, or a commit is impossible, only that ending is shown.
    const bool decided = t.decision != events::Outcome::none && t.decision_durable;
    const auto verdict = advice::advise(view, t).verdict;
    const auto free = whatIf(view, t, std::nullopt);
    const bool aborts =
        decided ? t.decision == events::Outcome::abort : verdict == commit::Verdict::safe_to_roll_back || (free.known && !free.committable);
    const bool commits = decided ? t.decision == events::Outcome::commit : verdict == commit::Verdict::safe_to_commit;
    const bool known = decided || aborts || commits;
    m_choice->setVisible(!known);
    m_bankBox->setVisible(!known);
    const auto force = known ? std::nullopt : offerChoices(banks);
    const WhatIf what = whatIf(view, t, force);
    m_model->setRows(withoutBanks(whatIfRows(what), m_narrow));
    m_table->setColumnHidden(m_table->columnOf("if_commit"), aborts);
    m_table->setColumnHidden(m_table->columnOf("if_abort"), commits);
    m_table->setWidths(m_narrow ? widgets::Widths{{"now", 80}, {"if_commit", 172}, {"if_abort", 172}} : widgets::Widths());
    m_table->setGivingWay({m_table->columnOf("now")});
    m_table->setFixedHeight(theme::grid::tableHead + m_model->rowCount() * theme::grid::row + 1);
    const QString T = qs(t.xid.coordinator.name());
    const bool mixed = std::any_of(what.lines.begin(), what.lines.end(), [&](const auto& line) { return line.currency != what.currency; });
    m_model->setHeads({mixed ? tr("posted balance") : tr("posted balance, %1").arg(qs(what.currency.code())),
                       !m_context.feed->actable() ? tr("then") : tr("now", "a balance"),
                       known ? tr("after COMMIT") : tr("if %1 decided COMMIT").arg(T),
                       known ? tr("after ROLLBACK") : tr("if %1 decided ABORT").arg(T)});
    const QString words = !what.known                     ? tr("The preview is incomplete: some accounts of this payment are unknown.")
                          : !decided && !free.committable ? tr("The payment cannot commit: one of its accounts is in a different currency.")
                          : known ? tr("The outcome is known. These are the balances once every branch has applied it.")
                                  : consequence(what, force);
    const QString toVote = known ? QString() : toVoteText(view, what);
    m_words->setText(toVote.isEmpty() ? words : toVote + u' ' + words);
}

QString WhatIfPane::consequence(const WhatIf& what, const std::optional<Force>& force) const {
    const QString T = qs(m_payment->xid.coordinator.name());
    const bool commitIsWrong = !what.agrees(events::Outcome::commit);
    if (!commitIsWrong && what.agrees(events::Outcome::abort))
        return force ? tr("The branches stay consistent in either case.")
                     : tr("Waiting is safe: the branches stay consistent whatever %1 decided.").arg(T);
    if (!force)
        return tr("Waiting adds no risk. If %1 decided %2, the outcome already forced contradicts it.")
            .arg(T, commitIsWrong ? tr("COMMIT") : tr("ABORT"));
    const auto decision = commitIsWrong ? events::Outcome::commit : events::Outcome::abort;
    return (commitIsWrong ? tr("If %1 decided COMMIT, %2.") : tr("If %1 decided ABORT, %2."))
        .arg(T, consequenceText(m_context.feed->view(), *m_payment, *force, decision));
}

}  // namespace indoubt::console::desk
