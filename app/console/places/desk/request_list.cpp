// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/request_list.h"

#include <QPushButton>
#include <QVBoxLayout>
#include <utility>

#include "client/api/payment_calls.h"
#include "events/notes.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

RequestList::RequestList(const feed::Context& context, QWidget* parent)
    : WorkList(QStringLiteral("requests"), tr("Support requests"), theme::Glyph::Check, parent),
      m_context(context),
      m_rows(new widgets::CellsModel({{"time", tr("requested"), 120},
                                      {"by", tr("by"), 90},
                                      {"action", tr("action"), 240},
                                      {"reference", tr("reference"), 120},
                                      {"state", tr("status"), 90},
                                      {"reason", tr("reason"), -1}},
                                     this)),
      m_table(new widgets::DataTable("requestTable", tr("Support requests"), m_rows, this)),
      m_empty(new widgets::EmptyState(m_table->viewport())) {
    setObjectName(QStringLiteral("requestList"));
    auto* head = new widgets::PaneHead(tr("Support requests"), this);
    m_show = widgets::headButton("requests.show", tr("Show payment"), head);
    m_decline = widgets::headButton("requests.decline", tr("Decline..."), head);
    m_approve = widgets::headButton("requests.approve", tr("Approve..."), head);
    setFocusProxy(m_table);
    m_empty->followParent(8, 130);
    m_empty->setText(tr("Loading..."));
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(head);
    outer->addWidget(m_table, 1);

    connect(m_show, &QPushButton::clicked, this, [this] {
        if (const auto* request = selected()) m_context.navigator->openPayment(QStringLiteral("desk"), base::Xid(request->payment->xid));
    });
    for (QPushButton* button : {m_decline, m_approve})
        connect(button, &QPushButton::clicked, this, [this, button] {
            if (const auto* request = selected()) feed::askToAnswer(m_context, *request, button == m_approve, this);
        });
    connect(m_table, &widgets::DataTable::rowChosen, this, &RequestList::showButtons);
    connect(m_table, &widgets::DataTable::rowActivated, m_show, &QPushButton::click);
    connect(context.selection, &feed::Selection::storyOutdated, this, [this] { m_poller.replace(); });
}

void RequestList::refresh() {
    showButtons();
    if (m_context.executor->hasClient()) m_poller.poll();
}

// A list that cannot be read keeps its last rows, because the service checks each answer.
void RequestList::load() {
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client::open_requests(client); },
        m_poller.call([this](const base::Result<view::OpenRequests>& open) {
            m_empty->setText(open ? tr("No request is open.") : feed::errorText(open.error()));
            if (open) m_open = open->requests;
            showRows();
        }));
}

void RequestList::showRows() {
    QList<widgets::CellRow> rows;
    for (const view::OpenRequest& request : m_open)
        rows << widgets::CellRow{{{feed::datedText(request.note.hlc, m_context.session->zone(), feed::Precision::Minutes)},
                                  {feed::qs(request.note.actor)},
                                  {feed::localized(events::wanted_text(request.asked()))},
                                  {feed::referenceText(*request.payment), widgets::Tone::Reference},
                                  {feed::statusWord(*request.payment, m_context.feed->nowHlc())},
                                  {feed::localized(request.note.reason)}},
                                 widgets::RowTint::None,
                                 feed::qs(request.asked().id)};
    m_rows->setRows(rows);
    if (!rows.isEmpty() && !selected()) m_table->setCurrentIndex(m_rows->index(0, 0));
    m_empty->setVisible(rows.isEmpty());
    setCount(rows.size());
    showButtons();
}

const view::OpenRequest* RequestList::selected() const {
    const int given = m_rows->given(m_table->currentIndex().row());
    return given < 0 || std::cmp_greater_equal(given, m_open.size()) ? nullptr : &m_open[static_cast<std::size_t>(given)];
}

void RequestList::showButtons() {
    const view::OpenRequest* request = selected();
    const QString none = tr("no request is selected");
    feed::allow(m_show, request ? QString() : none);
    feed::allow(m_decline, request ? feed::whyNoAnswerTo(m_context, request->note, false) : none);
    feed::allow(m_approve, request ? feed::whyNoAnswerTo(m_context, request->note, true) : none);
    m_decline->setText(request && feed::isOwnRequest(*m_context.session, request->note) ? tr("Withdraw...") : tr("Decline..."));
}

}  // namespace indoubt::console::desk
