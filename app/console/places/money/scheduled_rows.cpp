// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/scheduled_rows.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/series_words.h"
#include "feed/text/wording.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"
#include "view/filter/filter.h"
#include "view/fold/text_match.h"
#include "view/queries/request_rows.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;

namespace {

// The sort key of a payment for each column.
widgets::SortKey scheduledKey(const view::ScheduledRow& row, int column) {
    const events::Payment& payment = *row.payment();
    const auto letters = [](const std::string& text) { return widgets::SortKey{view::lower(text), 0, text.empty()}; };
    switch (column) {
        case ScheduledRows::State:
            return {{}, row.held() ? 1 : 0, false};
        case ScheduledRows::Reference:
            return letters(events::best_reference(payment));
        case ScheduledRows::Parties:
            return letters(payment.debtor.name + ' ' + payment.creditor.name);
        case ScheduledRows::Account:
            return letters(payment.creditor.account);
        case ScheduledRows::Amount:
            return {payment.amount.currency.code(), payment.amount.minor, false};
        case ScheduledRows::Since:
            return {{}, row.scheduled_hlc, false};
        case ScheduledRows::Day:
            return {row.due(), 0, false};
        default:
            return letters(payment.refs.file);
    }
}

}  // namespace

ScheduledList listScheduled(const view::View& view, const std::string& filter, std::int64_t now_ns, view::Zone zone,
                            const widgets::ChosenSort& sort, const std::set<std::string>& cancelled) {
    ScheduledList list;
    list.filtered = !filter.empty();
    const auto wanted = view::Filter::parse(filter, view::Scope::payments);
    if (!wanted) {
        list.problem = feed::localized(wanted.error().message);
        return list;
    }
    view::FilterContext about;
    about.view = &view;
    about.now_hlc = now_ns;
    about.zone = zone;
    for (auto& row : view.scheduled())
        if (!row.over && !cancelled.contains(row.key()) && (wanted->empty() || wanted->matches(*view::request_row(row), about)))
            list.rows.push_back(std::move(row));
    if (sort) {
        widgets::Sorting<std::int32_t> sorting;
        for (const auto& row : list.rows) {
            sorting.emplace_back(scheduledKey(row, sort->column), static_cast<std::int32_t>(sorting.size()));
        }
        widgets::putInOrder(sorting, sort->down);
        for (const auto& [key, place] : sorting) list.order.push_back(place);
        return list;
    }
    for (std::int32_t place = 0; const auto& row : list.rows) {  // by day, as the view has them
        if (list.days.empty() || list.days.back().due != row.due()) {
            list.order.push_back(-1 - static_cast<std::int32_t>(list.days.size()));
            list.days.push_back({row.due(), 0, {}});
        }
        list.order.push_back(place++);
        ++list.days.back().payments;
        events::add(list.days.back().sums, row.payment()->amount);
    }
    return list;
}

ScheduledRows::ScheduledRows(const feed::Context& context, QObject* parent) : SortedModel(parent), m_context(context) {
    m_columns = describe();
    connect(context.session, &feed::Session::preferencesChanged, this, &ScheduledRows::repaint);
    connect(context.selection, &feed::Selection::storyOutdated, this, [this] { setFilter(m_filter); });
}

void ScheduledRows::setFilter(const QString& filter) {
    m_filter = filter.trimmed();
    m_asked = false;
    m_wanted = true;
    refresh();
}

void ScheduledRows::setSort(const widgets::ChosenSort& sort) {
    markSort(sort);
    m_asked = false;
    m_wanted = true;
    refresh();
}

void ScheduledRows::refresh() {
    if (const std::int64_t moment = m_context.feed->pastHlc(); moment != m_moment) {  // a different fold has its own version numbers
        m_moment = moment;
        m_asked = false;
        m_wanted = true;
    }
    const std::uint64_t version = m_context.feed->view().scheduled_version();
    if (m_asked && version == m_version) return;
    m_asked = true;
    m_version = version;
    ask();
}

void ScheduledRows::ask() {
    if (m_asking) {
        m_again = true;
        return;
    }
    m_asking = true;
    auto work = [view = m_context.feed->view(), filter = m_filter.toStdString(), now = m_context.feed->nowHlc(),
                 zone = feed::clockOf(m_context.session->zone()), sort = m_sort](const std::set<std::string>& cancelled) {
        return std::make_shared<const ScheduledList>(listScheduled(view, filter, now, zone, sort, cancelled));
    };
    const auto done = [this](const std::shared_ptr<const ScheduledList>& list) {
        m_asking = false;
        if (m_held && !m_wanted) {
            m_next = list;
            emit waiting(std::max(1, static_cast<int>(list->rows.size()) - static_cast<int>(m_list->rows.size())));
        } else {
            take(list);
        }
        if (std::exchange(m_again, false))
            ask();
        else
            m_wanted = false;
    };
    const auto isAway = [](const view::NodeRow& node) { return node.coordinator && node.state != view::NodeState::up; };
    if (!m_context.feed->actable() || !m_context.executor->hasClient() || std::ranges::none_of(m_context.feed->view().nodes(), isAway))
        return m_context.executor->background(
            this, {}, [work] { return work({}); }, done);
    // A coordinator withdraws a cancelled payment only when it returns. Until then, only the service knows.
    const auto ask = [work](client::OperatorClient& client) -> base::Result<std::shared_ptr<const ScheduledList>> {
        std::set<std::string> cancelled;
        if (const auto ended = client.scheduled("state:withdrawn", std::numeric_limits<std::size_t>::max()))
            for (const client::ParkedPayment& one : ended->payments) cancelled.insert(one.payment->idempotency_key);
        return work(cancelled);
    };
    m_context.executor->run(this, {}, ask, [done, shown = m_list](const auto& list) { done(list ? *list : shown); });
}

