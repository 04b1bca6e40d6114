// SPDX-License-Identifier: GPL-3.0-or-later
#include <grpcpp/generic/generic_stub.h>

#include <future>
#include <set>

#include "service/grpc/methods.h"
#include "service/standby/gateway_pair.h"
#include "support/test_main.h"
#include "wire/codec.h"

using namespace indoubt;

namespace {

using operators::Progress;
using tests::FakeGateway;
using tests::GatewayPair;
using Stub = FakeGateway::Stub;
constexpr int standby_wait_ms = 60'000;

std::pair<grpc::Status, std::string> call_raw(const FakeGateway& gateway, const std::string& path, const std::string& bytes,
                                              const std::string& token) {
    tests::TokenContext context(token);
    grpc::Slice slice(bytes);
    grpc::ByteBuffer request(&slice, 1), reply;
    grpc::CompletionQueue queue;
    const auto call = grpc::GenericStub(gateway.channel()).PrepareUnaryCall(&context, path, request, &queue);
    call->StartCall();
    grpc::Status status;
    call->Finish(&reply, &status, nullptr);
    void* tag = nullptr;
    bool ok = false;
    queue.Next(&tag, &ok);
    return {status, reply.DumpToSingleSlice(&slice).ok() ? std::string(slice.begin(), slice.end()) : std::string()};
}

bool mentions(const grpc::Status& status, const char* words) { return status.error_message().find(words) != std::string::npos; }

v1::SubmitRequest submission(const std::string& key, const std::string& file = {}) {
    const auto payment = tests::transfer(key, "A", "A-1", "B", "B-1", 100);
    payment->refs.file = file;
    v1::SubmitRequest request;
    request.mutable_payment()->ParseFromString(wire::encode_payment(*payment));
    request.set_wait(v1::WAIT_DECIDED);
    return request;
}

void commit_at_once(const operators::ProgressCallback& report) {
    Progress progress;
    progress.xid = {base::NodeId::of("T"), 1, 1};
    report(progress);
    progress.stage = Progress::Stage::decided;
    progress.outcome = events::Outcome::commit;
    report(progress);
}

v1::ChangePeopleRequest user_change(v1::PeopleChange change, const std::string& name, bool administer = false) {
    v1::ChangePeopleRequest request;
    request.set_change(change);
    request.set_actor("Mara");
    request.mutable_person()->set_name(name);
    request.mutable_person()->set_act(true);
    request.mutable_person()->set_administer(administer);
    return request;
}

std::string add_user(const FakeGateway& gateway, const std::string& name, bool administer = false) {
    return gateway.call(&Stub::ChangePeople, user_change(v1::PEOPLE_CHANGE_ADD, name, administer)).second.token();
}

v1::SetRuleRequest slow_rule() {
    v1::SetRuleRequest request;
    request.set_actor("Mara");
    request.mutable_rule()->set_name("Slow");
    request.mutable_rule()->set_when("took>2s");
    return request;
}

v1::LoadTypesRequest wages_type() {
    v1::LoadTypesRequest request;
    request.set_actor("Mara");
    request.set_reason("a new product");
    request.set_text("wages debit payer amount; credit payee amount\n");
    return request;
}

}  // namespace

