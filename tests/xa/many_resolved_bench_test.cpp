// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=1800
// How the time to list, check and resolve branches at one server grows with their number.
#include <QElapsedTimer>

#include "support/test_main.h"
#include "xa/server_fixture.h"

using namespace indoubt;
using namespace indoubt::databases;

class ManyResolvedBenchTest : public QObject {
    Q_OBJECT
    tests::ServerFixtures m_servers;

    static void fill(const tests::ServerFixture& db, int count) {
        tests::SqlSession application = db.session();
        // This detaches a branch from its connection when it is prepared, as MySQL does by default.
        if (db.engine == Engine::mariadb) application.run({"SET pseudo_slave_mode = ON"});
        for (int at = 0; at < count; ++at)
            application.prepare("'t-" + std::to_string(at) + "'",
                                "INSERT INTO shop.account VALUES (" + std::to_string(count * 10 + at) + ", 1)");
    }

  private slots:
    void cleanup() { m_servers.stop(); }

    void thousands_are_resolved_data() { tests::server_rows(); }
    void thousands_are_resolved() {
        FETCH_SERVER(db, m_servers);
        for (const int count : {1'000, 10'000}) {
            fill(db, count);
            const auto at = db.open();
            QElapsedTimer clock;
            clock.start();
            const Look look = tests::must(at->look());
            const auto listed_ms = clock.restart();
            QCOMPARE(look.branches.size(), static_cast<std::size_t>(count));
            QVERIFY(at->held(look.branches.front()));
            const auto held_ms = clock.restart();
            for (const auto& refusal : at->refuses_each(look.branches)) QVERIFY2(!refusal, refusal ? refusal->c_str() : "");
            const auto checked_ms = clock.restart();
            QVERIFY(at->settle(look.branches.front(), Resolution::commit).end == Settled::End::done);
            const auto single_ms = clock.restart();
            std::vector<Order> orders;
            for (std::size_t next = 1; next < look.branches.size(); ++next) orders.push_back({look.branches[next], Resolution::commit});
            for (const Settled& settled : at->settle_each(orders)) QVERIFY2(settled.end == Settled::End::done, settled.text.c_str());
            qInfo("%d branches: list %lld ms, locks of one %lld ms, check all %lld ms, resolve one %lld ms, resolve the others %lld ms",
                  count, listed_ms, held_ms, checked_ms, single_ms, clock.elapsed());
            QCOMPARE(db.session().value("SELECT count(*) FROM shop.account WHERE id >= " + std::to_string(count * 10)),
                     std::to_string(count));
        }
    }
};

INDOUBT_TEST(ManyResolvedBenchTest);
#include "many_resolved_bench_test.moc"
