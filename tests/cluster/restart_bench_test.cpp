// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=7200 serial
// How long a cluster needs to be back after a million transactions, from files to the first answer; how long it looks for one of them, and
// what its index takes; how long a backup needs, and a participant that has lost the last third. The databases are written record by record as the nodes would have, with the snapshot that the
// core itself makes of them, and the longest tail. INDOUBT_PAYMENTS=10000000 makes it ten million.
#include <thread>

#include "cluster/backups.h"
#include "cluster/node_files.h"
#include "engine/runtime/core.h"
#include "storage/log/log_copy.h"
#include "storage/tables/log_reader.h"
#include "storage/log/sqlite_log.h"
#include "support/log_builder.h"
#include "support/test_main.h"
#include "view/filter/search.h"

using namespace indoubt;
using base::NodeId;

namespace {

const std::uint64_t transactions = qEnvironmentVariable("INDOUBT_PAYMENTS", "1000000").toULongLong();
constexpr std::size_t accounts_each = 100'000;
const auto indexed_within_ms = static_cast<qint64>(120'000 + transactions / 2);  // behind the commits, so a large history takes its time

// Payments of 1.00 to 9.99 EUR by a hundred people, so that an amount and a name are found together as in life.
std::int64_t minor_of(std::uint64_t number) { return 100 + static_cast<std::int64_t>(number * 131 % 900); }
std::string payer_of(std::uint64_t number) {
    static const char* const first[] = {"Mara", "Jonas", "Aisha", "Pavel", "Chiara", "Kwame", "Ingrid", "Tomas", "Leila", "Hugo"};
    static const char* const last[] = {"Lindholm", "Okafor", "Haddad", "Novak", "Ricci", "Mensah", "Solberg", "Horvath", "Rahimi", "Moreau"};
    return std::string(first[number % 10]) + " " + last[number / 10 % 10];
}

std::int64_t now_ns() { return std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count(); }

events::Payment payment_of(std::uint64_t number) {
    const auto account = [number](NodeId node) { return node.name() + "-" + std::to_string(100000 + number * 7919 % accounts_each); };
    auto made = tests::story_payment("M-" + std::to_string(number), minor_of(number), 1);
    made.debtor.name = payer_of(number);
    made.debtor.account = account(NodeId::of("A"));
    made.creditor.account = account(NodeId::of("B"));
    for (auto& leg : made.legs) leg.account = account(leg.node);
    return made;
}

}  // namespace

class RestartBenchTest : public QObject {
    Q_OBJECT

    tests::LiveCluster live;

  private slots:
    void initTestCase() {  // a test function may take five minutes: the writing is one of its own
        auto options = live.options();
        std::filesystem::create_directories(options.data_directory);
        std::filesystem::permissions(options.data_directory, std::filesystem::perms::owner_all);
        QElapsedTimer timer;
        timer.start();
        constexpr std::int64_t interval_ns = 10'000'000;
        const std::int64_t began_ns = now_ns() - static_cast<std::int64_t>(transactions + 1) * interval_ns;
        std::vector<std::thread> nodes;
        for (const char* name : {"T", "A", "B", "C"})
            nodes.emplace_back([&options, began_ns, name] {
                std::vector<events::AccountLine> lines;
                const NodeId self = NodeId::of(name);
                if (self != NodeId::of("T")) {
                    lines = cluster::first_accounts(options, self);
                    for (std::size_t i = 0; i < accounts_each; ++i)
                        lines.push_back({self.name() + "-" + std::to_string(100000 + i), "Holder " + std::to_string(i), base::Currency::of("EUR"), 100'000'000, -1});
                }
                tests::LogBuilder log(options.data_directory, cluster::make_shape(options, 3), self, began_ns, lines);
                for (std::uint64_t number = 1; number <= transactions; ++number)
                    log.pay(number, payment_of(number), began_ns + static_cast<std::int64_t>(number) * interval_ns);
                log.close(false);
            });
        for (auto& node : nodes) node.join();
        qInfo("built four logs of %llu transactions in %.0f s", static_cast<unsigned long long>(transactions), static_cast<double>(timer.elapsed()) / 1000);
    }

    void a_cluster_is_back_within_two_seconds_after_a_million_transactions() {
        const auto options = live.options();
        QElapsedTimer timer;
        timer.start();
        auto started = live.start(options);
        const double up_s = static_cast<double>(timer.nsecsElapsed()) / 1e9;
        QVERIFY2(started.ok(), started.ok() ? "" : started.error().message.c_str());
        auto paid = live.client().submit(tests::story_payment("FIRST-OF-TODAY"), std::nullopt, client::Wait::applied);
        const double paid_s = static_cast<double>(timer.nsecsElapsed()) / 1e9;
        QVERIFY(paid.ok());
        QCOMPARE(paid->outcome, events::Outcome::commit);
        qInfo("back after %llu transactions: %.2f s from its files to its service, %.2f s to a payment applied at all four",
              static_cast<unsigned long long>(transactions), up_s, paid_s);

        const std::string long_ago = "M-" + std::to_string(transactions / 2), longer_ago = "M-" + std::to_string(transactions / 5 * 2);
        auto again = live.client().submit(tests::story_payment(long_ago, 100, 1), std::nullopt, client::Wait::applied);
        QVERIFY(!again.ok() || again->duplicate);  // its key is still known
        timer.restart();
        base::Result<base::Xid> found = base::unavailable("not asked");
        while (!(found = live.client().resolve_reference("E2E-" + long_ago)).ok() && timer.elapsed() < indexed_within_ms) QTest::qWait(100);
        QVERIFY2(found.ok(), found.ok() ? "" : found.error().message.c_str());
        qInfo("a payment of long ago found %.2f s later (indexes that were behind included)", static_cast<double>(timer.elapsed()) / 1000);
        timer.restart();
        QVERIFY(live.client().resolve_reference("E2E-" + longer_ago).ok());
        QVERIFY(live.client().show(found.value()).value()->state == view::PaymentState::committed);
        qInfo("and the next one in %.1f ms", static_cast<double>(timer.nsecsElapsed()) / 1e6);
        QVERIFY2(up_s < 2.0, qPrintable(QString::number(up_s)));
    }

