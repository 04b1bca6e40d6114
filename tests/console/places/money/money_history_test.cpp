// SPDX-License-Identifier: GPL-3.0-or-later
// A console that never received an account's bookings loads them back to the first one, with their payments.
#include <span>

#include "client/fake_cluster.h"
#include "places/money/bookings.h"
#include "places/money/money_place.h"
#include "service/hub/folded.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "view/script.h"

using namespace indoubt;
using namespace indoubt::console;

namespace {

// Its logs have everything that a script has written, including events that were not delivered yet.
class BookingsCluster : public tests::FakeCluster {
  public:
    explicit BookingsCluster(const tests::Script& script) : m_view(tests::fold(script.log)) {}
    bool complete = true;  // false: its log has lost its beginning

    base::Result<client::AccountHistory> older_bookings(base::NodeId node, const std::string& account, std::int64_t before) override {
        client::AccountHistory history;
        auto booked = m_view.postings(node, account);
        std::erase_if(booked, [before](const view::Posting& posting) { return posting.hlc >= before; });
        const std::size_t first = booked.size() - std::min(booked.size(), of_a_page);
        for (const auto& posting : std::span(booked).subspan(first))
            history.postings.push_back({posting.hlc, posting.xid, posting.amount_minor, 0});
        if (complete && first > 0) history.older_hlc = history.postings.front().hlc;
        history.complete = complete && history.older_hlc == 0;
        return history;
    }

  private:
    static constexpr std::size_t of_a_page = 2;
    const view::View m_view;
};

std::vector<events::Event> deliveredLate(const std::vector<events::Event>& before) {
    operators::Folded folded;
    for (const auto& event : before) folded.fold(events::Event(event));
    return folded.restate();
}

QString written(const std::vector<view::Posting>& postings) {
    QStringList lines;
    for (const auto& one : postings)
        lines << QStringLiteral("%1: %2 = %3").arg(one.xid.counter).arg(one.amount_minor).arg(one.balance_minor);
    return lines.join(QStringLiteral(", "));
}

}  // namespace

class MoneyHistoryTest : public QObject {
    Q_OBJECT
    static constexpr std::uint64_t open = 2;

    // Checks the bookings in a console that connects after the `first` events and then receives the rest.
    static void compare(const tests::Script& script, std::size_t first) {
        const auto node = script.A;
        const auto late = script.log.begin() + static_cast<std::ptrdiff_t>(first);
        shell::Parts parts;
        parts.executor.setClient(std::make_shared<BookingsCluster>(script));
        parts.feed.inject(deliveredLate({script.log.begin(), late}));
        QTRY_VERIFY(parts.feed.view().account(node, tests::mara));
        money::Bookings bookings(parts.context, nullptr);
        const auto show = [&] { bookings.show(*parts.feed.view().account(node, tests::mara)); };
        show();
        const view::View then = tests::fold({script.log.begin(), late}), now = tests::fold(script.log);
        const QString all = written(then.postings(node, tests::mara));
        const auto reported = connect(&bookings, &money::Bookings::changed, &bookings, [&] {
            QVERIFY2(all.endsWith(written(bookings.all())), qPrintable(written(bookings.all())));  // a partial result must be correct too
        });
        bookings.want(100);
        QTRY_VERIFY(bookings.whole());
        QCOMPARE(written(bookings.all()), all);
        disconnect(reported);
        parts.feed.inject({late, script.log.end()});
        QTRY_COMPARE(parts.feed.view().last_hlc(), now.last_hlc());
        show();
        QCOMPARE(written(bookings.all()), written(now.postings(node, tests::mara)));
        QVERIFY(bookings.whole());
    }

  private slots:
    void bookings_after_that_of_an_open_payment_are_not_omitted() {
        tests::Script s;
        s.commit(s.xid(1), s.payment("OLD-1", 1000));
        const auto stuck = s.payment("OPEN-2", 2000);  // B and C never receive its decision
        s.all_yes(s.xid(open), stuck);
        s.decide_commit(s.xid(open));
        s.take_commit(s.xid(open), stuck, s.A, s.send_decision(s.xid(open), s.A, events::MessageKind::commit));
        for (std::uint64_t i = 3; i <= 5; ++i) s.commit(s.xid(i), s.payment("OLD-" + std::to_string(i), 1000 * static_cast<int>(i)));
        const std::size_t first = s.log.size();
        s.commit(s.xid(6), s.payment("NEW-6", 6000));
        compare(s, first);
    }

