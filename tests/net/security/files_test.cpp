// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/files.h"

#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <QTemporaryDir>
#include <string>
#include <vector>

#include "support/test_main.h"

using namespace indoubt;

namespace {

std::string watched_file;
std::vector<std::string> content_at_directory_sync;  // of the watched file

}  // namespace

// Replaces the C library's fsync() and records what has become durable.
extern "C" int fsync(int file) {
    struct stat info {};
    if (!watched_file.empty() && ::fstat(file, &info) == 0 && S_ISDIR(info.st_mode))
        content_at_directory_sync.push_back(security::read_private_file(watched_file, 100).value());
    return static_cast<int>(::syscall(SYS_fsync, file));
}

class FilesTest : public QObject {
    Q_OBJECT

  private slots:
    void a_file_that_replaces_another_is_on_disk_under_its_name() {
        const QTemporaryDir directory;
        const std::string file = directory.filePath("people.json").toStdString();
        QVERIFY(security::write_private_file(file, "before").ok());
        watched_file = file;
        const bool written = security::write_private_file(file, "after").ok();
        watched_file.clear();
        QVERIFY(written);
        QCOMPARE(content_at_directory_sync, std::vector<std::string>{"after"});
    }

    // Removing people.json would also remove all restrictions.
    void removal_is_advised_only_for_a_secret_that_others_could_read() {
        const QTemporaryDir directory;
        const std::string file = directory.filePath("people.json").toStdString();
        QVERIFY(security::write_private_file(file, "{}").ok());
        QCOMPARE(::chmod(file.c_str(), 0644), 0);
        const auto settings = security::read_private_file(file, 100, security::Holds::settings);
        QVERIFY(!settings.ok() && settings.error().message.find("chmod 600") != std::string::npos);
        QVERIFY(settings.error().message.find("remove") == std::string::npos);
        const auto secret = security::read_private_file(file, 100);
        QVERIFY(!secret.ok() && secret.error().message.find("remove it") != std::string::npos);
    }
};

INDOUBT_TEST(FilesTest);
#include "files_test.moc"
