// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/view_snapshot.h"

#include <QAbstractButton>
#include <QButtonGroup>

#include "shell/frame/place_stack.h"
#include "shell/frame/time_bar_link.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::shell {

namespace {

bool isExclusive(const QAbstractButton* button) {
    return button->group() && button->group()->exclusive() && !button->objectName().isEmpty();
}

// The name includes the place, because the Desk and the Timeline each have a diagram.
QString qualifiedName(const QWidget* widget) {
    const QWidget* place = widget->parentWidget();
    while (place && !qobject_cast<const feed::Place*>(place)) place = place->parentWidget();
    return (place ? place->objectName() : QString()) + u'/' + widget->objectName();
}

desk::DeskPlace* deskOf(const Workspace& workspace) {
    return qobject_cast<desk::DeskPlace*>(workspace.places()->place(QStringLiteral("desk")));
}

// New widgets have missed all earlier signals.
void repeatSignals(const feed::Context& context) {
    feed::FeedDelta all;
    all.reset = true;
    emit context.feed->advanced(all);
    emit context.feed->arrived();
    emit context.feed->timeChanged();
    emit context.feed->connectionChanged(context.feed->connection());
    emit context.selection->paymentChanged();
    emit context.selection->nodeChanged();
    emit context.selection->eventChanged();
    emit context.selection->accountChanged();
    emit context.selection->changed();
    emit context.feed->secondPassed();
}

}  // namespace

ViewSnapshot::ViewSnapshot(Workspace& workspace)
    : m_place(workspace.places()->current()), m_tour(workspace.firstRun()->progress()), m_range(workspace.timeLink()->range()) {
    workspace.saveLayout();
    workspace.places()->bringAllBack();
    const QWidget* window = workspace.window();
    for (const auto* pages : window->findChildren<widgets::SegmentedControl*>())
        if (!pages->objectName().isEmpty()) m_pages.insert(qualifiedName(pages), pages->currentIndex());
    for (const auto* button : window->findChildren<QAbstractButton*>())
        if (isExclusive(button) && button->isChecked()) m_pages.insert(qualifiedName(button), 1);
    for (const auto* field : window->findChildren<widgets::FilterField*>()) m_filters.insert(field->objectName(), field->text());
    m_together = deskOf(workspace)->together();
}

void ViewSnapshot::restore(Workspace& workspace, ClusterConnection& cluster, const feed::Context& context) const {
    workspace.restoreLayout();
    if (!cluster.live()) return cluster.showProgress();
    cluster.nameCluster();
    workspace.showCluster();
    workspace.firstRun()->goOn(m_tour);
    workspace.openPlace(m_place == QLatin1String("story") ? QStringLiteral("timeline") : m_place);
    const QWidget* window = workspace.window();
    for (auto* pages : window->findChildren<widgets::SegmentedControl*>())
        if (const auto open = m_pages.constFind(qualifiedName(pages)); open != m_pages.cend() && *open < pages->count())
            pages->setCurrentIndex(*open);
    for (auto* button : window->findChildren<QAbstractButton*>())
        if (isExclusive(button) && m_pages.contains(qualifiedName(button))) button->setChecked(true);
    workspace.timeLink()->setRange(m_range);
    for (auto* field : window->findChildren<widgets::FilterField*>()) field->setText(m_filters.value(field->objectName()));
    workspace.restoreTornOff();  // after the searches above, because a torn-off place is no child of the window
    repeatSignals(context);
    if (m_together) deskOf(workspace)->goOnWith(*m_together);  // last, because the selected payment is one of the group
}

}  // namespace indoubt::console::shell
