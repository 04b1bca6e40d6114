// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/imports/file_page.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QProgressBar>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "feed/actions/customer_links.h"
#include "feed/actions/doubts.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/imports/doubts_bar.h"
#include "places/imports/file_cells.h"
#include "places/imports/file_question.h"
#include "places/imports/file_rows.h"
#include "places/imports/file_run.h"
#include "places/imports/ignored_editor.h"
#include "places/imports/mapping_editor.h"
#include "places/imports/new_payees_bar.h"
#include "places/imports/standing_tiles.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::imports {

using feed::qs;
namespace grid = theme::grid;

namespace {
constexpr int detail_height = 44, foot_height = 48, progress_width = 220;
}

FilePage::FilePage(const feed::Context& context, FileRun& run, QWidget* parent) : Page(parent), m_context(context), m_run(run) {
    setObjectName(QStringLiteral("filePage"));
    makeHead();
    m_tiles = new StandingTiles(this);
    m_warning = widgets::wrappedLabel("file.warning", theme::TextRole::Body, widgets::Ink::Text, this);
    m_warning->setContentsMargins(grid::pad, 6, grid::pad, 6);
    makeTable();
    m_message = new widgets::EmptyState(this);
    m_message->setObjectName(QStringLiteral("file.message"));
    m_question = new FileQuestion(context, this);
    m_editor = new MappingEditor(context, run, this);
    m_ignored = new IgnoredEditor(context, this);
    m_body = new QStackedWidget(this);
    for (QWidget* one : std::initializer_list<QWidget*>{m_table, m_message, m_question, m_editor, m_ignored}) m_body->addWidget(one);
    m_detail = widgets::wrappedLabel("file.detail", theme::TextRole::Body, widgets::Ink::Text, this);
    m_detail->setFixedHeight(detail_height);
    m_detail->setContentsMargins(grid::pad, 4, grid::pad, 4);
    m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse);

    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(m_tiles);
    outer->addWidget(m_warning);
    outer->addWidget(new NewPayeesBar(m_context, m_run, this));
    outer->addWidget(new DoubtsBar(m_run, this));
    outer->addWidget(m_body, 1);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(m_detail);
    outer->addWidget(makeFoot());

    connect(&run, &FileRun::changed, this, &FilePage::follow);
    connect(&run, &FileRun::rowsChanged, this, [this] {
        showFoot();
        showRow();
    });
    connect(&run, &FileRun::allowedChanged, this, &FilePage::showFoot);
    connect(&run, &FileRun::reportSaved, this, [this](const QString& path, const QString& problem) {
        if (problem.isEmpty())
            m_context.navigator->say(tr("The status report was saved to %1.").arg(path));
        else
            m_context.navigator->say(tr("The status report could not be saved: %1").arg(problem), true);
    });
    connect(m_ignored, &IgnoredEditor::answered, &run, &FileRun::cover);
    connect(m_question, &FileQuestion::answered, &run, &FileRun::answer);
    for (const auto signal : {&feed::Feed::timeChanged, &feed::Feed::secondPassed})
        connect(context.feed, signal, this, &FilePage::showFoot);
    connect(context.feed, &feed::Feed::secondPassed, this, &FilePage::followNodes);
    connect(context.session, &feed::Session::preferencesChanged, this, &FilePage::showWarning);
    addCommands();
    follow();
}

void FilePage::makeHead() {
    m_head = new widgets::PaneHead(tr("Payment file"), this);
    m_other = widgets::namedButton("file.other", tr("Open another file..."), this, true);
    m_next = widgets::namedButton("file.next", tr("Next file"), this, true);
    m_close = widgets::iconButton(theme::Glyph::Close, tr("Close this file"), this);
    m_close->setObjectName(QStringLiteral("file.close"));
    m_map = widgets::namedButton("file.map", tr("Map columns"), this, true);
    connect(m_map, &QPushButton::clicked, this, [this] { setMapping(!m_mapping); });
    m_answers = widgets::namedButton("file.answers", tr("Ask again"), this, true);
    m_answers->setToolTip(tr("Discards your answers for this layout, and asks about every unused column and title."));
    connect(m_answers, &QPushButton::clicked, &m_run, &FileRun::forgetAnswers);
    for (QPushButton* button : {m_answers, m_map, m_next, m_other, m_close}) m_head->addRight(button);
    connect(m_other, &QPushButton::clicked, this, [this] { m_context.navigator->run(QStringLiteral("payment.file")); });
    for (auto* button : {m_next, m_close}) connect(button, &QPushButton::clicked, &m_run, &FileRun::close);
}

