// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/queue_model.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "feed/actions/payments_file.h"
#include "feed/queries/story_reader.h"
#include "feed/text/days.h"
#include "places/desk/request_box.h"
#include "feed/filter/cause_filter.h"
#include "feed/text/wording.h"
#include "view/filter/near_search.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/causes/why.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::desk {

using widgets::Tone;

namespace {

constexpr int rows_in_sight = 100;  // more than any window shows

int totalOf(const feed::PaymentPages& query) {
    const std::uint64_t total = query.total().value_or(static_cast<std::uint64_t>(query.size()));
    return query.answered() ? static_cast<int>(std::min<std::uint64_t>(total, std::numeric_limits<int>::max())) : 0;
}

bool isCounted(const feed::PaymentPages& query) { return query.answered() && !query.counting(); }

widgets::Amount listedAmount(const view::Transaction& t) { return feed::amountOf(t.payment ? t.payment->amount : base::Amount()); }

}  // namespace

QueueModel::QueueModel(const feed::Context& context, QObject* parent)
    : SortedModel(parent),
      m_context(context),
      m_search(new feed::PaymentSearch(context, this)),
      m_found(&m_search->pages()),
      m_review(new feed::PaymentPages(context, this, view::Scope::payments)),
      m_mine(new feed::PaymentPages(context, this)),
      m_reminders(new feed::PaymentPages(context, this)),
      m_freeReminders(new feed::PaymentPages(context, this)) {
    m_columns = describe();
    connect(m_search, &feed::PaymentSearch::changed, this, [this] {
        if (!m_text.isEmpty()) refresh();
    });
    for (auto* query : queries()) {
        if (query == m_found) continue;
        query->refreshSlowly();
        ask(query);
        // A refresh walks all open payments, so the queries that only supply a count cause one only when that count changes.
        connect(query, &feed::PaymentPages::changed, this, [this, query, before = std::pair(0, false)]() mutable {
            const std::pair now(totalOf(*query), query->exact() && isCounted(*query));
            if (std::exchange(before, now) != now || query == listed()) refresh();
        });
    }
}

QString QueueModel::filterOf(const feed::PaymentPages* query) const {
    if (query == m_found) return m_search->filter();
    if (query == m_review) return m_queue == Queue::Review ? QStringLiteral("state:held") : QString();  // the view has their number
    if (query == m_mine) return QStringLiteral("claimed:me is:open,uncompared,uncorrected,to-tell,reminder");
    const QString due = QStringLiteral("is:to-tell,look-again");
    return query == m_reminders ? due : due + QStringLiteral(" claimed:none");
}

view::PaymentOrder QueueModel::orderOf(const feed::PaymentPages* query) const {
    using view::SortField;
    if (!m_sort && query == m_review) return {SortField::begun, false};
    if (!m_sort) return query == m_found ? view::PaymentOrder{} : view::PaymentOrder{SortField::due, false};
    const std::array fields{SortField::due, SortField::state, SortField::best_reference, SortField::amount};
    return {fields.at(static_cast<std::size_t>(m_sort->column)), m_sort->down};
}

void QueueModel::ask(feed::PaymentPages* query) {
    if (query == m_found)
        m_search->ask(m_text, m_sort ? std::optional(orderOf(query)) : std::nullopt);
    else if (const QString filter = filterOf(query); filter.isEmpty())
        query->clear();
    else
        query->ask(filter, orderOf(query));
}

feed::PaymentPages* QueueModel::listed() const {
    if (!m_text.isEmpty()) return m_found;
    if (m_whose == Whose::Mine) return m_mine;
    if (!ofCause() && m_queue == Queue::Review) return m_review;
    if (ofCause() || m_queue != Queue::Reminders) return nullptr;
    return m_whose == Whose::All ? m_reminders : m_freeReminders;
}

void QueueModel::setQueue(Queue queue) {
    if ((std::exchange(m_queue, queue) == Queue::Review) != (queue == Queue::Review)) ask(m_review);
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
    markSort(sort);
    for (auto* query : queries()) ask(query);
    begin();
}

void QueueModel::setFilter(const QString& text) {
    m_text = text;
    ask(m_found);
    begin();
}

