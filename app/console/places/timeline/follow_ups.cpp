// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/follow_ups.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/actions/support_requests.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "payments/types/type.h"
#include "payments/types/words.h"
#include "places/timeline/follow_dialog.h"
#include "places/timeline/legs_preview.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::console::timeline {

namespace {

using feed::qs;

constexpr std::size_t shownMost = 6;
constexpr std::uint64_t lookedAtMost = 1000;

void clearLine(QLayout* line) {
    while (auto* item = line->takeAt(0)) {
        if (item->widget()) item->widget()->hide(), item->widget()->deleteLater();
        delete item;
    }
}

QString whyNotFollow(const feed::Context& context, const std::string& type) {
    const bool givesBack = type == "return" || type == "refund" || type == "card-release";
    return givesBack ? feed::whyNoRequest(context) : feed::whyNoOrder(context, &view::Person::submit);
}

using Chain = std::vector<client::ChainedPayment>;

bool canFollow(const client::ChainedPayment& one, const std::string& type) {
    return type.empty() ? !one.types.empty() : std::find(one.types.begin(), one.types.end(), type) != one.types.end();
}

// Chooses among the payments with a remaining paid or reserved amount: `xid` itself, else the one that it continues, else the newest. An
// empty type matches any.
const client::ChainedPayment* toContinue(const Chain& chain, const base::Xid& xid, const std::string& type = {}) {
    const auto own = std::find_if(chain.begin(), chain.end(), [&](const auto& one) { return one.xid == xid; });
    if (own == chain.end()) return nullptr;
    const auto fits = [&](const client::ChainedPayment& one) {
        return types::stays_paid(*chain.front().payment, *one.payment) && canFollow(one, type);
    };
    if (fits(*own)) return &*own;
    const client::ChainedPayment* found = nullptr;
    for (const auto& one : chain) {
        if (!fits(one)) continue;
        if (one.payment->idempotency_key == own->payment->follows) return &one;
        found = &one;
    }
    return found;
}

}  // namespace

FollowUps::FollowUps(const feed::Context& context, QWidget* parent)
    : QWidget(parent), m_context(context), m_words(new QWidget(this)), m_buttons(new QWidget(parent)) {
    setObjectName(QStringLiteral("followUps"));
    m_buttons->setObjectName(QStringLiteral("followUpButtons"));
    setFixedHeight(theme::grid::paneHead);
    auto* whole = new QHBoxLayout(this);
    whole->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 0);
    whole->addWidget(m_words, 1);
    m_words->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);  // a long chain must not widen the pane
    m_line = new QHBoxLayout(m_words);
    m_line->setContentsMargins(0, 0, 0, 0);
    m_row = theme::tight<QVBoxLayout>(m_buttons, theme::grid::unit * 2);
    m_again.setSingleShot(true);
    m_again.setInterval(300);
    connect(&m_again, &QTimer::timeout, this, &FollowUps::ask);
    connect(context.feed, &feed::Feed::advanced, this, &FollowUps::look);
    connect(context.feed, &feed::Feed::connectionChanged, this, &FollowUps::showButtons);
    hide();
}

void FollowUps::resizeEvent(QResizeEvent*) { fitChain(); }

const client::ChainedPayment* FollowUps::own() const {
    const auto found = std::find_if(m_chain.begin(), m_chain.end(), [this](const auto& one) { return one.xid == m_xid; });
    return found == m_chain.end() ? nullptr : &*found;
}

void FollowUps::setPayment(const view::TransactionPtr& payment) {
    const base::Xid xid = payment ? payment->xid : base::Xid();
    const bool paid = payment && view::is_paid(*payment);
    if (xid == m_xid && paid == m_paid) return;
    m_xid = xid;
    m_paid = paid;
    if (!own()) m_chain.clear();
    showChain();
    showButtons();
    if (paid || (payment && payment->payment && !payment->payment->follows.empty())) ask();
}

