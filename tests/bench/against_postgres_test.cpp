// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// Committed payments over three participants, beside three PostgreSQL servers that commit the same payment in two phases: by turns, in the
// same minutes, on the same disk, so that the ratio holds where a figure alone would not. resources/docs/reference/benchmarks.md has the
// figures. It prints them, and fails only where money or counts are wrong, or the subscriber has missed events.
#include <fmt/format.h>

#include "bench/postgres_servers.h"
#include "bench/postgres_transfers.h"
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

namespace {

constexpr int accounts = 100'000;

TransferLoad indoubt_transfers(const Daemon& user, int clients, double seconds, QByteArray& problem) {
    const Answer answer = user.json({"bench", "commit", "--clients", QString::number(clients), "--seconds", QString::number(seconds), "--accounts",
                                     QString::number(accounts), "--participants", "3", "--trace", "sampled"});
    const auto found = answer.json();
    // A figure counts only if nothing was given up for it.
    const bool whole = found.value("oracle").toObject().value("equal").toBool() && found.value("gaps_seen").toInteger(-1) == 0;
    if (answer.code != 0 || !whole) problem = answer.text();
    const auto us = [&](const char* which, const char* percentile) { return found.value(which).toObject().value(percentile).toInteger(); };
    return {found.value("committed_per_s").toDouble(), us("decided", "p50_us"), us("applied", "p50_us"), us("applied", "p99_us"), {}};
}

void print(const char* who, int clients, const TransferLoad& load) {
    fmt::print("{:24} {:3} clients  {:7.0f} committed/s  decided p50 {:6.2f} ms  last ACK p50 {:6.2f} ms  p99 {:6.2f} ms\n", who, clients, load.per_second,
               static_cast<double>(load.decided_p50_us) / 1000, static_cast<double>(load.applied_p50_us) / 1000, static_cast<double>(load.applied_p99_us) / 1000);
}

double ratio(std::int64_t ours, std::int64_t theirs) { return theirs == 0 ? 0 : static_cast<double>(ours) / static_cast<double>(theirs); }

}  // namespace

class AgainstPostgresTest : public QObject {
    Q_OBJECT
  private slots:
    void the_same_payment_by_turns() {
        const QString programs = PostgresServers::programs();
        if (programs.isEmpty()) QSKIP("PostgreSQL is not installed (Debian: apt-get install postgresql)");
        const PostgresServers servers(programs, 3);
        QVERIFY2(servers.problem().isEmpty(), qPrintable(servers.problem()));
        const std::string opened = open_postgres_accounts(servers.loopback(), accounts);
        QVERIFY2(opened.empty(), opened.c_str());
        const Daemon user(QStringList{"--version"});
        const std::string decisions = user.file("decisions").toStdString();

        for (int round = 1; round <= 3; ++round) {
            fmt::print("round {}\n", round);
            for (const int clients : {1, 32, 64}) {
                QByteArray problem;
                const TransferLoad ours = indoubt_transfers(user, clients, 5, problem);
                QVERIFY2(problem.isEmpty(), problem);
                print("Indoubt", clients, ours);
                for (const bool loopback : {true, false}) {
                    const TransferLoad theirs = run_postgres_transfers(loopback ? servers.loopback() : servers.sockets(), decisions, accounts, clients, 1, 4);
                    QVERIFY2(theirs.problem.empty(), theirs.problem.c_str());
                    print(loopback ? "PostgreSQL, TCP" : "PostgreSQL, unix sockets", clients, theirs);
                    fmt::print("{:24}              {:7.2f} x            {:20.2f} x {:19.2f} x {:9.2f} x\n", "  ratio", ours.per_second / theirs.per_second,
                               ratio(ours.decided_p50_us, theirs.decided_p50_us), ratio(ours.applied_p50_us, theirs.applied_p50_us), ratio(ours.applied_p99_us, theirs.applied_p99_us));
                }
                std::fflush(stdout);
            }
        }
    }
};
INDOUBT_TEST(AgainstPostgresTest);
#include "against_postgres_test.moc"
