// SPDX-License-Identifier: GPL-3.0-or-later
// The decision store on a real etcd: its agreement with the simulator's model, and what it answers when etcd has lost data.
#include "net/etcd/decision_store.h"

#include <condition_variable>

#include "base/limits.h"
#include "base/prng.h"
#include "engine/commit/etcd/store.h"
#include "net/etcd/etcd_server.h"
#include "net/etcd/seed.h"
#include "support/test_main.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

namespace store = commit::etcd;
using store::Operation;

constexpr store::HeadId first_head{base::NodeId::of("T"), 1}, second_head{base::NodeId::of("T"), 2};

store::Request append_of(store::HeadId id, std::uint64_t batch, std::uint64_t commits = 1, base::Incarnation branches = 2) {
    store::Request request{Operation::append, id, batch, batch * 1000};
    for (std::uint64_t i = 0; i < commits; ++i) {
        events::LogEntry& commit = request.commits.emplace_back();
        commit.term = batch;
        commit.xid = {id.coordinator, id.incarnation, batch * 1000 + i, base::cluster_tag(0xab)};
        commit.outcome = events::Outcome::commit;
        for (base::Incarnation b = 0; b < branches; ++b) commit.enrolled.push_back({base::NodeId::of("B" + std::to_string(b)), b != 1, b});
    }
    return request;
}

// A host whose coordinator makes one request at a time. The sender's incarnation tells the replies apart.
class StoreHost {
  public:
    StoreHost(const EtcdServer& server, const std::string& name) : coordination(server.join(name)) {}
    StoreHost(const EtcdServer& server, const std::string& name, const etcd::Positions& heard)
        : coordination([&] {
              etcd::Settings settings = server.settings(name);
              settings.known_writes = [heard] { return heard; };
              return std::make_unique<etcd::Coordination>(settings, etcd::Member{name, "address"}, nullptr);
          }()) {}

    void send(const store::Request& request) {
        events::Envelope envelope;
        envelope.message = std::make_shared<const events::Message>(store::message_of(request, first_head.coordinator, ++m_sent));
        m_adapter->send(envelope);
    }

    store::Reply await(base::Incarnation number) {
        std::unique_lock lock(m_mutex);
        if (!m_arrived.wait_for(lock, std::chrono::seconds(90), [&] { return m_replies.contains(number); })) qFatal("There is no reply.");
        return m_replies[number];
    }

    // Retries until the store answers, or fails with these words.
    store::Reply ask(const store::Request& request, const char* failure = nullptr) {
        store::Reply reply;
        const bool answered = eventually([&] {
            send(request);
            reply = await(m_sent);
            return reply.failure.empty() || (failure != nullptr && mentions(reply.failure, failure));
        });
        if (!answered) qFatal("%s", reply.failure.english().c_str());
        return reply;
    }

    bool rejects(const store::Request& request, const char* failure) { return mentions(ask(request, failure).failure, failure); }

    const std::unique_ptr<etcd::Coordination> coordination;

  private:
    std::mutex m_mutex;
    std::condition_variable m_arrived;
    std::map<base::Incarnation, store::Reply> m_replies;
    base::Incarnation m_sent = 0;
    const std::unique_ptr<ports::Network> m_adapter =
        etcd::open_decision_store(*coordination, first_head.coordinator, [this](const events::Envelope& envelope) {
            const std::lock_guard lock(m_mutex);
            m_replies[envelope.message->to_incarnation] = store::reply_in(*envelope.message).value();
            m_arrived.notify_all();
        });
};

// Mostly the next append, but also repeated and premature ones, and requests for heads that are absent or closed.
store::Request random_request(base::Prng& random, store::Store& model, base::Incarnation oldest) {
    const store::HeadId id{base::NodeId::of(random.chance(500) ? "T" : "T2"), oldest + static_cast<base::Incarnation>(random.below(2))};
    const std::uint64_t last = model.apply({Operation::read, id}).head.value_or(store::Head{}).batch;
    const std::uint64_t kind = random.below(100);
    if (kind < 15) return {Operation::open, id};
    if (kind < 30) return {Operation::read, id};
    if (kind < 34) return {Operation::close, id};
    if (kind < 42) return {.operation = Operation::remove, .id = id, .removed = {random.below(last + 2), random.below(last + 2)}};
    const std::uint64_t batch = kind < 55 ? random.below(last + 3) : last + 1;
    return append_of(id, batch, random.below(4));
}

}  // namespace

class DecisionStoreTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        if (!EtcdServer::installed()) QSKIP(EtcdServer::missing);
    }

    void etcd_gives_the_replies_of_the_model() {
        const EtcdServer server;
        StoreHost h1(server, "h1"), h2(server, "h2");
        const int seed = qEnvironmentVariableIntValue("INDOUBT_SEED");
        base::Prng random(seed);
        store::Store model;
        int fenced = 0, headless = 0;
        for (base::Incarnation step = 0; step < 1000; ++step) {
            const store::Request request = random_request(random, model, 1 + step / 80);
            const store::Reply expected = model.apply(request);
            QVERIFY2((random.chance(500) ? h1 : h2).ask(request) == expected,
                     qPrintable(QString("step %1 of: INDOUBT_SEED=%2 test_service --only DecisionStoreTest").arg(step).arg(seed)));
            if (request.operation != Operation::append) continue;
            if (!expected.head) ++headless;
            if (expected.head && expected.head->closed && expected.head->batch + 1 == request.batch) ++fenced;
        }
        QVERIFY(fenced > 0 && headless > 0 && model.commits() > 0);

        const store::HeadId id{base::NodeId::of("T3"), 1};
        store::Request removal{Operation::remove, id};
        while (removal.removed.size() < store::removed_batches_max) removal.removed.push_back(removal.removed.size() + 1);
        const store::Request largest = append_of(id, 1, store::batch_commits_max, base::limits::participants_max);
        for (const store::Request& request : {{Operation::open, id}, largest, {Operation::read, id}, removal, {Operation::close, id}})
            QVERIFY(h1.ask(request) == model.apply(request));
    }

    void a_restored_snapshot_is_never_used() {
        EtcdServer server;
        StoreHost(server, "h3").ask({Operation::open, first_head});  // h3 stops before the snapshot.
        std::optional<StoreHost> h1(std::in_place, server, "h1");
        h1->ask(append_of(first_head, 1));
        QVERIFY(server.save_snapshot());
        const QByteArray in_snapshot = server.dump("incarnations/");
        h1->ask(append_of(first_head, 2));
        QCOMPARE(h1->ask({Operation::close, first_head}).commits.size(), 2);
        h1.reset();

        const qint64 old_revision = server.revision();
        QVERIFY(server.restart_from_snapshot());
        while (server.revision() <= old_revision) server.ctl({"put", "other", "data"});
        h1.emplace(server, "h1");
        const std::vector<store::Request> requests{{Operation::close, first_head},
                                                   {Operation::read, first_head},
                                                   {Operation::open, second_head},
                                                   append_of(first_head, 2),
                                                   {.operation = Operation::remove, .id = first_head, .removed = {1}}};
        for (const store::Request& request : requests) QVERIFY(h1->rejects(request, "restored"));
        QVERIFY(reports(*h1->coordination, "restored"));
        QVERIFY(!h1->coordination->settings());

        // Neither h3 nor a host with a new disk could detect the restore by itself.
        QVERIFY(eventually([&] { return server.value("epoch").isEmpty(); }));
        for (const char* name : {"h3", "h4"}) QVERIFY(StoreHost(server, name).rejects(requests[0], "restored"));
        QCOMPARE(server.dump("incarnations/"), in_snapshot);

        QVERIFY(server.ctl({"del", "--prefix", EtcdServer::prefix}));
        QVERIFY(!h1->ask({Operation::close, first_head}).head);
        QVERIFY(h1->ask({Operation::open, second_head}).head);

        // The snapshot is now from an earlier epoch, and this time the host keeps running.
        QVERIFY(server.restart_from_snapshot());
        QVERIFY(h1->rejects(requests[0], "restored"));
        server.restart_empty();
        QVERIFY(!h1->ask({Operation::open, second_head}).head);
        QVERIFY(!h1->ask(append_of(second_head, 1)).head);
    }

    void the_writes_of_other_hosts_reveal_a_snapshot() {
        EtcdServer server;
        StoreHost(server, "h1").ask({Operation::open, first_head});
        QVERIFY(server.save_snapshot());
        etcd::Positions heard;
        {
            StoreHost h1(server, "h1");
            h1.ask(append_of(first_head, 1));
            heard["h1"] = h1.coordination->last_write();
        }
        const store::Request takeover{Operation::close, first_head};
        QCOMPARE(StoreHost(server, "h2", heard).ask(takeover).commits.size(), 1);
        QVERIFY(server.restart_from_snapshot());
        const auto content = [&] { return server.dump("incarnations/") + server.dump("marks/") + server.value("epoch"); };
        const QByteArray in_snapshot = content();
        QVERIFY(StoreHost(server, "h3", heard).rejects(takeover, "restored"));
        QCOMPARE(content(), in_snapshot);

        // A host that has heard nothing would abort the committed payment.
        const store::Reply misled = StoreHost(server, "h4").ask(takeover);
        QVERIFY(misled.head.value().closed && misled.commits.empty());

        ++heard["h1"].epoch;
        heard["h1"].revision = 0;
        QVERIFY(StoreHost(server, "h4", heard).rejects(takeover, "restored"));
        server.restart_empty();
        QVERIFY(!StoreHost(server, "h3", heard).ask(takeover).head);
    }

    void an_incarnation_may_exceed_the_default_size_of_a_grpc_message() {
        const EtcdServer server;
        StoreHost h1(server, "h1");
        h1.ask({Operation::open, first_head});
        constexpr std::uint64_t batches = 40;
        for (std::uint64_t batch = 1; batch <= batches; ++batch) h1.ask(append_of(first_head, batch, store::batch_commits_max, 50));
        QVERIFY(server.dump("incarnations/").size() > 4 << 20);
        QCOMPARE(h1.ask({Operation::close, first_head}, "larger than max").commits.size(), batches * store::batch_commits_max);
    }

    void an_outage_is_reported_and_a_restart_loses_nothing() {
        EtcdServer server;
        StoreHost h1(server, "h1");
        h1.ask({Operation::open, first_head});
        h1.ask(append_of(first_head, 1));
        server.freeze(0);
        {
            // If sending or destruction waited for these requests, the test would take hours.
            StoreHost h2(server, "h2");
            for (int i = 0; i < 10'000; ++i) h2.send({Operation::read, first_head});
        }
        server.kill();
        QVERIFY(eventually([&] { return mentions(h1.await(0).failure, "unreachable"); }));
        server.start();
        QVERIFY(h1.ask({Operation::read, first_head}).commits == append_of(first_head, 1).commits);

        QVERIFY(server.ctl({"put", EtcdServer::prefix + "incarnations/T.1/batches/2", "no XID\n"}));
        QVERIFY(h1.rejects({Operation::close, first_head}, "damaged"));

        QVERIFY(server.ctl({"del", "--prefix", EtcdServer::prefix}));
        QVERIFY(eventually([&] { return mentions(h1.await(0).failure, "lost the data"); }));
    }

    void a_backup_seeds_only_an_unused_etcd() {
        const EtcdServer server;
        const auto commits = append_of(first_head, 1, store::batch_commits_max + 1).commits;
        const etcd::Incarnations closed{{second_head.coordinator, second_head.incarnation}};
        const auto seeds = [&](const std::vector<events::LogEntry>& decisions) {
            base::Result<> result = base::Ok{};
            eventually([&] {
                result = etcd::seed_restored(server.settings("h1"), closed, decisions);
                return result.ok() || result.error().code == base::ErrorCode::failed_precondition;
            });
            return result.ok();
        };
        QVERIFY(seeds(commits));
        QVERIFY(seeds({commits.rbegin(), commits.rend()}));
        QVERIFY(!seeds({}));

        StoreHost h1(server, "h1");
        const store::Reply reply = h1.ask({Operation::read, first_head});
        QVERIFY(reply.head.value().closed);
        QVERIFY(std::ranges::equal(reply.commits, commits, {}, &events::LogEntry::xid, &events::LogEntry::xid));
        QVERIFY(h1.ask(append_of(second_head, 1)).head == store::Head{.closed = true});
        QVERIFY(eventually([&] { return h1.coordination->state().available; }));
        QVERIFY(!seeds(commits));
    }
};

INDOUBT_TEST(DecisionStoreTest);
#include "decision_store_test.moc"
