// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/payment_search.h"

#include <QSignalBlocker>
#include <algorithm>
#include <unordered_set>

#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

constexpr int ranked_matches = 100;

QString differencesText(const view::Differences& differences) {
    const auto quoted = [](const std::vector<std::string>& words) {
        QStringList all;
        for (const std::string& word : words) all << PaymentSearch::tr("\"%1\"", "a typed word").arg(qs(word));
        return listed(all);
    };
    QStringList sentences;
    if (!differences.ignored.empty()) sentences << PaymentSearch::tr("Ignored: %1.").arg(quoted(differences.ignored));
    if (!differences.approximate.empty()) sentences << PaymentSearch::tr("Approximate: %1.").arg(quoted(differences.approximate));
    return sentences.join(u' ');
}

}  // namespace

PaymentSearch::PaymentSearch(const Context& context, QObject* parent)
    : QObject(parent),
      m_context(context),
      m_typed({}, 0, nullptr),
      m_ranking(m_typed, 0, nullptr),
      m_matches(context, nullptr, view::Scope::payments),
      m_named(context, nullptr, view::Scope::payments) {
    m_named.setCounting(false);
    for (PaymentPages* pages : {&m_matches, &m_named}) {
        pages->refreshSlowly();
        connect(pages, &PaymentPages::changed, this, [this] {
            rank();
            emit changed();
        });
    }
}

void PaymentSearch::ask(const QString& text, std::optional<view::PaymentOrder> order) {
    const QSignalBlocker quiet(this);
    const std::int64_t now = m_context.feed->nowHlc();
    const view::Zone zone = clockOf(m_context.session->zone());
    m_scan.request_stop();
    m_matches.clear();
    m_named.clear();
    m_accounts = {};
    m_text = text;
    m_order = order;
    m_typed = view::TypedSearch(text.toStdString(), now, zone);
    m_ranking = view::SearchRanking(m_typed, now, zone);
    m_filter = exact(m_typed.filter());
    if (text.isEmpty()) return;
    if (!view::may_find_accounts(m_typed)) return askPayments();
    const auto look = [view = m_context.feed->view(), typed = m_typed](const std::stop_token& stop, const auto& tell) {
        tell(view::search_accounts(view, typed, stop));
    };
    m_scan = m_context.executor->scan<view::FoundAccounts>(this, look, [this](view::FoundAccounts accounts) {
        m_accounts = std::move(accounts);
        m_filter = exact(m_typed.filter(m_accounts.of_holder));
        askPayments();
    });
}

void PaymentSearch::askPayments() { m_matches.ask(m_filter, m_order.value_or(view::PaymentOrder{}), m_text); }

void PaymentSearch::setActive(bool active) {
    m_active = active;
    m_matches.setActive(active);
    m_named.setActive(active && m_named.size() > 0);
}

void PaymentSearch::rank() {
    if (!m_matches.answered() || m_order) return m_ranked.clear();
    if (m_matches.hasMore() && !near() && hasWords() && !m_named.asked()) {
        const QSignalBlocker quiet(m_named);
        m_named.ask(exact(m_typed.whole_reference_filter(m_filter.toStdString())));
    }
    m_named.setActive(m_active && m_named.size() > 0);  // A new payment is among the newest matches, so an empty answer is not repeated.
    std::vector<view::TransactionPtr> best;
    for (int row = 0; row < std::min(m_matches.size(), ranked_matches); ++row) {
        best.push_back(m_matches.at(row));
        if (!best.back()) return;  // The operator has scrolled far from these rows, and their order stays.
    }
    for (int row = 0; m_named.answered() && !near() && row < m_named.size(); ++row) {
        const auto payment = m_named.at(row);
        const int place = m_matches.rowOf(m_named.xidAt(row));
        if (payment && (place < 0 || place >= ranked_matches) && m_ranking.closeness(*payment).named != view::Closeness::Named::no)
            best.push_back(payment);
    }
    m_ranking.sort(best);
    m_ranked = std::move(best);
}

bool PaymentSearch::searching() const {
    const auto awaited = [](const PaymentPages& pages) { return !pages.answered() && !pages.failed(); };
    return !m_text.isEmpty() && (awaited(m_matches) || (m_named.asked() && awaited(m_named)));
}

QString PaymentSearch::notice() const {
    const QString notice = m_matches.notice();
    return notice.isEmpty() ? m_named.notice() : notice;
}

std::vector<base::Xid> PaymentSearch::results() const {
    std::vector<base::Xid> xids;
    for (const auto& payment : m_ranked) xids.push_back(payment->xid);
    const std::unordered_set<base::Xid, base::IdHash> ranked(xids.begin(), xids.end());
    for (int row = 0; m_matches.answered() && row < m_matches.size(); ++row)
        if (const base::Xid xid = m_matches.xidAt(row); !ranked.contains(xid)) xids.push_back(xid);
    return xids;
}

view::TransactionPtr PaymentSearch::find(const base::Xid& xid) const {
    auto payment = m_matches.find(xid);
    return payment ? payment : m_named.find(xid);
}

bool PaymentSearch::firstIsCertain() const {
    using Named = view::Closeness::Named;
    if (searching() || near() || m_matches.size() == 0 || (m_order && m_matches.size() > 1)) return false;
    const auto first = m_ranked.empty() ? m_matches.at(0) : m_ranked.front();
    if (!first || !first->payment) return false;
    const view::Closeness closeness = m_ranking.closeness(*first);
    if (closeness.named == Named::no) return !closeness.longer_reference && notice().isEmpty();
    return std::ranges::none_of(m_ranked, [&](const view::TransactionPtr& other) {
        if (m_ranking.closeness(*other).named != closeness.named) return false;
        const std::string& payer = other->payment->debtor.account;  // A refund has the same parties in the other direction.
        return payer != first->payment->debtor.account && payer != first->payment->creditor.account;
    });
}

QString PaymentSearch::explanation() const {
    QStringList sentences;
    if (near()) {
        std::vector<view::TransactionPtr> listed = m_ranked;
        for (int row = static_cast<int>(listed.size()); row < m_matches.size(); ++row)
            if (auto payment = m_matches.at(row)) listed.push_back(std::move(payment));
        sentences << tr("No exact match.") << differencesText(m_ranking.differences(listed));
    }
    for (const view::TypedWord& word : m_typed.words)
        if (!word.first_day.empty())
            sentences << tr("\"%1\" means %2 to %3.").arg(qs(word.text), dayText(word.first_day), dayText(word.last_day));
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString PaymentSearch::differences(const base::Xid& match) const {
    const view::TransactionPtr payment = near() ? find(match) : nullptr;
    return payment ? differencesText(m_ranking.differences({&payment, 1})) : QString();
}

}  // namespace indoubt::console::feed
