// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/reports/report_window.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QDir>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPrintDialog>
#include <QPrinter>
#include <QPushButton>
#include <QStyledItemDelegate>
#include <QVBoxLayout>
#include <algorithm>
#include <limits>
#include <utility>

#include "client/report/payment.h"
#include "feed/actions/report_page.h"
#include "feed/actions/reports.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/dialogs/time_jump.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/image_export.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/paper.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

namespace {

// The closed list shows the time range of an incident. The open list adds its causes, from the item's tooltip.
class IncidentDelegate : public QStyledItemDelegate {
  public:
    explicit IncidentDelegate(QComboBox* list) : QStyledItemDelegate(list), m_list(list) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        constexpr int margins = 40, padding = 8;
        const QRect line(0, 0, m_list->width() - margins, QWIDGETSIZE_MAX);
        const QRect text = option.fontMetrics.boundingRect(line, Qt::TextWordWrap, index.data(Qt::ToolTipRole).toString());
        return {line.width(), text.height() + padding};
    }

  protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        option->text = index.data(Qt::ToolTipRole).toString();
        option->features |= QStyleOptionViewItem::WrapText;
    }

  private:
    const QComboBox* m_list;
};

}  // namespace

ReportWindow::~ReportWindow() {
    m_stop.request_stop();
    // the focused field is about to lose the focus, which would request another report
    for (auto* field : {m_from, m_until}) field->disconnect(this);
}

ReportWindow::ReportWindow(const feed::Context& context, QWidget* parent) : QDialog(parent), m_context(context) {
    setObjectName(QStringLiteral("reportWindow"));
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(widgets::titleText(tr("Report")));
    auto* outer = theme::tight<QVBoxLayout>(this);
    m_spanRow = makeSpan();
    outer->addWidget(m_spanRow);
    m_page = new widgets::Paper(this);
    m_page->setObjectName(QStringLiteral("reportPage"));
    m_page->setAccessibleName(tr("Report"));
    m_notice = new widgets::Notice(m_page);  // this window covers the main window's notice
    m_notice->setObjectName(QStringLiteral("reportNotice"));
    m_reading = makeReading();
    outer->addWidget(m_reading);
    outer->addWidget(m_page, 1);
    outer->addWidget(makeFoot());
    // Keep the time bar visible, because the range can be dragged there.
    const QSize room = parent ? parent->window()->size() : QSize(1440, 900);
    resize(std::min(820, room.width() - 40), std::max(360, room.height() - 2 * theme::grid::timeBar - 40));
    if (parent)
        move(parent->window()->frameGeometry().center().x() - width() / 2, parent->window()->frameGeometry().top() + theme::grid::timeBar);
}

QWidget* ReportWindow::makeSpan() {
    auto* row = new QWidget(this);
    auto* lines = theme::padded<QVBoxLayout>(row, {14, 8, 14, 8}, 8);
    const auto addLine = [&] {
        auto* added = new QHBoxLayout;
        added->setSpacing(lines->spacing());
        lines->addLayout(added);
        return added;
    };
    QHBoxLayout* line = addLine();
    const auto field = [&](const char* name, const QString& words) {
        auto* label = new QLabel(words, row);
        auto* edit = new QLineEdit(row);
        edit->setObjectName(QLatin1String(name));
        edit->setAccessibleName(words);
        edit->setMaximumWidth(180);
        label->setBuddy(edit);
        line->addWidget(label);
        line->addWidget(edit, 1);
        connect(edit, &QLineEdit::editingFinished, this, &ReportWindow::readSpan);
        return edit;
    };
    m_from = field("reportFrom", tr("From", "a time"));
    m_until = field("reportUntil", tr("to", "a time"));
    line->addWidget(
        new widgets::TextLabel(tr("You can also drag the range on the time bar."), theme::TextRole::Small, widgets::Ink::Muted, row), 2);
    line = addLine();
    auto* listLabel = new QLabel(tr("Past incidents"), row);
    line->addWidget(listLabel);
    m_incidentList = new QComboBox(row);
    listLabel->setBuddy(m_incidentList);
    m_incidentList->setObjectName(QStringLiteral("reportIncidents"));
    m_incidentList->setAccessibleName(tr("Past incidents"));
    m_incidentList->setItemDelegate(new IncidentDelegate(m_incidentList));
    m_incidentList->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    line->addWidget(m_incidentList, 2);
    connect(m_incidentList, &QComboBox::activated, this, [this](int index) {
        const summary::Incident chosen = m_incidents.at(static_cast<std::size_t>(index));
        emit incidentChosen(chosen.from_hlc, chosen.until_hlc);
    });
    return row;
}

