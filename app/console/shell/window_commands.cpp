// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/window_commands.h"

#include <QApplication>
#include <QShortcut>

#include "feed/actions/may_order.h"
#include "feed/actions/payments_file.h"
#include "feed/actions/reports.h"
#include "feed/text/wording.h"
#include "places/desk/together.h"
#include "places/money/money_commands.h"
#include "shell/dialogs/keys_sheet.h"
#include "shell/dialogs/payment_entry.h"
#include "shell/dialogs/time_jump.h"
#include "shell/file_opener.h"
#include "shell/frame/place_stack.h"
#include "shell/help/manual_window.h"
#include "shell/help/preferences_dialog.h"
#include "shell/startup/appearance.h"
#include "shell/startup/zoom.h"
#include "shell/tour/first_run.h"
#include "shell/tour/story.h"
#include "shell/xa/databases_window.h"
#include "ui/theme/theme.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

WindowCommands::WindowCommands(const feed::Context& context, const ClusterConnection& cluster, Workspace& workspace)
    : QObject(&workspace), m_context(context), m_cluster(cluster), m_workspace(workspace) {
    // Queued, so that opening a payment in another place is one step and not two.
    connect(context.selection, &feed::Selection::paymentChanged, this, &WindowCommands::remember, Qt::QueuedConnection);
    connect(workspace.places(), &PlaceStack::currentChangedTo, this, &WindowCommands::remember, Qt::QueuedConnection);
}

