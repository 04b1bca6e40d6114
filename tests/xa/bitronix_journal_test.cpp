// SPDX-License-Identifier: GPL-3.0-or-later
// What the two journal files of Bitronix prove, and what they do not.
#include <QTemporaryDir>
#include <filesystem>
#include <string>

#include "base/encoding.h"
#include "support/test_main.h"
#include "xa/bitronix_files.h"
#include "xa/databases/judge.h"
#include "xa/manager_log_files.h"

using namespace indoubt;
using namespace indoubt::databases;

class BitronixJournalTest : public QObject {
    Q_OBJECT
    using enum databases::BitronixRecord::Status;
    const XaId m_id = tests::bitronix_branch(1), m_other = tests::bitronix_branch(4);
    const std::string m_empty = tests::bitronix_journal("");

    std::string journal(std::initializer_list<tests::BitronixStatus> statuses, const std::string& tail = {}) const {
        return tests::bitronix_journal(tests::bitronix_records(m_id, statuses), tail);
    }
    // The names are those of Spring Boot, so the files are recognised by their content.
    static QString advice(const XaId& id, std::initializer_list<std::string> files) {
        const QTemporaryDir directory;
        const std::filesystem::path root = directory.path().toStdString();
        int number = 0;
        for (const std::string& bytes : files) tests::write_log(root / ("part" + std::to_string(++number) + ".btm"), bytes);
        const auto logs = Decisions::read(root);
        if (!logs) return "no log";
        const Judgement judgement = judge(maker_of(id), *logs);
        return QString::fromStdString((judgement.resolution ? std::string(word(*judgement.resolution)) + " " : "") +
                                      std::string(word(judgement.sure)));
    }

  private slots:
    // The expected bytes are a PREPARING record as Bitronix 2.1.4 wrote it.
    void the_test_writer_agrees_with_the_library() {
        QCOMPARE(base::hex_of(tests::bitronix_record(m_id, preparing, 0xc2cb92, 2)),
                 std::string("00000007000000410000001c0000000000c2cb9200000002422ba0b0167061792d6e6f64652d31"
                             "0000000000c2cb8b0000000100000002000462616e6b00066f7264657273786e7442"));
    }

    void a_recorded_decision_is_certain_in_either_file() {
        QCOMPARE(advice(m_id, {journal({active, preparing, prepared, committing}), m_empty}), "COMMIT certain");
        QCOMPARE(advice(m_id, {m_empty, journal({committing, committed})}), "COMMIT certain");
        QCOMPARE(advice(m_id, {journal({committing, unknown}), m_empty}), "COMMIT certain");
        QCOMPARE(advice(m_id, {journal({preparing}), journal({prepared, committing})}), "COMMIT certain");
        QCOMPARE(advice(m_id, {journal({preparing, rolling_back}), m_empty}), "ROLLBACK certain");
        QCOMPARE(advice(m_id, {journal({committing})}), "COMMIT certain");
        QCOMPARE(advice(m_id, {journal({committing}), journal({rolled_back})}), "unknown");
        QCOMPARE(advice(m_id, {journal({preparing, unknown}), m_empty}), "unknown");
    }

    void a_missing_decision_counts_only_beside_the_prepare_record() {
        QCOMPARE(advice(m_id, {journal({active, preparing}), m_empty}), "ROLLBACK likely");
        QCOMPARE(advice(m_id, {journal({active}), m_empty}), "unknown");
        QCOMPARE(advice(m_other, {journal({active, preparing}), m_empty}), "unknown");
        QCOMPARE(advice(tests::bitronix_branch(1, "pay-node-2"), {journal({active, preparing}), m_empty}), "unknown");
    }

    void a_missing_decision_needs_both_files() {
        const std::string undecided = journal({preparing});
        QCOMPARE(advice(m_id, {undecided}), "unknown");
        QCOMPARE(advice(m_id, {undecided, undecided}), "unknown");
        QCOMPARE(advice(m_id, {undecided, m_empty.substr(0, 500)}), "unknown");
    }

    void records_beyond_the_stated_end_are_no_evidence() {
        const std::string decision = tests::bitronix_record(m_id, committing);
        QCOMPARE(advice(m_id, {journal({preparing}, decision), m_empty}), "unknown");
        QCOMPARE(advice(m_id, {journal({}, tests::bitronix_record(m_id, preparing)), m_empty}), "unknown");
        // Bitronix sends no commit until the record is whole.
        QCOMPARE(advice(m_id, {journal({preparing}, decision.substr(0, 40)), m_empty}), "ROLLBACK likely");
    }

    void a_wrong_checksum_spoils_its_record_and_any_absence() {
        std::string bytes =
            tests::bitronix_journal(tests::bitronix_records(m_id, {preparing, committing}) + tests::bitronix_record(m_other, committing));
        bytes[21 + tests::bitronix_record(m_id, preparing).size() + 24] ^= 1;
        QCOMPARE(advice(m_id, {bytes, m_empty}), "unknown");
        QCOMPARE(advice(m_other, {bytes, m_empty}), "COMMIT certain");
    }
};

INDOUBT_TEST(BitronixJournalTest);
#include "bitronix_journal_test.moc"
