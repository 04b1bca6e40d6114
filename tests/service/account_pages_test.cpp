// SPDX-License-Identifier: GPL-3.0-or-later
// A page of an account's history is returned only if the participant's log could be read.
#include "service/grpc/handlers.h"
#include "service/log_host.h"
#include "support/test_main.h"
#include "view/script.h"

using namespace indoubt;

class AccountPagesTest : public QObject {
    Q_OBJECT

    class Host : public tests::LogHost {
      public:
        using LogHost::LogHost;
        bool broken = false;
        base::Result<Records> records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) override {
            if (broken && most > 0) return base::unavailable("the disk does not answer");
            return LogHost::records(node, from_lsn, most);
        }
        Past past;
        Past past_account(base::NodeId, const std::string&, std::size_t, std::uint64_t) override { return past; }
    };

  private slots:
    void a_read_error_is_not_reported_as_the_whole_history() {
        tests::Script s;
        s.commit(s.xid(1), s.payment("INV-1"));
        Host host(s.log);
        const auto row = tests::fold(s.log).account(s.A, tests::mara);
        QVERIFY(row);
        v1::GetAccountHistoryReply reply;
        QVERIFY(operators::older_bookings(host, *row, s.now, reply).ok());
        host.broken = true;
        QVERIFY(!operators::older_bookings(host, *row, s.now, reply).ok());
    }

    // After a log loss, the node recovered its bookings from other logs and an operator reopened the account. The view began later.
    void bookings_before_a_reopening_are_not_in_the_history() {
        tests::Script s(false);
        s.account_lines = false;
        s.start();
        s.commit(s.xid(1), s.payment("INV-1"));
        events::Record opening;
        opening.kind = events::RecordKind::account;
        opening.accounts = {{tests::mara, "Mara Lindholm", base::Currency::of("EUR"), 248000, -1}};
        s.append(s.A, opening);
        Host host(s.log);
        for (const auto& event : s.log)
            if (event.node == s.A && event.record() && (!event.xid.empty() || !event.record()->accounts.empty()))
                host.past.events.push_back(event);
        const std::int64_t paid = -12000;
        view::AccountRow row;
        row.node = s.A;
        row.account = tests::mara;
        row.currency = base::Currency::of("EUR");
        row.posted_minor = 248000 + paid;
        std::vector<view::Posting> postings;
        operators::complete_history(host, row, postings, view::View::npos);
        QCOMPARE(row.opening_minor, 248000);
        QCOMPARE(postings.size(), std::size_t{1});
        QCOMPARE(postings[0].amount_minor, paid);
        QCOMPARE(postings[0].balance_minor, row.posted_minor);
    }
};

INDOUBT_TEST(AccountPagesTest);
#include "account_pages_test.moc"
