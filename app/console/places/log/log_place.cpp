// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_place.h"

#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "places/log/audit_page.h"
#include "places/log/log_pane.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::log {

LogPlace::LogPlace(const feed::Context& context, QWidget* parent) : Place(context, parent), m_stack(new QStackedWidget(this)) {
    setObjectName(QStringLiteral("logPlace"));
    setProperty("leastWidth", 620);  // half of a screen
    m_events = new LogPane(context, this);
    m_audit = new AuditPage(context, this);
    auto* head = new widgets::PaneHead(tr("Log"), this);
    auto* tear = widgets::iconButton(theme::Glyph::TearOff, tr("Open in its own window"), head);
    head->addRight(tear);
    connect(tear, &QPushButton::clicked, this, [this] { this->context().navigator->run(QStringLiteral("window.tearoff")); });
    auto* page = new QWidget(this);
    auto* column = theme::tight<QVBoxLayout>(page);
    column->addWidget(head);
    column->addWidget(m_audit, 1);
    m_stack->addWidget(m_events);
    m_stack->addWidget(page);
    addPages(m_events->head());
    addPages(head);
    theme::tight<QVBoxLayout>(this)->addWidget(m_stack);

    // Navigation from another place opens the Events page. The rail returns to the page that was last open.
    connect(context.navigator, &feed::Navigator::openRequested, this, [this](const QString& place) {
        if (place == id()) openPage(Events);
    });
    connect(context.navigator, &feed::Navigator::paymentRequested, this, [this](const QString& place) {
        if (place == id()) openPage(Events);
    });
    feed::Command command;
    command.id = QStringLiteral("log.audit");
    command.text = tr("Audit log of operator actions");
    command.detail = tr("Log");
    command.glyph = theme::Glyph::Person;
    command.run = [this] {
        this->context().navigator->open(id());
        openPage(Audit);
    };
    context.commands->add(this, std::move(command));
}

void LogPlace::addPages(widgets::PaneHead* head) {
    auto* pages = new widgets::SegmentedControl({tr("Events"), tr("Audit")}, head);
    pages->setObjectName(QStringLiteral("logPages"));
    pages->setAccessibleName(tr("Log pages"));
    head->addLeft(pages);
    m_pages << pages;
    connect(pages, &widgets::SegmentedControl::currentChanged, this, [this](int chosen) { openPage(static_cast<Page>(chosen)); });
}

void LogPlace::openPage(Page page) {
    if (m_stack->currentIndex() == page) return;
    m_stack->setCurrentIndex(page);
    for (auto* pages : std::as_const(m_pages)) pages->setCurrentIndex(page);
    if (m_active) activate();
}

void LogPlace::activate() {
    m_active = true;
    if (m_stack->currentIndex() == Events) return m_events->activate();
    m_events->deactivate();
    m_audit->focusTable();
}

void LogPlace::deactivate() {
    m_active = false;
    m_events->deactivate();
}

bool LogPlace::focusFilter() {
    if (m_stack->currentIndex() == Events) return m_events->focusFilter();
    m_audit->focusFilter();
    return true;
}

void LogPlace::setFilter(const QString& filter) {
    openPage(Events);
    m_events->setFilter(filter);
}

QList<QWidget*> LogPlace::regions() const { return m_stack->currentIndex() == Events ? m_events->regions() : m_audit->regions(); }

}  // namespace indoubt::console::log
