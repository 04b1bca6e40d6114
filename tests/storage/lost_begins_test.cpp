// SPDX-License-Identifier: GPL-3.0-or-later
// Payments whose BEGIN was lost with a life of their manager: which they are, and that a search finds them as it finds others.
#include "storage/search/lost_begins.h"

#include <QTemporaryDir>

#include "storage/log_support.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;
using base::NodeId;
using events::SearchTerms;

namespace {

constexpr std::uint32_t cluster = 77;

base::Xid xid_of(base::Incarnation life, std::uint64_t counter, const char* manager = "T") {
    return {NodeId::of(manager), life, counter, cluster};
}

// How it began, in the log of its manager; else the part of a branch.
ports::AppendPtr record_of(std::uint64_t lsn, const base::Xid& xid, bool begins, const std::string& reference = "INV-1") {
    const base::Currency euro = base::Currency::of("EUR");
    events::Payment payment;
    payment.idempotency_key = payment.refs.reference = reference;
    payment.debtor = {"Mara Lindholm", "DE37900000010000471108", ""};
    payment.creditor = {"Velo Atelier", "LU289990000000471200", ""};
    payment.amount = {12000, euro};
    payment.legs = {{NodeId::of("A"), events::LegKind::debit, payment.debtor.account, payment.amount},
                    {NodeId::of("B"), events::LegKind::credit, payment.creditor.account, payment.amount}};
    auto record = std::make_shared<events::Record>();
    record->kind = begins ? events::RecordKind::begin : events::RecordKind::prepared;
    record->coordinator = begins;
    record->xid = xid;
    record->payment = std::make_shared<const events::Payment>(begins ? payment : events::branch_of(payment, NodeId::of("A")));
    auto event = std::make_shared<events::Event>();
    event->node = NodeId::of(begins ? "T" : "A");
    event->incarnation = 1;
    event->seq = event->lsn = lsn;
    event->hlc = event->at_ns = 1'790'000'000'000'000'000 + static_cast<std::int64_t>(lsn);
    event->kind = events::EventKind::append;
    event->durable = record->forced = true;
    event->xid = xid;
    event->payload = events::RecordPtr(std::move(record));
    return event;
}

}  // namespace

class LostBeginsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    std::string path(const char* name) const { return (m_directory.path() + "/" + name).toStdString(); }

    static bool write(WaitedLog& log, const std::vector<base::Xid>& xids, bool begin) {
        std::uint64_t lsn = 0;
        for (const base::Xid& xid : xids) log.log().append(record_of(++lsn, xid, begin), true);
        return log.wait_synced(lsn);
    }

  private slots:
    void a_manager_knows_the_last_one_of_each_life() {
        storage::LogOptions options;
        options.payments_of_search_part = 2;
        {
            WaitedLog log(path("T.db"), options);
            log.log().index_payments();
            QVERIFY(write(log, {xid_of(1, 1), xid_of(1, 2), xid_of(1, 9), xid_of(3, 1), xid_of(4, 1)}, true));
            log.log().close();
        }
        WaitedLog log(path("T.db"), options);
        log.log().index_payments();
        QVERIFY(log.log().catch_up_search(20'000));
        const auto last = log.log().last_begun();
        QVERIFY(last.has_value());
        QCOMPARE(*last, (std::vector<base::Xid>{xid_of(4, 1), xid_of(3, 1), xid_of(1, 9)}));
    }

    void others_name_those_behind_them() {
        WaitedLog log(path("A.db"));
        QVERIFY(write(log,
                      {xid_of(1, 2), xid_of(1, 9), xid_of(1, 10), xid_of(1, 12), xid_of(2, 1), xid_of(3, 1), xid_of(4, 3),
                       xid_of(1, 1, "T2"), xid_of(9, 1, "S")},
                      false));
        QVERIFY(log.log().catch_up(20'000));
        const std::vector<base::Xid> begun{xid_of(4, 1), xid_of(3, 1), xid_of(1, 9)};
        const auto named = [&](base::Incarnation life, std::size_t most) {
            return log.log().named_behind(NodeId::of("T"), life, begun, most).value();
        };
        QCOMPARE(named(5, 100), (std::vector<base::Xid>{xid_of(4, 3), xid_of(2, 1), xid_of(1, 12), xid_of(1, 10)}));
        QCOMPARE(named(4, 100), (std::vector<base::Xid>{xid_of(2, 1), xid_of(1, 12), xid_of(1, 10)}));  // that life still writes
        QCOMPARE(named(5, 2), (std::vector<base::Xid>{xid_of(4, 3), xid_of(2, 1)}));
        QCOMPARE(log.log().named_behind(NodeId::of("T"), 2, {}, 100)->size(), std::size_t{4});  // of a log that was lost: all
    }

    void they_are_searched_like_others() {
        storage::LostBegins lost;
        for (std::uint64_t counter = 1; counter <= 5; ++counter) {
            const auto event = record_of(counter, xid_of(1, counter), false, "INV-" + std::to_string(counter));
            lost.add(event->xid, {event.get(), 1});
        }
        const auto found = [&](const SearchTerms& terms, const base::Xid& before = {}, std::size_t most = 10) {
            std::vector<std::uint64_t> counters;
            for (const auto& xid : lost.search(terms, before, most).xids) counters.push_back(xid.counter);
            return counters;
        };
        using Counters = std::vector<std::uint64_t>;
        const SearchTerms third{.op = SearchTerms::Op::text, .text = events::search_key("INV-3")};
        QCOMPARE(found(third), Counters{3});
        QCOMPARE(found({}), (Counters{5, 4, 3, 2, 1}));
        QCOMPARE(found({}, xid_of(1, 4), 2), (Counters{3, 2}));
        QCOMPARE(lost.search({}, xid_of(1, 4), 2).more_below, xid_of(1, 2));
        // The account of another branch, too.
        QCOMPARE(found({.op = SearchTerms::Op::text, .text = "471200", .to_end = true}).size(), std::size_t{5});
        QCOMPARE(found({.op = SearchTerms::Op::amount, .text = events::amount_key("120")}).size(), std::size_t{5});
        QCOMPARE(found({.op = SearchTerms::Op::amount, .text = events::amount_key("121")}).size(), std::size_t{0});
        QCOMPARE(found({.op = SearchTerms::Op::aborted}).size(), std::size_t{5});  // perhaps
        const std::int64_t second = 1'790'000'000'000'000'002;
        QCOMPARE(found({.op = SearchTerms::Op::begun, .from_ns = second, .until_ns = second}), Counters{2});
    }
};

INDOUBT_TEST(LostBeginsTest);
#include "lost_begins_test.moc"
