// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/older_payments.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <limits>

#include "feed/queries/ask_again.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/filter/filter.h"
#include "view/fold/written_time.h"

namespace indoubt::console::feed {

namespace {

constexpr std::size_t page_least = 40, page_most = 200, page_of_all = 1000;
constexpr std::uint32_t first_ms = 60, later_ms = 400;  // a page takes no longer, found or not: the list tells how far it has looked
constexpr int again_ms = 3000;                          // after trouble, and while logs are being indexed
constexpr qint64 short_ms = 100, rest_most_ms = 1000;

std::int64_t utcNow() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

}  // namespace

client::PageRequest olderThanShown(const Context& context, const QString& filter) {
    client::PageRequest request;
    request.filter = view::filter_naming(view::filter_in_utc(filter.toStdString(), clockOf(context.session->zone()), utcNow()),
                                         context.session->actor());
    // A view of the past needs none of the payments that began later, and there may be millions of them.
    if (const std::int64_t last = context.feed->view().last_hlc(); context.feed->isPast() && last != 0) {
        const std::string begun = "at:" + view::utc_text(0) + ".." + view::utc_text(last + 1);
        request.filter = filter.trimmed().isEmpty() ? begun : "(" + request.filter + ") and " + begun;
    }
    return request;
}

OlderPayments::OlderPayments(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &OlderPayments::next);
    new AskAgain(
        context.feed, [this] { return !m_missing.isEmpty() && !m_busy; }, [this] { askAll(); }, this);
    connect(context.feed, &Feed::connectionChanged, this, [this](const QString& trouble) {
        if (!trouble.isEmpty() || m_trouble.isEmpty()) return;
        m_again.stop();
        next();
    });
}

OlderPayments::~OlderPayments() { m_stop.request_stop(); }

void OlderPayments::forget() {
    m_stop.request_stop();
    m_again.stop();
    ++m_question;
    m_wanted = m_gone = 0;
    m_asked = m_busy = m_whole = m_gap = false;
    m_lookedBackHlc = m_indexedHlc = 0;
    m_missing.clear();
    m_trouble.clear();
    m_known.clear();
    m_fits = {};
    if (m_found.empty()) return;
    m_found.clear();
    emit cleared();
}

void OlderPayments::ask(const QString& filter, std::function<bool(const view::Transaction&)> fits) {
    forget();
    m_asked = true;
    m_fits = std::move(fits);
    m_request = olderThanShown(m_context, filter);
    m_askedHlc = m_context.feed->view().last_hlc();
}

void OlderPayments::openGap(std::int64_t fromHlc) {
    m_gapHlc = m_gap ? std::min(m_gapHlc, fromHlc) : fromHlc;
    m_gap = !m_found.empty();
    m_passed = 0;
}

void OlderPayments::askAgain(const QString& filter, std::int64_t missingHlc) {
    m_stop.request_stop();
    m_again.stop();
    ++m_question;
    m_busy = m_whole = false;
    openGap(missingHlc);
    m_trouble.clear();
    m_request = olderThanShown(m_context, filter);
    m_askedHlc = m_context.feed->view().last_hlc();
    next();
}

// Of those that a log could not tell of any may be missing: from the top again, and what is known is passed over.
void OlderPayments::askAll() {
    m_again.stop();
    m_request.from.clear();
    m_whole = false;
    openGap(0);
    next();
}

void OlderPayments::want(std::size_t payments) {
    if (!all()) m_wanted = std::min(std::max(m_wanted, payments), m_most);
    next();
}

void OlderPayments::wantAll() {
    m_wanted = static_cast<std::size_t>(-1);
    next();
}

void OlderPayments::letGo(const std::unordered_set<base::Xid, base::IdHash>& payments) {
    if (payments.empty()) return;
    const std::size_t before = m_found.size();
    std::erase_if(m_found, [&](const view::TransactionPtr& t) { return payments.contains(t->xid); });
    for (const auto& xid : payments) m_known.erase(xid);
    m_gone += before - m_found.size();
    next();
}

void OlderPayments::add(view::TransactionPtr left) {
    if (!left || !m_known.emplace(left->xid, left).second) return;
    m_found.push_front(std::move(left));
}

void OlderPayments::keepNewest() {
    if (all()) return;
    for (; m_found.size() > m_most; m_whole = false) {
        m_known.erase(m_found.back()->xid);
        m_found.pop_back();
    }
}

view::TransactionPtr OlderPayments::find(const base::Xid& xid) const {
    const auto known = m_known.find(xid);
    return known == m_known.end() ? nullptr : known->second;
}

