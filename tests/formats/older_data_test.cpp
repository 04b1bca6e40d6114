// SPDX-License-Identifier: GPL-3.0-or-later
// Unmodified data directories of earlier versions (format-fixtures.md). The current program reads every record, computes the same balances,
// and continues as a live cluster.
#include <QDirIterator>
#include <QRegularExpression>

#include "cli/process.h"
#include "formats/log_listing.h"
#include "formats/unpack.h"
#include "storage/disk/vfs_shim.h"
#include "storage/log/sqlite_log.h"
#include "storage/tables/schema_version.h"
#include "storage/tables/sqlite.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

QString folder(const QString& version) { return in_source("tests/formats/" + version); }

QByteArray read(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QJsonArray kept_list(const QString& version, const QString& cluster, const QString& what) {
    return QJsonDocument::fromJson(read(folder(version) + "/" + cluster + "." + what + ".json"))
        .object()
        .value(what == "accounts" ? "accounts" : "transactions")
        .toArray();
}

// The fields of payments and accounts that depend on neither the current time nor the wording.
const QStringList payment_facts{"xid",        "refs",     "debtor",       "creditor", "protocol",     "cooperative",
                                "state",      "decision", "heuristic",    "damage",   "damage_minor", "compensated",
                                "held_minor", "votes",    "amount_minor", "currency", "iso_status"};
const QStringList account_facts{"node", "account", "holder", "currency", "posted_minor", "held_minor", "available_minor", "limit_minor"};

// Releases up to 0.4.0 reported a payment as rejected even while a bank kept its forced booking.
QJsonArray with_corrected_status(const QJsonArray& payments) {
    QJsonArray corrected;
    for (const auto& one : payments) {
        QJsonObject row = one.toObject();
        if (row.value("damage").toBool() && !row.value("compensated").toBool()) row["iso_status"] = "PDNG";
        corrected << row;
    }
    return corrected;
}

// The first difference, or empty if every earlier row is present and unchanged.
QString difference(const QJsonArray& before, const QJsonArray& now, const QStringList& identity, const QStringList& facts) {
    QHash<QString, QJsonObject> found;
    const auto name = [&](const QJsonObject& row) {
        QString text;
        for (const QString& key : identity) text += row.value(key).toString() + " ";
        return text;
    };
    for (const auto& row : now) found.insert(name(row.toObject()), row.toObject());
    for (const auto& one : before) {
        const QJsonObject old = one.toObject(), row = found.value(name(old));
        if (row.isEmpty()) return name(old) + "is missing";
        for (const QString& key : old.keys()) {
            if (!row.contains(key)) return name(old) + "has no \"" + key + "\" any more";
            if (facts.contains(key) && row.value(key) != old.value(key))
                return name(old) + key + " was " + old.value(key).toVariant().toString() + " and is " +
                       row.value(key).toVariant().toString();
        }
    }
    return now.size() == before.size() ? QString() : QString("%1 rows were %2").arg(now.size()).arg(before.size());
}

// T went down before the BEGIN of this payment was on disk. Versions before 5 did not find it.
bool found_since(const QString& version, const QJsonObject& row) {
    return version.toInt() < 5 && row.value("refs").toObject().value("reference") == "UNHARMED";
}

// Copies a log's files at each write, as a kill at that moment would leave them.
struct KillImages : indoubt::storage::DiskRecorder {
    void wrote(const std::string&, std::int64_t, std::string_view) override {
        const std::lock_guard lock(mutex);
        images.push_back(directory.filePath(QString::number(images.size()) + ".db"));
        for (const char* suffix : {"", "-wal"}) QFile::copy(log + suffix, images.back() + suffix);
    }
    void synced(const std::string&) override {}
    void truncated(const std::string&, std::int64_t) override {}
    void removed(const std::string&) override {}

    QString log;
    QTemporaryDir directory;
    std::mutex mutex;
    QStringList images;
};

}  // namespace

class OlderDataTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;

    static void clusters() {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QString>("cluster");
        for (const QString& version : QDir(folder({})).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            for (const QString& file : QDir(folder(version)).entryList({"*.tar.gz"}))
                QTest::addRow("%s %s", qPrintable(version), qPrintable(file)) << version << file.chopped(7);
    }

  private slots:
    void every_record_reads_as_it_was_written_data() { clusters(); }
    void every_record_reads_as_it_was_written() {
        QFETCH(QString, version);
        QFETCH(QString, cluster);
        const QString data = unpack_cluster(version, cluster, m_directory.path()), kept = folder(version) + "/" + cluster + ".records.txt";
        QString listed;
        for (const QString& database : QDir(data).entryList({"*.db"})) {
            const auto log = list_log((data + "/" + database).toStdString());
            QVERIFY2(log.ok(), log.ok() ? "" : log.error().message.c_str());
            listed += "node " + database.chopped(3) + "\n" + QString::fromStdString(*log);
        }
        if (qEnvironmentVariableIsSet("INDOUBT_UPDATE_GOLDEN") && !QFile::exists(kept)) {
            QFile file(kept);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(listed.toUtf8()) > 0);
        }
        const QStringList was = QString::fromUtf8(read(kept)).split('\n'), is = listed.split('\n');
        for (qsizetype i = 0; i < std::min(was.size(), is.size()); ++i) QCOMPARE(is[i], was[i]);
        QCOMPARE(is.size(), was.size());
    }

    void a_killed_migration_loses_no_record_data() {
        QTest::addColumn<QString>("version");
        for (const QString& version : QDir(folder({})).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            if (version.toInt() < indoubt::storage::schema_version) QTest::newRow(qPrintable(version)) << version;
    }
    void a_killed_migration_loses_no_record() {
        QFETCH(QString, version);
        KillImages kills;
        kills.log = unpack_cluster(version, "one-coordinator", m_directory.path()) + "/A.db";
        indoubt::storage::LogOptions options;
        options.vfs = std::make_shared<indoubt::storage::VfsShim>();
        options.vfs->record(&kills);
        indoubt::storage::SqliteLog::open(kills.log.toStdString(), options, {}).value().log->close();
        options.vfs->record(nullptr);
        QVERIFY(kills.images.size() > (version == "9" ? 1 : 10));  // From 9, only the number of the schema changes.
        const QByteArray kept = read(folder(version) + "/one-coordinator.records.txt");
        for (const QString& image : std::as_const(kills.images)) {
            const auto log = list_log(image.toStdString());
            QVERIFY2(log.ok(), log.ok() ? "" : log.error().message.c_str());
            QVERIFY2(kept.contains("node A\n" + QByteArray::fromStdString(*log) + "node B\n"), qPrintable(image));
        }
    }

    // The directories contain every kind of record that their version has a name for.
    void every_kind_of_record_is_there_data() {
        QTest::addColumn<QString>("version");
        QTest::addColumn<QStringList>("kinds");
        QStringList kinds{
            "SHAPE",         "INCARNATION",        "ACCOUNT", "BEGIN",    "PREPARED", "REFUSED",   "COMMIT",       "ABORT",
            "END",           "HEURISTIC ROLLBACK", "DAMAGE",  "FORGET",   "ORDER",    "FINISHED",  "KEYS",         "COUNTERS",
            "PRE-COMMITTED", "PRE-ABORTED",        "ELECTED", "ACCEPTED", "PROMISED", "RAFT-TERM", "RAFT-ENTRIES", "RAFT-SNAPSHOT"};
        QTest::newRow("3") << "3" << kinds;
        for (const char* version : {"4", "5"})
            QTest::newRow(version) << version << kinds + QStringList{"ACCOUNT-SET", "LOST", "PARKED", "PARKED-OVER"};
        // Versions 6 and later were written by unmodified releases, which take no snapshot of so few records.
        for (const char* kind : {"FINISHED", "KEYS", "COUNTERS", "RAFT-SNAPSHOT"}) kinds.removeOne(QString::fromLatin1(kind));
        for (const char* version : {"6", "7", "8", "9"})
            QTest::newRow(version) << version << kinds + QStringList{"ACCOUNT-SET", "LOST", "PARKED", "PARKED-OVER"};
    }
    void every_kind_of_record_is_there() {
        QFETCH(QString, version);
        QFETCH(QStringList, kinds);
        QString all;
        for (const QString& file : QDir(folder(version)).entryList({"*.records.txt"}))
            all += QString::fromUtf8(read(folder(version) + "/" + file));
        for (const QString& kind : kinds)
            QVERIFY2(all.contains(QRegularExpression(QString(" bytes [0-9a-f]{16} %1[ ,]").arg(kind))), qPrintable(kind));
    }

    void it_continues_as_a_live_cluster_with_all_its_payments_data() { clusters(); }
    void it_continues_as_a_live_cluster_with_all_its_payments() {
        QFETCH(QString, version);
        QFETCH(QString, cluster);
        Daemon daemon;
        daemon.stop();
        QVERIFY(QDir(daemon.data()).removeRecursively());
        QVERIFY(QDir().rename(unpack_cluster(version, cluster, daemon.file({})), daemon.data()));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));

        const QJsonArray payments = with_corrected_status(kept_list(version, cluster, "payments"));
        const QJsonArray accounts = kept_list(version, cluster, "accounts");
        QVERIFY(payments.size() > 1 && accounts.size() > 3);
        // A key that was used outside the Raft log is known only to the leader of that time. Another replica begins a payment when the
        // request is repeated, and the payer's bank rejects it, which adds a new row.
        const auto listed = [&] {
            QJsonArray rows;
            for (const auto& row : daemon.json({"tx", "list", "--limit", "100000"}).json().value("transactions").toArray())
                if (!row.toObject().value("reason").toString().contains("its idempotency key belongs to ") &&
                    !found_since(version, row.toObject()))
                    rows << row;
            return rows;
        };
        const auto changed = [&] {
            QString payment = difference(payments, listed(), {"xid"}, payment_facts);
            if (!payment.isEmpty()) return payment;
            return difference(accounts, daemon.json({"account", "list", "--limit", "100000"}).json().value("accounts").toArray(),
                              {"node", "account"}, account_facts);
        };
        QTRY_COMPARE_WITH_TIMEOUT(changed(), QString(), 20'000);
        for (const auto& row : daemon.json({"account", "list", "--limit", "100000"}).json().value("accounts").toArray())
            QCOMPARE(row.toObject().value("alone"), QJsonValue(false));  // one debit at a time is opt-in

        for (const auto& row : daemon.json({"tx", "list", "--limit", "100000"}).json().value("transactions").toArray())
            QVERIFY2(version.toInt() >= 5 || !row.toObject().contains("by"), "nobody had noted who made it");

        // A repeated request returns the same payment, or is refused if that is only partly booked. A new one is paid.
        for (const auto& one : payments) {
            const QString reference = one.toObject().value("refs").toObject().value("reference").toString();
            if (one.toObject().value("state") != "committed" || reference.isEmpty() || reference != reference.toUpper()) continue;
            const Answer again = daemon.json({"submit", "--demo", "--reference", reference, "--key", "key-" + reference});
            const bool is_partly_booked = one.toObject().value("iso_status") == "PDNG";
            const bool is_same_payment =
                again.json().value("duplicate").toBool() && again.json().value("xid") == one.toObject().value("xid");
            const QString reason = again.json().value("error").toObject().value("reason").toString();
            const bool awaits_or_is_spent = reason == "FORCED_OUTCOME_PENDING" || reason == "KEY_SPENT";
            QVERIFY2(is_partly_booked ? again.code == 1 && awaits_or_is_spent : is_same_payment, again.text());
        }
        QCOMPARE(changed(), QString());
        const Answer fresh = daemon.json({"submit", "--demo", "--reference", "TODAY", "--wait", "applied"});
        QVERIFY2(fresh.code == 0 && !fresh.json().value("duplicate").toBool(), fresh.text());
        QCOMPARE(daemon.json({"tx", "show", "TODAY"}).json().value("by").toString(), "ana");
    }

    void its_accounts_support_limits_cards_and_settlement_data() {
        QTest::addColumn<QString>("version");
        for (const QString& version : QDir(folder({})).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            QTest::newRow(qPrintable(version)) << version;
    }
    void its_accounts_support_limits_cards_and_settlement() {
        QFETCH(QString, version);
        Daemon daemon;
        daemon.stop();
        QVERIFY(QDir(daemon.data()).removeRecursively());
        QVERIFY(QDir().rename(unpack_cluster(version, "one-coordinator", daemon.file({})), daemon.data()));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const QString mara = "DE37900000010000471108", shop = "LU289990000000471200";
        const auto balance = [&](const QString& account) {
            for (const auto& row : daemon.json({"account", "list", "--limit", "100000"}).json().value("accounts").toArray())
                if (row.toObject().value("account") == account) return row.toObject().value("posted_minor").toInteger();
            return qint64{-1};
        };
        QTRY_COMPARE_WITH_TIMEOUT(daemon.json({"tx", "show", "IN-DOUBT"}).json().value("state").toString(), QString("committed"), 20'000);
        const qint64 before = balance(mara);
        const std::pair<int, QStringList> steps[] = {
            {0, {"account", "freeze", mara, "--reason", "a court says so"}},
            {1, {"submit", "--demo", "--reference", "FROZEN"}},
            {0, {"account", "unfreeze", mara, "--reason", "it was a mistake"}},
            {0, {"settle", "agent", "C"}},
            {0, {"submit", "--type", "card-authorise", "--from", mara, "--to", shop, "--amount", "120.00", "--reference", "BIKE"}},
            {0, {"submit", "--type", "card-capture", "--of", "BIKE", "--amount", "80.00", "--wait", "applied"}},
            {0, {"submit", "--type", "return", "--of", "PLAIN-2pc", "--amount", "20.00", "--code", "AC04", "--wait", "applied"}},
            {0, {"settle", "close"}},
            {1, {"settle", "run"}},  // Mara's bank has no money at the agent yet
            {0, {"settle", "fund", "A", "500.00"}},
            {0, {"settle", "run"}}};
        for (const auto& [code, words] : steps) {
            const Answer answer = daemon.json(words);
            QVERIFY2(answer.code == code, words.join(' ').toUtf8() + ": " + answer.text());
        }
        QTRY_COMPARE(balance(mara), before - 8'000 + 2'000);
        QTRY_COMPARE(balance("A/clearing"), 0);
        QVERIFY(balance("C/for-A") > 40'000 && balance("C/for-A") < 50'000);
    }

    void users_alert_rules_and_operator_actions_are_preserved() {
        Daemon daemon;
        daemon.stop();
        QVERIFY(QDir(daemon.data()).removeRecursively());
        QVERIFY(QDir().rename(unpack_cluster("5", "people", daemon.file({})), daemon.data()));
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto says = [&](const QStringList& command, const char* text) { return daemon.ctl(command).out.contains(text); };
        QVERIFY(says({"user", "list"}, "Ben Roth") && says({"user", "list"}, "100.00 EUR"));
        QVERIFY(says({"alert-rule", "list"}, "many refusals"));
        QTRY_VERIFY(says({"audit", "--json"}, "we are looking into it") && says({"audit", "--json"}, "Ben Roth"));
    }

    // A start needs no record before the snapshot, but the first start of this version reads them all to index what they paid.
    void a_damaged_record_before_the_snapshot_can_be_given_up() {
        using indoubt::storage::Connection;
        Daemon daemon;
        daemon.stop();
        QVERIFY(QDir(daemon.data()).removeRecursively());
        QVERIFY(QDir().rename(unpack_cluster("3", "one-coordinator", daemon.file({})), daemon.data()));
        {
            auto log = Connection::open((daemon.data() + "/A.db").toStdString(), Connection::Mode::existing, nullptr);
            QVERIFY(log.ok() && log->execute("UPDATE records SET event = x'00' WHERE lsn = 31").ok());
        }
        daemon.start();
        QVERIFY2(daemon.up(), qPrintable(daemon.problem()));
        const auto state = [&] {
            for (const auto& node : daemon.json({"node", "list"}).json().value("nodes").toArray())
                if (node.toObject().value("node") == "A") return node.toObject().value("state").toString();
            return QString();
        };
        QTRY_COMPARE_WITH_TIMEOUT(state(), QString("down"), 20'000);
        const Answer back = daemon.json({"node", "restart", "A", "--accept-loss", "--reason", "there is no copy"});
        QVERIFY2(back.code == 0, back.text());
        // It is paid once both indexes have gone past that record.
        const Answer paid = daemon.json({"import", daemon.write("one.csv",
                                                                "end_to_end_id,debtor_account,creditor_account,amount,currency\n"
                                                                "NEW-1,DE37900000010000471108,LU289990000000471200,1.00,EUR\n")});
        QVERIFY2(paid.code == 0 && paid.json().value("committed").toInteger() == 1, paid.text());
        QCOMPARE(state(), QString("up"));
    }
};

INDOUBT_TEST(OlderDataTest);
#include "older_data_test.moc"