class StandbyTest : public QObject {
    Q_OBJECT
  private slots:
    // A new method must be added to one of these lists. A local one must not use the admission, the settlement or the alert evaluator.
    void every_method_is_local_or_forwarded() {
        const auto local = QString(
                               "GetInfo Watch GetClock ListParked ListTransactions ExportTransactions ResolveReference GetTransaction "
                               "GetPayment ListEvents GetStatement ReadBooks ListDifferences "
                               "GetTimeline ReadRecords CutLogs ReadMoment GetHistorySpan GetSummary ListCauses ListOrders ListFaults "
                               "TryRiskRules TryRule ListAccounts GetAccountHistory KeepTrace ListPeople GetPositions GetSharing "
                               "ListApplications")
                               .split(' ');
        const auto forwarded =
            QString(
                "ApplyCluster CompareStore RepairStore Submit Pay Enqueue ListTypes LoadTypes GetFollowUps WithdrawParked DecideReview "
                "OpenAccounts "
                "SetAccount PreviewClosing CloseAccount QuotePayoff PayOffLoan DownloadBackup "
                "ReadFeed AckFeed ListSubscriptions SetSubscription "
                "GetRiskRules LoadRiskRules MarkPayment GetRecovery Examine AcceptRecovery "
                "RecordReconciliation ResolveDifferences AddSilence RemoveSilence AcknowledgeAlert "
                "Order ResolvePayment ClosePayment ControlNode AddFault ClearFaults ListRules SetRule RemoveRule TestWay ChangePeople "
                "CancelPayments RequestApproval AnswerRequest ListRequests "
                "Settle SetSharing ChangeApplication InviteUser AcceptInvitation GetRequestHealth SetRequestThreshold")
                .split(' ');
        GatewayPair pair;
        pair.second.follow({}, "etcd has no majority");
        const auto& service = operators::operator_service_descriptor();
        QCOMPARE(service.method_count(), local.size() + forwarded.size());
        for (int i = 0; i < service.method_count(); ++i) {
            const auto& method = *service.method(i);
            const char* name = method.name().c_str();
            const std::string path = "/indoubt.v1.OperatorService/" + method.name();
            QVERIFY2((operators::needs_primary(method) ? forwarded : local).contains(name), name);
            QVERIFY2(call_raw(pair.second, path, "", tests::gateway_metrics_token).first.error_code() == grpc::UNAUTHENTICATED, name);
            if (local.contains(name) && method.server_streaming()) continue;
            const grpc::Status status = call_raw(pair.second, path, "", tests::gateway_owner_token).first;
            QVERIFY2((status.error_code() == grpc::UNAVAILABLE && mentions(status, "etcd has no majority")) == forwarded.contains(name),
                     name);
        }
        QCOMPARE(call_raw(pair.second, "/indoubt.v1.OperatorService/Later", "", tests::gateway_owner_token).first.error_code(),
                 grpc::UNIMPLEMENTED);
        QCOMPARE(pair.second.acts + pair.second.payments + pair.second.refusals, 0);
    }

    void payments_and_their_stream_reach_only_the_primary() {
        GatewayPair pair;
        pair.first.on_payment = commit_at_once;
        QCOMPARE(pair.second.call(&Stub::Submit, submission("one")).second.outcome(), v1::OUTCOME_COMMIT);
        tests::TokenContext context;
        const auto stream = Stub(pair.second.channel()).Pay(&context);
        for (std::uint64_t id = 1; id <= 200; ++id) {
            v1::PayRequest request;
            auto& item = *request.add_items();
            item.set_id(id);
            item.set_wait(v1::WAIT_DECIDED);
            *item.mutable_payment() = submission(std::to_string(id)).payment();
            QVERIFY(stream->Write(request));
        }
        stream->WritesDone();
        std::set<std::uint64_t> committed;
        for (v1::PayReply reply; stream->Read(&reply);)
            for (const auto& result : reply.results())
                if (result.reply().outcome() == v1::OUTCOME_COMMIT) committed.insert(result.id());
        QVERIFY(stream->Finish().ok());
        QCOMPARE(committed.size(), 200U);
        QCOMPARE(pair.first.payments.load(), 201);
        QCOMPARE(pair.second.payments.load(), 0);
    }

