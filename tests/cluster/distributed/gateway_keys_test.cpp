// SPDX-License-Identifier: GPL-3.0-or-later
// Key admission on a gateway, with real mirrors and nodes that reject every question unless a test answers it.
#include <QTemporaryDir>

#include "cluster/control/key_admission.h"
#include "cluster/distributed/gateway/mirror.h"
#include "engine/runtime/digest.h"
#include "support/test_main.h"
#include "support/transfer.h"

namespace gateway_keys_test {

using namespace indoubt;

class RejectingNode final : public cluster::Member, public cluster::Endpoint {
  public:
    RejectingNode(const runtime::CoreConfig& config, const QString& path)
        : m_id(config.self), m_mirror(cluster::Mirror::open(path.toStdString(), config, 1'000'000).value()) {}

    mutable std::atomic<int> polls = 0;
    std::function<runtime::KeyUse()> answer;  // set it before the first submission

    base::NodeId id() const override { return m_id; }
    base::Result<std::shared_ptr<Endpoint>> reach() const override {
        ++polls;
        return endpoint();
    }
    std::shared_ptr<Endpoint> endpoint() const override { return {m_mirror, const_cast<RejectingNode*>(this)}; }
    cluster::Mirror* mirror() const override { return m_mirror.get(); }
    bool post(runtime::DriverInput input) override {
        if (answer) std::get<runtime::KeyQuery>(input).answer(answer());
        return true;
    }
    base::Incarnation incarnation() const override { return 1; }
    const storage::SqliteLog& log() const override { return m_mirror->log(); }

    const cluster::PublishedSafeguards& safeguards() const override { return m_mirror->safeguards(); }
    operators::NodeFacts facts() const override { return {}; }
    view::Drain drain() const override { return view::Drain::none; }
    std::shared_ptr<const cluster::RecoveredLog> recovered_log() const override { return m_mirror; }
    base::Result<operators::Host::Records> read_log(std::uint64_t, std::size_t) override { return operators::Host::Records{}; }
    base::Result<> submit(events::PaymentPtr, std::optional<events::ProtocolChoice>, operators::ProgressCallback,
                          std::optional<ports::Paid>) override {
        return base::Ok{};
    }
    base::Result<> request(cluster::NodeRequest, operators::AnswerCallback) override { return base::Ok{}; }
    events::Losses losses() const override { return {}; }
    std::int64_t whole_until() const override { return 0; }
    std::uint64_t unbooked() const override { return 0; }

  private:
    const base::NodeId m_id;
    const std::shared_ptr<cluster::Mirror> m_mirror;
};

struct MirroredCluster {
    explicit MirroredCluster(cluster::KeyAdmission::Begin begin = [](const cluster::RoutedPayment&) { return base::Ok{}; }) {
        auto shape = std::make_shared<events::ClusterShape>();
        shape->coordinator = base::NodeId::of("T");
        shape->protocol.name = "etcd-2pc";
        runtime::CoreConfig config;
        config.shape = shape;
        for (const char* name : {"T", "A", "B", "C"}) {
            config.self = shape->members.emplace_back().node = base::NodeId::of(name);
            roster.enrol(nodes.emplace_back(config, directory.filePath(name)));
        }
        roster.take_shape(shape);
        admission.emplace(roster, clock, std::move(begin));
    }

    QTemporaryDir directory;
    std::deque<RejectingNode> nodes;
    cluster::Roster roster;
    cluster::HostClock clock;
    std::optional<cluster::KeyAdmission> admission;
};

std::vector<ports::AppendPtr> committed_payments(base::NodeId coordinator, std::uint64_t count) {
    std::vector<ports::AppendPtr> log;
    for (std::uint64_t number = 1; number <= count; ++number)
        for (const auto kind : {events::RecordKind::decision, events::RecordKind::end}) {
            auto record = std::make_shared<events::Record>();
            auto event = std::make_shared<events::Event>();
            record->kind = kind;
            record->coordinator = true;
            record->outcome = events::Outcome::commit;
            record->idempotency_key = std::to_string(number);
            event->xid = record->xid = {coordinator, 1, number};
            event->kind = events::EventKind::append;
            event->node = coordinator;
            event->lsn = log.size() + 1;
            event->payload = events::RecordPtr(record);
            log.push_back(event);
        }
    return log;
}

}  // namespace gateway_keys_test

