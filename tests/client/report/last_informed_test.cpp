// SPDX-License-Identifier: GPL-3.0-or-later
// Derives from a payment's operator actions what the customer was last told, and when.
#include "events/notes.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/advice/customer.h"

using namespace indoubt;
using events::OrderKind;

namespace {

view::GivenOrder given(std::int64_t hlc, std::string action, const char* actor, std::string reason) {
    view::GivenOrder order;
    order.hlc = hlc;
    order.action = std::move(action);
    order.actor = actor;
    order.reason = std::move(reason);
    tests::add_facts(order);
    return order;
}

}  // namespace

class LastInformedTest : public QObject {
    Q_OBJECT
  private slots:
    void information_given_before_an_approval_has_the_time_of_the_request() {
        const std::string reason = events::request_reason(OrderKind::force_rollback, "the customer waits", {"we call back"});
        const std::string forced(events::word(OrderKind::force_rollback));
        std::vector<view::GivenOrder> orders{given(100, "ask to force ROLLBACK at A", "ben", reason),
                                             given(200, std::string(events::word(OrderKind::approve_request)), "ana", ""),
                                             given(201, forced, "ben", "approved by ana:\u00a0" + reason)};
        auto informed = advice::last_informed({orders.front()});  // the request is unanswered
        QVERIFY(informed);
        QCOMPARE(informed->sentences, std::vector<Text>{"we call back"});
        informed = advice::last_informed(orders);
        QVERIFY(informed);
        QCOMPARE(informed->hlc, std::int64_t{100});
        QCOMPARE(informed->by, std::string("ben"));
        QCOMPARE(informed->sentences, std::vector<Text>{"we call back"});

        // Information given while the request was open is more recent.
        orders.push_back(given(150, std::string(events::word(OrderKind::note)), "cem",
                               events::request_reason(events::OrderKind::note, {}, {"It takes until noon."})));
        informed = advice::last_informed(orders);
        QCOMPARE(informed->by, std::string("cem"));
        QCOMPARE(informed->hlc, std::int64_t{150});
    }
};

INDOUBT_TEST(LastInformedTest);
#include "last_informed_test.moc"
