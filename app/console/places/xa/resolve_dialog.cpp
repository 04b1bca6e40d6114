// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/resolve_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>
#include <set>
#include <utility>

#include "feed/actions/doubts.h"
#include "feed/text/wording.h"
#include "places/xa/fact_list.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::xa {

using feed::countText;
using recovery::Resolution;

ResolveDialog::ResolveDialog(Monitor& monitor, const std::vector<const recovery::Transaction*>& transactions, QWidget* parent,
                             bool byFilter)
    : DialogFrame(monitor.session().environment(), monitor.session().cluster(),
                  feed::counted(transactions.size(), tr("Resolve 1 transaction"), tr("Resolve %1 transactions")), parent),
      m_monitor(monitor),
      m_byFilter(byFilter),
      m_choice(makeChoice(transactions)),
      m_summary(new FactList("resolve.summary", this)),
      m_rows(new widgets::CellsModel(
          {{"id", tr("id"), 96}, {"global", tr("global id"), 170}, {"outcome", tr("outcome"), 130}, {"remark", tr("remark"), -1}}, this)),
      m_namesakes(new QCheckBox(feed::doubtButton(base::DoubtKind::namesake), this)),
      m_bar(new QProgressBar(this)) {
    setObjectName(QStringLiteral("xa.resolveDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(820);
    for (const auto* transaction : transactions) m_targets.push_back({transaction->id, transaction->use});

    constexpr std::size_t max_rows = 7;
    auto* table = new widgets::DataTable("resolve.table", tr("Outcome of each transaction"), m_rows, this);
    table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    auto* globalIds = new widgets::RowDelegate(table);
    globalIds->setElideMode(Qt::ElideMiddle);
    table->setItemDelegateForColumn(table->columnOf("global"), globalIds);
    table->setFixedHeight(theme::grid::tableHead + theme::grid::row * static_cast<int>(std::min(transactions.size(), max_rows)));
    // A remark can be longer than its cell, so that of the current row is shown in full below the table.
    auto* remark = new FactList("resolve.remark", this);
    QScrollArea* remarkArea = remark->scrolled(tr("Remark on the current row"));
    remarkArea->setFixedHeight(56);
    const auto showRemark = [this, remark](int row) {
        const bool exists = row >= 0 && row < m_rows->rowCount();
        remark->setLines({exists ? Line::fact(m_rows->row(row).cells.first().text, m_rows->row(row).cells.last().text) : Line()});
    };
    connect(table, &widgets::DataTable::rowChosen, this, [showRemark](const QModelIndex& index) { showRemark(index.row()); });
    connect(m_rows, &QAbstractItemModel::modelReset, this, [showRemark] { showRemark(0); });
    connect(m_rows, &QAbstractItemModel::dataChanged, this, [showRemark, table] { showRemark(std::max(0, table->currentIndex().row())); });
    for (auto* list : {m_summary, remark}) list->layout()->setContentsMargins(list == remark ? theme::grid::cellPad : 0, 0, 0, 0);

    m_namesakes->setObjectName(QStringLiteral("resolve.namesakes"));
    m_namesakes->hide();
    m_bar->setAccessibleName(tr("Progress"));
    m_bar->setTextVisible(false);
    m_bar->hide();
    for (QWidget* part : std::initializer_list<QWidget*>{m_choice, m_summary, table, remarkArea, m_namesakes}) body()->addWidget(part);
    m_warning =
        addWords(tr("This takes effect immediately and cannot be undone. If the transaction manager decided otherwise, these databases "
                    "will be inconsistent with its other databases."));
    beginRow();
    m_reason = addField(tr("Reason (your evidence)"));
    m_reason->setObjectName(QStringLiteral("resolve.reason"));
    m_ticket = addField(tr("Ticket"), false);
    m_ticket->setObjectName(QStringLiteral("resolve.ticket"));
    m_ticket->setMaximumWidth(160);
    if (transactions.size() > 1 && monitor.session().environment() == theme::Environment::Production) {
        m_count = addField(tr("Number of transactions"), false);
        m_count->setObjectName(QStringLiteral("resolve.count"));
        m_count->setMaximumWidth(160);
        connect(m_count, &QLineEdit::textChanged, this, &ResolveDialog::review);
    }
    endRow();
    body()->addWidget(m_bar);
    setActButton(tr("Resolve"));

    const auto chosen = [this] {
        const QSignalBlocker blocker(m_namesakes);
        m_namesakes->setChecked(false);
        preview();
    };
    connect(m_resolution, &widgets::SegmentedControl::currentChanged, this, chosen);
    connect(m_server, &QComboBox::currentIndexChanged, this, chosen);
    connect(m_namesakes, &QCheckBox::toggled, this, &ResolveDialog::preview);
    connect(&monitor.session(), &feed::Session::personChanged, this, &ResolveDialog::review);
    connect(this, &DialogFrame::acted, this, &ResolveDialog::resolve);
    connect(&m_progressTimer, &QTimer::timeout, this, [this] {
        const std::size_t finished = m_progress->finished;
        m_bar->setValue(static_cast<int>(finished));
        setBusy(true, m_progress->stop ? tr("Stopping...")
                                       : tr("%1 of %2 finished.").arg(countText(finished), countText(m_preview.accepted.size())));
    });
    m_summary->setLines({Line::title(theme::Glyph::None, tr("Preview"))});
    preview();
}

ResolveDialog::~ResolveDialog() { m_progress->stop = true; }

QWidget* ResolveDialog::makeChoice(const std::vector<const recovery::Transaction*>& transactions) {
    auto* row = new QWidget(this);
    auto* layout = theme::tight<QHBoxLayout>(row, 12);
    m_resolution = new widgets::SegmentedControl({tr("As advised"), tr("Commit"), tr("Roll back")}, row);
    m_resolution->setObjectName(QStringLiteral("resolve.resolution"));
    m_resolution->setAccessibleName(tr("Outcome"));
    m_server = new QComboBox(row);
    m_server->setObjectName(QStringLiteral("resolve.server"));
    m_server->setAccessibleName(tr("Servers"));
    m_server->addItem(tr("On all servers"), QString());
    std::set<std::string> servers;
    for (const auto* transaction : transactions)
        for (const auto& branch : transaction->branches) servers.insert(branch.server);
    for (const auto& server : servers) m_server->addItem(tr("Only on %1").arg(feed::qs(server)), feed::exact(server));
    layout->addWidget(m_resolution);
    layout->addWidget(m_server);
    layout->addStretch(1);
    layout->addWidget(
        widgets::withAction(widgets::secondaryButton(tr("Check again"), row), "resolve.again", this, &ResolveDialog::preview));
    return row;
}

recovery::Request ResolveDialog::request() const {
    const int choice = m_resolution->currentIndex();
    return {.transactions = m_targets,
            .resolution = choice == 0 ? std::nullopt : std::optional(choice == 1 ? Resolution::commit : Resolution::rollback),
            .server = m_server->currentData().toString().toStdString(),
            .by = {m_monitor.session().actor(), base::verbatim(m_reason->text().trimmed().toStdString()),
                   m_ticket->text().trimmed().toStdString()},
            .despite_namesakes = m_namesakes->isChecked(),
            .previewed = choice != 0,
            .by_filter = m_byFilter};
}

void ResolveDialog::preview() {
    m_stage = Stage::Previewing;
    setBusy(true, tr("Checking the servers..."));
    m_previewAgain = m_previewRunning;
    if (std::exchange(m_previewRunning, true)) return;
    const auto check = [wanted = request()](recovery::Recovery& recovery) -> base::Result<Outcomes> {
        const auto outcomes = recovery.preview(wanted);
        if (!outcomes) return outcomes.error();
        return previewOf(*outcomes, wanted);
    };
    m_monitor.run(Monitor::Queue::Actions, this, check, [this](const base::Result<Outcomes>& outcomes) {
        m_previewRunning = false;
        m_previewAgain ? preview() : showPreview(outcomes);
    });
}

void ResolveDialog::showPreview(const base::Result<Outcomes>& preview) {
    m_stage = Stage::Ready;
    m_preview = preview ? *preview : Outcomes();
    if (!preview) m_preview.summary = {Line::sentence(feed::errorText(preview.error()), theme::Glyph::Blocked)};
    m_namesakes->setVisible(m_preview.namesakeConflict || m_namesakes->isChecked());
    const std::size_t count = m_preview.accepted.size();
    const QString action = count == 0 ? tr("Resolve")
                                      : (m_preview.commits == count ? tr("Commit %1")
                                         : m_preview.commits == 0   ? tr("Roll back %1")
                                                                    : tr("Resolve %1"))
                                            .arg(countText(count));
    setActButton(action);
    setBusy(false);
    review();
    showOutcomes(m_preview);
}

void ResolveDialog::review() {
    if (m_stage != Stage::Ready) return;
    const std::size_t count = m_preview.accepted.size();
    QString why = m_monitor.whyReadOnly();
    if (why.isEmpty() && count == 0)
        why = m_resolution->currentIndex() == 0
                  ? tr("Nothing can be resolved as advised. Without certain advice, choose Commit or Roll back.")
                  : tr("Nothing can be resolved this way.");
    if (why.isEmpty() && m_count && m_count->text().trimmed().remove(u',') != QString::number(count))
        why = tr("To continue in production, type the number of transactions that will be resolved: %1.").arg(count);
    setBlockedWhy(why);
}

// Only the transactions that the preview accepted are sent, even if a skipped one could be resolved by now.
void ResolveDialog::resolve() {
    if (m_stage != Stage::Ready) return;
    m_stage = Stage::Resolving;
    recovery::Request wanted = request();
    wanted.transactions = m_preview.accepted;
    wanted.previewed &= m_preview.vanished;  // the user has not been told about a branch that has vanished since the preview
    safeButton()->setFocus();
    for (QWidget* input : std::initializer_list<QWidget*>{m_choice, m_namesakes, m_reason, m_ticket, m_count})
        if (input) input->setEnabled(false);
    setSafeButton(tr("Stop"));
    setBusy(true);
    m_bar->setRange(0, static_cast<int>(wanted.transactions.size()));
    m_bar->setValue(0);
    m_bar->show();
    m_progressTimer.start(100);
    fitHeight();
    const auto job = [wanted, skipped = m_preview.skipped, progress = m_progress](recovery::Recovery& recovery) -> base::Result<Outcomes> {
        const auto outcomes = recovery.resolve(wanted, [&](std::size_t finished) {
            progress->finished = finished;
            return !progress->stop;
        });
        if (!outcomes) return outcomes.error();
        return resultOf(*outcomes, skipped);
    };
    m_monitor.run(Monitor::Queue::Actions, this, job, [this](const base::Result<Outcomes>& result) { showResult(result); });
}

void ResolveDialog::showResult(const base::Result<Outcomes>& result) {
    m_stage = Stage::Finished;
    m_progressTimer.stop();
    m_monitor.refresh();
    setActButton({}, false);
    for (QWidget* part : std::initializer_list<QWidget*>{actButton(), m_bar, m_warning}) part->hide();
    setSafeButton(tr("Close"));
    setBusy(false);
    Outcomes failure;
    if (!result)
        failure.summary = {Line::title(theme::Glyph::Blocked, tr("The request failed")), Line::sentence(feed::errorText(result.error())),
                           Line::sentence(tr("The list shows which transactions are still prepared."))};
    showOutcomes(result ? *result : failure);
}

void ResolveDialog::showOutcomes(const Outcomes& outcomes) {
    m_summary->setLines(outcomes.summary);
    m_rows->setRows(outcomes.rows);
    fitHeight();
}

void ResolveDialog::reject() {
    if (m_stage == Stage::Resolving)
        m_progress->stop = true;
    else
        DialogFrame::reject();
}

}  // namespace indoubt::console::xa
