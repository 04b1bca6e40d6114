// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/xa/xa_host.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "cluster/config/copies.h"
#include "cluster/history/open_orders.h"
#include "cluster/xa/xid.h"
#include "events/notes.h"
#include "view/fold/xa.h"
#include "xa/recovery/metrics.h"

namespace indoubt::cluster {

namespace {

constexpr std::chrono::milliseconds shared_snapshot_age{500};  // a window that shares the recovery refreshes it too
constexpr std::chrono::seconds first_snapshot_age{10};         // the program may have just checked the passwords
constexpr int failed_refreshes_until_down = 2;

std::vector<std::string> server_names(const recovery::Snapshot& snapshot) {
    std::vector<std::string> names;
    for (const recovery::ServerStatus& server : snapshot.servers) names.push_back(server.attached.name);
    return names;
}

// What the view needs of earlier runs. The shapes give it the names of removed servers.
std::vector<events::Event> for_the_view(const std::vector<events::Event>& history) {
    std::vector<events::Event> wanted;
    for (const events::Event& event : history) {
        const events::Record& record = *event.record();
        if (!event.xid.empty() || (record.shape && event.node == view::xa_node) || (record.order && events::alert_of(*record.order)))
            wanted.push_back(replayed(event));
    }
    return wanted;
}

}  // namespace

base::Error XaHost::no_payments() { return base::failed_precondition(msg("payments cannot be submitted to attached databases")); }
base::Error XaHost::no_accounts() { return base::failed_precondition(msg("attached databases have no accounts")); }

base::Result<> XaHost::start() {
    m_facts.faults_allowed = false;
    if (const auto prepared = prepare_service(share_out(m_options.memory_mb, 1)); !prepared) return prepared.error();
    if (const std::string copy = restored_notice(m_directory.path()); !copy.empty()) m_log(Remark::trouble, copy);
    const auto history = m_logs.open();
    if (!history) return history.error();
    const auto snapshot = m_recovery.refresh(first_snapshot_age);
    if (!snapshot) return snapshot.error();
    m_snapshot = *snapshot;
    m_facts.shape = m_logs.shape();
    m_source.push(for_the_view(*history));
    m_hub.start();
    m_journal.open({.hlc = m_clock.host_ns(), .last_record_hlc = history->empty() ? 0 : history->back().hlc});
    m_journal.start();
    if (auto attached = m_logs.attach(server_names(*m_snapshot)); !attached) return attached;
    if (auto copied = m_copier.start(*history); !copied) return copied;
    for (const base::NodeId node : m_options.accept_loss)
        if (auto written = audit(msg("start node %1 although records are lost", node.name()), node, m_options.accept_note); !written)
            return written;
    if (auto followed = follow_servers(*m_snapshot); !followed) return followed;
    m_facts.shape = m_logs.shape();
    m_current_facts = &m_facts;
    static_cast<void>(m_recovery.set_position(service_mark(m_facts.shape.identity), "started"));  // a read-only record can still be listed
    if (auto served = serve(); !served) return served;
    m_journal.flush();
    m_directory.remove_obsolete_files(m_facts.shape);
    m_refresher.start();
    return base::Ok{};
}

void XaHost::stop() {
    if (m_stopped.exchange(true)) return;
    stop_serving();
    m_refresher.stop();
    m_actions.stop();
    m_lock_queries.stop();
    m_logs.close();
    close_history();
}

void XaHost::refresh() {
    const auto snapshot = m_recovery.refresh(shared_snapshot_age);
    if (snapshot) {
        const std::lock_guard lock(m_snapshot_mutex);
        m_snapshot = *snapshot;
    }
    import_changes();
    const std::lock_guard lock(m_mutex);
    report_problem(snapshot ? follow_servers(**snapshot) : snapshot.error(), m_refresh_problem);
}

void XaHost::import_changes() {
    for (bool more = true; more && !m_stopped;) {
        const std::lock_guard lock(m_mutex);
        const auto copied = m_copier.copy_some();
        report_problem(copied ? base::Result<>(base::Ok{}) : copied.error(), m_copy_problem);
        more = copied && *copied;
    }
}

// A lasting problem is written to the program's log once.
void XaHost::report_problem(const base::Result<>& result, std::string& last) {
    const std::string now = result ? std::string() : result.error().message.english();
    if (std::exchange(last, now) != now && !now.empty()) m_log(Remark::trouble, now);
}

base::Result<> XaHost::follow_servers(const recovery::Snapshot& snapshot) {
    if (auto attached = m_logs.attach(server_names(snapshot)); !attached) return attached;
    if (events::ClusterShape shape = m_logs.shape(); shape != facts().shape) {
        operators::ClusterFacts& changed = m_later_facts.emplace_back(facts());
        changed.shape = std::move(shape);
        m_current_facts = &changed;
    }
    for (const recovery::ServerStatus& server : snapshot.servers)
        if (auto followed = follow_availability(server); !followed) return followed;
    return m_copier.follow_moves(snapshot);
}

base::Result<> XaHost::follow_availability(const recovery::ServerStatus& server) {
    const auto node = m_logs.node_of(server.attached.name);
    if (!node) return node.error();
    const bool answers = !server.error && !server.replica, up = m_logs.find(*node).value()->facts().state == "up";
    int& failures = m_failed_refreshes[*node];
    failures = answers ? 0 : std::min(failures + 1, failed_refreshes_until_down);
    if (answers && !up) return turn(*node, operators::NodeAction::start, {"Indoubt", msg("the server answers again"), {}, {}, {}});
    if (!up || failures < failed_refreshes_until_down) return base::Ok{};
    const Text why = server.error ? msg("the server does not answer: %1", server.error->message)
                                  : msg("the server is a replica: its primary has the branches");
    return turn(*node, operators::NodeAction::stop, {"Indoubt", why, {}, {}, {}});
}

std::vector<operators::NodeFacts> XaHost::nodes() const {
    std::vector<operators::NodeFacts> all = m_logs.facts(false);
    m_hub.with_view([&](const view::View& view) {
        for (operators::NodeFacts& one : all)
            if (const auto* row = view.node(one.node)) one.instances = one.in_doubt = row->in_doubt;
    });
    return all;
}

std::string XaHost::own_metrics() const {
    std::unique_lock lock(m_snapshot_mutex);
    const auto snapshot = m_snapshot;
    lock.unlock();
    return recovery::prometheus_text(*snapshot);
}

operators::Host::Past XaHost::past_payment(const base::Xid& xid, bool wait) {
    Past past;
    for (const operators::NodeFacts& node : logs()) {
        const storage::SqliteLog& file = m_logs.find(node.node).value()->file();
        const bool indexed = file.catch_up(wait ? m_options.index_wait_ms : 0);
        auto found = file.payment(xid);
        if (!indexed || !found || !found->complete) past.missing.push_back(node.node);
        if (found)
            for (events::Event& event : found->events) past.events.push_back(replayed(std::move(event)));
    }
    past.complete = past.missing.empty();
    std::ranges::stable_sort(past.events, {}, [](const events::Event& event) { return events::position(event); });
    return past;
}

base::Result<operators::Host::Records> XaHost::records(base::NodeId node, std::uint64_t from_lsn, std::size_t most) {
    const auto log = m_logs.find(node);
    return log ? (*log)->read(from_lsn, most) : log.error();
}

// A caller that appends records also commits them before releasing the mutex.
base::Result<std::int64_t> XaHost::cut_logs() {
    std::unique_lock lock(m_mutex);
    const std::int64_t moment = m_clock.host_ns();
    lock.unlock();
    return journalled<std::int64_t>(moment);
}

}  // namespace indoubt::cluster
