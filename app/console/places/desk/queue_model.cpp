// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/queue_model.h"

#include <algorithm>
#include <limits>
#include <unordered_set>

#include "places/desk/request_box.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/wording.h"
#include "view/fold/text_match.h"
#include "view/fold/why.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::desk {

using widgets::Tone;

namespace {
constexpr std::size_t listed_first = 1000, listed_most = 20'000;  // of payments that match: the list grows as somebody scrolls
constexpr std::size_t older_wanted = 50, scroll_ahead = 200;
constexpr qint64 again_least_ms = 1000, again_most_ms = 10'000;

// Nothing happens to it any more, whether it is still in memory or not.
bool overForGood(const view::Transaction& t) { return !t.open() && !t.forced_open(); }

}  // namespace

// What is found may be over long since, and nothing of it on hold: it is known by its amount.
widgets::Amount QueueModel::amountOf(const view::Transaction& t) const {
    if (m_predicate && t.payment) return feed::amountOf(t.payment->amount);
    return feed::amountOf({t.held_minor(), t.payment ? t.payment->amount.currency : base::Currency{}});
}

QVariant QueueModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const QVariant head = ColumnsModel::headerData(section, orientation, role);
    if (!head.isValid() || role != Qt::DisplayRole) return head;
    return (m_predicate && section == OnHold ? tr("amount") : head.toString()) + widgets::sortArrow(m_sort, section);
}

// Any thread. `found`: of what somebody looks for the amount counts, and not what is on hold.
static widgets::SortKey sortKeyOf(const view::Transaction& t, int column, bool found) {
    const std::int64_t due = t.next_due_ns();
    switch (column) {
        case QueueModel::Due: return {{}, due, due == 0};
        case QueueModel::State: return {{}, static_cast<std::int64_t>(t.state), false};
        case QueueModel::OnHold: {
            const auto currency = t.payment ? t.payment->amount.currency : base::Currency{};
            return {currency.code(), found && t.payment ? t.payment->amount.minor : t.held_minor(), false};
        }
        default: return {t.payment ? view::lower(events::best_reference(*t.payment)) : std::string(), 0, !t.payment};
    }
}

QueueModel::QueueModel(const feed::Context& context, QObject* parent)
    : ColumnsModel(parent), m_context(context), m_older(new feed::OlderPayments(context, this)),
      m_olderOrder(new OlderOrder(context, m_older, [](const view::Transaction& t, int column) { return sortKeyOf(t, column, true); }, this)) {
    m_columns = describe();
    connect(m_older, &feed::OlderPayments::changed, this, &QueueModel::refresh);
    connect(m_olderOrder, &OlderOrder::changed, this, &QueueModel::refresh);
    connect(context.feed, &feed::Feed::timeChanged, this, [this] {
        m_scanned = {};  // who is missing at another moment has not left
        if (m_predicate) scan();
    });
}

void QueueModel::setQueue(Queue queue) {
    m_queue = queue;
    m_cause.clear();
    setFilter({});
}

void QueueModel::setCause(const QString& key) {
    m_cause = key;
    setFilter({});
}

void QueueModel::setWhose(Whose whose) {
    m_whose = whose;
    begin();
}

void QueueModel::setSort(const widgets::ChosenSort& sort) {
    m_sort = sort;
    if (m_olderOrder->setSort(sort)) m_older->ask(m_text);
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    if (m_predicate) scan();
    begin();
}

void QueueModel::setFilter(Predicate predicate, const QString& text) {
    m_predicate = std::move(predicate);
    m_text = text;
    emit headerDataChanged(Qt::Horizontal, OnHold, OnHold);
    m_scan.request_stop();
    m_scanning = m_looked = false;
    m_shownTo = 0;
    m_matching.clear();
    m_scanned = {};
    m_older->forget();
    if (m_predicate) scan();
    if (m_predicate && !text.isEmpty()) m_older->ask(text);
    begin();
}

