// SPDX-License-Identifier: GPL-3.0-or-later
// A participant that has lost its log: what it may answer about payments that only other nodes still have records of.
#include "engine/runtime/core.h"
#include "engine/runtime/repair_records.h"
#include "support/nodes.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::runtime;
using events::MessageKind;
using events::Outcome;
using events::RecordKind;
using tests::A, tests::B, tests::T;

namespace {

const base::Currency eur = base::Currency::of("EUR"), jpy = base::Currency::of("JPY");

// B with an empty disk. It may have known any payment of T's first incarnation.
struct Loser {
    CoreConfig config;
    ports::Recovered log;
    Outputs outputs;
    std::optional<Core> core;

    explicit Loser(std::vector<base::NodeId> unread = {}) {
        auto shape = std::make_shared<events::ClusterShape>();
        shape->coordinator = T;
        shape->protocol.name = "2pc-pc";
        for (const auto node : {T, A, B}) shape->members.push_back({node, node.name(), ""});
        config.self = B;
        config.shape = shape;
        Loss loss;
        loss.what = "its disk is new";
        loss.last_life = 1;
        loss.newest = {{T, 1, 100}};
        loss.witnesses = std::move(unread);
        config.lost = record_of(loss, {});
        config.least_incarnation = 2;
        core.emplace(*Core::recover(config, log, 1, outputs));
        sync();
    }
    // Makes all written records durable.
    void sync() {
        for (std::size_t seen = 0; seen < outputs.size();) {
            for (; seen < outputs.size(); ++seen)
                if (const auto* append = std::get_if<OutAppend>(&outputs[seen].body)) {
                    auto event = std::make_shared<events::Event>();
                    event->kind = events::EventKind::append;
                    event->payload = append->record;
                    event->lsn = log.last_lsn = append->lsn;
                    log.tail.push_back(std::move(event));
                }
            core->synced(log.last_lsn, outputs);
        }
    }
    std::vector<events::Message> step(const CoreInput& input) {
        outputs.clear();
        core->step(input, 1, outputs);
        sync();
        std::vector<events::Message> said;
        for (const auto& output : outputs)
            if (const auto* send = std::get_if<OutSend>(&output.body)) said.push_back(*send->message);
        return said;
    }
    std::string refusal_of(const CoreInput& input) {
        (void)step(input);
        for (const auto& output : outputs)
            if (const auto* answer = std::get_if<OutAnswer>(&output.body); answer && answer->code != base::ErrorCode::ok)
                return answer->text;
        return {};
    }
    // Checks the state that a restart recovers from its records, and from a snapshot of them.
    bool remembers() const {
        Outputs ignored;
        CoreConfig again = config;
        again.lost = nullptr;
        const auto whole = Core::recover(again, log, 1, ignored);
        ports::Recovered brief;
        brief.snapshot = core->snapshot().records();
        brief.snapshot_lsn = brief.last_lsn = log.last_lsn;
        const auto from_snapshot = Core::recover(again, brief, 1, ignored);
        return whole.ok() && from_snapshot.ok() && whole->books().ledger() == core->books().ledger() &&
               from_snapshot->books().ledger() == core->books().ledger() && whole->losses() == core->losses();
    }
};

// A has prepared a payment of this amount to an account at B.
events::RecordPtr in_doubt(std::uint64_t counter, const std::string& account, base::Currency currency) {
    auto payment = std::make_shared<events::Payment>();
    payment->amount = {500, currency};
    payment->legs = {{B, events::LegKind::credit, account, payment->amount}};
    auto prepared = std::make_shared<events::Record>();
    prepared->kind = RecordKind::prepared;
    prepared->forced = true;
    prepared->xid = {T, 1, counter};
    prepared->enrolled = {{A, true, 1}, {B, true, 1}};
    prepared->payment = std::move(payment);
    return prepared;
}

events::Message from_coordinator(MessageKind kind, const base::Xid& xid) {
    events::Message message;
    message.kind = kind;
    message.xid = xid;
    message.from = T;
    message.from_incarnation = xid.incarnation;
    message.to = B;
    message.protocol.name = "2pc-pc";
    return message;
}

}  // namespace

