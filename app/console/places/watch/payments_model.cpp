// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/payments_model.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include "feed/filter/cause_filter.h"
#include "feed/filter/filter_language.h"
#include "feed/text/cause_words.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/watch/payments_columns.h"
#include "places/watch/votes_cell.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/roles.h"
#include "view/fold/causes/why.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::watch {

using feed::qs;

namespace {

std::vector<base::NodeId> participantsOf(const view::View& view) {
    std::vector<base::NodeId> nodes;
    for (const auto& row : view.nodes())
        if (!row.coordinator) nodes.push_back(row.node);
    return nodes;
}

// True if every match is stuck or waits for a current cause. The feed's view holds all such payments.
bool matchesOnlyStuck(const view::Filter& filter) {
    const auto current = [](const QString& cause) { return feed::asksForCause(QStringLiteral("cause:") + cause); };
    return std::ranges::any_of(filter.conjuncts(), [&](const view::Filter& conjunct) {
        const QString term = QString::fromStdString(conjunct.to_text());
        if (term == QLatin1String("is:stuck")) return true;
        return term.startsWith(QLatin1String("cause:")) && !term.contains(u' ') && std::ranges::all_of(term.section(u':', 1).split(u','), current);
    });
}

// By due time, then by (1 + waiting) x age x amount.
std::vector<base::Xid> byUrgency(const view::View& view, const std::vector<base::Xid>& payments, std::int64_t now) {
    struct Key {
        std::int64_t due;
        double weight;
        base::Xid xid;
    };
    std::vector<Key> keys;
    for (const auto& xid : payments)
        if (const auto t = view.find(xid))
            keys.push_back({t->next_due_ns() != 0 ? t->next_due_ns() : std::numeric_limits<std::int64_t>::max(),
                            (1.0 + static_cast<double>(view.waiting_count(xid))) * static_cast<double>(now - t->begun_hlc) *
                                static_cast<double>(t->payment ? t->payment->amount.minor : 0),
                            xid});
    std::sort(keys.begin(), keys.end(), [](const Key& a, const Key& b) { return a.due != b.due ? a.due < b.due : a.weight != b.weight ? a.weight > b.weight : a.xid < b.xid; });
    std::vector<base::Xid> sorted;
    sorted.reserve(keys.size());
    for (const Key& key : keys) sorted.push_back(key.xid);
    return sorted;
}

}  // namespace

PaymentsModel::PaymentsModel(const feed::Context& context, QObject* parent)
    : SortedModel(parent), m_context(context), m_pages(new feed::PaymentPages(context, this, scope)), m_waits(new feed::LockWaits(context, this)) {
    m_columns = describe();
    m_pages->listFromFirstEvent();
    connect(context.feed, &feed::Feed::advanced, this, &PaymentsModel::onAdvanced);
    connect(context.feed, &feed::Feed::secondPassed, this, [this] { onAdvanced({}); });
    connect(m_waits, &feed::LockWaits::changed, this, &PaymentsModel::repaint);
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {
        repaint();
        emit headerDataChanged(Qt::Horizontal, Started, Started);  // it names the zone
    });
    connect(m_pages, &feed::PaymentPages::rowsChanged, this, &PaymentsModel::takePages);
    connect(m_pages, &feed::PaymentPages::changed, this, [this] {
        repaint();
        emit countsChanged();
    });
    ask();
}

PaymentsModel::~PaymentsModel() { m_scan.request_stop(); }

view::SortField PaymentsModel::sortField(int column) {
    using F = view::SortField;
    constexpr std::array before{F::begun, F::state, F::votes, F::state, F::age, F::best_reference, F::xid, F::parties,
                                F::amount, F::held,  F::due, F::waiting,        F::behind, F::last_event};
    constexpr std::array after{F::debtor_account, F::creditor_account, F::remark, F::protocol, F::claimed};
    static_assert(before.size() == EndToEnd && after.size() == ColumnCount - DebtorAccount);
    if (column < EndToEnd) return before.at(static_cast<std::size_t>(column));
    if (column >= DebtorAccount) return after.at(static_cast<std::size_t>(column - DebtorAccount));
    return static_cast<F>(static_cast<int>(F::end_to_end_id) + column - EndToEnd);
}

