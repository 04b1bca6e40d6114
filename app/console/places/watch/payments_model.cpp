// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_model.h"

#include <QElapsedTimer>
#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/payments_columns.h"
#include "view/fold/foreign.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"
#include "view/fold/why.h"

namespace indoubt::console::watch {

using feed::qs;

namespace {
constexpr int older_most = 40'000;  // some 100 MB

bool isParticipant(const view::View& view, const view::NodeRow& node) { return !node.coordinator && !view::is_other_program(view, node.node); }

std::size_t participantsOf(const view::View& view) {
    return static_cast<std::size_t>(std::count_if(view.nodes().begin(), view.nodes().end(), [&](const auto& node) { return isParticipant(view, node); }));
}
}  // namespace

PaymentsModel::PaymentsModel(const feed::Context& context, QObject* parent)
    : ColumnsModel(parent), m_context(context), m_older(new feed::OlderPayments(context, this)), m_waits(new feed::LockWaits(context, this)) {
    m_columns = describe();
    connect(context.feed, &feed::Feed::advanced, this, &PaymentsModel::onAdvanced);
    connect(context.feed, &feed::Feed::secondPassed, this, &PaymentsModel::onSecond);
    connect(m_waits, &feed::LockWaits::changed, this, &PaymentsModel::repaint);
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        repaint();
        emit headerDataChanged(Qt::Horizontal, Started, Started);  // it names the zone
    });
    connect(m_older, &feed::OlderPayments::growing, this,
            [this](int first, int count) {
                if (!m_sort) beginInsertRows({}, localRows() + first, localRows() + first + count - 1);
            });
    connect(m_older, &feed::OlderPayments::grown, this, &PaymentsModel::showOlder);
    connect(m_older, &feed::OlderPayments::cleared, this, &PaymentsModel::dropOlder);
    connect(m_older, &feed::OlderPayments::changed, this, &PaymentsModel::countsChanged);
    rebuild(true);
}

quint64 PaymentsModel::matching() const { return m_known.size() + static_cast<quint64>(m_olderRows) + m_older->gone(); }
quint64 PaymentsModel::total() const { return m_context.feed->view().size() + m_context.feed->view().dropped(); }

QStringList PaymentsModel::participants() const {
    QStringList letters;
    for (const auto& node : m_participants) letters << theme::plateLetters(qs(node.name()));
    return letters;
}

void PaymentsModel::setFilter(Predicate predicate, Order order, const QString& text) {
    m_predicate = std::move(predicate);
    m_order = order;
    m_text = text;
    m_shownTo = 0;
    rebuild(true);
}

void PaymentsModel::setSort(widgets::ChosenSort sort) {
    if (sort == m_sort) return;
    m_sort = sort;
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    rebuild(true);
}

bool PaymentsModel::matches(const view::Transaction& transaction) const {
    return !m_predicate || m_predicate(m_context.feed->view(), transaction, m_context.feed->nowHlc());
}