    void an_open_payment_may_have_waited_for_long_before_it_was_booked() {
        tests::Script s;
        const auto stuck = s.payment("OPEN-2", 2000);
        s.all_yes(s.xid(open), stuck);
        for (std::uint64_t i = 3; i <= 7; ++i) s.commit(s.xid(i), s.payment("OLD-" + std::to_string(i), 1000));
        s.decide_commit(s.xid(open));
        s.take_commit(s.xid(open), stuck, s.A, s.send_decision(s.xid(open), s.A, events::MessageKind::commit));
        const std::size_t first = s.log.size();
        s.commit(s.xid(8), s.payment("NEW-8", 1000));
        compare(s, first);
    }

    void a_booking_read_from_the_log_before_its_event_is_listed_once() {
        tests::Script s;
        s.commit(s.xid(1), s.payment("OLD-1", 1000));
        const auto payment = s.payment("OPEN-2", 2000);
        s.all_yes(s.xid(open), payment);
        const std::size_t first = s.log.size();
        s.decide_commit(s.xid(open));
        s.all_committed(s.xid(open), payment, false);
        compare(s, first);
    }

    void a_damaged_log_may_not_reach_back_to_the_opening() {
        tests::Script s;
        s.commit(s.xid(1), s.payment("OLD-1", 1000));
        shell::Parts parts;
        const auto cluster = std::make_shared<BookingsCluster>(s);
        cluster->complete = false;
        parts.executor.setClient(cluster);
        parts.feed.inject(deliveredLate(s.log));
        QTRY_VERIFY(parts.feed.view().account(s.A, tests::mara));
        money::Bookings bookings(parts.context, nullptr);
        bookings.show(*parts.feed.view().account(s.A, tests::mara));
        bookings.want(100);
        QTRY_COMPARE(bookings.all().size(), std::size_t{1});
        QVERIFY(!bookings.whole());
    }

    void after_a_restart_the_list_goes_back_to_the_first_booking() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        const auto pay = [&](const char* reference) {
            const auto paid = cluster.client().submit(tests::story_payment(reference, 1000), std::nullopt, client::Wait::applied);
            return paid.ok() && paid->outcome == events::Outcome::commit;
        };
        QVERIFY(pay("OLD-1") && pay("OLD-2") && pay("OLD-3"));
        cluster.stop();
        auto options = cluster.options();
        options.retold_events_max = 0;  // as with a large log, finished payments are not replayed
        QVERIFY(cluster.start(options).ok());

        shell::Parts parts;
        const std::shared_ptr<client::OperatorClient> client(std::shared_ptr<void>(), &cluster.client());
        parts.executor.setClient(client);
        parts.feed.attach(client);
        const auto node = base::NodeId::of("A");
        const std::string mara = "DE37900000010000471108";
        QTRY_VERIFY_WITH_TIMEOUT(parts.feed.view().account(node, mara), 10'000);
        QVERIFY(parts.feed.view().postings(node, mara).empty());
        {
            money::MoneyPlace place(parts.context);
            place.resize(1368, 828);
            place.show();
            place.activate();
            parts.selection.selectAccount(node, QString::fromStdString(mara));
            const auto* table = place.findChild<widgets::DataTable*>(QStringLiteral("accountHistoryTable"));
            const auto column = [&](const char* name) {
                QStringList cells;
                for (int row = 0; row < table->model()->rowCount(); ++row)
                    cells << table->model()->index(row, table->columnOf(name)).data().toString();
                return cells.join(QStringLiteral(" | "));
            };
            QTRY_VERIFY_WITH_TIMEOUT(column("reference").startsWith(QStringLiteral("OLD-3 | OLD-2 | OLD-1")), 15'000);
            QTRY_COMPARE(column("with"), QStringLiteral("Velo Atelier | Velo Atelier | Velo Atelier | at opening"));
            QCOMPARE(column("balance"), QStringLiteral("2,450.00 EUR | 2,460.00 EUR | 2,470.00 EUR | 2,480.00 EUR"));

            // New bookings appear above them.
            QVERIFY(pay("NEW-1"));
            QTRY_VERIFY_WITH_TIMEOUT(column("reference").startsWith(QStringLiteral("NEW-1 | OLD-3 | OLD-2 | OLD-1")), 15'000);
            QVERIFY(column("balance").startsWith(QStringLiteral("2,440.00 EUR | 2,450.00 EUR")));
        }
        parts.feed.detach();
        parts.executor.setClient(nullptr);
    }
};

INDOUBT_TEST(MoneyHistoryTest);
#include "money_history_test.moc"