void PaymentsModel::setFilter(const QString& filter) {
    m_filter = filter;
    m_order = matchesOnlyStuck(feed::compilePaymentFilter(filter, m_context, scope).filter) ? Order::ByCause : Order::NewestFirst;
    ask();
}

void PaymentsModel::setSort(widgets::ChosenSort sort) {
    if (sort == m_sort) return;
    markSort(sort);
    ask();
}

void PaymentsModel::ask() {
    m_scan.request_stop();
    m_scans.restart();
    m_groupsAnswered = false;
    m_stuckPending = 0;
    m_pastHlc = m_context.feed->pastHlc();
    if (!grouped()) return m_pages->ask(m_filter, sortOrder());
    m_pages->clear();
    findStuck();
}

void PaymentsModel::setHeld(bool held) {
    if (std::exchange(m_held, held) == held) return;
    m_pages->setHeld(held);
    if (!held && m_groupsAnswered) takeStuck();
}

int PaymentsModel::pending() const { return grouped() ? m_stuckPending : m_pages->pending(); }

std::optional<std::uint64_t> PaymentsModel::total() const {
    if (!grouped()) return m_pages->total();
    return m_groupsAnswered ? std::optional<std::uint64_t>(m_stuck.size()) : std::nullopt;
}

QStringList PaymentsModel::participants() const {
    QStringList letters;
    for (const auto& node : m_participants) letters << theme::plateLetters(qs(node.name()));
    return letters;
}

void PaymentsModel::onAdvanced(const feed::FeedDelta& delta) {
    if (participantsOf(m_context.feed->view()) != m_participants) {
        resetRows(m_rows);
        emit rebuilt();
    }
    repaint();
    if (!grouped()) return;
    if (delta.restarted || m_pastHlc != m_context.feed->pastHlc()) ask();
    else m_scans.request();
}

void PaymentsModel::resetRows(std::vector<Row> rows) {
    beginResetModel();
    m_rows = std::move(rows);
    m_participants = participantsOf(m_context.feed->view());
    endResetModel();
}

void PaymentsModel::takePages(bool first) {
    if (grouped()) return;
    if (!first && editRows()) return;
    std::vector<Row> rows;
    rows.reserve(static_cast<std::size_t>(m_pages->size()));
    for (int row = 0; row < m_pages->size(); ++row) rows.push_back({m_pages->xidAt(row)});
    resetRows(std::move(rows));
    if (first) emit rebuilt();
}

// Removes and inserts rows until they are those of the pages. False, and no change: the rows that stay have changed their order.
bool PaymentsModel::editRows() {
    int previous = -1;
    for (const Row& row : m_rows)
        if (const int place = m_pages->rowOf(row.xid); place >= 0 && std::exchange(previous, place) > place) return false;
    emit aboutToRefresh();
    for (int end = rowCount(); end > 0; --end) {
        int begin = end;
        while (begin > 0 && m_pages->rowOf(xidAt(begin - 1)) < 0) --begin;
        if (begin == end) continue;
        beginRemoveRows({}, begin, end - 1);
        m_rows.erase(m_rows.begin() + begin, m_rows.begin() + end);
        endRemoveRows();
        end = begin + 1;
    }
    for (int begin = 0; begin < m_pages->size(); ++begin) {
        const int end = begin < rowCount() ? m_pages->rowOf(xidAt(begin)) : m_pages->size();
        if (end == begin) continue;
        std::vector<Row> added;
        for (int row = begin; row < end; ++row) added.push_back({m_pages->xidAt(row)});
        beginInsertRows({}, begin, end - 1);
        m_rows.insert(m_rows.begin() + begin, added.begin(), added.end());
        endInsertRows();
        begin = end;
    }
    emit refreshed();
    return true;
}

void PaymentsModel::findStuck() {
    using Xids = std::vector<base::Xid>;
    auto look = [view = m_context.feed->view(), matches = feed::compilePaymentFilter(m_filter, m_context, scope).matches,
                 now = m_context.feed->nowHlc()](const std::stop_token& stop, const auto& tell) {
        Xids found;
        for (std::size_t i = 0; i < view.size() && !stop.stop_requested(); ++i)
            if (matches(view, view.at(i), now)) found.push_back(view.at(i).xid);
        tell(std::move(found));
    };
    m_scan = m_context.executor->scan<Xids>(this, std::move(look), m_scans.call([this](Xids found) {
        m_stuck = std::move(found);
        takeStuck();
    }));
}

