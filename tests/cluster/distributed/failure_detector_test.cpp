// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/host/failure_detector.h"

#include "support/nodes.h"
#include "support/test_main.h"

using namespace indoubt;

class FailureDetectorTest : public QObject {
    Q_OBJECT
    using enum cluster::FailureDetector::Lease;
    using Answer = std::optional<cluster::PeerProbe::Answer>;

    cluster::FailureDetector m_detector;
    cluster::FailureDetector::Evidence m_evidence;

    static Answer says(const std::string& state) {
        view::NodeFacts node;
        node.node = tests::T;
        node.state = state;
        return cluster::PeerProbe::Answer{.nodes = {node}};
    }
    // One round of the host's watch, which runs every second.
    bool reports(const Answer& answer, cluster::FailureDetector::Lease lease) {
        m_evidence.now_ns += 1'000'000'000;
        m_evidence.answer = answer;
        m_evidence.lease = lease;
        return m_detector.observe({tests::T}, m_evidence) == std::vector{tests::T};
    }

  private slots:
    void init() {
        m_detector = {};
        m_evidence = {};
    }

    void a_silent_host_has_failed_unless_it_may_have_a_lease() {
        QVERIFY(!reports({}, held));
        QVERIFY(!reports({}, unknown));
        QVERIFY(reports({}, missing));
        QVERIFY(reports({}, unused));
    }

    void a_host_that_answers_has_three_seconds_to_take_its_lease() {
        for (const auto before : {held, unknown}) {
            QVERIFY(!reports(says("up"), before));
            for (int i = 0; i < 3; ++i) QVERIFY(!reports(says("up"), missing));
            QVERIFY(reports(says("up"), missing));
        }
        QVERIFY(reports({}, missing));
        QVERIFY(!reports(says("up"), missing));  // It has restarted.
    }

    void a_new_incarnation_delays_any_report_by_two_seconds() {
        for (const Answer& answer : {says("down"), Answer{}}) {
            QVERIFY(reports(answer, missing));
            ++m_evidence.links[tests::T];
            QVERIFY(!reports(answer, missing));
            QVERIFY(!reports(answer, missing));
            QVERIFY(reports(answer, missing));
        }
    }

    void the_grace_period_begins_at_the_start_and_not_at_the_failure() {
        m_evidence.links[tests::T] = 1;
        for (int i = 0; i < 2; ++i) QVERIFY(!reports(says("up"), held));
        QVERIFY(reports(says("down"), held));
    }
};

INDOUBT_TEST(FailureDetectorTest);
#include "failure_detector_test.moc"