class LostBranchTest : public QObject {
    Q_OBJECT
  private slots:
    // B may have voted NO because the account did not exist.
    void a_payment_in_doubt_opens_no_account_and_its_commit_does() {
        Loser b;
        (void)b.step(RepairRecords{1, {in_doubt(7, "NL1", eur), in_doubt(8, "NL2", eur)}});
        QCOMPARE(b.core->instances(), std::size_t{2});
        QVERIFY(b.core->books().ledger().accounts().empty());
        QVERIFY(b.remembers());

        (void)b.step(from_coordinator(MessageKind::abort, {T, 1, 7}));
        QVERIFY(b.core->books().ledger().accounts().empty());
        (void)b.step(from_coordinator(MessageKind::commit, {T, 1, 8}));
        QCOMPARE(b.core->instances(), std::size_t{0});
        QCOMPARE(b.core->books().ledger().accounts().size(), std::size_t{1});
        QCOMPARE(b.core->books().ledger().find("NL2")->posted_minor, std::int64_t{500});
        QVERIFY(b.core->losses().unopened().contains("NL2"));
        QVERIFY(b.remembers());
    }

    void an_in_doubt_payment_holds_an_account_as_soon_as_it_is_reopened() {
        Loser b;
        (void)b.step(RepairRecords{1, {in_doubt(7, "NL1", eur)}});
        const std::string why = b.refusal_of(OpenAccounts{2, {{"NL1", "Ana", jpy, 900}}});
        QVERIFY2(why.find("uses account NL1 in EUR") != std::string::npos, why.c_str());
        QVERIFY(b.core->books().ledger().accounts().empty());

        QCOMPARE(b.refusal_of(OpenAccounts{3, {{"NL1", "Ana", eur, 900}}}), std::string());
        QCOMPARE(b.core->books().ledger().find("NL1")->expected_minor, std::int64_t{500});
        QVERIFY(b.remembers());
        (void)b.step(from_coordinator(MessageKind::commit, {T, 1, 7}));
        QCOMPARE(b.core->books().ledger().find("NL1")->posted_minor, std::int64_t{1400});
        QVERIFY(b.remembers());
    }

    void a_payment_in_another_currency_than_its_account_is_not_committed() {
        Loser b;
        (void)b.step(RepairRecords{1, {in_doubt(7, "NL1", eur), in_doubt(8, "NL1", jpy)}});
        (void)b.step(from_coordinator(MessageKind::commit, {T, 1, 8}));
        QCOMPARE(b.core->books().ledger().find("NL1")->currency, jpy);
        const std::string why = b.refusal_of(OperatorOrder{2, {T, 1, 7}, commit::OrderKind::force_commit, nullptr, 0, {}});
        QVERIFY2(why.find("cannot have voted YES") != std::string::npos, why.c_str());
        QCOMPARE(b.refusal_of(OperatorOrder{3, {T, 1, 7}, commit::OrderKind::force_rollback, nullptr, 0, {}}), std::string());
        (void)b.step(RepairRecords{4, {in_doubt(9, "NL1", eur)}});
        QVERIFY(!b.core->instance({T, 1, 9}, false));
        QCOMPARE(b.core->books().ledger().find("NL1")->posted_minor, std::int64_t{500});
        QVERIFY(b.remembers());
    }

    void it_refuses_no_payment_that_it_may_have_voted_yes_on() {
        Loser b;
        const std::vector<events::Enrolled> enrolled = {{A, true, 1}, {B, true, 1}};
        const std::string why = b.refusal_of(OperatorOrder{2, {T, 1, 7}, commit::OrderKind::refuse, nullptr, 0, {}, enrolled});
        QVERIFY2(why.find("may have voted YES") != std::string::npos, why.c_str());
        QCOMPARE(b.refusal_of(OperatorOrder{3, {T, 2, 1}, commit::OrderKind::refuse, nullptr, 0, {}, enrolled}), std::string());
    }

