// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster's history arrives in batches. A command that evaluates it waits for all of them, however slowly they arrive.
#include <grpc/grpc.h>

#include "cli/process.h"
#include "service/fake_service.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

constexpr std::int64_t minute_ns = 60'000'000'000;

// The payment of in_doubt(number, ...) ends everywhere.
std::vector<events::Event> ended(std::uint64_t number) {
    using namespace events;
    std::vector<Event> list;
    for (const char* name : {"T", "A", "B"}) {
        auto record = std::make_shared<Record>();
        Event event;
        event.node = NodeId::of(name);
        event.xid = record->xid = {NodeId::of("T"), 1, number};
        event.lsn = number + 1;
        event.kind = EventKind::append;
        record->kind = RecordKind::decision;
        record->coordinator = event.node == event.xid.coordinator;
        record->outcome = Outcome::commit;
        event.payload = RecordPtr(std::move(record));
        list.push_back(std::move(event));
    }
    return list;
}

}  // namespace

class SlowPastTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }  // as in PagesTest

    void a_payment_whose_end_is_delivered_late_is_no_alert() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(1, "INV-1"));
        service.host.begin(ended(1), minute_ns);
        QProcess alerts;
        alerts.start(tests::program("indoubtctl"),
                     {"--connect", QString::fromStdString(service.address), "--token-file", service.token_file, "alerts"});
        // The silence lasts longer than the allowed pause between two batches.
        QVERIFY2(!alerts.waitForFinished(4000), alerts.readAllStandardOutput() + alerts.readAllStandardError());
        service.host.end();
        QVERIFY(alerts.waitForFinished());
        const QByteArray delivered = alerts.readAllStandardOutput() + alerts.readAllStandardError();
        QVERIFY2(alerts.exitCode() == 0 && delivered.contains("No alerts."), delivered);
    }

    // Otherwise it would report payments as unknown only because a busy cluster has not delivered their events yet.
    void traffic_waits_for_late_events_before_it_reports_outcomes() {
        tests::FakeService service;
        service.host.add_participants({base::NodeId::of("A"), base::NodeId::of("B")});
        service.host.begin({});
        service.host.pass(minute_ns);
        QProcess traffic;
        traffic.start(tests::program("indoubtctl"), {"--connect", QString::fromStdString(service.address), "--token-file",
                                                     service.token_file, "traffic", "--rate", "50", "--seconds", "0.1"});
        QByteArray remarks;
        QTRY_VERIFY2_WITH_TIMEOUT((remarks += traffic.readAllStandardError()).contains("Waiting for the payments"), remarks, 60'000);
        service.host.end();
        QVERIFY(traffic.waitForFinished(60'000));
        QVERIFY(traffic.readAllStandardOutput().contains("Current state: "));
    }

    void an_unfinished_payment_raises_an_alert() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(1, "INV-1"));
        service.host.begin({}, minute_ns);
        service.host.end();
        QProcess alerts;
        alerts.start(tests::program("indoubtctl"),
                     {"--connect", QString::fromStdString(service.address), "--token-file", service.token_file, "alerts"});
        QVERIFY(alerts.waitForFinished());
        QCOMPARE(alerts.exitCode(), 1);
    }
};

INDOUBT_TEST(SlowPastTest);
#include "slow_past_test.moc"
