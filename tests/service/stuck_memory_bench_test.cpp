// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=900 serial
// The memory of a daemon's hub while thousands of payments are stuck. It is printed every five minutes of simulated time.
#include <unistd.h>

#include <fstream>

#include "service/fake_host.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

constexpr std::uint64_t stuck_payments = 5000;
constexpr std::int64_t try_every_s = 8, report_every_s = 300, reported = 4;
constexpr std::size_t events_kept = 200'000;  // the real hub keeps more, and takes longer to fill

double resident_mb() {
    std::ifstream file("/proc/self/statm");
    std::size_t size = 0, resident = 0;
    file >> size >> resident;
    return static_cast<double>(resident) * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e6;
}

}  // namespace

class StuckMemoryBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void memory_does_not_grow_with_thousands_of_undelivered_decisions() {
        FakeHost host({.events = events_kept});
        Script s;
        const auto take = [&] {
            host.pass(s.log.back().hlc - host.now_ns());
            host.tell(std::exchange(s.log, {}));
        };
        for (std::uint64_t i = 1; i <= stuck_payments; ++i) {
            const auto pay = s.payment("INV-" + std::to_string(i), 100);
            s.all_yes(s.xid(i), pay);
            s.decide_commit(s.xid(i));
            if (i % 500 == 0) take();
        }
        std::vector<double> memory;
        for (std::int64_t second = 0; second < reported * report_every_s; second += try_every_s) {
            s.wait_ns(try_every_s * 1'000'000'000);
            for (std::uint64_t i = 1; i <= stuck_payments; ++i) {
                s.drop(s.xid(i), s.T, MessageKind::commit, s.B, s.send_decision(s.xid(i), s.B, MessageKind::commit, true));
                s.ask(s.xid(i), s.B);
                if (i % 500 == 0) take();
            }
            if ((second + try_every_s) / report_every_s == second / report_every_s) continue;
            memory.push_back(resident_mb());
            qInfo("%3lld min: %.0f MB", static_cast<long long>((second + try_every_s) / 60), memory.back());
        }
        QVERIFY(memory.size() >= 3);
        QVERIFY2(memory.back() < memory[1] * 1.1, "it grows with every try");
    }
};

INDOUBT_TEST(StuckMemoryBenchTest);
#include "stuck_memory_bench_test.moc"
