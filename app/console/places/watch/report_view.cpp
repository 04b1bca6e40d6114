// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/report_view.h"

#include <QDir>
#include <QLineEdit>
#include <QPrintDialog>
#include <QPrinter>

#include "client/report/confirmation.h"
#include "client/report/payment.h"
#include "feed/actions/report_page.h"
#include "feed/actions/reports.h"
#include "feed/text/typed_time.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::watch {

ReportView::ReportView(const feed::Context& context, QWidget* parent)
    : Surface(parent),
      m_context(context),
      m_toolbar(new ReportToolbar(this)),
      m_range(new QWidget(m_toolbar)),
      m_reader(
          widgets::segments("reportReader", tr("Who reads it"), {tr("Internal"), tr("For the payer"), tr("For the payee")}, m_toolbar)),
      m_page(new widgets::Paper(this)),
      m_notice(new widgets::Notice(m_page)) {
    theme::padded<QHBoxLayout>(m_range, {}, 8);
    m_from = addTimeField("reportFrom", tr("From", "a time"));
    m_until = addTimeField("reportUntil", tr("to", "a time"));
    m_range->setFocusProxy(m_from);
    m_range->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_toolbar->add("reportRange", m_range);
    m_toolbar->add("reportReader", m_reader);
    m_reader->hide();
    connect(m_reader, &widgets::SegmentedControl::currentChanged, this, [this](int index) {
        if (isOfPayment() && m_of != static_cast<ReportOf>(index)) showSpan(static_cast<ReportOf>(index), {});
    });
    m_stopButton = m_toolbar->addButton("reportStop", tr("Stop"), [this] {
        if (!m_making) return make();
        wait(tr("The report was cancelled."));
        showStop(tr("Retry"));
    });
    m_toolbar->moveToEnd(m_stopButton);  // It comes and goes there without moving another button.
    m_toolbar->addUse("reportCopy", tr("Copy as text"), [this] {
        widgets::copyText(feed::exact(report::plain_text(*m_report)));
        m_notice->say(tr("Report copied to the clipboard."));
    });
    m_toolbar->addUse("reportPrint", tr("Print..."), [this] { print(); });
    m_toolbar->addSave("reportSave", {}, [this] { return feed::exact(report::heading(*m_report)); });
    connect(m_toolbar, &ReportToolbar::saveChosen, this, &ReportView::saveAs);
    m_page->setObjectName(QStringLiteral("reportPage"));
    m_page->setAccessibleName(tr("Report"));
    m_notice->setObjectName(QStringLiteral("reportNotice"));
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_toolbar);
    column->addWidget(m_page, 1);
    m_slow.setInterval(100);
    m_slow.setSingleShot(true);
    connect(&m_slow, &QTimer::timeout, this, [this] { showStop(tr("Stop")); });
}

ReportView::~ReportView() {
    m_stop.request_stop();
    for (QLineEdit* field : {m_from, m_until}) field->disconnect(this);  // Losing the focus would request another report.
}

QLineEdit* ReportView::addTimeField(const char* name, const QString& label) {
    auto* field = new QLineEdit(m_range);
    field->setObjectName(QLatin1String(name));
    field->setAccessibleName(label);
    field->setToolTip(tr("You can also drag the range on the time bar."));
    field->setFixedWidth(150);
    m_range->layout()->addWidget(new widgets::TextLabel(label, theme::TextRole::Body, widgets::Ink::Text, m_range));
    m_range->layout()->addWidget(field);
    connect(field, &QLineEdit::editingFinished, this, &ReportView::readSpan);
    return field;
}

QString ReportView::moment(std::int64_t hlc) const { return feed::momentText(hlc, m_context.feed->liveHlc(), m_context.session->zone()); }

void ReportView::showEvent(QShowEvent*) { emit spanShown(m_span.from_hlc, m_span.until_hlc); }

void ReportView::showPayment(const base::Xid& xid, ReportOf of) {
    m_xid = xid;
    showSpan(of, {});
}

void ReportView::showSpan(ReportOf of, report::Span span) {
    m_of = of;
    m_span = span;
    if (isVisible()) emit spanShown(span.from_hlc, span.until_hlc);
    make();
}