// The whole view, on a worker, over a copy. `anew`: another question, which gives up the one before; its first answers are shown while the
// rest is looked through. Else the list keeps what it shows until all is there.
void PaymentsModel::rebuild(bool anew) {
    anew = anew || m_anew;
    m_scan.request_stop();
    if (anew) m_older->forget();
    m_anew = anew;
    m_building = true;
    m_missed.clear();
    m_participantsSeen = participantsOf(m_context.feed->view());
    m_unsorted = false;
    std::vector<view::TransactionPtr> older;
    if (m_sort) older.assign(m_older->found().begin(), m_older->found().end());
    const bool inParts = anew && !m_sort && m_order == Order::NewestFirst;
    auto look = [view = m_context.feed->view(), predicate = m_predicate, now = m_context.feed->nowHlc(), inParts, sort = m_sort, older = std::move(older), most = m_older->most(),
                 before = m_sort && m_older->asked() ? m_sorted : view::View()](const std::stop_token& stop, const auto& tell) {
        using Clock = std::chrono::steady_clock;
        constexpr std::size_t asked_between = 256, shown_at_first = 5000;
        constexpr auto first_after = std::chrono::milliseconds(30), empty_after = std::chrono::milliseconds(80), then_after = std::chrono::milliseconds(200);
        auto content = std::make_shared<Content>();
        if (!predicate) content->known.reserve(view.size() + view.size() / 4);  // what comes next finds room: growing takes milliseconds
        const auto begun = Clock::now();
        auto next = begun + first_after;
        std::size_t listed = 0;
        bool first = true;
        widgets::Sorting<base::Xid> keys;
        for (std::size_t i = view.size(); i > 0; --i) {
            if (i % asked_between == 0) {
                if (stop.stop_requested()) return;
                const auto time = Clock::now();
                const bool news = content->rows.size() > listed || (first && time >= begun + empty_after);  // what does not match goes soon, too
                if (inParts && news && listed < shown_at_first && time >= next) {
                    tell(Built{std::make_shared<Content>(*content), std::exchange(first, false), false});
                    listed = content->rows.size();
                    next = time + then_after;
                }
            }
            const auto& transaction = view.at(i - 1);
            if (predicate && !predicate(view, transaction, now)) continue;
            if (sort) keys.emplace_back(keyOf(view, transaction, sort->column, now), transaction.xid);
            else content->rows.push_front({transaction.xid, -1});
            content->known.insert(transaction.xid);
        }
        std::vector<view::TransactionPtr> left;
        for (std::size_t i = 0, gone = 0; i < before.size() && before.dropped() + gone < view.dropped(); ++i) {
            const auto& transaction = before.at(i);
            if (view.index_of(transaction.xid) != view::View::npos) continue;
            ++gone;
            if (!predicate || predicate(before, transaction, now)) left.push_back(before.find(transaction.xid));
        }
        for (const std::vector<view::TransactionPtr>* some : {&std::as_const(left), &older})
            for (const auto& transaction : *some)
                if (view.index_of(transaction->xid) == view::View::npos && content->known.insert(transaction->xid).second)
                    keys.emplace_back(keyOf(view, *transaction, sort->column, now), transaction->xid);
        if (sort) widgets::putInOrder(keys, sort->down);
        Xids surplus;
        if (older.size() > most) {
            Xids old;
            for (const auto& transaction : older) old.insert(transaction->xid);
            for (auto last = keys.rbegin(); last != keys.rend() && surplus.size() + most < older.size(); ++last)
                if (old.contains(last->second)) surplus.insert(last->second);
            for (const auto& xid : surplus) content->known.erase(xid);
        }
        for (const auto& [key, xid] : keys)
            if (!surplus.contains(xid)) content->rows.push_front({xid, -1});
        tell(Built{std::move(content), first, true, std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - begun).count(), std::move(left), std::move(surplus)});
    };
    m_scan = m_context.executor->scan<Built>(this, std::move(look), [this, sorted = m_sort ? m_context.feed->view() : view::View()](const Built& built) {
        if (m_sort && m_held && !m_anew) {  // a hand has come meanwhile
            m_building = false;
            m_unsorted = true;
            return admit(std::exchange(m_missed, {}));
        }
        m_sorted = sorted;
        for (const auto& transaction : built.left) m_older->add(transaction);
        m_older->letGo(built.surplus);
        take(built);
    });
}

void PaymentsModel::take(const Built& built) {
    const auto before = m_rows.size(), now = built.content->rows.size();
    const auto exchange = [&] {
        m_rows.swap(built.content->rows);
        m_known.swap(built.content->known);
    };
    const auto isSame = [](const Row& a, const Row& b) { return a.xid == b.xid; };
    const bool sameNodes = m_participants.size() == participantsOf(m_context.feed->view());
    if (m_sort && !m_anew && sameNodes && std::equal(m_rows.begin(), m_rows.end(), built.content->rows.begin(), built.content->rows.end(), isSame)) {
        exchange();
        m_pending.clear();
    } else if (built.first) {
        beginResetModel();
        exchange();
        m_shownOrder = rowsOrder();
        m_pending.clear();
        m_participants.clear();
        for (const auto& node : m_context.feed->view().nodes())
            if (isParticipant(m_context.feed->view(), node)) m_participants.push_back(node.node);
        if (m_shownOrder == Order::ByCause) group();
        endResetModel();
        emit pendingChanged(0);
    } else if (now > before) {
        beginInsertRows({}, static_cast<int>(before), static_cast<int>(now) - 1);
        exchange();
        endInsertRows();
    }
    m_context.executor->background(this, {}, [old = built.content] {
        *old = {};
        return true;
    }, [](bool) {});
    if (built.whole) {
        m_building = m_anew = false;
        m_sortedSince.start();
        m_sortMs = built.sortMs;
        // After a start the logs may have told of payments before the stream did.
        const auto& older = m_older->found();
        if (!m_sort && std::any_of(older.begin(), older.end(), [this](const auto& t) { return m_known.contains(t->xid); })) m_older->forget();
        m_droppedSeen = m_context.feed->view().dropped();
        admit(std::exchange(m_missed, {}));
        trim();
        askOlder();
        emit rebuilt();
    }
    emit countsChanged();
}

