// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=1800 serial
// The memory of a daemon's hub over hours of payments, as with sampled traces. It is printed after each tenth of the payments.
#include <unistd.h>

#include <fstream>

#include "service/hub/hub.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::uint64_t payments_of_hours = 500'000;
constexpr operators::HubLimits of_a_default_cluster{1u << 20, 120u << 20, 64'000};

double mb_in_use() {
    std::ifstream file("/proc/self/statm");
    std::size_t size = 0, resident = 0;
    file >> size >> resident;
    return static_cast<double>(resident) * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e6;
}

}  // namespace

class HubMemoryBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void hours_of_payments_take_no_more_than_the_first_tenth() {
        Script s;
        std::atomic<std::int64_t> now{0};
        operators::Hub hub([&now] { return now.load(); }, of_a_default_cluster);
        operators::HubSource& source = hub.add_source();
        hub.start();
        std::vector<double> memory;
        for (std::uint64_t i = 1; i <= payments_of_hours; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 100));
            if (i % 100 == 0) {
                std::erase_if(s.log, [](const Event& event) { return events::is_trace(event); });
                now = s.log.back().hlc + 1;
                source.busy();
                source.push(std::exchange(s.log, {}));
                source.idle();
                ++now;
                hub.refresh();
            }
            if (i % (payments_of_hours / 10) != 0) continue;
            memory.push_back(mb_in_use());
            qInfo("%7llu payments: %.0f MB", static_cast<unsigned long long>(i), memory.back());
        }
        hub.stop();
        QVERIFY2(memory.back() < 1.15 * memory[2], "it grows");
    }
};

INDOUBT_TEST(HubMemoryBenchTest);
#include "hub_memory_bench_test.moc"
