// SPDX-License-Identifier: GPL-3.0-or-later
#include "timeline/follow_ups.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <algorithm>

#include "base/written_amount.h"
#include "feed/may_order.h"
#include "feed/said.h"
#include "feed/wording.h"
#include "theme/metrics.h"
#include "types/words.h"
#include "widgets/dialog_frame.h"
#include "widgets/labels.h"

namespace indoubt::console::timeline {

namespace {

using feed::qs;

constexpr std::size_t shownMost = 6;
constexpr std::uint64_t lookedAtMost = 1000;

void clearLine(QHBoxLayout* line) {
    while (auto* item = line->takeAt(0)) {
        if (item->widget()) item->widget()->deleteLater();
        delete item;
    }
}

QString doneText(const client::ChainedPayment& one) {
    const events::Amount& amount = one.payment->amount;
    return QStringLiteral("%1 %2").arg(feed::said(types::done_word(*one.payment)), feed::amountText(amount.minor, amount.currency));
}

}  // namespace

FollowUps::FollowUps(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context), m_buttons(new QWidget(parent)) {
    setObjectName(QStringLiteral("followUps"));
    m_buttons->setObjectName(QStringLiteral("followUpButtons"));
    setFixedHeight(theme::grid::paneHead);
    m_line = new QHBoxLayout(this);
    m_line->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 0);
    m_row = new QHBoxLayout(m_buttons);
    m_row->setContentsMargins(0, 0, 0, 0);
    m_again.setSingleShot(true);
    m_again.setInterval(300);
    connect(&m_again, &QTimer::timeout, this, &FollowUps::ask);
    connect(context.feed, &feed::Feed::advanced, this, &FollowUps::look);
    connect(context.feed, &feed::Feed::connectionChanged, this, &FollowUps::showButtons);
    hide();
}

const client::ChainedPayment* FollowUps::own() const {
    const auto found = std::find_if(m_chain.begin(), m_chain.end(), [this](const auto& one) { return one.xid == m_xid; });
    return found == m_chain.end() ? nullptr : &*found;
}

void FollowUps::setPayment(const view::TransactionPtr& payment) {
    if (m_context.session->databases()) return;  // other programs' transactions are no payments
    const base::Xid xid = payment ? payment->xid : base::Xid();
    const bool paid = payment && payment->decision == events::Outcome::commit;
    if (xid == m_xid && paid == m_paid) return;
    const bool other = xid != m_xid && !own();
    m_xid = xid;
    m_paid = paid;
    if (other) m_chain.clear();
    showChain();
    showButtons();
    if (paid || (payment && payment->payment && !payment->payment->follows.empty())) ask();
}

void FollowUps::ask() {
    if (m_xid.empty() || !m_context.executor->hasClient()) return;
    m_begun = m_context.feed->newest().begun();
    m_context.executor->run(
        this, {}, [xid = m_xid](client::OperatorClient& c) { return c.rules().types().chain(xid); },
        [this, xid = m_xid](const base::Result<std::vector<client::ChainedPayment>>& chain) {
            if (xid == m_xid && chain) take(*chain);  // an older cluster knows no types, and a log may be away: then nothing is offered
        });
}

void FollowUps::look() {
    if (m_chain.empty() || m_again.isActive()) return;
    const view::View& view = m_context.feed->newest();
    const bool undecided =
        std::any_of(m_chain.begin(), m_chain.end(), [](const auto& one) { return one.outcome == events::Outcome::none; });
    const auto more =
        static_cast<std::size_t>(std::min({view.begun() - std::min(m_begun, view.begun()), lookedAtMost, std::uint64_t{view.size()}}));
    bool continued = undecided;
    for (std::size_t i = view.size() - more; i < view.size() && !continued; ++i) {
        const auto& payment = view.at(i).payment;
        continued = payment && !payment->follows.empty() && std::any_of(m_chain.begin(), m_chain.end(), [&](const auto& one) {
                        return one.payment->idempotency_key == payment->follows;
                    });
    }
    m_begun = view.begun();
    if (continued) m_again.start();
}

void FollowUps::take(const std::vector<client::ChainedPayment>& chain) {
    m_chain = chain;
    showChain();
    showButtons();
}

