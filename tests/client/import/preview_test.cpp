// SPDX-License-Identifier: GPL-3.0-or-later
// The preview of a file agrees with what the import then does.
#include "client/import/preview.h"

#include <functional>

#include "base/account_number.h"
#include "base/prng.h"
#include "client/fake_cluster.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::workload;
using tests::FakeCluster;

namespace {

constexpr std::int64_t preview_now = 1'795'167'047'000'000'000;  // 2026-11-20T09:30:47Z
constexpr int row_kinds = 16;

const std::string payer = "DE37900000010000471108", shop = "LU289990000000471200", nobody = "NL36KSTL0000471300";

FakeCluster cluster_for_preview(std::int64_t payer_minor = 1'000'000) {
    FakeCluster cluster;
    cluster.today = "2026-11-20";
    const auto eur = base::Currency::of("EUR");
    const auto a = base::NodeId::of("A"), b = base::NodeId::of("B"), c = base::NodeId::of("C");
    cluster.accounts_open[{a, payer}] = {eur, payer_minor};
    cluster.accounts_open[{b, shop}] = {eur, 0};
    cluster.accounts_open[{b, "4711@BLACLUL0"}] = {eur, 0};
    cluster.accounts_open[{c, "4711@KSTLNLA0"}] = {eur, 0};
    return cluster;
}

client::SubmitReply repeats(events::Outcome outcome) {
    client::SubmitReply reply;
    reply.xid = {base::NodeId::of("T"), 1, 7};
    reply.outcome = outcome;
    reply.duplicate = outcome == events::Outcome::commit;
    if (outcome == events::Outcome::abort) reply.refusal = events::Refusal::suspected_duplicate;
    reply.earlier = client::EarlierPayment{reply.xid, "2026-11-18", "", "E2E-0", "Invoice 17", "first.csv"};
    return reply;
}

PaymentOrder order_of_kind(int kind, std::uint32_t position, FakeCluster& cluster) {
    PaymentOrder order;
    order.position = position;
    order.where = "line " + std::to_string(position + 1);
    order.refs.end_to_end_id = "E2E-" + std::to_string(position);
    order.debtor = {"Mara", payer, ""};
    order.creditor = {"Velo", shop, ""};
    order.amount = {100 + position, base::Currency::of("EUR")};
    const std::string id = order.refs.end_to_end_id;
    switch (kind) {
        case 1:
            order.execution_date = "2026-11-20";
            break;
        case 2:
            order.execution_date = "2010-11-25";
            break;
        case 3:
            cluster.compared[id] = repeats(events::Outcome::commit);
            break;
        case 4:
            cluster.compared[id] = repeats(events::Outcome::abort);
            break;
        case 5:
            order.creditor.account = nobody;
            break;
        case 6:
            order.creditor.account = "LU479990000000990003";
            break;  // wrong check digits
        case 7:
            order.creditor.account = "4711";
            break;  // at two banks
        case 8:
            order.creditor = {"Velo", "4711", "KSTLNLA0XXX"};
            break;
        case 9:
            order.creditor = order.debtor;
            break;
        case 10:
            order.amount.currency = base::Currency::of("USD");
            break;
        case 11:
            order.creditor.bic = "BANKDEFFXXX";
            break;  // rejected by the mapping
        case 12:
            order.execution_date = "2027-01-03";
            break;
        case 13:  // would be rejected on its execution date, so it is rejected now
            order.execution_date = "2027-01-03";
            order.creditor.account = nobody;
            break;
        case 14:  // already scheduled
            order.execution_date = "2027-01-03";
            cluster.compared[id] = repeats(events::Outcome::none);
            cluster.compared[id].parked_until = order.execution_date;
            break;
        case 15:
            order.withheld = "cancelled in the list";
            break;
        default:
            break;
    }
    return order;
}

PaymentFile file_of_kinds(const std::vector<int>& kinds, FakeCluster& cluster) {
    PaymentFile file;
    file.name = "mixed.csv";
    file.batches.push_back({"", static_cast<std::uint32_t>(kinds.size()), ""});
    for (const int kind : kinds) file.orders.push_back(order_of_kind(kind, static_cast<std::uint32_t>(file.orders.size() + 1), cluster));
    return file;
}

Mapping mapping_for_preview() { return Mapping(FakeCluster::shape()); }

ImportOptions options_for_preview() {
    ImportOptions options;
    options.now_ns = preview_now;
    options.patience_ms = 200;
    return options;
}

Fate fate_in_the_import(const OrderResult& result) {
    if (result.outcome == OrderOutcome::scheduled) return Fate::ahead;
    if (result.duplicate) return Fate::paid_before;
    if (result.suspected) return Fate::suspected;
    if (result.outcome == OrderOutcome::committed) return Fate::now;
    return result.outcome == OrderOutcome::rejected ? Fate::refused : Fate::unknown;
}

}  // namespace

