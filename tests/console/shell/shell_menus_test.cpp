// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// The menu bar, the manual, and the dialogs for administration and bookkeeping.
#include <QCheckBox>
#include <QFileDialog>
#include <QListWidget>
#include <QScrollBar>
#include <QSpinBox>
#include <QTextBlock>
#include <QTextBrowser>

#include "client/api/feed_calls.h"
#include "client/api/statement_calls.h"
#include "client/maintenance/logs.h"
#include "cluster/cluster.h"
#include "console/places/imports/pay_files.h"
#include "console/support/barriers.h"
#include "console/support/desktop.h"
#include "feed/actions/job_dialog.h"
#include "support/live_cluster.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "ui/widgets/export_dialog.h"

using namespace indoubt;

namespace {

constexpr int patienceMs = tests::wait_limit_ms;  // for an answer of the cluster or of another thread

class EndlessJob : public console::feed::JobDialog {
  public:
    EndlessJob(const console::feed::Context& context, QWidget* parent)
        : JobDialog(context, "endless", "Endless", Scope::Application, parent) {
        const auto work = [](console::feed::Job& job) -> base::Result<> {
            while (job.advance(1234)) QThread::msleep(5);
            return base::unavailable(Text());
        };
        start("Counting...", work, [](base::Ok) {});
    }
};

}  // namespace

class ShellMenusTest : public QObject {
    Q_OBJECT

    bool run(const char* command, const char* dialog) {
        return QTest::qWaitFor([&] { return m_console->context().commands->run(command); }, patienceMs) &&
               tests::appears(*m_console, dialog);
    }
    void close(const char* dialog) {
        m_console->find<QWidget>(dialog)->close();
        QTRY_VERIFY(!m_console->window().findChild<QWidget*>(dialog));
    }

    tests::EmptyHome m_home;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

  private slots:
    void init() {
        m_console = std::make_unique<tests::ConsoleUnderTest>(false, console::theme::ThemeChoice::Light, QSize(1280, 720));
        QVERIFY(m_console->untilLive() && tests::drain(*m_console->context().executor));
    }
    void cleanup() { m_console.reset(); }

