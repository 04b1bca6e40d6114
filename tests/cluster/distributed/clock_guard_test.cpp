// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/clock_guard.h"

#include "support/test_main.h"

namespace {
// A host whose clock is `error` away from the true time.
struct GuardedHost {
    static constexpr std::int64_t second = 1'000'000'000, boot = 1'700'000'000 * second;
    std::int64_t uptime = 50 * second, error = 0;
    indoubt::cluster::ClockGuard guard{[this] { return boot + uptime + error; }, [this] { return uptime; }};

    bool runs_beside(std::vector<std::int64_t> errors_s) {
        for (auto& other : errors_s) other = boot + other * second;
        guard.compare(errors_s, false);
        return guard.state().problem.empty();
    }
};
}  // namespace

class ClockGuardTest : public QObject {
    Q_OBJECT
  private slots:
    void a_starting_host_needs_another_host_and_a_majority() {
        GuardedHost host;
        QVERIFY(!host.runs_beside({}));
        QVERIFY(!host.runs_beside({3}));
        QVERIFY(!host.guard.state().trusted);
        QVERIFY(host.runs_beside({3, 1}));
    }

    void a_running_host_stops_only_when_it_is_outvoted() {
        GuardedHost host;
        QVERIFY(host.runs_beside({0}));
        QVERIFY(host.runs_beside({}));
        QVERIFY(host.runs_beside({30}));
        QVERIFY(!host.runs_beside({30, 30}));
        QVERIFY(host.guard.state().problem.find("30 s behind") != std::string::npos);
    }

    void a_jump_is_hidden_before_any_comparison() {
        GuardedHost host;
        QVERIFY(host.runs_beside({0, 0}));
        host.uptime += GuardedHost::second;
        host.error = 3600 * GuardedHost::second;
        QCOMPARE(host.guard.now_ns(), GuardedHost::boot + host.uptime);
        QVERIFY(!host.runs_beside({}));
        QVERIFY(!host.runs_beside({0, 0}));
        QCOMPARE(host.guard.now_ns(), GuardedHost::boot + host.uptime);
        host.error = 0;
        QVERIFY(host.runs_beside({0, 0}));
    }

    void a_jump_of_all_hosts_is_accepted() {
        GuardedHost host;
        QVERIFY(host.runs_beside({0, 0}));
        host.error = 60 * GuardedHost::second;
        QVERIFY(host.runs_beside({60, 60}));
        QCOMPARE(host.guard.now_ns(), GuardedHost::boot + host.uptime + host.error);
    }
};

INDOUBT_TEST(ClockGuardTest);
#include "clock_guard_test.moc"
