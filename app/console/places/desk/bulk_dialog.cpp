// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/bulk_dialog.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "client/api/operator_client.h"
#include "feed/actions/many_orders.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/request_box.h"
#include "places/desk/rollback_choice.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::desk {

namespace {

using widgets::Cell;

Cell courseCell(batch::Course course, bool needsApproval) {
    const QString word = capitalized(batch::label(course));
    const theme::Glyph glyph = course == batch::Course::safe        ? theme::Glyph::Check
                               : course == batch::Course::corrected ? theme::Glyph::Damage
                               : batch::is_sent(course)             ? theme::Glyph::Heuristic
                                                                    : theme::Glyph::Dot;
    return {needsApproval ? BulkDialog::tr("%1, if approved").arg(word) : word,
            batch::is_sent(course) ? widgets::Tone::Text : widgets::Tone::Muted, glyph};
}

QString confirmLabel(batch::Resolution resolution, std::size_t count) {
    if (!resolution.closes)
        return resolution.commit ? feed::counted(count, BulkDialog::tr("Commit 1 payment"), BulkDialog::tr("Commit %1 payments"))
                                 : feed::counted(count, BulkDialog::tr("Roll back 1 payment"), BulkDialog::tr("Roll back %1 payments"));
    return (resolution.commit ? BulkDialog::tr("Close %1 as paid") : BulkDialog::tr("Close %1 as unpaid")).arg(feed::countText(count));
}

}  // namespace

QString BulkDialog::actionName(batch::Resolution resolution) {
    if (resolution.closes) return resolution.commit ? tr("Close as paid") : tr("Close as unpaid");
    return resolution.commit ? tr("Commit at all banks") : tr("Roll back at all banks");
}

