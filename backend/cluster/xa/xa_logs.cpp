// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/xa_logs.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/strings.h"
#include "base/text.h"
#include "cluster/config/log_shape.h"
#include "net/security/token.h"
#include "view/fold/xa.h"

namespace indoubt::cluster {

namespace {

bool has_member(const events::ClusterShape& shape, base::NodeId node) {
    return std::ranges::count(shape.members, node, &events::ClusterShape::Member::node) > 0;
}

events::Record shape_record(const events::ClusterShape& shape) {
    events::Record record;
    record.kind = events::RecordKind::shape;
    record.shape = std::make_shared<const events::ClusterShape>(shape);
    return record;
}

}  // namespace

base::Result<std::vector<events::Event>> XaLogs::open() {
    m_shape.name = m_options.name;
    m_shape.environment = m_options.environment;
    m_shape.coordinator = view::xa_node;
    m_shape.members = {{view::xa_node, "this program", ""}};
    std::vector<events::Event> history;
    if (auto opened = open_log(view::xa_node, m_shape.members.front().title, history); !opened) return opened.error();
    std::map<base::NodeId, std::string> servers;  // a shape in the first log names each server before its own log is created
    for (const events::Event& event : history)
        if (const auto& earlier = event.record()->shape)
            for (const events::ClusterShape::Member& member : earlier->members) servers.emplace(member.node, member.title);
    servers.erase(view::xa_node);
    for (const auto& [node, title] : servers)
        if (auto opened = open_log(node, title, history); !opened) return opened.error();
    if (auto owned = check_owner(history); !owned) return owned.error();
    if (history.empty()) {
        const auto identity = security::make_identity();
        if (!identity) return identity.error();
        m_shape.identity = *identity;
    }
    std::ranges::stable_sort(history, {}, [](const events::Event& event) { return events::position(event); });
    if (!history.empty()) m_clock.start_after(history.back().hlc);
    return history;
}

base::Result<> XaLogs::open_log(base::NodeId node, const std::string& title, std::vector<events::Event>& history) {
    auto opened = EventLog::open(node, m_directory.database(node), m_options, history);
    if (!opened) {
        Text why = msg("node %1: %2", node.name(), opened.error().message);
        if (opened.error().code == base::ErrorCode::data_loss)
            why = msg("%1. To continue without the lost records: indoubtd --accept-loss NODE --reason TEXT, for each affected node", why);
        return base::Error{opened.error().code, why, opened.error().reason};
    }
    const std::lock_guard lock(m_mutex);
    m_logs.push_back({std::move(*opened), title});
    return base::Ok{};
}

// All logs must be of this environment and of one cluster. A shape without an identity adopts theirs.
base::Result<> XaLogs::check_owner(const std::vector<events::Event>& history) {
    for (const events::Event& event : history) {
        const auto& written = event.record()->shape;
        if (!written) continue;
        const std::string file = m_directory.database(event.node);
        if (m_shape.identity == 0) m_shape.identity = written->identity;
        if (written->identity != m_shape.identity) return of_another_cluster(file);
        events::ClusterShape wanted = *written;
        wanted.environment = m_shape.environment;
        if (auto fits = LogShape{event.node, written}.fits(wanted, file); !fits) return fits;
    }
    return base::Ok{};
}

// The node that the server has had before; otherwise one that neither another log nor a member of `beside` uses.
base::NodeId XaLogs::choose_node(const std::string& server, const events::ClusterShape& beside) const {
    for (const Named& named : m_logs)
        if (named.title == server && named.log->id() != view::xa_node) return named.log->id();
    for (int attempt = 0;; ++attempt)
        if (const base::NodeId node = view::server_node(server, attempt); !find(node) && !has_member(beside, node)) return node;
}

base::Result<> XaLogs::attach(const std::vector<std::string>& servers) {
    events::ClusterShape wanted = m_shape;
    wanted.members.resize(1);
    for (const std::string& server : servers) wanted.members.push_back({choose_node(server, wanted), server, ""});
    return m_started && wanted == m_shape ? base::Result<>(base::Ok{}) : change_shape(wanted);
}

base::Result<base::NodeId> XaLogs::node_of(const std::string& server) {
    const base::NodeId node = choose_node(server, m_shape);
    if (find(node)) return node;
    events::ClusterShape wanted = m_shape;
    wanted.members.push_back({node, server, ""});
    if (auto changed = change_shape(wanted); !changed) return changed.error();
    return node;
}

base::Result<> XaLogs::change_shape(const events::ClusterShape& wanted) {
    const events::ClusterShape before = shape();
    {
        const std::lock_guard lock(m_mutex);
        m_shape = wanted;
    }
    const bool first = !std::exchange(m_started, true);
    if (!first) append(view::xa_node, shape_record(wanted));
    if (auto written = first ? start(view::xa_node) : commit(); !written) return written;
    for (const events::ClusterShape::Member& member : wanted.members) {
        if (find(member.node)) continue;
        std::vector<events::Event> history;
        auto opened = open_log(member.node, member.title, history);
        if (opened) opened = check_owner(history);
        if (opened) continue;
        const std::lock_guard lock(m_mutex);
        m_failure = opened.error();
        return opened;
    }
    // A removed server must not stay down either, or it would be reported as an outage for ever.
    for (const Named& named : m_logs) {
        const base::NodeId node = named.log->id();
        const bool stays = has_member(before, node) && has_member(wanted, node);
        if (!stays && named.log->facts().state != "up")
            if (auto started = start(node); !started) return started;
    }
    return base::Ok{};
}

base::Result<> XaLogs::start(base::NodeId node) {
    if (auto earlier = commit(); !earlier) return earlier;
    events::Event restart = next_event();
    if (auto started = log(node).start(restart); !started) {
        static_cast<void>(commit());
        return started;
    }
    m_pending.push_back(restart);
    append(node, shape_record(m_shape));
    events::Record incarnation;
    incarnation.kind = events::RecordKind::incarnation;
    incarnation.incarnation = restart.incarnation;
    append(node, std::move(incarnation));
    return commit();
}

base::Result<> XaLogs::end(base::NodeId node, const Text& why, events::NoteTopic topic) {
    if (auto earlier = commit(); !earlier) return earlier;
    events::Event crash = next_event();
    log(node).end(crash, why, topic);
    m_pending.push_back(std::move(crash));
    return commit();
}

void XaLogs::close() {
    for (const Named& named : m_logs) {
        if (named.log->facts().state == "up")
            static_cast<void>(end(named.log->id(), msg("the cluster stops"), events::NoteTopic::shutdown));
        named.log->close();
    }
}

events::Event XaLogs::next_event() {
    if (!std::exchange(m_busy, true)) m_hub.busy();
    events::Event event;
    event.hlc = m_hlc = std::max(m_hlc + 1, m_clock.host_ns());
    event.at_ns = m_clock.now_ns();
    return event;
}

events::Event XaLogs::append(base::NodeId node, events::Record record) {
    events::Event event = next_event();
    log(node).append(event, std::move(record));
    return m_pending.emplace_back(std::move(event));
}

void XaLogs::annotate(base::NodeId node, const base::Xid& xid, events::Note note) {
    events::Event event = next_event();
    log(node).annotate(event, xid, std::move(note));
    m_pending.push_back(std::move(event));
}

base::Result<> XaLogs::commit() {
    for (const Named& named : m_logs) {
        if (m_failure || !named.log->has_unsynced()) continue;
        events::Event sync = next_event();
        if (const auto synced = named.log->sync(sync); synced) {
            m_pending.push_back(std::move(sync));
        } else {
            const std::lock_guard lock(m_mutex);
            m_failure = synced.error();
        }
    }
    std::vector<events::Event> written = std::exchange(m_pending, {});
    if (!m_failure) m_hub.push(std::move(written));
    if (std::exchange(m_busy, false)) m_hub.idle();
    if (m_failure) return *m_failure;
    return base::Ok{};
}

events::ClusterShape XaLogs::shape() const {
    const std::lock_guard lock(m_mutex);
    return m_shape;
}

std::vector<operators::NodeFacts> XaLogs::facts(bool with_removed) const {
    const std::lock_guard lock(m_mutex);
    std::vector<operators::NodeFacts> all;
    for (const Named& named : m_logs) {
        if (!with_removed && !has_member(m_shape, named.log->id())) continue;
        operators::NodeFacts& one = all.emplace_back(named.log->facts());
        one.title = named.title;
        one.coordinator = one.node == view::xa_node;
        if (!m_failure) continue;
        one.state = "down";
        one.problem = msg("%1; correct this, then start the daemon again", m_failure->message);
    }
    if (!all.empty()) std::ranges::sort(all.begin() + 1, all.end(), {}, &operators::NodeFacts::title);
    return all;
}

base::Result<const EventLog*> XaLogs::find(base::NodeId node) const {
    const std::lock_guard lock(m_mutex);
    for (const Named& named : m_logs)
        if (named.log->id() == node) return named.log.get();
    const std::string names = base::join(m_shape.members, ", ", [](const auto& member) { return member.node.name(); });
    return base::not_found(msg("node '%1' is not in this cluster; the nodes are %2", node.name(), names));
}

EventLog& XaLogs::log(base::NodeId node) const {
    return *std::ranges::find(m_logs, node, [](const Named& named) { return named.log->id(); })->log;
}

std::string XaLogs::server_of(base::NodeId node) const {
    const std::lock_guard lock(m_mutex);
    const auto found = std::ranges::find(m_logs, node, [](const Named& named) { return named.log->id(); });
    return found == m_logs.end() ? node.name() : found->title;
}

}  // namespace indoubt::cluster
