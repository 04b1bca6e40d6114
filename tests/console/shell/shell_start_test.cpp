// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Data that cannot be opened: what the window says of it, what it advises, and which ways out it offers.
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QFile>
#include <QLabel>
#include <QPushButton>
#include <filesystem>

#include "base/reason_code.h"
#include "shell/main_window.h"
#include "shell/startup/start_page.h"
#include "storage/disk/vfs_shim.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// A console on that directory, and what its first page says.
class Started {
  public:
    explicit Started(const std::string& directory) : m_options(optionsOf(directory)), m_window(m_options) { m_window.show(); }
    bool failed() {
        return QTest::qWaitFor([this] { return label("title") == QLatin1String("The cluster failed to start"); }, tests::wait_limit_ms);
    }
    bool live() {
        return QTest::qWaitFor([this] { return m_window.live(); }, tests::wait_limit_ms);
    }
    QString label(const char* name) { return m_window.findChild<QLabel*>(QStringLiteral("startPage.") + QLatin1String(name))->text(); }
    QPushButton* button(const char* name) { return m_window.findChild<QPushButton*>(QStringLiteral("startPage.") + QLatin1String(name)); }

    bool isDown(const char* id) {
        const auto* node = m_window.context().feed->newest().node(base::NodeId::of(id));
        return node && node->state == view::NodeState::down;
    }
    bool sees(const base::Xid& xid) { return m_window.context().feed->newest().find(xid) != nullptr; }

  private:
    static console::shell::Options optionsOf(const std::string& directory) {
        console::shell::Options options;
        options.dataDirectory = QString::fromStdString(directory);
        return options;
    }
    console::shell::Options m_options;
    console::shell::MainWindow m_window;
};

// A disk that is full for every file SQLite writes, while it lives.
class FullDisk {
  public:
    FullDisk() : m_usual(sqlite3_vfs_find(nullptr)) {
        m_disk.set_full(true);
        sqlite3_vfs_register(sqlite3_vfs_find(m_disk.name()), 1);
    }
    ~FullDisk() { sqlite3_vfs_register(m_usual, 1); }
    void makeRoom() { m_disk.set_full(false); }

  private:
    sqlite3_vfs* m_usual;
    storage::VfsShim m_disk;
};

}  // namespace

class ShellStartTest : public QObject {
    Q_OBJECT
    // A cluster that has run and paid once.
    static std::string used(tests::LiveCluster& cluster) {
        if (!cluster.start() || !cluster.client().submit(tests::story_payment("GOOD"), std::nullopt, client::Wait::applied).ok()) return {};
        cluster.stop();
        return cluster.path();
    }

  private slots:
    void whatever_the_cluster_is_called_each_text_is_read_to_its_end() {
        console::shell::StartPage page;
        page.resize(1280, 720);
        page.show();
        const QString target = QStringLiteral("unix:/srv/clusters/of/ana/a-directory-with-a-long-name/of-somebody-elses-cluster/operator.sock");
        page.showFailure(base::not_found("No cluster of this user is known at " + target.toStdString() + "; is the address right? For another one, name the file with its token: --token-file or INDOUBT_TOKEN_FILE", base::ReasonCode::token_unavailable), target, {}, false);
        QTest::qWait(50);
        for (const char* name : {"title", "words", "advice"}) {
            const auto* label = page.findChild<QLabel*>(QStringLiteral("startPage.") + QLatin1String(name));
            QVERIFY2(label->isVisible() && label->height() >= label->heightForWidth(label->width()), name);
            QVERIFY2(page.rect().contains(QRect(label->mapTo(&page, QPoint()), label->size())), name);
        }
    }

    void a_truncated_database_is_named_and_left_alone() {
        tests::LiveCluster cluster;
        const auto path = used(cluster);
        QVERIFY(!path.empty());
        const std::filesystem::path file = path + "/B.db";
        std::filesystem::resize_file(file, std::filesystem::file_size(file) / 2);
        std::filesystem::remove(path + "/B.db-wal");
        const auto size = std::filesystem::file_size(file);
        {
            Started console(path);  // the others serve without it
            QVERIFY(console.live());
            QTRY_VERIFY_WITH_TIMEOUT(console.isDown("B") && !console.isDown("A"), 5000);
        }
        QCOMPARE(std::filesystem::file_size(file), size);
    }

