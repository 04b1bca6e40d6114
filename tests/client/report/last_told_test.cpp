// SPDX-License-Identifier: GPL-3.0-or-later
// What a customer was told last, and when: of one payment's orders.
#include "events/second_person.h"
#include "support/test_main.h"
#include "view/advice/told.h"

using namespace indoubt;
using events::OrderKind;

namespace {

view::GivenOrder given(std::int64_t hlc, std::string action, const char* actor, std::string reason) {
    view::GivenOrder order;
    order.hlc = hlc;
    order.action = std::move(action);
    order.actor = actor;
    order.reason = std::move(reason);
    return order;
}

}  // namespace

class LastToldTest : public QObject {
    Q_OBJECT
  private slots:
    void what_was_told_before_an_approval_has_the_time_of_who_wrote_it() {
        const std::string reason = events::forced_and_told("the customer waits", "we call back");
        const std::string forced(events::word(OrderKind::force_rollback));
        std::vector<view::GivenOrder> orders{
            given(100, events::text(events::Asked{OrderKind::force_rollback, base::NodeId::of("A")}), "ben", reason),
            given(200, std::string(events::word(OrderKind::approve_request)), "ana", ""),
            given(201, forced, "ben", events::text(events::Approved{"ana", reason}))};
        auto told = advice::last_told({orders.front()});  // nobody has answered it
        QVERIFY(told);
        QCOMPARE(told->sentences, std::vector<std::string>{"we call back"});
        told = advice::last_told(orders);
        QVERIFY(told);
        QCOMPARE(told->hlc, std::int64_t{100});
        QCOMPARE(told->by, std::string("ben"));
        QCOMPARE(told->sentences, std::vector<std::string>{"we call back"});

        // What somebody told them while the request was open came later.
        orders.push_back(given(150, std::string(events::word(OrderKind::note)), "cem", events::told_note({"It takes until noon."})));
        told = advice::last_told(orders);
        QCOMPARE(told->by, std::string("cem"));
        QCOMPARE(told->hlc, std::int64_t{150});
    }
};

INDOUBT_TEST(LastToldTest);
#include "last_told_test.moc"