// All payments, while the list shows what is open and what is new. In the order of a column it needs them all to know the first.
void QueueModel::scan() {
    struct Found {
        std::vector<base::Xid> matching;
        std::vector<view::TransactionPtr> left;  // the view, since the last look: newest first
        bool unseen = false;                     // others left it, and only the logs know how they ended: they are asked anew
        std::int64_t unseenHlc = 0;              // none of those had begun before
    };
    m_scan.request_stop();
    m_scanning = m_shown;
    if (!m_shown) return;
    QElapsedTimer took;
    took.start();
    auto look = [view = m_context.feed->view(), predicate = m_predicate, now = m_context.feed->nowHlc(), sort = m_sort, before = m_scanned,
                 matched = m_matching](const std::stop_token& stop, const auto& tell) {
        constexpr std::size_t asked_between = 256;
        Found found;
        widgets::Sorting<base::Xid> sorting;
        for (std::size_t i = view.size(); i > 0; --i) {
            if (i % asked_between == 0 && stop.stop_requested()) return;
            const auto& t = view.at(i - 1);
            if (!predicate(view, t, now)) continue;
            if (sort) sorting.emplace_back(sortKeyOf(t, sort->column, true), t.xid);
            else found.matching.push_back(t.xid);
        }
        if (sort) widgets::putInOrder(sorting, sort->down);
        for (const auto& [key, xid] : sorting) found.matching.push_back(xid);
        if (before.size() > 0) {
            const auto gone = [&view](const base::Xid& xid) { return view.index_of(xid) == view::View::npos; };
            found.unseen = gone(before.at(before.size() - 1).xid);  // others may have come and left since
            found.unseenHlc = before.at(before.size() - 1).begun_hlc;
            const auto missing = [&found](const view::TransactionPtr& t) {
                if (t) found.unseenHlc = std::min(found.unseenHlc, t->begun_hlc);
            };
            for (const auto& xid : before.open_transactions())
                if (gone(xid)) missing(before.find(xid));  // it may match since it ended
            for (const auto& xid : matched) {
                if (!gone(xid)) continue;
                auto t = before.find(xid);
                if (t && overForGood(*t) && found.left.size() < listed_most) {
                    found.left.push_back(std::move(t));
                } else {
                    found.unseen = true;
                    missing(t);
                }
            }
        }
        std::sort(found.left.begin(), found.left.end(), [](const auto& a, const auto& b) { return a->begun_hlc > b->begun_hlc; });
        tell(std::move(found));
    };
    m_scan = m_context.executor->scan<Found>(this, std::move(look), [this, scanned = m_context.feed->view(), took](const Found& found) {
        const bool same = m_looked && !found.unseen && found.left.empty() && found.matching == m_matching;
        m_matching = found.matching;
        m_scanned = scanned;
        m_scannedSince.start();
        m_restMs = std::clamp(took.elapsed() * 10, again_least_ms, again_most_ms);
        m_scanning = false;
        if (same) return askOlder();
        m_olderOrder->add(found.left);
        if (found.unseen && m_older->asked()) m_older->askAgain(m_text, found.unseenHlc);  // what is found keeps its rows meanwhile
        // The first answer to a question is the list, also where a hand is on it already.
        if (!std::exchange(m_looked, true) || found.unseen) begin();
        else refresh();
        askOlder();
    });
}

// Any event may change what matches, and so may time alone.
void QueueModel::scanAgain() {
    if (!m_predicate || !m_shown || m_scanning || !m_looked || m_scannedSince.elapsed() < m_restMs) return;
    const bool changed = m_context.feed->view().folded() != m_scanned.folded();
    if (changed || (!m_context.feed->isPast() && m_scannedSince.elapsed() >= again_most_ms)) scan();
}

void QueueModel::setShown(bool shown) {
    if (shown == std::exchange(m_shown, shown)) return;
    m_scan.request_stop();
    m_scanning = false;
    m_scanned = {};
    const auto& view = m_context.feed->view();
    if (!shown) m_hiddenHlc = view.size() > 0 ? view.at(0).begun_hlc : 0;
    if (!shown || !m_predicate) return;
    if (m_older->asked()) m_older->askAgain(m_text, m_hiddenHlc);  // for what has left meanwhile
    scan();
}

// A list that ends before what somebody sees goes on with what only the logs know. For the first of a column it needs all of them.
void QueueModel::askOlder() {
    if (!m_looked || !m_older->asked()) return;
    if (m_sort) return m_older->wantAll();
    const std::size_t wanted = std::max(older_wanted, static_cast<std::size_t>(m_shownTo) + older_wanted);
    if (wanted > m_matching.size()) m_older->want(wanted - m_matching.size());
}

void QueueModel::showTo(int row) {
    if (!m_predicate || row <= m_shownTo) return;
    const std::size_t before = listedMost();
    m_shownTo = row;
    if (listedMost() > before && std::max(m_matching.size(), m_olderOrder->size()) > before) refresh();
    askOlder();
}

void QueueModel::findAll() {
    if (m_older->asked()) m_older->want(listed_most);
}