void ReportView::readSpan() {
    if (!isVisible()) return;  // A field also emits its signal when its window closes.
    const bool typed = m_from->text() != moment(m_span.from_hlc) || m_until->text() != moment(m_span.until_hlc);
    if (!typed && (m_report || m_making)) return;
    const auto from = feed::momentOf(m_from->text(), m_context.feed->liveHlc(), m_context.session->zone());
    const auto until = feed::momentOf(m_until->text(), m_context.feed->liveHlc(), m_context.session->zone());
    if (!from || !until)
        return wait(tr("\"%1\" is not a valid time. Examples: 09:15, 2027-01-04 09:15.").arg(from ? m_until->text() : m_from->text()));
    if (*from >= *until) return wait(tr("The start must be before the end."));
    setSpan({*from, *until});
}

void ReportView::wait(const QString& words) {
    m_report.reset();
    m_making = false;
    m_stop.request_stop();  // Dragging the range sends many queries, and only the last one is needed.
    showStop({});
    m_toolbar->setUsable(false);
    m_page->setWords(words);
}

void ReportView::showStop(const QString& label) {
    m_slow.stop();
    if (label.isEmpty() && m_stopButton->hasFocus()) m_page->setFocus(Qt::OtherFocusReason);
    m_stopButton->setVisible(!label.isEmpty());
    m_stopButton->setText(label);
}

void ReportView::make() {
    wait(tr("Preparing the report..."));
    m_making = true;
    m_range->setVisible(!isOfPayment());
    m_reader->setVisible(isOfPayment());
    if (isOfPayment()) m_reader->setCurrentIndex(static_cast<int>(m_of));
    m_from->setText(moment(m_span.from_hlc));
    m_until->setText(moment(m_span.until_hlc));
    report::Reader reader = feed::readerOf(m_context);
    reader.now_hlc = m_context.feed->liveHlc();
    m_stop = std::stop_source();
    const std::stop_token stop = m_stop.get_token();
    if (!isOfPayment()) m_slow.start();
    const auto call = [of = m_of, xid = m_xid, span = m_span, reader, stop](client::OperatorClient& client) {
        auto made = of == ReportOf::Payment    ? report::of_payment(client, xid, reader)
                    : of == ReportOf::ForPayer ? report::confirmation_of(client, xid, report::Recipient::payer, reader)
                    : of == ReportOf::ForPayee ? report::confirmation_of(client, xid, report::Recipient::payee, reader)
                    : of == ReportOf::Incident ? report::of_incident(client, span, reader, stop)
                                               : report::of_shift(client, span, reader, stop);
        if (made) feed::sayReport(*made);
        return made;
    };
    m_context.executor->run(this, tr("report"), call, [this, stop](const base::Result<report::Report>& made) {
        if (!stop.stop_requested()) take(made);
    });
}

void ReportView::take(const base::Result<report::Report>& made) {
    m_making = false;
    showStop({});
    if (made)
        m_report = *made;
    else if (m_of == ReportOf::Payment)
        m_report = feed::reportNow(m_context, m_xid);  // falls back to the console's earlier data, which the report states
    if (!m_report) return m_page->setWords(tr("Cannot create the report. %1").arg(feed::errorText(made.error())));
    if (!made)
        m_report->summary.insert(m_report->summary.begin(),
                                 base::verbatim(widgets::withoutIsolates(feed::errorText(made.error())).toStdString()));
    setWindowTitle(widgets::titleText(feed::qs(report::heading(*m_report))));
    m_page->setPage(feed::exact(report::html(*m_report, report::Pictures::named)), feed::picturesOf(*m_report));
    m_toolbar->setUsable(true);
}

void ReportView::saveAs(const QString& path) {
    if (!m_report) return;
    const auto result = path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)
                            ? m_page->saveAsPdf(path, feed::exact(report::heading(*m_report)))
                            : widgets::exportText(path, report::html(*m_report));
    m_notice->say(result.ok ? tr("Saved %1").arg(QDir::toNativeSeparators(path)) : result.message,
                  result.ok ? theme::Glyph::Check : theme::Glyph::Undetermined);
}

void ReportView::print() {
    auto* printer = new QPrinter(QPrinter::HighResolution);
    printer->setPageSize(QPageSize(QPageSize::A4));
    printer->setDocName(widgets::withoutIsolates(feed::exact(report::heading(*m_report))));
    auto* dialog = new QPrintDialog(printer, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, qOverload<QPrinter*>(&QPrintDialog::accepted), this, [this](QPrinter* chosen) { m_page->printOn(*chosen); });
    connect(dialog, &QObject::destroyed, [printer] { delete printer; });
    dialog->open();
}

}  // namespace indoubt::console::watch
