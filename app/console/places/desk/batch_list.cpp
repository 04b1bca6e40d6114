// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/batch_list.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>
#include <set>

#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/desk/bulk_dialog.h"
#include "places/desk/many_words.h"
#include "places/desk/request_box.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

// Those that still have an open request, oldest first.
static std::vector<batch::ApprovalBatch> batchesIn(const view::View& view) {
    std::set<base::Xid> xids(std::from_range, view.open_transactions());
    xids.insert_range(view.forced_transactions());
    std::vector<batch::ApprovalBatch> batches;
    for (const base::Xid& xid : xids) {
        const auto payment = view.find(xid);
        if (!payment || !payment->request || payment->request->facts.batch.empty()) continue;
        if (std::ranges::none_of(batches, [&](batch::ApprovalBatch& one) { return one.add(*payment); }))
            batches.emplace_back().add(*payment);
    }
    std::erase_if(batches, [](const batch::ApprovalBatch& one) { return one.plan.to_send().payments == 0; });
    std::ranges::sort(batches, {}, [](const batch::ApprovalBatch& one) { return one.common().asked_hlc; });
    return batches;
}

BatchList::BatchList(const feed::Context& context, QWidget* parent)
    : WorkList(QStringLiteral("batches"), tr("Bulk requests"), theme::Glyph::Check, parent),
      m_context(context),
      m_orders(context),
      m_rows(new widgets::CellsModel({{"time", tr("requested"), 96},
                                      {"by", tr("by"), 110},
                                      {"action", tr("action"), 230},
                                      {"payments", tr("payments"), 76, Qt::AlignRight},
                                      {"amount", tr("amount"), 140, Qt::AlignRight},
                                      {"reason", tr("reason"), -1}},
                                     this)),
      m_table(new widgets::DataTable("batchTable", tr("Bulk requests"), m_rows, this)),
      m_empty(new widgets::EmptyState(m_table->viewport())),
      m_result(widgets::wrappedLabel("batchResult", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QStringLiteral("batchList"));
    auto* head = new widgets::PaneHead(tr("Bulk requests"), this);
    m_show = widgets::headButton("batches.show", tr("Show payments"), head);
    m_decline = widgets::headButton("batches.decline", tr("Decline..."), head);
    m_approve = widgets::headButton("batches.approve", tr("Approve..."), head);
    setFocusProxy(m_table);
    m_empty->followParent(8, 130);
    m_empty->setText(tr("No bulk request is awaiting approval."));
    m_result->setContentsMargins(12, 10, 12, 10);
    m_result->hide();
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(head);
    outer->addWidget(m_table, 1);
    outer->addWidget(m_result);

    connect(m_show, &QPushButton::clicked, this, [this] {
        if (const auto* requests = selected()) emit searchWanted(QStringLiteral("batch:") + feed::qs(requests->common().facts.batch));
    });
    connect(m_decline, &QPushButton::clicked, this, &BatchList::decline);
    connect(m_approve, &QPushButton::clicked, this, &BatchList::approve);
    connect(m_table, &widgets::DataTable::rowChosen, this, &BatchList::showButtons);
    connect(m_table, &widgets::DataTable::rowActivated, m_approve, &QPushButton::click);
    connect(&m_orders, &feed::ManyOrders::progressed, this,
            [this] { m_result->setText(tr("%1 of %2 ...").arg(feed::countText(m_orders.over()), feed::countText(m_orders.all()))); });
    connect(&m_orders, &feed::ManyOrders::finished, this, [this] {
        m_result->setText(resultText(m_orders.results(), {}));
        refresh();
    });
}

