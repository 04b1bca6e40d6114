// SPDX-License-Identifier: GPL-3.0-or-later
// A damaged log never turns a commit into the advice to roll back, and an oversized one is refused.
#include "xa/damaged_logs.h"
#include "base/encoding.h"

#include <sys/stat.h>

#include <QTemporaryDir>
#include <random>

#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::databases;

class DamagedLogsTest : public QObject {
    Q_OBJECT

  private slots:
    void a_commit_never_becomes_a_rollback() {
        const QTemporaryDir directory;
        std::mt19937 random(43);
        for (const tests::CommittedLog& log : tests::committed_logs(directory.path().toStdString())) {
            QVERIFY2(log.advice(log.bytes, log.committed) == Resolution::commit, log.file.c_str());
            QVERIFY2(log.advice(log.bytes, log.undecided) == Resolution::rollback, log.file.c_str());
            for (std::size_t offset = 0; offset < log.bytes.size(); ++offset) {
                std::vector<std::string> masks{"", std::string(1 + random() % tests::CommittedLog::burst_bytes_max, '\0')};
                for (char& bits : masks.back()) bits = static_cast<char>(random());
                for (int bit = 0; bit < 8; ++bit) masks.emplace_back(1, static_cast<char>(1 << bit));
                for (const std::string& mask : masks)
                    QVERIFY2(!log.misleads(log.damaged(offset, mask)),
                             (log.file.string() + " at " + std::to_string(offset) + ", mask " + base::hex_of(mask)).c_str());
            }
        }
    }

    void a_damaged_uid_does_not_commit_another_transaction() {
        const QTemporaryDir directory;
        const auto log = tests::committed_narayana_log(directory.path().toStdString());
        std::string bytes = log.bytes;
        bytes.replace(bytes.find(log.committed.global.substr(0, narayana_uid_bytes)), narayana_uid_bytes,
                      log.undecided.global.substr(0, narayana_uid_bytes));
        QVERIFY(!log.advice(bytes, log.undecided));
    }

    void a_huge_or_endless_file_is_not_read() {
        for (const char* name : {"tmlog1.log", "btm1.tlog"}) {
            const QTemporaryDir directory;
            const std::filesystem::path root = directory.path().toStdString();
            tests::write_log(root / name, "");
            std::filesystem::resize_file(root / name, std::uintmax_t{1} << 33U);
            const auto huge = Decisions::read(root);
            QVERIFY(!huge && huge.error().message.find("larger than 256 MiB") != std::string::npos);
            std::filesystem::remove(root / name);
            QCOMPARE(::mkfifo((root / name).c_str(), 0600), 0);
            QCOMPARE(Decisions::read(root)->front().of({}).decided, Decided::unread);
        }
    }
};

INDOUBT_TEST(DamagedLogsTest);
#include "damaged_logs_test.moc"
