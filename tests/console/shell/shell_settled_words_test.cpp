// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=300
// What the window of databases says while somebody settles what is stuck there, on two real servers: what to leave alone, what came of an
// order, and what was put right by hand.
#include "console/support/barriers.h"
#include "console/support/painted_text.h"
#include "console/support/story_support.h"
#include "feed/actions/reports.h"
#include "feed/text/cause_words.h"
#include "places/desk/case_facts.h"
#include "places/timeline/timeline_canvas.h"
#include "support/test_main.h"
#include "ui/widgets/cards.h"
#include "xa/databases/postgres_connection.h"
#include "xa/databases/survey.h"
#include "xa/drill/stuck.h"

using namespace indoubt;

class ShellSettledWordsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::Stuck> m_stuck;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

    view::TransactionPtr of(const char* manager, events::Outcome decision) {
        for (const auto& xid : m_console->feed().view().open_transactions())
            if (auto t = m_console->feed().view().find(xid); xid.coordinator == base::NodeId::of(manager) && t->decision == decision &&
                                                             (decision != events::Outcome::none || !t->reason.empty()))
                return t;
        return nullptr;
    }
    QString painted() {
        QStringList all;
        for (const auto& one : tests::paintedTexts(m_console->window())) all << one.text;
        return all.join(u'\n');
    }
    bool over(const base::Xid& xid) { return !m_console->feed().view().find(xid)->open(); }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath(QStringLiteral("databases.json")).toUtf8());
        auto stuck = drill::Stuck::start();
        QVERIFY2(stuck, stuck ? "" : stuck.error().message.c_str());
        m_stuck = std::move(*stuck);
        QVERIFY(m_stuck->list());
        console::shell::Options options;
        options.databases = options.environmentGiven = options.themeGiven = true;
        options.environment = QStringLiteral("drill");
        m_console = std::make_unique<tests::ConsoleUnderTest>(options);
        QTRY_VERIFY_WITH_TIMEOUT(m_console->window().live() && m_console->feed().view().open_transactions().size() == 6, 60'000);
        QTRY_VERIFY_WITH_TIMEOUT(
            of("atomikos", events::Outcome::commit) && of("narayana", events::Outcome::commit) && of("narayana", events::Outcome::none),
            30'000);
    }
    void cleanupTestCase() { m_console.reset(); }

    // Whoever settles it stops the subscription for good.
    void nothing_leads_to_settling_a_subscription() {
        m_console->go(1);
        console::widgets::CauseCard* card = nullptr;
        const auto shown = [&] {
            for (const auto& cause : m_console->feed().causes())
                if (cause.node == base::NodeId::of("pg-subs"))
                    card =
                        m_console->window().findChild<console::widgets::CauseCard*>(QStringLiteral("cause.") + console::feed::keyOf(cause));
            return card != nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(shown(), 10'000);
        QStringList said;
        for (const auto* label : card->findChildren<QLabel*>()) said << label->text();
        const QString all = said.join(u'\n');
        QVERIFY2(all.contains(QStringLiteral("Do not resolve them")) && !all.contains(QStringLiteral("pg-subs")), qPrintable(all));
        for (const auto* button : card->actions())
            QVERIFY2(!button->objectName().contains(QStringLiteral("settle")), qPrintable(button->text()));
        m_console->shoot(QStringLiteral("databases-subscription"));
    }

    void what_is_decided_is_not_called_committing() {
        m_console->go(2);
        m_console->context().selection->selectPayment(of("atomikos", events::Outcome::commit)->xid);
        QVERIFY(tests::passSeconds(m_console->context(), 1));
        QTRY_VERIFY(painted().contains(QStringLiteral("not applied")));
        const QString all = painted();
        QVERIFY2(all.contains(QStringLiteral("not applied")) && !all.contains(QStringLiteral("committing")), qPrintable(all));
        m_console->shoot(QStringLiteral("databases-decided"));
        // Who waits for it there may have changed all the same.
        QVERIFY(m_console->press(QStringLiteral("readAgain")));
        QTRY_VERIFY2(m_console->said().contains(QStringLiteral("still decided")), qPrintable(m_console->said()));
    }

    void the_evidence_says_what_was_read_in_a_managers_log() {
        for (const auto& [decision, says] :
             {std::pair(events::Outcome::commit, "COMMIT"), std::pair(events::Outcome::none, "no decision")}) {
            const auto rows = console::desk::evidenceRows(m_console->feed().view(), *of("narayana", decision), m_console->feed().nowHlc(),
                                                          *m_console->context().session);
            QCOMPARE(rows.front().cells[2].text, QString(says));
            QVERIFY2(rows.front().cells[3].text.startsWith(QString::fromStdString(m_stuck->logs().string())),
                     qPrintable(rows.front().cells[3].text));
        }
    }

    void an_order_tells_what_came_of_it_and_leaves_no_dead_button_data() {
        QTest::addColumn<bool>("decided");
        QTest::newRow("carried out") << true;
        QTest::newRow("rolled back by a person") << false;
    }
    void an_order_tells_what_came_of_it_and_leaves_no_dead_button() {
        QFETCH(bool, decided);
        m_console->go(2);
        const base::Xid xid = of(decided ? "atomikos" : "narayana", decided ? events::Outcome::commit : events::Outcome::none)->xid;
        m_console->context().selection->selectPayment(xid);
        QTest::qWait(300);
        QVERIFY(m_console->press(decided ? QStringLiteral("act.4") : QStringLiteral("act.12")));
        if (!decided) {
            QTRY_VERIFY(m_console->find<QWidget>(QStringLiteral("settleDialog")));
            QVERIFY(m_console->type(QStringLiteral("settleReason"), QStringLiteral("no record there")));
            QVERIFY(m_console->press(QStringLiteral("settleConfirm")));
        }
        QTRY_VERIFY_WITH_TIMEOUT(over(xid), 20'000);
        const auto result = [this] { return m_console->text(QStringLiteral("adviceResult")); };
        QTRY_VERIFY2(result().startsWith(QStringLiteral("Verified")), qPrintable(result()));
        QVERIFY2(!result().contains(QStringLiteral("hold")) && !result().contains(QStringLiteral("sums")), qPrintable(result()));
        QTRY_VERIFY(!m_console->find<QWidget>(QStringLiteral("actOver")));
        // The report says who decided, and has the id under which PostgreSQL knew it.
        const QString report = console::feed::ticketText(m_console->context(), xid).simplified();
        QVERIFY2(report.contains(decided ? "logged COMMIT: the transaction manager decided" : "logged ROLLBACK: "), qPrintable(report));
        QVERIFY2(report.contains(decided ? "1096044365_" : "131077_"), qPrintable(report));
        m_console->shoot(decided ? QStringLiteral("databases-carried-out") : QStringLiteral("databases-rolled-back"));
    }

    // An administrator has rolled it back at one server, though COMMIT was decided, and has then put its data right.
    void what_was_put_right_is_not_asked_for_again() {
        const auto t = of("narayana", events::Outcome::commit);
        const auto servers = databases::survey({m_stuck->postgres()});
        QVERIFY(servers[0].look);
        std::string listed;
        for (const auto& branch : servers[0].look->branches)
            if (branch.maker.global == t->payment->refs.reference) listed = branch.listed;
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck->postgres().uri}, {}, password);
        QVERIFY(!listed.empty() && connection && connection->command("ROLLBACK PREPARED '" + listed + "'"));
        m_console->go(2);
        m_console->context().selection->selectPayment(t->xid);
        QTRY_VERIFY_WITH_TIMEOUT(m_console->feed().view().find(t->xid)->damage_open(), 20'000);
        if (m_console->feed().view().find(t->xid)->open()) QVERIFY(m_console->press(QStringLiteral("act.4")));
        QVERIFY(m_console->press(QStringLiteral("act.8.drill-pg")));
        QTRY_VERIFY(m_console->find<QWidget>(QStringLiteral("forgetDialog")));
        QStringList said;
        for (const auto* label : m_console->find<QWidget>(QStringLiteral("forgetDialog"))->findChildren<QLabel*>()) said << label->text();
        QVERIFY2(said.filter(QStringLiteral("at risk")).isEmpty() && said.filter(QStringLiteral("entries")).isEmpty(),
                 qPrintable(said.join(u'\n')));
        QVERIFY(m_console->type(QStringLiteral("forgetReason"), QStringLiteral("row 3 updated by hand")));
        QVERIFY(m_console->press(QStringLiteral("forgetConfirm")));
        QTRY_COMPARE_WITH_TIMEOUT(m_console->text(QStringLiteral("adviceTitle")), QStringLiteral("Mixed outcome, repaired"), 20'000);
        const QString reason = m_console->text(QStringLiteral("adviceReason"));
        QVERIFY2(reason.contains(QStringLiteral("row 3 updated by hand")) && !reason.contains(QStringLiteral("correct the data")),
                 qPrintable(reason));
        QVERIFY(tests::passSeconds(m_console->context(), 1));
        // The outcome at the other server may still be in transit.
        const auto lanes = [this] {
            QStringList words;
            if (auto* canvas = m_console->find<console::timeline::TimelineCanvas>(QStringLiteral("timelineCanvas")))
                for (const auto& lane : canvas->scene().lanes) words << lane.state.word;
            return words;
        };
        QTRY_VERIFY2(lanes().contains(QStringLiteral("committed")) && !lanes().contains(QStringLiteral("prepared")),
                     qPrintable(lanes().join(u'\n')));
        m_console->shoot(QStringLiteral("databases-put-right"));
    }
};

INDOUBT_TEST(ShellSettledWordsTest);
#include "shell_settled_words_test.moc"
