// SPDX-License-Identifier: GPL-3.0-or-later
// When a user is removed or gets a new token, their streaming calls end immediately and give the reason.
#include <grpcpp/create_channel.h>
#include <grpcpp/generic/generic_stub.h>

#include <future>

#include "indoubt/v1/operator_service.grpc.pb.h"
#include "net/security/token.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using Change = view::UserChange::Change;

namespace {

struct ActionContext {
    bool start() { return live.start().ok() && (token = change(Change::add)).has_value(); }
    std::optional<std::string> change(Change what) {
        const auto made = live.client().change_users({what, {"Ana Ruiz", true, false, false}, {}, "Mara", "", ""});
        return made ? std::optional(*made) : std::nullopt;
    }
    bool write_token(const std::string& text) const {
        std::filesystem::remove(file());
        return security::write_token_file(file(), text).ok();
    }
    std::string file() const { return live.path() + "-ana.token"; }
    std::shared_ptr<grpc::Channel> channel() const {
        return grpc::CreateChannel(live.cluster().address(), grpc::InsecureChannelCredentials());
    }
    void sign(grpc::ClientContext& context) const {
        context.set_deadline(std::chrono::system_clock::now() + std::chrono::seconds(60));
        context.AddMetadata("authorization", "Bearer " + *token);
    }

    mutable tests::LiveCluster live;
    std::optional<std::string> token;
};

const std::string removed = "user Ana Ruiz was removed from this cluster, and the token is revoked";

}  // namespace

class RemovedPersonTest : public QObject {
    Q_OBJECT
  private slots:
    void the_event_stream_ends_with_a_reason_when_its_token_is_revoked_data() {
        QTest::addColumn<int>("change");
        QTest::addColumn<QString>("why");
        QTest::newRow("removed") << static_cast<int>(Change::remove) << QString::fromStdString(removed);
        QTest::newRow("new token") << static_cast<int>(Change::token)
                                   << "the token of Ana Ruiz was rotated and the old one is no longer valid; use the new token file";
    }
    void the_event_stream_ends_with_a_reason_when_its_token_is_revoked() {
        QFETCH(int, change);
        QFETCH(QString, why);
        ActionContext office;
        QVERIFY(office.start() && office.write_token(*office.token));
        tests::FoldingSink ana, mara;
        const auto client = client::connect({{office.live.cluster().address(), office.file()}}).value();
        const auto hers = client->watch(ana, 0), owners = office.live.client().watch(mara, 0);
        QTRY_VERIFY(!ana.seen().empty() && !mara.seen().empty());
        const auto fresh = office.change(static_cast<Change>(change));
        QVERIFY(fresh);
        QTRY_COMPARE(QString::fromStdString(ana.trouble()), why);
        const std::size_t heard = ana.seen().size();
        const auto paid = office.live.client().submit(tests::story_payment("LATER"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QTRY_VERIFY(mara.view().find(paid->xid) != nullptr);  // other users are unaffected
        QCOMPARE(ana.seen().size(), heard);
        QCOMPARE(QString::fromStdString(ana.trouble()), why);
        if (fresh->empty()) return;
        QVERIFY(office.write_token(*fresh));  // the new token works
        QTRY_VERIFY_WITH_TIMEOUT(ana.view().find(paid->xid) != nullptr, 15'000);
        QTRY_VERIFY(ana.trouble().empty());
    }
    void payments_on_a_stream_and_calls_of_the_library_end_too() {
        ActionContext office;
        QVERIFY(office.start());
        const auto channel = office.channel();
        grpc::ClientContext paying, asking;
        office.sign(paying);
        office.sign(asking);
        const auto pay = v1::OperatorService::NewStub(channel)->Pay(&paying);
        v1::PayRequest nothing;
        QVERIFY(pay->Write(nothing));
        grpc::GenericStub library(channel);
        grpc::CompletionQueue queue;
        const auto next = [&queue] {
            void* tag = nullptr;
            bool ok = false;
            return queue.Next(&tag, &ok) && ok;
        };
        const auto reflection = library.PrepareCall(&asking, "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", &queue);
        reflection->StartCall(nullptr);
        QVERIFY(next());
        grpc::Slice question("\x3a\x01*");  // list_services: "*"
        reflection->Write(grpc::ByteBuffer(&question, 1), nullptr);
        QVERIFY(next());
        grpc::ByteBuffer answer;
        reflection->Read(&answer, nullptr);
        QVERIFY(next());

        QVERIFY(office.change(Change::remove));
        v1::PayReply reply;
        QVERIFY(!pay->Read(&reply));
        const grpc::Status paid = pay->Finish();
        QCOMPARE(paid.error_code(), grpc::StatusCode::UNAUTHENTICATED);
        QCOMPARE(paid.error_message(), removed);
        grpc::Status asked;
        reflection->Finish(&asked, nullptr);
        QVERIFY(next());
        QCOMPARE(asked.error_code(), grpc::StatusCode::UNAUTHENTICATED);
        QCOMPARE(asked.error_message(), removed);
    }
    void a_user_who_removes_themselves_gets_a_reply() {
        ActionContext office;
        QVERIFY(office.start() && office.write_token(*office.token));
        QVERIFY(office.live.client().change_users({Change::set, {"Ana Ruiz", true, false, true}, {}, "Mara", "", ""}).ok());
        const auto ana = client::connect({{office.live.cluster().address(), office.file()}}).value();
        QVERIFY(ana->change_users({Change::remove, {"Ana Ruiz"}, {}, "", "", ""}).ok());
        QCOMPARE(ana->info().error().code, base::ErrorCode::unauthenticated);
    }
    // Each change is first written to a node's log, so that no permission is granted without an audit entry.
    void while_no_node_is_up_nothing_is_changed_and_it_says_what_to_do() {
        ActionContext office;
        QVERIFY(office.start());
        for (const char* node : {"T", "A", "B", "C"})
            QVERIFY(office.live.client().node(base::NodeId::of(node), client::NodeAction::crash, "Mara").ok());
        const auto refused = office.live.client().change_users({Change::remove, {"Ana Ruiz"}, {}, "Mara", "", "no-node"});
        QCOMPARE(refused.error().code, base::ErrorCode::unavailable);
        QCOMPARE(refused.error().message, std::string("no node is up to log this action; start one first"));
        QCOMPARE(office.live.client().people()->people.size(), std::size_t{1});
        QVERIFY(office.live.client().node(base::NodeId::of("B"), client::NodeAction::restart, "Mara").ok());
        const auto again = [&] {
            return office.live.client().change_users({Change::remove, {"Ana Ruiz"}, {}, "Mara", "", "no-node"}).ok();  // the same key
        };
        QTRY_VERIFY(again());
        QVERIFY(office.live.client().people()->people.empty());
    }
};

INDOUBT_TEST(RemovedPersonTest);
#include "removed_person_test.moc"
