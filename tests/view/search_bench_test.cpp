// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=300 serial
// The cost of one keystroke in a search field when the view is full and every payment is scanned. The time is printed, and limited to ten
// times what an idle machine needs.
#include <chrono>
#include <cstdio>

#include "support/test_main.h"
#include "view/filter/filter.h"
#include "view/filter/search.h"
#include "view/script.h"

using namespace indoubt;

class SearchBenchTest : public QObject {
    Q_OBJECT
  private slots:
    void a_search_without_matches_scans_a_full_view() {
        constexpr std::uint64_t payments = 200'000;
        tests::Script s;
        view::View view;
        for (std::uint64_t i = 1; i <= payments; ++i) {
            s.commit(s.xid(i), s.payment("INV-" + std::to_string(i), 100 + static_cast<std::int64_t>(i % 1000)));
            for (const auto& event : s.log) view.fold(event);
            s.log.clear();
        }
        QCOMPARE(view.size(), std::size_t{payments});
        for (const char* typed : {"a", "nobody", "Müller", "999999", "4711 99", "120.07 EUR", "nobody 4711", "7f3a"}) {
            auto start = std::chrono::steady_clock::now();
            const auto found = view.search(typed, payments).size();
            const double searched = ms(start);
            const auto filter = *view::Filter::parse(view::SearchQuery::as_filter(typed));
            start = std::chrono::steady_clock::now();
            std::size_t matched = 0;
            for (std::size_t i = 0; i < view.size(); ++i)
                matched += filter.matches(view.at(i), {&view, view.last_hlc(), nullptr, "", nullptr});
            std::printf("\"%s\" among %zu payments: search %.0f ms (%zu found), filter %.0f ms (%zu match)\n", typed, view.size(), searched,
                        found, ms(start), matched);
            QVERIFY(searched < 5000);
        }
    }

  private:
    static double ms(std::chrono::steady_clock::time_point start) {
        return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count();
    }
};

INDOUBT_TEST(SearchBenchTest);
#include "search_bench_test.moc"
