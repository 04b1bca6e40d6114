// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/payment_head.h"

#include <QBoxLayout>
#include <QEvent>
#include <algorithm>

#include "feed/actions/customer_links.h"
#include "feed/actions/reports.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/timeline/party_line.h"
#include "places/timeline/state_span.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/typed_text.h"
#include "ui/widgets/wrapping_row.h"
#include "view/fold/accounts/account_identity.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::console::timeline {

namespace {
constexpr int head_margin = 14, head_gap = 8, name_width_max = 200;
}

PaymentHead::PaymentHead(const feed::Context& context, QWidget* parent)
    : Surface(parent),
      m_context(context),
      m_invariants(new feed::PaymentInvariants(context, this)),
      m_badge(new feed::InvariantsBadge(context, m_invariants, this)),
      m_reference(widgets::elidedLabel("caseReference", theme::TextRole::Title, widgets::Ink::Text, this)),
      m_amount(new widgets::AmountLabel({}, theme::TextRole::Title, this)),
      m_state(new widgets::StateChip(this)),
      m_buttons(makeButtons()),
      m_parties(new QWidget(this)),
      m_beside(theme::tight<QHBoxLayout>(nullptr, head_gap)),
      m_below(new widgets::WrappingRow) {
    setObjectName(QStringLiteral("paymentHead"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);  // Long names must not widen the page.
    m_reference->setElide(Qt::ElideMiddle);
    m_amount->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* first = theme::tight<QHBoxLayout>(nullptr, head_gap + 4);
    first->addStrut(28);
    first->addWidget(m_reference);
    first->addWidget(m_amount);
    first->addLayout(m_beside);
    first->addStretch();
    first->addWidget(m_buttons);
    m_beside->addWidget(m_state);
    m_parties->setLayout(makeParties());
    m_parties->setFixedHeight(22);
    QSizePolicy keepsRoom = m_parties->sizePolicy();
    keepsRoom.setRetainSizeWhenHidden(true);
    m_parties->setSizePolicy(keepsRoom);
    m_below->setContentsMargins(0, 0, 0, 0);
    m_below->setSpacing(4);
    auto* lines = theme::padded<QVBoxLayout>(this, {head_margin, 9, head_margin, 8}, 4);
    lines->addLayout(first);
    lines->addWidget(m_parties);
    lines->addLayout(m_below);
    addChip(m_badge);
    connect(m_badge, &feed::InvariantsBadge::refreshed, this, &PaymentHead::placeChips);
    m_invariants->setActive(false);
    setPayment(nullptr);
}

QWidget* PaymentHead::makeButtons() {
    auto* buttons = new QWidget(this);
    auto* report = widgets::namedButton("report", tr("Report"), buttons, true);
    report->setAccessibleName(tr("Report on this payment"));
    report->setToolTip(tr("Open a report on this payment to read, print or save"));
    connect(report, &QPushButton::clicked, this, [this] { m_context.navigator->report(m_payment->xid); });
    auto* ticket = widgets::iconButton(theme::Glyph::Copy, tr("Copy ticket text"), buttons);
    ticket->setObjectName(QStringLiteral("copyTicket"));
    ticket->setToolTip(tr("Copy ticket text") + QStringLiteral(" (Ctrl+Shift+C)"));
    connect(ticket, &QPushButton::clicked, this, [this] {
        const QString text = feed::ticketText(m_context, m_payment->xid);
        if (text.isEmpty()) return;
        widgets::copyText(text);
        m_context.navigator->say(tr("Ticket text copied."));
    });
    auto* row = theme::tight<QHBoxLayout>(buttons, head_gap);
    row->addWidget(report);
    row->addWidget(ticket);
    return buttons;
}

QBoxLayout* PaymentHead::makeParties() {
    auto* line = theme::tight<QHBoxLayout>(nullptr, head_gap);
    const auto add = [&](const char* name, theme::TextRole role, widgets::Ink ink, const QString& text = {}) {
        auto* label = new widgets::ElidedLabel(text, role, ink, m_parties);
        label->setObjectName(QLatin1String(name));
        line->addWidget(label);
        return label;
    };
    m_payer = add("casePayer", theme::TextRole::Body, widgets::Ink::Text);
    m_debit = add("caseDebit", theme::TextRole::Small, widgets::Ink::Muted);
    add("", theme::TextRole::Body, widgets::Ink::Muted, QStringLiteral("→"));
    m_payee = add("casePayee", theme::TextRole::Body, widgets::Ink::Text);
    m_credit = add("caseCredit", theme::TextRole::Small, widgets::Ink::Muted);
    m_rest = add("caseRest", theme::TextRole::Small, widgets::Ink::Muted);
    line->addStretch();
    m_xid = add("caseXid", theme::TextRole::Mono, widgets::Ink::Muted);
    for (QWidget* name : {m_payer, m_payee}) {
        name->setMaximumWidth(name_width_max);
        name->setCursor(Qt::PointingHandCursor);
        name->installEventFilter(this);
    }
    return line;
}

void PaymentHead::addChip(QWidget* chip) {
    m_chips << chip;
    m_beside->addWidget(chip);
}

void PaymentHead::addButton(QWidget* button) {
    constexpr int own_buttons = 2;
    auto* row = static_cast<QBoxLayout*>(m_buttons->layout());
    row->insertWidget(row->count() - own_buttons, button);
}

void PaymentHead::hideButtons() { m_hasButtons = false; }
void PaymentHead::showInvariants(bool always) { m_showsChecks = always; }
void PaymentHead::openInvariants() { m_badge->openSheet(); }

void PaymentHead::setPayment(const view::TransactionPtr& payment, const QString& absent) {
    m_payment = payment;
    m_invariants->setPayment(payment && !payment->stored ? payment->xid : base::Xid());
    m_reference->setText(payment ? feed::referenceText(*payment) : absent);
    m_state->setVisible(payment != nullptr);
    m_buttons->setVisible(payment && m_hasButtons);
    for (QWidget* part : {static_cast<QWidget*>(m_amount), m_parties}) part->setVisible(payment && payment->payment);
    setAccessibleName(m_reference->text());
    if (payment) {
        const std::int64_t now = m_context.feed->nowHlc();
        const bool forced = payment->heuristic != events::Heuristic::none;
        // Only the story knows the follow-ups of a finished payment, such as a refund.
        const auto& story = m_context.selection->story();
        const bool followed = story && story->payment->xid == payment->xid && !story->payment->open() && !payment->open() && !forced;
        const view::Transaction& row = followed ? *story->payment : *payment;
        m_state->setStatus(feed::stateOf(row, now), feed::statusWord(row, now), payment->stored ? QString() : stateSpan(*payment, now));
        m_state->setGlyph(feed::statusGlyph(row, now));
        m_badge->setBesideDamage(view::damage_known(*payment));
        setAccessibleName(feed::listed({m_reference->text(), feed::partiesText(*payment), m_state->text()}));
        if (payment->payment) showParties();
    }
    placeChips();
}

void PaymentHead::showParties() {
    const events::Payment& content = *m_payment->payment;
    const PartyLine line = partyLineOf(m_context.feed->view(), *m_payment);
    const auto show = [this](const events::Party& party, widgets::ElidedLabel* name, widgets::ElidedLabel* state, const QString& booked) {
        const QString account = feed::accountText(party.account, *m_context.session);
        name->setText(party.name.empty() ? account : feed::qs(party.name));
        state->setText(booked.isEmpty() && !party.name.empty() ? account : booked);
    };
    m_amount->setAmount(feed::amountOf(content.amount));
    show(content.debtor, m_payer, m_debit, line.payer);
    show(content.creditor, m_payee, m_credit, line.payee);
    m_rest->setText(line.rest.isEmpty() ? QString() : QStringLiteral("· ") + line.rest);
    m_xid->setText(m_payment->stored ? QString() : feed::qs(m_payment->xid.short_text()));
}

void PaymentHead::placeChips() {
    m_badge->setVisible(m_payment && m_badge->known() && (m_showsChecks || m_badge->isBroken()));
    int room = width() - 2 * head_margin;
    // If the parties need the room, the XID is hidden first, and then the fees. Both are also in the tabs.
    int spare = room - 4 * head_gap;
    for (const QWidget* part : {m_payer, m_debit, m_payee, m_credit})
        spare -= std::min(part->sizeHint().width(), part->maximumWidth()) + head_gap;
    m_rest->setVisible(spare >= std::min(m_rest->sizeHint().width(), name_width_max / 2));
    m_rest->setMaximumWidth(std::max(spare, 0));
    m_xid->setVisible(spare >= m_rest->sizeHint().width() + m_xid->sizeHint().width() + head_gap);
    for (const QWidget* part : std::initializer_list<const QWidget*>{m_reference, m_amount, m_state, m_buttons})
        if (!part->isHidden()) room -= part->sizeHint().width() + head_gap + 4;
    int beside = 1;
    for (QWidget* chip : std::as_const(m_chips)) {
        if (!chip->isHidden()) room -= chip->sizeHint().width() + head_gap;
        const bool fits = room >= 0 || chip->isHidden();
        if (fits && m_beside->indexOf(chip) < 0) {
            m_below->removeWidget(chip);
            m_beside->insertWidget(beside, chip);
        } else if (!fits && m_below->indexOf(chip) < 0) {
            m_beside->removeWidget(chip);
            m_below->addWidget(chip);
        }
        beside += fits ? 1 : 0;
    }
    layout()->invalidate();
    setFixedHeight(layout()->heightForWidth(width()));
}

bool PaymentHead::event(QEvent* event) {
    if (event->type() == QEvent::Resize) placeChips();
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide) m_invariants->setActive(event->type() == QEvent::Show);
    return QWidget::event(event);
}

// A name is a link to its account.
bool PaymentHead::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::MouseButtonPress || !m_payment || !m_payment->payment) return false;
    if (const events::Leg* leg = feed::legOf(*m_payment->payment, watched == m_payer ? feed::Side::Payer : feed::Side::Payee)) {
        const view::AccountId account = view::identity_of(*leg);
        feed::openCustomer(m_context, account.node, account.name);
    } else {
        m_context.navigator->say(tr("No account was found for this party."), true);
    }
    return true;
}

}  // namespace indoubt::console::timeline
