// SPDX-License-Identifier: GPL-3.0-or-later
// Late events do not make a payment stuck: the service reports its event watermark and measures ages against it.
#include <grpc/grpc.h>
#include <grpcpp/create_channel.h>
#include <grpcpp/security/credentials.h>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "service/fake_service.h"
#include "support/test_main.h"
#include "view/fold/watermark_clock.h"
#include "wire/codec.h"

using namespace indoubt;

class LateTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t second = 1'000'000'000;

  private slots:
    void initTestCase() { grpc_init(); }  // as in PagesTest

    void payments_do_not_age_while_a_node_is_in_a_step() {
        tests::FakeService service;
        service.host.feed(tests::in_doubt(1, "INV-1"));
        const auto before = service.client->clock();
        QVERIFY(before.ok());
        QCOMPARE(before->watermark_hlc, before->now_hlc);
        QVERIFY(before->newest_hlc != 0 && before->newest_hlc < before->watermark_hlc);
        service.host.begin({});  // the step in progress might end the payment
        service.host.pass(5 * second);
        const auto late = service.client->clock();
        QVERIFY(late.ok());
        QCOMPARE(late->now_hlc, before->now_hlc + 5 * second);
        QVERIFY(late->watermark_hlc < before->now_hlc + second);
        QCOMPARE(service.client->list("is:stuck", 10)->matched.value(), std::uint64_t{0});
        service.host.end();
        QCOMPARE(service.client->list("is:stuck", 10)->matched.value(), std::uint64_t{1});  // it is still open
        QTRY_COMPARE(service.client->clock()->watermark_hlc, service.client->clock()->now_hlc);
    }

    // A subscriber that returns too late is told that it missed events, and from when its events are complete.
    void a_gap_in_the_events_is_reported() {
        tests::FakeService service({.events = 40});
        for (std::uint64_t i = 1; i <= 60; ++i) service.host.feed(tests::in_doubt(i, "INV-" + std::to_string(i)));
        QTRY_VERIFY(service.host.hub().read(0).lost > 0);
        const auto kept = service.host.hub().delivered_from();
        auto stub = v1::OperatorService::NewStub(grpc::CreateChannel(service.address, grpc::InsecureChannelCredentials()));
        grpc::ClientContext context;
        context.AddMetadata("authorization", "Bearer " + std::string(64, 'a'));
        v1::WatchRequest request;
        request.set_resume_epoch(service.host.hub().epoch());
        request.set_resume_index(1);
        request.set_packed(true);
        const auto reader = stub->Watch(&context, request);
        v1::WatchReply reply;
        QVERIFY(reader->Read(&reply));
        const auto delivered = wire::decode_events(reply.batch().packed());
        QVERIFY(delivered.ok() && !delivered->empty());
        const events::Event& gap = delivered->front();
        QVERIFY(gap.kind == events::EventKind::gap && gap.topic() == events::NoteTopic::state_resent);
        QVERIFY(gap.note()->text.ends_with("the state is told anew"));               // released clients rely on this
        QVERIFY(gap.hlc >= kept && gap.hlc <= service.host.hub().delivered_from());  // old events are still being folded away
        context.TryCancel();
    }
};

INDOUBT_TEST(LateTest);
#include "late_test.moc"
