// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/audit_page.h"

#include <QHBoxLayout>
#include <QScrollBar>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "client/api/order_pages.h"
#include "feed/filter/filter_language.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/log/audit_model.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/list_page.h"
#include "ui/widgets/row_text.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::log {

AuditPage::AuditPage(const feed::Context& context, QWidget* parent)
    : Page(parent), m_context(context), m_rows(new AuditModel(context, this)) {
    setObjectName(QStringLiteral("auditPage"));
    m_language = feed::paymentFilterLanguage(m_context, view::Scope::actions);
    auto* list = new widgets::ListPage({"auditTable", tr("Operator actions"), "auditFilter", tr("Audit filter"),
                                        QStringLiteral("by: at: since: ref: node: is:rejected"), m_language.get(), "audit.empty"},
                                       m_rows, this);
    m_field = list->field();
    m_table = list->table();
    m_empty = list->emptyState();
    theme::tight<QVBoxLayout>(this)->addWidget(list);
    addButtons(*list);
    setUpTable();
    m_missing = widgets::wrappedLabel("audit.missing", theme::TextRole::Small, widgets::Ink::Muted, this);
    m_missing->setContentsMargins(theme::grid::pad, 4, theme::grid::pad, 4);
    m_missing->hide();
    list->addAbove(m_missing);
    auto* whole = new widgets::RowText(m_table,
                                       {int(AuditColumn::Action), int(AuditColumn::Payment), int(AuditColumn::Reason),
                                        int(AuditColumn::Ticket), int(AuditColumn::Outcome)},
                                       this);
    whole->setObjectName(QStringLiteral("audit.whole"));
    list->addBelow(whole);
    connect(m_rows, &AuditModel::listed, this, &AuditPage::showList);
}

AuditPage::~AuditPage() = default;

void AuditPage::addButtons(widgets::ListPage& list) {
    m_field->setMaximumWidth(622);
    m_counts = new widgets::TextLabel({}, theme::TextRole::Small, widgets::Ink::Muted, this);
    m_counts->setObjectName(QStringLiteral("audit.counts"));
    m_open = widgets::namedButton("audit.open", tr("Open payment"), this, true);
    m_open->setEnabled(false);
    connect(m_open, &QPushButton::clicked, this, [this] { open(m_table->currentIndex().row()); });
    m_newest = widgets::namedButton("audit.newest", tr("Newest actions"), this, true);
    m_newest->hide();
    connect(m_newest, &QPushButton::clicked, m_rows, &AuditModel::showNewestPage);
    m_older = widgets::namedButton("audit.older", tr("Older actions"), this, true);
    m_older->hide();
    connect(m_older, &QPushButton::clicked, m_rows, &AuditModel::showOlderPage);
    list.filterRow()->addStretch(1);
    for (QWidget* control : std::initializer_list<QWidget*>{m_counts, m_newest, m_older, m_open}) list.filterRow()->addWidget(control);
    m_export = list.addExport("audit.export", tr("Export all matching actions from the whole history as CSV"), [this] {
        feed::askToSaveCsv(m_context, this, tr("Export the audit log"), QStringLiteral("audit"), [this] { return asTable(); });
    });
}

void AuditPage::setUpTable() {
    m_table->setStretchMinimum(140);
    m_table->setGivingWay(
        {static_cast<int>(AuditColumn::Ticket), static_cast<int>(AuditColumn::Node), static_cast<int>(AuditColumn::Outcome)});
    m_table->setSingleKeys(m_context.session->singleKeys());
    m_table->setItemDelegateForColumn(static_cast<int>(AuditColumn::Node), new widgets::PlateDelegate(m_table));
    new widgets::WrappingDelegate(
        m_table, {m_table->columnOf("person"), m_table->columnOf("action"), m_table->columnOf("payment"), m_table->columnOf("reason")});
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this, [this](int section) {
        const auto column = static_cast<AuditColumn>(section);
        const bool same = m_rows->sort().column == column;
        m_rows->setSort({column, same ? !m_rows->sort().down : column == AuditColumn::Time});
    });
    connect(m_table, &widgets::DataTable::rowChosen, this, [this](const QModelIndex& index) {
        const auto* order = m_rows->orderAt(index.row());
        if (!order) return;
        m_chosen = {order->node, order->lsn};
        showButton();
        if (!order->xid.empty()) m_context.selection->selectPayment(order->xid);
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) { open(index.row()); });
}

void AuditPage::showButton() {
    const int row = m_table->currentIndex().row();
    const auto* order = m_rows->orderAt(row);
    const bool head = m_rows->isHead(row);
    m_open->setEnabled(head || (order && !order->xid.empty()));
    m_open->setText(!head ? tr("Open payment") : m_rows->isOpen(row) ? tr("Hide payments") : tr("Show payments"));
    m_open->setToolTip(head ? tr("Expand or collapse this bulk action (Enter or double-click)")
                            : tr("Open the payment's timeline (Enter or double-click)"));
}

