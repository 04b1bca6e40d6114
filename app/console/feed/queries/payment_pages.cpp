// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/payment_pages.h"

#include <QRegularExpression>
#include <algorithm>
#include <functional>
#include <iterator>
#include <limits>
#include <memory>
#include <unordered_set>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/text/wording.h"
#include "view/filter/near_search.h"

namespace indoubt::console::feed {

namespace {

constexpr int page_rows_min = 100, page_rows_max = 1000;
constexpr int rows_read_ahead = 30;
constexpr int rows_resident = 1000;  // on either side of the visible ones
constexpr int early_rows_max = 100, early_pause_ms = 100;

}  // namespace

void PaymentPages::Lane::cancel() {
    stop.request_stop();
    poller.restart();
    due = false;
    bound = {};
    notice.clear();
}

PaymentPages::PaymentPages(const Context& context, QObject* parent, view::Scope scope)
    : QObject(parent), m_context(context), m_scope(scope), m_reading([this] { next(); }), m_counting([this] { next(); }) {
    connect(context.feed, &Feed::advanced, this, [this](const FeedDelta& delta) { onFeed(delta.restarted); });
    connect(context.feed, &Feed::timeChanged, this, [this] { onFeed(false); });
    connect(context.feed, &Feed::connectionChanged, this, &PaymentPages::refresh);
    connect(context.feed, &Feed::secondPassed, this, &PaymentPages::onSecond);
    for (const auto signal : {&Session::watchedChanged, &Session::personChanged, &Session::preferencesChanged})
        connect(context.session, signal, this, &PaymentPages::refresh);
    m_earlyPause.setSingleShot(true);
    m_earlyPause.setInterval(early_pause_ms);
    connect(&m_earlyPause, &QTimer::timeout, this, &PaymentPages::listEarly);
}

PaymentPages::~PaymentPages() {
    m_reading.stop.request_stop();
    m_counting.stop.request_stop();
}

void PaymentPages::ask(const QString& filter, view::PaymentOrder order, const QString& search) {
    static const QRegularExpression relativeTime(QStringLiteral("\\b(age|due|since|look)"), QRegularExpression::CaseInsensitiveOption);
    m_filter = filter;
    m_nearFilters = view::near_filters(search.toStdString(), m_context.feed->nowHlc(), clockOf(m_context.session->zone()));
    m_order = order;
    m_ages = filter.contains(relativeTime);
    m_parsed.reset();
    if (m_listsEarly && order == view::PaymentOrder{})
        if (auto parsed = view::Filter::parse(filter.toStdString(), m_scope)) m_parsed = std::move(*parsed);
    m_asked = true;
    restart();
}

void PaymentPages::clear() {
    m_asked = false;
    restart();
    if (!m_rows.empty()) setRows({}, true);
    emit changed();
}

void PaymentPages::restart() {
    m_reading.cancel();
    m_counting.cancel();
    m_waiting.reset();
    m_total.reset();
    m_totalShown.reset();
    m_answered = m_counted = m_more = m_fromService = false;
    m_near.clear();
    m_pending = 0;
    m_last -= std::exchange(m_first, 0);
    m_deepest = m_last;
    m_pastHlc = m_context.feed->pastHlc();
    if (!m_asked) return;
    next();
    emit changed();
}

void PaymentPages::show(int first, int last) {
    first = std::max(first, 0);
    last = std::clamp(last, first, std::numeric_limits<int>::max() / 2);
    if (first == m_first && last == m_last) return;
    m_first = first;
    m_last = last;
    m_deepest = std::max(m_deepest, last);
    if (m_answered && (first < m_freshFrom || std::min(last, size() - 1) >= m_freshTo || m_waiting)) m_reading.due = true;
    next();
}

void PaymentPages::refreshSlowly() {
    for (Lane* lane : {&m_reading, &m_counting}) lane->poller.setPauseLeast(800);
}

void PaymentPages::setCounting(bool counting) {
    m_counts = counting;
    next();
}

void PaymentPages::setActive(bool active) {
    m_active = active;
    listEarly();
    next();
}

void PaymentPages::setHeld(bool held) {
    if (std::exchange(m_held, held) == held || held) return;
    if (!m_waiting && m_pending == 0) return listEarly();
    m_pending = 0;
    if (m_reading.poller.busy()) {  // its row numbers are about to change
        m_reading.stop.request_stop();
        m_reading.poller.restart();
        m_reading.due = true;
    }
    if (auto waiting = std::exchange(m_waiting, std::nullopt)) take(std::move(*waiting), true);
    next();
    emit changed();
}

base::Xid PaymentPages::xidAt(int row) const { return row < 0 || row >= size() ? base::Xid{} : m_rows[static_cast<std::size_t>(row)].xid; }

view::TransactionPtr PaymentPages::at(int row) const {
    if (row < 0 || row >= size()) return nullptr;
    const Row& listed = m_rows[static_cast<std::size_t>(row)];
    if (!listed.payment) return nullptr;
    // A late event for a payment that has left the view creates a fragment there, which knows less than the row.
    const auto seen = m_context.feed->view().find(listed.xid);
    const bool fresher =
        seen && seen->whole_payment && seen->last_hlc >= listed.payment->last_hlc && (listed.payment->open() || !seen->open());
    const bool hasFacts = m_scope == view::Scope::payments && listed.payment->whole && !listed.payment->open();  // the view has none
    return fresher && !hasFacts ? seen : listed.payment;
}

int PaymentPages::rowOf(const base::Xid& xid) const {
    const auto place = m_places.find(xid);
    return place == m_places.end() ? -1 : place->second;
}

std::optional<std::uint64_t> PaymentPages::total() const {
    if (!m_total || m_rows.empty() || !m_rows.front().early) return m_total;
    return std::max<std::uint64_t>(*m_total, m_rows.size());
}

bool PaymentPages::settled() const { return m_answered && !counting() && firstUnread() < 0; }

QString PaymentPages::notice() const {
    if (stale() && !m_reading.poller.failed()) return tr("The list is out of date. %1").arg(tr("The cluster is slow to answer."));
    const bool ofCount = !m_reading.poller.failed() && (m_counting.poller.failed() || m_reading.notice.isEmpty());
    return ofCount ? m_counting.notice : m_reading.notice;
}

// Rows that came from the service stay when it is unreachable. For a new query, the view is the only source left.
PaymentSource PaymentPages::source() const {
    return {m_context, near() ? m_near : m_filter, m_order, m_context.feed->outOfTouch() && !m_fromService, m_scope};
}

void PaymentPages::onFeed(bool restarted) {
    if (restarted || m_pastHlc != m_context.feed->pastHlc()) return restart();
    m_lateRefreshes = 2;  // a change to an old payment reaches the feed before it reaches the read model
    m_earlyDue = true;
    listEarly();
    refresh();
}

void PaymentPages::onSecond() {
    if (!m_asked || m_context.feed->isPast()) return;
    const bool plain = m_filter.isEmpty() && m_order == view::PaymentOrder{};
    const bool ages = m_ages || (!plain && !m_context.feed->view().open_transactions().empty());
    if (ages || m_lateRefreshes > 0 || !notice().isEmpty()) refresh();
    m_lateRefreshes = std::max(0, m_lateRefreshes - 1);
    if (stale()) emit changed();
}

void PaymentPages::refresh() {
    m_reading.due = true;
    next();
}

void PaymentPages::next() {
    if (!m_asked) return;
    Poller& reading = m_reading.poller;
    const bool refreshes = m_reading.due && m_active && m_answered, pausing = reading.pausing();
    if (reading.busy() || (pausing && reading.failed())) {
        if (refreshes || !reading.busy()) reading.request();
    } else if (refreshes && !pausing) {
        read(std::min(m_first, size()), true);
    } else if (const int row = firstUnread(); row >= 0) {  // Rows that the user has scrolled to are read without a pause.
        read(row, false);
    } else if (refreshes) {
        reading.request();
    }
    if (!m_counts || !m_counting.due || (!m_active && m_counted)) return;
    if (m_counting.poller.busy() || m_counting.poller.pausing())
        m_counting.poller.request();
    else
        count();
}

// The first row that is visible, or soon will be, and has no payment. -1: there is none.
int PaymentPages::firstUnread() const {
    if (!m_answered) return 0;
    const int end = m_last + rows_read_ahead + 1;
    for (int row = m_first; row < std::min(end, size()); ++row)
        if (!m_rows[static_cast<std::size_t>(row)].payment) return row;
    return m_more && end > size() ? size() : -1;
}

base::Result<PaymentPages::Range> PaymentPages::readRange(const PaymentSource& source, client::OperatorClient* client, std::string from,
                                                          int wanted, const std::stop_token& stop) {
    const auto limit = static_cast<std::size_t>(wanted > page_rows_max ? page_rows_max : page_rows_min);
    Range range;
    std::unordered_set<base::Xid, base::IdHash> seen;  // a payment whose sort key changes can be on two pages
    do {
        const auto page = source.page(client, from, limit, stop);
        if (!page) return page.error();
        for (const auto& payment : page->transactions)
            if (payment && seen.insert(payment->xid).second) range.rows.push_back({payment->xid, payment, {}});
        range.bound = view::earlier_of(range.bound, page->complete_until);
        from = page->next;
        if (!range.rows.empty()) range.rows.back().next = from;
    } while (!from.empty() && std::ssize(range.rows) < wanted && !stop.stop_requested());
    return range;
}

// Reads from the last cursor at or before `row` to beyond the visible rows.
void PaymentPages::read(int row, bool refreshing) {
    int start = row;
    while (start > 0 && m_rows[static_cast<std::size_t>(start - 1)].next.empty()) --start;
    const std::string from = start > 0 ? m_rows[static_cast<std::size_t>(start - 1)].next : std::string();
    const int wanted = m_last + rows_read_ahead + 1 - start;
    if (refreshing || !m_answered) m_reading.due = false;
    const auto stop = (m_reading.stop = {}).get_token();
    const PaymentSource asked = source();
    m_readingFrom = start;
    const std::int64_t askedHlc = m_context.feed->view().last_hlc();
    const auto done = [this, asked, start, refreshing, askedHlc](const base::Result<Range>& answer) {
        if (answer) {
            m_fromService = !asked.local();
            Range range = *answer;
            range.start = start;
            range.askedHlc = askedHlc;
            if (start == 0 && std::exchange(m_near, range.near) != range.near) {
                m_counting.cancel();
                m_total.reset();
                m_answered = m_counted = false;
            }
            succeed(m_reading, asked, range.bound);
            take(std::move(range), refreshing && m_answered);
        } else {
            fail(m_reading, answer.error());
            if (!m_answered) setRows({}, true);  // they belong to another query
        }
        next();
        emit changed();
    };
    const auto work = [=, filter = m_filter.toStdString(), nearFilters = m_nearFilters](client::OperatorClient* client) {
        auto range = readRange(start == 0 ? asked.withFilter(filter) : asked, client, from, wanted, stop);
        for (const std::string& wider : nearFilters) {
            if (start > 0 || !range || !range->rows.empty()) break;
            auto others = readRange(asked.withFilter(wider), client, from, wanted, stop);
            if (others && !others->rows.empty()) others->near = feed::exact(wider);
            range = std::move(others);
        }
        return range;
    };
    asked.run(*m_context.executor, this, work, m_reading.poller.call(done));
}

void PaymentPages::count() {
    m_counting.due = false;
    const auto stop = (m_counting.stop = {}).get_token();
    const PaymentSource asked = source();
    const auto done = [this, asked](const base::Result<client::TransactionList>& answer) {
        if (answer) {
            m_total = answer->matched;
            m_counted = true;
            if (!m_totalShown || !m_waiting) m_totalShown = m_total;
            succeed(m_counting, asked, answer->complete_until);
        } else {
            fail(m_counting, answer.error());
        }
        next();
        emit changed();
    };
    const auto work = [=](client::OperatorClient* client) { return asked.page(client, {}, 0, stop); };
    asked.run(*m_context.executor, this, work, m_counting.poller.call(done));
}

void PaymentPages::succeed(Lane& lane, const PaymentSource& asked, const view::CompleteUntil& bound) {
    lane.bound = bound;
    lane.notice = asked.incompleteText(bound);
}

void PaymentPages::fail(Lane& lane, const base::Error& error) {
    lane.due = true;
    const QString why = m_context.feed->outOfTouch() ? tr("The cluster is not responding.") : errorText(error);
    lane.notice = m_answered ? tr("The list is out of date. %1").arg(why) : why;
}

void PaymentPages::take(Range range, bool refreshing) {
    const bool toEnd = range.rows.empty() || range.rows.back().next.empty();
    const int count = static_cast<int>(range.rows.size());
    if (range.start == 0 && toEnd) {
        m_counting.cancel();
        m_total = range.rows.size();
        m_counted = true;
    } else if (refreshing || !m_answered) {
        m_counting.due = true;
    }
    if (refreshing || !m_answered || range.start != m_freshTo) m_freshFrom = range.start;
    m_freshTo = toEnd ? std::numeric_limits<int>::max() : range.start + count;

    const int unknown = static_cast<int>(std::ranges::count_if(range.rows, [this](const Row& row) { return !m_places.contains(row.xid); }));
    // So many payments are new that the answer ends above the rows that the operator has scrolled to.
    const bool overrun = unknown == count && !toEnd;
    if (!refreshing || !(m_held || (overrun && m_first > 0))) return replace(std::move(range));

    // Rows that follow the last known one were not new: they had not been read.
    auto end = range.rows.end();
    if (m_more && unknown < count)
        while (!m_places.contains(std::prev(end)->xid)) --end;
    m_pending = unknown - static_cast<int>(range.rows.end() - end);
    if (overrun && m_total && m_totalShown && *m_total > *m_totalShown)
        m_pending = std::max(m_pending, static_cast<int>(*m_total - *m_totalShown));
    for (const Row& row : range.rows)
        if (const int place = rowOf(row.xid); place >= 0) m_rows[static_cast<std::size_t>(place)].payment = row.payment;
    m_waiting = std::move(range);
}

// The rows above the range stay. So do those below it, if the range ends in a row that was listed before; they are read again when they
// become visible.
void PaymentPages::replace(Range range) {
    if (m_waiting && m_held) m_reading.due = true;
    if (!m_held || range.start < size()) m_pending = 0;
    m_waiting.reset();
    m_totalShown = m_total;
    const bool first = !std::exchange(m_answered, true);
    const bool toEnd = range.rows.empty() || range.rows.back().next.empty();
    int joint = first || toEnd ? -1 : rowOf(range.rows.back().xid);
    if (joint >= 0 && m_rows[static_cast<std::size_t>(joint)].early) joint = -1;  // rows may be missing below it
    std::unordered_set<base::Xid, base::IdHash> fresh;
    for (const Row& row : range.rows) fresh.insert(row.xid);

    std::vector<Row> rows;
    if (range.start == 0) {
        m_confirmedHlc = range.askedHlc;
        const std::int64_t newest = range.rows.empty() ? 0 : range.rows.front().payment->begun_hlc;
        for (const Row& row : m_rows) {  // An early row stays only if this answer is too old to know it.
            if (!row.early || !fresh.insert(row.xid).second || first || !row.payment) continue;
            if (row.payment->begun_hlc > std::max(m_confirmedHlc, newest)) rows.push_back(row);
        }
    }
    const auto keep = [&](int row) {
        if (Row& old = m_rows[static_cast<std::size_t>(row)]; !fresh.contains(old.xid)) rows.push_back(std::move(old));
    };
    for (int row = 0; row < std::min(range.start, size()); ++row) keep(row);
    std::ranges::move(range.rows, std::back_inserter(rows));
    const bool hadMore = std::exchange(m_more, !toEnd);
    if (joint >= range.start) {
        // New payments push rows down for ever, so the list ends at the first cursor below the deepest row that was visible.
        const auto enough = m_deepest + rows_read_ahead + std::max<std::ptrdiff_t>(0, std::ssize(rows) - joint - 1);
        int row = joint + 1;
        for (; row < size() && (std::ssize(rows) <= enough || rows.back().next.empty()); ++row) keep(row);
        if (row == size() && row > joint + 1) m_more = hadMore;
    }
    if (range.start == 0) addEarly(rows);
    setRows(std::move(rows), first);
}

void PaymentPages::listEarly() {
    // A call for rows further down names them by their numbers, which must not change.
    if (!m_earlyDue || !m_parsed || m_earlyPause.isActive() || (m_reading.poller.busy() && m_readingFrom > 0) || m_held || !m_active)
        return;
    m_earlyDue = false;
    std::vector<Row> rows = m_rows;
    if (!addEarly(rows)) return;
    setRows(std::move(rows), false);
    emit changed();
}

// Puts the newest payments of the feed that the service had not been asked about above `rows`. False: there are none.
bool PaymentPages::addEarly(std::vector<Row>& rows) const {
    const Feed& feed = *m_context.feed;
    if (!m_parsed || !m_answered || !m_fromService || near() || m_first > 0 || feed.isPast() || feed.reading()) return false;
    const view::View& view = feed.view();
    const std::string actor = m_context.session->actor();
    const auto watched = m_context.session->watched();
    const view::FilterContext context{&view, feed.nowHlc(), clockOf(m_context.session->zone()), actor, watched.get()};
    const auto keyOf = [](const Row& row) { return std::pair(row.payment ? row.payment->begun_hlc : 0, row.xid); };
    const auto confirmed = std::ranges::find(rows, false, &Row::early);
    std::vector<Row> early(rows.begin(), confirmed);
    bool added = false;
    for (std::size_t i = view.size() - std::min<std::size_t>(view.size(), early_rows_max); i < view.size(); ++i) {
        const view::Transaction& payment = view.at(i);
        if (payment.begun_hlc <= m_confirmedHlc || !payment.whole_payment || std::ranges::count(rows, payment.xid, &Row::xid) > 0) continue;
        Row row{payment.xid, view.find(payment.xid), {}, true};
        if ((confirmed != rows.end() && keyOf(row) < keyOf(*confirmed)) || !m_parsed->matches(payment, context)) continue;
        early.push_back(std::move(row));
        added = true;
    }
    if (!added) return false;
    std::ranges::sort(early, std::greater(), keyOf);
    early.resize(std::min<std::size_t>(early.size(), early_rows_max));
    rows.insert(rows.erase(rows.begin(), confirmed), early.begin(), early.end());
    return true;
}

void PaymentPages::setRows(std::vector<Row> rows, bool first) {
    m_rows = std::move(rows);
    m_places.clear();
    for (int row = 0; row < size(); ++row) {
        Row& listed = m_rows[static_cast<std::size_t>(row)];
        m_places.emplace(listed.xid, row);
        if (row < m_first - rows_resident || row > m_last + rows_resident) listed.payment.reset();
    }
    if (m_parsed) m_earlyPause.start();
    emit rowsChanged(first);
}

}  // namespace indoubt::console::feed
