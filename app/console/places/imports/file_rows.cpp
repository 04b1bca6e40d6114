// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_rows.h"

#include <algorithm>
#include <string_view>

#include "feed/text/days.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/imports/file_sort.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::imports {

using feed::qs;
using widgets::Tone;

FileRows::FileRows(const feed::Context& context, FileRun& run, QObject* parent) : SortedModel(parent), m_context(context), m_run(run) {
    m_columns = describe();
    connect(&run, &FileRun::changed, this, &FileRows::arrange);
    connect(&run, &FileRun::rowsChanged, this, &FileRows::repaint);
    connect(&run, &FileRun::allowedChanged, this, &FileRows::repaint);
    connect(context.session, &feed::Session::preferencesChanged, this, &FileRows::repaint);
    arrange();
}

void FileRows::showOnly(std::optional<Standing> standing) {
    if (m_only == standing) return;
    m_only = standing;
    arrange();
}

void FileRows::setSort(const widgets::ChosenSort& sort) {
    if (m_run.stage() == Stage::Paying) return;
    markSort(sort);
    putInOrder();
}

// Sorts on a worker, because 100,000 rows would freeze the window. The old order is shown until then.
void FileRows::putInOrder() {
    m_sorting.request_stop();
    auto look = [rows = m_rows, content = m_run.content(), sort = m_sort](const std::stop_token& stop, const auto& tell) {
        auto sorted = inOrder(rows, content, sort, stop);
        if (!stop.stop_requested()) tell(std::move(sorted));
    };
    m_sorting = m_context.executor->scan<std::vector<std::int32_t>>(this, std::move(look),
                                                                    [this](std::vector<std::int32_t> rows) { take(std::move(rows)); });
}

// Reorders the same rows and keeps the selection.
void FileRows::take(std::vector<std::int32_t> rows) {
    emit layoutAboutToBeChanged({}, VerticalSortHint);
    m_rows.swap(rows);
    const auto slot = [](std::int32_t row) {
        return static_cast<std::size_t>(row + static_cast<std::ptrdiff_t>(standings));
    };  // includes group headings
    std::vector<int> now(standings + m_run.file()->orders.size());
    for (std::size_t i = 0; i < m_rows.size(); ++i) now[slot(m_rows[i])] = static_cast<int>(i);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex& one : before) after << index(now[slot(rows[static_cast<std::size_t>(one.row())])], one.column());
    changePersistentIndexList(before, after);
    emit layoutChanged({}, VerticalSortHint);
}

void FileRows::arrange() {
    if (m_run.stage() == Stage::Paying && !m_rows.empty()) return repaint();
    m_sorting.request_stop();
    beginResetModel();
    m_rows.clear();
    m_repeats = m_dated = false;
    const bool known = m_run.preview() && (m_run.stage() == Stage::Ready || m_run.stage() == Stage::Paying || m_run.stage() == Stage::Done);
    if (m_only && (!known || in(m_run.totals(), *m_only).payments == 0)) m_only.reset();
    if (known) {
        const std::size_t count = m_run.file()->orders.size();
        std::array<std::vector<std::int32_t>, standings> kinds;
        for (std::size_t i = 0; i < count; ++i) {
            kinds[static_cast<std::size_t>(m_run.standing(i))].push_back(static_cast<std::int32_t>(i));
            m_repeats = m_repeats || m_run.earlier(i).has_value();
            m_dated = m_dated || !m_run.file()->orders[i].execution_date.empty();
        }
        m_rows.reserve(count + standings);
        for (std::size_t kind = 0; kind < standings; ++kind) {
            if (kinds[kind].empty() || (m_only && static_cast<std::size_t>(*m_only) != kind)) continue;
            m_rows.push_back(-1 - static_cast<std::int32_t>(kind));
            m_rows.insert(m_rows.end(), kinds[kind].begin(), kinds[kind].end());
        }
    }
    endResetModel();
    if (m_sort && !m_rows.empty()) putInOrder();
}

std::optional<std::size_t> FileRows::orderAt(int row) const {
    if (row < 0 || row >= rowCount() || m_rows[static_cast<std::size_t>(row)] < 0) return std::nullopt;
    return static_cast<std::size_t>(m_rows[static_cast<std::size_t>(row)]);
}

std::optional<Standing> FileRows::headAt(int row) const {
    if (row < 0 || row >= rowCount() || m_rows[static_cast<std::size_t>(row)] >= 0) return std::nullopt;
    return static_cast<Standing>(-1 - m_rows[static_cast<std::size_t>(row)]);
}

int FileRows::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_rows.size()); }

QString FileRows::whyText(std::size_t order) const {
    std::string code;
    Text reason, remark;
    if (const auto* result = m_run.result(order)) {
        reason = result->reason;
        code = result->code;
        remark = result->remark;
    } else if (const auto* row = m_run.foreseen(order)) {
        reason = row->reason;
        code = row->code;
        remark = row->remark;
    }
    // Another column names the earlier payment, so only the suspicion is shown.
    const auto& earlier = m_run.earlier(order);
    if (m_run.standing(order) == Standing::PaidBefore) reason.clear();
    if (m_run.standing(order) == Standing::Suspected && earlier) reason = earlier->suspicion;
    const bool withdrawn = m_run.standing(order) == Standing::Suspected && earlier && !earlier->withdrawn_by.empty();
    QString text = withdrawn ? tr("cancelled by %1: %2").arg(qs(earlier->withdrawn_by), feed::localized(earlier->withdrawn_reason))
                             : feed::localized(reason.empty() ? remark : reason);
    const auto& one = m_run.file()->orders[order];
    for (const auto* party : {&one.debtor, &one.creditor})  // masked here, too
        if (!party->account.empty()) text.replace(qs(party->account), feed::accountText(party->account, *m_context.session));
    return code.empty() || text.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, qs(code));
}

