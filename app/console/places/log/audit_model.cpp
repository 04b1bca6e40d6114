// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/audit_model.h"

#include <utility>

#include "client/api/operator_client.h"
#include "events/order_record.h"
#include "feed/queries/ask_again.h"
#include "feed/text/wording.h"
#include "ui/widgets/roles.h"
#include "view/filter/filter.h"

namespace indoubt::console::log {

using widgets::Tone;

namespace {

constexpr std::size_t auditFirst = 200, auditFurther = 5000;  // actions per query
constexpr int writtenAfterMs = 500;                           // by then unforced records have reached the logs

bool isRecord(const view::EventRow& row) { return row.kind == events::EventKind::append && row.is(view::EventRow::is_record); }

bool mayTellOrder(const view::EventRow& row) {
    if (row.kind == events::EventKind::order) return true;
    const auto kind = static_cast<events::RecordKind>(row.what);
    return isRecord(row) && kind != events::RecordKind::begin && events::may_record_action(kind);
}

// Generated traffic starts payments all the time. Only manual payments are audited, and their outcome is shown beside them.
bool tellsOfPaymentByHand(const view::EventRow& row, const view::EventRows& rows, const view::View& view) {
    using events::RecordKind;
    const auto kind = static_cast<RecordKind>(row.what);
    if (!isRecord(row) || !row.is(view::EventRow::coordinator) || row.xid == view::no_xid) return false;
    if (kind != RecordKind::begin && kind != RecordKind::decision && kind != RecordKind::end) return false;
    const auto transaction = view.find(rows.xid(row.xid));
    return transaction && transaction->payment && events::made_by_hand(*transaction->payment);
}

}  // namespace

AuditModel::AuditModel(const feed::Context& context, QObject* parent) : ColumnsModel(parent), m_context(context) {
    m_columns = auditColumns();
    m_written.setSingleShot(true);
    m_written.setInterval(writtenAfterMs);
    connect(&m_written, &QTimer::timeout, this, [this] { ask(Part::Newest); });
    connect(context.feed, &feed::Feed::advanced, this, &AuditModel::watchFor);
    connect(context.feed, &feed::Feed::timeChanged, this, &AuditModel::showNewestPage);
    connect(context.feed, &feed::Feed::connectionChanged, this, [this](const QString& trouble) {
        if (trouble.isEmpty()) ask(Part::Anew);
    });
    connect(context.session, &feed::Session::preferencesChanged, this, &AuditModel::repaint);
    new feed::AskAgain(
        context.feed, [this] { return m_active && !m_held && !m_asking && !m_list->completeUntil.exact(); }, [this] { ask(Part::Anew); },
        this);
}

AuditLook AuditModel::look() const { return {m_context.session->zone(), m_context.session->unmasked(), m_context.feed->liveHlc()}; }

void AuditModel::setActive(bool active) {
    m_active = active;
    if (active) ask(m_list->orders.empty() ? Part::Anew : Part::Newest);
}

void AuditModel::setFilter(const QString& filter) {
    if (filter.trimmed() == m_filter) return;
    m_filter = filter.trimmed();
    showNewestPage();
}

void AuditModel::showOlderPage() {
    if (!hasOlderPage()) return;
    m_pageEndHlc = m_list->orders.back().hlc + 1;
    ask(Part::Anew);
}

void AuditModel::showNewestPage() {
    m_pageEndHlc = 0;
    ask(Part::Anew);
}

void AuditModel::setSort(AuditSort sort) {
    if (sort == m_sort) return;
    m_sort = sort;
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
    arrange();
}

void AuditModel::setHeld(bool held) {
    m_held = held;
    if (!held && m_next) take(std::exchange(m_next, nullptr));
}

// New actions arrive as ordinary events, but the details of their payments come from the cluster.
void AuditModel::watchFor(const feed::FeedDelta& delta) {
    if (!m_active || !m_context.feed->isLive()) return;
    bool any = false, byHand = m_written.isActive();
    const view::EventRows& rows = m_context.feed->rows();
    rows.scan(delta.firstRow, delta.endRow, [&](std::size_t, view::RowId, const view::EventRow& row) {
        any = any || mayTellOrder(row);
        byHand = byHand || tellsOfPaymentByHand(row, rows, m_context.feed->view());
        return !any || !byHand;
    });
    if (any) ask(Part::Newest);
    if (byHand && !m_written.isActive()) m_written.start();
}

// One query runs at a time. A request made meanwhile runs next.
void AuditModel::ask(Part part) {
    if (part == Part::Anew) {
        ++m_generation;
        m_anew = true;
    }
    m_newest = m_newest || part == Part::Newest;
    if (!m_active || m_asking) return;
    goOn();
}

void AuditModel::goOn() {
    AuditListPtr known = m_next ? m_next : m_list;
    const bool anew = std::exchange(m_anew, false), newest = std::exchange(m_newest, false);
    const bool older = !anew && !newest;
    if (older && (!known->more || known->orders.size() >= auditPageSize || !m_problem.isEmpty())) return;
    client::OrderQuestion question;
    const std::string written = view::filter_naming(m_filter.toStdString(), m_context.session->actor());
    question.filter = view::filter_in_utc(written, feed::clockOf(m_context.session->zone()), m_context.feed->nowHlc());
    question.limit = older ? auditFurther : auditFirst;
    if (m_context.feed->isPast()) question.until_hlc = m_context.feed->nowHlc() + 1;
    if (!isNewestPage()) question.until_hlc = m_pageEndHlc;
    if (older) question.until_hlc = known->orders.back().hlc + 1;
    if (anew) {
        const auto empty = std::make_shared<AuditList>();
        empty->opened = m_opened;
        known = empty;
    }
    m_asking = true;
    m_context.executor->run(
        this, {},
        [question, known, older, sort = m_sort](client::OperatorClient& client) -> base::Result<AuditListPtr> {
            auto answer = client.orders(question);
            if (!answer) return answer.error();
            return auditJoined(*known, *answer, older, sort);
        },
        [this, anew, older, generation = m_generation, sort = m_sort](const base::Result<AuditListPtr>& answer) {
            m_asking = false;
            m_asked = true;
            if (answer && sort != m_sort) {  // The answer would undo the new order, so the query is repeated.
                m_anew = m_anew || anew;
                m_newest = true;
            } else if (generation == m_generation) {
                m_problem = answer ? QString() : feed::errorText(answer.error());
                if (!answer)
                    take(anew ? std::make_shared<const AuditList>() : m_list);
                else if (m_held && !anew && (m_next || !older || sort != AuditSort{}))
                    hold(*answer);
                else
                    take(*answer);
            }
            if (m_active) goOn();
        });
}

// While the list is held, rows keep their positions and new ones are only counted. The outcomes of their payments are still updated.
void AuditModel::hold(const AuditListPtr& list) {
    m_next = list;
    if (const AuditListPtr now = auditRefreshed(*m_list, *list)) {
        m_list = now;
        repaint();
    }
    emit waiting(auditRowsAfter(*list, m_list->orders.empty() ? 0 : m_list->orders.front().hlc));
}

void AuditModel::take(AuditListPtr list) {
    m_next.reset();
    beginResetModel();
    m_list = std::move(list);
    endResetModel();
    emit waiting(0);
    emit listed();
    if (!isArranged()) arrange();  // The order or the expanded groups changed while this list was built.
}

// Takes a rearranged list of the same actions. It lacks the pending ones, so they are queried again.
void AuditModel::takeChanged(const AuditListPtr& list) {
    const bool waited = m_next != nullptr;
    take(list);
    if (waited) ask(Part::Newest);
}

const view::GivenOrder* AuditModel::orderAt(int row) const {
    return row < 0 || row >= rowCount() ? nullptr : &auditOrderAt(*m_list, m_list->shown[static_cast<std::size_t>(row)]);
}

bool AuditModel::isHead(int row) const {
    return row >= 0 && row < rowCount() && auditIsHead(*m_list, m_list->shown[static_cast<std::size_t>(row)]);
}

bool AuditModel::isOpen(int row) const { return isHead(row) && m_list->opened.contains(auditHeadKey(*orderAt(row))); }

void AuditModel::toggle(int row) {
    if (!isHead(row)) return;
    const std::string key = auditHeadKey(*orderAt(row));
    if (m_opened.erase(key) == 0) m_opened.insert(key);
    arrange();
}

// Applies the chosen order and expanded groups. If they or the list change meanwhile, the result is discarded.
void AuditModel::arrange() {
    m_context.executor->background(
        this, {}, [list = m_list, opened = m_opened, sort = m_sort] { return auditOpened(*list, opened, sort); },
        [this, list = m_list](const AuditListPtr& now) {
            if (m_list == list && now->opened == m_opened && now->sort == m_sort)
                takeChanged(now);
            else if (!isArranged())
                arrange();
        });
}

int AuditModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_list->shown.size()); }