void QueueModel::setShown(bool shown) {
    for (auto* query : queries()) query->setActive(shown);
    m_search->setActive(shown);
}

void QueueModel::showTo(int row) {
    if (auto* query = listed()) query->show(std::max(0, row - rows_in_sight), row);
}

std::size_t QueueModel::matching() const { return static_cast<std::size_t>(listed() ? totalOf(*listed()) : belonging()); }

bool QueueModel::settled() const { return !listed() || (isCounted(*listed()) && !m_search->searching()); }

bool QueueModel::exact(Queue queue) const {
    return queue == Queue::Reminders ? m_reminders->exact() && isCounted(*m_reminders) : !m_context.feed->partly();
}

bool QueueModel::incomplete(Whose whose) const {
    if (whose == Whose::Mine) return !m_mine->notice().isEmpty();
    return !ofCause() && m_queue == Queue::Reminders && !(whose == Whose::All ? m_reminders : m_freeReminders)->notice().isEmpty();
}

void QueueModel::selectAll(const Selected& then) {
    stopSelecting();
    if (near()) return then({}, tr("Near matches cannot be selected together. Open the right payment, or correct the search."));
    if (!listed()) {
        std::vector<base::Xid> all;
        for (const auto& xid : m_rows)  // a row that is kept or held may no longer belong here
            if (const auto t = find(xid); t && stands(*t, m_context.feed->nowHlc())) all.push_back(xid);
        return then(std::move(all), {});
    }
    m_selecting = std::stop_source();
    selectMatches(m_context, this, {m_context, filterOf(listed()), orderOf(listed()), false, listed()->scope()}, m_selecting.get_token(),
                  [this, then](std::vector<base::Xid> payments, const QString& problem) {
                      stopSelecting();
                      then(std::move(payments), problem);
                  });
}

bool QueueModel::near() const { return m_found->near() || view::has_near_term(m_text.toStdString()); }

feed::CsvTable QueueModel::asTable() const {
    if (const auto* query = listed()) return feed::paymentsTable(m_context, filterOf(query), orderOf(query), {}, query->scope());
    std::vector<view::TransactionPtr> payments;
    const std::int64_t now = m_context.feed->nowHlc();
    for (const auto& xid : m_rows)
        if (auto t = find(xid); t && stands(*t, now)) payments.push_back(std::move(t));
    return {view::whole_payment_heads(), [payments, now, look = feed::csvLook(m_context), missing = m_context.feed->notKnownThen()](auto*, const auto&, const auto& add) {
                for (const auto& payment : payments) add(view::whole_payment_cells(*payment, now, look));
                return base::Result<QString>(missing);
            }};
}

void QueueModel::stopSelecting() { std::exchange(m_selecting, std::stop_source(std::nostopstate)).request_stop(); }

view::TransactionPtr QueueModel::find(const base::Xid& xid) const {
    if (auto found = !m_text.isEmpty() ? m_search->find(xid) : listed() ? listed()->find(xid) : nullptr) return found;
    if (auto here = xid == m_context.selection->xid() ? feed::selectedRow(m_context) : m_context.feed->view().find(xid)) return here;
    return m_keptPayment && m_keptPayment->xid == xid ? m_keptPayment : nullptr;
}

void QueueModel::keep(const base::Xid& xid) {
    const bool left = m_extra > 0 && xid != m_kept;
    m_kept = xid;
    m_keptPayment = find(xid);
    if (left) QMetaObject::invokeMethod(this, &QueueModel::refresh, Qt::QueuedConnection);  // not while a click on another row is under way
}

void QueueModel::begin() {
    stopSelecting();
    const bool held = std::exchange(m_held, false);
    const base::Xid kept = std::exchange(m_kept, {});
    for (auto* query : queries()) query->setHeld(false);
    refresh();
    m_kept = kept;
    m_held = held;
    if (listed()) listed()->setHeld(held);
}

void QueueModel::setHeld(bool held) {
    m_held = held;
    if (listed()) listed()->setHeld(held);
    if (!held) refresh();
}

