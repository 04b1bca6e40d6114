// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=long
// Once an operator has accepted the loss, a log with a flipped bit must open, return only true records, report a loss and accept new
// records. The exception is a bit that makes the schema version look newer.
#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "base/reason_code.h"
#include "storage/log/salvage.h"
#include "storage/log_support.h"
#include "storage/stored_records.h"
#include "support/paths.h"
#include "support/rotation.h"
#include "support/test_main.h"
#include "wire/codec.h"

namespace indoubt {

class SalvageTest : public QObject {
    Q_OBJECT
    static constexpr std::uint64_t records = 43;
    // From SQLite's file format.
    static constexpr std::size_t page_size = 4096, file_header_size = 100, page_header_size = 12;
    static constexpr std::size_t write_version_at = 18, free_pages_at = 36, user_version_at = 60, application_id_at = 68;
    QTemporaryDir m_original;
    std::string m_content;

    struct Start {
        std::string failure;
        std::uint64_t kept = 0;
        bool salvaged = false, too_new = false;
    };

    static std::string content_of(const std::string& path) {
        std::ifstream file(path, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    static void flip(const std::string& path, std::size_t offset, unsigned bits) {
        std::string content = content_of(path);
        content.at(offset) = static_cast<char>(static_cast<unsigned char>(content.at(offset)) ^ bits);
        std::ofstream(path, std::ios::binary) << content;
    }

    static storage::LogOptions accepting_loss() {
        storage::LogOptions options;
        options.accept_loss = true;
        return options;
    }

    Start start_with_flipped_bits(std::size_t offset, unsigned bits) const {
        const QTemporaryDir directory;
        std::filesystem::copy(m_original.path().toStdString(), directory.path().toStdString());
        const std::string path = directory.filePath("A.db").toStdString();
        flip(path, offset, bits);

        tests::WaitedLog log(path, accepting_loss());
        if (!log.ok()) return {.failure = log.error().message.english(), .too_new = log.error().reason == base::ReasonCode::data_too_new};
        const std::uint64_t kept = log.recovered().last_lsn;
        if (kept != records && !log.reports_missing_records()) return {.failure = "lost records are not reported"};
        log.append_samples(2 * records);
        if (!log.wait_synced(2 * records)) return {.failure = "new records are not written"};
        log.log().close();
        log.destroy();

        tests::WaitedLog reopened(path);
        if (!reopened.ok()) return {.failure = reopened.error().message.english()};
        const auto events = reopened.log().read(1, 2 * records);
        if (!events || events->size() != 2 * records) return {.failure = "records are missing"};
        for (const events::Event& event : *events)
            if (wire::encode_event(event) != wire::encode_event(*tests::sample_record(event.lsn)))
                return {.failure = "a record has changed"};
        return {.failure = {}, .kept = kept, .salvaged = std::filesystem::exists(path + ".damaged")};
    }

  private slots:
    void initTestCase() {
        const std::string path = m_original.filePath("A.db").toStdString();
        tests::WaitedLog log(path);
        log.append_samples(records);
        log.log().close();
        log.destroy();
        m_content = content_of(path);
        QVERIFY(m_content.size() > page_size);
    }

    void an_intact_log_is_not_salvaged() {
        const Start start = start_with_flipped_bits(0, 0);
        QCOMPARE(start.kept, records);
        QVERIFY(!start.salvaged);
    }

    void a_damaged_marker_or_unrelated_definition_loses_no_record() {
        for (const std::size_t offset :
             {write_version_at, application_id_at, m_content.find("parts INTEGER"), m_content.find("ABLE paid_sums")}) {
            const Start start = start_with_flipped_bits(offset, 4);
            QVERIFY2(start.failure.empty(), start.failure.c_str());
            QCOMPARE(start.kept, records);
            QVERIFY(start.salvaged);
        }
    }

    void a_newer_schema_version_is_still_refused() { QVERIFY(start_with_flipped_bits(user_version_at, 1).too_new); }

    void harmless_damage_does_not_cut_a_log_at_an_unreadable_old_record() {
        const QTemporaryDir directory;
        const std::string path = directory.filePath("A.db").toStdString();
        std::ofstream(path, std::ios::binary) << m_content;
        {
            tests::WaitedLog log(path);
            log.log().snapshot(records, ports::Snapshot(std::vector<events::RecordPtr>()));
            QTRY_COMPARE(log.log().stats().snapshot_lsn, records);
            log.log().close();
        }
        QVERIFY(tests::damage_record(path, 5));
        const std::size_t definition = content_of(path).find("R NOT NULL, bytes INTEGER");
        for (const std::size_t offset : {definition, free_pages_at + 3}) {
            const QTemporaryDir copy;
            std::filesystem::copy(directory.path().toStdString(), copy.path().toStdString());
            const std::string damaged = copy.filePath("A.db").toStdString();
            flip(damaged, offset, 1);
            QCOMPARE(storage::has_damaged_schema(damaged), offset == definition);
            QCOMPARE(tests::WaitedLog(damaged, accepting_loss()).recovered().last_lsn, records);
        }
    }

    void older_logs_count_as_damaged_only_after_a_flipped_bit() {
        int logs = 0;
        for (QDirIterator archive(tests::in_source("tests/formats"), {"*.tar.gz"}, QDir::Files, QDirIterator::Subdirectories);
             archive.hasNext();) {
            const QTemporaryDir directory;
            QCOMPARE(QProcess::execute("tar", {"-xzf", archive.next(), "-C", directory.path()}), 0);
            for (QDirIterator file(directory.path(), {"A.db"}, QDir::Files, QDirIterator::Subdirectories); file.hasNext(); ++logs) {
                const std::string path = file.next().toStdString();
                QVERIFY2(!storage::has_damaged_schema(path), qPrintable(archive.filePath()));
                if (!std::filesystem::exists(path + "-wal")) {  // A write-ahead log may hold a newer copy of the page.
                    const std::size_t definition = content_of(path).find("parts INTEGER");
                    flip(path, definition, 4);
                    QVERIFY2(storage::has_damaged_schema(path), qPrintable(archive.filePath()));
                    flip(path, definition, 4);
                }
                tests::WaitedLog migrated(path, accepting_loss());
                QVERIFY2(migrated.ok(), qPrintable(archive.filePath()));
                migrated.log().close();
                migrated.destroy();
                QVERIFY2(!storage::has_damaged_schema(path), qPrintable(archive.filePath()));

                flip(path, content_of(path).find("parts INTEGER"), 4);
                const tests::WaitedLog refused(path);
                QVERIFY(!refused.ok() && refused.error().code == base::ErrorCode::data_loss);
                QCOMPARE(tests::WaitedLog(path, accepting_loss()).recovered().last_lsn, migrated.recovered().last_lsn);
            }
        }
        QVERIFY(logs > 0);
    }

    // Records may be lost here. In 56 rotations, this tries every bit of the headers and of the bytes that are not zero.
    void a_log_is_usable_after_each_sampled_flip() {
        constexpr std::size_t stride = 7;
        QStringList failures;
        for (std::size_t offset = 0; offset < m_content.size(); ++offset) {
            const std::size_t turn = offset + tests::rotation();
            const bool in_header = offset < file_header_size + page_header_size || offset % page_size < page_header_size;
            if (!in_header && (m_content.at(offset) == 0 || turn % stride != 0)) continue;
            const Start start = start_with_flipped_bits(offset, 1U << (turn % 8));
            if (start.too_new && offset >= user_version_at && offset < user_version_at + 4) continue;
            if (!start.failure.empty()) failures << QString("byte %1, bit %2: %3").arg(offset).arg(turn % 8).arg(start.failure.c_str());
        }
        for (const QString& failure : failures) qWarning().noquote() << failure;
        QVERIFY2(failures.isEmpty(), qPrintable(QString("repeat this with INDOUBT_ROTATION=%1").arg(tests::rotation())));
    }
};

INDOUBT_TEST(SalvageTest);

}  // namespace indoubt

#include "salvage_test.moc"
