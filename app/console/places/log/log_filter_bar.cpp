// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_filter_bar.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QSettings>

#include "places/log/log_language.h"
#include "places/log/log_query.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::log {

namespace {

constexpr int pinsShown = 4;
const auto pinsKey = QStringLiteral("log/pins");

}  // namespace

LogFilterBar::LogFilterBar(const feed::Context& context, LogQuery& query, widgets::DataTable* results, QWidget* parent)
    : Surface(parent), m_query(query), m_field(new widgets::FilterField(this)) {
    setFixedHeight(43);  // 44 with the rule below it
    auto* layout = theme::padded<QHBoxLayout>(this, {12, 8, 12, 8}, 8);
    m_field->setObjectName(QStringLiteral("logFilter"));
    m_field->setAccessibleName(tr("Log filter"));
    m_field->setFieldHint(tr("kind: node: ref: xid: vote: reason: since: amount:"));
    m_field->setKeyHintText(QStringLiteral("Ctrl F"));
    m_language = std::make_unique<LogLanguage>(context, [this] { m_field->refreshCompletion(); });
    m_field->setLanguage(m_language.get());
    m_field->setResults([results] { return results; });
    m_field->setMinimumWidth(240);
    m_field->setMaximumWidth(622);
    layout->addWidget(m_field, 3);
    m_pin = widgets::secondaryButton(tr("Pin filter..."), this);
    m_pin->setAccessibleName(tr("Name and pin this filter"));
    layout->addWidget(m_pin);
    connect(m_pin, &QPushButton::clicked, this, &LogFilterBar::pinFilter);
    m_clear = widgets::quietButton(tr("Clear"), this);
    m_clear->setAccessibleName(tr("Clear the filter"));
    layout->addWidget(m_clear);
    connect(m_clear, &QPushButton::clicked, this, [this] { setFilter({}); });
    m_pins = theme::tight<QHBoxLayout>(nullptr, 6);
    layout->addLayout(m_pins);
    showPins();
    m_counts = new widgets::TextLabel({}, theme::TextRole::Small, widgets::Ink::Muted, this);
    m_counts->setObjectName(QStringLiteral("logCounts"));
    // The label takes the spare room, so that a new count does not resize the field.
    m_counts->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    layout->addWidget(m_counts, 1);
    connect(&query, &LogQuery::invalid, this, [this](const QString& message) { m_counts->setText(message); });
    connect(m_field, &widgets::FilterField::filterChanged, &query, [&query](const QString& text) {
        if (text.trimmed() != query.text().trimmed()) query.setText(text);
    });
    // The field marks the mistake; the label says which filter the rows still belong to.
    connect(m_field, &widgets::FilterField::filterInvalid, &query, [this](const QString& message) {
        m_counts->setText(m_query.text().trimmed().isEmpty() ? tr("not filtered: all events")
                                                             : tr("still filtered by %1").arg(m_query.text()));
        m_counts->setToolTip(message);
    });
}

LogFilterBar::~LogFilterBar() = default;

void LogFilterBar::resizeEvent(QResizeEvent*) {
    const bool twoLines = parentWidget()->width() < 880;  // half of a screen
    m_counts->setWordWrap(twoLines);
    m_counts->setMinimumWidth(twoLines ? 250 : 0);
}

void LogFilterBar::setFilter(const QString& filter) {
    m_field->write(filter);
    m_query.setText(filter);
}

void LogFilterBar::addTerm(const QString& term, bool negated) {
    const QString addition = negated ? QStringLiteral("not ") + term : term, before = m_query.text().trimmed();
    if (!m_query.text().contains(addition)) setFilter(before.isEmpty() ? addition : before + QLatin1Char(' ') + addition);
}

void LogFilterBar::showCounts(const widgets::Markup& counts) {
    m_counts->setMarkup(counts);
    m_counts->setToolTip({});
    m_pin->setEnabled(!m_query.text().trimmed().isEmpty());
    m_clear->setVisible(!m_query.text().isEmpty());
}

void LogFilterBar::pinFilter() {
    const QString filter = m_query.text().trimmed();
    if (filter.isEmpty()) return;
    const QString words = tr("A button beside the filter field will apply \"%1\".").arg(filter);
    widgets::askText(this, {"pinFilterDialog", tr("Pin filter"), words, tr("Pin filter")}, {tr("Name"), filter.left(24)},
                     [this, filter](const QString& name) { keepFilter(name, filter); });
}

void LogFilterBar::keepFilter(const QString& name, const QString& filter) {
    QSettings settings;
    QVariantMap pins = settings.value(pinsKey).toMap();
    if (filter.isEmpty())
        pins.remove(name);
    else
        pins.insert(name, filter);
    settings.setValue(pinsKey, pins);
    showPins();
}

void LogFilterBar::showPins() {
    while (QLayoutItem* item = m_pins->takeAt(0)) {
        if (item->widget()) item->widget()->deleteLater();
        delete item;
    }
    const QVariantMap pins = QSettings().value(pinsKey).toMap();
    int shown = 0;
    for (auto pin = pins.begin(); pin != pins.end() && shown < pinsShown; ++pin, ++shown) {
        const QString& name = pin.key();
        const QString filter = pin.value().toString();
        auto* chip = new widgets::Chip(name, theme::Glyph::Pin, this);
        chip->setPressable(true);
        chip->setToolTip(filter);
        chip->setAccessibleName(tr("Pinned filter %1: %2").arg(name, filter));
        chip->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(chip, &QAbstractButton::clicked, this, [this, filter] { setFilter(filter); });
        connect(chip, &QWidget::customContextMenuRequested, this, [this, chip, name](QPoint at) {
            QMenu menu(this);
            menu.addAction(widgets::buttonText(tr("Unpin %1").arg(name)), this, [this, name] { keepFilter(name, {}); });
            menu.exec(chip->mapToGlobal(at));
        });
        m_pins->addWidget(chip);
    }
}

}  // namespace indoubt::console::log
