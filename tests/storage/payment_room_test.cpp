// SPDX-License-Identifier: GPL-3.0-or-later
// The disk space of a finished payment across the logs of all four nodes: its compressed records, without indexes.
#include <sqlite3.h>

#include <QTemporaryDir>

#include "base/prng.h"
#include "storage/log/sqlite_log.h"
#include "support/hand_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::HandCluster;

namespace {

constexpr int payments_drawn = 20'000, written_together = 1000, accounts_of_each = 300;
constexpr double bytes_most = 700;  // per payment
constexpr const char* names_drawn[] = {"Mara Lindholm", "Velo Atelier", "Kestrel Pay",  "Sakura Import", "Al Noor",    "Jonas Weber",
                                       "Aino Virtanen", "Chloe Martin", "Pedro Santos", "Ewa Nowak",     "Luca Conti", "Nadia Haddad"};

std::string account_number(const char* country, int number) { return country + std::to_string(37'900'000'010'000'000 + number * 7'919); }

// Each payment has a different reference, amount, time, payer and payee.
events::PaymentPtr drawn(int number, base::Prng& random) {
    auto payment = std::make_shared<events::Payment>(*HandCluster::payment("INV-" + std::to_string(100'000 + number)));
    const auto one = [&](const char* country) { return account_number(country, static_cast<int>(random.below(accounts_of_each))); };
    const std::string from = one("DE"), to = one("LU"), fee = one("NL");
    const auto minor = static_cast<std::int64_t>(1000 + random.below(90'000));
    payment->idempotency_key = std::to_string(random.next()) + std::to_string(random.next());
    payment->debtor = {names_drawn[random.below(std::size(names_drawn))], from, ""};
    payment->creditor = {names_drawn[random.below(std::size(names_drawn))], to, ""};
    payment->amount = tests::eur(minor);
    payment->legs = {{base::NodeId::of("A"), events::LegKind::debit, from, tests::eur(minor)},
                     {base::NodeId::of("B"), events::LegKind::credit, to, tests::eur(minor - 60)},
                     {base::NodeId::of("C"), events::LegKind::fee, fee, tests::eur(60)}};
    return payment;
}

// The size of the records alone. Negative if the query fails.
std::int64_t bytes_of_records(const std::string& file) {
    sqlite3* db = nullptr;
    std::int64_t bytes = -1;
    const auto take = [](void* to, int, char** values, char**) {
        return *static_cast<std::int64_t*>(to) = std::strtoll(values[0], nullptr, 10), 0;
    };
    const char* sum = "SELECT sum(length(bytes)) FROM chunks";
    if (sqlite3_open(file.c_str(), &db) != SQLITE_OK || sqlite3_exec(db, sum, take, &bytes, nullptr) != SQLITE_OK) bytes = -1;
    sqlite3_close(db);
    return bytes;
}

}  // namespace

class PaymentRoomTest : public QObject {
    Q_OBJECT
  private slots:
    void a_finished_payment_takes_at_most_700_bytes_of_records() {
        const QTemporaryDir directory;
        const auto path = [&](base::NodeId node) { return directory.filePath(QString::fromStdString(node.name() + ".db")).toStdString(); };
        HandCluster cluster;
        for (int i = 0; i < accounts_of_each; ++i) {
            cluster.open("A", account_number("DE", i), 1'000'000'000);
            cluster.open("B", account_number("LU", i), 0);
            cluster.open("C", account_number("NL", i), 0);
        }
        std::map<base::NodeId, std::unique_ptr<storage::SqliteLog>> logs;
        std::map<base::NodeId, std::uint64_t> last;
        for (const auto& [id, node] : cluster.nodes) {
            auto opened = storage::SqliteLog::open(path(id), {}, {});
            QVERIFY2(opened.ok(), opened.ok() ? "" : opened.error().message.c_str());
            logs[id] = std::move(opened->log);
        }
        base::Prng random(7);
        std::size_t committed = 0;
        for (int number = 0; number < payments_drawn; ++number) {
            cluster.now += static_cast<std::int64_t>(1'000'000 + random.below(5'000'000));
            cluster.submit(drawn(number, random));
            cluster.settle();
            if (number % written_together != written_together - 1) continue;
            for (auto& [id, node] : cluster.nodes) {
                for (const auto& event : node->log.durable) {
                    const auto* record = event->record();
                    committed +=
                        record->coordinator && record->kind == events::RecordKind::decision && record->outcome == events::Outcome::commit;
                    logs[id]->append(event, false);
                    last[id] = event->lsn;
                }
                node->log.durable.clear();
            }
            cluster.trace.clear();
            cluster.answers.clear();
            cluster.enrolled.clear();
        }
        QCOMPARE(committed, static_cast<std::size_t>(payments_drawn));
        std::int64_t bytes = 0;
        for (auto& [id, log] : logs) {
            QTRY_COMPARE_WITH_TIMEOUT(log->stats().synced_lsn, last[id], 60'000);
            log->close();
            const std::int64_t of_node = bytes_of_records(path(id));
            QVERIFY(of_node > payments_drawn * 10);
            bytes += of_node;
        }
        const double each = static_cast<double>(bytes) / payments_drawn;
        qInfo("%.0f bytes of records a payment", each);
        QVERIFY2(each <= bytes_most, qPrintable(QString::number(each)));
    }
};

INDOUBT_TEST(PaymentRoomTest);
#include "payment_room_test.moc"
