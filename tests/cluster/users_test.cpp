// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// Users with their own tokens on a live cluster: permissions and four-eyes approval of forced outcomes.
#include <algorithm>
#include <fstream>
#include <thread>

#include "base/reason_code.h"
#include "cluster/node_files.h"
#include "engine/runtime/core.h"
#include "events/notes.h"
#include "net/security/token.h"
#include "storage/log/sqlite_log.h"
#include "support/fake_clock.h"
#include "support/test_main.h"

using namespace indoubt;
using base::ErrorCode;
using base::NodeId;
using client::Action;
using Change = view::UserChange::Change;

namespace {

// Takes a snapshot, as a node does after many records.
void take_snapshot(const std::string& path, const char* node, const events::ClusterShape& shape) {
    auto opened = storage::SqliteLog::open(path, {}, {});
    QVERIFY(opened.ok());
    runtime::CoreConfig config;
    config.self = NodeId::of(node);
    config.shape = std::make_shared<const events::ClusterShape>(shape);
    runtime::Outputs outputs;
    auto core = runtime::Core::recover(config, opened->recovered, 1, outputs);
    QVERIFY(core.ok());
    opened->log->snapshot(opened->recovered.last_lsn, core->snapshot());
    QTRY_COMPARE(opened->log->stats().snapshot_lsn, opened->recovered.last_lsn);
    opened->log->close();
}

// Ana may act, Ben may act and approve, and Chen may only view.
class UsersCluster {
  public:
    explicit UsersCluster(base::Clock& clock = base::real_clock()) : m_clock(clock) {}
    bool start() {
        auto options = live.options();
        options.service_clock = &m_clock;
        return live.start(options).ok();
    }
    bool add_people() {
        return add({"Ana Ruiz", true, false, false}) && add({"Ben Roth", true, true, false}) && add({"Chen Li", false, false, false});
    }
    std::string token_file(const std::string& name) const { return live.path() + "-" + name.substr(0, 3) + ".token"; }
    bool add(const view::Person& person) {
        const auto token = change({Change::add, person, {}, "Mara", "", ""});
        return token && security::write_token_file(token_file(person.name), *token).ok();
    }
    base::Result<std::string> change(const view::UserChange& order) { return live.client().change_users(order); }
    bool second_above(std::int64_t minor) { return change({Change::second, {}, {minor, base::Currency::of("EUR")}, "Mara", "", ""}).ok(); }
    std::unique_ptr<client::OperatorClient> as(const std::string& name) {
        return client::connect({{live.cluster().address(), token_file(name)}}).value();
    }

