// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/informed_box.h"

#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/queries/story_reader.h"
#include "feed/text/customer_words.h"
#include "feed/text/wording.h"
#include "places/desk/together.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/rest_focus.h"
#include "view/advice/customer.h"
#include "view/filter/order_filter.h"

namespace indoubt::console::desk {

using feed::qs;

InformedBox::InformedBox(const feed::Context& context, QWidget* parent)
    : QWidget(parent),
      m_context(context),
      m_button(widgets::namedButton("markCustomerInformed", tr("Mark customer informed"), this, true)),
      m_informed(widgets::wrappedLabel("customerInformed", theme::TextRole::Small, widgets::Ink::Muted, this)) {
    widgets::letFocusRest(this);                   // when the button is disabled, the focus stays here
    m_informed->setProperty("indoubtRing", true);  // receives the focus from the button, and Tab continues after it
    auto* lines = theme::tight<QVBoxLayout>(this, 6);
    lines->addWidget(m_button, 0, Qt::AlignLeft);
    lines->addWidget(m_informed);
    connect(m_button, &QPushButton::clicked, this, &InformedBox::writeDown);
    const auto informed = [this] {
        m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
        if (const auto payment = feed::selectedRow(m_context)) show(*payment);
        writeDown();
    };
    m_context.commands->add(this, {QStringLiteral("payment.informed"),
                                   tr("Mark customer informed"),
                                   tr("records the suggested customer message"),
                                   {},
                                   theme::Glyph::None,
                                   informed,
                                   [this] {
                                       if (const QString several = whyNotOne(m_context); !several.isEmpty()) return several;
                                       return feed::selectedRow(m_context) ? feed::whyNotNow(m_context, &view::Person::resolve)
                                                                           : tr("no payment is selected");
                                   }});
}

void InformedBox::say(const QString& words) {
    if (words.isEmpty() && m_informed->hasFocus()) m_button->setFocus(Qt::OtherFocusReason);  // recording failed
    m_informed->setVisible(!words.isEmpty());
    if (m_informed->text() != words) m_informed->setText(words);
}

void InformedBox::show(const view::Transaction& payment) {
    m_xid = payment.xid;
    const advice::OtherAttempts others = feed::othersOf(*m_context.selection, m_xid);
    m_words = advice::customer_words(m_context.feed->view(), payment, others);
    feed::allow(m_button, feed::whyNoOrder(m_context, &view::Person::resolve), tr("Log this message with your name and the current time"));
    if (m_writing == m_xid) return;
    std::vector<view::GivenOrder> orders = others.request_notes;
    for (const auto& event : m_context.feed->eventsOf(m_xid))
        if (auto order = view::given_order(event)) orders.push_back(std::move(*order));
    const auto informed = advice::last_informed(orders);
    if (!informed && m_written == m_xid) return;  // keep the text until the record arrives
    if (!informed) return say({});
    const QString when = feed::momentText(informed->hlc, m_context.feed->nowHlc(), m_context.session->zone());
    say(informed->sentences == m_words
            ? tr("%1 gave the customer this message at %2.").arg(qs(informed->by), when)
            : tr("%1 informed the customer at %2: \"%3\"").arg(qs(informed->by), when, feed::saidToCustomer(informed->sentences)));
}

void InformedBox::writeDown() {
    if (m_writing == m_xid || m_xid.empty()) return;
    client::OrderRequest request;
    request.xid = m_xid;
    request.action = client::Action::note;
    m_context.session->sign(request);
    request.informed = m_words;
    m_writing = m_xid;
    say(tr("Recording..."));
    if (m_button->hasFocus()) m_informed->setFocus(Qt::ShortcutFocusReason);  // further keystrokes must not record the note again
    m_context.executor->run(
        this, tr("mark the customer as informed"), [request](client::OperatorClient& c) { return c.order(request); },
        [this, xid = m_xid](const base::Result<client::OrderReply>& reply) {
            if (m_writing == xid) m_writing = {};  // another write may have started since
            if (reply.ok()) m_written = xid;
            if (const auto payment = feed::selectedRow(m_context)) show(*payment);
            m_context.navigator->say(
                reply.ok() ? tr("Recorded: customer informed.") : tr("Not recorded. %1").arg(feed::errorText(reply.error())), !reply.ok());
        });
}

}  // namespace indoubt::console::desk