bool QueueModel::foundAll() const { return settled() || (!m_sort && m_older->found().size() >= listed_most); }

std::size_t QueueModel::listedMost() const {
    const std::size_t steps = (static_cast<std::size_t>(m_shownTo) + scroll_ahead) / listed_first + 1;
    return std::min(steps * listed_first, listed_most);
}

std::size_t QueueModel::matching() const {
    return m_predicate ? std::max(static_cast<std::size_t>(belonging()), m_matching.size() + m_older->found().size()) : static_cast<std::size_t>(belonging());
}

std::vector<base::Xid> QueueModel::everything() const {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    std::vector<base::Xid> all;
    if (!m_predicate) {  // a row that is kept, or under the hand, may belong here no longer
        for (const auto& xid : m_rows)
            if (const auto t = find(xid); t && stands(*t, now)) all.push_back(xid);
        return all;
    }
    std::unordered_set<base::Xid, base::IdHash> seen;
    // Somebody may have settled it since it was listed. What has left the view is over, and matches as it did.
    const auto add = [&](const base::Xid& xid) {
        if (!seen.insert(xid).second) return;
        const auto t = view.find(xid);
        if (t ? m_predicate(view, *t, now) : find(xid) != nullptr) all.push_back(xid);
    };
    for (const auto& xid : m_rows) add(xid);
    for (const auto& xid : m_matching) add(xid);
    for (const auto& t : m_older->found()) add(t->xid);
    return all;
}

bool QueueModel::settled() const {
    return !m_predicate || (m_looked && (!m_older->asked() || !m_context.executor->hasClient() || (m_older->whole() && m_olderOrder->whole())));
}

view::TransactionPtr QueueModel::find(const base::Xid& xid) const {
    if (auto here = m_context.feed->view().find(xid)) return here;
    if (auto left = m_older->find(xid)) return left;
    auto then = m_predicate ? m_scanned.find(xid) : nullptr;
    return then && overForGood(*then) ? then : nullptr;
}

void QueueModel::keep(const base::Xid& xid) {
    const bool left = m_extra > 0 && xid != m_kept;
    m_kept = xid;
    if (left) QMetaObject::invokeMethod(this, &QueueModel::refresh, Qt::QueuedConnection);  // not while a click on another row is under way
}

void QueueModel::begin() {
    const bool held = std::exchange(m_held, false);
    const base::Xid kept = std::exchange(m_kept, {});
    refresh();
    m_kept = kept;
    m_held = held;
}

void QueueModel::setHeld(bool held) {
    m_held = held;
    if (!held) refresh();
}

bool QueueModel::belongs(Queue queue, const view::Transaction& t, std::int64_t now) const {
    switch (queue) {
        case Queue::Stuck: return t.stuck(now);
        case Queue::Undelivered: return view::undelivered(t, now);  // what was forced is no decision; one on disk counts while its coordinator is down
        case Queue::Waiting: return t.open() && t.waiting();
        case Queue::Heuristic: return t.forced_open() && !t.damage_open();  // as Watch counts them: each once
        case Queue::Damage: return t.damage_open();
        case Queue::Watched: return m_context.session->watches(t.xid);
        case Queue::ToApprove: return t.to_approve() && !askedMyself(*m_context.session, *t.request) && m_context.session->whyNot(&view::Person::approve).isEmpty();
        case Queue::PastDue: return view::past_due(t, now);
        case Queue::Reminders: return t.look_again_ns != 0 && t.look_again_ns <= now;  // open or over, until somebody has looked
    }
    return false;
}

bool QueueModel::isMeant(const view::Transaction& t, std::int64_t now) const { return ofCause() ? m_waitForIt.contains(t.xid) : belongs(m_queue, t, now); }

bool QueueModel::stands(const view::Transaction& t, std::int64_t now) const {
    if (m_extra > 0 && t.xid == m_kept) return false;
    return m_whose == Whose::Mine ? t.claimed_by == m_context.session->actor() && standsInMine(t) : isMeant(t, now);
}

