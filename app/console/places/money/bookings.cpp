// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/bookings.h"

#include <algorithm>
#include <iterator>
#include <numeric>

#include "client/api/operator_client.h"
#include "feed/text/wording.h"

namespace indoubt::console::money {
namespace {

constexpr int again_ms = 3000;  // retry delay after an error

bool sooner(const view::Posting& a, const view::Posting& b) { return a.hlc != b.hlc ? a.hlc < b.hlc : a.xid < b.xid; }

std::vector<view::Posting> both(const std::vector<view::Posting>& a, const std::vector<view::Posting>& b) {
    std::vector<view::Posting> all;
    all.reserve(a.size() + b.size());
    std::set_union(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(all), sooner);
    return all;
}

}  // namespace

Bookings::Bookings(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &Bookings::next);
}

void Bookings::begin(const view::AccountRow& row) {
    ++m_question;
    m_again.stop();
    m_moment = m_context.feed->pastHlc();
    m_old.clear();
    m_seen.clear();
    m_payments.clear();
    m_then = {};
    m_from = m_before = 0;
    m_wanted = 0;
    m_whole = m_end = m_busy = false;
    m_trouble.clear();
    m_row = row;
}

void Bookings::show(const view::AccountRow& row) {
    if (row.node != m_row.node || row.account != m_row.account || m_moment != m_context.feed->pastHlc()) begin(row);
    const std::int64_t known = std::exchange(m_row, row).known_hlc;
    const view::View& view = m_context.feed->view();
    if (m_before != 0 && !keepWhatLeft(inView(view), known)) begin(row);
    join(view);
    if (m_before != 0) return;
    const auto add = [](std::int64_t sum, const view::Posting& posting) { return sum + posting.amount_minor; };
    m_whole = row.opened && std::accumulate(m_seen.begin(), m_seen.end(), row.opening_minor, add) == row.posted_minor;
}

// A new subscriber receives open payments again with their old postings, but only the log has what other payments booked since then. The
// view's postings are therefore used only from the time at which it is complete, or as far back as the log has been read.
std::vector<view::Posting> Bookings::inView(const view::View& view) const {
    const std::int64_t from = m_before == 0 ? m_row.known_hlc : std::min(m_from, m_before);
    auto postings = view.postings(m_row.node, m_row.account);
    std::erase_if(postings, [from](const view::Posting& posting) { return posting.hlc < from; });
    std::stable_sort(postings.begin(), postings.end(), sooner);
    return postings;
}

// Keeps the postings of payments that were evicted from the view. Returns false if others may have been missed, because they were added and
// evicted meanwhile or never received.
bool Bookings::keepWhatLeft(const std::vector<view::Posting>& seen, std::int64_t known_hlc) {
    std::vector<view::Posting> left;
    std::set_difference(m_seen.begin(), m_seen.end(), seen.begin(), seen.end(), std::back_inserter(left), sooner);
    if (!m_seen.empty() && left.size() == m_seen.size()) return false;
    const auto isLast = [this](const view::Posting& posting) { return posting.hlc == m_row.known_hlc; };
    if (m_row.known_hlc != known_hlc && std::none_of(left.begin(), left.end(), isLast)) return false;
    for (const auto& posting : left)
        if (auto payment = m_then.find(posting.xid)) m_payments.emplace(posting.xid, std::move(payment));
    if (!left.empty()) m_old = both(m_old, left);
    return true;
}

// Balances are computed backwards from the current one. A page has no balances, and those of redelivered payments belong to another time.
void Bookings::join(const view::View& view) {
    m_seen = inView(view);
    m_all = both(m_old, m_seen);
    std::int64_t balance = m_row.posted_minor;
    for (auto posting = m_all.rbegin(); posting != m_all.rend(); ++posting) {
        posting->balance_minor = balance;
        balance -= posting->amount_minor;
    }
    m_then = m_before == 0 ? view::View() : view;  // a copy of the view would retain everything evicted since
}

view::TransactionPtr Bookings::payment(const base::Xid& xid) const {
    if (auto here = m_context.feed->view().find(xid)) return here;
    const auto old = m_payments.find(xid);
    return old == m_payments.end() ? nullptr : old->second;
}

void Bookings::want(std::size_t bookings) {
    m_wanted = std::max(m_wanted, bookings);
    next();
}

void Bookings::next() {
    if (m_busy || m_whole || m_end || m_row.account.empty() || m_all.size() >= m_wanted || m_again.isActive() ||
        !m_context.executor->hasClient())
        return;
    if (m_before == 0) {
        const view::View& view = m_context.feed->view();
        const auto row = view.account(m_row.node, m_row.account);
        const view::NodeRow* node = view.node(m_row.node);
        if (!row || !node) return;
        m_row = *row;
        m_from = row->known_hlc != 0 ? row->known_hlc : node->last_hlc;
        m_before = m_from + 1;
        join(view);
    }
    m_busy = true;
    m_context.executor->run(
        this, {},
        [node = m_row.node, account = m_row.account, before = m_before](client::OperatorClient& client) {
            return client.older_bookings(node, account, before);
        },
        [this, question = m_question](const base::Result<client::AccountHistory>& page) {
            if (question == m_question) take(page);
        });
}

void Bookings::take(const base::Result<client::AccountHistory>& page) {
    m_busy = false;
    m_trouble = page.ok() ? QString() : feed::errorText(page.error());
    if (!page.ok()) {
        m_again.start(again_ms);
        emit changed();
        return;
    }
    std::vector<view::Posting> older = page->postings;
    std::stable_sort(older.begin(), older.end(), sooner);
    m_old = both(m_old, older);
    for (const auto& payment : page->payments)
        if (payment) m_payments.emplace(payment->xid, payment);
    m_whole = page->complete;
    m_end = page->older_hlc == 0;
    if (!m_end)
        m_before = page->older_hlc;
    else if (!m_old.empty())
        m_before = m_whole ? 1 : std::min(m_before, m_old.front().hlc);
    join(view::View(m_then));
    emit changed();
    next();
}

QString Bookings::words() const {
    if (!m_trouble.isEmpty()) return tr("cannot load older postings: %1").arg(m_trouble);
    return m_busy ? tr("loading older postings") : QString();
}

}  // namespace indoubt::console::money
