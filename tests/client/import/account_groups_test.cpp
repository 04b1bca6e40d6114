// SPDX-License-Identifier: GPL-3.0-or-later
// Non-IBAN account numbers identify the same account when they are written in groups, as on a card.
#include "client/fake_cluster.h"
#include "client/import/importer.h"
#include "payments/files/csv_reading.h"
#include "support/test_main.h"

using namespace indoubt;
using tests::FakeCluster;

namespace {

workload::ImportReport paid_to(FakeCluster& cluster, const std::vector<std::string>& accounts, bool open) {
    std::string text = "debtor_account,creditor_account,amount,currency,reference\n";
    for (const std::string& account : accounts)
        text += "1001000099990001234," + account + ",10.00,CNY," + std::to_string(text.size()) + "\n";
    const auto file = workload::read_csv(text, "groups.csv");
    workload::ImportOptions options;
    if (open) options.open_accounts = "1000.00";
    const auto report = import_payments(cluster, *file, workload::Mapping(FakeCluster::shape()), options);
    return report ? *report : workload::ImportReport{};
}

std::vector<std::string> names_of(const FakeCluster& cluster) {
    std::vector<std::string> names;
    for (const auto& [key, account] : cluster.accounts_open) names.push_back(key.second);
    std::sort(names.begin(), names.end());
    return names;
}

}  // namespace

class AccountGroupsTest : public QObject {
    Q_OBJECT
  private slots:
    void one_account_is_opened_for_all_spellings() {
        FakeCluster cluster;
        QCOMPARE(paid_to(cluster, {"6222000099990001234", "6222 0000 9999 0001 234", "6222-0000-9999-0001-234"}, true).committed,
                 std::uint64_t{3});
        QCOMPARE(names_of(cluster), (std::vector<std::string>{"1001000099990001234", "6222000099990001234"}));
        QCOMPARE(paid_to(cluster, {"6222 0000 9999 0001 234"}, false).committed, std::uint64_t{1});
    }

    void an_account_stored_in_groups_keeps_its_spelling() {
        struct WithoutAliases : FakeCluster {
            base::Result<client::AccountList> accounts(const std::string&, std::size_t, std::int64_t) override {
                return client::AccountList{};
            }
        } cluster;
        QCOMPARE(paid_to(cluster, {"12-3456-7890123-00"}, true).committed, std::uint64_t{1});
        QCOMPARE(names_of(cluster), (std::vector<std::string>{"1001000099990001234", "12-3456-7890123-00"}));
        cluster.accounts_open[{base::NodeId::of("B"), "6222 0000 9999 0001 234"}] = {base::Currency::of("CNY"),
                                                                                     0};  // by an earlier version
        QCOMPARE(paid_to(cluster, {"6222 0000 9999 0001 234"}, false).committed, std::uint64_t{1});
    }
};

INDOUBT_TEST(AccountGroupsTest);
#include "account_groups_test.moc"
