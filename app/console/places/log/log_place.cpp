// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/log/log_place.h"

#include "places/log/audit_page.h"
#include "places/log/log_pane.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::log {

LogPlace::LogPlace(const feed::Context& context, QWidget* parent) : TabbedPlace(context, QStringLiteral("log"), tr("Log"), parent) {
    setProperty("leastWidth", 620);  // half of a screen
    addTab({"log.events", tr("Events"), tr("Events from all nodes")}, new LogPane(context, this));
    addTab({"log.audit", tr("Audit"), tr("Audit log of operator actions")}, new AuditPage(context, this));
    auto* tear = widgets::iconButton(theme::Glyph::TearOff, tr("Open in its own window"), this);
    addBesideTabs(tear);
    connect(tear, &QPushButton::clicked, this, [navigator = context.navigator] { navigator->run(QStringLiteral("window.tearoff")); });

    // Navigation from another place opens the Events page. The rail returns to the page that was last open.
    const auto showEvents = [this](const QString& place) {
        if (place == id()) openPage(Events);
    };
    connect(context.navigator, &feed::Navigator::openRequested, this, showEvents);
    connect(context.navigator, &feed::Navigator::paymentRequested, this, showEvents);
}

}  // namespace indoubt::console::log
