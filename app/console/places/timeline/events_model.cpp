// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/events_model.h"

#include <QDateTime>

#include "events/notes.h"
#include "feed/text/reasons.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/log/facts.h"
#include "places/timeline/axis.h"
#include "places/timeline/scene_builder.h"
#include "ui/widgets/roles.h"
#include "ui/widgets/typed_text.h"
#include "view/fold/view.h"

namespace indoubt::console::timeline {

using events::EventKind;
using feed::countText;
using feed::qs;

EventsModel::EventsModel(const feed::Session* session, QObject* parent)
    : ColumnsModel(parent), m_model(std::make_shared<view::TimelineModel>()), m_session(session) {
    m_columns = describe();
}

void EventsModel::setModel(std::shared_ptr<const view::TimelineModel> model) {
    const auto& before = m_model->events;
    const auto& after = model->events;
    const bool grows = model->xid == m_model->xid && !before.empty() && after.size() >= before.size() &&
                       std::equal(before.begin(), before.end(), after.begin(),
                                  [](const events::Event& a, const events::Event& b) { return a.ref() == b.ref(); });
    if (!grows) {
        beginResetModel();
        m_model = std::move(model);
        endResetModel();
        return;
    }
    const int old = static_cast<int>(before.size()), now = static_cast<int>(after.size());
    if (now > old) beginInsertRows({}, old, now - 1);
    m_model = std::move(model);
    if (now > old) endInsertRows();
    // A write that was syncing may be durable by now.
    emit dataChanged(index(0, OnDisk), index(old - 1, OnDisk));
}

int EventsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_model->events.size()); }

QString EventsModel::causes(const events::Event& event) const {
    QStringList numbers;
    for (const events::EventRef& cause : event.causes)
        if (const int at = m_model->index_of(cause); at >= 0) numbers << QString::number(at + 1);
    if (numbers.isEmpty()) return event.causes.empty() ? QString() : tr("not traced");
    return QLatin1Char('#') + numbers.join(QLatin1Char(' '));
}

void EventsModel::setShort(bool brief) {
    m_short = brief;
    m_columns = describe();
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    repaint();
}

QString EventsModel::widest(Column column) const {
    // Asked at each new event: of a payment that is stuck for hours, with thousands, both ends tell enough.
    constexpr int end_rows = 250;
    QString longest;
    for (int row = column == Number ? rowCount() - 1 : 0; row >= 0 && row < rowCount(); ++row) {
        if (row == end_rows) row = std::max(row, rowCount() - end_rows);
        if (const QString one = m_columns[column].text(row); one.size() > longest.size()) longest = one;
    }
    return longest;
}

QString EventsModel::sinceText(qint64 ns) const {
    if (ns < 1000) return QStringLiteral("0");
    if (!m_short) return tickText(ns, 1000);
    const int decimals = ns < 1'000'000'000 ? 3 : ns < 10'000'000'000 ? 1 : 0;
    const QString digits = QString::number(static_cast<double>(ns) / 1e6, 'f', decimals);
    const QString whole = digits.section(u'.', 0, 0), rest = digits.mid(whole.size());
    return u'+' + countText(whole.toULongLong()) + rest;
}

QString EventsModel::recordText(std::uint64_t lsn, const QString& word) const {
    return m_short ? tr("record %1").arg(countText(lsn)) : tr("record %1, %2").arg(countText(lsn), word);
}

QString EventsModel::onDisk(int row) const {
    const events::Event& e = at(row);
    if (e.fault != 0 && e.kind != EventKind::append) return tr("rule %1").arg(e.fault);
    switch (e.kind) {
        case EventKind::append:
            // Read from a log it is on disk, forced or not; nobody saw it being written.
            if (!e.durable) return e.record() && e.record()->forced ? recordText(e.lsn, tr("on disk")) : tr("record %1, lazy").arg(countText(e.lsn));
            for (const view::TimelineWrite& write : m_model->writes)
                if (write.append == row && write.durable < 0 && write.lost) return tr("record %1, lost").arg(countText(e.lsn));
            return recordText(e.lsn, tr("syncing"));
        case EventKind::durable:
            return recordText(e.lsn, tr("forced"));
        case EventKind::sync:
            if (m_short) return tr("to record %1").arg(countText(e.lsn));
            return e.note() ? tr("up to record %1, %2").arg(countText(e.lsn), feed::ageText(e.note()->duration_ns))
                            : tr("up to record %1").arg(countText(e.lsn));
        case EventKind::decide: {
            QStringList quorum;
            for (const events::EventRef& cause : e.causes)
                if (const int at = m_model->index_of(cause); at >= 0 && !m_model->events[static_cast<std::size_t>(at)].peer.empty())
                    quorum << qs(m_model->events[static_cast<std::size_t>(at)].peer.name());
            quorum.sort();
            return quorum.isEmpty() ? QString() : (m_short ? QStringLiteral("%1") : tr("quorum: %1")).arg(feed::listed(quorum));
        }
        case EventKind::restart:
            return e.note() && e.note()->count ? feed::counted(e.note()->count, tr("1 record replayed"), tr("%1 records replayed")) : QString();
        case EventKind::lock:
        case EventKind::apply:
        case EventKind::undo:
            return e.note() && e.note()->amount.minor
                       ? feed::amountText(e.note()->amount.minor, e.note()->amount.currency, e.kind == EventKind::apply)
                       : QString();
        case EventKind::crash:
        case EventKind::timer:
        case EventKind::ask:
        case EventKind::vote:
            return e.note() ? feed::localized(e.note()->text) : QString();
        case EventKind::fault_on:
            return e.note() ? feed::localized(base::fault_rule(e.note()->text.english())) : QString();
        case EventKind::order:
            return e.note() && e.note()->order ? feed::reasonText(e.note()->order->facts, events::as_given(*e.note()->order).reason) : QString();
        default:
            return {};
    }
}