bool PaymentsModel::settled() const {
    if (m_building) return false;
    return !goesOn() || !m_context.executor->hasClient() || m_older->whole();
}

void PaymentsModel::showTo(int row) {
    m_shownTo = row;
    askOlder();
}

// A list that ends before what somebody sees goes on with what only the logs know.
void PaymentsModel::askOlder() {
    constexpr int ahead = 20;  // the next turn of the wheel
    const int wanted = m_shownTo + ahead - localRows();
    if (m_building || (wanted <= 0 && !m_sort) || !goesOn()) return;
    if (!m_older->asked()) {
        // A payment that has left the view may still have its row, and must not be counted twice.
        m_older->ask(m_text, [this](const view::Transaction& t) { return m_sort || !m_known.contains(t.xid); });
        m_before = m_context.feed->view();
    }
    if (m_sort) m_older->wantAll();
    else m_older->want(static_cast<std::size_t>(wanted));
}

void PaymentsModel::showOlder() {
    if (m_sort) {
        m_unsorted = true;
        return;
    }
    m_olderRows = static_cast<int>(m_older->found().size());
    endInsertRows();
    emit countsChanged();
}

void PaymentsModel::dropOlder() {
    if (m_olderRows > 0) {
        beginRemoveRows({}, localRows(), localRows() + m_olderRows - 1);
        m_olderRows = 0;
        endRemoveRows();
    }
    emit countsChanged();
}

std::int64_t PaymentsModel::dueKey(const view::Transaction& transaction) const {
    return transaction.next_due_ns() ? transaction.next_due_ns() : std::numeric_limits<std::int64_t>::max();
}

// Heads in the order of their causes; within one: due, then (1 + waiting) x age x amount.
void PaymentsModel::group() {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    m_groups.clear();
    std::unordered_set<base::Xid, base::IdHash> left;
    for (const auto& row : m_rows)
        if (!row.xid.empty()) left.insert(row.xid);
    for (const auto& cause : m_context.feed->causes()) {
        const feed::CauseWords words = feed::headOf(view, cause, now, *m_context.session);
        Group group{words.title, words.size, words.glyph, {}, words.key};
        for (const auto& xid : cause.payments)
            if (left.erase(xid)) group.payments.push_back(xid);
        // The filter leaves some out, or another cause above has them, too.
        if (group.payments.size() < cause.payments.size()) group.tail = tr("%1 of %2", "so many of them; payments and their sum").arg(feed::countText(group.payments.size()), words.size);
        if (!group.payments.empty()) m_groups.push_back(std::move(group));
    }
    if (!left.empty())
        m_groups.push_back({tr("No common cause"), feed::counted(left.size(), tr("1 payment"), tr("%1 payments")), theme::Glyph::Undetermined, {left.begin(), left.end()}, QStringLiteral("rest")});
    struct Key {
        std::int64_t due;
        double weight;
        base::Xid xid;
    };
    m_rows.clear();
    for (std::size_t g = 0; g < m_groups.size(); ++g) {
        std::vector<Key> keys;
        for (const auto& xid : m_groups[g].payments)
            if (const auto t = view.find(xid))
                keys.push_back({dueKey(*t), (1.0 + static_cast<double>(view.waiting_behind(xid).size())) * static_cast<double>(now - t->begun_hlc) * static_cast<double>(t->payment ? t->payment->amount.minor : 0), xid});
        std::sort(keys.begin(), keys.end(), [](const Key& a, const Key& b) { return a.due != b.due ? a.due < b.due : a.weight != b.weight ? a.weight > b.weight : a.xid < b.xid; });
        m_rows.push_back({{}, static_cast<int>(g)});
        if (m_closed.contains(m_groups[g].key.toStdString())) continue;
        for (const auto& key : keys) m_rows.push_back({key.xid, static_cast<int>(g)});
    }
}