QWidget* ReportWindow::makeReading() {
    auto* row = new QWidget(this);
    auto* line = theme::padded<QHBoxLayout>(row, {14, 0, 14, 8}, 8);
    m_looks = new widgets::TextLabel({}, theme::TextRole::Body, widgets::Ink::Text, row);
    m_looks->setObjectName(QStringLiteral("reportLooks"));
    line->addWidget(m_looks, 1);
    m_stopButton = widgets::secondaryButton(tr("Stop"), row, true);
    m_stopButton->setObjectName(QStringLiteral("reportStop"));
    m_stopButton->setAutoDefault(false);
    line->addWidget(m_stopButton);
    connect(m_stopButton, &QPushButton::clicked, this, &ReportWindow::stopOrGoOn);
    m_slow.setInterval(100);
    m_slow.setSingleShot(true);
    connect(&m_slow, &QTimer::timeout, this, [this] { showReading(tr("Preparing the report..."), tr("Stop")); });
    row->hide();
    return row;
}

QWidget* ReportWindow::makeFoot() {
    auto* foot = new QWidget(this);
    auto* line = theme::padded<QHBoxLayout>(foot, {14, 8, 14, 8}, 8);
    const auto add = [&](const char* name, const QString& words, auto&& act) {
        auto* button = m_uses.isEmpty() ? widgets::primaryButton(words, foot) : widgets::secondaryButton(words, foot);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        line->addWidget(button);
        connect(button, &QPushButton::clicked, this, act);
        m_uses << button;
    };
    add("reportPdf", tr("Save as PDF"), [this] { save(QStringLiteral("pdf"), tr("PDF document")); });
    add("reportHtml", tr("Save as HTML"), [this] { save(QStringLiteral("html"), tr("HTML page")); });
    add("reportPrint", tr("Print"), [this] { print(); });
    add("reportCopy", tr("Copy as text"), [this] {
        widgets::copyText(feed::exact(report::plain_text(*m_report)));
        m_notice->say(tr("Report copied to the clipboard."));
    });
    line->addStretch();
    auto* close = widgets::secondaryButton(tr("Close"), foot);
    close->setObjectName(QStringLiteral("reportClose"));
    close->setAutoDefault(false);
    connect(close, &QPushButton::clicked, this, &QDialog::close);
    line->addWidget(close);
    return foot;
}

void ReportWindow::showPayment(const base::Xid& xid) {
    m_of = ReportOf::Payment;
    m_xid = xid;
    make();
}

void ReportWindow::showSpan(ReportOf of, report::Span span) {
    m_of = of;
    m_span = span;
    make();
    loadIncidents();
}

void ReportWindow::offerIncidents() { m_offerIncidents = true; }

void ReportWindow::loadIncidents() {
    const auto call = [](client::OperatorClient& client) {
        return client.summarise({{0, std::numeric_limits<std::int64_t>::max()}, true}, {});
    };
    m_context.executor->run(this, {}, call, [this](const base::Result<summary::RangeSummary>& found) { showIncidents(found); });
}

void ReportWindow::showIncidents(const base::Result<summary::RangeSummary>& found) {
    const std::int64_t now = m_context.feed->liveHlc();
    const auto shown = [&](std::int64_t hlc) { return feed::momentText(hlc, now, m_context.session->zone()); };
    m_incidents.clear();
    m_incidentList->clear();
    if (found) m_incidents.assign(found->incidents.rbegin(), found->incidents.rend());
    int current = -1;  // the oldest one that begins in the range of the report
    for (const summary::Incident& incident : m_incidents) {
        if (m_of == ReportOf::Incident && incident.from_hlc >= m_span.from_hlc && incident.from_hlc <= m_span.until_hlc)
            current = m_incidentList->count();
        const QString until = incident.until_hlc == 0 ? tr("ongoing") : shown(incident.until_hlc);
        const QString text = tr("%1 to %2: %3").arg(shown(incident.from_hlc), until, feed::localized(report::causes_text(incident)));
        m_incidentList->addItem(tr("%1 to %2").arg(shown(incident.from_hlc), until));
        m_incidentList->setItemData(m_incidentList->count() - 1, text, Qt::ToolTipRole);
    }
    m_incidentList->setPlaceholderText(!found                ? tr("Cannot load past incidents")
                                       : m_incidents.empty() ? tr("No past incidents")
                                                             : tr("Select one to open its report"));
    m_incidentList->setCurrentIndex(current);
    if (!std::exchange(m_offerIncidents, false) || m_incidents.empty()) return;
    m_incidentList->setFocus(Qt::OtherFocusReason);
    m_incidentList->showPopup();
}

void ReportWindow::readSpan() {
    if (!isVisible()) return;  // a field also emits this when its window closes
    const std::int64_t now = m_context.feed->liveHlc();
    const auto shown = [&](std::int64_t hlc) { return feed::momentText(hlc, now, m_context.session->zone()); };
    const bool typed = m_from->text() != shown(m_span.from_hlc) || m_until->text() != shown(m_span.until_hlc);
    if (!typed && (m_report || m_making)) return;
    const auto from = momentOf(m_from->text(), now, m_context.session->zone()),
               until = momentOf(m_until->text(), now, m_context.session->zone());
    if (!from || !until)
        return wait(tr("\"%1\" is not a valid time. Examples: 09:15, 18 Dec 09:15.").arg(from ? m_until->text() : m_from->text()));
    if (*from >= *until) return wait(tr("The start must be before the end."));
    m_span = {*from, *until};
    emit spanTyped(*from, *until);
    make();
}