QVariant AuditModel::headerData(int section, Qt::Orientation orientation, int role) const {
    QVariant head = ColumnsModel::headerData(section, orientation, role == Qt::AccessibleTextRole ? int(Qt::DisplayRole) : role);
    if (!head.isValid() || role != Qt::DisplayRole || static_cast<AuditColumn>(section) != m_sort.column) return head;
    return head.toString() + (m_sort.down ? QStringLiteral(" ↓") : QStringLiteral(" ↑"));
}

QVariant AuditModel::data(const QModelIndex& index, int role) const {
    const auto* order = orderAt(index.row());
    if (!order) return {};
    const auto column = static_cast<AuditColumn>(index.column());
    switch (role) {
        case Qt::DisplayRole:
        case Qt::ToolTipRole:
            return m_columns[index.column()].text(*order, look());
        case widgets::PlateRole:
            if (const QString node = m_columns[index.column()].text(*order, look()); column == AuditColumn::Node && !node.isEmpty())
                return node;
            return {};
        case widgets::GlyphRole:
            if (column != AuditColumn::Action || !isHead(index.row())) return {};
            return int(isOpen(index.row()) ? theme::Glyph::ChevronDown : theme::Glyph::ChevronRight);
        case widgets::ToneRole:
            return int(column == AuditColumn::Payment && !order->xid.empty() ? Tone::Reference : m_columns[index.column()].tone);
        default:
            return {};
    }
}

}  // namespace indoubt::console::log