view::TransactionPtr PaymentsModel::found(const base::Xid& xid) const {
    if (xid != m_foundXid) {
        m_foundXid = xid;
        m_found = m_context.feed->view().find(xid);
        if (!m_found && m_sort) m_found = m_sorted.find(xid);
        if (!m_found && m_sort) m_found = m_older->find(xid);
    }
    return m_found;
}

void PaymentsModel::onAdvanced(const feed::FeedDelta& delta) {
    m_foundXid = {};
    m_found.reset();
    if (m_sort && m_held && delta.renumbered) {  // events were folded away, and the list stands still
        m_unsorted = true;
        return;
    }
    if (delta.reset || participantsOf(m_context.feed->view()) != m_participantsSeen) {
        // Events that were folded away leave the list as it is, but for what left with them.
        rebuild(delta.reset && (!delta.renumbered || m_older->asked()));
        return;
    }
    if (delta.changed.empty()) return;
    m_unsorted = true;
    if (m_building) {
        m_missed.insert(m_missed.end(), delta.changed.begin(), delta.changed.end());
    } else {
        admit(delta.changed);
        trim();
    }
    if (!m_older->asked()) m_before = {};  // it would keep all that has left since
    else if (!m_building) m_before = m_context.feed->view();
    repaint();
    emit countsChanged();
}

void PaymentsModel::admit(const std::vector<base::Xid>& changed) {
    const auto& view = m_context.feed->view();
    std::vector<base::Xid> fresh;
    for (const auto& xid : changed) {
        if (m_known.contains(xid) || view.index_of(xid) == view::View::npos) continue;
        if (const auto t = view.find(xid); t && matches(*t) && m_known.insert(xid).second) fresh.push_back(xid);
    }
    if (fresh.empty()) return;
    // The logs told of it before its events came here.
    const bool twice = m_olderRows > 0 && std::any_of(fresh.begin(), fresh.end(), [this](const auto& xid) { return m_older->find(xid) != nullptr; });
    if (twice) m_older->forget();
    std::sort(fresh.begin(), fresh.end(), [&view](const auto& a, const auto& b) { return view.index_of(a) < view.index_of(b); });
    m_pending.insert(m_pending.end(), fresh.begin(), fresh.end());
    if (m_held) emit pendingChanged(pending());
    else if (!m_sort) apply();
    if (twice) askOlder();
}

// Finished payments leave the view oldest first; so do their rows, unless somebody looks at older ones: those they join.
void PaymentsModel::trim() {
    const auto& view = m_context.feed->view();
    if (m_order != Order::NewestFirst || m_sort || m_rows.empty()) return;
    const auto left = [&](std::size_t place) { return place < m_rows.size() && view.index_of(m_rows[place].xid) == view::View::npos; };
    if (m_older->asked() && (m_shownTo < localRows() / 2 || m_olderRows > older_most)) m_older->forget();  // nobody looks there any more
    std::vector<view::TransactionPtr> joining;
    std::size_t gone = 0;
    for (; left(gone); ++gone)
        if (m_older->asked()) joining.push_back(m_before.find(m_rows[gone].xid));
    // An open payment at the very front keeps those behind it in the list as empty rows: after some thousand, start over.
    if (!gone && left(1) && view.dropped() - m_droppedSeen > 5000 && !m_held && !m_older->asked()) return rebuild();
    if (!gone) return;
    const auto forget = [&] {
        for (std::size_t i = 0; i < gone; ++i) {
            m_known.erase(m_rows.front().xid);
            m_rows.pop_front();
        }
    };
    if (m_older->asked() && std::all_of(joining.begin(), joining.end(), [&](const auto& t) { return t && !m_older->find(t->xid); })) {
        forget();  // every row keeps its place
        for (auto& t : joining) m_older->add(std::move(t));
        m_olderRows = static_cast<int>(m_older->found().size());
        return;
    }
    m_older->forget();
    const int last = localRows() - 1;
    beginRemoveRows({}, last - static_cast<int>(gone) + 1, last);
    forget();
    endRemoveRows();
    askOlder();
}