void WindowCommands::addCommands(PaymentEntry* payments, FileOpener* files, Language language) {
    auto& commands = *m_context.commands;
    const auto live = [this] { return m_cluster.live() ? QString() : tr("not connected"); };
    const auto needs = [this, live](view::Permission permission) { return m_cluster.live() ? feed::insideSentence(m_context.session->whyNot(permission)) : live(); };
    int number = 0;
    for (const QString& id : m_workspace.placeIds())
        commands.add(this, {QStringLiteral("open.") + id, tr("Open %1").arg(m_workspace.places()->place(id)->title()), {}, QStringLiteral("Ctrl+%1").arg(++number), theme::Glyph::None, [this, id] { m_workspace.openPlace(id); }, live});
    commands.add(this, {QStringLiteral("payment.new"), tr("New payment..."), {}, QStringLiteral("Ctrl+N"), theme::Glyph::Send, [this, payments] { payments->open(m_cluster.host()->info().shape.protocol); }, [this, live] { return m_cluster.live() ? feed::whyNotNow(m_context, &view::Person::submit) : live(); }});
    commands.add(this, {QStringLiteral("payment.file"), tr("Import file..."), tr("a payment file: pain.001, CSV or Excel"), {}, theme::Glyph::Receive, [files] { files->chooseFile(); }, [needs] { return needs(&view::Person::submit); }});
    const auto exportButton = [this] {
        const feed::Place* place = m_workspace.places()->currentPlace();
        auto* button = place ? place->findChild<QPushButton*>(QLatin1String(feed::export_payments_id)) : nullptr;
        return button && button->isVisible() ? button : nullptr;
    };
    commands.add(this, {QLatin1String(feed::export_payments_id), tr("Export payments..."), tr("the list that is shown, as CSV"), {}, theme::Glyph::Copy, [exportButton] { exportButton()->click(); },
                        [exportButton] { return exportButton() ? exportButton()->accessibleDescription() : tr("open the list in Watch or on the Desk first"); }});
    commands.add(this, {QStringLiteral("time.pause"), tr("Pause or resume"), tr("the cluster keeps running"), QStringLiteral("F8"), theme::Glyph::Pause, [this] { m_context.feed->togglePause(); }, live});
    commands.add(this, {QStringLiteral("time.live"), tr("Back to live"), {}, QStringLiteral("End"), theme::Glyph::StepLast, [this] { m_context.feed->setLive(); }, live});
    commands.add(this, {QStringLiteral("time.go"), tr("Go to time..."), tr("any point in the history"), QStringLiteral("Ctrl+G"), theme::Glyph::Clock, [this] { askForTime(m_context, m_workspace.window()); }, live});
    commands.add(this, {QStringLiteral("time.first"), tr("First event"), {}, {}, theme::Glyph::StepFirst, [this] { m_context.feed->scrubToFirst(); }, live});
    commands.add(this, {QStringLiteral("time.replay"), tr("Replay this payment slowly"), tr("event by event, in all views"), {}, theme::Glyph::StepForward, [this] { m_context.feed->play(m_context.selection->xid()); }, [this, live] { return m_cluster.live() && m_context.selection->xid().empty() ? tr("no payment is selected") : live(); }});
    commands.add(this, {QStringLiteral("time.back"), tr("Previous event"), {}, {}, theme::Glyph::StepBack, [this] { m_context.feed->stepEvents(-1); }, live});
    commands.add(this, {QStringLiteral("time.forward"), tr("Next event"), {}, {}, theme::Glyph::StepForward, [this] { m_context.feed->stepEvents(1); }, [this, live] { return m_cluster.live() && m_context.feed->newEvents() == 0 && !m_context.feed->isFar() ? tr("already at the latest event") : live(); }});
    commands.add(this, {QStringLiteral("copy.ticket"), tr("Copy ticket text"), tr("reference, parties, amount, state, evidence"), QStringLiteral("Ctrl+Shift+C"), theme::Glyph::Copy, [this] { copyTicket(); },
                        [this] { return m_context.selection->xid().empty() ? tr("no payment is selected") : desk::whyNotOne(m_context); }});
    commands.add(this, {QStringLiteral("window.tearoff"), tr("Separate window"), tr("for the current view"), {}, theme::Glyph::TearOff, [this] { m_workspace.places()->tearOff(m_workspace.places()->current()); }, live});
    commands.add(this, {QStringLiteral("databases.open"), tr("Inspect databases"), tr("stuck transactions in PostgreSQL, MySQL and MariaDB, in a separate window"), {}, theme::Glyph::InDoubt, [] { openDatabases(); }, {}});
    commands.add(this, {QStringLiteral("help.keys"), tr("Keyboard shortcuts"), {}, {}, theme::Glyph::None,
                        [this] {
                            auto* sheet = new KeysSheet(m_workspace.window());
                            sheet->setAttribute(Qt::WA_DeleteOnClose);
                            sheet->open();
                        }, {}});
    commands.add(this, {QStringLiteral("story.begin"), tr("Tour"), {}, {}, theme::Glyph::Timeline, [this] {
                            // One that was left for another payment goes on where it stood.
                            if (m_workspace.firstRun()->unfinished() && m_workspace.places()->current() != QLatin1String("story")) m_workspace.places()->setCurrent(QStringLiteral("story"));
                            else m_workspace.firstRun()->begin();
                        },
                        [this, needs] {
                            if (m_context.session->environment() != theme::Environment::Sandbox) return tr("available only in the sandbox");
                            return m_cluster.live() && m_context.feed->notKnown().isEmpty() && !storyAccounts(m_context.feed->newest()) ? tr("this cluster lacks the demo accounts of the tour") : needs(&view::Person::act);
                        }});
    for (const auto& [choice, label] : {std::pair{theme::ThemeChoice::System, tr("Theme: system")}, {theme::ThemeChoice::Light, tr("Theme: light")}, {theme::ThemeChoice::Dark, tr("Theme: dark")}})
        commands.add(this, {QStringLiteral("theme.") + nameOf(choice), label, {}, {}, theme::Glyph::None, [choice = choice] { chooseTheme(choice); }, {}});
    commands.add(this, {QStringLiteral("view.larger"), tr("Zoom in"), {}, QStringLiteral("Ctrl++"), theme::Glyph::None, [this] { zoom(1); }, {}});
    commands.add(this, {QStringLiteral("view.smaller"), tr("Zoom out"), {}, QStringLiteral("Ctrl+-"), theme::Glyph::None, [this] { zoom(-1); }, {}});
    commands.add(this, {QStringLiteral("view.usual"), tr("Reset zoom"), {}, QStringLiteral("Ctrl+0"), theme::Glyph::None, [this] { zoom(0); }, {}});
    commands.add(this, {QStringLiteral("view.full"), tr("Full screen"), {}, QStringLiteral("F11"), theme::Glyph::None, [this] { fillScreen(); }, {}});
    // Each by its own name: whoever reads only that one must find it.
    for (const auto& [spoken, label] : {std::pair{Language::System, tr("Language: system")}, {Language::English, QStringLiteral("English")}, {Language::Chinese, QStringLiteral("简体中文")}})
        commands.add(this, {QStringLiteral("language.") + nameOf(spoken), label, spoken == Language::System ? QString() : tr("Language"), {}, theme::Glyph::None, [this, chosen = spoken] { emit languageChosen(chosen); }, {}});
    commands.add(this, {QStringLiteral("zone.local"), tr("Time zone: local"), {}, {}, theme::Glyph::Clock, [this] { m_context.session->setZone(feed::Zone::Local); }, {}});
    commands.add(this, {QStringLiteral("zone.utc"), tr("Time zone: UTC"), {}, {}, theme::Glyph::Clock, [this] { m_context.session->setZone(feed::Zone::Utc); }, {}});
    addApplicationCommands(files, language);
    commands.add(this, {QStringLiteral("app.quit"), tr("Quit"), {}, QStringLiteral("Ctrl+Q"), theme::Glyph::None,
                        [this] { m_workspace.window()->close(); }, {}});
}