void OlderPayments::next() {
    if (!m_asked || m_busy || m_whole || m_again.isActive() || enough() || !m_context.executor->hasClient()) return;
    m_busy = true;
    m_since.start();
    m_stop = {};
    // The first pages repeat what the view holds. Until something else comes, each is twice as long as the one before.
    const bool skipping = !m_request.from.empty() && m_found.empty();
    m_request.limit = all()      ? page_of_all
                      : skipping ? std::min(2 * m_request.limit, page_of_all)
                      : m_gap    ? page_most
                                 : std::clamp(m_wanted - std::min(m_wanted, m_found.size()), page_least, page_most);
    if (m_request.from.empty()) m_gone = 0;  // those are found again
    m_request.within_ms = m_request.from.empty() ? first_ms : later_ms;
    m_context.executor->run(
        this, {}, [request = m_request, stop = m_stop.get_token()](client::OperatorClient& client) { return client.page(request, stop); },
        [this, question = m_question](const base::Result<client::TransactionList>& page) {
            if (question == m_question) take(page);
        });
    emit changed();
}

void OlderPayments::take(const base::Result<client::TransactionList>& page) {
    m_trouble = page.ok() ? QString() : errorText(page.error());
    if (!page.ok()) {
        m_busy = false;
        m_again.start(again_ms);
        emit changed();
        return;
    }
    std::vector<view::TransactionPtr> fresh;
    const auto& view = m_context.feed->view();
    for (const auto& t : page->transactions) {
        if (!t || (m_askedHlc != 0 && t->begun_hlc > m_askedHlc)) continue;  // that one is on its way here
        if (view.index_of(t->xid) != view::View::npos || (m_fits && !m_fits(*t))) continue;
        ++m_passed;
        if (!m_known.emplace(t->xid, t).second) {
            m_gap = m_gap && t->begun_hlc >= m_gapHlc;
            continue;
        }
        fresh.push_back(t);
    }
    if (page->looked_back_hlc != 0) m_lookedBackHlc = page->looked_back_hlc;
    if (m_request.from.empty()) {
        m_indexedHlc = 0;
        m_missing.clear();
    }
    if (page->indexed_hlc != 0) m_indexedHlc = page->indexed_hlc;
    if (!page->missing.empty()) m_missing = localized(page->missing);
    m_request.from = page->next;
    const bool end = page->next.empty();
    m_whole = end && m_indexedHlc == 0;
    m_gap = m_gap && !end;
    const quint64 question = m_question;
    place(fresh);
    if (question != m_question) return;  // whoever saw them has asked something else
    m_busy = false;
    if (m_indexedHlc != 0 && !gapInSight() && (end || m_found.size() >= m_wanted)) {
        // What is being indexed is found a moment later: from the top again, and what is known is passed over.
        m_request.from.clear();
        openGap(std::numeric_limits<std::int64_t>::max());
        m_again.start(again_ms);
    } else if (const qint64 took = m_since.elapsed(); !end && took > short_ms && !enough()) {
        // A long look leaves the service a third of the time for everybody else.
        m_again.start(static_cast<int>(std::min(took / 2, rest_most_ms)));
    }
    emit changed();
    if (!end) next();
}

// Nearly always at the end.
void OlderPayments::place(const std::vector<view::TransactionPtr>& fresh) {
    const auto newer = [](const view::TransactionPtr& a, const view::TransactionPtr& b) { return a->begun_hlc > b->begun_hlc; };
    for (auto next = fresh.begin(); next != fresh.end() && m_asked;) {
        auto at = m_found.end();
        while (at != m_found.begin() && newer(*next, *std::prev(at))) --at;
        const auto until = std::find_if(next + 1, fresh.end(), [&](const auto& one) { return at != m_found.end() && newer(*at, one); });
        emit growing(static_cast<int>(at - m_found.begin()), static_cast<int>(until - next));
        m_found.insert(at, next, until);
        next = until;
        emit grown();
    }
}

QString OlderPayments::words() const {
    if (!m_asked) return {};
    QStringList words;
    const auto time = [&](std::int64_t hlc) { return timeText(hlc, m_context.session->zone(), Precision::Minutes); };
    if (!m_trouble.isEmpty())
        words << tr("the logs could not be searched: %1").arg(m_trouble);
    else if (!all() && m_found.size() >= m_most)
        words << tr("the newest %1 older ones are listed").arg(countText(m_found.size()));
    else if (searching() && m_lookedBackHlc)
        words << tr("looked back to %1; still searching").arg(time(m_lookedBackHlc));
    else if (searching())
        words << tr("still searching older ones");
    if (m_gone > 0) words << tr("of older ones the first %1 in this order are listed").arg(countText(m_most));
    if (m_indexedHlc) words << tr("what began after %1 is still being indexed").arg(time(m_indexedHlc));
    if (!m_missing.isEmpty()) words << m_missing;
    return words.join(QStringLiteral("; "));
}

}  // namespace indoubt::console::feed