void PaymentsModel::takeStuck() {
    const bool first = !std::exchange(m_groupsAnswered, true);
    m_stuckPending = 0;
    if (first) m_groups.clear();
    if (m_held && !first) {
        std::unordered_set<base::Xid, base::IdHash> shown;
        for (const Group& group : m_groups) shown.insert(group.payments.begin(), group.payments.end());
        m_stuckPending = static_cast<int>(std::ranges::count_if(m_stuck, [&](const base::Xid& xid) { return !shown.contains(xid); }));
    } else {
        showGroups(groups(), first);
    }
    if (first) emit rebuilt();
    emit countsChanged();
}

// In the order of their causes. A payment is listed under its first one.
std::vector<PaymentsModel::Group> PaymentsModel::groups() const {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    std::vector<Group> all;
    std::unordered_set<base::Xid, base::IdHash> left(m_stuck.begin(), m_stuck.end());
    for (const auto& cause : m_context.feed->causes()) {
        const feed::CauseWords words = feed::headOf(view, cause, now, *m_context.session);
        Group group{words.title, words.size, words.glyph, {}, words.key};
        for (const auto& xid : cause.payments)
            if (left.erase(xid)) group.payments.push_back(xid);
        // The filter leaves some out, or another cause above has them, too.
        if (group.payments.size() < cause.payments.size()) group.tail = tr("%1 of %2", "so many of them; payments and their sum").arg(feed::countText(group.payments.size()), words.size);
        if (!group.payments.empty()) all.push_back(std::move(group));
    }
    if (!left.empty())
        all.push_back({tr("No common cause"), feed::counted(left.size(), tr("1 payment"), tr("%1 payments")), theme::Glyph::Undetermined, {left.begin(), left.end()}, QStringLiteral("rest")});
    // The weights grow with age at different rates, so a group keeps its order for as long as it has the same payments.
    for (Group& group : all) {
        const auto before = std::ranges::find(m_groups, group.key, &Group::key);
        const std::unordered_set<base::Xid, base::IdHash> members(group.payments.begin(), group.payments.end());
        const bool same = before != m_groups.end() && before->payments.size() == members.size() &&
                          std::ranges::all_of(before->payments, [&](const base::Xid& xid) { return members.contains(xid); });
        group.payments = same ? before->payments : byUrgency(view, group.payments, now);
    }
    return all;
}

void PaymentsModel::showGroups(std::vector<Group> shown, bool first) {
    std::vector<Row> rows;
    for (int index = 0; const Group& group : shown) {
        rows.push_back({{}, index});
        if (!m_closed.contains(group.key.toStdString()))
            for (const auto& xid : group.payments) rows.push_back({xid, index});
        ++index;
    }
    m_groups = std::move(shown);
    if (first || rows != m_rows) resetRows(std::move(rows));
    else repaint();
}

std::vector<base::Xid> PaymentsModel::groupedPayments() const {
    std::vector<base::Xid> all;
    if (!grouped()) return all;
    for (const Group& group : m_groups) all.insert(all.end(), group.payments.begin(), group.payments.end());
    return all;
}

void PaymentsModel::toggleGroup(int row) {
    if (!isGroup(row)) return;
    const auto key = m_groups[static_cast<std::size_t>(m_rows[static_cast<std::size_t>(row)].group)].key.toStdString();
    if (!m_closed.erase(key)) m_closed.insert(key);
    showGroups(m_groups, false);
}

int PaymentsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }

base::Xid PaymentsModel::xidAt(int row) const { return row < 0 || row >= rowCount() ? base::Xid{} : m_rows[static_cast<std::size_t>(row)].xid; }

bool PaymentsModel::isGroup(int row) const { return row >= 0 && row < rowCount() && xidAt(row).empty(); }