std::vector<base::Xid> QueueModel::collect() {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    std::fill(std::begin(m_counts), std::end(m_counts), 0);
    std::fill(std::begin(m_whoseCounts), std::end(m_whoseCounts), 0);
    const std::string actor = m_context.session->actor();
    m_waitForIt.clear();
    if (ofCause()) for (const auto& xid : feed::paymentsOf(m_context, m_cause)) m_waitForIt.insert(xid);
    struct Key {
        bool over;
        std::int64_t due, begun;
        base::Xid xid;
    };
    std::vector<Key> keys;
    const auto add = [&](const view::Transaction& t) {
        constexpr std::int64_t none = std::numeric_limits<std::int64_t>::max();
        const std::int64_t due = t.next_due_ns() ? t.next_due_ns() : none;
        // What was looked for and is over stands newest first, behind what still waits.
        if (m_predicate && !t.open()) keys.push_back({true, none, -t.begun_hlc, t.xid});
        else keys.push_back({false, due, t.begun_hlc, t.xid});
    };
    bool there = false;
    std::unordered_set<base::Xid, base::IdHash> seen;
    auto look = [&](const view::Transaction& t) {
        if (!seen.insert(t.xid).second) return;
        for (int q = 0; q < queue_count; ++q) m_counts[q] += belongs(Queue(q), t, now) ? 1 : 0;
        const bool meant = m_predicate ? m_predicate(view, t, now) : isMeant(t, now);
        const bool mine = t.claimed_by == actor && standsInMine(t), free = t.claimed_by.empty();
        if (meant) ++m_whoseCounts[static_cast<int>(Whose::All)];
        if (meant && free) ++m_whoseCounts[static_cast<int>(Whose::Unclaimed)];
        if (mine) ++m_whoseCounts[static_cast<int>(Whose::Mine)];
        const bool listed = m_predicate || m_whose == Whose::All ? meant : m_whose == Whose::Mine ? mine : meant && free;
        if (!listed) return;
        there = there || t.xid == m_kept;
        add(t);
    };
    for (const auto& xid : view.open_transactions())
        if (const auto t = view.find(xid)) look(*t);
    for (const auto& xid : m_waitForIt)
        if (const auto t = view.find(xid)) look(*t);
    // What is settled by the protocol can still need a person: forced outcomes, damage, what somebody watches.
    for (const auto& cause : view.causes(now))
        if (cause.kind == view::Cause::Kind::damage || cause.kind == view::Cause::Kind::heuristic)
            for (const auto& xid : cause.payments)
                if (const auto t = view.find(xid)) look(*t);
    for (const auto& xid : view.reminder_due())
        if (const auto t = view.find(xid)) look(*t);
    for (const auto& xid : *m_context.session->watched())
        if (const auto t = view.find(xid)) look(*t);
    if (m_predicate) {
        constexpr std::size_t at_once = 500;  // under a millisecond
        for (std::size_t i = view.size(); i > 0 && view.size() - i < at_once; --i) look(view.at(i - 1));
        const auto left = [&](const view::Transaction& t) {
            if (!seen.insert(t.xid).second) return;
            there = there || t.xid == m_kept;
            add(t);
        };
        for (std::size_t i = 0; i < std::min(m_matching.size(), listedMost()); ++i)
            if (const auto t = view.find(m_matching[i])) look(*t);
            else if (const auto gone = find(m_matching[i])) left(*gone);
        if (!m_sort)
            for (const auto& t : m_older->found()) left(*t);
        for (const auto& xid : m_olderOrder->first(listedMost()))
            if (const auto t = m_older->find(xid)) left(*t);
    }
    m_extra = 0;
    if (!there && !m_kept.empty() && rowOf(m_kept) >= 0)
        if (const auto t = find(m_kept)) {
            add(*t);
            m_extra = 1;
        }
    std::sort(keys.begin(), keys.end(), [](const Key& a, const Key& b) { return std::tie(a.over, a.due, a.begun, a.xid) < std::tie(b.over, b.due, b.begun, b.xid); });
    std::vector<base::Xid> xids;
    widgets::Sorting<base::Xid> sorting;
    for (const auto& key : keys)
        if (const auto t = m_sort ? find(key.xid) : nullptr) sorting.emplace_back(sortKeyOf(*t, m_sort->column, bool(m_predicate)), key.xid);
        else xids.push_back(key.xid);
    if (m_sort) widgets::putInOrder(sorting, m_sort->down);
    for (const auto& [key, xid] : sorting) xids.push_back(xid);
    // Behind these, others of those that match come first: they follow as somebody scrolls.
    const bool more = std::max(m_matching.size(), m_olderOrder->size()) > listedMost();
    if (m_sort && m_predicate && more && xids.size() > listedMost()) xids.resize(listedMost());
    return xids;
}