    void every_entry_is_a_command_of_the_palette() {
        // The design's entries, without the separators. A submenu counts as one.
        QStringList counts;
        for (const QAction* title : m_console->window().menuBar()->actions()) {
            emit title->menu()->aboutToShow();
            QString mnemonics;
            for (const QAction* entry : title->menu()->actions()) {
                if (entry->isSeparator()) continue;
                QVERIFY(entry->menu() || m_console->context().commands->find(entry->data().toString()));
                if (const qsizetype at = entry->text().indexOf('&'); at >= 0) mnemonics += entry->text().at(at + 1).toUpper();
            }
            QVERIFY(mnemonics.size() >= 4 && QSet<QChar>(mnemonics.begin(), mnemonics.end()).size() == mnemonics.size());
            counts
                << QString("%1 %2").arg(title->iconText()).arg(std::ranges::count(title->menu()->actions(), false, &QAction::isSeparator));
        }
        QCOMPARE(counts.join(", "), QString("File 9, Edit 5, View 8, Payment 10, Cluster 8, Help 5"));
        m_console->keys(Qt::Key_P, Qt::AltModifier);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu);
        const auto actions = menu->actions();
        const auto* retry = *std::ranges::find(actions, QVariant("payment.retry"), &QAction::data);
        QVERIFY(!retry->isEnabled() && retry->toolTip().contains("no payment is selected"));
        menu->close();
    }

    void a_long_list_continues_in_a_submenu() {
        QObject owner;
        for (int i = 0; i < 15; ++i)
            m_console->context().commands->add(&owner, {QString("node.extra.%1").arg(i), "Extra", {}, {}, {}, [] {}, {}});
        auto* cluster = m_console->window().findChild<QMenu*>("menu.cluster");
        emit cluster->aboutToShow();
        qsizetype extras = 0;
        for (const QMenu* menu : cluster->findChildren<QMenu*>()) {
            QVERIFY(menu->actions().size() <= 10);
            extras += std::ranges::count(menu->actions(), QString("Extra"), &QAction::text);
        }
        QCOMPARE(extras, 15);
    }

    void preferences_change_the_theme_and_the_language() {
        QVERIFY(tests::chooseFromMenu(*m_console, Qt::Key_E, {"Preferences"}) && tests::appears(*m_console, "preferences"));
        QVERIFY(m_console->choose("preferences.theme", "dark") && m_console->choose("preferences.language", "中文"));
        m_console->find<QCheckBox>("preferences.letters")->click();
        QVERIFY(m_console->press("preferences.save"));
        QTRY_COMPARE(m_console->window().menuBar()->actions().first()->text(), QString("文件(&F)"));
        QVERIFY(console::theme::Theme::installed()->choice() == console::theme::ThemeChoice::Dark &&
                !m_console->context().session->singleKeys());
        m_console->window().speak(console::shell::Language::English);
    }

    void the_manual_opens_at_the_current_view_and_can_be_searched() {
        const QStringList headings{"Watch", "Resolve a stuck payment", "The timeline", "Write reports", "Manage accounts", "The Lab",
                                   "Admin"};
        for (int place = 1; place <= 7; ++place) {
            m_console->go(place);
            m_console->keys(Qt::Key_F1, {});
            const auto* page = m_console->find<QTextBrowser>("manual.page");
            QVERIFY(page);
            QTRY_VERIFY2(page->cursorForPosition({30, 8}).block().text().startsWith(headings[place - 1]),
                         qPrintable(headings[place - 1] + ": " + page->cursorForPosition({30, 8}).block().text()));
        }
        auto* page = m_console->find<QTextBrowser>("manual.page");
        QCOMPARE(m_console->find<QListWidget>("manual.list")->currentItem()->text(), QString("The console"));
        QVERIFY(m_console->type("manual.search", "prune JOURNAL"));
        QTest::keyClick(m_console->find<QLineEdit>("manual.search"), Qt::Key_Return);
        QVERIFY(page->source().toString().endsWith("guides/own-database.md#prune-the-journal") && page->verticalScrollBar()->value() > 0);
        page->setSource(QUrl("../concepts/external-accounts.md#the-store-is-ahead"));
        QVERIFY(page->toPlainText().startsWith("External accounts") && page->verticalScrollBar()->value() > 0);
        page->setSource(QUrl("../guides/own-cluster.md"));
        QVERIFY(!page->document()
                     ->resource(QTextDocument::ImageResource, QUrl("../../screenshots/watch-incident-light.png"))
                     .value<QImage>()
                     .isNull());
        const auto* results = m_console->find<QListWidget>("manual.list");
        QVERIFY(m_console->type("manual.search", "presumed abort"));
        QTest::keyClick(m_console->find<QLineEdit>("manual.search"), Qt::Key_Return);
        QVERIFY(page->source().path().contains("/concepts/"));
        QVERIFY(results->item(0)->data(Qt::AccessibleDescriptionRole).toString().contains("presumed abort", Qt::CaseInsensitive));
        QVERIFY(results->sizeHintForRow(0) > 3 * results->fontMetrics().height());
        QVERIFY(m_console->type("manual.search", "PaymentAdmission"));
        QCOMPARE(results->item(0)->text(), QString("No results"));
        m_console->find<QCheckBox>("manual.internals")->click();
        QVERIFY(results->item(0)->text().startsWith("Backend code"));
        QVERIFY(m_console->type("manual.search", "zzzyx"));
        QCOMPARE(m_console->find<QListWidget>("manual.list")->item(0)->text(), QString("No results"));
    }

    void users_lose_permissions_tokens_and_their_entry() {
        const auto old = m_console->client().change_users({view::UserChange::Change::add, {"Ben", true}, {}, "test", {}, "add"});
        m_console->context().session->setUsers(*m_console->client().people());
        QVERIFY(run("people.rights", "usersPage") && !m_console->find<QWidget>("users.set")->isEnabled() &&
                m_console->click("peopleTable", "Ben"));
        QVERIFY(m_console->press("users.set") && tests::appears(*m_console, "user"));
        for (const char* box : {"user.act", "user.approve"}) m_console->find<QCheckBox>(box)->click();
        QVERIFY(tests::confirm(*m_console, "user"));
        QTRY_COMPARE_WITH_TIMEOUT(m_console->row("peopleTable", "Ben"), QString("Ben | approve | has access"), patienceMs);
        tests::PaymentFiles files;
        const QString taken = files.write("old.token", QByteArray::fromStdString(*old));
        QVERIFY(QFile::setPermissions(taken, QFile::ReadOwner | QFile::WriteOwner));
        const auto works = [&](const QString& file) {
            return (*client::connect({{m_console->window().host()->connection().target, file.toStdString()}}))->info().ok();
        };
        QVERIFY(m_console->press("users.token") && tests::appears(*m_console, "user") && m_console->type("user.tokenFile", taken) &&
                tests::confirm(*m_console, "user"));
        QVERIFY(tests::resultOf(*m_console).contains("old.token") && works(taken));
        QVERIFY(m_console->type("user.tokenFile", m_home.file("new.token")) && tests::confirm(*m_console, "user"));
        QVERIFY(tests::resultOf(*m_console).contains("new.token") && m_console->press("dialog.safe"));
        QVERIFY(!works(taken) && works(m_home.file("new.token")));
        events::Payment rent = tests::story_payment("RENT");
        rent.by = "Ben";
        rent.execution_date = "2199-01-01";
        QVERIFY(m_console->client().submit(rent, std::nullopt, client::Wait::applied).ok());
        QVERIFY(m_console->press("users.remove") && tests::appears(*m_console, "user"));
        QTRY_VERIFY(m_console->text("user.left").contains("standing orders continue") && m_console->text("user.left").contains("2199"));
        QVERIFY(tests::confirm(*m_console, "user"));
        QTRY_COMPARE_WITH_TIMEOUT(m_console->rows("peopleTable").size(), 1, patienceMs);
        QVERIFY(!works(m_home.file("new.token")));
    }

    void a_subscription_is_added_paused_moved_and_removed() {
        using Action = outbox::SubscriptionAction;
        const auto begin = [&](Action action) {
            return QTest::qWaitFor([&] { return !m_console->find<QWidget>("subscription"); }, patienceMs) &&
                   m_console->press(QString("subscriptions.action.%1").arg(static_cast<int>(action)), patienceMs) &&
                   tests::appears(*m_console, "subscription");
        };
        const auto listed = [&] { return m_console->client().feed().subscriptions().value(); };
        QVERIFY(m_console->client().submit(tests::story_payment("FED"), std::nullopt, client::Wait::applied).ok());
        QVERIFY(run("watch.subscriptions", "subscriptionsPage") && begin(Action::add));
        QVERIFY(m_console->type("subscription.name", "books") && m_console->type("subscription.types", "payment.comitted") &&
                tests::confirm(*m_console, "subscription"));
        QVERIFY(tests::resultOf(*m_console).contains("payment.comitted"));
        QVERIFY(m_console->type("subscription.types", "payment.committed, payment.aborted") && tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(m_console->click("subscriptionsTable", "books"), patienceMs);
        const outbox::Subscription added = listed().at(0);
        QCOMPARE(added.types.size(), 2U);
        QVERIFY(begin(Action::pause) && tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(listed().at(0).state == outbox::SubscriptionState::paused, patienceMs);
        QVERIFY(begin(Action::set_webhook) && m_console->type("subscription.url", "shop.invalid") &&
                tests::confirm(*m_console, "subscription") && tests::resultOf(*m_console).contains("needs a URL"));
        QVERIFY(m_console->type("subscription.url", "https://shop.invalid/events") && tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(listed().at(0).webhook == "https://shop.invalid", patienceMs);
        QVERIFY(begin(Action::set_webhook));
        m_console->find<QCheckBox>("subscription.webhook")->click();
        QVERIFY(tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(listed().at(0).webhook.empty(), patienceMs);
        QVERIFY(begin(Action::rewind) && tests::confirm(*m_console, "subscription") &&
                tests::resultOf(*m_console).contains("Enter a date"));
        QVERIFY(m_console->type("subscription.time", "2020-01-01 09:00") && tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(listed().at(0).position != added.position, patienceMs);
        QVERIFY(begin(Action::resume) && tests::confirm(*m_console, "subscription") && begin(Action::remove) &&
                tests::confirm(*m_console, "subscription"));
        QTRY_VERIFY_WITH_TIMEOUT(listed().empty(), patienceMs);
    }

    void long_work_shows_progress_and_can_be_cancelled() {
        QVERIFY(run("log.verify", "verify.result"));
        QTRY_VERIFY2(m_console->text("verify.result").endsWith("The built-in ledger is balanced in EUR, JPY, KWD."),
                     qPrintable(m_console->text("verify.result")));
        auto* dialog = new EndlessJob(m_console->context(), &m_console->window());
        dialog->open();
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::count(dialog->findChildren<QLabel*>(), QString("Counting... 1,234 records"), &QLabel::text) == 1, patienceMs);
        QVERIFY(m_console->find<QWidget>("job.progress") && m_console->press("dialog.safe"));
        QCOMPARE(tests::resultOf(*m_console), QString("Cancelled."));

        const maintenance::Targets running{m_console->window().host()->connection()};
        const auto always = [](std::uint64_t) { return true; };
        const auto never = [](std::uint64_t) { return false; };
        const std::string saved = m_home.file("saved").toStdString(), copy = m_home.file("copy").toStdString();
        QVERIFY(!maintenance::back_up(running, saved, never, always).ok() && std::filesystem::is_empty(saved));
        QVERIFY(maintenance::back_up(running, saved, always, always).ok());
        QVERIFY(!backup::restore(saved, copy, std::nullopt, never).ok() && std::filesystem::is_empty(copy));
        // A backup of a released version has no configuration.
        QVERIFY(backup::restore(saved, copy).ok() && std::filesystem::remove(copy + "/configuration.json"));
        QCOMPARE(cluster::name_as_restored(copy).value(), std::string("Local sandbox (restored)"));
    }

    void an_exported_statement_is_reconciled_when_it_is_opened() {
        QVERIFY(m_console->client().submit(tests::story_payment("STATED"), std::nullopt, client::Wait::applied).ok());
        QVERIFY(run("books.trial", "trialBalance") && m_console->press("statement.export") && tests::appears(*m_console, "statement"));
        m_console->find<QLineEdit>("statement.account")->setText(tests::maras_account);
        QVERIFY(tests::confirm(*m_console, "statement") && tests::appears(*m_console, "exportDialog"));
        const QString path = m_home.file("statement.xml");
        m_console->find<QFileDialog>("exportDialog")->selectFile(path);
        m_console->find<QDialog>("exportDialog")->accept();
        QVERIFY2(tests::resultOf(*m_console).contains("Closing balance: 2,360.00 EUR"), qPrintable(tests::resultOf(*m_console)));
        close("statement");

        QVERIFY(m_console->client().submit(tests::story_payment("LATER", 700, 10), std::nullopt, client::Wait::applied).ok());
        m_console->keys(Qt::Key_O, Qt::ControlModifier);
        QVERIFY(tests::appears(*m_console, "paymentFileDialog"));
        m_console->find<QFileDialog>("paymentFileDialog")->findChild<QLineEdit*>("fileNameEdit")->setText(path);
        m_console->find<QDialog>("paymentFileDialog")->accept();
        QVERIFY2(tests::resultOf(*m_console).contains("2,360.00 EUR in the statement, 2,353.00 EUR in the ledger"),
                 qPrintable(tests::resultOf(*m_console)));
        QVERIFY(m_console->row("reconcile.table", "only in ledger").endsWith("7.00 EUR"));
        const auto recorded = [&] { return m_console->client().statement_calls().differences({}).value().rows.size(); };
        QCOMPARE(recorded(), 0U);
        QVERIFY(tests::cutTexts(*m_console->find<QWidget>("reconcile")).isEmpty() && tests::confirm(*m_console, "reconcile"));
        QVERIFY(tests::resultOf(*m_console).contains("1 new") && recorded() == 1);
        QVERIFY(tests::confirm(*m_console, "reconcile"));
        QTRY_COMPARE(m_console->window().places()->current(), QString("desk"));
    }

    void other_files_open_where_they_belong() {
        const QString lesson = tests::in_source("resources/lessons/01-commit.lesson.textproto");
        tests::PaymentFiles files;
        const auto drop = [&](const QStringList& paths) {
            QList<QUrl> urls;
            for (const QString& path : paths) urls << QUrl::fromLocalFile(path);
            return tests::dropOn(m_console->window(), urls);
        };
        const QString cluster = files.write("pay.json", "{\"owner_token_hash\": \"\"}");
        QVERIFY(drop({lesson, cluster}));
        QTRY_VERIFY(m_console->said().contains("one at a time"));
        QVERIFY(drop({cluster}) && tests::appears(*m_console, "connect"));
        QCOMPARE(m_console->find<QLineEdit>("connect.target")->text(), cluster);
        close("connect");
        QVERIFY(drop({m_console->window().host()->dataDirectory()}));
        QTRY_VERIFY(m_console->said().contains("already open"));
        QVERIFY(drop({lesson}) && tests::appears(*m_console, "lessonWindow"));
        m_console->find<QWidget>("lessonWindow")->close();
    }

    void a_payment_repeats() {
        QVERIFY(run("payment.new", "newPayment") && m_console->choose("newPayment.repeat", "every month"));
        m_console->find<QSpinBox>("newPayment.count")->setValue(3);
        QVERIFY(m_console->type("newPayment.amount", "10.00") && m_console->type("newPayment.reference", "RENT") &&
                m_console->press("newPayment.pay"));
        const auto waiting = [&] { return m_console->client().scheduled("state:waiting", 10).value(); };
        QTRY_VERIFY_WITH_TIMEOUT(waiting().payments.size() == 1 && waiting().payments[0].payment->recurrence->number == 2, patienceMs);
        const auto list = waiting();
        QCOMPARE(list.payments[0].payment->recurrence->count, 3U);
        QCOMPARE(QDate::fromString(list.payments[0].due.c_str(), Qt::ISODate),
                 QDate::fromString(list.today.c_str(), Qt::ISODate).addMonths(1));
    }

    void a_loan_shows_its_schedule() {
        QCOMPARE(QProcess::execute(tests::program("indoubtctl"), {"loan", "open", "CAR-7", "--account", tests::maras_account, "--amount",
                                                                  "1000.00", "--rate", "10", "--months", "12", "--json"}),
                 0);
        m_console->window().resize(1440, 900);  // for all columns
        QVERIFY(run("money.loans", "loans"));
        QTRY_COMPARE_WITH_TIMEOUT(m_console->row("loans.list", "CAR-7"),
                                  QString("CAR-7 | Mara Lindholm | 1,000.00 EUR | 10.00 % | 1,000.00 EUR | 0.00 EUR | active"), patienceMs);
        // The annuity is 1000 * r / (1 - (1 + r)^-12) with r = 0.1 / 12.
        QTRY_VERIFY_WITH_TIMEOUT(
            m_console->row("loans.schedule", "1 |").endsWith("87.92 EUR | 8.33 EUR | 79.59 EUR | 920.41 EUR | planned"), patienceMs);
        QCOMPARE(m_console->find<QTableView>("loans.schedule")->model()->rowCount(), 12);
        QVERIFY(m_console->press("loans.payOff") && tests::appears(*m_console, "payoff"));
        auto* pay = m_console->find<console::widgets::DialogFrame>("payoff")->actButton();
        QVERIFY(pay->text().startsWith("Pay 1,000."));
        pay->click();
        QTRY_VERIFY(m_console->row("loans.list", "CAR-7").endsWith("0.00 EUR | 0.00 EUR | repaid"));
    }

    void the_trial_balance_has_the_balances() {
        const auto mara = m_console->client().history(tests::maras_account).value().account;
        QVERIFY(run("books.trial", "trialBalance"));
        QTRY_VERIFY(
            m_console->row("trialBalance.table", base::text({mara.posted_minor, mara.currency}, true).c_str()).contains("Mara Lindholm"));
    }

    void a_new_payment_checks_the_name() {
        QVERIFY(run("payment.new", "newPayment"));
        for (const auto& [name, result] :
             {std::pair{"velo atelier", "Match"}, {"Velo Atelie", "Close match"}, {"Omar Haddad", "No match"}}) {
            m_console->find<QLineEdit>("newPayment.payeeName")->setText(name);
            QVERIFY2(m_console->find<QLabel>("newPayment.nameCheck")->text().startsWith(result), name);
        }
    }

    void every_dialog_fits_a_small_screen_in_both_languages() {
        for (const auto language : {console::shell::Language::Chinese, console::shell::Language::English}) {
            m_console->window().speak(language);
            for (const auto& [command, name] : {std::pair{"cluster.new", "newCluster"},
                                                {"cluster.connect", "connect"},
                                                {"books.journal", "journal"},
                                                {"backup.make", "backup"},
                                                {"backup.restore", "restore"},
                                                {"statement.export", "statement"},
                                                {"statement.reconcile", "reconcile"},
                                                {"app.preferences", "preferences"},
                                                {"help.about", "about"}}) {
                QVERIFY2(run(command, name), name);
                auto* dialog = m_console->find<QWidget>(name);
                QVERIFY2(dialog->height() <= 680 && tests::cutTexts(*dialog).isEmpty(),
                         qPrintable(name + (": " + tests::cutTexts(*dialog).join("; "))));
                close(name);
            }
        }
    }
};

INDOUBT_TEST(ShellMenusTest);
#include "shell_menus_test.moc"