    void what_people_quote_is_found_at_once() {
        QElapsedTimer timer;
        timer.start();
        const auto ask = [this](const std::string& typed) {
            client::PageRequest request;
            request.filter = view::SearchQuery::as_filter(typed);
            request.limit = 20;
            request.wanted = client::PageRequest::Wanted::rows;
            return live.client().page(request);
        };
        while (timer.elapsed() < indexed_within_ms) {
            const auto page = ask("M-1");
            if (page.ok() && page->complete_until.exact()) break;
            QTest::qWait(500);
        }
        qInfo("indexed after %.0f s", static_cast<double>(timer.elapsed()) / 1000);
        const std::uint64_t number = transactions / 5 * 2 + 7;
        const std::string old = std::to_string(number), account = std::to_string(100000 + number * 7919 % accounts_each);
        const std::string amount = base::text({minor_of(number), base::Currency::of("EUR")}), name = payer_of(number);
        for (const std::string& typed : {"M-" + old, "E2E-M-" + old, "A-" + account, account.substr(1), amount.substr(0, amount.find(' ')) + " " + name.substr(name.find(' ') + 1), std::string("nobody at all")})
            for (const char* when : {"first", "again"}) {
                timer.restart();
                const auto page = ask(typed);
                const double ms = static_cast<double>(timer.nsecsElapsed()) / 1e6;
                QVERIFY2(page.ok(), page.ok() ? "" : page.error().message.c_str());
                qInfo("'%s' %s: %.1f ms, %zu found%s", typed.c_str(), when, ms, page->transactions.size(), page->complete_until.exact() ? "" : ", not all were looked at");
                QVERIFY(!page->transactions.empty() || typed.starts_with("nobody"));
            }
    }

    void a_backup_is_made_while_the_cluster_runs() {
        const std::string backup = live.path() + "/../backup";
        QElapsedTimer timer;
        timer.start();
        const auto saved = tests::save(live, backup);
        QVERIFY2(saved.ok(), saved.ok() ? "" : saved.error().message.c_str());
        std::uint64_t bytes = 0;
        for (const auto& log : saved->logs) bytes += log.bytes;
        qInfo("backup of %.1f GB: %.0f s", static_cast<double>(bytes) / 1e9, static_cast<double>(timer.restart()) / 1000);
        const auto verdict = backup::verify(backup::logs_of(*saved, backup), {});
        QVERIFY2(verdict.whole(), tests::wrong_with(verdict).c_str());
        qInfo("verified in %.0f s", static_cast<double>(timer.elapsed()) / 1000);
        std::filesystem::remove_all(backup);
    }

    void a_participant_with_an_older_copy_books_again_what_it_lacks() {
        live.stop();
        const std::string log = live.path() + "/A.db", older = live.path() + "/../older";
        const std::uint64_t lost = transactions / 3;
        std::int64_t moment = 0;
        {
            auto reader = storage::LogReader::open(log, storage::LogReader::Beside::nobody);
            QVERIFY(reader.ok());
            const auto last = reader->read(*reader->last_lsn() - 2 * lost, 1);  // each payment is two records there
            QVERIFY(last.ok() && !last->empty());
            moment = last->front().hlc;
        }
        const auto copied = storage::copy_log(log, moment, older, {});
        QVERIFY2(copied.ok(), copied.ok() ? "" : copied.error().message.c_str());
        tests::remove_node_files(live.path(), "A");
        std::filesystem::rename(older, log);
        QElapsedTimer timer;
        timer.start();
        QVERIFY(live.start().ok());
        const double up_s = static_cast<double>(timer.elapsed()) / 1000;
        bool paid = false;
        for (int i = 0; !paid && timer.elapsed() < 280'000; ++i, QTest::qWait(100)) {
            const auto reply = live.client().submit(tests::story_payment("AGAIN-" + std::to_string(i)), std::nullopt, client::Wait::decided);
            paid = reply.ok() && reply->outcome == events::Outcome::commit;
        }
        QVERIFY(paid);
        qInfo("a participant that lacked %llu payments: up after %.1f s, all booked again and paying after %.1f s",
              static_cast<unsigned long long>(lost), up_s, static_cast<double>(timer.elapsed()) / 1000);
    }
};

INDOUBT_TEST(RestartBenchTest);
#include "restart_bench_test.moc"