class GatewayKeysTest : public QObject {
    Q_OBJECT
  private slots:
    void a_rejected_question_is_not_waited_for() {
        using namespace gateway_keys_test;
        std::promise<operators::Progress> answer;
        MirroredCluster cluster;
        QTRY_VERIFY_WITH_TIMEOUT(cluster.admission->is_unused("new"), 60'000);
        RejectingNode& coordinator = cluster.nodes.front();
        cluster.admission->add_keys(coordinator.id(), {runtime::key_digest("used")});
        coordinator.polls = 0;
        QVERIFY(cluster.admission->submit(
            {tests::transfer("used", "A", "a", "B", "b", 1), {}, [&](const operators::Progress& step) { answer.set_value(step); }}));
        const operators::Progress rejection = answer.get_future().get();
        QVERIFY(rejection.code == base::ErrorCode::unavailable && rejection.unsent);
        QCOMPARE(coordinator.polls.load(), 1);
    }

    // T and A are silent. The first submission commits between the answers of B and C about the second.
    void a_key_that_commits_during_the_check_is_asked_about_again() {
        using namespace gateway_keys_test;
        const base::Xid xid{base::NodeId::of("U"), 1, 1};
        operators::ProgressCallback first;
        bool committed = false;
        std::promise<std::string> second;
        MirroredCluster cluster([&](const cluster::RoutedPayment& submission) {
            if (first)
                second.set_value(submission.paid && submission.paid->xid == xid ? "a duplicate" : "a new payment");
            else
                first = submission.progress;
            return base::Ok{};
        });
        QTRY_VERIFY_WITH_TIMEOUT(cluster.admission->is_unused("key"), 60'000);
        cluster.nodes[2].answer = [&] {
            runtime::KeyUse use;
            if (committed) use.paid = ports::Paid{runtime::key_digest("key"), xid, 0, {1, 1}};
            return use;
        };
        cluster.nodes[3].answer = [&] {
            if (!std::exchange(committed, true))
                first({.stage = operators::Progress::Stage::applied, .xid = xid, .outcome = events::Outcome::commit, .text = {}});
            return runtime::KeyUse{};
        };
        const auto payment = tests::transfer("key", "B", "b", "C", "c", 1);
        QVERIFY(cluster.admission->submit({payment, {}, [](const operators::Progress&) {}}) && first);
        QVERIFY(cluster.admission->submit({payment, {}, [&](const operators::Progress& step) { second.set_value(step.text.english()); }}));
        QCOMPARE(QString::fromStdString(second.get_future().get()), QString("a duplicate"));
    }

    void a_standby_learns_all_keys_without_reading_the_index_again() {
        using namespace gateway_keys_test;
        MirroredCluster cluster;
        QTRY_VERIFY_WITH_TIMEOUT(cluster.admission->is_unused("new"), 60'000);
        const base::NodeId coordinator = cluster.nodes.front().id();
        auto& mirror = *cluster.nodes.front().mirror();
        mirror.collect_indexed_keys();
        constexpr std::uint64_t count = 2 * ports::paid_list_keys + 10;
        QVERIFY(mirror.append(committed_payments(coordinator, count)));
        QTRY_COMPARE_WITH_TIMEOUT(mirror.keys({})->size(), 10, 60'000);
        for (const auto& keys : {mirror.take_indexed_keys(1), *mirror.keys({}), mirror.take_indexed_keys(0)}) {
            QVERIFY(!keys.empty());
            cluster.admission->add_keys(coordinator, keys);
            QVERIFY(cluster.admission->is_unused("new"));
        }
        for (std::uint64_t number = 1; number <= count; ++number) QVERIFY(!cluster.admission->is_unused(std::to_string(number)));
    }
};

INDOUBT_TEST(GatewayKeysTest);
#include "gateway_keys_test.moc"
