// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=long timeout=900
// Walks every place, tab, menu and dialog at 1280 x 720, in English and Chinese. It finds them as a user would: through the tabs and
// buttons on the screen and the commands of the palette, so a new one is checked without a change here.
#include <QFileDialog>
#include <QMessageBox>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QVBoxLayout>

#include "console/places/imports/pay_files.h"
#include "console/support/barriers.h"
#include "console/support/desktop.h"
#include "console/support/usability.h"
#include "shell/command_words.h"
#include "support/live_cluster.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "ui/theme/style.h"
#include "ui/widgets/dialog_frame.h"

using namespace indoubt;
using console::shell::Language;

namespace {

bool asks(const QString& label) { return label.endsWith("...") || label.endsWith(u'…'); }

int indoubtctl(const QStringList& arguments) {
    QProcess process;
    process.start(tests::program("indoubtctl"), arguments);
    process.waitForFinished(tests::wait_limit_ms);
    if (process.exitCode() != 0) qWarning().noquote() << process.readAllStandardError();
    return process.exitCode();
}

// These dialogs change no cluster, so they need not show an environment.
const QStringList without_band{"app.preferences", "cluster.new",  "cluster.connect", "backup.restore",
                               "time.go",         "person.other", "help.keys",       "help.about"};

}  // namespace

class ConsoleWalkTest : public QObject {
    Q_OBJECT

    void settle() {
        for (int round = 0; round < 3; ++round) {
            QVERIFY(tests::drain(*m_console->context().executor));
            QTest::qWait(15);
        }
    }

    void note(const QString& where, const QStringList& faults) {
        for (const QString& fault : faults)
            if (!m_faults.contains(fault)) m_faults.insert(fault, where);
    }

    // A layout may need several turns after a text has changed, so only a fault that lasts counts.
    void check(const QString& where, QWidget* window) {
        auto* dialog = qobject_cast<QDialog*>(window);
        const auto look = [=] { return dialog ? tests::dialogFaults(*dialog) : tests::pageFaults(*window); };
        QStringList faults = look();
        for (int tries = 0; tries < 3 && !faults.isEmpty(); ++tries) {
            settle();
            faults = look();
        }
        note(where, faults);
    }

    void keepPicture(QWidget& window, QString where) {
        if (qEnvironmentVariableIsSet("INDOUBT_WALK_SHOTS"))
            tests::keepPicture(window.grab().toImage(), QString(QTest::currentDataTag()) + ' ' + where.replace('/', ' '));
    }

    QList<QWidget*> otherWindows() {
        QList<QWidget*> windows = QApplication::topLevelWidgets();
        windows.removeIf([this](const QWidget* window) { return !window->isVisible() || window == &m_console->window(); });
        return windows;
    }

    // Runs an action, and checks and closes the windows that it opens. Only a label with an ellipsis may ask something, and it must.
    void follow(const QString& where, const QString& label, const std::function<void()>& act, bool changesCluster = false) {
        const QString cluster = m_console->context().session->cluster();
        const QList<QWidget*> before = otherWindows();
        const QSignalSpy notices(m_console->context().navigator, &console::feed::Navigator::noticeRequested);
        bool asked = false, offered = false;
        const auto inspect = [&] {
            for (const QPointer<QWidget> window : otherWindows()) {
                if (!window || before.contains(window)) continue;
                auto* dialog = qobject_cast<QDialog*>(window);
                const auto* frame = qobject_cast<console::widgets::DialogFrame*>(window);
                const bool isChooser = window->inherits("QFileDialog") || window->inherits("QPrintDialog"),
                           isMenu = window->inherits("QMenu");
                asked = asked || isChooser || (frame && frame->actButton()->isVisible());
                offered = offered || isMenu;
                if (!isChooser && !isMenu) {
                    keepPicture(*window, where);
                    m_dialogs += dialog ? 1 : 0;
                    if (frame && changesCluster && frame->actButton()->isVisible() && !frame->windowTitle().contains(cluster))
                        note(where, {"'" + label + "' does not show the environment"});
                    check(where, window);
                    if (!dialog) pressButtons(where, *window);
                }
                if (window) window->close();
            }
        };
        QTimer blocked;  // A dialog with an event loop of its own does not return from `act`.
        blocked.callOnTimeout(inspect);
        blocked.setSingleShot(true);
        blocked.start(500);
        act();
        blocked.stop();
        settle();
        inspect();
        if (auto* palette = m_console->find<QWidget>("palette.query")) QTest::keyClick(palette, Qt::Key_Escape);
        settle();
        // A command may also say why it does not apply, or offer a menu.
        if (asked != asks(label) && (asked || (notices.isEmpty() && !offered)))
            note(where, {"'" + label + (asked ? "' asks, but has no ellipsis" : "' has an ellipsis, but asks nothing")});
    }

