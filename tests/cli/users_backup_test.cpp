// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Permissions, alert rules and notification channels are restored from a backup, and damaged files are detected.
#include <memory>

#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

struct ReportedState {
    explicit ReportedState(const tests::Daemon& daemon)
        : people(daemon.json({"user", "list"}).json()),
          rules(daemon.json({"alert-rule", "list"}).json()),
          channels(daemon.json({"channel", "list"}).json()),
          silent(channels.take("off").toBool()) {
        rules.remove("coverage");
        rules.remove("ways");
    }
    QJsonObject people, rules, channels;
    bool silent;  // a restored copy sends no notifications until they are enabled
};

}  // namespace

class UsersBackupTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::Daemon> m_daemon;
    QString m_token;

  private slots:
    void initTestCase() {
        m_daemon = std::make_unique<tests::Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        m_token = m_daemon->file("ana.token");
        for (const QStringList& words : {QStringList{"user", "add", "Ana Ruiz", "--permissions", "act", "--token-file", m_token},
                                         QStringList{"user", "approval-threshold", "100EUR"},
                                         QStringList{"alert-rule", "add", "slow", "--when", "took>2s", "--notify", "webhook"},
                                         QStringList{"channel", "set", "--webhook", "http://127.0.0.1:9/hook", "--mail", "ops@example.org"},
                                         QStringList{"backup", m_daemon->file("backup")}}) {
            const tests::Answer answer = m_daemon->ctl(words);
            QVERIFY2(answer.code == 0, answer.text());
        }
    }
    void cleanupTestCase() { m_daemon.reset(); }

    void users_and_rules_are_restored_and_tokens_still_work() {
        QCOMPARE(m_daemon->ctl({"restore", m_daemon->file("backup"), "--data", m_daemon->file("copy")}).code, 0);
        const ReportedState before(*m_daemon);
        m_daemon->stop();
        tests::Daemon copy({}, nullptr, m_daemon->file("copy"));
        QVERIFY2(copy.up(), qPrintable(copy.problem()));
        const ReportedState after(copy);
        QCOMPARE(after.people.value("people").toArray().size(), qsizetype{1});
        QCOMPARE(after.rules.value("rules").toArray().size(), qsizetype{1});
        QCOMPARE(after.channels.value("mail").toArray(), QJsonArray{"ops@example.org"});
        QVERIFY(!before.silent && after.silent);
        QVERIFY(after.people == before.people && after.rules == before.rules && after.channels == before.channels);
        const tests::Answer hers = copy.json({"--token-file", m_token, "user", "list"});
        QVERIFY2(hers.json().value("you").toObject().value("name") == QJsonValue("Ana Ruiz"), hers.text());
    }
    void a_backup_with_a_damaged_or_missing_settings_file_is_not_restored_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<bool>("removed");
        for (const char* file : {"people.json", "rules.json"})
            for (const bool removed : {false, true}) QTest::addRow("%s %s", file, removed ? "missing" : "cut off") << file << removed;
    }
    void a_backup_with_a_damaged_or_missing_settings_file_is_not_restored() {
        QFETCH(QString, file);
        QFETCH(bool, removed);
        const QString path = m_daemon->file("backup") + "/" + file, aside = m_daemon->file("aside");
        QFile::remove(aside);
        QVERIFY(QFile::copy(path, aside));
        QVERIFY(removed ? QFile::remove(path) : QFile::resize(path, 20));
        const tests::Answer refused = m_daemon->ctl({"restore", m_daemon->file("backup"), "--data", m_daemon->file("never")});
        QVERIFY(QFile::remove(path) == !removed && QFile::copy(aside, path));
        QVERIFY2(refused.code != 0 && refused.err.contains(file) && refused.err.contains(removed ? "is incomplete" : "is damaged"),
                 refused.text());
        QVERIFY(!QFile::exists(m_daemon->file("never") + "/T.db"));
    }
    void users_and_rules_are_backed_up_despite_a_damaged_log() {
        QCOMPARE(m_daemon->ctl({"restore", m_daemon->file("backup"), "--data", m_daemon->file("damaged")}).code, 0);
        QVERIFY(QFile::resize(m_daemon->file("damaged") + "/B.db", 5000));
        const tests::Daemon damaged({}, nullptr, m_daemon->file("damaged"));
        QVERIFY2(damaged.up(), qPrintable(damaged.problem()));
        const ReportedState reported(damaged);
        QCOMPARE(reported.people.value("people").toArray().size(), qsizetype{1});
        QCOMPARE(reported.rules.value("rules").toArray().size(), qsizetype{1});
        QCOMPARE(damaged.ctl({"backup", damaged.file("again")}).code, 1);  // B is missing, and it says so
        for (const char* file : {"people.json", "rules.json"}) QVERIFY(QFile::exists(damaged.file("again") + "/" + file));
    }
};

INDOUBT_TEST(UsersBackupTest);
#include "users_backup_test.moc"