void FilePage::makeTable() {
    m_rows = new FileRows(m_context, m_run, this);
    m_table = new widgets::DataTable("fileTable", tr("Payments in the file"), m_rows, this);
    m_table->setStretchMinimum(120);
    m_table->setItemDelegateForColumn(FileRows::State, new TickDelegate(m_table));
    m_table->setItemDelegateForColumn(FileRows::Amount, new widgets::AmountDelegate(m_table));
    m_table->setItemDelegateForColumn(FileRows::Earlier, new LinkDelegate(m_table));
    new widgets::WrappingDelegate(m_table, {FileRows::Why});
    // A group heading must not keep the height of a wrapped row that was in its place.
    connect(m_rows, &QAbstractItemModel::modelReset, this, [this] { m_table->verticalHeader()->setDefaultSectionSize(grid::row); });
    m_table->installEventFilter(this);
    feed::offerPartiesInMenu(m_table, m_context, [this](int row) {
        const auto order = m_rows->orderAt(row);
        return order ? feed::Parties{m_run.file()->orders[*order].debtor, m_run.file()->orders[*order].creditor} : feed::Parties();
    });
    connect(m_tiles, &StandingTiles::chosen, m_rows, &FileRows::showOnly);
    connect(m_table->horizontalHeader(), &QHeaderView::sectionClicked, this,
            [this](int column) { m_rows->setSort(widgets::afterClick(m_rows->sort(), column)); });
    connect(m_table, &widgets::DataTable::rowChosen, this, &FilePage::showRow);
    connect(m_rows, &QAbstractItemModel::modelReset, this, &FilePage::showRow);
    connect(m_table, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
        if (index.column() == FileRows::State) tick(index.row());
        const auto order = m_rows->orderAt(index.row());
        if (index.column() == FileRows::Earlier && order) openEarlier(*order);
    });
    connect(m_table, &widgets::DataTable::rowActivated, this, [this](const QModelIndex& index) {
        if (index.column() != FileRows::State || !index.data(Qt::CheckStateRole).isValid()) open(index.row());
    });
}

