// SPDX-License-Identifier: GPL-3.0-or-later
// The window's own commands, keys and the menu of the person.
#include <QActionGroup>
#include <QApplication>
#include <QInputDialog>
#include <QMenu>
#include <QSettings>
#include <QShortcut>

#include "places/desk/together.h"
#include "feed/actions/may_order.h"
#include "shell/tour/first_run.h"
#include "shell/dialogs/keys_sheet.h"
#include "shell/main_window.h"
#include "shell/notifications/notifications.h"
#include "shell/palette.h"
#include "shell/dialogs/users_dialog.h"
#include "shell/frame/place_stack.h"
#include "shell/dialogs/time_jump.h"
#include "shell/startup/zoom.h"
#include "ui/theme/theme.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/command_palette.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/rail.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

namespace {

constexpr const char* themeNames[] = {"system", "light", "dark"};

}  // namespace

void MainWindow::addCommands() {
    connect(m_places, &PlaceStack::currentChangedTo, m_payments.get(), [this](const QString& id) { m_payments->setAtDesk(id == QLatin1String("desk")); });
    auto& commands = m_parts->commands;
    const auto live = [this] { return m_live ? QString() : tr("no cluster"); };
    const auto act = [this, live] { return m_live ? feed::insideSentence(m_parts->session.whyNot(&view::Person::act)) : live(); };
    int number = 0;
    for (const QString& id : m_rail->items())
        commands.add(this, {QStringLiteral("open.") + id, tr("Open %1").arg(m_places->place(id)->title()), {}, QStringLiteral("Ctrl+%1").arg(++number), theme::Glyph::None, [this, id] { openPlace(id); }, live});
    commands.add(this, {QStringLiteral("payment.new"), tr("New payment"), {}, QStringLiteral("Ctrl+N"), theme::Glyph::Send, [this] { newPayment(); }, [this, live] { return m_live ? feed::whyNotNow(context()) : live(); }});
    commands.add(this, {QStringLiteral("payment.file"), tr("Pay a file"), tr("pain.001 or CSV; it is shown before it pays"), QStringLiteral("Ctrl+O"), theme::Glyph::Receive, [this] { chooseFile(); }, act});
    commands.add(this, {QStringLiteral("payment.file.show"), tr("Show the open payment file"), {}, {}, theme::Glyph::Watch, [this] { showFile(); }, [this] { return m_parts->file.stage() == imports::Stage::None ? tr("none is open") : QString(); }});
    commands.add(this, {QStringLiteral("time.pause"), tr("Pause the view, or go on"), tr("the cluster runs on"), QStringLiteral("F8"), theme::Glyph::Pause, [this] { m_parts->feed.togglePause(); }, live});
    commands.add(this, {QStringLiteral("time.live"), tr("Back to live"), {}, QStringLiteral("End"), theme::Glyph::StepLast, [this] { m_parts->feed.setLive(); }, live});
    commands.add(this, {QStringLiteral("time.go"), tr("Go to a time"), tr("any, back to the first record"), QStringLiteral("Ctrl+G"), theme::Glyph::Clock, [this] { askForTime(context(), this); }, live});
    commands.add(this, {QStringLiteral("time.first"), tr("To the first event"), {}, {}, theme::Glyph::StepFirst, [this] { m_parts->feed.scrubToFirst(); }, live});
    commands.add(this, {QStringLiteral("time.replay"), tr("Replay this payment slowly"), tr("event by event, in every place"), {}, theme::Glyph::StepForward, [this] { m_parts->feed.play(m_parts->selection.xid()); }, [this, live] { return m_live && m_parts->selection.xid().empty() ? tr("no payment is chosen") : live(); }});
    commands.add(this, {QStringLiteral("time.back"), tr("One event back"), {}, {}, theme::Glyph::StepBack, [this] { m_parts->feed.stepEvents(-1); }, live});
    commands.add(this, {QStringLiteral("time.forward"), tr("One event on"), {}, {}, theme::Glyph::StepForward, [this] { m_parts->feed.stepEvents(1); }, [this, live] { return m_live && m_parts->feed.newEvents() == 0 && !m_parts->feed.isFar() ? tr("this is the newest") : live(); }});
    commands.add(this, {QStringLiteral("copy.ticket"), tr("Copy ticket text"), tr("reference, parties, amount, state, evidence"), QStringLiteral("Ctrl+Shift+C"), theme::Glyph::Copy, [this] { copyTicket(); },
                        [this] { return m_parts->selection.xid().empty() ? tr("no payment is selected") : desk::whyNotOne(context()); }});
    commands.add(this, {QStringLiteral("window.tearoff"), tr("Open this place in its own window"), {}, {}, theme::Glyph::TearOff, [this] { m_places->tearOff(m_places->current()); }, live});
    addDatabaseCommands();
    commands.add(this, {QStringLiteral("help.keys"), tr("All keys"), {}, QStringLiteral("F1"), theme::Glyph::None,
                        [this] {
                            auto* sheet = new KeysSheet(m_parts->session.singleKeys(), m_parts->session.databases(), this);
                            sheet->setAttribute(Qt::WA_DeleteOnClose);
                            connect(sheet, &KeysSheet::singleKeysChanged, &m_parts->session, &feed::Session::setSingleKeys);
                            sheet->open();
                        }, {}});
    commands.add(this, {QStringLiteral("story.begin"), tr("Your first payment: show the story"), {}, {}, theme::Glyph::Timeline, [this] {
                            // One that was left for another payment goes on where it stood.
                            if (m_firstRun->unfinished() && m_places->current() != QLatin1String("story")) m_places->setCurrent(QStringLiteral("story"));
                            else m_firstRun->begin();
                        },
                        [this, act] { return m_parts->session.environment() == theme::Environment::Sandbox ? act() : tr("only in the sandbox"); }});
    for (const auto& [choice, label] : {std::pair{theme::ThemeChoice::System, tr("Colours: as the system")}, {theme::ThemeChoice::Light, tr("Colours: light")}, {theme::ThemeChoice::Dark, tr("Colours: dark")}})
        commands.add(this, {QStringLiteral("theme.") + QLatin1String(themeNames[int(choice)]), label, {}, {}, theme::Glyph::None, [this, choice = choice] {
                                m_theme->setChoice(choice);
                                QSettings().setValue(QStringLiteral("view/theme"), QLatin1String(themeNames[int(choice)]));
                            }, {}});
    commands.add(this, {QStringLiteral("view.larger"), tr("Everything larger"), {}, QStringLiteral("Ctrl++"), theme::Glyph::None, [this] { zoom(1); }, {}});
    commands.add(this, {QStringLiteral("view.smaller"), tr("Everything smaller"), {}, QStringLiteral("Ctrl+-"), theme::Glyph::None, [this] { zoom(-1); }, {}});
    commands.add(this, {QStringLiteral("view.usual"), tr("Everything in its usual size"), {}, QStringLiteral("Ctrl+0"), theme::Glyph::None, [this] { zoom(0); }, {}});
    commands.add(this, {QStringLiteral("view.full"), tr("Fill the screen, or leave it again"), {}, QStringLiteral("F11"), theme::Glyph::None, [this] { fillScreen(); }, {}});
    // Each by its own name: whoever reads only that one must find it.
    for (const auto& [language, label] : {std::pair{Language::System, tr("Language: as the system")}, {Language::English, QStringLiteral("English")}, {Language::Chinese, QStringLiteral("简体中文")}})
        commands.add(this, {QStringLiteral("language.") + nameOf(language), label, language == Language::System ? QString() : tr("Language"), {}, theme::Glyph::None, [this, language = language] { chooseLanguage(language); }, {}});
    commands.add(this, {QStringLiteral("zone.local"), tr("Times: local"), {}, {}, theme::Glyph::Clock, [this] { m_parts->session.setZone(feed::Zone::Local); }, {}});
    commands.add(this, {QStringLiteral("zone.utc"), tr("Times: UTC"), {}, {}, theme::Glyph::Clock, [this] { m_parts->session.setZone(feed::Zone::Utc); }, {}});
}

