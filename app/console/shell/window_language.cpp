// SPDX-License-Identifier: GPL-3.0-or-later
// Another language while the cluster runs on.
#include <QAbstractButton>
#include <QButtonGroup>
#include <QHash>
#include <QPointer>
#include <QStackedWidget>
#include <QThread>
#include <QTimer>

#include "places/desk/desk_place.h"
#include "shell/tour/first_run.h"
#include "shell/frame/layout_keeper.h"
#include "shell/main_window.h"
#include "shell/frame/place_stack.h"
#include "shell/startup/start_page.h"
#include "shell/frame/time_bar_link.h"
#include "shell/tour/traffic.h"
#include "ui/theme/theme.h"
#include "view/fold/foreign.h"
#include "places/watch/last_incident.h"
#include "places/watch/watch_place.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::shell {

namespace {

// Which page of a place is open, which tab, which queue: by the names of the parts, which are built anew.
class OpenPages {
  public:
    explicit OpenPages(const QWidget* window) {
        for (const auto* pages : window->findChildren<widgets::SegmentedControl*>())
            if (!pages->objectName().isEmpty()) m_open.insert(nameOf(pages), pages->currentIndex());
        for (const auto* button : window->findChildren<QAbstractButton*>())
            if (isOneOfSome(button) && button->isChecked()) m_open.insert(nameOf(button), 1);
    }
    void openIn(const QWidget* window) const {
        for (auto* pages : window->findChildren<widgets::SegmentedControl*>())
            if (const auto open = m_open.constFind(nameOf(pages)); open != m_open.cend() && *open < pages->count()) pages->setCurrentIndex(*open);
        for (auto* button : window->findChildren<QAbstractButton*>())
            if (isOneOfSome(button) && m_open.contains(nameOf(button))) button->setChecked(true);
    }

  private:
    static bool isOneOfSome(const QAbstractButton* button) { return button->group() && button->group()->exclusive() && !button->objectName().isEmpty(); }
    // The Desk and the Timeline have a diagram each.
    static QString nameOf(const QWidget* part) {
        const QWidget* place = part->parentWidget();
        while (place && !qobject_cast<const feed::Place*>(place)) place = place->parentWidget();
        return (place ? place->objectName() : QString()) + u'/' + part->objectName();
    }
    QHash<QString, int> m_open;
};

}  // namespace

// Not from within the menu or palette that asked for it: those go.
void MainWindow::chooseLanguage(Language language) {
    if (m_parts->executor.ordersToGo() > 0) return m_parts->navigator.say(tr("Not now: payments are getting their orders, and would go without."), true);
    rememberLanguage(language);
    if (QThread::currentThread()->loopLevel() > 1) QTimer::singleShot(10, this, [this, language] { chooseLanguage(language); });
    else QTimer::singleShot(0, this, [this, language] { speak(language); });
}

// Whoever connects learns only now whether that cluster has payments or databases.
void MainWindow::speakOfDatabases() {
    m_parts->session.setDatabases(view::has_databases(m_host->info().shape));
    if (m_parts->session.databases() == m_options.databases) return;
    m_options.databases = m_parts->session.databases();
    QTimer::singleShot(0, this, [this] { speak(m_options.language); });
}

void MainWindow::speak(Language language) {
    if (m_closing) return;
    m_options.language = language;
    shell::speak(language, m_options.databases);
    // What a person has set and no other part remembers.
    const QString place = m_places->current();
    const auto story = m_firstRun->progress();
    const bool file = showsFile();
    saveLayout();
    m_places->bringAllBack();
    const OpenPages pages(this);
    const int range = m_timeLink->range();
    QHash<QString, QString> filters;
    for (const auto* field : findChildren<widgets::FilterField*>()) filters.insert(field->objectName(), field->text());

    auto& parts = *m_parts;
    for (QObject* source : {static_cast<QObject*>(&parts.session), static_cast<QObject*>(&parts.selection), static_cast<QObject*>(&parts.feed), static_cast<QObject*>(&parts.executor), static_cast<QObject*>(&parts.file),
                            static_cast<QObject*>(m_host), static_cast<QObject*>(m_theme)})
        QObject::disconnect(source, nullptr, this, nullptr);
    parts.navigator.disconnect();
    m_timeLink->disconnect();
    std::unique_ptr<Traffic> traffic(m_traffic);
    traffic->setParent(nullptr);
    const auto watchPlace = [this] { return qobject_cast<watch::WatchPlace*>(m_places->place(QStringLiteral("watch"))); };
    const watch::LastIncident last = watchPlace()->lastIncident();
    const auto deskPlace = [this] { return qobject_cast<desk::DeskPlace*>(m_places->place(QStringLiteral("desk"))); };
    const auto together = deskPlace()->together();
    delete takeCentralWidget();
    QList<QPointer<QObject>> old;
    for (QObject* child : children())
        if (!m_lasting.contains(child)) old << child;
    for (const auto& child : old) delete child.data();

    begin();
    watchPlace()->goOnWith(last);
    m_traffic->takeOver(*traffic);
    traffic.reset();
    m_layout->restore();
    if (!m_live) {
        if (m_failure) m_startPage->showFailure(*m_failure, m_options.connectTarget, m_host->dataDirectory(), m_host->heldBy().has_value());
        if (!m_running.empty()) showRunning();
        else m_failure ? showStartPage() : showStarting();
        return;
    }
    nameCluster();
    showCluster();
    m_firstRun->goOn(story);
    if (file) showFile();
    openPlace(place == QLatin1String("story") ? QStringLiteral("timeline") : place);
    pages.openIn(this);
    m_timeLink->setRange(range);
    for (auto* field : findChildren<widgets::FilterField*>()) field->setText(filters.value(field->objectName()));
    for (const QString& id : m_layout->tornOff())  // last: a window of its own is no child of this one
        if (m_rail->items().contains(id)) m_places->tearOff(id);
    // The new parts have seen nothing yet.
    feed::FeedDelta all;
    all.reset = true;
    emit parts.feed.advanced(all);
    emit parts.feed.arrived();
    emit parts.feed.timeChanged();
    emit parts.feed.connectionChanged(parts.feed.connection());
    emit parts.selection.paymentChanged();
    emit parts.selection.nodeChanged();
    emit parts.selection.eventChanged();
    emit parts.selection.accountChanged();
    emit parts.selection.changed();
    emit parts.feed.secondPassed();
    if (together) deskPlace()->goOnWith(*together);  // last: what is selected is one of them
}

}  // namespace indoubt::console::shell