    void checkPage(const QString& where, QWidget& page) {
        settle();
        ++m_pages;
        if (auto* notice = m_console->find<QWidget>("notice")) notice->hide();  // It lies over the page for a few seconds.
        keepPicture(m_console->window(), where);
        check(where, &m_console->window());
        const auto* room = m_console->find<QScrollArea>("placesRoom");
        if (room->verticalScrollBar()->maximum() + room->horizontalScrollBar()->maximum() > 0) note(where, {where + " scrolls as a whole"});
        pressButtons(where, page);
        // Some buttons need a selected row.
        for (auto* table : page.findChildren<QTableView*>())
            if (m_selectsRows && table->isVisible() && table->model()->rowCount() > 0) {
                table->selectRow(table->model()->rowCount() - 1);
                settle();
                check(where, &m_console->window());
                pressButtons(where, page);
                break;
            }
    }

    void pressButtons(const QString& where, const QWidget& page) {
        QList<QPointer<QPushButton>> buttons;
        for (auto* button : page.findChildren<QPushButton*>()) buttons << button;
        for (const auto& button : buttons) {
            if (!button || !button->isVisible() || !button->isEnabled() || !asks(button->text())) continue;
            const QString name = button->objectName() + ' ' + button->text();
            if (m_pressed.contains(name)) continue;
            m_pressed << name;
            follow(where + " / " + name, button->text(), [button] { button->click(); });
        }
    }

    // Visits each tab of the first row of tabs that is not yet being visited, and likewise the rows that each tab reveals.
    void walkTabs(const QString& where, QWidget& page, QList<QTabBar*> visited = {}) {
        settle();
        QList<QTabBar*> rows = page.findChildren<QTabBar*>();
        rows.removeIf([&visited](QTabBar* row) { return !row->isVisible() || !tests::showsPages(*row) || visited.contains(row); });
        if (rows.isEmpty()) return checkPage(where, page);
        visited << rows;
        for (QTabBar* row : rows) {
            const int first = row->currentIndex();
            for (int tab = 0; tab < row->count(); ++tab) {
                row->setCurrentIndex(tab);
                walkTabs(where + " / " + row->tabText(tab), page, visited);
            }
            row->setCurrentIndex(first);
        }
    }

    void walkPlaces(const QString& state) {
        for (const auto& command : m_console->context().commands->list()) {
            const QString id = command.id.mid(5);
            if (!command.id.startsWith("open.") || !m_console->window().places()->place(id)) continue;
            QVERIFY(m_console->context().commands->run(command.id));
            walkTabs(state + ' ' + id, *m_console->window().places()->currentPlace());
        }
    }

    // Runs every command that asks first or only shows something.
    void walkCommands() {
        static const QRegularExpression changesWindow("^(view|theme|language|zone|time|window|story|databases)\\.");
        for (const auto& command : m_console->context().commands->list()) {
            if (m_pressed.contains(command.id)) continue;
            if (!asks(command.text) && (console::shell::commandActs(command.id) || command.id.contains(changesWindow))) continue;
            m_console->context().navigator->openPayment("desk", m_stuck);
            settle();
            if (const auto now = m_console->context().commands->find(command.id); !now || (now->whyNot && !now->whyNot().isEmpty()))
                continue;
            m_pressed << command.id;
            const auto run = [&] { m_console->context().commands->run(command.id); };
            follow(command.id, command.text, run, !without_band.contains(command.id));
        }
    }

    void walkMenu(QMenu& menu) {
        emit menu.aboutToShow();
        if (std::ranges::count(menu.actions(), false, &QAction::isSeparator) > 10) note("menus", {menu.title() + " has over ten entries"});
        for (const QAction* action : menu.actions())
            if (action->menu()) walkMenu(*action->menu());
    }

