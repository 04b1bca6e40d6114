// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=240
// Duplicate detection for payment files on a live cluster: under every protocol, across restarts of managers and of the cluster, and with
// current and older clients.
#include <QFile>
#include <QSemaphore>

#include "events/likeness.h"
#include "storage/tables/index_file.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;
using client::NodeAction;

namespace {

constexpr int rows_of_a_file = 5;

events::Payment row(int n, const std::string& file, const std::string& date = "2024-02-29") {
    events::Payment payment = tests::story_payment("", 1000 + n, 10);
    payment.refs.end_to_end_id = "E-" + std::to_string(n);
    payment.refs.reference = "Invoice " + std::to_string(n);
    payment.refs.file = payment.refs.message_id = file;
    payment.execution_date = date;
    payment.idempotency_key = file + "/" + std::to_string(n);
    return payment;
}

std::vector<events::Payment> rows(const std::string& file) {
    std::vector<events::Payment> list;
    for (int n = 1; n <= rows_of_a_file; ++n) list.push_back(row(n, file));
    return list;
}

// A row as sent by the version that did not store dates.
events::Payment older(int n, const std::string& file, const std::string& date = "2024-02-29") {
    events::Payment payment = row(n, file, "");
    payment.remark = "execution date " + date + " is past: paid today";
    payment.idempotency_key = "import-" + std::string(31, file == "first" ? 'a' : 'b') + std::to_string(n);
    return payment;
}

QString word(const base::Result<client::SubmitReply>& reply) {
    if (!reply) return QString::fromStdString(reply.error().message);
    if (reply->duplicate) return "before";
    if (reply->refusal == events::Refusal::suspected_duplicate) return "suspected";
    return reply->outcome == events::Outcome::commit  ? "paid"
           : reply->outcome == events::Outcome::abort ? QString::fromStdString(reply->text)
                                                      : "new";
}

// Removes duplicates.
QString words(QStringList list) {
    list.removeDuplicates();
    return list.join(' ');
}

QString submit(client::SubmitSession& session, const std::vector<events::Payment>& payments) {
    struct Answers {
        std::mutex mutex;
        QStringList words;
        QSemaphore count;
    };
    const auto answers = std::make_shared<Answers>();
    for (const auto& payment : payments)
        session.submit(payment, client::Wait::decided, [answers](const base::Result<client::SubmitReply>& reply) {
            std::lock_guard lock(answers->mutex);
            answers->words << word(reply);
            answers->count.release();
        });
    if (!answers->count.tryAcquire(static_cast<int>(payments.size()), 30'000)) return "no answer";
    std::lock_guard lock(answers->mutex);
    return words(answers->words);
}

// The verdict on a whole file, and the results of the rows that may be paid.
QString import(client::OperatorClient& client, const std::vector<events::Payment>& file) {
    const auto session = client.submit_session();
    const auto compared = session->compare(file);
    if (!compared) return QString::fromStdString(compared.error().message);
    QStringList reported;
    std::vector<events::Payment> fresh;
    for (std::size_t i = 0; i < file.size(); ++i) {
        reported << word((*compared)[i]);
        if (reported.back() == "new") fresh.push_back(file[i]);
    }
    return words(reported) + (fresh.empty() ? "" : ", " + submit(*session, fresh));
}

}  // namespace

class FileDuplicatesTest : public QObject {
    Q_OBJECT
  private slots:
    void a_file_is_paid_once_under_every_protocol_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("faults");
        QTest::newRow("presumed abort") << "2pc-pa" << 0;
        QTest::newRow("presumed commit") << "2pc-pc" << 0;
        QTest::newRow("three phases") << "3pc" << 0;
        QTest::newRow("three acceptors") << "paxos-commit" << 1;
        QTest::newRow("a replicated coordinator") << "raft-2pc" << 1;
    }
    void a_file_is_paid_once_under_every_protocol() {
        QFETCH(QString, protocol);
        QFETCH(int, faults);
        tests::LiveCluster live;
        cluster::ClusterOptions options = live.options();
        options.protocol = {protocol.toStdString(), false};
        if (faults > 0) options.faults = faults;
        QVERIFY(live.start(options).ok());
        const std::int64_t before = live.posted("DE37900000010000471108");
        std::int64_t sum = 0;
        for (const auto& one : rows("first")) sum += one.amount.minor;
        QCOMPARE(import(live.client(), rows("first")), QString("new, paid"));
        QVERIFY(live.client().node(NodeId::of("T"), NodeAction::restart, "Ana").ok());
        QCOMPARE(import(live.client(), rows("corrected")), QString("before"));
        if (protocol == "raft-2pc") {  // the leader stays down
            QVERIFY(live.client().node(NodeId::of("T"), NodeAction::crash, "Ana").ok());
            QCOMPARE(import(live.client(), rows("once more")), QString("before"));
        }
        live.stop();
        QVERIFY(live.start(options).ok());
        QCOMPARE(import(live.client(), rows("after a restart")), QString("before"));
        QCOMPARE(live.posted("DE37900000010000471108"), before - sum);
    }

    // SQLite itself does not notice such a change, and the index would no longer find the payments under that term.
    void a_changed_bit_in_the_index_is_reported_and_pays_nothing_twice() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QCOMPARE(import(live.client(), rows("first")), QString("new, paid"));
        QCOMPARE(import(live.client(), rows("second")), QString("before"));
        live.stop();
        QFile index(QString::fromStdString(live.path() + "/A.db-index"));
        QVERIFY(index.open(QFile::ReadWrite));
        QByteArray bytes = index.readAll();
        const std::string term = storage::term_of(events::likeness_of(row(1, "first")).money).substr(3);  // FTS5 omits shared prefixes.
        QVERIFY(bytes.contains(term.c_str()));
        std::string changed = term;
        changed.back() ^= 1;
        QVERIFY(index.seek(0) && index.write(bytes.replace(term.c_str(), changed.c_str())) == bytes.size() && index.flush());

        cluster::ClusterOptions options = live.options();
        const auto warnings = std::make_shared<std::atomic<int>>();
        options.log_line = [warnings](cluster::Remark, const std::string& line) {
            *warnings += line.find("A.db-index is damaged") != std::string::npos ? 1 : 0;
        };
        QVERIFY(live.start(options).ok());
        QCOMPARE(import(live.client(), rows("third")), QString("before"));
        QCOMPARE(warnings->load(), 1);
    }

