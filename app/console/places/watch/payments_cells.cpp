// SPDX-License-Identifier: GPL-3.0-or-later
// What a cell of the payments list says. Made when asked: only the visible rows cost anything.
#include "feed/text/cause_words.h"
#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "view/fold/why.h"
#include "places/watch/payments_columns.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::watch {

using feed::qs;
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
    const QString arrow = feed::sortArrow(m_sort, section);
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
    if (!transaction) return {};
    return cell(*transaction, index.column(), role);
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
            if (column == LastEvent && !t.reason.empty()) return feed::said(view::why_aborted(t));
            if (column == Parties && t.payment) return QStringLiteral("%1 → %2").arg(feed::accountText(t.payment->debtor.account, *m_context.session), feed::accountText(t.payment->creditor.account, *m_context.session));
            return {};
        case widgets::ToneRole: return int(column == Due && isSoon(t, feed.nowHlc()) ? Tone::Reference : m_columns[column].tone);
        case widgets::StateRole: return column == State ? QVariant(int(feed::stateOf(t))) : QVariant();
        case widgets::FaultRole: return {};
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