view::TransactionPtr PaymentsModel::transactionAt(int row) const {
    const base::Xid xid = xidAt(row);
    if (xid.empty()) return nullptr;
    return m_pages->rowOf(xid) >= 0 ? m_pages->find(xid) : m_context.feed->view().find(xid);
}

int PaymentsModel::rowOf(const base::Xid& xid) const {
    const auto row = xid.empty() ? m_rows.end() : std::ranges::find(m_rows, xid, &Row::xid);
    return row == m_rows.end() ? -1 : static_cast<int>(row - m_rows.begin());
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
    if (role == Qt::ToolTipRole && section == Votes) return tr("Each bank's vote. Point at a cell to see whether a late vote was cast.");
    if (role == Qt::ToolTipRole && section == Decision) return tr("The coordinator's decision. \"2/3\" counts the banks that have acknowledged it.");
    if (role == Qt::ToolTipRole && section == Started) return feed::zoneText(m_context.feed->nowHlc(), m_context.session->zone());
    if (role == Qt::ToolTipRole && (section == Amount || section == OnHold)) return tr("Sorts by currency, then by amount");
    if (role != Qt::DisplayRole) return {};
    const QString arrow = widgets::sortArrow(m_sort, section);
    switch (section) {
        case Started: return (m_context.session->zone() == feed::Zone::Utc ? title + QStringLiteral(" UTC") : title) + arrow;
        case Age: return (m_order == Order::ByCause ? tr("age") : title) + arrow;
        case Votes: return (std::ssize(m_participants) > widgets::VotesDelegate::columnsMost ? title : participants().join(u' ')) + arrow;
        case LastEvent: return (m_order == Order::ByCause ? tr("advice") : title) + arrow;
        default: return title + arrow;
    }
}

QVariant PaymentsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    if (isGroup(index.row())) return groupData(m_rows[static_cast<std::size_t>(index.row())], index.column(), role);
    const auto transaction = transactionAt(index.row());
    return transaction ? cell(*transaction, index.column(), role) : QVariant();
}

QVariant PaymentsModel::groupData(const Row& row, int column, int role) const {
    if (column != 0 || row.group >= std::ssize(m_groups)) return {};
    const Group& group = m_groups[static_cast<std::size_t>(row.group)];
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
        case widgets::CopyRole: return QStringList{qs(t.xid.text())};
        case Qt::ToolTipRole:
            if (column == Votes) return votesInWords(feed.view(), t, QStringLiteral("\n"));
            if (column == XidColumn && !t.stored) return qs(t.xid.text());
            if (column == Started && t.begun_hlc != 0) return feed::timeText(t.begun_hlc, m_context.session->zone());
            if ((column == LastEvent || column == State) && !t.reason.empty()) return feed::localized(view::why_aborted(t));
            if (column == Parties && t.payment) return QStringLiteral("%1 → %2").arg(feed::accountText(t.payment->debtor.account, *m_context.session), feed::accountText(t.payment->creditor.account, *m_context.session));
            return {};
        case widgets::ToneRole: return int(column == Due && isSoon(t, feed.nowHlc()) ? Tone::Reference : m_columns[column].tone);
        case widgets::TailRole:
            if (column == Decision) return acknowledgementsText(feed.view(), t);
            if (column != State || t.refusal == events::Refusal::none || !view::is_unpaid(view::status_of(t, feed.nowHlc()))) return {};
            return feed::localized(view::refusal_text(t.refusal));
        case widgets::GlyphRole: return column == State ? QVariant(int(feed::statusGlyph(t, feed.nowHlc()))) : QVariant();
        case widgets::RowTintRole: return t.stored && t.stored->outage ? QVariant(int(widgets::RowTint::Blocked)) : QVariant();
        case widgets::AmountRole:
            if (!t.payment) return {};
            if (column == Amount) return QVariant::fromValue(feed::amountOf(t.payment->amount));
            if (column == OnHold && t.held_minor() != 0) return QVariant::fromValue(feed::amountOf({t.held_minor(), t.payment->amount.currency}));
            return {};
        case widgets::VotesRole: return column == Votes ? QVariant::fromValue(voteMarks(feed.view(), t, m_participants, feed.nowHlc())) : QVariant();
        default: return {};
    }
}

}  // namespace indoubt::console::watch
