// SPDX-License-Identifier: GPL-3.0-or-later
// Selecting XA transactions by a filter or a name, and their metrics.
#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "support/filter_laws.h"
#include "support/test_main.h"
#include "xa/drill/manager_logs.h"
#include "xa/recovery/filter.h"
#include "xa/recovery/metrics.h"

using namespace indoubt;

class TransactionFilterTest : public QObject {
    Q_OBJECT
    using Sure = databases::Judgement::Sure;
    static constexpr std::int64_t now_ms = 1'800'000'000'000, minute_ms = 60'000;
    recovery::Snapshot m_snapshot;

    recovery::Transaction& add(const std::string& id, const std::string& gid, const std::vector<std::string>& servers, int minutes) {
        recovery::Transaction& transaction = m_snapshot.transactions.emplace_back();
        transaction.id = id;
        transaction.maker = databases::maker_of_gid(gid);
        transaction.since_ms = now_ms - minutes * minute_ms;
        for (const std::string& server : servers) {
            recovery::Branch& branch = transaction.branches.emplace_back();
            branch.server = server;
            branch.listed = {gid, transaction.maker, "db-" + id.substr(0, 1), "user-" + id.substr(0, 1)};
        }
        return transaction;
    }
    static QString initials(const std::vector<const recovery::Transaction*>& found) {
        QString text;
        for (const auto* transaction : found) text += QLatin1Char(transaction->id.front());
        return text;
    }

  private slots:
    void initTestCase() {
        m_snapshot.at_ms = now_ms;
        const std::string narayana = databases::gid_of(drill::narayana_branch({"payroll", 0xa4ab, 0x6b270bfe}, 2, 6));
        add("a000000000", narayana, {"pg-production-1", "pg-production-10"}, 90).advice = {
            Sure::certain, databases::Resolution::commit, {}};
        add("b000000000", "pgfdw_7_1_2_east", {"pg-production-10"}, 10).advice = {Sure::likely, databases::Resolution::rollback, {}};
        add("c000000000", "pg_gid_24597_1114", {"pg-production-1"}, 1).advice = {Sure::leave_alone, {}, {}};
        recovery::Transaction& mixed = add("d000000000", "order-77", {"pg-production-1"}, 600);
        mixed.decision = recovery::Decision{databases::Resolution::commit, recovery::Decision::Source::person, {"ana"}};
        mixed.branches.front().state = recovery::BranchState::rolled_back;
    }

    void the_filter_obeys_the_laws_of_and_or_and_not() {
        const auto select = [&](const std::string& filter) -> base::Result<tests::FilterLaws::Selection> {
            const auto found = recovery::matching(m_snapshot.transactions, filter, now_ms);
            if (!found) return found.error();
            tests::FilterLaws::Selection rows;
            for (const auto& transaction : m_snapshot.transactions) rows.push_back(std::ranges::count(*found, &transaction) > 0);
            return rows;
        };
        tests::FilterLaws laws({"server:pg-production-1", "advice:commit,likely", "advice:leave-alone", "age>30m", "database:db-b"},
                               select);
        QCOMPARE(laws.violation(), std::string());
    }

    void a_filter_selects_data() {
        QTest::addColumn<QString>("filter");
        QTest::addColumn<QString>("selected");
        const auto row = [](const char* filter, const char* selected) { QTest::newRow(filter) << filter << selected; };
        row("*", "abcd");
        row("server:pg-production-1", "acd");
        row("server:pg-production-1*", "abcd");
        row("node : pg-production-10", "ab");
        row("manager:postgres-fdw-plus", "b");
        row("manager:subscription,payroll", "ac");
        row("manager:unknown", "d");
        row("advice:certain", "a");
        row("advice:rollback,leave-alone", "bc");
        row("advice!=unknown", "abc");
        row("age>5m age<2h", "ab");
        row("since:15m", "bc");
        row("database = db-a or owner:user-c", "ac");
        row("-database:db-a not (is:damaged)", "bc");
        row("state:in-doubt", "abc");
        row("id:b0", "b");
        row("ref:order-*", "d");
        row("ref:\"0:ffff7f000001:a4ab:6b270bfe:2\"", "a");
        row("wildfly", "a");
        row("\"owner:\"", "");
        row("amount>5", "");
    }
    void a_filter_selects() {
        QFETCH(QString, filter);
        QFETCH(QString, selected);
        const auto found = recovery::matching(m_snapshot.transactions, filter.toStdString(), now_ms);
        QVERIFY2(found, found ? "" : found.error().message.c_str());
        QCOMPARE(initials(*found), selected);
    }

    void an_error_names_the_place_and_the_fields_of_xa() {
        const auto error = [this](const char* filter) {
            const auto found = recovery::matching(m_snapshot.transactions, filter, now_ms);
            return found ? QString() : QString::fromStdString(found.error().message);
        };
        const QString unknown = error("database:shop colour:red");
        QVERIFY2(unknown.contains("character 15") && unknown.contains("owner") && !unknown.contains("amount"), qPrintable(unknown));
        QVERIFY(error("advice:comit").contains("expected one of certain"));
    }

    void a_name_finds_its_transaction() {
        const auto named = [this](const char* typed) { return initials(recovery::named(m_snapshot.transactions, typed)); };
        QCOMPARE(named("b0"), "b");
        QCOMPARE(named("pgfdw_7_1_2_east"), "b");
        QCOMPARE(named("0:ffff7f000001:a4ab:6b270bfe:2"), "a");
        QCOMPARE(named("0:ffff7f000001:a4ab:6b270bfe:3"), "");
        QCOMPARE(named(""), "");
    }

    void the_metrics_count_by_server_and_leave_out_what_is_unknown() {
        recovery::Snapshot snapshot = m_snapshot;
        snapshot.servers = {{.attached = {"pg-production-1", "", "test"}, .checked = true}, {.attached = {"a\"b\\c\nd", "", "test"}}};
        QStringList samples = QString::fromStdString(recovery::prometheus_text(snapshot)).split('\n', Qt::SkipEmptyParts);
        samples.removeIf([](const QString& line) { return line.startsWith('#'); });
        const QStringList expected{"indoubt_xa_server_up{server=\"pg-production-1\",environment=\"test\"} 1",
                                   "indoubt_xa_server_up{server=\"a\\\"b\\\\c\\nd\",environment=\"test\"} 0",
                                   "indoubt_xa_prepared_branches{server=\"pg-production-1\",environment=\"test\"} 2",
                                   "indoubt_xa_oldest_prepared_age_seconds{server=\"pg-production-1\",environment=\"test\"} 5400",
                                   "indoubt_xa_open_transactions 3",
                                   "indoubt_xa_mixed_outcomes 1"};
        QCOMPARE(samples, expected);
    }
};

INDOUBT_TEST(TransactionFilterTest);
#include "transaction_filter_test.moc"