    void the_primary_checks_the_token_and_its_error_arrives_unchanged() {
        GatewayPair pair;
        const std::string ana = add_user(pair.second, "Ana");
        const auto direct = pair.first.call(&Stub::LoadTypes, wages_type(), ana).first,
                   relayed = pair.second.call(&Stub::LoadTypes, wages_type(), ana).first;
        QCOMPARE(relayed.error_code(), grpc::PERMISSION_DENIED);
        QCOMPARE(relayed.error_message(), direct.error_message());
        QVERIFY(!relayed.error_details().empty() && relayed.error_details() == direct.error_details());
        QCOMPARE(pair.second.call(&Stub::Submit, submission("one"), "").first.error_code(), grpc::UNAUTHENTICATED);
        QVERIFY(!pair.first.accepts(security::hash_of_token(tests::gateway_owner_token)));
        QCOMPARE(call_raw(pair.second, "/indoubt.v1.OperatorService/DownloadBackup", "", ana).first.error_code(), grpc::PERMISSION_DENIED);
        auto webhook = slow_rule();
        webhook.mutable_ways();
        QVERIFY(pair.second.call(&Stub::SetRule, webhook, ana).first.ok());
        webhook.mutable_ways()->set_webhook("https://" + pair.first.address + "/hook");
        QCOMPARE(pair.second.call(&Stub::SetRule, webhook, ana).first.error_code(), grpc::PERMISSION_DENIED);
        QVERIFY(pair.second.call(&Stub::SetRule, webhook).first.ok());
        webhook.add_changes("smtp");
        webhook.mutable_ways()->set_smtp("smtp://" + pair.first.address);
        QCOMPARE(pair.second.call(&Stub::SetRule, webhook, ana).first.error_code(), grpc::PERMISSION_DENIED);
    }

    void two_standbys_do_not_forward_in_a_circle() {
        GatewayPair pair;
        pair.first.follow(pair.second.address);
        QVERIFY(mentions(pair.second.call(&Stub::Submit, submission("one")).first, "failover is in progress"));
    }

    void a_demotion_leaves_the_outcome_unknown_and_ignores_the_late_answer() {
        std::promise<operators::ProgressCallback> pending;
        GatewayPair pair;
        pair.first.on_payment = [&](operators::ProgressCallback report) { pending.set_value(std::move(report)); };
        auto answer = std::async(std::launch::async, [&] { return pair.second.call(&Stub::Submit, submission("row", "wages.csv")).first; });
        QTRY_COMPARE_WITH_TIMEOUT(pair.first.payments.load(), 1, standby_wait_ms);
        pair.first.follow({});
        const grpc::Status status = answer.get();
        QCOMPARE(status.error_code(), grpc::UNAVAILABLE);
        QVERIFY2(mentions(status, "unknown whether"), status.error_message().c_str());
        QVERIFY(status.error_details().find("PRIMARY_LOST") != std::string::npos);
        commit_at_once(pending.get_future().get());
        QVERIFY(pair.first.accepts(tests::gateway_owner_token));
    }

    void a_standby_is_promoted_while_it_relays_a_call() {
        GatewayPair pair;
        tests::TokenContext context;
        const auto stream = Stub(pair.second.channel()).Pay(&context);
        v1::PayRequest request;
        *request.add_items()->mutable_payment() = submission("one").payment();
        QVERIFY(stream->Write(request));
        QTRY_COMPARE_WITH_TIMEOUT(pair.first.payments.load(), 1, standby_wait_ms);
        pair.second.on_payment = commit_at_once;
        pair.second.promote();
        QVERIFY(!stream->Finish().ok());
        QCOMPARE(pair.second.call(&Stub::Submit, submission("two")).second.outcome(), v1::OUTCOME_COMMIT);
    }

    void health_checks_need_no_token_and_identify_the_primary() {
        GatewayPair pair;
        const std::string check = "/grpc.health.v1.Health/Check", primary = "\x0a\x07primary", serving = "\x08\x01",
                          not_serving = "\x08\x02";
        QCOMPARE(call_raw(pair.second, check, "", "").second, serving);
        QCOMPARE(call_raw(pair.first, check, primary, "").second, serving);
        QCOMPARE(call_raw(pair.second, check, primary, "").second, not_serving);
    }