void BatchList::refresh() {
    m_batches = batchesIn(m_context.feed->view());
    QList<widgets::CellRow> rows;
    for (const batch::ApprovalBatch& requests : m_batches) {
        const view::ForceRequest& common = requests.common();
        const batch::PlanTotal open = requests.plan.to_send();
        rows << widgets::CellRow{{{feed::timeText(common.asked_hlc, m_context.session->zone(), feed::Precision::Seconds)},
                                  {feed::qs(common.asked_by)},
                                  {wantedText(m_context.feed->view(), common)},
                                  {feed::countText(open.payments)},
                                  {feed::amountsText(open.money)},
                                  {feed::qs(common.reason)}},
                                 widgets::RowTint::None,
                                 feed::qs(common.facts.batch + common.asked_by)};
    }
    m_rows->setRows(rows);
    if (!rows.isEmpty() && !selected()) m_table->setCurrentIndex(m_rows->index(0, 0));
    m_empty->setVisible(rows.isEmpty());
    setCount(rows.size());
    showButtons();
}

const batch::ApprovalBatch* BatchList::selected() const {
    const int given = m_rows->given(m_table->currentIndex().row());
    return given < 0 || std::cmp_greater_equal(given, m_batches.size()) ? nullptr : &m_batches[static_cast<std::size_t>(given)];
}

QString BatchList::describe(const batch::ApprovalBatch& requests) const {
    const view::ForceRequest& common = requests.common();
    const QString wanted = tr("%1 requests approval to %2.").arg(feed::qs(common.asked_by), wantedText(m_context.feed->view(), common));
    const QString ticket = common.ticket.empty() ? QString() : u'\n' + tr("Ticket: %1").arg(feed::qs(common.ticket));
    return wanted + u' ' + tr("Reason: %1").arg(feed::qs(common.reason)) + ticket;
}

void BatchList::showButtons() {
    const batch::ApprovalBatch* requests = selected();
    const bool own = requests && askedMyself(*m_context.session, requests->common());
    const QString none = requests ? QString() : tr("no request is selected");
    const QString off = !requests            ? none
                        : m_orders.running() ? tr("A bulk action is in progress.")
                                             : feed::whyNotNow(m_context, own ? &view::Person::resolve : &view::Person::approve);
    feed::allow(m_show, none);
    feed::allow(m_decline, off);
    feed::allow(m_approve, own ? tr("you cannot approve your own request") : off);
    m_decline->setText(own ? tr("Withdraw...") : tr("Decline..."));
}

// Both dialogs answer the requests that were listed when they opened, and none that has joined since.
void BatchList::approve() {
    if (!selected()) return;
    auto* dialog = new BulkDialog(m_context, selected()->plan, describe(*selected()), this);
    connect(dialog, &BulkDialog::confirmed, this,
            [this, requests = *selected()](const batch::ResolutionPlan&, const QString& reason, const QString& ticket) {
                send(requests, client::Action::approve_request, reason, ticket);
            });
    dialog->open();
}

void BatchList::decline() {
    if (!selected()) return;
    const bool own = askedMyself(*m_context.session, selected()->common());
    const QString title = own ? tr("Withdraw a bulk request") : tr("Decline a bulk request");
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), title, this);
    dialog->setObjectName(QStringLiteral("batchDecline"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(describe(*selected()));
    dialog->addWords(
        feed::counted(selected()->plan.to_send().payments, tr("1 payment stays as it is."), tr("%1 payments stay as they are.")));
    auto* reason = dialog->addField(tr("Reason"), !own);
    reason->setObjectName(QStringLiteral("batchReason"));
    reason->setMaxLength(120);  // 500 bytes in any script
    dialog->setActButton(own ? tr("Withdraw") : tr("Decline"), false);
    dialog->actButton()->setObjectName(QStringLiteral("batchConfirm"));
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, requests = *selected()] {
        send(requests, client::Action::decline_request, reason->text().trimmed(), {});
        dialog->accept();
    });
    dialog->open();
}

void BatchList::send(const batch::ApprovalBatch& requests, client::Action answer, const QString& reason, const QString& ticket) {
    m_result->setText({});
    m_result->show();
    m_orders.start(title(), requests, answer, {m_context.session->actor(), reason.toStdString(), ticket.toStdString(), feed::newKey()});
    showButtons();
}

}  // namespace indoubt::console::desk