// Enter presses the focused button. There is no default button, because Enter in a time field must not also save.
void ReportWindow::keyPressEvent(QKeyEvent* event) {
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    auto* button = enter ? qobject_cast<QPushButton*>(focusWidget()) : nullptr;
    if (!button) return QDialog::keyPressEvent(event);
    if (!event->isAutoRepeat()) button->click();
}

// In place of the report.
void ReportWindow::wait(const QString& words) {
    m_report.reset();
    m_making = false;
    ++m_asked;
    m_stop.request_stop();  // dragging the range sends many queries, and only the last one is needed
    m_slow.stop();
    showReading({});
    for (auto* button : std::as_const(m_uses)) button->setEnabled(false);
    m_page->setWords(words);
}

void ReportWindow::make() {
    wait(tr("Reading the cluster's logs..."));
    m_making = true;
    m_spanRow->setVisible(m_of != ReportOf::Payment);
    if (m_of != ReportOf::Payment) {
        const std::int64_t now = m_context.feed->liveHlc();
        m_from->setText(feed::momentText(m_span.from_hlc, now, m_context.session->zone()));
        m_until->setText(feed::momentText(m_span.until_hlc, now, m_context.session->zone()));
    }
    report::Reader reader = feed::readerOf(m_context);
    reader.now_hlc = m_context.feed->liveHlc();
    m_stop = std::stop_source();
    if (m_of != ReportOf::Payment) m_slow.start();
    const auto call = [of = m_of, xid = m_xid, span = m_span, reader,
                       stop = m_stop.get_token()](client::OperatorClient& client) -> base::Result<report::Report> {
        auto made = of == ReportOf::Payment    ? report::of_payment(client, xid, reader)
                    : of == ReportOf::Incident ? report::of_incident(client, span, reader, stop)
                                               : report::of_shift(client, span, reader, stop);
        if (made) feed::sayReport(*made);
        return made;
    };
    m_context.executor->run(this, tr("report"), call, [this, asked = m_asked](const base::Result<report::Report>& made) {
        if (asked == m_asked) take(made);
    });
}

void ReportWindow::stopOrGoOn() {
    if (!m_making) return make();
    wait(tr("The report was cancelled."));
    showReading(tr("The report was cancelled."), tr("Retry"));
}

// Shows the status above the page. Empty `words` mean that no query is running and none was stopped.
void ReportWindow::showReading(const QString& words, const QString& button) {
    if (words.isEmpty() && m_reading->isAncestorOf(focusWidget())) m_page->setFocus(Qt::OtherFocusReason);
    m_reading->setVisible(!words.isEmpty());
    if (m_looks->text() != words) m_looks->setText(words);
    if (!button.isEmpty()) m_stopButton->setText(button);
}

void ReportWindow::showPage(const report::Report& report) {
    setWindowTitle(widgets::titleText(feed::qs(report::heading(report))));
    m_page->setPage(feed::exact(report::html(report, report::Pictures::named)), feed::picturesOf(report));
}

void ReportWindow::take(const base::Result<report::Report>& made) {
    m_making = false;
    m_slow.stop();
    showReading({});
    if (made)
        m_report = *made;
    else if (m_of == ReportOf::Payment)
        m_report = feed::reportNow(m_context, m_xid);  // falls back to the console's earlier data, which the report states
    if (!m_report) return m_page->setWords(tr("Cannot create the report. %1").arg(feed::errorText(made.error())));
    if (!made)
        m_report->summary.insert(m_report->summary.begin(),
                                 base::verbatim(widgets::withoutIsolates(feed::errorText(made.error())).toStdString()));
    showPage(*m_report);
    for (auto* button : std::as_const(m_uses)) button->setEnabled(true);
}

void ReportWindow::saveAs(const QString& path) {
    if (!m_report) return;
    const auto result = path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)
                            ? m_page->saveAsPdf(path, feed::exact(report::heading(*m_report)))
                            : widgets::exportText(path, feed::exact(report::html(*m_report)));
    m_notice->say(result.ok ? tr("Saved %1").arg(QDir::toNativeSeparators(path)) : result.message,
                  result.ok ? theme::Glyph::Check : theme::Glyph::Undetermined);
}

void ReportWindow::save(const QString& ending, const QString& kind) {
    auto* dialog = new widgets::ExportDialog(tr("Save the report"), feed::exact(report::heading(*m_report)), {{kind, ending}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, &ReportWindow::saveAs);
    dialog->open();
}

void ReportWindow::print() {
    auto* printer = new QPrinter(QPrinter::HighResolution);
    printer->setPageSize(QPageSize(QPageSize::A4));
    printer->setDocName(widgets::withoutIsolates(feed::exact(report::heading(*m_report))));
    auto* dialog = new QPrintDialog(printer, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, qOverload<QPrinter*>(&QPrintDialog::accepted), this, [this](QPrinter* chosen) { m_page->printOn(*chosen); });
    connect(dialog, &QObject::destroyed, [printer] { delete printer; });
    dialog->open();
}

}  // namespace indoubt::console::shell
