// SPDX-License-Identifier: GPL-3.0-or-later
// The interface between the core and the ledger. The ledger itself is tested in tests/engine/ledger.
#include "engine/runtime/books.h"
#include "support/nodes.h"
#include "support/test_main.h"

using namespace indoubt;
using events::Outcome;
using runtime::Books;
using runtime::Voter;
using tests::A;

namespace {

const base::Currency euros = base::Currency::of("EUR"), yen = base::Currency::of("JPY");
const base::Xid first{base::NodeId::of("T"), 1, 1}, second{base::NodeId::of("T"), 1, 2};

events::PaymentPtr debit(std::vector<std::string> accounts, std::int64_t minor) {
    auto payment = std::make_shared<events::Payment>();
    for (auto& account : accounts) payment->legs.push_back({A, events::LegKind::debit, std::move(account), {minor, euros}});
    return payment;
}

Books with_accounts(Voter voter = Voter::ledger) {
    Books books(voter);
    const auto opened = books.open({{"DE1", "Mara", euros, 1000, -1}, {"JP1", "Kenji", yen, 1000, -1}});
    return opened ? books : Books();
}

}  // namespace

class BooksTest : public QObject {
    Q_OBJECT
  private slots:
    void with_an_external_vote_nothing_is_held_before_the_answer() {
        Books books = with_accounts(Voter::outside);
        const auto branch = debit({"DE1"}, 400);
        std::vector<ledger::Touch> touched;
        QVERIFY(!books.prepare(first, branch, touched));
        QVERIFY(touched.empty());
        QCOMPARE(books.ledger().find("DE1")->held_minor, std::int64_t{0});
        QVERIFY(books.hold(first, branch, touched).vote == events::Vote::yes);
        QCOMPARE(touched.size(), std::size_t{1});
        QCOMPARE(books.ledger().find("DE1")->held_minor, std::int64_t{400});
        Books::Granted nobody;
        books.settle(first, Outcome::commit, nobody);
        QCOMPARE(books.ledger().find("DE1")->posted_minor, std::int64_t{600});
    }
    void the_ledger_answers_at_once_and_a_timeout_releases_other_waiters() {
        Books books = with_accounts();
        std::vector<ledger::Touch> touched;
        QCOMPARE(books.prepare(first, debit({"DE1"}, 700), touched)->vote, events::Vote::yes);
        QCOMPARE(books.prepare(second, debit({"DE1"}, 700), touched)->vote, events::Vote::none);
        Books::Granted granted;
        const auto verdict = books.give_up(second, 1000, granted);
        QCOMPARE(verdict.vote, events::Vote::no);
        QVERIFY(!books.ledger().holds(second));
        books.settle(first, Outcome::abort, granted);
        QCOMPARE(books.ledger().find("DE1")->held_minor, std::int64_t{0});
        QVERIFY(granted.empty());  // no waiter was left
    }
    void a_snapshot_leaves_out_what_its_other_records_post_again() {
        Books books = with_accounts();
        const auto forced = debit({"DE1"}, 400);
        Books::Granted nobody;
        books.post(first, forced, nobody);
        Books again;
        const auto prepared = std::make_shared<events::Record>();
        prepared->payment = forced;
        for (const auto& record : books.snapshot({prepared}).records()) again.restore(record->accounts);
        QCOMPARE(again.ledger().find("DE1")->posted_minor, std::int64_t{1000});
        again.post(first, forced, nobody);
        QVERIFY(again == books);
    }
    void a_branch_that_lost_its_records_holds_what_is_known_here() {
        Books books = with_accounts();
        const auto branch = debit({"DE1", "DE2", "JP1"}, 100);  // DE2 was never opened, JP1 is kept in yen
        QCOMPARE(books.unknown_account(*branch), std::string("DE2"));
        QCOMPARE(books.in_other_currency(*branch)->account, std::string("JP1"));
        books.hold_known_part(first, branch);
        QCOMPARE(books.ledger().find("DE1")->held_minor, std::int64_t{100});
        QCOMPARE(books.ledger().find("JP1")->held_minor, std::int64_t{0});
        QVERIFY(books.open({{"DE2", "Mara", euros, 500, -1}}).ok());
        books.hold_known_part(first, branch);
        QCOMPARE(books.ledger().find("DE1")->held_minor, std::int64_t{100});
        QCOMPARE(books.ledger().find("DE2")->held_minor, std::int64_t{100});
    }
};
INDOUBT_TEST(BooksTest);
#include "books_test.moc"
