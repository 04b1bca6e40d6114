// SPDX-License-Identifier: GPL-3.0-or-later
// Copies of intact and damaged logs: the copy has what is readable, and reports what is missing.
#include "storage/log/log_copy.h"

#include <QFile>
#include <QTemporaryDir>
#include <limits>

#include "storage/log/salvage.h"
#include "storage/log_support.h"
#include "storage/tables/log_reader.h"
#include "support/test_main.h"

using namespace indoubt;

class LogCopyTest : public QObject {
    Q_OBJECT
    static constexpr std::uint64_t written = 603;
    static constexpr std::int64_t whenever = std::numeric_limits<std::int64_t>::max();
    QTemporaryDir m_directory;
    QString m_log, m_copy;
    QByteArray m_whole;

    void put(const QByteArray& bytes) const {
        QFile file(m_log);
        QVERIFY(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
        QCOMPARE(file.write(bytes), bytes.size());
    }
    // Empty if the copy holds as many leading records of the log as it reports, and correctly reports whether it is complete.
    QString wrong_with_copy() const {
        QFile::remove(m_copy);
        const auto copy = storage::copy_log(m_log.toStdString(), whenever, m_copy.toStdString(), {});
        if (!copy) return "it failed: " + QString::fromStdString(copy.error().message);
        if (copy->damage.empty() && copy->last_lsn != written) return "it does not say that records are missing";
        // If the schema is damaged, the copy cannot prove that it is complete.
        if (!copy->damage.empty() && copy->last_lsn == written && !storage::has_damaged_schema(m_log.toStdString()))
            return "it reports damage although it is complete";
        if (!copy->damage.empty() && copy->written_lsn <= copy->last_lsn) return "it does not say how far the log went";
        auto reader = storage::LogReader::open(m_copy.toStdString(), storage::LogReader::Beside::nobody);
        if (!reader) return "it cannot be opened: " + QString::fromStdString(reader.error().message);
        const auto records = reader->read(1, written + 1);
        if (!records) return "it cannot be read: " + QString::fromStdString(records.error().message);
        if (records->size() != copy->last_lsn) return "it holds other records than it says";
        for (const auto& event : *records)
            if (!events::same_content(event, *tests::sample_record(event.lsn))) return "a record is another";
        return {};
    }

  private slots:
    void initTestCase() {
        m_log = m_directory.filePath("A.db");
        m_copy = m_directory.filePath("copy.log");
        {
            tests::WaitedLog log(m_log.toStdString());
            log.append_samples(written);
            QVERIFY(log.wait_synced(written));
            log.log().close();
        }
        QFile file(m_log);
        QVERIFY(file.open(QIODevice::ReadOnly));
        m_whole = file.readAll();
    }

    void an_intact_log_is_copied_completely() { QCOMPARE(wrong_with_copy(), QString()); }

    void a_damaged_log_is_copied_up_to_the_damage() {
        base::Prng random(7);
        const auto size = static_cast<std::uint64_t>(m_whole.size());
        for (int round = 0; round < 150; ++round) {
            QByteArray damaged = m_whole;
            const auto at = static_cast<qsizetype>(random.below(size));
            if (round % 3 == 0) damaged.truncate(at);
            if (round % 3 == 1) damaged[at] = static_cast<char>(damaged[at] ^ (1 << random.below(8)));
            if (round % 3 == 2)
                damaged.replace(at, std::min<qsizetype>(4096, damaged.size() - at), QByteArray(4096, 'x')).truncate(m_whole.size());
            put(damaged);
            const QString wrong = wrong_with_copy();
            QVERIFY2(wrong.isEmpty(), qPrintable(QString("round %1, byte %2: %3").arg(round).arg(at).arg(wrong)));
        }
        put(m_whole);
    }

    void a_damaged_schema_is_reported_although_all_wanted_records_are_read() {
        constexpr qsizetype application_id_at = 68;
        constexpr std::uint64_t wanted = 300;
        for (const qsizetype at : {m_whole.indexOf("ABLE paid_sums"), application_id_at}) {
            QByteArray damaged = m_whole;
            damaged[at] = static_cast<char>(damaged[at] ^ 4);
            put(damaged);
            QFile::remove(m_copy);
            const auto copy = storage::copy_log(m_log.toStdString(), tests::sample_record(wanted)->hlc, m_copy.toStdString(), {});
            QVERIFY(copy.ok());
            QCOMPARE(copy->last_lsn, wanted);
            QVERIFY(!copy->damage.empty());
        }
        put(m_whole);
    }

    void a_log_that_is_not_there_has_nothing_to_copy() {
        QVERIFY(QFile::remove(m_log));
        QCOMPARE(wrong_with_copy(), QString());
        put(m_whole);
    }
};

INDOUBT_TEST(LogCopyTest);
#include "log_copy_test.moc"