QString EventsModel::title(const events::Event& e) const {
    // "crash fault: crash before force COMMIT at T": the sign and the plate say half of it.
    if (e.kind == EventKind::crash && e.topic() == events::NoteTopic::injected_crash)
        return qs(e.note()->detail().english()).section(QStringLiteral(" at "), 0, 0);
    // Which votes it rests on stands beside it.
    if (e.kind == EventKind::decide && e.note() && e.note()->outcome == events::Outcome::commit) return log::kindText(e);
    return log::titleText(e);
}

EventsModel::Columns EventsModel::describe() const {
    using widgets::Tone;
    constexpr auto left = Qt::AlignLeft, right = Qt::AlignRight;
    const auto bytes = [this](int row) {
        const bool none = at(row).kind == EventKind::durable || std::holds_alternative<std::monostate>(at(row).payload);
        return none ? QString() : countText(static_cast<std::uint64_t>(log::recordedSize(at(row))));
    };
    return {{{"number", QStringLiteral("#"), 44, right, Tone::Muted}, [](int row) { return countText(static_cast<std::uint64_t>(row) + 1); }},
            {{"node", {}, 34}, [this](int row) { return qs(at(row).node.name()); }},
            {{"since", m_short ? tr("ms") : tr("elapsed"), 100, right, Tone::Mono}, [this](int row) { return sinceText(at(row).hlc - m_model->begin_hlc); }},
            {{"event", tr("event"), 214}, [this](int row) { return title(at(row)); }},
            {{"on_disk", tr("details"), -1, left, Tone::Muted}, [this](int row) { return onDisk(row); }},
            {{"bytes", tr("bytes"), 72, right, Tone::Muted}, bytes},
            {{"caused_by", tr("caused by"), 170, left, Tone::Muted}, [this](int row) { return causes(at(row)); }}};
}

QVariant EventsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const events::Event& e = at(index.row());
    switch (role) {
        case Qt::DisplayRole:
            return m_columns[index.column()].text(index.row());
        case Qt::TextAlignmentRole:
            return widgets::alignment(m_columns[index.column()]);
        case widgets::ToneRole:
            return static_cast<int>(m_columns[index.column()].tone);
        case widgets::GlyphRole:
            return index.column() == Title ? QVariant(static_cast<int>(log::eventGlyph(e))) : QVariant();
        case widgets::PlateRole:
            return index.column() == Node ? QVariant(qs(e.node.name())) : QVariant();
        case widgets::FaultRole:
            if (index.column() == OnDisk)
                for (const view::TimelineMark* mark : faultMarks(*m_model))
                    if (mark->event == index.row()) return QString(QLatin1String(""));
            return {};
        case Qt::ToolTipRole: {
            const QString detail = log::detailText(e, m_session);
            return index.column() == Title && !detail.isEmpty() ? QVariant(detail) : QVariant();
        }
        default:
            return {};
    }
}

QVariant EventsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const bool spoken = orientation == Qt::Horizontal && role == Qt::AccessibleTextRole && section == Node;
    return spoken ? tr("node") : ColumnsModel::headerData(section, orientation, role);
}

std::string EventsModel::asCsv(bool asFile) const {
    const base::CsvStyle style = widgets::csvStyle();
    const base::CsvCells heads{"number", "node", "time_utc", "since_first_us", "event", "detail", "bytes", "caused_by", "xid"};
    std::string csv = asFile ? style.header(heads) : style.line(heads);
    for (int row = 0; row < rowCount(); ++row) {
        const events::Event& e = at(row);
        const auto text = [&](Column column) { return widgets::withoutIsolates(m_columns[column].text(row)).toStdString(); };
        const QString time = QDateTime::fromMSecsSinceEpoch(e.hlc / 1'000'000, Qt::UTC).toString(QStringLiteral("yyyy-MM-ddTHH:mm:ss")) + QStringLiteral(".%1Z").arg(e.hlc / 1000 % 1'000'000, 6, 10, QLatin1Char('0'));
        csv += style.line({base::csv_count(row + 1), e.node.name(), base::csv_time(time.toStdString()), base::csv_count((e.hlc - m_model->begin_hlc) / 1000),
                           text(Title), text(OnDisk), base::csv_number(text(Bytes)), text(CausedBy), e.xid.text()});
    }
    return csv;
}

}  // namespace indoubt::console::timeline
