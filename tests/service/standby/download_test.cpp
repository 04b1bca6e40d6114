// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/backup/download.h"

#include <QTemporaryDir>

#include "support/test_main.h"
#include "wire/checksum.h"

using namespace indoubt;

class DownloadTest : public QObject {
    Q_OBJECT
  private slots:
    void only_a_complete_backup_is_kept() {
        backup::Manifest manifest{1, 2, "Pay", "2pc-pa", {}};
        manifest.logs.push_back({base::NodeId::of("A"), 1, 1, 6, wire::crc32c("abcdef"), {}, 0});
        const QTemporaryDir parent;
        const std::filesystem::path directory = parent.filePath("saved").toStdString();
        const auto stores = [&](const std::vector<std::pair<std::string, std::string>>& parts) {
            const auto fetch = [&](const backup::TakePart& take) -> base::Result<> {
                for (const auto& [file, content] : parts)
                    if (auto taken = take(file, content); !taken) return taken;
                return base::Ok{};
            };
            return backup::download(directory, fetch).ok();
        };
        QVERIFY(!stores({{"A.log", "abcdef"}}));
        QVERIFY(!stores({{"A.log", "abc"}, {"backup", text(manifest)}}));
        QVERIFY(!stores({{"A.log", "abcdef"}, {"../outside", "x"}, {"backup", text(manifest)}}));
        QVERIFY(std::filesystem::is_empty(directory) && !QFile::exists(parent.filePath("outside")));
        QVERIFY(stores({{"A.log", "abc"}, {"A.log", "def"}, {"backup", text(manifest)}}));
        QVERIFY(!stores({}));
        QCOMPARE(std::filesystem::file_size(directory / "A.log"), 6U);
    }
};

INDOUBT_TEST(DownloadTest);
#include "download_test.moc"
