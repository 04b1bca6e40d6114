// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/payment_page.h"

#include <QSplitter>
#include <QVBoxLayout>
#include <functional>
#include <memory>
#include <utility>

#include "feed/queries/story_reader.h"
#include "places/desk/advice_pane.h"
#include "places/desk/case_controls.h"
#include "places/desk/payment_tabs.h"
#include "places/desk/together.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"

namespace indoubt::console::desk {

PaymentPage::PaymentPage(const feed::Context& context, QWidget* parent)
    : Surface(parent), m_context(context), m_head(new timeline::PaymentHead(context, this)), m_controls(new CaseControls(context, m_head)) {
    setObjectName(QStringLiteral("paymentPage"));
    m_nothing = new widgets::EmptyState(this);
    m_body = new QWidget(this);
    QWidget* middle = makeMiddle();
    m_advice = new AdvicePane(context, m_body);
    m_advice->setMinimumWidth(256);
    m_advice->addFollowUps(m_followUps);
    static_cast<QVBoxLayout*>(middle->layout())->insertWidget(0, m_advice->requestBox());
    QSplitter* columns = widgets::splitter(Qt::Horizontal, "paymentColumns", {middle, m_advice}, {632, 279}, m_body);
    columns->setStretchFactor(0, 1);
    auto* lines = theme::tight<QVBoxLayout>(m_body);
    lines->addWidget(m_head);
    lines->addWidget(new widgets::Rule(Qt::Horizontal, false, m_body));
    lines->addWidget(columns, 1);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_nothing, 1);
    outer->addWidget(m_body, 1);

    connect(m_timeline->payment(), &timeline::PaymentTimeline::changed, this, [this] {
        if (m_timeline->xid() == m_context.selection->xid()) showPayment();
    });
    for (const auto signal : {&feed::Selection::paymentChanged, &feed::Selection::storyChanged})
        connect(context.selection, signal, this, &PaymentPage::showPayment);
    connect(m_advice, &AdvicePane::forceChosen, m_tabs, &PaymentTabs::previewForce);
    connect(m_controls, &CaseControls::focusLeaving, this, [this] { m_tabs->page()->setFocus(Qt::OtherFocusReason); });
    addCommands();
    showPayment();
}

QWidget* PaymentPage::makeMiddle() {
    auto* middle = new QWidget(m_body);
    middle->setObjectName(QStringLiteral("casePane"));
    middle->setMinimumWidth(420);
    m_followUps = new timeline::FollowUps(m_context, middle);
    m_timeline = new timeline::TimelinePanel(m_context, timeline::PanelStyle::Embedded, middle);
    m_tabs = new PaymentTabs(m_context, middle);
    QSplitter* rows = widgets::splitter(Qt::Vertical, "paymentRows", {m_timeline, m_tabs}, {284, 307}, middle);
    rows->setStretchFactor(1, 1);
    m_tabs->setMinimumHeight(theme::grid::paneHead + theme::grid::tableHead + 5 * theme::grid::row);  // also below an approval request
    auto* lines = theme::tight<QVBoxLayout>(middle);
    lines->addWidget(m_followUps);
    lines->addWidget(rows, 1);
    return middle;
}

void PaymentPage::refresh() {
    m_advice->refresh();
    showPayment();
}

void PaymentPage::showPayment() {
    const base::Xid xid = m_context.selection->xid();
    const view::TransactionPtr payment = feed::selectedRow(m_context);
    // The view may have evicted the payment, or hold only its late events. The service then sends all of its events.
    const base::Xid missing = payment && payment->whole_payment ? base::Xid() : xid;
    if (std::exchange(m_requested, missing) != missing) m_context.feed->wantTrace(missing);
    if (m_context.feed->partly())
        m_nothing->setText(m_context.feed->notKnown(), {});
    else
        m_nothing->setText(tr("No payment is selected."),
                           tr("Select one from the list, or press Ctrl+K and enter a reference, the last digits of an IBAN or an amount."));
    m_nothing->setVisible(!payment);
    m_body->setVisible(payment != nullptr);
    if (!payment) return;
    m_timeline->setVisible(!payment->stored);
    if (m_timeline->xid() != xid) m_timeline->showPayment(xid);
    // A hidden diagram is not rebuilt, so it may still have the events of another payment.
    const auto& drawn = m_timeline->payment()->model();
    static const auto none = std::make_shared<const view::TimelineModel>();
    const auto& model = drawn->xid == xid ? drawn : none;
    m_controls->showFor(*payment);
    m_head->setPayment(payment);
    m_followUps->setPayment(payment->open() || payment->stored || !isVisible() ? nullptr : payment);
    m_tabs->showFor(payment, model);
}

// There is a command for each follow-up type, so that a user who asks for a refund is never led to a return.
void PaymentPage::addCommands() {
    const auto add = [this](const QString& id, const QString& text, const QString& detail, const std::function<void()>& run) {
        const auto here = [this, run] {
            m_context.navigator->openPayment(QStringLiteral("desk"), m_context.selection->xid());
            run();
        };
        const auto whyNot = [this] { return m_context.selection->xid().empty() ? tr("no payment is selected") : whyNotOne(m_context); };
        m_context.commands->add(this, {id, text, detail, {}, theme::Glyph::None, here, whyNot});
    };
    add(QStringLiteral("payment.history"), tr("History of this payment"), tr("operator actions and notes"),
        [this] { m_tabs->open(PaymentTabs::History); });
    add(QStringLiteral("timeline.customer"), tr("Copy the customer message"), {}, [this] { m_advice->copyMessage(); });
    for (const auto& [type, words] :
         {std::pair("card-capture", tr("Capture this payment...")), std::pair("card-capture-part", tr("Capture part of this payment...")),
          std::pair("card-release", tr("Release this authorisation...")), std::pair("refund", tr("Refund this payment...")),
          std::pair("return", tr("Return this payment..."))})
        add(QStringLiteral("timeline.continue.") + QLatin1String(type), words, {},
            [this, name = type] { m_followUps->goOn(m_context.selection->xid(), name); });
}

}  // namespace indoubt::console::desk