bool QueueModel::belongs(Queue queue, const view::Transaction& t, std::int64_t now) const {
    switch (queue) {
        case Queue::Stuck: return t.stuck(now);
        case Queue::Undelivered: return view::undelivered(t, now);  // what was forced is no decision; one on disk counts while its coordinator is down
        case Queue::Waiting: return t.open() && t.waiting();
        case Queue::Heuristic: return t.forced_open() && !view::damage_known(t);  // as Watch counts them: each once
        case Queue::Damage: return view::damage_known(t);
        case Queue::Watched: return m_context.session->watches(t.xid);
        case Queue::ToApprove: return t.to_approve() && !askedMyself(*m_context.session, *t.request) && m_context.session->whyNot(&view::Person::approve).isEmpty();
        case Queue::PastDue: return view::past_due(t, now);
        case Queue::Review:
        case Queue::Reminders: return false;  // a query lists them
    }
    return false;
}

bool QueueModel::isMeant(const view::Transaction& t, std::int64_t now) const { return ofCause() ? m_waitForIt.contains(t.xid) : belongs(m_queue, t, now); }

bool QueueModel::stands(const view::Transaction& t, std::int64_t now) const {
    if (m_extra > 0 && t.xid == m_kept) return false;
    return listed() || isMeant(t, now);
}

std::vector<view::TransactionPtr> QueueModel::countInView() {
    const auto& view = m_context.feed->view();
    const std::int64_t now = m_context.feed->nowHlc();
    std::fill(std::begin(m_counts), std::end(m_counts), 0);
    std::fill(std::begin(m_whoseCounts), std::end(m_whoseCounts), 0);
    m_waitForIt.clear();
    if (ofCause())
        for (const auto& xid : feed::paymentsOf(m_context, m_cause)) m_waitForIt.insert(xid);
    std::vector<view::TransactionPtr> meant;
    std::unordered_set<base::Xid, base::IdHash> seen;
    const auto look = [&](const auto& xids) {
        for (const base::Xid& xid : xids) {
            auto t = view.find(xid);
            if (!t || !seen.insert(xid).second) continue;
            for (int q = 0; q < queue_count; ++q) m_counts[q] += belongs(Queue(q), *t, now) ? 1 : 0;
            if (!isMeant(*t, now)) continue;
            const bool free = t->claimed_by.empty();
            ++m_whoseCounts[static_cast<int>(Whose::All)];
            if (free) ++m_whoseCounts[static_cast<int>(Whose::Unclaimed)];
            if (free || m_whose == Whose::All) meant.push_back(std::move(t));
        }
    };
    look(view.open_transactions());
    look(m_waitForIt);
    // What is settled by the protocol can still need a person: forced outcomes, damage, what somebody watches.
    for (const auto& cause : view.causes(now))
        if (cause.kind == view::Cause::Kind::damage || cause.kind == view::Cause::Kind::heuristic) look(cause.payments);
    look(*m_context.session->watched());
    return meant;
}

std::vector<base::Xid> QueueModel::inOrder(std::vector<view::TransactionPtr> payments) const {
    const auto urgency = [](const view::TransactionPtr& t) {
        return std::tuple(!t->to_tell(), t->next_due_ns() ? t->next_due_ns() : std::numeric_limits<std::int64_t>::max(), t->begun_hlc, t->xid);
    };
    if (m_sort) {
        view::PaymentQuery sorted{};
        sorted.order = orderOf(nullptr);
        payments = view::select(payments, sorted);
    } else {
        std::sort(payments.begin(), payments.end(), [&](const auto& a, const auto& b) { return urgency(a) < urgency(b); });
    }
    std::vector<base::Xid> xids;
    xids.reserve(payments.size());
    for (const auto& t : payments) xids.push_back(t->xid);
    return xids;
}