    void a_rotated_token_stops_working_on_the_standby_and_its_stream_ends() {
        GatewayPair pair;
        const std::string old_token = add_user(pair.first, "Ana", true);
        QTRY_VERIFY_WITH_TIMEOUT(pair.second.accepts(old_token), standby_wait_ms);
        tests::TokenContext context(old_token);
        const auto watch = Stub(pair.second.channel()).Watch(&context, {});
        pair.second.feed({tests::opened("A", "A-1")});
        v1::WatchReply reply;
        QVERIFY(watch->Read(&reply));
        // The call that revokes its own token must still deliver the new one.
        const std::string new_token =
            pair.second.call(&Stub::ChangePeople, user_change(v1::PEOPLE_CHANGE_TOKEN, "Ana"), old_token).second.token();
        while (watch->Read(&reply)) {
        }
        QCOMPARE(watch->Finish().error_code(), grpc::UNAUTHENTICATED);
        QVERIFY(!pair.second.accepts(old_token));
        QVERIFY(pair.second.accepts(new_token));
    }

    void a_new_primary_has_the_settings_and_seeds_an_empty_store() {
        GatewayPair pair;
        QVERIFY(pair.second.call(&Stub::SetRule, slow_rule()).first.ok());
        QVERIFY(pair.second.call(&Stub::LoadTypes, wages_type()).first.ok());
        pair.first.stop();
        pair.second.promote();
        QCOMPARE(pair.second.call(&Stub::ListRules).second.rules_size(), 1);
        QVERIFY(std::ranges::any_of(pair.second.call(&Stub::ListTypes).second.types(),
                                    [](const auto& type) { return type.name() == "wages"; }));
        const auto before = pair.shared.store().get().value();
        pair.shared.clear();
        QTRY_VERIFY_WITH_TIMEOUT(pair.shared.store().get().value() == before, standby_wait_ms);
    }

    void without_the_store_a_change_is_rejected_and_not_logged() {
        GatewayPair pair;
        pair.shared.down = true;
        QVERIFY(mentions(pair.second.call(&Stub::ChangePeople, user_change(v1::PEOPLE_CHANGE_ADD, "Ana")).first, "no majority"));
        QVERIFY(mentions(pair.second.call(&Stub::SetRule, slow_rule()).first, "no majority"));
        QVERIFY(mentions(pair.second.call(&Stub::LoadTypes, wages_type()).first, "no majority"));
        QCOMPARE(pair.first.acts, 0);
        for (const char* name : {"people.json", "rules.json", "types.txt"}) QVERIFY(!std::filesystem::exists(pair.first.data_file(name)));
    }

    void the_primary_adopts_a_change_whose_confirmation_was_lost() {
        GatewayPair pair;
        pair.shared.loses_responses = true;
        QCOMPARE(pair.first.call(&Stub::SetRule, slow_rule()).first.error_code(), grpc::UNAVAILABLE);
        QTRY_COMPARE_WITH_TIMEOUT(pair.first.call(&Stub::ListRules).second.rules_size(), 1, standby_wait_ms);
    }

    void outdated_settings_never_overwrite_newer_ones() {
        const QTemporaryDir directory;
        tests::MemorySettings shared;
        operators::SharedSettings settings(directory.path().toStdString(), shared.store());
        QVERIFY(settings.save("people.json", "old").ok());
        QVERIFY(shared.store().put("people.json", "new").ok() && shared.store().put("token", "no setting").ok());
        QVERIFY(!settings.save("people.json", "based on old").ok());
        QVERIFY(settings.refresh(true).ok());
        QVERIFY(!settings.save("people.json", "based on old").ok());
        QCOMPARE(shared.store().get()->at("people.json"), std::string("new"));
        QVERIFY(!QFile::exists(directory.filePath("token")));
        settings.mark_loaded();
        QVERIFY(settings.save("people.json", "based on new").ok());
    }
};

INDOUBT_TEST(StandbyTest);
#include "standby_test.moc"