void FollowUps::showChain() {
    clearLine(m_line);
    std::vector<const client::ChainedPayment*> stands;  // what was aborted has moved nothing
    for (const auto& one : m_chain)
        if (one.outcome != events::Outcome::abort) stands.push_back(&one);
    setVisible(stands.size() > 1);
    if (stands.size() < 2) return;
    const std::size_t first = stands.size() > shownMost ? stands.size() - shownMost : 0;
    if (first > 0) m_line->addWidget(new widgets::TextLabel(QStringLiteral("…"), theme::TextRole::Small, widgets::Ink::Muted, this));
    QStringList all;
    for (std::size_t i = first; i < stands.size(); ++i) {
        const client::ChainedPayment& one = *stands[i];
        if (i > 0) m_line->addWidget(new widgets::TextLabel(QStringLiteral("→"), theme::TextRole::Small, widgets::Ink::Muted, this));
        const QString text = doneText(one);
        all << text;
        if (one.xid == m_xid) {
            m_line->addWidget(new widgets::TextLabel(text, theme::TextRole::Strong, widgets::Ink::Text, this));
            continue;
        }
        auto* link = widgets::linkButton(text, this);
        connect(link, &QPushButton::clicked, this, [this, xid = one.xid] { m_context.selection->selectPayment(xid); });
        m_line->addWidget(link);
    }
    // What a card has reserved can still be captured: it is no part of what was paid.
    std::int64_t reserved = 0;
    for (const auto* one : stands)
        if (one->payment->type == "card-authorise") reserved += one->left_minor;
    const auto amount = [this](std::int64_t minor) { return feed::amountText(minor, m_chain.front().payment->amount.currency); };
    QString left = tr("left %1").arg(amount(client::left_of(m_chain) - reserved));
    if (reserved != 0) left += QStringLiteral(" · ") + tr("reserved %1").arg(amount(reserved));
    m_line->addSpacing(theme::grid::pad);
    m_line->addWidget(new widgets::TextLabel(left, theme::TextRole::Strong, widgets::Ink::Text, this));
    m_line->addStretch();
    setAccessibleName(feed::listed(all << left));
}

void FollowUps::showButtons() {
    const auto* payment = m_context.feed->isPast() ? nullptr : own();
    const std::vector<std::string> offered = payment ? payment->types : std::vector<std::string>();
    const QString whyNot = feed::whyNoOrder(m_context);
    if (offered != m_offered) {
        clearLine(m_row);
        for (const std::string& type : offered) {
            auto* button = widgets::secondaryButton(feed::said(types::title(type)), m_buttons, true);
            button->setObjectName(QStringLiteral("follow.") + qs(type));
            connect(button, &QPushButton::clicked, this, [this, type] { begin(type); });
            m_row->addWidget(button);
            button->show();
        }
        m_offered = offered;
        m_buttons->adjustSize();
        emit buttonsChanged();
    }
    for (auto* button : m_buttons->findChildren<QPushButton*>()) feed::allow(button, whyNot);
}

bool FollowUps::goOn() {
    if (m_offered.empty()) return false;
    begin(m_offered.front());
    return true;
}

void FollowUps::begin(const std::string& type) {
    const auto* before = own();
    if (!before) return;
    const events::Amount left{before->left_minor, before->payment->amount.currency};
    const QString name = feed::said(types::title(type)), reference = feed::referenceText(before->payment->refs);
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(),
                                            QStringLiteral("%1: %2").arg(name, reference), window());
    dialog->setObjectName(QStringLiteral("followDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(tr("%1, %2. Of this %3 is left.")
                         .arg(feed::partiesText(before->payment->debtor, before->payment->creditor), doneText(*before),
                              feed::amountText(left.minor, left.currency)));
    dialog->beginRow();
    auto* amount = dialog->addField(tr("Amount"));
    amount->setText(qs(base::decimal_text(left.minor, left.currency.minor_digits())));
    amount->selectAll();
    auto* code = dialog->addField(tr("Reason code"), false);
    code->setPlaceholderText(tr("such as AC04"));
    dialog->endRow();
    dialog->setSafeButton(tr("Cancel"));
    dialog->setActButton(name, false);
    const auto review = [dialog, amount, left] {
        const auto typed = base::typed_amount(amount->text().trimmed().toStdString(), left.currency);
        QString why;
        if (!typed)
            why = feed::said(typed.error().message);
        else if (typed->minor <= 0 || typed->minor > left.minor)
            why = tr("Between nothing and %1").arg(feed::amountText(left.minor, left.currency));
        dialog->setBlockedWhy(why, why.isEmpty() ? nullptr : amount);
    };
    connect(amount, &QLineEdit::textChanged, dialog, review);
    events::Payment payment;
    payment.type = type;
    payment.follows = before->payment->idempotency_key;
    payment.idempotency_key = before->next_key;  // two presses, or two clerks at once, are one payment
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, amount, code, left, payment]() mutable {
        const auto typed = base::typed_amount(amount->text().trimmed().toStdString(), left.currency);
        if (!typed) return;
        payment.amount = *typed;
        payment.reason_code = code->text().trimmed().toUpper().toStdString();
        payment.by = m_context.session->actor();
        dialog->setBusy(true, tr("Paying"));
        m_context.executor->run(
            dialog, tr("pay"), [payment](client::OperatorClient& c) { return c.submit(payment, std::nullopt, client::Wait::decided); },
            [this, dialog](const base::Result<client::SubmitReply>& answer) {
                dialog->setBusy(false);
                ask();
                if (!answer.ok()) return dialog->setBlockedWhy(feed::errorText(answer.error()));
                if (answer->outcome == events::Outcome::abort) return dialog->setBlockedWhy(feed::said(answer->text));
                m_context.selection->selectPayment(answer->xid);
                dialog->accept();
            });
    });
    dialog->open();
}

}  // namespace indoubt::console::timeline