void PaymentsModel::setHeld(bool held) {
    if (held == m_held) return;
    m_held = held;
    if (!held) apply();
}

void PaymentsModel::apply() {
    if (m_sort && m_unsorted && !m_building) return rebuild();
    if (m_pending.empty() || m_sort) return;
    if (m_order == Order::ByCause) {
        beginResetModel();
        for (const auto& xid : m_pending) m_rows.push_back({xid, -1});
        group();
        endResetModel();
    } else {
        beginInsertRows({}, 0, static_cast<int>(m_pending.size()) - 1);
        for (const auto& xid : m_pending) m_rows.push_back({xid, -1});
        endInsertRows();
    }
    m_pending.clear();
    emit pendingChanged(0);
    emit countsChanged();
}

// Age and due move without events: what no longer fits leaves and what now fits comes, unless the list is held.
void PaymentsModel::onSecond() {
    if (m_building || m_held) return;
    constexpr qint64 sorted_seldom = 20;  // at most a twentieth of a core
    if (m_sort) {
        const bool stale = m_unsorted || m_predicate || m_sort->column == Age;
        return stale && m_sortedSince.elapsed() >= sorted_seldom * m_sortMs ? rebuild() : repaint();
    }
    const auto& view = m_context.feed->view();
    bool changed = false;
    if (m_predicate) {
        changed = std::ranges::any_of(view.open_transactions(), [&](const base::Xid& xid) {
            const auto t = m_known.contains(xid) ? nullptr : view.find(xid);
            return t && matches(*t);
        });
        constexpr std::size_t look_most = 5000;  // a longer list is corrected by its next rebuild
        constexpr qint64 most_ms = 2;
        QElapsedTimer timer;
        timer.start();
        for (std::size_t i = 0; i < std::min(m_rows.size(), look_most) && !changed && timer.elapsed() < most_ms; ++i) {
            const auto& row = m_rows[m_rows.size() - 1 - i];
            if (row.xid.empty()) continue;
            const auto t = view.find(row.xid);
            changed = !t || !matches(*t);
        }
    }
    if (changed) return rebuild();
    repaint();
}

int PaymentsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : localRows() + m_olderRows; }

base::Xid PaymentsModel::xidAt(int row) const {
    if (row < 0 || row >= rowCount()) return {};
    if (row < localRows()) return m_rows[static_cast<std::size_t>(rowIndex(row))].xid;
    const auto t = transactionAt(row);
    return t ? t->xid : base::Xid{};
}

bool PaymentsModel::isGroup(int row) const { return row >= 0 && row < localRows() && xidAt(row).empty(); }

view::TransactionPtr PaymentsModel::transactionAt(int row) const {
    if (row < localRows()) return found(m_rows[static_cast<std::size_t>(rowIndex(row))].xid);
    const auto place = static_cast<std::size_t>(row - localRows());
    return place < m_older->found().size() ? m_older->found()[place] : nullptr;
}

int PaymentsModel::rowOf(const base::Xid& xid) const {
    if (xid.empty() || (!m_known.contains(xid) && !m_older->find(xid))) return -1;
    for (int row = 0; row < rowCount(); ++row)
        if (xidAt(row) == xid) return row;
    return -1;
}

void PaymentsModel::toggleGroup(int row) {
    if (!isGroup(row)) return;
    const auto key = m_groups[static_cast<std::size_t>(m_rows[static_cast<std::size_t>(rowIndex(row))].group)].key.toStdString();
    if (!m_closed.erase(key)) m_closed.insert(key);
    beginResetModel();
    m_rows.clear();
    for (const auto& xid : m_known) m_rows.push_back({xid, -1});
    group();
    endResetModel();
}

