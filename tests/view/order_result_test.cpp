// SPDX-License-Identifier: GPL-3.0-or-later
// The result of an operator action. An action may have been rejected even though its payment committed.
#include "view/audit/order_result.h"

#include "events/notes.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/filter/order_filter.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::tests;
using events::OrderKind;

namespace {

// All in doubt while T is down.
struct Ordered {
    Script s;
    base::Xid xid = s.xid(1);
    events::PaymentPtr payment = s.payment("INV-2042");

    Ordered() {
        s.all_yes(xid, payment);
        s.sync(s.T);
        s.crash(s.T);
    }
    view::GivenOrder order(base::NodeId node, const std::string& actor, const std::string& action) {
        events::Record record;
        record.kind = RecordKind::order;
        record.forced = true;
        record.xid = xid;
        events::OperatorNote note{actor, "the customer waits", "", action, "", 0};
        const view::View now = fold(s.log);
        note.evidence = events::text(view::evidence_of(*now.find(xid), now.nodes()));
        record.order = std::make_shared<events::OperatorNote>(tests::typed(note));
        s.append(node, std::move(record));
        s.sync(node);
        view::GivenOrder last;
        for (const auto& event : s.log)
            if (auto given = view::given_order(event)) last = std::move(*given);
        return last;
    }
    QString result(const view::GivenOrder& order) const {
        return QString::fromStdString(view::result_of(order, fold(s.log).find(xid), [this] { return s.log; }));
    }
};

std::string word_of(OrderKind kind) { return std::string(events::word(kind)); }

}  // namespace

class OrderResultTest : public QObject {
    Q_OBJECT
  private slots:
    void a_request_says_how_it_was_answered() {
        const std::string wanted = "ask to force ROLLBACK at A";
        Ordered at;
        const auto first = at.order(at.s.A, "ana", wanted);
        QCOMPARE(at.result(first), QStringLiteral("waits for a second person"));
        QCOMPARE(at.result(at.order(at.s.A, "ben", word_of(OrderKind::decline_request))), QStringLiteral("done"));
        QCOMPARE(at.result(first), QStringLiteral("declined"));
        const auto second = at.order(at.s.A, "ana", wanted);
        QCOMPARE(at.result(first), QStringLiteral("declined"));  // also when it is no longer the last one
        at.order(at.s.A, "ana", word_of(OrderKind::decline_request));
        QCOMPARE(at.result(second), QStringLiteral("withdrawn"));
        const auto third = at.order(at.s.A, "ana", wanted), approval = at.order(at.s.A, "ben", word_of(OrderKind::approve_request));
        QCOMPARE(at.result(approval), QStringLiteral("without effect"));
        at.s.force(at.xid, at.payment, at.s.A, events::Outcome::abort, "ana");
        QCOMPARE(at.result(approval), QStringLiteral("done"));
        QCOMPARE(at.result(third), QStringLiteral("approved"));
        QCOMPARE(at.result(first), QStringLiteral("declined"));
        QCOMPARE(at.result(second), QStringLiteral("withdrawn"));
        at.order(at.s.A, "ana", "ask to force COMMIT at B");
        QCOMPARE(at.result(third), QStringLiteral("approved"));
        QCOMPARE(at.result(approval), QStringLiteral("done"));
    }
    void an_invalidated_request_stays_so_when_the_next_one_is_approved() {
        const std::string wanted = "ask to force ROLLBACK at A";
        Ordered at;
        const auto first = at.order(at.s.A, "ana", wanted);
        at.s.restart(at.s.T);
        at.s.crash(at.s.T);
        const auto second = at.order(at.s.A, "ana", wanted), approval = at.order(at.s.A, "ben", word_of(OrderKind::approve_request));
        const auto third = at.order(at.s.A, "ana", wanted);  // the branch could not be reached
        at.order(at.s.A, "ben", word_of(OrderKind::approve_request));
        at.s.force(at.xid, at.payment, at.s.A, events::Outcome::abort, "ana");
        QCOMPARE(at.result(first), QStringLiteral("lapsed"));
        QCOMPARE(at.result(second), QStringLiteral("without effect"));
        QCOMPARE(at.result(approval), QStringLiteral("without effect"));
        QCOMPARE(at.result(third), QStringLiteral("approved"));
    }
    // A log is unreadable, or the view has received only one note.
    void the_result_is_unknown_if_the_records_are_unavailable() {
        view::GivenOrder order;
        order.xid = Script().xid(1);
        auto remarked = std::make_shared<view::Transaction>();
        remarked->xid = order.xid;
        const auto none = [] { return std::vector<events::Event>(); };
        for (const auto kind : {OrderKind::abort, OrderKind::force_commit, OrderKind::approve_request}) {
            order.action = word_of(kind);
            QCOMPARE(view::result_of(order, nullptr, none), std::string("not known"));
            QCOMPARE(view::result_of(order, remarked, none), std::string("not known"));
        }
        order.action = "note";
        QCOMPARE(view::result_of(order, nullptr, none), std::string("done"));
        QCOMPARE(view::result_of(order, remarked, none), std::string("done"));
        Ordered at;
        const auto first = at.order(at.s.A, "ana", "ask to force COMMIT");
        at.order(at.s.A, "ben", word_of(OrderKind::decline_request));
        at.order(at.s.A, "ana", "ask to force COMMIT");
        QCOMPARE(view::result_of(first, fold(at.s.log).find(at.xid), none), std::string("not known"));
    }
    void a_request_whose_facts_have_changed_is_invalidated() {
        Ordered at;
        const auto asked = at.order(at.s.A, "ana", "ask to force COMMIT");
        at.s.restart(at.s.T);
        QCOMPARE(at.result(asked), QStringLiteral("lapsed"));
    }
    void a_rejected_action_stays_rejected_however_its_payment_ends() {
        Ordered at;
        QCOMPARE(at.result(at.order(at.s.A, "ana", "refused: abort")), QStringLiteral("refused"));
        QCOMPARE(at.result(at.order(at.s.A, "ana", "note")), QStringLiteral("done"));
    }
    void an_abort_that_came_too_late_had_no_effect() {
        Script s;
        const auto pay = s.payment("INV-2042");
        view::GivenOrder abort;
        abort.action = word_of(OrderKind::abort);
        abort.xid = s.xid(1);
        const auto result = [&] { return QString::fromStdString(view::result_of(abort, fold(s.log).find(s.xid(1)), {})); };
        s.all_yes(s.xid(1), pay);
        QCOMPARE(result(), QStringLiteral("not settled yet"));
        s.decide_commit(s.xid(1));
        QCOMPARE(result(), QStringLiteral("without effect"));
    }
    void an_action_without_a_payment_shows_its_setting_or_done() {
        view::GivenOrder order;
        order.action = "restart node B";
        QCOMPARE(view::result_of(order, nullptr, {}), std::string("done"));
        order.action = "set account";
        order.outcome = "one debit at a time";
        QCOMPARE(view::result_of(order, nullptr, {}), order.outcome);
        QCOMPARE(view::shown_result(order), order.outcome);  // it has no result of its own
    }
};

INDOUBT_TEST(OrderResultTest);
#include "order_result_test.moc"