void MainWindow::addShortcuts() {
    const auto key = [this](const QKeySequence& sequence, auto&& does, Qt::ShortcutContext scope = Qt::WindowShortcut) {
        auto* shortcut = new QShortcut(sequence, this);
        shortcut->setContext(scope);
        connect(shortcut, &QShortcut::activated, this, does);
    };
    const auto command = [this](const char* id) { return [this, name = QLatin1String(id)] { m_parts->navigator.run(name); }; };
    for (int i = 0; i < m_rail->items().size(); ++i)
        key(QKeySequence(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + i)), [this, i] { openPlace(m_rail->items().value(i)); }, Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+K")), [this] { m_palette->open(); });
    key(QKeySequence(QStringLiteral("Ctrl+N")), command("payment.new"));
    key(QKeySequence(QStringLiteral("Ctrl+O")), command("payment.file"));
    key(QKeySequence(QStringLiteral("Ctrl+G")), command("time.go"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+F")), [this] {
        if (auto* place = m_places->currentPlace()) place->focusFilter();
    });
    key(QKeySequence(Qt::Key_F1), command("help.keys"));
    key(QKeySequence(Qt::Key_F6), [this] { m_places->nextRegion(); });
    key(QKeySequence(Qt::Key_F8), command("time.pause"), Qt::ApplicationShortcut);
    key(QKeySequence(Qt::Key_End), command("time.live"));
    for (const char* larger : {"Ctrl++", "Ctrl+="}) key(QKeySequence(QLatin1String(larger)), command("view.larger"), Qt::ApplicationShortcut);  // "+" may need Shift
    key(QKeySequence(QStringLiteral("Ctrl+-")), command("view.smaller"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+0")), command("view.usual"), Qt::ApplicationShortcut);
    key(QKeySequence(Qt::Key_F11), command("view.full"), Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Alt+Left")), [this] { m_parts->selection.back(); });
    key(QKeySequence(QStringLiteral("Alt+Right")), [this] { m_parts->selection.forward(); });
    key(QKeySequence(QStringLiteral("Ctrl+Shift+C")), [this] { m_parts->navigator.run(desk::areTogether(context()) ? QStringLiteral("many.ticket") : QStringLiteral("copy.ticket")); });
    key(QKeySequence(QStringLiteral("Ctrl+Shift+H")), command("fault.clear"));
    key(QKeySequence(QStringLiteral("Ctrl+Shift+N")), [this] {
        if (m_parts->commands.run(QStringLiteral("news.open"))) m_places->goToNextStep();  // of the payment that the news is about
        else m_parts->navigator.run(QStringLiteral("news.list"));  // all is read; or it says that there is none
    }, Qt::ApplicationShortcut);
    key(QKeySequence(QStringLiteral("Ctrl+Shift+K")), [this] {
        if (desk::areTogether(context())) return m_parts->navigator.run(QStringLiteral("many.claim"));
        for (const char* possible : {"payment.release", "payment.take"})
            if (m_parts->commands.run(QLatin1String(possible))) return;
        m_parts->navigator.run(QStringLiteral("payment.claim"));  // or it says why not
    });
}

void MainWindow::zoom(int direction) {
    const bool changed = changeZoom(direction);
    m_notice->say(changed ? tr("Everything is drawn at %1 %.").arg(zoomPercent()) : tr("%1 % is the limit.").arg(zoomPercent()));
}

// Of the window in front: a place may have one of its own.
void MainWindow::fillScreen() {
    QWidget* front = QApplication::activeWindow();
    if (!front || front->windowType() == Qt::Dialog) front = this;
    front->setWindowState(front->windowState() ^ Qt::WindowFullScreen);
}

// Who gives a lesson, or practises, signs orders with a name of their own.
void MainWindow::askForPerson() {
    constexpr int name_most = 60;
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("personDialog"));
    dialog->setWindowTitle(tr("Who are you?"));
    dialog->setLabelText(tr("Orders in this sandbox are written down under this name:"));
    dialog->setTextValue(m_parts->session.person());
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString& text) {
        if (const QString name = text.simplified().left(name_most); !name.isEmpty()) m_parts->session.setPerson(name, feed::Role::Owner);
    });
    dialog->open();
}

