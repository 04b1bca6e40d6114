// SPDX-License-Identifier: GPL-3.0-or-later
// The longest time without a commit is measured between commits, and only while payments were being submitted.
#include "client/report/incident.h"
#include "client/report/recorded_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::int64_t a_second = 1'000'000'000, one_o_clock = 1'763'643'600 * a_second;  // 2025-11-20T13:00:00Z

view::TransactionPtr committed(std::int64_t begun_s, std::int64_t took_s) {
    auto one = std::make_shared<view::Transaction>();
    one->begun_hlc = one_o_clock + begun_s * a_second;
    one->decided_hlc = one->ended_hlc = one->last_hlc = one->begun_hlc + took_s * a_second;
    one->decision = events::Outcome::commit;
    one->state = view::PaymentState::committed;
    return one;
}

QString said(const std::vector<view::TransactionPtr>& payments, bool lasts = false) {
    const report::Span span{one_o_clock, one_o_clock + 600 * a_second};
    tests::RecordedCluster cluster;
    cluster.payments = payments;
    cluster.now_hlc = span.until_hlc;
    if (lasts) cluster.log_alert(one_o_clock, {"stuck", one_o_clock, true, "it fires", {}});
    const auto made = report::of_incident(cluster, span, report::Reader{span.until_hlc});
    for (const Text& sentence : made->summary)
        if (sentence.find("commit") != std::string::npos) return QString::fromStdString(sentence);
    return {};
}

}  // namespace

class PauseTest : public QObject {
    Q_OBJECT
  private slots:
    void a_pause_lasts_from_one_commit_to_the_next() {
        QCOMPARE(said({committed(100, 0), committed(101, 49), committed(152, 0)}),
                 QString("Longest time without a commit decision: 50 s, starting at 13:01:40.000."));
        QCOMPARE(said({committed(100, 0), committed(102, 0)}), QString());
    }

    void idle_time_is_not_a_pause() {
        QCOMPARE(said({}), QString());
        QCOMPARE(said({committed(300, 0)}), QString());
        QCOMPARE(said({committed(300, 0)}, true), QString("Longest time without a commit decision: 5 min, starting at 13:05:00.000."));
    }

    void a_range_without_any_commit_is_reported() {
        auto open = std::make_shared<view::Transaction>();
        open->begun_hlc = one_o_clock + 5 * a_second;
        QCOMPARE(said({open}), QString("No commit decision was made in this time range."));
    }
};

INDOUBT_TEST(PauseTest);
#include "pause_test.moc"
