// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/day_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateEdit>
#include <QDir>
#include <QHBoxLayout>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QVBoxLayout>
#include <algorithm>
#include <initializer_list>
#include <set>

#include "base/time_zone.h"
#include "client/report/day_document.h"
#include "feed/actions/report_page.h"
#include "feed/actions/reports.h"
#include "feed/text/wording.h"
#include "places/watch/day_tile.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/paper.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::watch {

namespace {

widgets::ExportResult exportDay(const report::DayReport& day, const QString& path) {
    if (path.endsWith(QLatin1String(".csv"), Qt::CaseInsensitive))
        return widgets::exportText(path, report::day_csv(day, widgets::csvStyle()));
    report::Report document = report::day_document(day);
    feed::sayReport(document);
    if (!path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive)) return widgets::exportText(path, report::html(document));
    widgets::Paper paper;
    paper.setPage(feed::exact(report::html(document, report::Pictures::named)), feed::picturesOf(document));
    return paper.saveAsPdf(path, feed::exact(report::heading(document)));
}

}  // namespace

DayPage::DayPage(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context), m_toolbar(new ReportToolbar(this)) {
    setObjectName(QStringLiteral("dayPage"));
    auto* column = theme::tight<QVBoxLayout>(this);
    fillToolbar();
    column->addWidget(m_toolbar);
    m_headline = widgets::wrappedLabel("dayHeadline", theme::TextRole::Name, widgets::Ink::Text, this);
    m_notes = widgets::wrappedLabel("dayNotes", theme::TextRole::Small, widgets::Ink::Muted, this);
    for (QLabel* label : {m_headline, m_notes}) {
        label->setContentsMargins(theme::grid::pad, 0, theme::grid::pad, 6);
        column->addWidget(label);
    }
    m_scroll = new QScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidgetResizable(true);
    m_scroll->setWidget(makeTiles());
    column->addWidget(m_scroll, 1);
    column->addStretch();
    connect(context.session, &feed::Session::preferencesChanged, this, [this] {  // the time zone defines the day
        if (isVisible()) refresh();
    });
}

DayPage::~DayPage() {
    m_stop.request_stop();
    m_date->disconnect(this);
}

void DayPage::fillToolbar() {
    const auto addStep = [this](const char* name, theme::Glyph glyph, const QString& text, int days) {
        QPushButton* button = widgets::iconButton(glyph, text, m_toolbar);
        connect(button, &QPushButton::clicked, this, [this, days] { m_date->setDate(m_date->date().addDays(days)); });
        m_toolbar->add(name, button);
        return button;
    };
    addStep("dayPrevious", theme::Glyph::ChevronLeft, tr("Previous day"), -1);
    m_toolbar->add("dayDate", m_date = new QDateEdit(m_toolbar));
    m_date->setAccessibleName(tr("Day of the report"));
    m_date->setDisplayFormat(QStringLiteral("yyyy-MM-dd"));
    m_date->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_date->setKeyboardTracking(false);
    m_date->setDate(m_date->maximumDate());  // refresh() limits it to today
    connect(m_date, &QDateEdit::dateChanged, this, &DayPage::refresh);
    m_next = addStep("dayNext", theme::Glyph::ChevronRight, tr("Next day"), 1);
    m_toolbar->add("dayMeasure", m_measure = new QComboBox(m_toolbar));
    m_measure->setAccessibleName(tr("What the charts show"));
    m_measure->addItem(tr("Number of payments"));
    m_measure->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(m_measure, &QComboBox::activated, this, &DayPage::showCharts);
    m_toolbar->add("dayZone", m_clusterZone = new QCheckBox(tr("Cluster's time zone"), m_toolbar));
    connect(m_clusterZone, &QCheckBox::toggled, this, &DayPage::refresh);
    m_toolbar->addButton("dayRefresh", tr("Refresh"), [this] { refresh(); });
    m_toolbar->addSave("daySave", {{tr("CSV file"), QStringLiteral("csv")}},
                       [this] { return tr("Daily report %1").arg(feed::exact(m_day->day.date())); });
    connect(m_toolbar, &ReportToolbar::saveChosen, this, &DayPage::saveAs);
}

