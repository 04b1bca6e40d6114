// SPDX-License-Identifier: GPL-3.0-or-later
// Two reports of one incident with different time ranges list the same causes, with the same start and end times.
#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "events/notes.h"
#include "support/test_main.h"
#include "support/transfer.h"

using namespace indoubt;

namespace {

constexpr std::int64_t of_second = 1'000'000'000, twelve = 1'763'640'000 * of_second;  // 2025-11-20T12:00:00Z
constexpr std::int64_t now_s = 3600;

// An hour of faults: C is suspended, the link from T to A is cut, B is slow and later misses decisions, and an alert fires.
class BadHour : public tests::RecordedCluster {
  public:
    BadHour() {
        mark(100, events::EventKind::suspend, "C");
        mark(300, events::EventKind::resume, "C");
        mark(320, events::EventKind::fault_on, "T", 7, "cut T to A");
        mark(340, events::EventKind::fault_off, "T", 7, "cut T to A");
        for (int after = 0; after < 1200; after += 2) {
            const bool waits = after >= 100 && after < 300, slow = after >= 500 && after < 600, lost = after >= 800 && after < 950;
            pay(after, waits ? 300 - after : slow ? 5 : 0, lost ? 950 - after : 0);
        }
        for (const bool firing : {true, false})
            log_alert(twelve + (firing ? 880 : 1000) * of_second,
                      {"many refusals", twelve + 880 * of_second, firing, "63 % were refused", {}});
    }

  private:
    void mark(int after, events::EventKind kind, const char* node, std::uint64_t fault = 0, const char* rule = "") {
        events::Event event;
        event.node = base::NodeId::of(node);
        event.incarnation = 1;
        event.hlc = event.at_ns = twelve + after * of_second;
        event.kind = kind;
        if (fault != 0) {
            auto note = std::make_shared<events::Note>();
            note->count = fault;
            note->text = rule;
            event.payload = std::shared_ptr<const events::Note>(std::move(note));
        }
        marks.push_back(std::move(event));
    }

    // `vote_s`, `delivered_s`: the delays of B's vote and of the decision's delivery to B.
    void pay(int after, int vote_s, int delivered_s) {
        auto one = std::make_shared<view::Transaction>();
        one->xid = {base::NodeId::of("T"), 1, payments.size() + 1};
        one->payment = tests::transfer("INV-" + std::to_string(after), "A", "A-1", "B", "B-1", 100);
        one->begun_hlc = twelve + after * of_second;
        one->decided_hlc = one->begun_hlc + vote_s * of_second + 5'000'000;
        one->decided_at = one->xid.coordinator;
        for (const char* name : {"A", "B", "C"}) {
            view::Branch branch;
            branch.node = base::NodeId::of(name);
            const bool late = branch.node == base::NodeId::of("B");
            branch.prepared_hlc = one->begun_hlc + (late ? vote_s * of_second : 0) + 1'000'000;
            branch.decided_hlc = one->decided_hlc + (late ? delivered_s * of_second : 0) + 1'000'000;
            branch.phase = view::BranchPhase::committed;
            one->branches.push_back(branch);
        }
        one->ended_hlc = one->last_hlc = one->branches[1].decided_hlc;
        one->decision = events::Outcome::commit;
        one->state = view::PaymentState::committed;
        payments.push_back(std::move(one));
    }
};

struct Fact {
    QString since, until, what;
    bool operator==(const Fact&) const = default;
};

report::Report hour_of(int from_s, int until_s) {
    BadHour cluster;
    const auto made = report::of_incident(cluster, {twelve + from_s * of_second, twelve + until_s * of_second},
                                          report::Reader{twelve + now_s * of_second});
    return made ? *made : report::Report{"failed: " + made.error().message, {}, {}, {}, {}};
}

const report::Table& causes_in(const report::Report& report) {
    static const report::Table none;
    for (const auto& table : report.tables)
        if (table.title == "Causes") return table;
    return none;
}

QList<Fact> facts_of(const report::Report& report) {
    QList<Fact> facts;
    for (const auto& table : report.tables)
        if (table.title == "Causes" || table.title == "Alerts")
            for (const auto& row : table.rows)
                facts << Fact{QString::fromStdString(row[0]), QString::fromStdString(row[1]), QString::fromStdString(row[2])};
    return facts;
}

QString clock_at(int after) { return QTime(12, 0).addSecs(after).toString(QStringLiteral("HH:mm:ss.zzz")); }

}  // namespace

