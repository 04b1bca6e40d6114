// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3000 serial
// Committed payments over three participants, beside three PostgreSQL servers that commit the same payment in two phases: by turns, in the
// same minutes, on the same disk, so that the ratio holds where a figure alone would not. resources/docs/reference/benchmarks.md has the
// figures. It prints them, and fails only where money or counts are wrong, or the subscriber has missed events.
#include <fmt/format.h>

#include "accounts/sql/schema.h"
#include "bench/postgres_servers.h"
#include "bench/postgres_transfers.h"
#include "bench/submit_transfers.h"
#include "cli/process.h"
#include "support/test_main.h"
#include "xa/databases/postgres_connection.h"

using namespace indoubt::tests;

namespace {

constexpr int accounts = 100'000;

TransferLoad indoubt_transfers(const Daemon& user, int clients, double seconds, QByteArray& problem, const QStringList& options = {},
                               QJsonObject* daemon = nullptr) {
    const Answer answer = user.json(QStringList{"bench", "commit", "--clients", QString::number(clients), "--seconds", QString::number(seconds), "--accounts",
                                     QString::number(accounts), "--participants", "3", "--trace", "sampled"} + options);
    const auto found = answer.json();
    // A figure counts only if nothing was given up for it.
    const bool whole = found.value("oracle").toObject().value("equal").toBool() && found.value("gaps_seen").toInteger(-1) == 0;
    if (answer.code != 0 || !whole) problem = answer.text();
    if (daemon) *daemon = found.value("daemon").toObject();
    const auto us = [&](const char* which, const char* percentile) { return found.value(which).toObject().value(percentile).toInteger(); };
    return {found.value("committed_per_s").toDouble(), us("decided", "p50_us"), us("applied", "p50_us"), us("applied", "p99_us"), {}};
}

void print(const char* who, int clients, const TransferLoad& load) {
    fmt::print("{:24} {:3} clients  {:7.0f} committed/s  decided p50 {:6.2f} ms  last ACK p50 {:6.2f} ms  p99 {:6.2f} ms\n", who, clients, load.per_second,
               static_cast<double>(load.decided_p50_us) / 1000, static_cast<double>(load.applied_p50_us) / 1000, static_cast<double>(load.applied_p99_us) / 1000);
}

double ratio(std::int64_t ours, std::int64_t theirs) { return theirs == 0 ? 0 : static_cast<double>(ours) / static_cast<double>(theirs); }

// Returns the first value of the result. An error fails the test.
std::int64_t run_sql(const QString& uri, const std::string& statement) {
    using namespace indoubt::databases;
    std::string password;
    const auto rows = PostgresConnection::open({uri.toStdString(), 120'000}, {}, password).value().pipeline({{statement}});
    if (!rows) QTest::qFail(rows.error().message.c_str(), __FILE__, __LINE__);
    return rows && !rows->empty() ? number<std::int64_t>(rows->front(), 0) : 0;
}

struct Turns {
    int clients = 0;
    double warm_up_s = 0, seconds = 0;
    int rounds = 0;
};

// INDOUBT_SECONDS replaces the length of a round and of its warm-up, and INDOUBT_ROUNDS their number.
Turns as_requested(Turns turns) {
    if (const int seconds = qEnvironmentVariableIntValue("INDOUBT_SECONDS"); seconds > 0) turns.warm_up_s = turns.seconds = seconds;
    if (const int rounds = qEnvironmentVariableIntValue("INDOUBT_ROUNDS"); rounds > 0) turns.rounds = rounds;
    return turns;
}

void by_turns(Turns turns) {
    turns = as_requested(turns);
    const PostgresServers servers(PostgresServers::programs(), 3);
    QVERIFY2(servers.problem().isEmpty(), qPrintable(servers.problem()));
    const std::string opened = open_postgres_accounts(servers.loopback(), accounts);
    QVERIFY2(opened.empty(), opened.c_str());
    const Daemon user(QStringList{"--version"});
    std::vector<double> rates, latencies;
    for (int round = 0; round < turns.rounds; ++round) {
        QByteArray problem;
        QJsonObject daemon;
        const TransferLoad ours = indoubt_transfers(user, turns.clients, turns.seconds, problem, {"--warm-up", QString::number(turns.warm_up_s)}, &daemon);
        QVERIFY2(problem.isEmpty(), problem);
        print("Indoubt", turns.clients, ours);
        fmt::print("  history at most {:.1f} s behind; per payment {:.0f} us of processor time and {:.1f} kB written; peak memory {:.0f} MB\n",
                   daemon["history_lag_s"].toDouble(-1), daemon["processor_us_per_payment"].toDouble(-1),
                   daemon["bytes_written_per_payment"].toDouble() / 1e3, daemon["peak_memory_bytes"].toDouble() / 1e6);
        const TransferLoad theirs = run_postgres_transfers(servers.loopback(), user.file("decisions").toStdString(), accounts, turns.clients, turns.warm_up_s, turns.seconds);
        QVERIFY2(theirs.problem.empty(), theirs.problem.c_str());
        print("PostgreSQL, TCP", turns.clients, theirs);
        std::fflush(stdout);
        rates.push_back(ours.per_second / theirs.per_second);
        latencies.push_back(ratio(ours.applied_p50_us, theirs.applied_p50_us));
    }
    for (auto& [what, ratios] : {std::pair("rate", &rates), std::pair("p50", &latencies)}) {
        std::ranges::sort(*ratios);
        fmt::print("Indoubt's {} is {:.2f} times PostgreSQL's (median; {:.2f} to {:.2f})\n", what, (*ratios)[ratios->size() / 2], ratios->front(), ratios->back());
    }
}

// A plain transfer has two participants, so two PostgreSQL servers make it. INDOUBT_BASELINE may name the programs of another version,
// which then takes turns too. INDOUBT_CLIENT, such as gRPC, selects one of Indoubt's clients.
void plain_transfers_by_turns(Turns turns) {
    turns = as_requested(turns);
    const PostgresServers servers(PostgresServers::programs(), 2);
    QVERIFY2(servers.problem().isEmpty(), qPrintable(servers.problem()));
    const std::string opened = open_postgres_accounts(servers.loopback(), accounts);
    QVERIFY2(opened.empty(), opened.c_str());
    std::map<std::string, std::vector<TransferLoad>> rounds;
    const auto record = [&](const std::string& who, const SubmitLoad& load) {
        QVERIFY2(load.transfers.problem.empty(), load.transfers.problem.c_str());
        rounds[who].push_back(load.transfers);
        fmt::print("{:24} {:7.0f} committed/s", who, load.transfers.per_second);
        if (load.processor_us > 0) fmt::print("  {:5.0f} us of processor time each, history {:.1f} s behind", load.processor_us, load.history_lag_s);
        fmt::print("\n");
        std::fflush(stdout);
    };
    std::vector<std::pair<std::string, QString>> versions{{"", QFileInfo(program("indoubtd")).path()}};
    if (qEnvironmentVariableIsSet("INDOUBT_BASELINE")) versions.insert(versions.begin(), {", baseline", qEnvironmentVariable("INDOUBT_BASELINE")});
    const Daemon user(QStringList{"--version"});
    const auto stream = [&] {
        QByteArray problem;
        QJsonObject daemon;
        TransferLoad load = indoubt_transfers(user, turns.clients, turns.seconds, problem, {"--warm-up", QString::number(turns.warm_up_s)}, &daemon);
        load.problem = problem.toStdString();
        return SubmitLoad{load, daemon["history_lag_s"].toDouble(), daemon["processor_us_per_payment"].toDouble()};
    };
    const auto for_each_version = [&](const std::string& who, const std::function<SubmitLoad()>& run) {
        if (!who.contains(qgetenv("INDOUBT_CLIENT").toStdString())) return;
        for (const auto& [version, programs] : versions) {
            qputenv("INDOUBT_BIN", programs.toLocal8Bit());
            record(who + version, run());
        }
    };
    for (int round = 0; round < turns.rounds && !QTest::currentTestFailed(); ++round) {
        for (const auto& [who, over] : {std::pair("Submit, gRPC", SubmitOver::grpc), std::pair("Submit, HTTP", SubmitOver::http)})
            for_each_version(who, [&, transport = over] { return run_submit_transfers(transport, accounts, turns.clients, turns.warm_up_s, turns.seconds); });
        record("PostgreSQL", {run_postgres_transfers(servers.loopback(), user.file("decisions").toStdString(), accounts, turns.clients, turns.warm_up_s, turns.seconds)});
        if (turns.clients > 1) for_each_version("Pay stream", stream);
    }
    for (auto& [who, loads] : rounds) {
        const auto median = [&all = loads](auto figure) {
            std::ranges::sort(all, {}, figure);
            return static_cast<double>(all[all.size() / 2].*figure);
        };
        fmt::print("median: {:24} {:3} clients  {:7.0f} committed/s  p50 {:6.2f} ms  p99 {:6.2f} ms\n", who, turns.clients, median(&TransferLoad::per_second),
                   median(&TransferLoad::applied_p50_us) / 1000, median(&TransferLoad::applied_p99_us) / 1000);
    }
}

}  // namespace

class AgainstPostgresTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        if (PostgresServers::programs().isEmpty()) QSKIP("PostgreSQL is not installed (Debian: apt-get install postgresql)");
    }