class PreviewTest : public QObject {
    Q_OBJECT
  private slots:
    void the_preview_agrees_with_the_import() {
        for (std::uint64_t seed = 1; seed <= 60; ++seed) {
            base::Prng prng(seed);
            FakeCluster cluster = cluster_for_preview(seed % 7 < 3 ? 500 : 1'000'000);
            std::vector<int> kinds;
            kinds.reserve(20);
            for (int i = 0; i < 20; ++i) kinds.push_back(static_cast<int>(prng.below(row_kinds)));
            const PaymentFile file = file_of_kinds(kinds, cluster);
            Mapping mapping(FakeCluster::shape());
            if (seed % 2 == 0) QVERIFY(mapping.read("default=refuse").ok());
            ImportOptions options = options_for_preview();
            if (seed % 3 == 0) options.answered = {base::DoubtKind::duplicate};
            if (seed % 5 == 0) options.open_accounts = "10.00";
            options.open_payees = seed % 4 == 0;

            const std::size_t accounts = cluster.accounts_open.size();
            const auto preview = preview_file(cluster, file, mapping, options);
            QVERIFY2(preview.ok(), preview.ok() ? "" : preview.error().message.c_str());
            QVERIFY(cluster.seen.empty() && cluster.accounts_open.size() == accounts);

            const auto report = import_payments(cluster, file, mapping, options);
            QVERIFY(report.ok());
            QCOMPARE(preview->accounts_to_open, report->accounts_opened);
            QCOMPARE(preview->rows.size(), report->results.size());
            for (std::size_t i = 0; i < preview->rows.size(); ++i) {
                const PreviewRow& said = preview->rows[i];
                const OrderResult& done = report->results[i];
                const std::string what = "seed " + std::to_string(seed) + ", row " + std::to_string(i + 1) + ", kind " +
                                         std::to_string(kinds[i]) + ": said " + std::string(word(said.fate)) + " " + said.code + ", was " +
                                         std::string(word(done.outcome)) + " " + done.code + " " + done.reason;
                QVERIFY2(said.fate == fate_in_the_import(done) && said.code == done.code && said.position == done.position, what.c_str());
                QVERIFY2(said.earlier.has_value() == done.earlier.has_value(), what.c_str());
                QVERIFY2(said.fate != Fate::now || said.remark == done.remark, what.c_str());
            }
        }
    }

    void it_counts_and_sums_each_fate_by_currency_and_shows_exceptions_first() {
        FakeCluster cluster = cluster_for_preview();
        const PaymentFile file = file_of_kinds({0, 3, 10, 4, 0, 5}, cluster);
        const auto preview = preview_file(cluster, file, mapping_for_preview(), options_for_preview());
        QVERIFY(preview.ok());
        const auto eur = base::Currency::of("EUR"), usd = base::Currency::of("USD");
        QCOMPARE(preview->total(Fate::now).payments, std::uint64_t{2});
        QCOMPARE(events::in(preview->total(Fate::now).sums, eur), std::int64_t{101 + 105});
        QCOMPARE(preview->total(Fate::refused).payments, std::uint64_t{2});
        QCOMPARE(events::in(preview->total(Fate::refused).sums, eur), std::int64_t{106});
        QCOMPARE(events::in(preview->total(Fate::refused).sums, usd), std::int64_t{103});
        QCOMPARE(preview->strangers, std::size_t{1});
        QVERIFY((preview->exceptions_first() == std::vector<std::size_t>{2, 5, 3, 1, 0, 4}));
    }

    void two_invoices_of_one_amount_are_no_repetition_where_rows_have_no_ids() {
        FakeCluster cluster = cluster_for_preview();
        PaymentFile file = file_of_kinds({0, 0, 0}, cluster);
        for (PaymentOrder& order : file.orders) {
            order.refs.end_to_end_id = "NOTPROVIDED";
            order.amount.minor = 100;
            order.refs.reference = order.position == 1 ? "Invoice 11" : "Invoice 12";
        }
        const auto preview = preview_file(cluster, file, mapping_for_preview(), options_for_preview());
        QVERIFY(preview.ok());
        QVERIFY(!preview->rows[1].doubt);
        QVERIFY2(preview->rows[2].reason.ends_with("on line 3"), preview->rows[2].reason.c_str());
    }

    void a_cancelled_row_that_still_waits_from_an_earlier_import_says_so() {
        FakeCluster cluster = cluster_for_preview();
        const PaymentFile file = file_of_kinds({15, 15}, cluster);
        auto kept = std::make_shared<events::Payment>();
        kept->refs = file.orders[0].refs;
        kept->debtor = file.orders[0].debtor;
        kept->creditor = file.orders[0].creditor;
        kept->amount = file.orders[0].amount;
        kept->execution_date = "2026-12-03";
        cluster.waiting["earlier"] = kept;
        const auto preview = preview_file(cluster, file, mapping_for_preview(), options_for_preview());
        QVERIFY(preview.ok() && preview->total(Fate::refused).payments == 1);
        QVERIFY(preview->rows[0].contradicts_file && preview->rows[0].paid_on == "2026-12-03");
        QCOMPARE(preview->rows[1].reason, std::string("cancelled in the list"));
    }

