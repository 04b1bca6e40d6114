// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// What the window of databases tells of a stuck transaction, on two real servers: where it is prepared, what it has locked, who waits, and
// the command for each server. And nothing that means nothing there.
#include <QClipboard>
#include <thread>

#include "console/support/barriers.h"
#include "console/support/story_support.h"
#include "support/test_main.h"
#include "xa/databases/postgres_connection.h"
#include "xa/drill/stuck.h"

using namespace indoubt;

class ShellServersTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::unique_ptr<drill::Stuck> m_stuck;
    std::unique_ptr<tests::ConsoleUnderTest> m_console;

    // All that the pane says, line by line.
    QString reported() {
        QStringList lines;
        if (const auto* pane = m_console->find<QWidget>(QStringLiteral("serversPane")))
            for (const auto* label : pane->findChildren<QLabel*>())
                lines << (label->accessibleName().isEmpty() ? label->text() : label->accessibleName());
        return lines.join(u'\n');
    }
    int waiting() {  // sessions, for a lock
        std::string password;
        auto connection = databases::PostgresConnection::open({.uri = m_stuck->postgres().uri}, {}, password);
        const auto rows = connection ? connection->read("SELECT count(*) FROM pg_locks WHERE NOT granted")
                                     : base::Result<databases::Rows>(connection.error());
        return rows ? std::stoi(databases::text(rows->front(), 0)) : 0;
    }
    view::TransactionPtr of(const char* manager) {
        for (const auto& xid : m_console->feed().view().open_transactions())
            if (xid.coordinator == base::NodeId::of(manager)) return m_console->feed().view().find(xid);
        return nullptr;
    }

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
    }

    // Else somebody would close it again, and be wrong.
    void nothing_is_called_well_before_the_servers_were_asked() {
        QTRY_VERIFY_WITH_TIMEOUT(m_console->window().live(), 30'000);
        QVERIFY(!m_console->feed().notKnownThen().isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(m_console->feed().view().open_transactions().size(), std::size_t{6}, 30'000);
        QTRY_VERIFY_WITH_TIMEOUT(m_console->feed().notKnownThen().isEmpty(), 15'000);
    }

    void what_is_decided_is_no_commit_yet() {
        QTRY_VERIFY_WITH_TIMEOUT(of("atomikos")->decision == events::Outcome::commit, 30'000);
        std::uint32_t committed = 0;
        for (const auto& bucket : m_console->feed().view().flow()) committed += bucket.committed;
        QCOMPARE(committed, 0U);
    }

    void queues_that_can_hold_nothing_are_not_there() {
        m_console->go(2);
        QTRY_VERIFY(m_console->find<QWidget>(QStringLiteral("queue.0")));  // prepared, not ended
        for (const int queue : {2, 3, 4, 7})                               // behind a lock, forced, damage, past due
            QVERIFY2(!m_console->find<QWidget>(QStringLiteral("queue.%1").arg(queue)), qPrintable(QString::number(queue)));
    }

    void a_server_tells_what_is_locked_and_who_waits() {
        const auto stuck = of("sqla");
        QVERIFY(stuck);
        std::thread waits([this] {
            std::string password;
            auto connection = databases::PostgresConnection::open({.uri = m_stuck->postgres().uri, .timeout_ms = 20'000}, {}, password);
            if (connection) static_cast<void>(connection->command("SET statement_timeout = 6000; LOCK TABLE orders"));
        });
        const bool queued = QTest::qWaitFor([&] { return waiting() > 0; }, 5'000);
        m_console->context().selection->selectPayment(stuck->xid);
        const QString command = QStringLiteral("COMMIT PREPARED '%1';").arg(QString::fromStdString(stuck->payment->refs.reference));
        const bool there = QTest::qWaitFor([&] { return reported().contains(QStringLiteral("LOCK TABLE orders")); }, 5'000);
        waits.join();
        QVERIFY2(queued && there, qPrintable(reported()));
        for (const QString& line :
             {QStringLiteral("drill-pg"), QStringLiteral("postgres"), QStringLiteral("drill"), QStringLiteral("orders"), command})
            QVERIFY2(reported().contains(line), qPrintable(line + QStringLiteral(" in ") + reported()));
        QVERIFY(m_console->press(QStringLiteral("copyCommand")));
        QCOMPARE(QGuiApplication::clipboard()->text(), command);
        // One event for each answer that says something else, with a title of one line.
        QStringList titles;
        for (const auto& event : m_console->feed().eventsOf(stuck->xid)) titles << QString::fromStdString(events::title(event));
        const auto asked = titles.filter(QStringLiteral("asked the server")).size();
        QVERIFY2(asked >= 1 && asked <= 3, qPrintable(titles.join(u'\n')));
        QVERIFY(!titles.join(QString()).contains(u'\n'));
        // The session has given up, and nobody has touched the window.
        QTRY_VERIFY_WITH_TIMEOUT(!reported().contains(QStringLiteral("LOCK TABLE orders")), 10'000);
        QVERIFY(reported().contains(QStringLiteral("none\nwaiting sessions")));
    }

    // The advice rests on its manager's log, whatever people write down later.
    void a_note_of_somebody_leaves_the_advice() {
        view::TransactionPtr undecided;
        QTRY_VERIFY_WITH_TIMEOUT(
            ([&] {
                for (const auto& xid : m_console->feed().view().open_transactions())
                    if (const auto t = m_console->feed().view().find(xid);
                        xid.coordinator == base::NodeId::of("narayana") && t->decision == events::Outcome::none && !t->reason.empty())
                        undecided = t;
                return undecided != nullptr;
            }()),
            30'000);
        m_console->context().selection->selectPayment(undecided->xid);
        const auto title = [this] { return m_console->text(QStringLiteral("adviceTitle")); };
        QTRY_COMPARE(title(), QStringLiteral("Probably roll back"));
        client::OrderRequest note;
        note.xid = undecided->xid;
        note.action = client::Action::note;
        note.actor = "ana";
        note.reason = "I have asked the shop";
        note.idempotency_key = "note";
        QVERIFY(m_console->client().order(note).ok());
        QTRY_VERIFY(m_console->feed().view().find(undecided->xid)->order->actor == "ana");
        QVERIFY(tests::passSeconds(m_console->context(), 1));
        QCOMPARE(title(), QStringLiteral("Probably roll back"));
    }

    void cleanupTestCase() { m_console.reset(); }
};

INDOUBT_TEST(ShellServersTest);
#include "shell_servers_test.moc"