    // T has lost its log, so the outcome is never learned. The payment stays in doubt, even across restarts.
    base::Xid in_doubt_for_ever(const std::string& reference) {
        const base::Xid xid = in_doubt(reference);
        live.stop();
        tests::remove_node_files(live.path(), "T");
        const bool orphaned = !xid.empty() && start() &&
                              live.until(
                                  xid, [](const view::Transaction& t) { return t.orphaned; }, 30'000);
        return orphaned ? xid : base::Xid();
    }
    // All three branches are in doubt, and T is down.
    base::Xid in_doubt(const std::string& reference) {
        (void)live.client().add_fault("crash before force COMMIT at T", "Mara");
        (void)live.client().submit(tests::story_payment(reference), std::nullopt, client::Wait::decided);
        const auto found = live.client().resolve_reference(reference);
        if (!found) return {};
        const bool doubtful = live.until(*found, [](const view::Transaction& t) {
            return std::all_of(t.branches.begin(), t.branches.end(),
                               [](const auto& branch) { return branch.phase == view::BranchPhase::prepared; });
        });
        return doubtful ? *found : base::Xid();
    }
    static client::OrderRequest order(const base::Xid& xid, Action action, const std::string& actor = "somebody",
                                      const std::string& reason = "the customer waits") {
        static int count = 0;
        client::OrderRequest request;
        request.xid = xid;
        request.action = action;
        if (action == Action::force_commit || action == Action::force_rollback) request.branch = NodeId::of("A");
        request.actor = actor;
        request.reason = reason;
        request.idempotency_key = "people-" + std::to_string(++count);
        return request;
    }
    // "Ana Ruiz: approve", oldest first, of one payment.
    std::vector<std::string> refused(const base::Xid& xid) {
        std::vector<std::string> reported;
        client::OrderQuestion all;
        if (const auto audit = live.client().orders(all))
            for (const auto& one : audit->orders)
                if (one.xid == xid && one.action.starts_with("refused: "))
                    reported.insert(reported.begin(), one.actor + ": " + one.action.substr(9));
        return reported;
    }

    tests::LiveCluster live;

  private:
    base::Clock& m_clock;
};

std::string text_of(const base::Result<client::OrderReply>& reply) { return reply ? reply->text : reply.error().message; }

}  // namespace

class UsersTest : public QObject {
    Q_OBJECT
  private slots:
    void a_user_acts_under_their_own_name_and_permissions() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        const auto paid = fixture.as("Ana Ruiz")->submit(tests::story_payment("NAMED"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QCOMPARE(fixture.live.show(paid->xid)->payment->by, std::string("Ana Ruiz"));
        QVERIFY(fixture.as("Ana Ruiz")->order(UsersCluster::order(paid->xid, Action::note, "Mara")).ok());
        QCOMPARE(fixture.live.show(paid->xid)->order->actor, std::string("Ana Ruiz"));

        const auto chen = fixture.as("Chen Li");
        QVERIFY(chen->show(paid->xid).ok());
        const auto noted = chen->order(UsersCluster::order(paid->xid, Action::note));
        QVERIFY(!noted && noted.error().code == ErrorCode::permission_denied);
        QVERIFY2(
            noted.error().message.find("Chen Li does not have the resolve or act permission; ask Ana Ruiz, Ben Roth") != std::string::npos,
            noted.error().message.c_str());
        QVERIFY(chen->submit(tests::story_payment("NO"), std::nullopt, client::Wait::decided).error().code == ErrorCode::permission_denied);
        QTRY_COMPARE(fixture.refused(paid->xid), std::vector<std::string>{"Chen Li: note"});

        const auto people = chen->people();
        QVERIFY(people && people->people.size() == 3 && !people->owner);
        QCOMPARE(people->you.name, std::string("Chen Li"));
        QVERIFY(fixture.as("Ben Roth")->change_users({Change::remove, {"Ana Ruiz"}, {}, "", "", ""}).error().code ==
                ErrorCode::permission_denied);
    }
    void tokens_survive_restarts_until_they_are_replaced() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        fixture.live.stop();
        QVERIFY(fixture.start());
        QVERIFY(fixture.as("Ana Ruiz")->info().ok());
        const auto fresh = fixture.change({Change::token, {"Ana Ruiz"}, {}, "Mara", "", ""});
        QVERIFY(fresh.ok());
        QVERIFY(fixture.as("Ana Ruiz")->info().error().code == ErrorCode::unauthenticated);
        QVERIFY(security::write_token_file(fixture.token_file("Ana Ruiz"), *fresh).ok());
        QVERIFY(fixture.as("Ana Ruiz")->info().ok());
        QVERIFY(fixture.change({Change::remove, {"ana ruiz"}, {}, "Mara", "", ""}).ok());
        QVERIFY(fixture.as("Ana Ruiz")->info().error().code == ErrorCode::unauthenticated);
    }
    void a_damaged_user_file_prevents_startup() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        fixture.live.stop();
        const std::string file = fixture.live.path() + "/people.json";
        std::ofstream(file, std::ios::app) << "and more";
        auto options = fixture.live.options();
        const auto refused = fixture.live.start(options);
        QVERIFY(!refused);
        QVERIFY2(refused.error().message.find("people.json") != std::string::npos &&
                     refused.error().message.find("is damaged") != std::string::npos,
                 refused.error().message.c_str());
    }
    void a_forced_outcome_above_the_threshold_needs_approval() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(10000));
        const base::Xid xid = fixture.in_doubt("TWO");
        QVERIFY(!xid.empty());
        const auto ana = fixture.as("Ana Ruiz"), ben = fixture.as("Ben Roth");
        const auto first = UsersCluster::order(xid, Action::force_rollback);
        const auto asked = ana->order(first);
        QVERIFY(!asked && asked.error().code == ErrorCode::failed_precondition);
        QVERIFY2(asked.error().message.starts_with("the request is made") && asked.error().message.find("Ben Roth") != std::string::npos,
                 asked.error().message.c_str());
        const auto open = fixture.live.show(xid);
        QVERIFY(open->branch(NodeId::of("A"))->in_doubt());
        QVERIFY(open->to_approve());
        QCOMPARE(open->request->asked_by, std::string("Ana Ruiz"));
        QCOMPARE(fixture.live.client().list("is:to-approve", 10)->transactions.size(), std::size_t{1});

        const auto repeated = ana->order(UsersCluster::order(xid, Action::force_rollback));
        QVERIFY2(text_of(repeated).starts_with("you already requested this"), text_of(repeated).c_str());
        QVERIFY(ana->order(UsersCluster::order(xid, events::OrderKind::approve_request)).error().code ==
                ErrorCode::permission_denied);  // she may not approve at all
        QVERIFY(fixture.change({Change::set, {"Ana Ruiz", true, true, false}, {}, "Mara", "", ""}).ok());
        const auto own = ana->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(text_of(own).starts_with("you cannot approve your own request"), text_of(own).c_str());
        QVERIFY(ben->order(UsersCluster::order(xid, Action::note)).ok());  // a note does not invalidate the request

        const auto approved = ben->order(UsersCluster::order(xid, events::OrderKind::approve_request, "", "I have called her"));
        QVERIFY2(approved.ok(), text_of(approved).c_str());
        QVERIFY(fixture.live.until(
            xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->heuristic == events::Heuristic::rollback; }));
        const auto forced = fixture.live.show(xid);
        QCOMPARE(forced->order->actor, std::string("Ana Ruiz"));
        QCOMPARE(forced->order->facts.approved_by, std::string("Ben Roth"));
        QCOMPARE(forced->request->ended_by, std::string("Ben Roth"));
        const auto reported = ana->order(first);  // an identical retry
        QVERIFY2(reported && reported->text == "done: approved by Ben Roth", text_of(reported).c_str());
        const auto again = ben->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(text_of(again).starts_with("Ben Roth already approved the request"), text_of(again).c_str());
        QTRY_COMPARE(fixture.refused(xid),
                     (std::vector<std::string>{"Ana Ruiz: force ROLLBACK", "Ana Ruiz: approve", "Ana Ruiz: approve", "Ben Roth: approve"}));
    }
    // The owner made the request under Ben's name, for practice. With his own token, Ben cannot act under another name.
    void a_user_with_a_token_is_not_advised_to_practise_under_another_name() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(10000));
        const base::Xid xid = fixture.in_doubt("OWN");
        QVERIFY(!xid.empty());
        auto force = UsersCluster::order(xid, Action::force_rollback);
        force.actor = "Ben Roth";
        const auto asked = fixture.live.client().order(force);
        QVERIFY2(text_of(asked).find("you under another name") != std::string::npos, text_of(asked).c_str());
        QVERIFY2(text_of(asked).find("indoubtctl") == std::string::npos, text_of(asked).c_str());  // the console shows this text too
        const auto own = fixture.as("Ben Roth")->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(text_of(own).ends_with("the cluster owner under another name"), text_of(own).c_str());
    }
    void no_approval_is_needed_below_the_threshold_or_without_one() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(12000));
        const base::Xid xid = fixture.in_doubt("SMALL");
        QVERIFY(!xid.empty());
        QVERIFY(fixture.live.client().order(UsersCluster::order(xid, Action::force_rollback)).ok());
    }
    void an_approval_that_comes_too_late_says_what_has_changed() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt("LATE");
        QVERIFY(!xid.empty());
        QVERIFY(!fixture.as("Ana Ruiz")->order(UsersCluster::order(xid, Action::force_commit)));
        QVERIFY(fixture.live.client().node(NodeId::of("T"), client::NodeAction::restart, "Mara").ok());
        QVERIFY(fixture.live.until(xid, [](const view::Transaction& t) { return !t.open(); }));
        const auto late = fixture.as("Ben Roth")->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(text_of(late).starts_with("not carried out: the request expired because the evidence changed: ABORT decided"),
                 text_of(late).c_str());
        QVERIFY(late.error().reason == base::ReasonCode::request_expired);
        QTRY_COMPARE(fixture.refused(xid), std::vector<std::string>{"Ben Roth: approve"});
    }
    // The request shows C as reachable. Once C is down, an approval is rejected even if a client sends it.
    void an_approval_is_refused_when_a_participant_has_gone_down_since() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt("DOWN");
        QVERIFY(!xid.empty());
        QVERIFY(!fixture.as("Ana Ruiz")->order(UsersCluster::order(xid, Action::force_rollback)));
        // the request stays expired after the node restarts
        for (const auto action : {client::NodeAction::crash, client::NodeAction::restart}) {
            QVERIFY(fixture.live.client().node(NodeId::of("C"), action, "Mara").ok());
            const auto late = fixture.as("Ben Roth")->order(UsersCluster::order(xid, events::OrderKind::approve_request));
            QVERIFY2(text_of(late).starts_with("not carried out: the request expired because the evidence changed: C went down"),
                     text_of(late).c_str());
        }
        QVERIFY(fixture.live.show(xid)->branch(NodeId::of("A"))->in_doubt());
    }
    // After a restart of all nodes, the facts match those of the request again.
    void an_expired_request_stays_expired_after_a_restart_and_the_audit_says_why() {
        using namespace std::chrono_literals;
        tests::FakeClock clock;
        UsersCluster fixture(clock);
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt_for_ever("LAPSED");
        QVERIFY(!xid.empty());
        QVERIFY(!fixture.as("Ana Ruiz")->order(UsersCluster::order(xid, Action::force_rollback)));
        QVERIFY(fixture.live.client().node(NodeId::of("C"), client::NodeAction::crash, "Mara").ok());
        const auto expiries = [&] {
            std::vector<std::string> reported;
            if (const auto audit = fixture.live.client().orders({}))
                for (const auto& one : audit->orders)
                    if (one.xid == xid && one.action == "request lapsed") reported.push_back(one.actor + ": " + one.reason);
            return reported;
        };
        const std::vector<std::string> once{"the cluster: C went down"};
        clock.advance(500ms - 1ns);
        QVERIFY(expiries().empty());
        clock.advance(5s);
        QTRY_COMPARE(expiries(), once);
        clock.advance(30s);
        QVERIFY(fixture.live.client().node(NodeId::of("C"), client::NodeAction::restart, "Mara").ok());
        fixture.live.stop();
        QVERIFY(fixture.start());
        QVERIFY(fixture.live.until(
            xid, [](const view::Transaction& t) { return t.request && t.branch(NodeId::of("C"))->in_doubt(); }, 30'000));
        QVERIFY(!fixture.live.show(xid)->to_approve());
        const auto late = fixture.as("Ben Roth")->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(text_of(late).starts_with("not carried out: the request expired because the evidence changed: C went down"),
                 text_of(late).c_str());
        clock.advance(30s);
        QCOMPARE(expiries(), once);
    }
    void the_requester_may_withdraw_and_others_decline_with_a_reason() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt("NO");
        QVERIFY(!xid.empty());
        const auto ana = fixture.as("Ana Ruiz"), ben = fixture.as("Ben Roth");
        QVERIFY(!ana->order(UsersCluster::order(xid, Action::force_rollback)));
        QVERIFY(ana->order(UsersCluster::order(xid, events::OrderKind::decline_request, "", "")).ok());
        QVERIFY(!fixture.live.show(xid)->to_approve());
        QVERIFY(!ana->order(UsersCluster::order(xid, Action::force_rollback)));
        QVERIFY(ben->order(UsersCluster::order(xid, events::OrderKind::decline_request, "", "")).error().code ==
                ErrorCode::invalid_argument);
        QVERIFY(ben->order(UsersCluster::order(xid, events::OrderKind::decline_request, "", "T is back in ten minutes")).ok());
        QCOMPARE(fixture.live.show(xid)->request->ended_reason, std::string("T is back in ten minutes"));
        QVERIFY(fixture.live.show(xid)->branch(NodeId::of("A"))->in_doubt());
        // The audit later shows the same result that she received.
        const auto actions = [&](const std::string& by) {
            std::vector<std::string> found;
            if (const auto orders = fixture.live.client().orders({}))
                for (const auto& order : orders->orders)
                    if (order.actor == by && order.xid == xid && !order.action.starts_with("ask to") &&
                        !order.action.starts_with("refused: "))
                        found.push_back(order.action);
            return found;
        };
        QTRY_COMPARE(actions("Ana Ruiz"), std::vector<std::string>{"withdraw request"});
        QTRY_COMPARE(actions("Ben Roth"), std::vector<std::string>{"decline"});
    }
    // Ben has read Ana's request for A. Before he answers, she withdraws it and requests the opposite.
    void an_answer_to_a_superseded_request_is_rejected() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt("OTHER");
        QVERIFY(!xid.empty());
        const auto ana = fixture.as("Ana Ruiz"), ben = fixture.as("Ben Roth");
        QVERIFY(!ana->order(UsersCluster::order(xid, Action::force_rollback)));
        const std::int64_t read = fixture.live.show(xid)->request->asked_hlc;
        QVERIFY(ana->order(UsersCluster::order(xid, events::OrderKind::decline_request)).ok());
        QVERIFY(!ana->order(UsersCluster::order(xid, Action::force_commit)));
        for (const Action answer : {events::OrderKind::approve_request, events::OrderKind::decline_request}) {
            auto late = UsersCluster::order(xid, answer);
            late.asked_hlc = read;
            const auto refused = ben->order(late);
            QVERIFY2(!refused && text_of(refused).starts_with("the request has changed: Ana Ruiz requested approval to force COMMIT at A"),
                     text_of(refused).c_str());
        }
        const auto now = fixture.live.show(xid);
        QVERIFY(now->branch(NodeId::of("A"))->in_doubt() && now->to_approve());
        QTRY_COMPARE(fixture.refused(xid), (std::vector<std::string>{"Ben Roth: approve", "Ben Roth: decline"}));
        auto right = UsersCluster::order(xid, events::OrderKind::approve_request);
        right.asked_hlc = now->request->asked_hlc;
        QVERIFY2(ben->order(right).ok(), "the one that was read");
        QVERIFY(fixture.live.show(xid)->branch(NodeId::of("A"))->heuristic == events::Heuristic::commit);
    }
    void of_two_who_approve_at_once_one_wins_and_the_other_is_notified() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.add({"Dora Wolf", true, true, false}) && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt("RACE");
        QVERIFY(!xid.empty());
        QVERIFY(!fixture.as("Ana Ruiz")->order(UsersCluster::order(xid, Action::force_rollback)));
        std::vector<std::unique_ptr<client::OperatorClient>> clients;
        for (const char* name : {"Ben Roth", "Dora Wolf"}) clients.push_back(fixture.as(name));
        const std::vector<client::OrderRequest> orders{UsersCluster::order(xid, events::OrderKind::approve_request),
                                                       UsersCluster::order(xid, events::OrderKind::approve_request)};
        std::vector<base::Result<client::OrderReply>> replies(2, base::Error{});
        std::vector<std::thread> both;
        for (std::size_t i = 0; i < 2; ++i) both.emplace_back([&, i] { replies[i] = clients[i]->order(orders[i]); });
        for (auto& one : both) one.join();
        const bool first = replies[0].ok();
        QVERIFY2(first != replies[1].ok(), (text_of(replies[0]) + " / " + text_of(replies[1])).c_str());
        const std::string reported = text_of(replies[first ? 1 : 0]);
        QVERIFY2(reported.starts_with(first ? "Ben Roth already approved the request" : "Dora Wolf already approved the request"),
                 reported.c_str());
        QTRY_COMPARE(fixture.refused(xid), std::vector<std::string>{first ? "Dora Wolf: approve" : "Ben Roth: approve"});
    }
    void of_two_who_force_opposite_outcomes_at_once_one_wins_and_the_audit_shows_both() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        const base::Xid xid = fixture.in_doubt("BOTH");
        QVERIFY(!xid.empty());
        const auto ana = fixture.as("Ana Ruiz"), ben = fixture.as("Ben Roth");
        const auto commits = UsersCluster::order(xid, Action::force_commit), rolls_back = UsersCluster::order(xid, Action::force_rollback);
        base::Result<client::OrderReply> hers = base::Error{}, his = base::Error{};
        std::thread other([&] { hers = ana->order(commits); });
        his = ben->order(rolls_back);
        other.join();
        QVERIFY2(hers.ok() != his.ok(), (text_of(hers) + " / " + text_of(his)).c_str());
        const std::string reported = text_of(hers ? his : hers);
        const std::string first = hers ? "; Ana Ruiz forced COMMIT " : "; Ben Roth forced ROLLBACK ";
        QVERIFY2(reported.find(first) != std::string::npos && reported.ends_with(" before you"), reported.c_str());
        QTRY_COMPARE(fixture.refused(xid), std::vector<std::string>{hers ? "Ben Roth: force ROLLBACK" : "Ana Ruiz: force COMMIT"});
        const auto audit = fixture.live.client().orders({});
        QVERIFY(audit.ok());
        QVERIFY(std::any_of(audit->orders.begin(), audit->orders.end(), [&](const auto& one) {
            return one.xid == xid && one.action == (hers ? "force COMMIT" : "force ROLLBACK") &&
                   one.actor == (hers ? "Ana Ruiz" : "Ben Roth");
        }));
    }
    // A node accepts the same decision twice, so without the service's check both operators would see "done".
    void of_two_who_deliver_at_once_one_wins_and_the_other_hears_who_was_first() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        QVERIFY(fixture.live.client().add_fault("crash after force COMMIT at T", "Mara").ok());
        (void)fixture.live.client().submit(tests::story_payment("DELIVER"), std::nullopt, client::Wait::decided);
        const auto xid = fixture.live.client().resolve_reference("DELIVER");
        QVERIFY(xid.ok());
        QVERIFY(fixture.live.until(*xid, [](const view::Transaction& t) {
            return t.decision_durable &&
                   std::all_of(t.branches.begin(), t.branches.end(), [](const auto& branch) { return branch.in_doubt(); });
        }));
        const auto ana = fixture.as("Ana Ruiz"), ben = fixture.as("Ben Roth");
        base::Result<client::OrderReply> hers = base::Error{}, his = base::Error{};
        std::thread other([&] { hers = ana->order(UsersCluster::order(*xid, Action::deliver)); });
        his = ben->order(UsersCluster::order(*xid, Action::deliver));
        other.join();
        QVERIFY2(hers.ok() != his.ok(), (text_of(hers) + " / " + text_of(his)).c_str());
        const std::string reported = text_of(hers ? his : hers);
        QVERIFY2(reported.find(hers ? "; Ana Ruiz delivered the decision " : "; Ben Roth delivered the decision ") != std::string::npos &&
                     reported.ends_with(" before you"),
                 reported.c_str());
        QTRY_COMPARE(fixture.refused(*xid), std::vector<std::string>{hers ? "Ben Roth: deliver" : "Ana Ruiz: deliver"});
    }
    void releasing_the_claim_of_another_user_is_reported_and_recorded() {
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people());
        const auto paid = fixture.live.client().submit(tests::story_payment("CLAIM"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QVERIFY(fixture.as("Ana Ruiz")->order(UsersCluster::order(paid->xid, Action::claim)).ok());
        const auto other = fixture.as("Ben Roth")->order(UsersCluster::order(paid->xid, events::OrderKind::release_claim));
        QVERIFY2(!other && text_of(other).starts_with("only Ana Ruiz, who claimed it"), text_of(other).c_str());
        QTRY_COMPARE(fixture.refused(paid->xid), std::vector<std::string>{"Ben Roth: release claim"});
    }
    void an_open_request_survives_a_restart_data() {
        QTest::addColumn<bool>("snapshot");
        QTest::newRow("told by the log's tail") << false;
        QTest::newRow("before a snapshot") << true;
    }
    void an_open_request_survives_a_restart() {
        QFETCH(bool, snapshot);
        UsersCluster fixture;
        QVERIFY(fixture.start() && fixture.add_people() && fixture.second_above(0));
        const base::Xid xid = fixture.in_doubt_for_ever("STAYS");
        QVERIFY(!xid.empty());
        const auto request = UsersCluster::order(xid, Action::force_rollback);
        QVERIFY(!fixture.as("Ana Ruiz")->order(request));
        const view::ForceRequest before = *fixture.live.show(xid)->request;
        const auto shape = fixture.live.client().info()->shape;
        fixture.live.stop();
        if (snapshot)
            for (const char* node : {"T", "A", "B", "C"}) take_snapshot(fixture.live.path() + "/" + node + ".db", node, shape);
        QVERIFY(fixture.start());
        QVERIFY(fixture.live.until(
            xid, [](const view::Transaction& t) { return t.to_approve(); }, 30'000));
        const auto after = fixture.live.show(xid)->request;
        QVERIFY(*after == before);                                     // including its creation time, by which an approval identifies it
        const auto repeated = fixture.as("Ana Ruiz")->order(request);  // a retry after a lost reply
        QVERIFY2(!repeated && repeated.error().reason == base::ReasonCode::approval_pending, text_of(repeated).c_str());
        const auto approved = fixture.as("Ben Roth")->order(UsersCluster::order(xid, events::OrderKind::approve_request));
        QVERIFY2(approved.ok(), text_of(approved).c_str());
    }
};

INDOUBT_TEST(UsersTest);
#include "users_test.moc"