    void accounts_of_new_payees_are_counted_and_opened_empty_only_when_that_is_wanted() {
        FakeCluster cluster = cluster_for_preview();
        PaymentFile file = file_of_kinds({0, 5, 5, 5}, cluster);
        file.orders[2].creditor = {"Rive", "LU280019400644750000", "BLACLUL0XXX"};
        file.orders[3].debtor.account = "DE02120300000000202051";  // the payer's account does not exist either
        ImportOptions options = options_for_preview();
        const std::size_t there = cluster.accounts_open.size();
        const auto offered = preview_file(cluster, file, mapping_for_preview(), options);
        QVERIFY(offered.ok() && offered->total(Fate::refused).payments == 3 && offered->accounts_to_open == 0);
        std::size_t accounts = 0;
        for (const NewPayees& at : offered->new_payees) accounts += at.accounts;
        QCOMPARE(accounts, std::size_t{2});

        options.open_payees = true;
        const auto preview = preview_file(cluster, file, mapping_for_preview(), options);
        QVERIFY(preview.ok() && preview->total(Fate::refused).payments == 1 && preview->accounts_to_open == 2);
        QCOMPARE(cluster.accounts_open.size(), there);
        const std::int64_t money = cluster.total();
        const auto report = import_payments(cluster, file, mapping_for_preview(), options);
        QVERIFY(report.ok() && report->accounts_opened == 2 && report->committed == 3);
        QCOMPARE(cluster.total(), money);  // the total is unchanged
    }

    void account_settings_and_holds_decide_the_fate_of_a_row() {
        struct Adjusted : FakeCluster {
            std::function<void(view::AccountRow&)> adjust;
            base::Result<client::AccountList> accounts_of(const std::vector<std::string>& numbers) override {
                auto list = FakeCluster::accounts_of(numbers);
                for (view::AccountRow& row : list->accounts)
                    if (row.account == payer) adjust(row);
                return list;
            }
        };
        // The rows take 1.01, 1.02 and 1.03 from 2.50.
        const auto fates = [](std::function<void(view::AccountRow&)> adjust) {
            Adjusted cluster;
            cluster.accounts_open = cluster_for_preview(250).accounts_open;
            cluster.adjust = std::move(adjust);
            const auto preview = preview_file(cluster, file_of_kinds({0, 0, 0}, cluster), mapping_for_preview(), options_for_preview());
            QStringList words;
            for (const PreviewRow& row : preview->rows)
                words << QString::fromStdString(row.code.empty() ? std::string(word(row.fate)) : row.code);
            return words.join(", ");
        };
        QCOMPARE(fates([](auto& row) { row.limit_minor = 101; }), QString("pay now, AM02, AM02"));
        QCOMPARE(fates([](auto& row) { row.floor_minor = -56; }), QString("pay now, pay now, pay now"));
        QCOMPARE(fates([](auto& row) { row.floor_minor = -55; }), QString("pay now, pay now, AM04"));
        QCOMPARE(fates([](auto& row) { row.state = events::AccountState::closing; }), QString("AC04, AC04, AC04"));
        QCOMPARE(fates([](auto& row) { row.held_minor = 100; }), QString("pay now, uncertain, uncertain"));
        // This cluster does not tell what was spent today.
        QCOMPARE(fates([](auto& row) { row.day_limit_minor = 102; }), QString("uncertain, uncertain, AM14"));
    }

    void a_row_that_will_be_rejected_reserves_no_money_that_later_rows_need() {
        FakeCluster cluster = cluster_for_preview(250);
        PaymentFile file = file_of_kinds({0, 5, 0}, cluster);
        file.orders[1].creditor.bic = "KSTLNLA0XXX";
        const auto report = import_payments(cluster, file, mapping_for_preview(), options_for_preview());
        QVERIFY(report.ok() && report->committed == 2);
        QCOMPARE(report->results[1].code, std::string("AC01"));
        QCOMPARE(cluster.seen.size(), std::size_t{2});
    }

    void payers_with_insufficient_funds_for_today_are_listed() {
        FakeCluster cluster = cluster_for_preview(250);
        const PaymentFile file = file_of_kinds({0, 0, 0, 4}, cluster);
        const auto preview = preview_file(cluster, file, mapping_for_preview(), options_for_preview());
        QVERIFY(preview.ok());
        QCOMPARE(preview->total(Fate::now).payments, std::uint64_t{2});
        QCOMPARE(preview->rows[2].code, std::string("AM04"));
        QCOMPARE(preview->short_of_money.size(), std::size_t{1});
        const ShortOfMoney& one = preview->short_of_money[0];
        QVERIFY(one.account == payer && one.takes.minor == 306 && one.available.minor == 250);
        FakeCluster rich = cluster_for_preview(306);
        QVERIFY(preview_file(rich, file_of_kinds({0, 0, 0}, rich), mapping_for_preview(), options_for_preview())->short_of_money.empty());
    }
};

INDOUBT_TEST(PreviewTest);
#include "preview_test.moc"