Qt::ItemFlags PaymentsModel::flags(const QModelIndex& index) const {
    if (!index.isValid()) return Qt::NoItemFlags;
    return Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemNeverHasChildren;
}

using widgets::Tone;

namespace {

bool isSoon(const view::Transaction& t, std::int64_t now) {
    const std::int64_t due = t.next_due_ns();
    return t.open() && due && due - now < 3'600'000'000'000;
}

}  // namespace

// What is stuck is read by its due time, which is a sentence there.
int PaymentsModel::alignment(int column) const {
    const bool sentence = column == Due && m_order == Order::ByCause;
    return int((sentence ? Qt::AlignLeft : m_columns[column].side) | Qt::AlignVCenter);
}

QVariant PaymentsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= ColumnCount) return {};
    const QString title = m_columns[section].title;
    if (role == Qt::TextAlignmentRole) return alignment(section);
    if (role == Qt::AccessibleTextRole && section == Votes) return title;
    if (role != Qt::DisplayRole) return {};
    const QString arrow = widgets::sortArrow(m_sort, section);
    switch (section) {
        case Started: return title + u' ' + feed::offsetText(m_context.feed->nowHlc(), m_context.session->zone()) + arrow;
        case Age: return (m_order == Order::ByCause ? tr("age") : title) + arrow;
        case Votes: return participants().join(u' ') + arrow;
        case LastEvent: return (m_order == Order::ByCause ? tr("advice") : title) + arrow;
        default: return title + arrow;
    }
}

QVariant PaymentsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    if (isGroup(index.row())) return groupData(m_rows[static_cast<std::size_t>(rowIndex(index.row()))], index.column(), role);
    const auto transaction = transactionAt(index.row());
    return transaction ? cell(*transaction, index.column(), role) : QVariant();
}

QVariant PaymentsModel::groupData(const Row& row, int column, int role) const {
    const Group& group = m_groups[static_cast<std::size_t>(row.group)];
    if (column != 0) return {};
    switch (role) {
        case Qt::DisplayRole:
        case widgets::GroupRole: return group.title;
        case widgets::TailRole: return group.tail;
        case widgets::GlyphRole: return int(group.glyph);
        case widgets::GroupOpenRole: return !m_closed.contains(group.key.toStdString());
        default: return {};
    }
}

QVariant PaymentsModel::cell(const view::Transaction& t, int column, int role) const {
    const auto& feed = *m_context.feed;
    switch (role) {
        case Qt::DisplayRole: return m_columns[column].text({t, m_context, m_order == Order::ByCause, feed.nowHlc(), *m_waits});
        case Qt::TextAlignmentRole: return alignment(column);
        case Qt::ToolTipRole:
            if (column == XidColumn) return qs(t.xid.text());
            if (column == LastEvent && !t.reason.empty()) return feed::localized(view::why_aborted(t));
            if (column == Parties && t.payment) return QStringLiteral("%1 → %2").arg(feed::accountText(t.payment->debtor.account, *m_context.session), feed::accountText(t.payment->creditor.account, *m_context.session));
            return {};
        case widgets::ToneRole: return int(column == Due && isSoon(t, feed.nowHlc()) ? Tone::Reference : m_columns[column].tone);
        case widgets::StateRole: return column == State ? QVariant(int(feed::stateOf(t))) : QVariant();
        case widgets::AmountRole:
            if (!t.payment) return {};
            if (t.payment->amount.currency.empty() && t.payment->amount.minor == 0) return {};  // a database says nothing of money
            if (column == Amount) return QVariant::fromValue(feed::amountOf(t.payment->amount));
            if (column == OnHold) return QVariant::fromValue(feed::amountOf({t.held_minor(), t.payment->amount.currency}));
            return {};
        case widgets::VotesRole: {
            if (column != Votes) return {};
            widgets::Votes votes;
            for (const auto& node : m_participants) votes << feed::voteGlyph(t, node);
            return QVariant::fromValue(votes);
        }
        default: return {};
    }
}

}  // namespace indoubt::console::watch