void FollowUps::ask() {
    if (m_xid.empty() || !m_context.executor->hasClient()) return;
    m_begun = m_context.feed->newest().begun();
    m_context.executor->run(
        this, {}, [xid = m_xid](client::OperatorClient& c) { return client::chain_of(c, xid); },
        [this, xid = m_xid](const base::Result<std::vector<client::ChainedPayment>>& chain) {
            if (xid != m_xid || !chain) return;  // no follow-ups are offered if the cluster predates types or a log is unavailable
            m_chain = *chain;
            showChain();
            showButtons();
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

void FollowUps::showChain() {
    clearLine(m_line);
    m_links.clear();
    m_more = nullptr;
    std::vector<const client::ChainedPayment*> stands;  // aborted payments moved no money
    for (const auto& one : m_chain)
        if (one.outcome != events::Outcome::abort) stands.push_back(&one);
    const bool wanted = stands.size() > 1;
    setVisible(wanted);
    setAccessibleName({});
    if (!wanted) return;
    const auto add = [this](const QString& text, theme::TextRole role, widgets::Ink ink) {
        auto* label = new widgets::TextLabel(text, role, ink, m_words);
        m_line->addWidget(label);
        return label;
    };
    const std::size_t first = stands.size() > shownMost ? stands.size() - shownMost : 0;
    m_cut = first > 0;
    m_more = add(QStringLiteral("…"), theme::TextRole::Small, widgets::Ink::Muted);
    QStringList all;
    for (std::size_t i = first; i < stands.size(); ++i) {
        const client::ChainedPayment& one = *stands[i];
        const QString text = doneText(*one.payment);
        all << text;
        QList<QWidget*> parts;
        if (one.xid == m_xid) {
            parts << add(text, theme::TextRole::Strong, widgets::Ink::Text);
        } else {
            auto* link = widgets::linkButton(text, m_words);
            connect(link, &QPushButton::clicked, this, [this, xid = one.xid] { m_context.selection->selectPayment(xid); });
            m_line->addWidget(link);
            parts << link;
        }
        if (!one.payment->reason_code.empty()) parts.first()->setToolTip(reasonCodeText(one.payment->reason_code));
        if (i + 1 < stands.size()) parts << add(QStringLiteral("→"), theme::TextRole::Small, widgets::Ink::Muted);
        m_links.push_back(parts);
    }
    const QString left = leftText();
    m_line->addSpacing(theme::grid::pad);
    auto* rest = new widgets::ElidedLabel(left, theme::TextRole::Strong, widgets::Ink::Text, m_words);
    m_line->addWidget(rest);
    rest->show();
    all << left;
    m_line->addStretch();
    setAccessibleName(feed::listed(all));
    m_more->setToolTip(accessibleName());
    fitChain();
}

QString FollowUps::leftText() const {
    // An amount reserved on a card can still be captured, so it does not count as paid.
    std::int64_t reserved = 0;
    for (const auto& one : m_chain)
        if (one.outcome != events::Outcome::abort && one.payment->type == "card-authorise") reserved += one.left_minor;
    const auto amount = [this](std::int64_t minor) { return feed::amountText(minor, m_chain.front().payment->amount.currency); };
    const std::int64_t paid = client::left_of(m_chain) - reserved;
    QStringList parts;
    if (paid != 0)
        parts << (toContinue(m_chain, m_xid, "refund")   ? tr("%1 refundable")
                  : toContinue(m_chain, m_xid, "return") ? tr("%1 returnable")
                                                         : tr("net paid %1"))
                     .arg(amount(paid));
    if (reserved != 0) parts << tr("%1 reserved").arg(amount(reserved));
    return parts.isEmpty() ? tr("net paid 0") : parts.join(QStringLiteral(" · "));
}

// Drops the oldest links first. The ellipsis that replaces them shows the whole chain in its tooltip.
void FollowUps::fitChain() {
    if (!m_more) return;
    const int room = width() - 2 * theme::grid::pad;
    m_more->setVisible(m_cut);
    for (const auto& parts : m_links)
        for (QWidget* part : parts) part->show();
    for (const auto& parts : m_links) {
        m_line->invalidate();
        if (m_line->sizeHint().width() <= room) return;
        for (QWidget* part : parts) part->hide();
        m_more->show();
    }
}

void FollowUps::showButtons() {
    const auto* payment = m_context.feed->isPast() ? nullptr : own();
    const auto* paid = payment && payment->outcome != events::Outcome::abort ? toContinue(m_chain, m_xid) : nullptr;
    decltype(m_offered) offered;
    if (paid && paid != payment)
        for (const std::string& type : paid->types)
            if (!canFollow(*payment, type)) offered.emplace_back(paid->xid, type);
    if (payment)
        for (const std::string& type : payment->types) offered.emplace_back(m_xid, type);
    const bool requests = !m_context.session->whyNot(&view::Person::submit).isEmpty();
    if (std::exchange(m_requests, requests) != requests || offered != m_offered) {
        emit buttonsChanging();
        clearLine(m_row);
        for (const auto& offer : offered) {
            // Returning a refund debits the customer, so the label must not suggest a credit.
            const bool undoes = offer.first == m_xid && offer.second == "return" && payment->payment->type == "refund";
            const QString words = undoes                           ? tr("Reverse this refund")
                                  : offer.second == "return"       ? (requests ? tr("Request return") : tr("Return payment"))
                                  : offer.second == "refund"       ? (requests ? tr("Request refund") : tr("Refund payment"))
                                  : offer.second == "card-capture" ? tr("Capture funds")
                                                                   : feed::localized(types::title(offer.second));
            auto* button = widgets::secondaryButton(tr("%1...").arg(words), m_buttons, true);
            button->setObjectName(QStringLiteral("follow.") + qs(offer.second));
            button->setProperty("type", qs(offer.second));
            connect(button, &QPushButton::clicked, this, [this, offer] {
                for (const auto& one : m_chain)
                    if (one.xid == offer.first) return begin(one, offer.second);
            });
            m_row->addWidget(button);
            button->show();
        }
        m_offered = offered;
    }
    for (auto* button : m_buttons->findChildren<QPushButton*>())
        feed::allow(button, whyNotFollow(m_context, button->property("type").toString().toStdString()));
}

// Queries the cluster, because the chain is not loaded yet when the user comes from another view.
void FollowUps::goOn(const base::Xid& xid, const std::string& type) {
    if (const QString why = whyNotFollow(m_context, type); !why.isEmpty()) return m_context.navigator->say(why, true);
    m_context.executor->run(
        this, {}, [xid](client::OperatorClient& c) { return client::chain_of(c, xid); },
        [this, xid, type](const base::Result<Chain>& chain) {
            if (!chain) return m_context.navigator->say(feed::errorText(chain.error()), true);
            if (const auto* before = toContinue(*chain, xid, type)) return begin(*before, type);
            m_context.navigator->say(tr("%1 is not available for this payment now.").arg(feed::localized(types::title(type))));
        });
}

// Fetches the type again, because its fees may have changed.
void FollowUps::begin(const client::ChainedPayment& before, const std::string& type) {
    if (std::exchange(m_opening, true)) return;
    m_context.executor->run(
        this, {}, [](client::OperatorClient& c) { return client::list_types(c); },
        [this, type, before](const base::Result<std::vector<client::PaymentType>>& known) {
            m_opening = false;
            if (!known) return m_context.navigator->say(feed::errorText(known.error()), true);
            const auto found = std::find_if(known->begin(), known->end(), [&](const auto& one) { return one.name == type; });
            if (found == known->end()) return ask();  // the type no longer exists, so remove its button
            const auto read = readType(*found);
            if (!read) return m_context.navigator->say(feed::errorText(read.error()), true);
            auto* dialog = new FollowDialog(m_context, before, *read, window());
            connect(dialog, &FollowDialog::answered, this, &FollowUps::ask);
            dialog->open();
        });
}

}  // namespace indoubt::console::timeline