void ScheduledRows::setHeld(bool held) {
    m_held = held;
    if (!held && m_next) take(m_next);
}

void ScheduledRows::take(std::shared_ptr<const ScheduledList> list) {
    m_next.reset();
    beginResetModel();
    m_list = std::move(list);
    endResetModel();
    emit waiting(0);
    emit listed();
}

const view::ScheduledRow* ScheduledRows::rowAt(int row) const {
    if (row < 0 || row >= rowCount()) return nullptr;
    const std::int32_t place = m_list->order[static_cast<std::size_t>(row)];
    return place < 0 ? nullptr : &m_list->rows[static_cast<std::size_t>(place)];
}

int ScheduledRows::rowOf(const std::string& key) const {
    for (int row = 0; row < rowCount(); ++row)
        if (const auto* one = rowAt(row); one && one->key() == key) return row;
    return -1;
}

int ScheduledRows::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_list->order.size()); }

ScheduledRows::Columns ScheduledRows::describe() const {
    using Row = view::ScheduledRow;
    constexpr auto left = Qt::AlignLeft;
    const auto reference = [](const Row& row) { return feed::referenceText(row.payment()->refs); };
    const auto parties = [](const Row& row) {
        return feed::withOtherAmounts(*row.payment(), feed::partiesText(row.payment()->debtor, row.payment()->creditor));
    };
    const auto account = [this](const Row& row) { return feed::accountText(row.payment()->creditor.account, *m_context.session); };
    const auto amount = [](const Row& row) { return feed::amountText(row.payment()->amount.minor, row.payment()->amount.currency); };
    const auto taken = [this](const Row& row) {
        return feed::timeText(row.scheduled_hlc, m_context.session->zone(), feed::Precision::Minutes);
    };
    const auto remark = [](const Row& row) {
        return row.payment()->recurrence ? feed::seriesText(*row.payment()->recurrence) : qs(row.payment()->refs.file);
    };
    return {{{"state", tr("status"), 136}, [](const Row& row) { return feed::statusWord(*view::request_row(row), 0); }},
            {{"reference", tr("reference"), 148, left, Tone::Reference}, reference},
            {{"parties", tr("debtor → creditor"), -1}, parties},
            {{"creditor_account", tr("creditor account"), 190, left, Tone::MonoMuted}, account},
            {{"amount", tr("amount"), 128, Qt::AlignRight}, amount},
            {{"taken", tr("accepted"), 116, left, Tone::MonoMuted}, taken},
            {{"remark", tr("remark"), 260, left, Tone::Muted}, remark},
            {{"day", tr("execution date"), 124, left, Tone::Muted}, [](const Row& row) { return feed::dayText(row.due()); }}};
}

QVariant ScheduledRows::headData(const ScheduledDay& day, int column, int role) const {
    if (column != 0) return {};
    switch (role) {
        case Qt::DisplayRole:
        case widgets::GroupRole:
            return feed::dayText(day.due);
        case widgets::TailRole:
            return QStringLiteral("%1  ·  %2")
                .arg(feed::counted(day.payments, tr("1 payment"), tr("%1 payments")), feed::amountsText(day.sums));
        case widgets::GlyphRole:
            return int(theme::Glyph::Clock);
        default:
            return {};
    }
}

QVariant ScheduledRows::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const int column = index.column();
    const auto* row = rowAt(index.row());
    if (!row)
        return headData(m_list->days[static_cast<std::size_t>(-1 - m_list->order[static_cast<std::size_t>(index.row())])], column, role);
    switch (role) {
        case Qt::DisplayRole:
            return m_columns[column].text(*row);
        case widgets::GlyphRole:
            return column == State ? QVariant(int(feed::statusGlyph(*view::request_row(*row)))) : QVariant();
        case widgets::AmountRole:
            return column == Amount ? QVariant::fromValue(feed::amountOf(row->payment()->amount)) : QVariant();
        default:
            return columnData(column, role);
    }
}

}  // namespace indoubt::console::money