    void data_that_another_console_holds_can_be_watched_from_here() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start());
        const auto paid = cluster.client().submit(tests::story_payment("SEEN"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        Started console(cluster.path());
        QVERIFY(console.failed());
        QVERIFY(console.button("watch")->isVisible() && console.button("retry")->isVisible() && console.button("elsewhere")->isVisible());
        QTest::mouseClick(console.button("watch"), Qt::LeftButton);
        QVERIFY(console.live());
        QTRY_VERIFY_WITH_TIMEOUT(console.sees(paid->xid), 5000);
    }

    void data_of_a_newer_version_offers_no_second_try() {
        tests::LiveCluster cluster;
        const auto path = used(cluster);
        QVERIFY(!path.empty());
        QFile file(QString::fromStdString(path + "/A.db"));  // user_version: four bytes at 60 of the header
        QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(60) && file.write(QByteArray("\0\0\0\x63", 4)) == 4);
        file.close();
        Started console(path);
        QVERIFY(console.failed());
        QVERIFY2(console.label("words").contains(QStringLiteral("schema version 99")), qPrintable(console.label("words")));
        QCOMPARE(console.label("advice"), QStringLiteral("This data was written by a newer version of Indoubt. Nothing was changed. Use that version, or open another directory."));
        QVERIFY(!console.button("retry")->isVisible() && console.button("elsewhere")->isVisible());
    }

    void words_in_the_path_do_not_change_the_advice() {
        const tests::LiveCluster cluster;
        const std::string path = cluster.path() + "-newer";
        FullDisk disk;
        Started console(path);
        QVERIFY(console.failed());
        QVERIFY2(console.label("words").contains(QStringLiteral("-newer")), qPrintable(console.label("words")));
        QCOMPARE(console.label("advice"), QStringLiteral("Free some disk space and retry. No acknowledged data is lost."));
        QVERIFY(console.button("retry")->isVisible());
    }

    void a_full_disk_is_said_and_retry_goes_on_once_there_is_room() {
        const tests::LiveCluster cluster;
        FullDisk disk;
        Started console(cluster.path());
        QVERIFY(console.failed());
        QVERIFY2(console.label("words").contains(QStringLiteral("disk is full")), qPrintable(console.label("words")));
        QCOMPARE(console.label("advice"), QStringLiteral("Free some disk space and retry. No acknowledged data is lost."));
        QVERIFY(console.button("retry")->isVisible());
        disk.makeRoom();
        QTest::mouseClick(console.button("retry"), Qt::LeftButton);
        QVERIFY(console.live());
    }

    void a_directory_that_is_read_only_is_said_with_whose_it_is_to_look_at() {
        const tests::LiveCluster cluster;
        const auto path = cluster.path();
        std::filesystem::create_directory(path);
        QCOMPARE(::chmod(path.c_str(), 0500), 0);
        const bool root = ::geteuid() == 0;
        if (root) {  // rights do not bind root: a directory of nobody's, and nobody
            QCOMPARE(::chmod(std::filesystem::path(path).parent_path().c_str(), 0755), 0);
            QCOMPARE(::chown(path.c_str(), 65534, 65534), 0);
            QCOMPARE(::seteuid(65534), 0);
        }
        {
            Started console(path);
            const bool failed = console.failed();
            if (root) QCOMPARE(::seteuid(0), 0);
            QVERIFY(failed);
            QVERIFY2(console.label("words").startsWith(QStringLiteral("Cannot write to ") + QString::fromStdString(path)), qPrintable(console.label("words")));
            QCOMPARE(console.label("advice"), QStringLiteral("Check the owner and permissions of %1, or open another directory.").arg(QString::fromStdString(path)));
            QVERIFY(console.button("retry")->isVisible() && console.button("elsewhere")->isVisible());
        }
        QCOMPARE(::chmod(path.c_str(), 0700), 0);
    }

    void a_file_in_the_directorys_place_is_named() {
        const tests::LiveCluster cluster;
        QFile file(QString::fromStdString(cluster.path()));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("not a directory") > 0);
        file.close();
        Started console(cluster.path());
        QVERIFY(console.failed());
        QVERIFY2(console.label("words").contains(QString::fromStdString(cluster.path())), qPrintable(console.label("words")));
        QVERIFY(console.button("elsewhere")->isVisible());
    }
};

INDOUBT_TEST(ShellStartTest);
#include "shell_start_test.moc"