    // Its YES may have arrived. The coordinator sends COMMIT once, and does not resend it if the protocol needs no ACK.
    void a_payment_that_the_coordinator_has_not_decided_is_in_doubt() {
        auto begin = std::make_shared<events::Record>(*in_doubt(7, "NL1", eur));
        begin->kind = RecordKind::begin;
        begin->coordinator = true;
        events::Event event;
        event.node = T;
        event.xid = begin->xid;
        event.kind = events::EventKind::append;
        event.payload = events::RecordPtr(begin);
        const auto proved = [&](bool decided) {
            Proofs proofs(
                B, nullptr, [](const base::Xid&) { return std::vector<events::Event>{}; }, [](base::NodeId) { return true; });
            std::vector<events::RecordPtr> found;
            proofs.read(event, found);
            if (decided) {
                auto aborts = std::make_shared<events::Record>(*begin);
                aborts->kind = RecordKind::decision;
                aborts->outcome = Outcome::abort;
                events::Event later = event;
                later.payload = events::RecordPtr(aborts);
                proofs.read(later, found);
            }
            proofs.end(found);
            return found;
        };
        const auto found = proved(false);
        QCOMPARE(found.size(), std::size_t{1});
        QCOMPARE(found.front()->kind, RecordKind::prepared);
        for (const auto& record : proved(true)) QVERIFY(record->kind != RecordKind::prepared);

        Loser b;
        QVERIFY(!b.step(RepairRecords{1, found}).empty());  // it sends an inquiry
        (void)b.step(from_coordinator(MessageKind::commit, {T, 1, 7}));
        QCOMPARE(b.core->books().ledger().find("NL1")->posted_minor, std::int64_t{500});
    }

    // An inquiry can be answered with the presumed outcome after the branch has committed and the coordinator has forgotten the payment.
    // Other nodes that have lost their records ask this branch.
    void a_late_abort_does_not_change_what_a_branch_tells_its_peers() {
        Loser b;
        (void)b.step(OpenAccounts{1, {{"NL1", "Ana", eur, 0}}});
        const base::Xid xid{T, 2, 1};
        events::Message prepare = from_coordinator(MessageKind::prepare, xid);
        prepare.to_incarnation = b.core->incarnation();
        prepare.enrolled = {{A, true, 1}, {B, true, b.core->incarnation()}};
        prepare.payment = in_doubt(1, "NL1", eur)->payment;
        (void)b.step(prepare);
        (void)b.step(from_coordinator(MessageKind::commit, xid));
        (void)b.step(from_coordinator(MessageKind::abort, xid));
        events::Message asks = from_coordinator(MessageKind::peer_inquiry, xid);
        asks.from = A;
        asks.enrolled = prepare.enrolled;
        const auto said = b.step(asks);
        QCOMPARE(said.size(), std::size_t{1});
        QCOMPARE(said.front().knowledge, events::Knowledge::committed);
    }

    // The payment is then aborted, and under presumed commit a later YES would be answered with COMMIT.
    void a_no_vote_during_repair_is_repeated_for_a_duplicate_prepare() {
        Loser b({A});
        (void)b.step(PeerUp{T, 2});
        events::Message prepare = from_coordinator(MessageKind::prepare, {T, 2, 1});
        prepare.to_incarnation = b.core->incarnation();
        prepare.enrolled = {{A, true, 1}, {B, true, b.core->incarnation()}};
        prepare.payment = in_doubt(1, "NL1", eur)->payment;
        auto said = b.step(prepare);
        QVERIFY(said.size() == 1 && said.front().kind == MessageKind::vote_no);

        (void)b.step(RepairRecords{1, was_read(A, true, {})});
        QVERIFY(!b.core->losses().open());
        (void)b.step(OpenAccounts{2, {{"NL1", "Ana", eur, 0}}});
        said = b.step(prepare);
        QVERIFY(said.size() == 1 && said.front().kind == MessageKind::vote_no);
        prepare.xid.counter = 2;
        said = b.step(prepare);
        QVERIFY(said.size() == 1 && said.front().kind == MessageKind::vote_yes);
    }
};

INDOUBT_TEST(LostBranchTest);
#include "lost_branch_test.moc"