QString FileRows::earlierText(std::size_t order) const {
    const auto& earlier = m_run.earlier(order);
    if (!earlier) return {};
    const QString name = qs(!earlier->reference.empty()       ? earlier->reference
                            : !earlier->end_to_end_id.empty() ? earlier->end_to_end_id
                                                              : earlier->xid.short_text());
    if (!earlier->parked_until.empty()) return tr("%1, scheduled for %2").arg(name, feed::dayText(earlier->parked_until));
    if (!earlier->withdrawn_by.empty()) return tr("%1, cancelled on %2").arg(name, feed::dayText(earlier->withdrawn_on));
    return earlier->paid_on.empty() ? name : QStringLiteral("%1, %2").arg(name, feed::dayText(earlier->paid_on));
}

FileRows::Columns FileRows::describe() const {
    constexpr auto left = Qt::AlignLeft;
    const auto of = [this](QString (*text)(const workload::PaymentOrder& order, const feed::Session& session)) {
        return [this, text](std::size_t order) { return text(m_run.file()->orders[order], *m_context.session); };
    };
    using Order = workload::PaymentOrder;
    using Session = feed::Session;
    const auto reference = of([](const Order& one, const Session&) { return feed::referenceText(one.refs); });
    const auto parties = of([](const Order& one, const Session&) { return feed::partiesText(one.debtor, one.creditor); });
    const auto account = of([](const Order& one, const Session& session) { return feed::accountText(one.creditor.account, session); });
    const auto amount = of([](const Order& one, const Session&) { return feed::amountText(one.amount.minor, one.amount.currency); });
    const auto day =
        of([](const Order& one, const Session&) { return one.execution_date.empty() ? QString() : feed::dayText(one.execution_date); });
    return {{{"state", tr("status"), 116}, [this](std::size_t order) { return wordOf(m_run.standing(order)); }},
            {{"row", tr("line"), 68, left, Tone::Muted},
             of([](const Order& one, const Session&) { return feed::localized(msg("line %1", one.line)); })},
            {{"reference", tr("reference"), 140, left, Tone::Reference}, reference},
            {{"parties", tr("debtor → creditor"), -1}, parties},
            {{"name_check", tr("name check"), 100},
             [this](std::size_t order) { return feed::localized(base::term(word(m_run.foreseen(order)->name_check))); }},
            {{"creditor_account", tr("creditor account"), 176, left, Tone::MonoMuted}, account},
            {{"amount", tr("amount"), 124, Qt::AlignRight}, amount},
            {{"day", tr("execution date"), 112, left, Tone::Muted}, day},
            {{"why", tr("details"), 340}, [this](std::size_t order) { return whyText(order); }},
            {{"earlier", tr("earlier payment"), 200}, [this](std::size_t order) { return earlierText(order); }}};
}

QVariant FileRows::headData(Standing standing, int column, int role) const {
    if (column != 0) return {};
    switch (role) {
        case Qt::DisplayRole:
        case widgets::GroupRole:
            return groupWordOf(standing, m_run.stage() != Stage::Ready);
        case widgets::TailRole: {
            const Total& total = in(m_run.totals(), standing);
            return QStringLiteral("%1  ·  %2").arg(feed::countText(total.payments), feed::amountsText(total.sums));
        }
        case widgets::GlyphRole:
            return int(glyphOf(standing));
        default:
            return {};
    }
}

QVariant FileRows::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const int column = index.column();
    if (const auto head = headAt(index.row())) return headData(*head, column, role);
    const auto place = orderAt(index.row());
    if (!place) return {};
    const std::size_t order = *place;
    switch (role) {
        case Qt::DisplayRole:
            return m_columns[column].text(order);
        case Qt::CheckStateRole:
            if (column != State || m_run.stage() != Stage::Ready || m_run.standing(order) != Standing::Suspected) return {};
            return int(m_run.allowed(order) ? Qt::Checked : Qt::Unchecked);
        case widgets::GlyphRole:
            return column == State ? QVariant(int(glyphOf(m_run.standing(order)))) : QVariant();
        case widgets::AmountRole:
            return column == Amount ? QVariant::fromValue(feed::amountOf(m_run.file()->orders[order].amount)) : QVariant();
        case Qt::ToolTipRole:
            return column == Where ? QVariant(feed::localized(m_run.file()->orders[order].where)) : QVariant();
        default:
            return columnData(column, role);
    }
}

Qt::ItemFlags FileRows::flags(const QModelIndex& index) const {
    const auto usual = QAbstractTableModel::flags(index);
    return index.data(Qt::CheckStateRole).isValid() ? usual | Qt::ItemIsUserCheckable : usual;
}

bool FileRows::setData(const QModelIndex& index, const QVariant& value, int role) {
    const auto order = orderAt(index.row());
    if (role != Qt::CheckStateRole || !order || !index.siblingAtColumn(State).data(Qt::CheckStateRole).isValid()) return false;
    m_run.allow(*order, value.toInt() == int(Qt::Checked));
    return true;
}

}  // namespace indoubt::console::imports