std::vector<base::Xid> QueueModel::collect() {
    auto payments = countInView();
    m_counts[static_cast<int>(Queue::Reminders)] = totalOf(*m_reminders);
    m_counts[static_cast<int>(Queue::Review)] = static_cast<int>(m_context.feed->view().held_for_review());
    m_whoseCounts[static_cast<int>(Whose::Mine)] = totalOf(*m_mine);
    if (!ofCause() && m_queue == Queue::Review) m_whoseCounts[static_cast<int>(Whose::All)] = m_whoseCounts[static_cast<int>(Whose::Unclaimed)] = count(Queue::Review);
    if (!ofCause() && m_queue == Queue::Reminders) {
        m_whoseCounts[static_cast<int>(Whose::All)] = totalOf(*m_reminders);
        m_whoseCounts[static_cast<int>(Whose::Unclaimed)] = totalOf(*m_freeReminders);
    }
    const int keptRow = m_kept.empty() ? -1 : rowOf(m_kept);
    if (keptRow >= 0) m_keptPayment = find(m_kept);
    const bool keeps = keptRow >= 0 && m_keptPayment;
    const auto* query = listed();
    if (!query) {
        m_extra = keeps && !payments.empty() && std::ranges::none_of(payments, [this](const auto& t) { return t->xid == m_kept; }) ? 1 : 0;
        if (m_extra > 0) payments.push_back(m_keptPayment);
        return inOrder(std::move(payments));
    }
    std::vector<base::Xid> xids;
    if (query == m_found) xids = m_search->results();
    for (int row = 0; query != m_found && query->answered() && row < query->size(); ++row) xids.push_back(query->xidAt(row));
    // A reminder without a time is due at once, but the query sorts it last. A longer list is not loaded as a whole, and keeps that order.
    if (query != m_found && !m_sort && totalOf(*query) <= rows_in_sight) {
        if (m_held && std::ranges::is_permutation(xids, m_rows)) xids = m_rows;
        else std::ranges::stable_partition(xids, [query](const base::Xid& xid) {
            const auto payment = query->find(xid);
            return payment && payment->to_tell();
        });
    }
    m_extra = keeps && query->answered() && !xids.empty() && std::ranges::count(xids, m_kept) == 0 ? 1 : 0;
    if (m_extra > 0) xids.insert(xids.begin() + std::min(keptRow, static_cast<int>(xids.size())), m_kept);
    return xids;
}

void QueueModel::refresh() {
    const bool held = m_held && !listed() && m_moment == m_context.feed->pastHlc();  // a query holds its rows itself
    m_moment = m_context.feed->pastHlc();
    auto rows = collect();
    m_pending = listed() ? listed()->pending() : 0;
    if (rows == m_rows) {
        repaint();
    } else if (held) {
        const std::unordered_set<base::Xid, base::IdHash> shown(m_rows.begin(), m_rows.end());
        m_pending = static_cast<int>(std::ranges::count_if(rows, [&](const base::Xid& xid) { return !shown.contains(xid); }));
        repaint();
    } else if (listed() && !m_rows.empty() && rows.size() > m_rows.size() && std::equal(m_rows.begin(), m_rows.end(), rows.begin())) {
        beginInsertRows({}, rowCount(), static_cast<int>(rows.size()) - 1);
        m_rows = std::move(rows);
        endInsertRows();
    } else {
        beginResetModel();
        m_rows = std::move(rows);
        endResetModel();
    }
    emit refreshed();
}

base::Xid QueueModel::xidAt(int row) const { return row < 0 || row >= rowCount() ? base::Xid{} : m_rows[static_cast<std::size_t>(row)]; }

int QueueModel::rowOf(const base::Xid& xid) const {
    const auto at = std::find(m_rows.begin(), m_rows.end(), xid);
    return at == m_rows.end() ? -1 : static_cast<int>(at - m_rows.begin());
}

bool QueueModel::hasDue() const {
    return std::ranges::any_of(m_rows, [this](const base::Xid& xid) {
        const auto row = find(xid);
        return row && (row->to_tell() || feed::shownDue(*row) != 0);
    });
}

int QueueModel::count(Queue queue) const { return m_counts[static_cast<int>(queue)]; }