QWidget* FilePage::makeFoot() {
    auto* foot = m_foot = new QWidget(this);
    foot->setFixedHeight(foot_height);
    m_all = widgets::checkBox("file.all", {}, foot);
    m_note = widgets::elidedLabel("file.note", theme::TextRole::Body, widgets::Ink::Muted, foot);
    m_note->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_progress = new QProgressBar(foot);
    m_progress->setObjectName(QStringLiteral("file.progress"));
    m_progress->setAccessibleName(tr("Payments processed"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(progress_width);
    m_stop = widgets::namedButton("file.stop", tr("Stop"), foot);
    m_stop->setToolTip(tr("Payments in progress will finish. The others will not be submitted."));
    m_report = widgets::namedButton("file.report", tr("Save the status report..."), foot);
    m_again = widgets::namedButton("file.again", tr("Check again"), foot);
    m_again->setToolTip(tr("Checks each row again. No payment is made twice."));
    m_pay = widgets::primaryButton({}, foot);
    m_pay->setObjectName(QStringLiteral("file.pay"));
    auto* row = theme::padded<QHBoxLayout>(foot, {grid::pad, 0, grid::pad, 0}, 12);
    row->addWidget(m_all);
    row->addWidget(m_note, 1);
    for (QWidget* one : std::initializer_list<QWidget*>{m_progress, m_stop, m_again, m_report, m_pay}) row->addWidget(one);
    connect(m_all, &QCheckBox::clicked, this, [this] { m_run.allowAll(m_all->checkState() != Qt::Unchecked); });
    connect(m_pay, &QPushButton::clicked, this, [this] { m_context.session->isPractice() ? m_run.pay() : askToPay(); });
    connect(m_stop, &QPushButton::clicked, &m_run, &FileRun::stop);
    connect(m_again, &QPushButton::clicked, &m_run, &FileRun::ask);
    connect(m_report, &QPushButton::clicked, this, &FilePage::saveReport);
    return foot;
}

// Registers each action in the command palette, so that it is also available from other places.
void FilePage::addCommands() {
    const auto add = [this](const char* id, const QString& text, const QString& detail, theme::Glyph glyph, std::function<void()> run,
                            std::function<QString()> whyNot) {
        m_context.commands->add(this, {QLatin1String(id), text, detail, {}, glyph, std::move(run), std::move(whyNot)});
    };
    add(
        "file.pay", tr("Pay the open payment file..."), tr("same as the Pay button"), theme::Glyph::Send, [this] { askToPay(); },
        [this] { return m_run.stage() == Stage::Ready ? whyNotNow() : tr("no payment file is ready"); });
    add(
        "file.stop", tr("Stop paying the file"), tr("payments in progress will finish"), theme::Glyph::Pause, [this] { m_run.stop(); },
        [this] { return m_run.busy() ? QString() : tr("no file is being paid"); });
    add(
        "file.report", tr("Save the status report of the payment file..."), QStringLiteral("pain.002"), theme::Glyph::Log,
        [this] { saveReport(); }, [this] { return m_run.canReport() ? QString() : tr("no status report is available yet"); });
    add(
        "file.close", tr("Close the payment file"), {}, theme::Glyph::Close, [this] { m_run.close(); },
        [this] {
            return m_run.stage() == Stage::None ? tr("no payment file is open") : m_run.busy() ? tr("the file is being paid") : QString();
        });
}

QString FilePage::whyNotNow() const {
    if (m_mapping) return tr("the column mapping is being edited");
    const QString why = feed::whyNotNow(m_context, &view::Person::submit);
    return why.isEmpty() && m_run.toDo() == 0 ? tr("the file has no payments left to submit") : why;
}

void FilePage::follow() {
    if (m_run.stage() == Stage::Asking) m_starts = startsOfNodesUp();
    const auto& refusal = m_run.refusal();
    const bool unfit = !refusal.question && (refusal.needs_mapping || m_run.readings().maps_columns());
    setMapping(m_run.stage() == Stage::Refused && m_run.canMap() && (unfit || m_run.needsSheet()));
}

bool FilePage::worthChecking() const {
    return m_run.stage() == Stage::Ready &&
           in(m_run.totals(), Standing::Unclear).payments + in(m_run.totals(), Standing::Refused).payments > 0;
}

// The sum grows whenever a node returns, even if it was down for too short a time to be seen.
std::uint64_t FilePage::startsOfNodesUp() const {
    std::uint64_t starts = 0;
    for (const view::NodeRow& node : m_context.feed->newest().nodes())
        if (node.state == view::NodeState::up) starts += node.incarnation;
    return starts;
}

// A node that was down may be why rows could not be checked.
void FilePage::followNodes() {
    const auto starts = startsOfNodesUp();
    if (m_run.stage() == Stage::Asking) return;  // The answer may be from before the node's return.
    if (std::exchange(m_starts, starts) < starts && worthChecking() && !m_mapping) m_run.ask();
}

void FilePage::setMapping(bool mapping) {
    m_mapping = mapping;
    if (mapping) m_editor->reset();
    showHead();
    showMessage();
    const bool rows = m_body->currentWidget() == m_table;
    m_tiles->setVisible(rows);
    showRow();
    if (rows) {
        m_tiles->setTotals(m_run.totals(), m_run.doing().day);
        m_tiles->setChosen(m_rows->shownOnly());
        m_tiles->setPressable(!m_run.busy());
    }
    showWarning();
    arrange();
    showFoot();
    if (mapping && isVisible()) m_editor->setFocus();
    // If the user was waiting here, the focus moves to the rows.
    if (rows && isVisible() && m_run.stage() == Stage::Ready && (!focusWidget() || !focusWidget()->isVisible() || focusWidget() == m_pay))
        m_table->setFocus();
}

void FilePage::showHead() {
    m_head->setVisible(m_run.stage() != Stage::None);
    QStringList words{m_run.name()};
    if (const auto& file = m_run.file()) {
        words << (!file->sheet.empty()    ? tr("Sheet %1").arg(qs(file->sheet))
                  : file->version.empty() ? QStringLiteral("CSV")
                                          : qs(file->version));
        words << feed::counted(file->orders.size(), tr("1 payment"), tr("%1 payments"));
    }
    m_head->setRemark(words.join(QStringLiteral("  ·  ")));
    const auto& waiting = m_run.waiting();
    m_head->setRight(waiting.isEmpty()
                         ? QString()
                         : feed::counted(static_cast<std::uint64_t>(waiting.size()), tr("1 more file queued"), tr("%1 more files queued")));
    m_answers->setVisible(m_run.canMap() && m_run.file() && (!m_run.file()->ignored.empty() || !m_run.readings().answers.encoding.empty()));
    m_map->setVisible(m_run.canMap() && !m_run.needsSheet());
    m_map->setText(m_mapping ? tr("Cancel mapping") : tr("Map columns"));
    m_next->setVisible(!waiting.isEmpty());
    for (auto* button : {m_next, m_close}) button->setEnabled(!m_run.busy());
}

void FilePage::showMessage() {
    const QString name = m_run.name();
    m_message->setAction({})->disconnect(this);
    if (m_mapping) return m_body->setCurrentWidget(m_editor);
    switch (m_run.stage()) {
        case Stage::None:
            m_message->setText(
                tr("No payment file is open."),
                tr("Import a pain.001, CSV or Excel file, or drop it on the window. You see a preview before anything is paid."));
            connect(m_message->setAction(tr("Import file...")), &QPushButton::clicked, this, [this] { m_other->click(); });
            break;
        case Stage::Reading:
            m_message->setText(tr("Reading %1").arg(name));
            break;
        case Stage::Uncovered:
            m_body->setCurrentWidget(m_ignored);
            return m_ignored->ask(m_run.uncovered());
        case Stage::Asking:
            m_message->setText(tr("Checking for earlier payments"), tr("This check makes no payments."));
            break;
        case Stage::Refused:
            if (m_run.refusal().question) {
                m_question->ask(*m_run.refusal().question, m_run.readings());
                return m_body->setCurrentWidget(m_question);
            }
            m_message->setText(tr("Cannot import \"%1\". No payments were made.").arg(name), feed::errorText(m_run.error()),
                               theme::Glyph::Aborted);
            connect(m_message->setAction(tr("Choose another file...")), &QPushButton::clicked, this, [this] { m_other->click(); });
            break;
        case Stage::NoAnswer:
            m_message->setText(tr("The check for earlier payments failed. No payments were made."), feed::errorText(m_run.error()),
                               theme::Glyph::Undetermined);
            connect(m_message->setAction(tr("Retry")), &QPushButton::clicked, this, [this] { m_run.ask(); });
            break;
        default:
            return m_body->setCurrentWidget(m_table);
    }
    m_body->setCurrentWidget(m_message);
}

// The notes to read before paying: insufficient funds, and what the file parser assumed or omitted.
void FilePage::showWarning() {
    constexpr qsizetype lines_most = 4;
    QStringList lines;
    const bool ready = m_run.stage() == Stage::Ready;
    if (ready && m_run.preview()) {
        const auto& missing = m_run.preview()->short_of_money;
        if (!missing.empty()) {
            const auto& first = missing.front();
            lines << tr("%1 has %2, but this file debits %3. Payments that exceed the funds will fail.")
                         .arg(feed::accountText(first.account, *m_context.session),
                              feed::amountText(first.available.minor, first.available.currency),
                              feed::amountText(first.takes.minor, first.takes.currency));
            if (missing.size() > 1)
                lines.last() += u' ' + feed::counted(missing.size() - 1, tr("The same applies to 1 more account."),
                                                     tr("The same applies to %1 more accounts."));
        }
    }
    // These stay visible during and after the import, so that the rows below do not jump.
    if (m_run.file() && (ready || m_run.busy() || m_run.stage() == Stage::Done)) {
        if (const auto rows = std::ranges::count_if(m_run.preview()->rows, &workload::PreviewRow::contradicts_file); rows > 0)
            lines << tr("Rows that this file marks as not to be paid, but that are still scheduled: %1. Open each one to cancel it.")
                         .arg(rows);
        const auto differs = [](const workload::PreviewRow& row) { return row.name_check >= statements::NameCheck::close_match; };
        if (const auto rows = static_cast<std::uint64_t>(std::ranges::count_if(m_run.preview()->rows, differs)); rows > 0)
            lines << tr("Rows whose payee differs from the holder of the account: %1").arg(feed::countText(rows));
        for (const auto& remark : m_run.file()->remarks) {
            QString line = feed::localized(remark);
            if (!line.isEmpty()) line[0] = line[0].toUpper();
            lines << line;
        }
    }
    m_warning->setVisible(!lines.isEmpty() && !m_mapping);
    m_warning->setToolTip(lines.size() > lines_most ? lines.join(u'\n') : QString());
    if (lines.size() > lines_most) {
        const auto more = static_cast<std::uint64_t>(lines.size() - lines_most + 1);
        lines = lines.mid(0, lines_most - 1) << tr("%1 more notes are not shown.").arg(feed::countText(more));
    }
    m_warning->setText(lines.join(u'\n'));
}

void FilePage::showFoot() {
    const bool ready = m_run.stage() == Stage::Ready, busy = m_run.busy();
    // The focus moves from a pressed button to the one that replaces it.
    const bool acting = m_pay->hasFocus() || m_stop->hasFocus();
    const auto suspected = in(m_run.totals(), Standing::Suspected).payments;
    m_all->setVisible(ready && suspected > 0);
    if (ready && suspected > 0) {
        m_all->setText(QStringLiteral("%1 (%2)").arg(feed::doubtButton(base::DoubtKind::duplicate), feed::countText(suspected)));
        const auto ticked = m_run.allowedCount();
        m_all->setTristate(ticked > 0 && ticked < suspected);
        m_all->setCheckState(ticked == 0 ? Qt::Unchecked : ticked < suspected ? Qt::PartiallyChecked : Qt::Checked);
    }
    m_foot->setVisible(!m_mapping && (ready || busy || m_run.canReport()));
    m_stop->setVisible(busy);
    m_progress->setVisible(busy);
    m_report->setVisible(m_run.canReport());
    m_again->setVisible(worthChecking() || (m_run.stage() == Stage::Done && m_run.left() > 0));
    m_pay->setVisible(ready);
    if (acting && !ready) (busy ? m_stop : m_report)->setFocus();
    m_note->setText(noteText());
    if (ready) {
        Doing doing = m_run.doing();
        const auto& session = *m_context.session;
        if (session.environment() == theme::Environment::Production)
            doing.where = widgets::EnvironmentBand::environmentWord(session.environment()) + u' ' + session.cluster();
        m_pay->setText(session.isPractice() ? payWords(doing) : tr("%1...").arg(payWords(doing)));
        m_pay->setAccessibleName(m_pay->text());
        m_pay->setEnabled(whyNotNow().isEmpty());
    } else if (busy) {
        m_progress->setRange(0, static_cast<int>(m_run.toDo()));
        m_progress->setValue(static_cast<int>(m_run.done()));
        m_stop->setEnabled(!m_run.stopping());
    }
}

QString FilePage::noteText() const {
    if (m_run.stage() == Stage::Done) return tr("Finished. Every row has a result.");
    if (m_run.stage() == Stage::Ready) {
        QString why = whyNotNow();
        if (!why.isEmpty()) why[0] = why[0].toUpper();
        return why;
    }
    if (!m_run.busy()) return {};
    if (m_run.comparing()) return tr("Checking for payments made in the meantime");
    const QString done = tr("%1 of %2").arg(feed::countText(m_run.done()), feed::countText(m_run.toDo()));
    return m_run.stopping() ? tr("%1; finishing payments in progress").arg(done) : done;
}

void FilePage::showRow() {
    const auto order = m_body->currentWidget() == m_table ? m_rows->orderAt(m_table->currentIndex().row()) : std::nullopt;
    m_detail->setVisible(order.has_value());
    if (!order) return;
    const auto& one = m_run.file()->orders[*order];
    QStringList words{m_rows->whyText(*order)};
    if (!words[0].isEmpty()) {
        words[0][0] = words[0][0].toUpper();
        words[0] += tr(".", "ends a sentence");
    }
    if (const auto& earlier = m_run.earlier(*order)) {
        const QString file = qs(earlier->file);
        words << (file.isEmpty() ? tr("Earlier payment: %1.").arg(m_rows->earlierText(*order))
                                 : tr("Earlier payment: %1, from %2.").arg(m_rows->earlierText(*order), file));
    }
    words.removeAll(QString());
    if (words.isEmpty())
        words << QStringLiteral("%1  ·  %2  ·  %3")
                     .arg(qs(one.refs.end_to_end_id),
                          feed::accountText(one.debtor.account, *m_context.session) + QStringLiteral(" → ") +
                              feed::accountText(one.creditor.account, *m_context.session),
                          feed::amountText(one.amount.minor, one.amount.currency));
    m_detail->setText(words.join(u' '));
}

void FilePage::tick(int row) {
    const auto index = m_rows->index(row, FileRows::State);
    const QVariant now = index.data(Qt::CheckStateRole);
    if (now.isValid()) m_rows->setData(index, now.toInt() == int(Qt::Checked) ? int(Qt::Unchecked) : int(Qt::Checked), Qt::CheckStateRole);
}

// Opens the row's payment, or else the earlier payment that it duplicates.
void FilePage::open(int row) {
    const auto order = m_rows->orderAt(row);
    if (!order) return;
    if (const auto* result = m_run.result(*order); result && !result->xid.empty())
        m_context.navigator->openPayment(QStringLiteral("desk"), result->xid);
    else
        openEarlier(*order);
}

// A payment that is still scheduled opens in the list of scheduled payments, and one that was cancelled on the Desk.
void FilePage::openEarlier(std::size_t order) {
    const auto& earlier = m_run.earlier(order);
    if (earlier && earlier->xid.empty() && !earlier->withdrawn_on.empty())
        m_context.navigator->openFiltered(
            QStringLiteral("desk"), QStringLiteral("state:cancelled,rejected ") +
                                        feed::filterTerm("ref", earlier->reference.empty() ? earlier->end_to_end_id : earlier->reference));
    else if (earlier && earlier->xid.empty())
        m_context.navigator->run(QStringLiteral("money.parked"));
    else if (earlier)
        m_context.navigator->openPayment(QStringLiteral("desk"), earlier->xid);
}

void FilePage::askToPay() {
    const auto& session = *m_context.session;
    auto* dialog = new widgets::DialogFrame(session.environment(), session.cluster(), tr("Pay %1").arg(m_run.name()), window());
    dialog->setObjectName(QStringLiteral("file.confirm"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(tr("The payments in the preview will be submitted. Once paid, a payment cannot be cancelled."));
    dialog->setActButton(payWords(m_run.doing()));
    // The confirmation applies only to the preview that it was opened for.
    connect(&m_run, &FileRun::changed, dialog, &QDialog::reject);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog] {
        dialog->accept();
        if (whyNotNow().isEmpty()) m_run.pay();
    });
    dialog->open();
}

void FilePage::saveReport() {
    auto* dialog = new widgets::ExportDialog(tr("Save the status report"), m_run.name().section(u'.', 0, 0) + QStringLiteral("-status"),
                                             {{tr("Status report, pain.002"), QStringLiteral("xml")}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, &m_run, &FileRun::saveReport);
    dialog->open();
}

// Space toggles the check box, whichever cell is current.
bool FilePage::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_table && event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space) {
        tick(m_table->currentIndex().row());
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

// The payee, the amount and the rejection reason have priority over the other columns.
void FilePage::arrange() {
    const bool narrow = width() < 1300, small = width() < 1060, repeats = m_rows->repeats(), dated = m_rows->dated();
    m_table->setColumnHidden(FileRows::Earlier, !repeats);
    m_table->setColumnHidden(FileRows::Account, small || repeats || (narrow && dated));
    m_table->setColumnHidden(FileRows::Name, (narrow && repeats) || (small && dated));  // The details name a mismatch too.
    m_table->setColumnHidden(FileRows::Where, small && repeats);
    m_table->setColumnHidden(FileRows::Day, !dated || (small && repeats));
    widgets::Widths widths;
    if (m_rows->rowCount() > 9'000) widths << std::pair{"row", 92};
    if (small) widths << std::pair{"reference", 116} << std::pair{"earlier", 170};
    if (narrow || repeats || dated) widths << std::pair{"why", small ? 220 : narrow ? 280 : 300};
    m_table->setWidths(widths);
}

void FilePage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

QList<QWidget*> FilePage::regions() const { return {m_table, m_editor, m_pay, m_stop, m_again, m_report}; }

}  // namespace indoubt::console::imports
