// SPDX-License-Identifier: GPL-3.0-or-later
// The logs of transaction managers, as they lie on disk while the manager works and after it has ended in the middle of a line.
#include "databases/decisions.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include "support/test_main.h"

using namespace indoubt::databases;

class DecisionsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;

    void write(const QString& name, const QByteArray& text) {
        const QString path = m_directory.filePath(name);
        QDir().mkpath(QFileInfo(path).path());
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    std::vector<Decisions> read(const QString& name) {
        auto found = Decisions::read(m_directory.filePath(name).toStdString());
        return found ? std::move(*found) : std::vector<Decisions>{};
    }

  private slots:
    void the_last_whole_line_of_a_transaction_counts() {
        write("a/tmlog9.log", "one|COMMITTING|1|d|\ntwo|COMMITTING|1|d|\nthree|IN_DOUBT|1|d|\n");
        write("a/tmlog10.log", "two|TERMINATED|1|d|\nfour|COMMITT");
        const auto logs = read("a");
        QCOMPARE(logs.size(), std::size_t{1});
        QCOMPARE(logs[0].manager(), Manager::atomikos);
        const auto of = [&](const char* id) { return logs[0].of(Maker{.manager = Manager::atomikos, .global = id}); };
        QCOMPARE(of("one"), Decided::commit);
        QCOMPARE(of("two"), Decided::nothing);
        QCOMPARE(of("three"), Decided::unclear);
        QCOMPARE(of("four"), Decided::nothing);
    }

    void a_record_that_is_being_written_is_no_decision() {
        const QString actions =
            "n/data/ObjectStore/ShadowNoFileLockStore/defaultStore/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction/";
        write(actions + "0_a_b_c_1", "x");
        write(actions + "0_a_b_c_2#", "x");
        for (const char* place : {"n", "n/data/ObjectStore"}) {
            const auto logs = read(place);
            QCOMPARE(logs.size(), std::size_t{1});
            const auto of = [&](const char* id) { return logs[0].of(Maker{.manager = Manager::narayana, .record = id}); };
            QCOMPARE(of("0_a_b_c_1"), Decided::commit);
            QCOMPARE(of("0_a_b_c_2"), Decided::unclear);
            QCOMPARE(of("0_a_b_c_3"), Decided::nothing);
        }
    }

    // What stands in a part that cannot be read may be the decision.
    void a_log_that_cannot_be_read_whole_says_so() {
        write("u/tmlog1.log", "one|COMMITTING|1|d|\n");
        QVERIFY(QFile::link("/nowhere/tmlog2.log", m_directory.filePath("u/tmlog2.log")));
        QDir().mkpath(m_directory.filePath("v/ObjectStore"));
        QVERIFY(QFile::link("/nowhere", m_directory.filePath("v/ObjectStore/AtomicAction")));
        for (const char* place : {"u", "v"}) {
            const auto logs = read(place);
            QCOMPARE(logs.size(), std::size_t{1});
            QVERIFY(!logs[0].unread().empty());
            QCOMPARE(logs[0].of(Maker{.manager = logs[0].manager(), .global = "two", .record = "two"}), Decided::unread);
        }
        QCOMPARE(read("u")[0].of(Maker{.manager = Manager::atomikos, .global = "one"}), Decided::commit);
    }

    void a_store_without_a_decision_says_so_and_an_empty_directory_says_nothing() {
        QDir().mkpath(m_directory.filePath("empty/ObjectStore"));
        QCOMPARE(read("empty").size(), std::size_t{1});
        QDir().mkpath(m_directory.filePath("none"));
        QVERIFY(!Decisions::read(m_directory.filePath("none").toStdString()));
        QVERIFY(!Decisions::read(m_directory.filePath("missing").toStdString()));
    }
};

INDOUBT_TEST(DecisionsTest);
#include "decisions_test.moc"
