// SPDX-License-Identifier: GPL-3.0-or-later
// A historical balance is either correct or unavailable. It is never computed from only the readable logs.
#include "cli/common/payments_at.h"
#include "client/fake_cluster.h"
#include "support/test_main.h"
#include "view/fold/history_gaps.h"

using namespace indoubt;

namespace {

constexpr std::int64_t then_minor = 4200;

class EarlierCluster : public tests::FakeCluster {
  public:
    std::string missing;
    std::vector<events::Event> events;
    base::Result<client::PointInTime> moment(std::int64_t, std::size_t) override {
        auto record = std::make_shared<events::Record>();
        record->kind = events::RecordKind::account;
        record->accounts.push_back({"A-1", "Mara", base::Currency::of("EUR"), then_minor});
        events::Event balance;
        balance.node = base::NodeId::of("A");
        balance.kind = events::EventKind::balance;
        balance.payload = events::RecordPtr(std::move(record));
        client::PointInTime moment;
        moment.state.push_back(std::move(balance));
        moment.events = events;
        moment.missing = missing;
        return moment;
    }
};

}  // namespace

class BalancesAtTest : public QObject {
    Q_OBJECT
  private slots:
    void missing_data_is_not_guessed() {
        EarlierCluster cluster;
        for (const char* missing : {"", "the logs of nodes that are not up are not read: A"}) {
            cluster.missing = missing;
            client::AccountList list;
            list.accounts.resize(1);
            list.accounts[0].node = base::NodeId::of("A");
            list.accounts[0].account = "A-1";
            list.at_minor.resize(1);
            QCOMPARE(cli::balances_at(cluster, 1, list), std::string(missing));
            QCOMPARE(list.at_minor[0].value_or(0), cluster.missing.empty() ? then_minor : 0);
            view::Broken broken;
            const auto payments = cli::payments_at(cluster, "", 10, 1, broken);
            QVERIFY(payments.ok() && broken.nodes.empty());
            const view::CompleteUntil& bound = payments->complete_until;
            QCOMPARE(bound.reason == view::CompleteUntil::Reason::unreadable_log ? bound.detail.english() : std::string(),
                     std::string(missing));
        }
    }

    void only_a_list_of_open_payments_is_complete_without_the_older_records() {
        EarlierCluster cluster;
        view::Broken broken;
        const auto exact = [&](const char* filter) { return cli::payments_at(cluster, filter, 10, 1, broken)->complete_until.exact(); };
        QVERIFY(exact("is:open") && exact("is:stuck node:B"));
        QVERIFY(!exact("") && !exact("not is:open") && !exact("is:open or node:B"));
    }

    // The reason why a payment waited in the past does not depend on which nodes are reachable now.
    void a_node_that_was_down_is_reported_with_its_state_at_that_time() {
        EarlierCluster cluster;
        const auto add = [&](const char* node, events::EventKind kind) {
            events::Event event;
            event.node = base::NodeId::of(node);
            event.hlc = static_cast<std::int64_t>(cluster.events.size() + 1);
            event.kind = kind;
            cluster.events.push_back(std::move(event));
        };
        add("T", events::EventKind::crash);
        add("B", events::EventKind::suspend);
        cluster.events.push_back(view::gap_from(base::NodeId::of("C"), 3));
        add("T", events::EventKind::restart);
        const auto lost_at = [&](std::int64_t at) {
            view::Broken broken;
            QStringList names;
            if (cli::payments_at(cluster, "", 10, at, broken))
                for (const auto& one : broken.nodes) names << QString::fromStdString(one.text);
            names.sort();
            return names;
        };
        QCOMPARE(lost_at(1), QStringList{"T was down"});
        QCOMPARE(lost_at(3), (QStringList{"B was suspended", "C may have been down (no record)", "T was down"}));
        QCOMPARE(lost_at(4), (QStringList{"B was suspended", "C may have been down (no record)"}));
    }
};

INDOUBT_TEST(BalancesAtTest);
#include "balances_at_test.moc"
