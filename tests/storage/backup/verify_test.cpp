// SPDX-License-Identifier: GPL-3.0-or-later
// `log verify` on offline directories: intact logs pass and stay unchanged byte for byte, and each kind of damage is reported.
#include <sqlite3.h>

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "formats/unpack.h"
#include "storage/backup/verify.h"
#include "storage/log/sqlite_log.h"
#include "storage/stored_records.h"
#include "storage/tables/log_reader.h"
#include "storage/tables/schema.h"
#include "support/test_main.h"
#include "wire/codec.h"

using namespace indoubt;
using tests::unpack_cluster;

namespace {

QMap<QString, QByteArray> files(const QString& directory) {
    QMap<QString, QByteArray> all;
    for (const QFileInfo& info : QDir(directory).entryInfoList(QDir::Files)) {
        QFile file(info.filePath());
        if (file.open(QIODevice::ReadOnly)) all[info.fileName() + " " + info.lastModified().toString(Qt::ISODateWithMs)] = file.readAll();
    }
    return all;
}

void sql(const QString& database, const QString& statements) {
    sqlite3* db = nullptr;
    QCOMPARE(sqlite3_open(database.toUtf8().constData(), &db), SQLITE_OK);
    char* error = nullptr;
    QVERIFY2(sqlite3_exec(db, statements.toUtf8().constData(), nullptr, nullptr, &error) == SQLITE_OK, error);
    sqlite3_close(db);
}

// Changes a record and gives it a valid checksum, as an attacker who knows the format could.
void forge(const QString& database, std::uint64_t lsn, const std::function<void(events::Record&)>& change) {
    auto reader = storage::LogReader::open(database.toStdString(), storage::LogReader::Beside::the_node);
    QVERIFY(reader.ok());
    auto read = reader->read(lsn, 1);
    QVERIFY(read.ok() && !read->empty());
    events::Event event = std::move(read->front());
    events::Record record = *event.record();
    change(record);
    event.payload = std::make_shared<const events::Record>(std::move(record));
    const std::string bytes = wire::encode_event(event);
    sql(database, QString("UPDATE records SET event = x'%1', checksum = %2 WHERE lsn = %3")
                      .arg(QString::fromLatin1(QByteArray::fromStdString(bytes).toHex()))
                      .arg(storage::record_checksum(lsn, bytes))
                      .arg(lsn));
}

std::uint64_t find(const QString& database, const std::function<bool(const events::Record&)>& fits) {
    auto reader = storage::LogReader::open(database.toStdString(), storage::LogReader::Beside::the_node);
    if (!reader) return 0;
    auto records = reader->read(1, 100'000);
    if (!records) return 0;
    for (const auto& event : *records)
        if (fits(*event.record())) return event.lsn;
    return 0;
}

std::vector<events::Event> records_of(const QString& database) {
    auto reader = storage::LogReader::open(database.toStdString(), storage::LogReader::Beside::the_node);
    if (!reader) return {};
    auto records = reader->read(1, 100'000);
    return records ? std::move(*records) : std::vector<events::Event>{};
}

// Appends after the last record. An operator action is chained to the previous one, whose hash is `last_order`.
void append(const QString& database, events::Record record, std::uint64_t& last_order) {
    const std::vector<events::Event> before = records_of(database);
    QVERIFY(!before.empty());
    events::OperatorNote note;
    note.actor = "Lea";
    note.previous = last_order;
    record.order = std::make_shared<const events::OperatorNote>(std::move(note));
    last_order = events::hash_value(record);
    events::Event event = before.back();
    ++event.lsn;
    ++event.seq;
    ++event.hlc;
    event.xid = {};
    event.causes.clear();
    event.payload = std::make_shared<const events::Record>(record);
    const std::string bytes = wire::encode_event(event);
    sql(database, QString("INSERT INTO records(lsn, kind, event, checksum) VALUES(%1, %2, x'%3', %4)")
                      .arg(event.lsn)
                      .arg(static_cast<int>(record.kind))
                      .arg(QString::fromLatin1(QByteArray::fromStdString(bytes).toHex()))
                      .arg(storage::record_checksum(event.lsn, bytes)));
}

}  // namespace

class VerifyTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_directory;
    QString m_data;

    backup::Verdict verify() const { return backup::verify(backup::logs_in(m_data.toStdString()), {}); }
    static QString problems(const backup::Verdict& verdict) {
        QStringList all;
        for (const auto& node : verdict.nodes)
            for (const auto& problem : node.problems) all << QString::fromStdString(node.node.name() + ": " + problem);
        for (const auto& problem : verdict.problems) all << QString::fromStdString(problem);
        for (const auto& sum : verdict.sums)
            if (!sum.agrees()) all << QString::fromStdString(sum.currency.code() + " does not agree");
        return all.join("\n");
    }
    QString log(const char* node) const { return m_data + "/" + node + ".db"; }

  private slots:
    void init() {
        m_directory = std::make_unique<QTemporaryDir>();
        m_data = unpack_cluster("3", "one-coordinator", m_directory->path());
        QVERIFY(!m_data.isEmpty());
    }

    void intact_logs_pass_and_not_a_byte_changes_data() {
        QTest::addColumn<QString>("cluster");
        for (const char* name : {"one-coordinator", "three-managers", "acceptors"}) QTest::newRow(name) << name;
    }
    void intact_logs_pass_and_not_a_byte_changes() {
        QFETCH(QString, cluster);
        QTemporaryDir directory;
        m_data = unpack_cluster("3", cluster, directory.path());
        QVERIFY(cluster != "one-coordinator" || QFile::exists(log("A") + "-wal"));  // it was killed
        const auto before = files(m_data);
        const auto verdict = verify();
        QVERIFY2(verdict.whole(), qPrintable(problems(verdict)));
        QCOMPARE(verdict.nodes.size(), cluster == "one-coordinator" ? std::size_t{4} : std::size_t{6});
        QVERIFY(std::any_of(verdict.nodes.begin(), verdict.nodes.end(), [](const auto& node) { return node.snapshot_lsn > 0; }) ==
                (cluster != "acceptors"));
        QVERIFY(verdict.sums.size() == 3);
        QCOMPARE(files(m_data), before);
    }

    void a_damaged_record_is_reported_with_its_node_and_the_others_pass() {
        sql(log("B"), "UPDATE records SET event = substr(event, 1, 20) || x'ff' || substr(event, 22) WHERE lsn = 31");
        const auto verdict = verify();
        QVERIFY(!verdict.whole());
        for (const auto& node : verdict.nodes) QCOMPARE(node.problems.empty(), node.node != base::NodeId::of("B"));
        QVERIFY2(problems(verdict).contains("damaged at record 31") && problems(verdict).contains("checksum"),
                 qPrintable(problems(verdict)));
        QVERIFY(verdict.sums.empty());  // the sums cannot be computed
    }

    void compressed_logs_pass_and_a_damaged_chunk_is_reported() {
        for (const char* node : {"T", "A", "B", "C"}) {
            storage::SqliteLog::open(log(node).toStdString(), {}, {}).value().log->close();  // migrates it
            QVERIFY(tests::rewrite_records(log(node).toStdString(), 8));
        }
        const auto whole = verify();
        QVERIFY2(whole.whole(), qPrintable(problems(whole)));
        sql(log("B"), "UPDATE chunks SET bytes = bytes || x'ff' WHERE stream_lsn = 9");
        const auto verdict = verify();
        for (const auto& node : verdict.nodes) QCOMPARE(node.problems.empty(), node.node != base::NodeId::of("B"));
        QVERIFY2(problems(verdict).contains("records 9 to 16"), qPrintable(problems(verdict)));
    }

    void a_missing_log_is_reported() {
        QVERIFY(QFile::remove(log("C")) && QFile::remove(log("C") + "-wal"));
        const auto verdict = verify();
        QVERIFY2(problems(verdict) == "the log of node C is missing: there is no C.db", qPrintable(problems(verdict)));
    }

    void a_tampered_operator_action_breaks_the_chain() {
        const auto lsn = find(log("A"), [](const auto& record) {
            return record.kind == events::RecordKind::order && record.order->action == "force ROLLBACK";
        });
        QVERIFY(lsn > 0);
        forge(log("A"), lsn, [](events::Record& record) {
            auto order = *record.order;
            order.actor = "somebody else";
            record.order = std::make_shared<const events::OperatorNote>(std::move(order));
        });
        const auto verdict = verify();
        QVERIFY2(problems(verdict).contains(QRegularExpression("A: the hash chain of operator actions is broken at record \\d+")),
                 qPrintable(problems(verdict)));
    }

    void facts_that_contradict_their_sentences_break_the_chain() {
        const auto lsn = find(log("A"), [](const auto& record) {
            return record.kind == events::RecordKind::order && record.order->action == "force ROLLBACK";
        });
        QVERIFY(lsn > 0);
        forge(log("A"), lsn, [](events::Record& record) {
            auto order = *record.order;
            order.facts = {.kind = events::NoteKind::action, .comment = order.reason, .approved_by = "somebody else"};
            record.order = std::make_shared<const events::OperatorNote>(std::move(order));
        });
        const auto verdict = verify();
        QVERIFY2(problems(verdict).contains(QRegularExpression("A: the hash chain of operator actions is broken at record \\d+")),
                 qPrintable(problems(verdict)));
    }

    void an_account_change_is_part_of_the_chain() {
        std::uint64_t last_order = 0;
        events::Record set;
        for (const events::Event& event : records_of(log("A"))) {
            const events::Record& record = *event.record();
            if (record.kind == events::RecordKind::order) last_order = events::hash_value(record);
            if (record.kind == events::RecordKind::account && set.accounts.empty()) set.accounts = {record.accounts.front()};
        }
        QVERIFY(last_order != 0 && !set.accounts.empty());
        set.kind = events::RecordKind::account_set;
        set.text = set.accounts.front().name();
        set.accounts.front().posted_minor = 0;
        append(log("A"), set, last_order);
        events::Record order;
        order.kind = events::RecordKind::order;
        append(log("A"), order, last_order);
        const auto verdict = verify();
        QVERIFY2(verdict.whole(), qPrintable(problems(verdict)));
    }

    void an_accepted_loss_of_records_is_reported() {
        events::Record lost;
        lost.kind = events::RecordKind::lost;
        lost.text = "its files could not be read whole";
        std::uint64_t last_order = 0;
        append(log("B"), lost, last_order);
        const auto verdict = verify();
        QVERIFY2(verdict.whole(), qPrintable(problems(verdict)));
        for (const auto& node : verdict.nodes)
            QCOMPARE(node.lost, node.node == base::NodeId::of("B") ? lost.text.english() : std::string());
    }

    void a_tampered_amount_is_found_in_the_snapshot_and_in_the_sums() {
        const auto lsn = find(log("A"), [](const auto& record) { return record.kind == events::RecordKind::account; });
        forge(log("A"), lsn, [](events::Record& record) { record.accounts.front().posted_minor += 100; });
        const auto verdict = verify();
        QVERIFY2(problems(verdict).contains("snapshot at record") && problems(verdict).contains("the records give"),
                 qPrintable(problems(verdict)));
    }

    void a_tampered_leg_does_not_sum_to_zero() {
        const auto lsn = find(log("B"), [](const auto& record) { return record.kind == events::RecordKind::prepared; });
        forge(log("B"), lsn, [](events::Record& record) {
            auto payment = *record.payment;
            payment.legs.front().amount.minor += 1;
            record.payment = std::make_shared<const events::Payment>(std::move(payment));
        });
        const auto verdict = verify();
        QVERIFY2(problems(verdict).contains("do not sum to zero"), qPrintable(problems(verdict)));
    }

    // As after `cp -r` of a running cluster: each log is intact, but they were copied at different times.
    void logs_that_end_at_different_times_show_it_data() {
        QTest::addColumn<QString>("node");
        for (const char* node : {"T", "A", "B", "C"}) QTest::newRow(node) << node;
    }
    void logs_that_end_at_different_times_show_it() {
        QFETCH(QString, node);
        sql(m_data + "/" + node + ".db", "DELETE FROM records WHERE lsn > 20; DELETE FROM snapshot");
        const auto verdict = verify();
        QVERIFY2(problems(verdict).contains(node + ": the log is behind the other logs"), qPrintable(problems(verdict)));
        for (const auto& one : verdict.nodes) QCOMPARE(one.problems.empty(), one.node.name() != node.toStdString());
    }
};

INDOUBT_TEST(VerifyTest);
#include "verify_test.moc"