    // A paid and a stuck payment, a loan, a payment file and a selected account.
    void fillCluster() {
        const auto paid = m_console->client().submit(tests::story_payment("INV-2043"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QCOMPARE(indoubtctl(
                     {"loan", "open", "CAR-7", "--account", tests::maras_account, "--amount", "1000.00", "--rate", "10", "--months", "12"}),
                 0);
        const QString file = m_files.csv("rent.csv", {{"R-1", tests::velo, "10.00", ""}, {"R-2", tests::velo, "12.00", ""}});
        QVERIFY(tests::dropOn(m_console->window(), {QUrl::fromLocalFile(file)}));
        QTRY_VERIFY(m_console->find<QWidget>("file.map"));
        QVERIFY(m_console->client().change_users({view::UserChange::Change::add, {"Ben", true}, {}, "test", {}, "add"}).ok());
        m_console->context().session->setUsers(*m_console->client().people());
        m_console->context().selection->selectAccount(base::NodeId::parse("A").value(), tests::maras_account);
        m_console->context().selection->selectPayment(paid->xid);
        walkPlaces("paid");
        m_selectsRows = true;
        walkPlaces("rows");
        m_selectsRows = false;
        QVERIFY(m_console->client().add_fault("crash before force COMMIT at T", "Ana Ruiz").ok());
        const auto stuck = m_console->client().submit(tests::story_payment("INV-2044"), std::nullopt, client::Wait::none);
        QVERIFY(stuck.ok());
        QTRY_VERIFY(m_console->feed().newest().counters(m_console->feed().liveHlc()).stuck > 0);
        m_console->context().selection->selectPayment(m_stuck = stuck->xid);
    }

    // The dialogs that close a case exist only after an outcome has been forced.
    void walkForcedCase() {
        m_console->context().navigator->openPayment("desk", m_stuck);
        QCOMPARE(indoubtctl({"tx", "resolve", "INV-2044", "--commit", "--all-branches", "--reason", "test"}), 0);
        QCOMPARE(indoubtctl({"node", "restart", "T"}), 0);
        QVERIFY(m_console->until(m_stuck, [](const view::Transaction& payment) { return payment.damage_open(); }));
        walkTabs("damaged desk", *m_console->window().places()->currentPlace());
        walkCommands();
    }

    tests::EmptyHome m_home;
    tests::PaymentFiles m_files;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;
    base::Xid m_stuck;
    QMap<QString, QString> m_faults;  // with the place where each was first seen
    QStringList m_pressed;
    bool m_selectsRows = false;
    int m_pages = 0, m_dialogs = 0;

  private slots:
    void cleanup() {
        if (m_console) m_console->window().speak(Language::English);
        m_console.reset();
    }

    void every_page_and_dialog_follows_the_rules_data() {
        QTest::addColumn<bool>("chinese");
        QTest::newRow("en") << false;
        QTest::newRow("zh") << true;
    }
    void every_page_and_dialog_follows_the_rules() {
        QFETCH(const bool, chinese);
        m_faults.clear();
        m_pressed.clear();
        m_pages = m_dialogs = 0;
        using console::theme::ThemeChoice;
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, chinese ? ThemeChoice::Dark : ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive());
        if (chinese) m_console->window().speak(Language::Chinese);
        walkPlaces("empty");
        fillCluster();
        walkPlaces("stuck");
        walkCommands();
        walkForcedCase();
        for (const QAction* menu : m_console->window().menuBar()->actions()) walkMenu(*menu->menu());

        qInfo("%d pages and %d dialogs", m_pages, m_dialogs);
        for (auto fault = m_faults.cbegin(); fault != m_faults.cend(); ++fault) qWarning().noquote() << fault.value() << ":" << fault.key();
        QCOMPARE(m_faults.size(), 0);
        QCOMPARE(m_console->window().size(), QSize(1280, 720));
        QVERIFY(m_pages >= 3 * 24 && m_dialogs >= 30);
    }

    void each_rule_can_fail() {
        QMessageBox box(QMessageBox::NoIcon, "Box", "Due on 4 January 2027", QMessageBox::Ok);
        box.show();
        QVERIFY(!tests::dialogFaults(box).filter("outside the dialog frame").isEmpty());
        QVERIFY(!tests::pageFaults(box).filter("is not written as").isEmpty());
        box.close();

        console::widgets::DialogFrame dialog({}, {}, "Pay", nullptr);
        dialog.setActButton("Pay");
        auto* label = new QLabel("A label that is much too long");
        label->setFixedWidth(20);
        dialog.body()->addWidget(label);
        dialog.body()->addWidget(new QLineEdit);
        console::theme::setButtonKind(dialog.actButton(), console::theme::ButtonKind::Secondary);
        auto* other = console::widgets::primaryButton("Other", &dialog);
        other->move(2000, 0);
        dialog.show();
        const QString faults = tests::dialogFaults(dialog).join('\n');
        for (const char* fault :
             {"20 px wide", "QLineEdit in  has no accessible name", "'Other' is out of view", "Ctrl+Enter does not press"})
            QVERIFY2(faults.contains(fault), qPrintable(fault + (" in " + faults)));
    }
};

INDOUBT_TEST(ConsoleWalkTest);
#include "console_walk_test.moc"