void WindowCommands::addApplicationCommands(FileOpener* files, Language language) {
    const auto add = [this](const char* id, const QString& text, const char* key, const std::function<void()>& run, bool needsCluster = false) {
        const auto whyNot = [this, needsCluster] { return !needsCluster || m_cluster.live() ? QString() : tr("not connected"); };
        m_context.commands->add(this, {QLatin1String(id), text, {}, QLatin1String(key), theme::Glyph::None, run, whyNot});
    };
    QWidget* window = m_workspace.window();
    add("file.open", tr("Open file..."), "Ctrl+O", [files] { files->chooseFile(); });
    add("lessons.open", tr("Lessons window"), "", [files] { files->openLessons(); });
    add("find.anything", tr("Find"), "Ctrl+K", [this] { m_workspace.palette()->open(); });
    add("find.filter", tr("Filter"), "Ctrl+F", [this] {
        if (auto* place = m_workspace.places()->currentPlace()) place->focusFilter();
    }, true);
    money::addDialogCommands(m_context, this, window, [this] { return m_cluster.host()->connection(); });
    add("app.preferences", tr("Preferences..."), "", [=, this] { (new PreferencesDialog(m_context, language, window))->open(); });
    add("help.manual", tr("Manual"), "F1", [=, this] { ManualWindow::open(window, m_cluster.live() ? m_workspace.places()->current() : QString()); });
    add("help.about", tr("About Indoubt"), "", [window] { showAbout(window); });
}

