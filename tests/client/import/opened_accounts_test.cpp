// SPDX-License-Identifier: GPL-3.0-or-later
// The currency in which an import opens accounts that do not exist yet.
#include "client/fake_cluster.h"
#include "client/import/importer.h"
#include "payments/files/pain001_sample.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

class OpenedAccountsTest : public QObject {
    Q_OBJECT
    // Two payments from one account, in dollars and then in euros. `said` is the account currency that the file states with each.
    static std::string kept_in(const std::string& account, const std::vector<std::string>& said) {
        base::Prng prng(7);
        workload::PaymentFile file;
        file.batches.push_back({"PMT-1", 2, ""});
        for (std::size_t i = 0; i < 2; ++i) {
            file.orders.push_back(some_order(prng, static_cast<int>(i), i == 0 ? "USD" : "EUR"));
            file.orders[i].position = static_cast<std::uint32_t>(i + 1);
            file.orders[i].debtor = {"Mara", account, "HAFBDEH0XXX"};
            if (!said[i].empty()) file.orders[i].debtor_currency = base::Currency::of(said[i]);
        }
        FakeCluster cluster;
        workload::ImportOptions options;
        options.now_ns = 1'795'167'047'000'000'000;
        options.open_accounts = "900000.00";
        const auto report = workload::import_payments(cluster, file, workload::Mapping(FakeCluster::shape()), options);
        if (!report) return report.error().message;
        for (const auto& [key, opened] : cluster.accounts_open)
            if (base::parts_of(key.second).number == account) return opened.currency.code();
        return "not opened";
    }

  private slots:
    void the_currency_stated_anywhere_in_the_file_is_used() {
        const std::string german = "DE24900000010000990001", number = "0000990007";
        QCOMPARE(kept_in(german, {"USD", ""}), std::string("USD"));
        QCOMPARE(kept_in(german, {"", "USD"}), std::string("USD"));
        QCOMPARE(kept_in(number, {"", "EUR"}), std::string("EUR"));
    }
    void otherwise_the_countrys_currency_is_used_if_a_payment_has_it() {
        QCOMPARE(kept_in("DE24900000010000990001", {"", ""}), std::string("EUR"));
        QCOMPARE(kept_in("CH1009000000990004567", {"", ""}), std::string("USD"));
        QCOMPARE(kept_in("0000990007", {"", ""}), std::string("USD"));
    }
};

INDOUBT_TEST(OpenedAccountsTest);
#include "opened_accounts_test.moc"
