// SPDX-License-Identifier: GPL-3.0-or-later
// One host of a simulated run is followed through its event feed, with repeated breaks after which only its logs are available.
#include "cluster/distributed/gateway/log_follower.h"

#include "cluster/distributed/host/event_feed.h"
#include "service/delayed_trace.h"
#include "support/test_main.h"
#include "view/store/history.h"
#include "wire/codec.h"

namespace log_follower_test {

using namespace indoubt;
using base::NodeId;
using cluster::LogFollower;
using events::Event;
using events::EventKind;

class FollowedRun {
  public:
    explicit FollowedRun(const std::set<NodeId>& host) {
        for (const NodeId node : host) {
            m_feed.add_source(node);
            Event empty;
            empty.node = node;
            m_nodes.emplace(node, Followed{LogFollower(empty)});
        }
    }

    view::History seen;  // Like a console, it ignores an event that it already has.
    std::string problems;
    bool connected = true;

    void happen(const Event& event) {
        if (!m_nodes.contains(event.node)) return (void)seen.append(event);
        Followed& node = m_nodes.at(event.node);
        if (event.kind == EventKind::append) node.log.push_back(event);
        if (event.kind == EventKind::sync || event.kind == EventKind::restart) node.durable = event.lsn;
        if (event.kind == EventKind::restart) node.log.resize(event.lsn);
        m_feed.push({event});
        if (!connected) return;
        cluster::HostMessage message;
        expect(m_feed.read(m_cursor, message), "the feed lost events");
        m_cursor = message.cursor;
        auto live = wire::decode_events(message.events, wire::Origin::own).value();
        for (Event& one : live) expect(node.follower.live(std::move(one), m_output), "a live event was rejected");
        deliver();
    }

    void disconnect(std::int64_t hlc) {
        connected = false;
        for (const auto& [id, node] : m_nodes) seen.append(view::unreachable_event(id, "h2", hlc, hlc));
    }

    void reconnect(std::int64_t hlc, std::uint64_t page_records) {
        for (cluster::NodePosition& position : m_feed.positions(m_cursor)) {
            Followed& node = m_nodes.at(position.node);
            for (std::uint64_t lsn = node.follower.end().lsn + 1; lsn <= position.synced_lsn; ++lsn) {
                expect(node.follower.stored(Event(node.log.at(lsn - 1)), m_output), "a stored record was rejected");
                if (lsn % page_records != 0) continue;
                node.follower.end_page(m_output);
                deliver();
            }
            node.follower.end_page(m_output);
            expect(node.follower.resume(std::move(position), m_output), "the position was rejected");
        }
        deliver();
        for (const auto& [id, node] : m_nodes) {
            seen.append(view::reachable_event(id, "h2", hlc));
            expect(node.mirrored == node.durable, "the mirror lacks durable records");
        }
        connected = true;
    }

    void expect(bool holds, const std::string& problem) {
        if (!holds && problems.empty()) problems = problem;
    }

  private:
    struct Followed {
        LogFollower follower;
        std::vector<Event> log = {};
        std::uint64_t durable = 0, mirrored = 0;
    };

    void deliver() {
        for (const auto& record : m_output.mirror) {
            Followed& node = m_nodes.at(record->node);
            expect(++node.mirrored <= node.durable && cluster::checksum_of(*record) == cluster::checksum_of(node.log[node.mirrored - 1]),
                   "the mirror differs from the durable log");
        }
        std::ranges::sort(m_output.view, operators::sooner);  // The hub does the same.
        for (const Event& event : m_output.view) seen.append(event);
        m_output = {};
    }

    cluster::EventFeed m_feed{[] { return 1; }, 1, 4096};
    std::uint64_t m_cursor = 0;
    std::map<NodeId, Followed> m_nodes;
    LogFollower::Output m_output;
};

void compare(FollowedRun& run, const view::View& truth) {
    const view::View& seen = run.seen.now();
    for (const auto& row : truth.nodes()) {
        const view::NodeRow& other = *seen.node(row.node);
        run.expect(other.state == row.state, row.node.name() + " is shown as " + std::string(view::word(other.state)));
    }
    // A node that is down may have lazy records that a gateway never sees and that the restart will undo.
    if (std::ranges::count(truth.nodes(), view::NodeState::down, &view::NodeRow::state) > 0) return;
    for (const auto& row : truth.nodes())
        run.expect(seen.node(row.node)->in_doubt == row.in_doubt, "other branches are in doubt at " + row.node.name());
    for (const auto& row : truth.accounts()) {
        const auto other = seen.account(row.node, row.account);
        run.expect(other && other->posted_minor == row.posted_minor && other->held_minor == row.held_minor,
                   row.account + " has another balance");
    }
}

std::string problems_of(const std::string& protocol, std::uint64_t seed) {
    const tests::DelayedTrace trace(protocol, seed);
    FollowedRun run(trace.host);
    view::View truth;
    std::uint64_t random = seed;
    std::int64_t changed_hlc = 0;
    for (const Event& event : trace.timely) {
        // Contact changes most often around restarts, but never inside the batch of events with which a node starts.
        const bool critical = event.kind == EventKind::crash || event.kind == EventKind::restart;
        const bool between_batches = critical || event.kind == EventKind::sync || event.kind == EventKind::receive;
        random = base::mix64(random + 1);
        if (truth.size() > 0 && event.hlc > changed_hlc + 1 && between_batches && random % (critical ? 2 : 12) == 0) {
            changed_hlc = event.hlc;
            if (run.connected) {
                run.disconnect(event.hlc);
            } else {
                run.reconnect(event.hlc - 1, 1 + seed % 7);
                compare(run, truth);
            }
        }
        truth.fold(event);
        run.happen(event);
    }
    run.reconnect(truth.last_hlc() + 1, 1000);
    compare(run, truth);
    for (std::size_t i = 0; i < truth.size(); ++i) {
        const view::Transaction& payment = truth.at(i);
        if (std::ranges::all_of(payment.branches, [](const auto& branch) { return branch.prepared_lsn == 0; })) continue;
        const auto other = run.seen.now().find(payment.xid);
        run.expect(other && other->state == payment.state, payment.xid.short_text() + " is not " + std::string(view::word(payment.state)));
    }
    return run.problems;
}

}  // namespace log_follower_test

class LogFollowerTest : public QObject {
    Q_OBJECT

  private slots:
    void mirrors_equal_the_durable_logs_and_the_view_ends_the_same() {
        int failures = 0;
        for (const char* protocol : {"2pc-pa", "2pc-pc", "paxos-commit", "raft-2pc", "etcd-2pc"})
            for (unsigned seed = 1; seed <= 30; ++seed) {
                const std::string problems = log_follower_test::problems_of(protocol, seed);
                if (problems.empty()) continue;
                ++failures;
                qWarning("%s, seed %u: %s", protocol, seed, problems.c_str());
            }
        QCOMPARE(failures, 0);
    }
};

INDOUBT_TEST(LogFollowerTest);
#include "log_follower_test.moc"