BulkDialog::BulkDialog(const feed::Context& context, const QString& title, bool approves, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(), title, parent),
      m_context(context),
      m_approves(approves),
      m_summary(widgets::wrappedLabel("bulkSummary", theme::TextRole::Body, widgets::Ink::Text, this)),
      m_stake(widgets::wrappedLabel("bulkStake", theme::TextRole::Strong, widgets::Ink::Text, this)),
      m_approval(widgets::wrappedLabel("bulkApproval", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("bulkDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(900);
    body()->addWidget(m_summary);
    addTables();
    body()->addWidget(m_stake);
    body()->addWidget(m_approval);
    m_approval->hide();
    beginRow();  // showPlan() adds the last field of this row.
    m_reason = addField(tr("Reason"), !approves);
    m_reason->setObjectName(QStringLiteral("bulkReason"));
    m_reason->setMaxLength(120);  // 500 bytes in any script
    m_ticket = addField(tr("Ticket"), false);
    m_ticket->setMaximumWidth(180);
    setActButton(title);
    actButton()->setObjectName(QStringLiteral("bulkConfirm"));
}

BulkDialog::BulkDialog(const feed::Context& context, const batch::ResolutionPlan& requested, const QString& about, QWidget* parent)
    : BulkDialog(context, tr("Approve a bulk request"), true, parent) {
    showPlan(requested);
    m_summary->setText(about + u'\n' + tr("The evidence of each payment is checked again. Both names are recorded in the audit log."));
}

BulkDialog::BulkDialog(const feed::Context& context, std::vector<base::Xid> payments, batch::Resolution resolution, QWidget* parent)
    : BulkDialog(context, actionName(resolution), false, parent) {
    m_summary->setText(feed::counted(payments.size(), tr("Checking 1 payment..."), tr("Checking %1 payments...")));
    setBusy(true, tr("Nothing is sent until you confirm."));

    const auto prepare = [view = context.feed->newest(), payments = std::move(payments), resolution, actor = context.session->actor(),
                          stop = m_planning.get_token()](client::OperatorClient& client) {
        batch::Summary selection = feed::summaryOf(view, payments, {std::nullopt, actor});
        selection.over_before = payments.size() - selection.payments();
        return batch::plan_resolution(client, resolution, selection, [&stop](std::size_t) { return !stop.stop_requested(); });
    };
    context.executor->run(this, {}, prepare, [this](const base::Result<batch::ResolutionPlan>& plan) {
        setBusy(false);
        if (plan) return showPlan(*plan);
        m_summary->setText(tr("The preview failed, and nothing was changed."));
        setBlockedWhy(feed::errorText(plan.error()));
    });
}

void BulkDialog::addTables() {
    const auto add = [this](const char* name, const QString& title, widgets::CellsModel* model) {
        auto* table = new widgets::DataTable(name, title, model, this);
        table->setFocusPolicy(Qt::TabFocus);
        body()->addWidget(table);
        return table;
    };
    m_groups = new widgets::CellsModel({{"plan", tr("plan"), 190},
                                        {"payments", tr("payments"), 76, Qt::AlignRight},
                                        {"amount", tr("amount"), 150},
                                        {"reason", tr("reason"), -1}},
                                       this);
    auto* groups = add("bulkGroups", tr("Payments by plan"), m_groups);
    new widgets::WrappingDelegate(groups, {2, 3});
    m_payments = new widgets::CellsModel({{"plan", tr("plan"), 190},
                                          {"reference", tr("reference"), 150},
                                          {"amount", tr("amount"), 140, Qt::AlignRight},
                                          {"reason", tr("reason for skipping"), -1}},
                                         this);
    auto* table = add("bulkPayments", tr("Selected payments"), m_payments);
    table->setItemDelegateForColumn(2, new widgets::AmountDelegate(table));
    // The groups get the height that they need. The sum is constant, so the fields and buttons below stay in place.
    const auto shareHeight = [groups, table] {
        constexpr int row = theme::grid::row, frame = theme::grid::tableHead + 1;
        const int upper = std::clamp(groups->verticalHeader()->length(), row, 8 * row);
        groups->setFixedHeight(frame + upper);
        table->setFixedHeight(frame + 11 * row - upper);
    };
    connect(groups->verticalHeader(), &QHeaderView::sectionResized, this, shareHeight);
    connect(groups->verticalHeader(), &QHeaderView::sectionCountChanged, this, shareHeight);
    shareHeight();
}

void BulkDialog::showRows(const batch::ResolutionPlan& plan) {
    QList<widgets::CellRow> groups, payments;
    for (const batch::PlanGroup& group : plan.groups()) {
        QStringList sums;
        for (const auto& [currency, minor] : group.total.money) sums << feed::amountText(minor, currency);
        groups << widgets::CellRow{{courseCell(group.course, group.needs_approval),
                                    {feed::countText(group.total.payments)},
                                    {sums.join(u'\n')},
                                    {batch::is_sent(group.course) ? feed::localized(group.reason) : sentenceOf(group.reason)}}};
    }
    if (plan.finished_before > 0)
        groups << widgets::CellRow{
            {courseCell(batch::Course::skipped, false), {feed::countText(plan.finished_before)}, {}, {tr("Already finished.")}}};
    m_groups->setRows(groups);
    for (const batch::PlannedPayment& planned : plan.payments) {
        const batch::Member& payment = planned.payment;
        widgets::Cell amount{tr("unknown")};
        if (payment.amount) amount.text = widgets::amountText(amount.amount.emplace(feed::amountOf(*payment.amount)));
        payments << widgets::CellRow{
            {courseCell(planned.course, planned.needs_approval),
             {feed::qs(payment.reference.empty() ? payment.xid.short_text() : payment.reference), widgets::Tone::Reference},
             amount,
             {batch::is_sent(planned.course) ? QString() : feed::localized(planned.reason), widgets::Tone::Muted}}};
    }
    m_payments->setRows(payments);
}

void BulkDialog::showPlan(const batch::ResolutionPlan& plan) {
    showRows(plan);
    const std::size_t count = plan.to_send().payments;
    m_summary->setText(tr("This applies to %1 of the %2 selected payments. Each is checked again before it is sent, and is skipped if the "
                          "plan no longer holds.")
                           .arg(feed::countText(count), feed::countText(plan.payments.size() + plan.finished_before)));
    if (count == 0) return setBlockedWhy(tr("This action applies to none of the selected payments."));
    const Text stake = plan.stake_text();
    m_stake->setText(!stake.empty()           ? feed::localized(stake)
                     : plan.resolution.closes ? tr("No balance changes.")
                                              : tr("Nothing is forced, so no heuristic damage is possible."));
    if (const std::size_t requests = plan.needing_approval(); requests > 0) {
        const view::Users& users = m_context.session->people();
        m_approval->setText(
            feed::counted(requests, tr("1 payment requires four-eyes approval, so it is only requested."),
                          tr("%1 payments require four-eyes approval, so they are only requested. One approval covers all of them.")) +
            u' ' + tr("Approvers: %1.").arg(approversText(users, m_context.session->actor(), users.owner)));
        m_approval->show();
    }
    auto* typed = addTypeToContinue(tr("Number of payments"), QString::number(count),
                                    [count](const QString& text) { return text == feed::countText(count); });
    typed->setObjectName(QStringLiteral("bulkCount"));
    typed->setMaximumWidth(150);
    setTabOrder(m_ticket, typed);
    endRow();
    const QComboBox* choice = m_approves ? nullptr : addRollbackChoice(*this, plan.after_rollback());
    setActButton(m_approves ? feed::counted(count, tr("Approve 1 request"), tr("Approve %1 requests"))
                            : confirmLabel(plan.resolution, count));
    resize(width(), std::max(height(), layout()->totalHeightForWidth(width())));
    connect(this, &DialogFrame::acted, this, [this, plan, choice] {
        emit confirmed(plan, m_reason->text().trimmed(), m_ticket->text().trimmed(), afterRollback(choice));
        accept();
    });
}

}  // namespace indoubt::console::desk
