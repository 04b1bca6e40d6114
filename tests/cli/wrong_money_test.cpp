// SPDX-License-Identifier: GPL-3.0-or-later
// The output for wrong balances and mixed outcomes differs from the output for correct ones.
#include <grpc/grpc.h>

#include "cli/process.h"
#include "service/fake_service.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// The payment of in_doubt(1, ...) with no forced outcome: T and A commit, B does not.
std::vector<events::Event> mixed_outcome_events() {
    using namespace events;
    std::vector<Event> list;
    for (const char* name : {"T", "A", "B"}) {
        auto record = std::make_shared<Record>();
        Event event;
        event.node = NodeId::of(name);
        event.xid = record->xid = {NodeId::of("T"), 1, 1};
        event.lsn = 2;
        event.kind = EventKind::append;
        record->kind = RecordKind::decision;
        record->coordinator = event.node == event.xid.coordinator;
        record->outcome = event.node == NodeId::of("B") ? Outcome::abort : Outcome::commit;
        event.payload = RecordPtr(std::move(record));
        list.push_back(std::move(event));
    }
    return list;
}

QByteArray printed_by_ctl(const QStringList& arguments) {
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(tests::program("indoubtctl"), arguments);
    process.waitForFinished(60'000);
    return process.readAll();
}

QByteArray conservation(const char* scenario) {
    const QString file = tests::in_source("resources/scenarios") + '/' + scenario + ".scenario.textproto";
    for (const QByteArray& line : printed_by_ctl({"simulate", file}).split('\n'))
        if (line.startsWith("Conservation")) return line.simplified();
    return "not told";
}

}  // namespace

class WrongMoneyTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { grpc_init(); }  // as in PagesTest

    void a_sum_that_proves_nothing_is_not_reported_as_a_plain_yes() {
        const QByteArray damage = conservation("heuristic_damage"), right = conservation("first_payment");
        QVERIFY2(damage.contains(" yes, except ") && damage.endsWith("out of balance by 120.00 EUR"), damage);
        QVERIFY2(right.endsWith(" yes"), right);
    }

    void a_mixed_outcome_is_not_advised_on_as_resolved() {
        tests::FakeService service;
        service.host.add_participants({base::NodeId::of("A"), base::NodeId::of("B")});
        service.host.feed(tests::in_doubt(1, "INV-1"));
        service.host.feed(mixed_outcome_events());
        const QByteArray reported = printed_by_ctl(
            {"--connect", QString::fromStdString(service.address), "--token-file", service.token_file, "tx", "advise", "INV-1"});
        QVERIFY2(reported.count("1.00 EUR too little") == 2, reported);
        QVERIFY2(!reported.contains("Finished:") && !reported.contains("no action is needed"), reported);
    }
};

INDOUBT_TEST(WrongMoneyTest);
#include "wrong_money_test.moc"
