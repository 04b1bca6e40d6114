// SPDX-License-Identifier: GPL-3.0-or-later
// A live cluster reports any past time as it did at that time: before and after a restart, and without the file that speeds up the query.
#include <filesystem>

#include "storage/history/history_file.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

struct Then {
    std::int64_t hlc = 0;
    std::map<std::string, std::int64_t> balances;
};

std::map<std::string, std::int64_t> balances_of(const view::View& view) {
    std::map<std::string, std::int64_t> balances;
    for (const auto& row : view.accounts()) balances[row.node.name() + " " + row.account] = row.posted_minor;
    return balances;
}

}  // namespace

class EarlierTimesTest : public QObject {
    Q_OBJECT
  private slots:
    void every_earlier_time_is_reported_as_it_was() {
        tests::LiveCluster live;
        QVERIFY(live.start().ok());
        std::vector<Then> seen;
        const auto look = [&] {
            QTest::qWait(5);
            Then then;
            const auto list = live.client().accounts("", 1000);
            for (const auto& row : list->accounts) then.balances[row.node.name() + " " + row.account] = row.posted_minor;
            then.hlc = std::chrono::duration_cast<std::chrono::nanoseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
            seen.push_back(then);
            QTest::qWait(5);
        };
        const auto wrong = [&]() -> QString {
            for (std::size_t i = 0; i < seen.size(); ++i) {
                const auto moment = live.client().moment(seen[i].hlc, 6 + i);
                if (!moment) return QString::fromStdString(moment.error().message);
                if (!moment->missing.empty()) return QString::fromStdString(moment->missing);
                view::View view;
                for (const auto& event : moment->state) view.fold(event);
                for (const auto& event : moment->events)
                    if (event.hlc <= seen[i].hlc) view.fold(event);
                if (balances_of(view) != seen[i].balances) return QString("other balances at time %1 of %2").arg(i + 1).arg(seen.size());
            }
            return {};
        };
        for (int i = 0; i < 12; ++i) {
            if (i == 6) {
                QVERIFY(live.client().node(base::NodeId::of("B"), client::NodeAction::crash, "ana").ok());
                QVERIFY(live.client().node(base::NodeId::of("B"), client::NodeAction::start, "ana").ok());
            }
            const auto paid =
                live.client().submit(tests::story_payment("INV-" + std::to_string(i), 1000 + i, 10), std::nullopt, client::Wait::applied);
            QVERIFY(paid.ok());
            look();
        }
        QCOMPARE(wrong(), QString());
        const std::string file = live.path() + "/" + storage::history_file;
        for (const bool gone : {false, true}) {
            live.stop();
            QVERIFY(std::filesystem::exists(file));
            if (gone) std::filesystem::remove(file);
            auto options = live.options();
            options.retold_events_max = 0;
            QVERIFY(live.start(options).ok());
            QCOMPARE(wrong(), QString());
            const auto span = live.client().history_span();
            QVERIFY(span.ok() && span->first_hlc > 0 && span->first_hlc < seen.front().hlc && span->last_hlc > seen.back().hlc);
        }
        // Everything is counted once the logs have been followed, and the earlier crash is known although it is not in the logs.
        std::uint64_t records = 0;
        QTRY_VERIFY_WITH_TIMEOUT(live.client().history_span()->indexed_hlc > seen.back().hlc, 30'000);
        const auto span = live.client().history_span();
        for (const auto& [minute, count] : span->activity) records += count;
        QVERIFY(records > 12 * 8);
        const auto restarts = [&] {
            const auto marks = live.client().history_span()->marks;
            return std::count_if(marks.begin(), marks.end(), [](const auto& mark) { return mark.kind == events::EventKind::restart; });
        };
        QTRY_VERIFY_WITH_TIMEOUT(restarts() >= 4 + 1 + 4 + 4, 30'000);
    }
};

INDOUBT_TEST(EarlierTimesTest);
#include "earlier_times_test.moc"