    void rows_from_an_older_client_are_checked_too() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QCOMPARE(import(live.client(), rows("first")), QString("new, paid"));
        // No check of the whole file is made, and the keys have no date.
        QCOMPARE(submit(*live.client().submit_session(), {older(1, "second"), older(2, "second")}), QString("before"));
        QCOMPARE(submit(*live.client().submit_session(), {older(1, "second", "2024-03-02")}), QString("suspected"));
        QCOMPARE(submit(*live.client().submit_session(), {older(1, "second", "2024-03-29")}), QString("paid"));
        QCOMPARE(submit(*live.client().submit_session(), {older(1, "second", "2024-03-29")}), QString("before"));
        QCOMPARE(import(live.client(), {row(1, "third", "2024-03-29"), row(1, "third")}), QString("before"));
        auto alone = live.client().submit(older(3, "second"), std::nullopt, client::Wait::decided);
        QCOMPARE(word(alone), QString("before"));
    }

    void manual_payments_are_never_checked_for_duplicates() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        events::Payment one = row(1, "");
        for (const char* key : {"first", "second"}) {
            one.idempotency_key = key;
            QCOMPARE(word(live.client().submit(one, std::nullopt, client::Wait::decided)), QString("paid"));
        }
        // A file that comes later is compared with it.
        QCOMPARE(import(live.client(), {row(1, "first")}), QString("before"));
    }

    void rows_of_a_payer_whose_bank_is_down_are_not_paid() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        QVERIFY(live.client().node(NodeId::of("A"), NodeAction::crash, "Ana").ok());
        const QString said = import(live.client(), {row(1, "first")});
        QVERIFY2(said.contains("node A") && said.contains("is down"), qPrintable(said));
        QVERIFY(live.client().node(NodeId::of("A"), NodeAction::restart, "Ana").ok());
        QCOMPARE(import(live.client(), {row(1, "first")}), QString("new, paid"));
    }
};

INDOUBT_TEST(FileDuplicatesTest);
#include "file_duplicates_test.moc"