QueueModel::Columns QueueModel::describe() const {
    const auto due = [this](const view::Transaction& t) {
        if (t.to_tell()) return tr("now", "a reminder is due");
        const std::int64_t at = feed::shownDue(t);
        if (t.stored && at) return feed::dayText(t.stored->due);
        return at ? feed::dueShort(at, m_context.feed->nowHlc(), m_context.session->zone()) : QStringLiteral("–");
    };
    // The design gives the queue 264 px: each column begins with what its head needs, and grows with what is listed.
    return {{{"due", tr("due"), 45, Qt::AlignLeft, Tone::Muted}, due},
            {{"state", tr("status"), 80}, [this](const view::Transaction& t) { return feed::statusWord(t, m_context.feed->nowHlc()); }},
            {{"reference", tr("reference"), -1, Qt::AlignLeft, Tone::Reference}, [](const view::Transaction& t) { return feed::referenceText(t); }},
            {{"held", tr("amount"), 98, Qt::AlignRight}, [](const view::Transaction& t) { return t.payment && t.payment->amount.currency.empty() ? QString() : listedAmount(t).minor == 0 ? QStringLiteral("–") : widgets::amountText(listedAmount(t)); }}};
}

QVariant QueueModel::data(const QModelIndex& index, int role) const {
    const auto t = index.isValid() ? find(xidAt(index.row())) : nullptr;
    if (role == widgets::CopyRole) {  // a row that has not been read has only its XID
        QStringList cells;
        if (t && !m_text.isEmpty()) cells << m_columns[State].text(*t) << index.data(DateRole).toString() << feed::partiesText(*t);
        return view::is_request(xidAt(index.row())) ? cells : cells << feed::qs(xidAt(index.row()).text());
    }
    if (!t) return {};
    const std::int64_t now = m_context.feed->nowHlc(), due = feed::shownDue(*t);
    const int column = index.column();
    const auto nameOf = [this](const events::Party& party) { return party.name.empty() ? feed::accountText(party.account, *m_context.session) : feed::qs(party.name); };
    if (m_text.isEmpty() && !stands(*t, now)) {
        if (role == widgets::ToneRole) return int(Tone::Muted);
        if (role == Qt::ToolTipRole) return tr("No longer in this queue. The row is removed when you select another payment");
    }
    switch (role) {
        case Qt::DisplayRole: return m_columns[column].text(*t);
        case Qt::TextAlignmentRole: return widgets::alignment(m_columns[column]);
        case widgets::ToneRole: return int(column == Due && (t->to_tell() || (due && due - now < 3'600'000'000'000)) ? Tone::Reference : m_columns[column].tone);
        case widgets::StateRole: return column == State && !t->stored ? QVariant(int(feed::stateOf(*t, now))) : QVariant();
        case widgets::AmountRole: return column == OnHold && listedAmount(*t).minor != 0 && !(t->payment && t->payment->amount.currency.empty()) ? QVariant::fromValue(listedAmount(*t)) : QVariant();
        case DateRole: return m_text.isEmpty() ? QString() : feed::datedText(t->begun_hlc, m_context.session->zone(), feed::Precision::Minutes);
        case AgeRole: return m_text.isEmpty() ? feed::ageText((now - t->begun_hlc) / 1'000'000'000 * 1'000'000'000) : QString();
        case GlyphRole: return int(feed::statusGlyph(*t, now));
        case PayerRole: return t->payment ? feed::withOtherAmounts(*t->payment, nameOf(t->payment->debtor)) : feed::partiesText(*t);
        case PayeeRole: return t->payment && !m_text.isEmpty() ? nameOf(t->payment->creditor) : QString();  // A queue has no room for it.
        case widgets::TailRole: return column == Reference && listed() == m_reminders && !t->claimed_by.empty() ? QVariant(feed::qs(t->claimed_by)) : QVariant();
        case Qt::AccessibleDescriptionRole:
            return m_text.isEmpty() ? index.data(PayerRole) : QVariant(QStringList{m_columns[State].text(*t), index.data(DateRole).toString(), feed::partiesText(*t)}.join(QStringLiteral(", ")));
        case Qt::ToolTipRole:
            if (column == Reference) return QStringList{feed::partiesText(*t), m_search->differences(t->xid)}.join(u'\n').trimmed();
            if (column == Due && t->to_tell()) return tr("reminder: inform the customer");
            if (column != Due || !due) return {};
            return due == t->look_again_ns ? tr("reminder: %1").arg(feed::hourText(due, now, m_context.session->zone()))
                                           : feed::dueText(due, now, m_context.session->zone());
        default: return {};
    }
}

}  // namespace indoubt::console::desk
