// SPDX-License-Identifier: GPL-3.0-or-later
// What a filter matches, the search index of a log finds for it: terms may let more through, and never less.
#include "storage/search/search_part.h"
#include "support/test_main.h"
#include "view/filter/archive_query.h"

using namespace indoubt;

namespace {

constexpr std::int64_t morning_ns = 1'795'000'000'000'000'000;  // 2026-11-18
constexpr std::uint64_t searched_payments = 300;

view::Transaction transaction(std::uint64_t number) {
    static const char* const names[] = {"Mara Lindholm", "Jörg Müller", "李小明", "Ольга Иванова", "Tom Mitt"};
    const base::Currency currency = base::Currency::of(number % 4 == 0 ? "JPY" : "EUR");
    events::Payment payment;
    payment.idempotency_key = "key-" + std::to_string(number);
    payment.refs.reference = "INV-" + std::to_string(1000 + number);
    payment.refs.end_to_end_id = "E2E/" + std::to_string(number * 31);
    payment.refs.file = "wages.xml";
    payment.debtor = {names[number % 5], "DE37 9000 0000 " + std::to_string(10'000'000 + number * 77), "INDODEFFXXX"};
    payment.creditor = {"Hafenbank", number % 2 == 0 ? "12-3456-7" : "LU289990000000471200", "INDOLULL"};
    payment.amount = {static_cast<std::int64_t>(number * 100), currency};
    payment.legs = {{base::NodeId::of("A"), events::LegKind::debit, payment.debtor.account, payment.amount},
                    {base::NodeId::of("B"), events::LegKind::credit, payment.creditor.account, {payment.amount.minor - 50, currency}},
                    {base::NodeId::of("C"), events::LegKind::fee, "C-1", {50, currency}}};
    view::Transaction tx;
    tx.xid = {base::NodeId::of("T"), 1, number, 99};
    tx.payment = std::make_shared<const events::Payment>(std::move(payment));
    tx.state = number % 7 == 0 ? view::PaymentState::aborted : view::PaymentState::committed;
    if (number % 7 == 0) tx.refusal = events::Refusal::insufficient_funds, tx.reason = "insufficient funds";
    tx.decision = number % 7 == 0 ? events::Outcome::abort : events::Outcome::commit;
    tx.begun_hlc = morning_ns + static_cast<std::int64_t>(number) * 60'000'000'000;
    return tx;
}

storage::GrowingPart part_of(const std::vector<view::Transaction>& all) {
    storage::GrowingPart part;
    for (const auto& tx : all) {
        const std::string searched = storage::searched_in(*tx.payment);
        part.add(tx.xid, tx.begun_hlc, searched, storage::sequences_of(searched));
        if (tx.state != view::PaymentState::aborted) continue;
        events::Record decision;
        decision.refusal = tx.refusal;
        part.add_later(tx.xid, storage::sequences_of_abort(decision));
    }
    return part;
}

}  // namespace

class PastTermsTest : public QObject {
    Q_OBJECT

  private slots:
    void what_matches_is_found_data() {
        QTest::addColumn<bool>("narrow");  // few others are found with it
        for (const char* filter : {"ref:INV-1017",
                                   "ref:inv-10*",
                                   "ref:*1044",
                                   "e2e:310",
                                   "file:wages",
                                   "party:lindholm",
                                   "party:\"Mu\u0308ller\"",
                                   "party:李",
                                   "party:\"ольга и\"",
                                   "bic:indolull",
                                   "account:\"12-3456\"",
                                   "account:\"DE37 9000\"",
                                   "account:*1200",
                                   "account:\"IBAN LU28 9990\"",
                                   "amount:17",
                                   "amount:17.00EUR",
                                   "amount:100..200",
                                   "amount>250",
                                   "currency:JPY",
                                   "state:aborted",
                                   "state:committed,aborted",
                                   "state:committed",
                                   "is:finished",
                                   "insufficient",
                                   "reason:funds",
                                   "\"17 muller\" or (\"17\" \"muller\")",
                                   "party:mara amount:25,30,35",
                                   "not party:mara",
                                   "-state:aborted lindholm",
                                   "1000",
                                   "\"0.50\"",
                                   "c",
                                   "*",
                                   "mit",
                                   "eur",
                                   "12-3456-7",
                                   "at:2026-11-18",
                                   "since:3h party:mara",
                                   "at>2026-11-18T12:00Z",
                                   "took<1h",
                                   "node:T",
                                   "ref:*"})
            QTest::addRow("%s", filter) << false;
        for (const char* filter :
             {"ref:INV-1017", "party:李", "state:aborted", "amount:11 party:müller", "\"INV-1203\"", "account:*1200 ref:INV-1201"})
            QTest::addRow("%s, and few others", filter) << true;
    }
    void what_matches_is_found() {
        QFETCH(bool, narrow);
        const QString text = QString::fromUtf8(QTest::currentDataTag()).remove(", and few others");
        const auto filter = view::Filter::parse(text.toStdString());
        QVERIFY2(filter.ok(), filter.ok() ? "" : filter.error().message.c_str());
        std::vector<view::Transaction> all;
        for (std::uint64_t number = 1; number <= searched_payments; ++number) all.push_back(transaction(number));
        storage::GrowingPart part = part_of(all);
        view::FilterContext context;
        context.now_hlc = all.back().begun_hlc + 1'000'000'000;
        const auto query = view::archive_query(*filter, context);
        QVERIFY(query.finished);
        std::size_t candidates = 0, matches = 0;
        std::vector<bool> fit(all.size());
        QVERIFY(storage::each_fitting(query.terms, part.payments(), part,
                                      [&](std::size_t place) { return fit[place] = true, ++candidates, true; }));
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (!filter->matches(all[i], context)) continue;
            ++matches;
            QVERIFY2(fit[i], qPrintable(QString("payment %1").arg(i + 1)));
        }
        if (narrow) QVERIFY2(matches > 0 && candidates <= matches + 5, qPrintable(QString("%1 of %2").arg(matches).arg(candidates)));
    }

    void only_open_payments_are_looked_for_in_no_log() {
        for (const char* text : {"state:in-doubt", "is:stuck", "is:blocked party:mara"})
            QVERIFY2(!view::archive_query(*view::Filter::parse(text), {}).finished, text);
        for (const char* text : {"not is:stuck", "is:stuck or party:mara", "state:committed"})
            QVERIFY2(view::archive_query(*view::Filter::parse(text), {}).finished, text);
    }
};

INDOUBT_TEST(PastTermsTest);
#include "past_terms_test.moc"