    // The warm-up fills every cache and lets snapshots and checkpoints begin, so that no work is postponed beyond the measurement.
    void sustained_rate_by_turns() { by_turns({.clients = 32, .warm_up_s = 50, .seconds = 40, .rounds = 3}); }
    void one_client_by_turns() { by_turns({.clients = 1, .warm_up_s = 1, .seconds = 5, .rounds = 5}); }

    void submit_by_turns() { plain_transfers_by_turns({.clients = 32, .warm_up_s = 15, .seconds = 15, .rounds = 3}); }
    void one_submit_by_turns() { plain_transfers_by_turns({.clients = 1, .warm_up_s = 1, .seconds = 3, .rounds = 5}); }

    // A shop that calls GetPayment once for each payment, or of whose payments 5 % are declined, beside one that only pays.
    void shop_by_turns() {
        const Turns turns = as_requested({.clients = 32, .seconds = 8, .rounds = 3});
        const std::array names{"only pays", "asks with status_only", "asks for the full reply", "5 % are declined"};
        std::vector<ShopHabit> habits(names.size() * static_cast<std::size_t>(turns.rounds));
        for (std::size_t turn = 0; turn < habits.size(); ++turn) habits[turn] = static_cast<ShopHabit>(turn % names.size());
        const std::vector<SubmitLoad> loads = run_shop(habits, accounts, turns.clients, 100'000, turns.seconds);
        for (const SubmitLoad& load : loads) QVERIFY2(load.transfers.problem.empty(), load.transfers.problem.c_str());
        for (std::size_t habit = 0; habit < names.size(); ++habit) {
            std::vector<double> ratios;
            fmt::print("{:24}", names.at(habit));
            for (std::size_t turn = habit; turn < loads.size(); turn += names.size()) {
                fmt::print("  {:5.0f}/s ({:4.0f} us)", loads[turn].transfers.per_second, loads[turn].processor_us);
                ratios.push_back(loads[turn].transfers.per_second / loads[turn - habit].transfers.per_second);
            }
            std::ranges::sort(ratios);
            fmt::print("  median {:.2f} of the rate of paying only\n", ratios[ratios.size() / 2]);
        }
    }

    // Indoubt's participants keep their accounts in the servers that the plain client uses.
    void postgres_participants_by_turns() {
        const PostgresServers servers(PostgresServers::programs(), 3);
        QVERIFY2(servers.problem().isEmpty(), qPrintable(servers.problem()));
        constexpr std::int64_t opening = 100'000'000;
        constexpr int clients = 32;
        QStringList external;
        for (const QString& uri : servers.uris()) {
            const char node = static_cast<char>('A' + external.size());
            external << QString("--external=%1=%2").arg(node).arg(uri);
            for (const auto& object : indoubt::sql::missing_objects(indoubt::databases::Engine::postgresql, {})) run_sql(uri, object.definition);
            run_sql(uri, fmt::format("INSERT INTO indoubt_accounts SELECT '{}-' || lpad(n::text, 6, '0'), 'EUR', {} FROM generate_series(1, {}) n",
                                     node, opening, accounts));
            run_sql(uri, "VACUUM ANALYZE indoubt_accounts");
        }
        const std::string opened = open_postgres_accounts(servers.loopback(), accounts);
        QVERIFY2(opened.empty(), opened.c_str());
        const Daemon user(QStringList{"--version"});

        std::vector<double> ratios;
        for (int round = 0; round < as_requested({.rounds = 5}).rounds; ++round) {
            QByteArray problem;
            const TransferLoad ours = indoubt_transfers(user, clients, 5, problem, external);
            QVERIFY2(problem.isEmpty(), problem);
            std::int64_t sum = 0;
            for (const QString& uri : servers.uris()) {
                sum += run_sql(uri, "SELECT sum(balance_minor) FROM indoubt_accounts");
                QCOMPARE(run_sql(uri, "SELECT count(*) FROM pg_prepared_xacts"), 0);
                QVERIFY(static_cast<double>(run_sql(uri, "SELECT count(*) FROM indoubt_journal")) >= ours.per_second * 5);
                run_sql(uri, "DELETE FROM indoubt_journal");  // so that the next round counts only its own
            }
            QCOMPARE(sum, 3 * opening * accounts);
            const TransferLoad theirs = run_postgres_transfers(servers.loopback(), user.file("decisions").toStdString(), accounts, clients, 1, 5);
            QVERIFY2(theirs.problem.empty(), theirs.problem.c_str());
            print("Indoubt on PostgreSQL", clients, ours);
            print("PostgreSQL, TCP", clients, theirs);
            std::fflush(stdout);
            ratios.push_back(100 * ours.per_second / theirs.per_second);
        }
        std::ranges::sort(ratios);
        fmt::print("Indoubt reaches {:.0f} % of the plain client's rate (median; {:.0f} to {:.0f} %)\n", ratios[ratios.size() / 2], ratios.front(), ratios.back());
    }
};
INDOUBT_TEST(AgainstPostgresTest);
#include "against_postgres_test.moc"