QWidget* DayPage::makeTiles() {
    auto* sheet = new widgets::Surface(this);
    auto* column = theme::tight<QVBoxLayout>(sheet);
    const auto addRow = [&](std::initializer_list<const char*> ids) {
        auto* row = theme::tight<QHBoxLayout>();
        column->addWidget(new widgets::Rule(Qt::Horizontal, false, sheet));
        column->addLayout(row);
        for (const char* id : ids) {
            if (row->count() > 0) row->addWidget(new widgets::Rule(Qt::Vertical, false, sheet));
            m_tiles << new DayTile(m_context, id, sheet);
            row->addWidget(m_tiles.back(), 1);
        }
    };
    addRow({"hours", "latency"});
    addRow({"payments", "value"});
    addRow({"outcomes", "types"});
    addRow({"payer_banks", "payee_banks", "settlement"});
    addRow({"failures", "stuck", "causes"});
    addRow({"differences", "risk", "rules"});
    column->addStretch(1);
    return sheet;
}

void DayPage::refresh() {
    m_stop.request_stop();
    m_stop = std::stop_source();
    report::Reader reader = feed::readerOf(m_context);
    if (m_clusterZone->isChecked()) reader.zone = base::business_offset;
    reader.now_hlc = m_context.feed->liveHlc();
    if (reader.now_hlc == 0) reader.now_hlc = QDateTime::currentMSecsSinceEpoch() * 1'000'000;
    {
        const QSignalBlocker blocker(m_date);
        m_date->setMaximumDate(QDateTime::fromMSecsSinceEpoch(view::shown_ns(reader.now_hlc, reader.zone) / 1'000'000, Qt::UTC).date());
    }
    m_next->setEnabled(m_date->date() < m_date->maximumDate());
    const std::string date = m_date->date().toString(Qt::ISODate).toStdString();
    if (!m_day || m_day->day.date() != date || m_day->reader.zone != reader.zone) showMessage(tr("Preparing the report..."));
    const std::stop_token stop = m_stop.get_token();
    const auto call = [date, reader, stop](client::OperatorClient& client) { return report::read_day(client, date, reader, stop); };
    m_context.executor->run(this, tr("report"), call, [this, stop](const base::Result<report::DayReport>& day) {
        if (!stop.stop_requested()) take(day);
    });
}

void DayPage::showMessage(const QString& text) {
    m_day.reset();
    m_headline->setText(text);
    m_scroll->hide();
    m_notes->clear();
    m_toolbar->setUsable(false);
}

void DayPage::take(const base::Result<report::DayReport>& day) {
    if (!day) return showMessage(tr("Cannot create the report. %1").arg(feed::errorText(day.error())));
    m_day = std::make_shared<const report::DayReport>(*day);
    m_headline->setText(daySentences(report::day_headlines(*m_day, false)));
    std::vector<Text> sentences = report::day_notes(*m_day);
    sentences.push_back(
        msg("As of %1.", feed::timeText(m_day->reader.now_hlc, m_context.session->zone(), feed::Precision::Seconds).toStdString()));
    m_notes->setText(daySentences(sentences, u' '));

    std::set<std::string> codes;
    for (const report::DaySection& section : m_day->sections)
        for (const report::DayRow& row : section.rows)
            for (const base::Currency currency : row.currencies())
                if (!currency.empty()) codes.insert(currency.code());
    const QVariant chosen = m_measure->currentData();
    while (m_measure->count() > 1) m_measure->removeItem(1);
    for (const std::string& code : codes) m_measure->addItem(tr("Amount in %1").arg(feed::exact(code)), feed::exact(code));
    m_measure->setCurrentIndex(std::max(0, m_measure->findData(chosen)));
    showCharts();
    m_scroll->show();
    m_toolbar->setUsable(true);
}

void DayPage::showCharts() {
    if (!m_day) return;
    const std::string code = m_measure->currentData().toString().toStdString();
    for (DayTile* tile : std::as_const(m_tiles)) tile->showReport(*m_day, code.empty() ? base::Currency() : base::Currency::of(code));
}

void DayPage::saveAs(const QString& path) {
    if (!m_day) return m_context.navigator->say(m_headline->text(), true);
    const widgets::ExportResult result = exportDay(*m_day, path);
    m_context.navigator->say(result.ok ? tr("Saved %1").arg(QDir::toNativeSeparators(path)) : result.message, !result.ok);
}

QList<QWidget*> DayPage::regions() const {
    QList<QWidget*> all{m_date};
    for (const DayTile* tile : m_tiles)
        if (tile->chart()->isVisible()) all << tile->chart();
    return all;
}

}  // namespace indoubt::console::watch
