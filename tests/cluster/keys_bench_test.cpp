// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3000 serial
// Measures what it costs a coordinator to remember every paid key, with one million and ten million keys: memory, startup time, throughput
// with 32 clients, and stalls during snapshots. `INDOUBT_KEYS` sets another number of keys.
#include <unistd.h>

#include <fstream>

#include "storage/log/sqlite_log.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using base::NodeId;

namespace {

constexpr std::size_t accounts_each = 20'000, clients = 32;
constexpr int load_s = 60;  // long enough for snapshots of every node

double memory_mb() {
    std::size_t pages = 0, resident = 0;
    std::ifstream("/proc/self/statm") >> pages >> resident;
    return static_cast<double>(resident) * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e6;
}

// As the core would have handed them over.
bool fill(const std::string& database, std::uint64_t keys) {
    std::atomic<std::uint64_t> kept{0};
    storage::LogCallbacks callbacks;
    callbacks.kept = [&](const ports::PaidList& list) { kept += list->size(); };
    storage::LogOptions options;
    options.node = "T";
    auto opened = storage::SqliteLog::open(database, options, callbacks);
    if (!opened.ok()) return false;
    for (std::uint64_t n = 0; n < keys;) {
        auto list = std::make_shared<std::vector<ports::Paid>>();
        for (; n < keys && list->size() < 65'536; ++n)
            list->push_back({{base::mix64(n), base::mix64(~n)}, {NodeId::of("T"), 1, n}, 1000, {n + 1, 1}});
        opened->log->keep(list);
        while (kept + 4 * 65'536 < n) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    while (kept < keys) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    opened->log->close();
    return true;
}

// Clients with one payment in flight each.
class Load {
  public:
    explicit Load(client::OperatorClient& client) : m_session(client.submit_session()) {}
    ~Load() { m_session.reset(); }
    void run() {
        m_end = Clock::now() + std::chrono::seconds(load_s);
        m_last = Clock::now();
        m_under_way = clients;
        for (std::size_t i = 0; i < clients; ++i) next();
        std::unique_lock lock(m_mutex);
        m_idle.wait(lock, [this] { return m_under_way == 0; });
    }
    std::uint64_t paid = 0;
    std::chrono::nanoseconds longest{0};  // the longest time without a reply

  private:
    using Clock = std::chrono::steady_clock;
    void next() {
        const std::uint64_t n = ++m_next;
        const auto account = [n](const char* node) {
            return std::string(node) + "-" + std::to_string(1'000'000 + 1 + n * 7919 % accounts_each).substr(1);
        };
        auto payment = tests::story_payment("load-" + std::to_string(n), 100, 1);
        payment.debtor.account = account("A");
        payment.creditor.account = account("B");
        for (auto& leg : payment.legs) leg.account = account(leg.node.name().c_str());
        m_session->submit(payment, client::Wait::applied, [this](const base::Result<client::SubmitReply>& reply) {
            if (reply.ok() && !reply->applied) return;
            {
                std::lock_guard lock(m_mutex);
                const auto now = Clock::now();
                longest = std::max(longest, std::chrono::nanoseconds(now - m_last));
                m_last = now;
                paid += reply.ok() && reply->outcome == events::Outcome::commit ? 1 : 0;
                if (now >= m_end || !reply.ok()) {
                    if (--m_under_way == 0) m_idle.notify_all();
                    return;
                }
            }
            next();
        });
    }
    std::unique_ptr<client::SubmitSession> m_session;
    std::mutex m_mutex;
    std::condition_variable m_idle;
    std::atomic<std::uint64_t> m_next{0};
    std::size_t m_under_way = 0;
    Clock::time_point m_end, m_last;
};

}  // namespace

class KeysBenchTest : public QObject {
    Q_OBJECT
  private slots:
    void a_node_with_many_keys_data() {
        QTest::addColumn<quint64>("keys");
        if (qEnvironmentVariableIsSet("INDOUBT_KEYS")) {
            QTest::newRow("asked for") << qEnvironmentVariable("INDOUBT_KEYS").toULongLong();
            return;
        }
        QTest::newRow("a thousand") << quint64{1000};
        QTest::newRow("a million") << quint64{1'000'000};
        QTest::newRow("ten million") << quint64{10'000'000};
    }
    void a_node_with_many_keys() {
        QFETCH(quint64, keys);
        tests::LiveCluster live;
        auto options = live.options();
        options.bench_accounts = accounts_each;
        QVERIFY(live.start(options).ok());
        live.stop();
        QElapsedTimer timer;
        timer.start();
        QVERIFY(fill(live.path() + "/T.db", keys));
        const double filled_s = static_cast<double>(timer.elapsed()) / 1000;

        const double before_mb = memory_mb();
        timer.restart();
        QVERIFY(live.start(options).ok());
        const double up_s = static_cast<double>(timer.nsecsElapsed()) / 1e9;
        QTest::qWait(10'000);  // the filter is filled in the background after startup
        const double after_mb = memory_mb();
        Load load(live.client());
        load.run();
        qInfo(
            "%llu keys, written in %.0f s: %.0f MB more memory for the cluster, %.2f s to its ready line, %.0f payments/s of %zu clients, "
            "never still for more than %.0f ms",
            static_cast<unsigned long long>(keys), filled_s, after_mb - before_mb, up_s, static_cast<double>(load.paid) / load_s, clients,
            static_cast<double>(load.longest.count()) / 1e6);
        QVERIFY(load.paid > 0);
    }
};

INDOUBT_TEST(KeysBenchTest);
#include "keys_bench_test.moc"