void WindowCommands::addShortcuts() {
    const auto key = [this](const QKeySequence& sequence, auto&& does, Qt::ShortcutContext scope = Qt::WindowShortcut) {
        auto* shortcut = new QShortcut(sequence, m_workspace.window());
        shortcut->setContext(scope);
        connect(shortcut, &QShortcut::activated, this, does);
    };
    const auto command = [this](const char* id) { return [this, name = QLatin1String(id)] { m_context.navigator->run(name); }; };
    for (int i = 0; i < m_workspace.placeIds().size(); ++i)
        key(QKeySequence(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + i)), [this, i] { m_workspace.openPlace(m_workspace.placeIds().value(i)); }, Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+K")), command("find.anything"));
    key(QKeySequence(QStringLiteral("Ctrl+N")), command("payment.new"));
    key(QKeySequence(QStringLiteral("Ctrl+O")), command("file.open"));
    key(QKeySequence(QStringLiteral("Ctrl+G")), command("time.go"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+F")), command("find.filter"));
    key(QKeySequence(QStringLiteral("Ctrl+Q")), command("app.quit"), Qt::ApplicationShortcut);
    key(QKeySequence(Qt::Key_F1), command("help.manual"));
    key(QKeySequence(Qt::Key_F6), [this] { m_workspace.places()->nextRegion(); });
    key(QKeySequence(Qt::Key_F8), command("time.pause"), Qt::ApplicationShortcut);
    key(QKeySequence(Qt::Key_End), command("time.live"));
    for (const char* larger : {"Ctrl++", "Ctrl+="}) key(QKeySequence(QLatin1String(larger)), command("view.larger"), Qt::ApplicationShortcut);  // "+" may need Shift
    key(QKeySequence(QStringLiteral("Ctrl+-")), command("view.smaller"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+0")), command("view.usual"), Qt::ApplicationShortcut);
    key(QKeySequence(Qt::Key_F11), command("view.full"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Alt+Left")), [this] { revisit(-1); });
    key(QKeySequence(QStringLiteral("Alt+Right")), [this] { revisit(1); });
    key(QKeySequence(QStringLiteral("Ctrl+Shift+C")), [this] { m_context.navigator->run(desk::areTogether(m_context) ? QStringLiteral("many.ticket") : QStringLiteral("copy.ticket")); });
    key(QKeySequence(QStringLiteral("Ctrl+Shift+H")), command("fault.clear"));
    key(QKeySequence(QStringLiteral("Ctrl+Shift+N")), [this] {
        if (m_context.commands->run(QStringLiteral("news.open"))) m_workspace.places()->goToNextStep();  // of the payment that the news is about
        else m_context.navigator->run(QStringLiteral("news.list"));  // all is read; or it says that there is none
    }, Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+Shift+K")), [this] {
        if (desk::areTogether(m_context)) return m_context.navigator->run(QStringLiteral("payment.claim"));
        for (const char* possible : {"payment.release", "payment.take"})
            if (m_context.commands->run(QLatin1String(possible))) return;
        m_context.navigator->run(QStringLiteral("payment.claim"));  // or it says why not
    });
}

WindowCommands::Visit WindowCommands::shown() const {
    const QString place = m_workspace.places()->current();
    return {place == QLatin1String("story") ? QStringLiteral("timeline") : place, m_context.selection->xid()};
}

void WindowCommands::remember() {
    constexpr qsizetype most = 200;
    const Visit now = shown();
    if (now.place.isEmpty() || (m_at >= 0 && m_history[m_at] == now)) return;
    m_history.resize(m_at + 1);
    // A place without a selection is not worth a step of its own once a payment is selected there.
    if (m_at >= 0 && m_history.last() == Visit{now.place, {}}) m_history.removeLast();
    m_history << now;
    if (m_history.size() > most) m_history.removeFirst();
    m_at = m_history.size() - 1;
}

// A hidden place keeps its search and its results, so only the selection has to be restored.
void WindowCommands::revisit(int direction) {
    remember();
    if (m_at + direction < 0 || m_at + direction >= m_history.size()) return;
    m_at += direction;
    const Visit visit = m_history[m_at];
    m_context.selection->selectPayment(visit.payment);
    if (visit.place != shown().place) m_workspace.openPlace(visit.place);
    m_history[m_at] = shown();  // The Desk may have selected a payment itself, which must not discard the later steps.
}

void WindowCommands::zoom(int direction) {
    const bool changed = changeZoom(direction);
    m_workspace.notice()->say(changed ? tr("Zoom: %1%.").arg(zoomPercent()) : tr("Zoom is at its limit of %1%.").arg(zoomPercent()));
}

// Of the window in front: a place may have one of its own.
void WindowCommands::fillScreen() {
    QWidget* front = QApplication::activeWindow();
    if (!front || front->windowType() == Qt::Dialog) front = m_workspace.window();
    front->setWindowState(front->windowState() ^ Qt::WindowFullScreen);
}

void WindowCommands::copyTicket() {
    const auto t = m_context.feed->view().find(m_context.selection->xid());
    if (!t) return;
    widgets::copyText(feed::ticketText(m_context, t->xid));
    m_workspace.notice()->say(tr("Ticket text for %1 copied to the clipboard.").arg(feed::referenceText(*t)));
}

}  // namespace indoubt::console::shell