void QueueModel::refresh() {
    const bool held = m_held && m_moment == m_context.feed->pastHlc();
    m_moment = m_context.feed->pastHlc();
    auto rows = collect();
    m_pending = 0;
    if (rows == m_rows) {
        repaint();
    } else if (held) {
        const std::unordered_set<base::Xid, base::IdHash> listed(m_rows.begin(), m_rows.end());
        const auto isNew = [&](const base::Xid& xid) { return !listed.contains(xid); };
        // What stands below the last row of what was found moves nothing.
        const auto last = m_predicate && !m_rows.empty() ? std::find(rows.begin(), rows.end(), m_rows.back()) : rows.end();
        std::vector<base::Xid> below;
        if (last != rows.end()) std::copy_if(last + 1, rows.end(), std::back_inserter(below), isNew);
        m_pending = static_cast<int>(std::count_if(rows.begin(), rows.end(), isNew) - static_cast<std::ptrdiff_t>(below.size()));
        append(below);
        repaint();
    } else if (m_predicate && !m_rows.empty() && rows.size() > m_rows.size() && std::equal(m_rows.begin(), m_rows.end(), rows.begin())) {
        append({rows.begin() + static_cast<std::ptrdiff_t>(m_rows.size()), rows.end()});
    } else {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    }
    scanAgain();
    emit refreshed();
}

void QueueModel::append(const std::vector<base::Xid>& below) {
    if (below.empty()) return;
    beginInsertRows({}, rowCount(), rowCount() + static_cast<int>(below.size()) - 1);
    m_rows.insert(m_rows.end(), below.begin(), below.end());
    endInsertRows();
}

base::Xid QueueModel::xidAt(int row) const { return row < 0 || row >= rowCount() ? base::Xid{} : m_rows[static_cast<std::size_t>(row)]; }

int QueueModel::rowOf(const base::Xid& xid) const {
    const auto at = std::find(m_rows.begin(), m_rows.end(), xid);
    return at == m_rows.end() ? -1 : static_cast<int>(at - m_rows.begin());
}

int QueueModel::count(Queue queue) const { return m_counts[static_cast<int>(queue)]; }

QueueModel::Columns QueueModel::describe() const {
    const auto due = [this](const view::Transaction& t) {
        const std::int64_t at = t.next_due_ns();
        return at ? feed::dueShort(at, m_context.feed->nowHlc(), m_context.session->zone()) : QStringLiteral("–");
    };
    // The design gives the queue 360 px: each column begins with what its head needs, and grows with what is listed.
    return {{{"due", tr("due"), 45, Qt::AlignLeft, Tone::Muted}, due},
            {{"state", tr("state"), 80}, [](const view::Transaction& t) { return feed::stateWord(t); }},
            {{"reference", tr("reference"), -1, Qt::AlignLeft, Tone::Reference}, [](const view::Transaction& t) { return feed::referenceText(t); }},
            {{"held", tr("held"), 84, Qt::AlignRight}, [this](const view::Transaction& t) { return t.payment && t.payment->amount.currency.empty() ? QString() : widgets::amountText(amountOf(t)); }}};
}

QVariant QueueModel::data(const QModelIndex& index, int role) const {
    const auto t = index.isValid() ? find(xidAt(index.row())) : nullptr;
    if (!t) return {};
    const std::int64_t now = m_context.feed->nowHlc(), due = t->next_due_ns();
    const int column = index.column();
    if (!m_predicate && !stands(*t, now)) {
        if (role == widgets::ToneRole) return int(Tone::Muted);
        if (role == Qt::ToolTipRole) return tr("It no longer belongs here, and leaves when you choose another payment");
        if (column == OnHold && t->held_minor() == 0) {
            if (role == Qt::DisplayRole) return QStringLiteral("–");
            if (role == widgets::AmountRole) return {};
        }
    }
    switch (role) {
        case Qt::DisplayRole: return m_columns[column].text(*t);
        case Qt::TextAlignmentRole: return widgets::alignment(m_columns[column]);
        case widgets::ToneRole: return int(column == Due && due && due - now < 3'600'000'000'000 ? Tone::Reference : m_columns[column].tone);
        case widgets::StateRole: return column == State ? QVariant(int(feed::stateOf(*t))) : QVariant();
        case widgets::AmountRole: return column == OnHold && !(t->payment && t->payment->amount.currency.empty()) ? QVariant::fromValue(amountOf(*t)) : QVariant();
        case Qt::ToolTipRole:
            if (column == Reference) return feed::partiesText(*t);
            if (column != Due || !due) return {};
            return due == t->look_again_ns ? tr("look at it again: %1").arg(feed::hourText(due, now, m_context.session->zone()))
                                           : feed::dueText(due, now, m_context.session->zone());
        default: return {};
    }
}

}  // namespace indoubt::console::desk