void AuditPage::open(int row) {
    if (m_rows->isHead(row)) return m_rows->toggle(row);
    const auto* order = m_rows->orderAt(row);
    if (order && !order->xid.empty()) m_context.navigator->openPayment(QStringLiteral("desk"), order->xid);
}

void AuditPage::showList() {
    const auto& list = m_rows->list();
    for (int row = 0; row < m_rows->rowCount(); ++row)
        if (const auto* order = m_rows->orderAt(row); m_chosen == std::pair(order->node, order->lsn)) {
            const int place = m_table->verticalScrollBar()->value();
            m_table->selectionModel()->setCurrentIndex(m_rows->index(row, 0),
                                                       QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
            m_table->verticalScrollBar()->setValue(place);
            break;
        }
    showButton();
    const QString count = feed::counted(list.orders.size(), tr("1 action"), tr("%1 actions"));
    const QString shown = feed::countText(list.orders.size());
    const QString part = m_rows->isNewestPage() ? tr("the newest %1").arg(shown) : tr("%1 older actions").arg(shown);
    m_counts->setText(list.orders.empty() ? QString() : list.more || !m_rows->isNewestPage() ? part : count);
    m_newest->setVisible(!m_rows->isNewestPage());
    m_older->setVisible(m_rows->hasOlderPage());
    m_missing->setText(feed::localized(view::incomplete_text(list.completeUntil, feed::clockOf(m_context.session->zone()))));
    m_missing->setVisible(!list.completeUntil.exact());
    m_export->setEnabled(!list.orders.empty());
    m_empty->setVisible(list.orders.empty());
    if (!m_rows->problem().isEmpty())
        m_empty->setText(tr("Cannot list operator actions."), m_rows->problem(), theme::Glyph::Undetermined);
    else if (!list.completeUntil.exact())
        m_empty->setText(tr("No actions found in the available logs."), {}, theme::Glyph::Undetermined);
    else if (!m_rows->filter().isEmpty())
        m_empty->setText(tr("No results."));
    else
        m_empty->setText(tr("No operator actions yet."), tr("Manual payments, imports, notes, claims, resolutions, node restarts and "
                                                            "injected faults are recorded here permanently, with user, time and reason."));
}

void AuditPage::exportTo(const QString& path) { feed::saveCsv(m_context, this, path, asTable()); }

// The cluster delivers pages newest first, so any other order requires reading all of them before writing.
feed::CsvTable AuditPage::asTable() const {
    client::OrderQuestion question;
    const std::string written = view::filter_naming(m_rows->filter().toStdString(), m_context.session->actor());
    question.filter = view::filter_in_utc(written, feed::clockOf(m_context.session->zone()), m_context.feed->nowHlc());
    question.limit = 0;
    if (m_context.feed->isPast()) question.until_hlc = m_context.feed->nowHlc() + 1;
    const view::Zone zone = feed::clockOf(m_context.session->zone());
    const auto rows = [question, zone, look = m_rows->look(), sort = m_rows->sort()](
                          client::OperatorClient* client, const std::stop_token& stop,
                          const feed::CsvTable::Add& add) -> base::Result<QString> {
        if (!client) return base::unavailable(msg("not connected to a cluster"));
        const AuditColumns columns = auditColumns();
        AuditList held;
        const auto write = [&](const view::GivenOrder& order) {
            if (sort == AuditSort{}) return add(auditCells(columns, order, look));
            held.orders.push_back(order);
            if (!order.press.empty()) held.opened.insert(auditHeadKey(order));
        };
        const auto all = client::each_order(*client, question, write, stop);
        if (!all) return all.error();
        const AuditListPtr sorted = auditOpened(held, held.opened, sort);
        for (const std::uint32_t place : sorted->shown)
            if (!auditIsHead(*sorted, place)) add(auditCells(columns, sorted->orders[place], look));
        return feed::localized(view::incomplete_text(all->complete_until, zone));
    };
    return {auditHeads(), rows};
}

void AuditPage::setFilter(const QString& filter) {
    m_field->setText(filter);
    m_rows->setFilter(filter);
}

void AuditPage::activate() { m_table->setFocus(); }

bool AuditPage::focusFilter() {
    m_field->focusAndSelect();
    return true;
}

QList<QWidget*> AuditPage::regions() const { return {m_field, m_table, m_open, m_export}; }

void AuditPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_rows->setActive(true);
}

void AuditPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_rows->setActive(false);
}

void AuditPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool small = width() < 1060;
    m_table->setColumnHidden(static_cast<int>(AuditColumn::Node), small);
    m_table->setWidths(small ? widgets::Widths{{"time", 120}, {"person", 110}, {"action", 150}, {"payment", 130}} : widgets::Widths());
}

}  // namespace indoubt::console::log
