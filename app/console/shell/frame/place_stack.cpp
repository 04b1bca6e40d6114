// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/frame/place_stack.h"

#include <QApplication>
#include <QCloseEvent>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>
#include <algorithm>

#include "shell/frame/layout_keeper.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

namespace {

// Below it a place scrolls. One that says more in words than in lists needs more height, and tells it; in a window of 1024 points it does with
// the width that the bar at its side leaves, or a second bar would come below. One that does with half of a screen tells that, too.
QSize leastRoom(const feed::Place* place) {
    constexpr int beside_card = 590, alone = 952, beside_bar = 940, height = 436;
    const int own = place->property("leastHeight").toInt();
    if (const int width = place->property("leastWidth").toInt()) return {width, std::max(height, own)};
    return {place->id() == QLatin1String("story") ? beside_card : own > height ? beside_bar : alone, std::max(height, own)};
}

// What is laid out with the next turn of the event loop is seen to jump.
void layOutNow() { QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest); }

}  // namespace

PlaceStack::PlaceStack(QWidget* parent) : QStackedWidget(parent) { setObjectName(QStringLiteral("places")); }

// Nobody's children: left behind they would look at parts that are gone.
PlaceStack::~PlaceStack() { qDeleteAll(m_windows); }

void PlaceStack::addPlace(feed::Place* place) {
    auto* page = new QWidget(this);
    theme::tight<QVBoxLayout>(page)->addWidget(place);
    m_places[place->id()] = place;
    m_pages[place->id()] = page;
    place->installEventFilter(this);
    addWidget(page);
}

void PlaceStack::setCurrent(const QString& id) {
    if (!m_pages.contains(id)) return;
    if (auto* window = m_windows.value(id)) {
        window->show();
        window->raise();
        window->activateWindow();
        return;
    }
    if (id == m_current && currentWidget() == m_pages[id]) return;
    if (auto* old = currentPlace()) old->deactivate();
    m_current = id;
    setCurrentWidget(m_pages[id]);
    // The stack hands the focus on to whatever comes next, and nobody sees it: the next space would press that button.
    if (auto* button = qobject_cast<QAbstractButton*>(window()->focusWidget()); button && m_pages[id]->isAncestorOf(button)) m_places[id]->setFocus();
    setMinimumSize(leastRoom(m_places[id]));
    m_places[id]->activate();
    emit currentChangedTo(id);
    layOutNow();
}

void PlaceStack::setTitleTail(const QString& tail) {
    m_tail = tail;
    for (auto it = m_windows.begin(); it != m_windows.end(); ++it) it.value()->setWindowTitle(widgets::titleText(m_places[it.key()]->title() + QStringLiteral(": ") + tail));
}

void PlaceStack::tearOff(const QString& id) {
    auto* place = m_places.value(id);
    if (!place || m_windows.contains(id)) return;
    auto* window = new QWidget(nullptr, Qt::Window);
    window->setObjectName(QStringLiteral("window.") + id);
    window->setProperty("place", id);
    window->setWindowTitle(widgets::titleText(place->title() + QStringLiteral(": ") + m_tail));
    m_pages[id]->layout()->removeWidget(place);
    theme::tight<QVBoxLayout>(window)->addWidget(place);
    place->show();
    window->resize(place->size().expandedTo({960, 600}));
    const QByteArray geometry = QSettings().value(LayoutKeeper::key(QStringLiteral("window.") + id)).toByteArray();
    if (!geometry.isEmpty()) window->restoreGeometry(geometry);
    window->installEventFilter(this);
    m_windows[id] = window;
    auto* note = new widgets::EmptyState(m_pages[id]);
    note->centre();
    note->setText(tr("%1 is open in a separate window.").arg(place->title()));
    connect(note->setAction(tr("Move back here")), &QPushButton::clicked, this, [this, id] { bringBack(id); });
    m_pages[id]->layout()->addWidget(note);
    window->show();
    place->activate();
}

void PlaceStack::bringBack(const QString& id) {
    auto* window = m_windows.take(id);
    if (!window) return;
    QSettings().setValue(LayoutKeeper::key(QStringLiteral("window.") + id), window->saveGeometry());
    while (auto* item = m_pages[id]->layout()->takeAt(0)) {
        if (item->widget()) item->widget()->deleteLater();
        delete item;
    }
    m_pages[id]->layout()->addWidget(m_places[id]);
    m_places[id]->show();
    window->hide();
    window->deleteLater();
    if (m_current == id) m_places[id]->activate();
}

void PlaceStack::bringAllBack() {
    for (const QString& id : m_windows.keys()) bringBack(id);
}

bool PlaceStack::eventFilter(QObject* watched, QEvent* event) {
    // A page of a place may need more height than the others.
    if (event->type() == QEvent::DynamicPropertyChange && watched == currentPlace()) setMinimumSize(leastRoom(currentPlace()));
    if (event->type() == QEvent::Close && !m_windows.key(qobject_cast<QWidget*>(watched)).isEmpty()) {
        bringBack(watched->property("place").toString());
        event->ignore();
        return true;
    }
    return QStackedWidget::eventFilter(watched, event);
}

void PlaceStack::goToNextStep() {
    if (auto* step = currentPlace() ? currentPlace()->nextStep() : nullptr) step->setFocus(Qt::ShortcutFocusReason);
}

void PlaceStack::nextRegion() {
    auto* place = currentPlace();
    if (!place) return;
    const auto regions = place->regions();
    if (regions.isEmpty()) return;
    const QWidget* focus = QApplication::focusWidget();
    int at = -1;
    for (int i = 0; i < regions.size(); ++i)
        if (focus && (regions[i] == focus || regions[i]->isAncestorOf(focus))) at = i;
    if (auto* first = place->nextStep(); first && at < 0) at = static_cast<int>(regions.indexOf(first)) - 1;
    for (int step = 1; step <= regions.size(); ++step) {
        QWidget* next = regions[(at + step) % regions.size()];
        if (!next->isVisible()) continue;
        if (next->focusPolicy() == Qt::NoFocus && !next->focusProxy()) next->setFocusPolicy(Qt::TabFocus);
        next->setProperty("indoubtRing", true);  // a list without a current row, a pane of words: nothing else would show where one is
        QWidget* target = next;
        while (target->focusProxy()) target = target->focusProxy();
        if (target->hasFocus()) target->clearFocus();  // given back by the palette, without its ring: who has the focus is not told again
        next->setFocus(Qt::TabFocusReason);
        return;
    }
}

}  // namespace indoubt::console::shell