// In the sandbox the owner holds every role and can be somebody else, to practise four eyes.
void MainWindow::addPersonMenu() {
    auto* menu = new QMenu(this);
    auto* people = new QActionGroup(menu);
    for (const auto& [name, role] : {std::pair{QStringLiteral("Ana Ruiz"), feed::Role::Owner}, {QStringLiteral("Ben Roth"), feed::Role::Operator}}) {
        auto* action = menu->addAction(widgets::buttonText(name), this, [this, name = name, role = role] { m_parts->session.setPerson(name, role); });
        action->setCheckable(true);
        action->setActionGroup(people);
        action->setChecked(name == m_parts->session.person());
    }
    auto* other = menu->addAction(tr("Somebody else..."), this, [this] { askForPerson(); });
    other->setCheckable(true);
    other->setActionGroup(people);
    people->setObjectName(QStringLiteral("people"));
    menu->addSeparator();  // the menu hides it where nobody stands above it
    const auto alone = [this] { return m_parts->session.personCanBeChosen() ? QString() : tr("only in the sandbox, by its owner"); };
    const auto named = [this, alone](const QString& id, const QString& name, feed::Role role) {
        m_parts->commands.add(this, {id, tr("Change the person to %1").arg(name), tr("orders are written down under that name"), {}, theme::Glyph::None,
                                     [this, name, role] { m_parts->session.setPerson(name, role); },
                                     [this, alone, name] { return m_parts->session.person() == name ? tr("that is you") : alone(); }});
    };
    named(QStringLiteral("person.ana"), QStringLiteral("Ana Ruiz"), feed::Role::Owner);
    named(QStringLiteral("person.ben"), QStringLiteral("Ben Roth"), feed::Role::Operator);
    m_parts->commands.add(this, {QStringLiteral("person.other"), tr("Change the person to somebody else..."), {}, {}, theme::Glyph::None, [this] { askForPerson(); }, alone});
    m_parts->commands.add(this, {QStringLiteral("people.rights"), tr("People and rights"), tr("and above which amount a forced outcome takes two"), {}, theme::Glyph::None,
                                 [this] { (new UsersDialog(context(), this))->open(); }, [this] { return m_live ? QString() : tr("no cluster"); }});
    const auto showPeople = [this, people] { people->setVisible(m_parts->session.personCanBeChosen()); };
    connect(&m_parts->session, &feed::Session::clusterChanged, people, showPeople);
    showPeople();
    const auto add = [this, menu](std::initializer_list<const char*> ids) {
        for (const char* id : ids)
            for (const auto& command : m_parts->commands.list())
                if (command.id == QLatin1String(id)) menu->addAction(widgets::buttonText(command.text), this, [this, name = command.id] { m_parts->navigator.run(name); })->setData(command.id);
    };
    add({"people.rights", "report.shift"});
    menu->addSeparator();
    add({"theme.system", "theme.light", "theme.dark"});
    menu->addSeparator();
    add({"language.system", "language.en", "language.zh_CN"});
    menu->addSeparator();
    add({"zone.local", "zone.utc", "story.begin", "help.keys"});
    // What holds now is marked when it is looked at: it may have been changed by a key or the palette.
    connect(menu, &QMenu::aboutToShow, this, [this, menu, people, other] {
        const auto known = people->actions();
        const auto sits = std::find_if(known.begin(), known.end(), [&](const QAction* one) { return one->text() == m_parts->session.person(); });
        (sits == known.end() ? other : *sits)->setChecked(true);
        const QString colours = m_theme->choice() == theme::ThemeChoice::Light ? QStringLiteral("theme.light") : m_theme->choice() == theme::ThemeChoice::Dark ? QStringLiteral("theme.dark") : QStringLiteral("theme.system");
        const QString zone = m_parts->session.zone() == feed::Zone::Utc ? QStringLiteral("zone.utc") : QStringLiteral("zone.local");
        const QString language = QStringLiteral("language.") + nameOf(m_options.language);
        for (auto* action : menu->actions()) {
            const QString id = action->data().toString();
            if (!id.startsWith(QLatin1String("theme.")) && !id.startsWith(QLatin1String("zone.")) && !id.startsWith(QLatin1String("language."))) continue;
            action->setCheckable(true);
            action->setChecked(id == colours || id == zone || id == language);
        }
    });
    m_band->setPersonMenu(menu);
    auto* news = m_front->findChild<Notifications*>();  // its bell stands beside the name
    connect(news, &Notifications::anyChanged, m_band, &widgets::EnvironmentBand::setNotificationsVisible);
    connect(m_band, &widgets::EnvironmentBand::notificationsRequested, news, [this] { m_parts->navigator.run(QStringLiteral("news.list")); });
}

}  // namespace indoubt::console::shell
