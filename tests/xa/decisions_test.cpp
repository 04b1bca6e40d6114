// SPDX-License-Identifier: GPL-3.0-or-later
// What the logs of transaction managers prove, and what they do not.
#include "xa/databases/decisions.h"

#include <QTemporaryDir>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

#include "support/test_main.h"
#include "xa/databases/judge.h"
#include "xa/databases/log_records.h"
#include "xa/drill/manager_logs.h"
#include "xa/manager_log_files.h"

using namespace indoubt;
using namespace indoubt::databases;
using namespace std::chrono_literals;

class DecisionsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_directory;
    const drill::NarayanaProcess m_node{"node1", 4711, 1'798'000'000};
    const XaId m_branch = drill::narayana_branch(m_node, 10, 11), m_absent = drill::narayana_branch(m_node, 20, 21);

    std::filesystem::path root() const { return m_directory->path().toStdString(); }
    std::filesystem::path record_file(const XaId& id) const {
        return root() / "ObjectStore" / drill::narayana_records / maker_of(id).record;
    }
    static std::string record(const XaId& id, Resolution resolution = Resolution::commit) {
        return drill::narayana_record({id}, resolution, 1);
    }
    static std::string line(const XaId& id, const char* state) { return drill::atomikos_line(id.global, state, 1, "shop"); }
    QString advice(const XaId& id) const {
        const auto logs = Decisions::read(root());
        if (!logs) return "no log";
        const Judgement judgement = judge(maker_of(id), *logs);
        return QString::fromStdString((judgement.resolution ? std::string(word(*judgement.resolution)) + " " : "") +
                                      std::string(word(judgement.sure)));
    }

  private slots:
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void the_status_of_a_narayana_record_is_the_decision_data() {
        QTest::addColumn<int>("status");
        QTest::addColumn<int>("heuristic");
        QTest::addColumn<QString>("expected");
        QTest::newRow("aborting") << 2 << 6 << "ROLLBACK certain";
        QTest::newRow("aborted without a failure") << 4 << 0 << "unknown";
        QTest::newRow("aborted") << 4 << 6 << "ROLLBACK certain";
        QTest::newRow("prepared") << 5 << 0 << "unknown";
        QTest::newRow("committing") << 6 << 0 << "COMMIT certain";
        QTest::newRow("committed with a hazard") << 7 << 6 << "COMMIT certain";
        QTest::newRow("committed with a heuristic rollback") << 7 << 3 << "unknown";
        QTest::newRow("undefined") << 99 << 0 << "unknown";
    }
    void the_status_of_a_narayana_record_is_the_decision() {
        QFETCH(int, status);
        QFETCH(int, heuristic);
        QFETCH(QString, expected);
        std::string bytes = record(m_branch);
        bytes[bytes.size() - 9] = static_cast<char>(status);
        bytes.back() = static_cast<char>(heuristic);
        tests::write_log(record_file(m_branch), bytes);
        QCOMPARE(advice(m_branch), expected);
    }

    void a_narayana_record_that_is_not_fully_understood_is_no_evidence() {
        const std::string whole = record(m_branch);
        for (std::size_t size = 0; size < whole.size(); ++size) QVERIFY(!parse_narayana_record(whole.substr(0, size)));
        std::string other_participant = whole;
        other_participant[103] = 50;  // the record type of a commit-markable resource
        const XaId sound = drill::narayana_branch(m_node, 30, 31);
        tests::write_log(record_file(sound), record(sound));
        QCOMPARE(advice(m_absent), "ROLLBACK likely");
        for (const std::string& bytes : {std::string(), std::string("decision"), whole + "more", other_participant}) {
            tests::write_log(record_file(m_branch), bytes);
            QCOMPARE(advice(m_branch), "unknown");
            QCOMPARE(advice(m_absent), "unknown");
            QCOMPARE(advice(sound), "COMMIT certain");
        }
    }

    void a_record_that_is_being_written_is_no_decision() {
        tests::write_log(record_file(m_branch).string() + "!", record(m_branch));
        QCOMPARE(advice(m_branch), "unknown");
    }

    void a_subordinate_record_does_not_decide_for_its_superior() {
        tests::write_log(record_file(m_branch), record(m_branch));
        const XaId subordinate = drill::narayana_branch({"node2", 1, 2}, 3, 4);
        tests::write_log(record_file(subordinate), drill::narayana_record({subordinate, m_absent}, Resolution::commit, 1));
        QCOMPARE(advice(m_absent), "unknown");
    }

    void logs_are_recognised_by_their_content() {
        const XaId id = tests::atomikos_branch("shop", 1min);
        tests::write_log(root() / "notes.txt", "a|b|c|d|\n");
        QCOMPARE(advice(id), "no log");
        tests::write_log(root() / "copy/record", record(m_branch));
        tests::write_log(root() / "shop-0.log", line(id, "COMMITTING"));
        QCOMPARE(advice(m_branch), "COMMIT certain");
        QCOMPARE(advice(id), "COMMIT certain");
    }

    void the_log_of_another_manager_proves_nothing() {
        std::filesystem::create_directories(root() / "ObjectStore");
        tests::write_log(root() / "tmlog0.log", "");
        QCOMPARE(advice(m_absent), "unknown");
        QCOMPARE(advice(tests::atomikos_branch("shop", 1min)), "unknown");
        const XaId same_name = drill::narayana_branch({m_node.node, 4712, m_node.started_s}, 10, 11);
        tests::write_log(record_file(same_name), record(same_name));
        tests::write_log(root() / "tmlog0.log", line(tests::atomikos_branch("shop2", 2min), "TERMINATED"));
        QCOMPARE(advice(m_absent), "unknown");
        QCOMPARE(advice(tests::atomikos_branch("shop", 1min)), "unknown");
    }

    void a_missing_atomikos_record_counts_only_if_the_log_would_have_kept_it() {
        const XaId young = tests::atomikos_branch("shop", 1h);
        const XaId first = tests::atomikos_branch("shop", 30h);
        tests::write_log(root() / "tmlog1.log", line(first, "COMMITTING") + line(tests::atomikos_branch("shop", 1min), "TERMINATED"));
        QCOMPARE(advice(young), "unknown");
        tests::write_log(root() / "tmlog1.log", line(first, "COMMITTING") + line(first, "TERMINATED"));
        QCOMPARE(advice(young), "ROLLBACK likely");
        QCOMPARE(advice(tests::atomikos_branch("shop", 25h)), "unknown");
    }

    void an_atomikos_log_that_is_not_fully_understood_proves_no_absence() {
        const XaId first = tests::atomikos_branch("shop", 2min);
        const XaId absent = tests::atomikos_branch("shop", 1min);
        const std::string sound = line(first, "COMMITTING") + line(first, "TERMINATED");
        for (const char* rest : {"shop1|COMMITT", "shop1|NEW_STATE|1|shop|\n", "{\"id\":1}\n", "\xac\xed"}) {
            tests::write_log(root() / "tmlog1.log", sound + rest);
            QCOMPARE(advice(absent), "unknown");
            QCOMPARE(advice(first), "COMMIT certain");
        }
        tests::write_log(root() / "tmlog1.log", sound);
        auto logs = Decisions::read(root());
        logs->push_back(Decisions::unreadable("gone"));
        QCOMPARE(judge(maker_of(absent), *logs).sure, Judgement::Sure::unknown);
        std::filesystem::create_symlink(root() / "nowhere", root() / "tmlog2.log");
        QCOMPARE(advice(absent), "unknown");
    }

    void atomikos_states_other_than_commit_are_read() {
        const XaId id = tests::atomikos_branch("shop", 1min);
        tests::write_log(root() / "tmlog1.log", line(id, "IN_DOUBT"));
        QCOMPARE(advice(id), "unknown");
        tests::write_log(root() / "tmlog1.log", tests::atomikos4_line(id.global, false, "IN_DOUBT", 1, "shop"));
        QCOMPARE(advice(id), "unknown");
        tests::write_log(root() / "tmlog1.log", tests::atomikos4_line(id.global, false, "ABORTING", 1, "shop"));
        QCOMPARE(advice(id), "ROLLBACK certain");
    }

    void contradicting_records_offer_no_statement() {
        tests::write_log(record_file(m_branch), record(m_branch));
        tests::write_log(root() / "copy", record(m_branch, Resolution::rollback));
        const Judgement judgement = judge(maker_of(m_branch), *Decisions::read(root()));
        QCOMPARE(judgement.sure, Judgement::Sure::unknown);
        QVERIFY(!judgement.offers(Resolution::commit) && !judgement.offers(Resolution::rollback));
    }
};

INDOUBT_TEST(DecisionsTest);
#include "decisions_test.moc"