class SameFactsTest : public QObject {
    Q_OBJECT
  private slots:
    void the_whole_hour_lists_every_cause() {
        const auto facts = facts_of(hour_of(0, now_s));
        QStringList reported;
        for (const Fact& fact : facts) reported << fact.since.left(8) + u' ' + fact.until.left(8) + u' ' + fact.what;
        QCOMPARE(reported, (QStringList{QStringLiteral("12:01:40 12:05:00 Kestrel Pay is suspended"),
                                        QStringLiteral("12:05:20 12:05:40 the link from T to A is cut: A receives no messages from T"),
                                        QStringLiteral("12:08:20 12:10:03 Banque du Lac is responding slowly"),
                                        QStringLiteral("12:13:20 12:15:50 a decision has not reached Banque du Lac"),
                                        QStringLiteral("12:14:40 12:16:40 many refusals: 63 % were refused")}));
    }

    void causes_do_not_depend_on_the_time_range_data() {
        QTest::addColumn<int>("from");
        QTest::addColumn<int>("until");
        QTest::newRow("inside of the first one") << 150 << 200;
        QTest::newRow("its later half") << 200 << 310;
        QTest::newRow("up to its first half") << 0 << 180;
        QTest::newRow("just behind it") << 299 << 330;
        QTest::newRow("while B is slow") << 530 << 560;
        QTest::newRow("until B is slow") << 0 << 520;
        QTest::newRow("since B is slow") << 590 << 1200;
        QTest::newRow("between two that B is late for") << 551 << 552;
        QTest::newRow("while decisions are lost") << 850 << 870;
        QTest::newRow("while the rule rings") << 900 << 905;
        QTest::newRow("until it rings") << 700 << 890;
        QTest::newRow("since it rings") << 990 << 1100;
        QTest::newRow("most of it") << 50 << 2000;
    }
    void causes_do_not_depend_on_the_time_range() {
        QFETCH(int, from);
        QFETCH(int, until);
        QList<Fact> expected;
        for (const Fact& fact : facts_of(hour_of(0, now_s)))
            if (fact.since <= clock_at(until) && fact.until >= clock_at(from)) expected << fact;
        const auto report = hour_of(from, until);
        const auto facts = facts_of(report);
        QStringList reported;
        for (const Fact& fact : facts) reported << fact.since + u' ' + fact.until + u' ' + fact.what;
        QVERIFY2(facts == expected, qPrintable(reported.join(u'\n')));
    }

    void only_payments_in_the_range_are_counted_and_the_report_says_so() {
        const auto whole = hour_of(0, now_s), part = hour_of(200, 250);
        QCOMPARE(causes_in(whole).rows.at(0)[3], std::string("100"));
        QCOMPARE(causes_in(part).rows.at(0)[3], std::string("75"));
        QVERIFY(causes_in(whole).remarks.empty());
        QCOMPARE(causes_in(part).remarks,
                 std::vector<Text>{"Some causes extend beyond this time range; only payments within it are counted."});
    }

    void the_longest_time_without_a_commit_is_reported_once() {
        const auto report = hour_of(50, 400);
        const QString text = QString::fromStdString(report::plain_text(report));
        QCOMPARE(text.count(QStringLiteral("ithout a commit decision")), 1);
        // From the last commit before C was suspended to the first one afterwards.
        QVERIFY2(text.contains(QStringLiteral("Longest time without a commit decision: 3 min 22 s, starting at 12:01:38.005.")),
                 qPrintable(text));
    }
};

INDOUBT_TEST(SameFactsTest);
#include "same_facts_test.moc"
