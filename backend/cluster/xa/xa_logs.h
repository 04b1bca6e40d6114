// SPDX-License-Identifier: GPL-3.0-or-later
// The event logs of an XA host: one for decisions and notes (view::xa_node), and one for each server that has ever been attached. A
// server's log is up while the server answers. The log of a removed server stays open as history, but is no longer a member of the shape.
//
// Threads: the const calls on any; the others on one at a time.
#pragma once
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/config/data_directory.h"
#include "cluster/node/clock.h"
#include "cluster/xa/event_log.h"

namespace indoubt::cluster {

class XaLogs {
  public:
    XaLogs(const ClusterOptions& options, const DataDirectory& directory, HostClock& clock, operators::HubSource& hub)
        : m_options(options), m_directory(directory), m_clock(clock), m_hub(hub) {}

    // Opens the existing logs and returns their records, oldest first. They are down, and nothing is written yet.
    base::Result<std::vector<events::Event>> open();
    // Makes these the attached servers. The first call starts all logs.
    base::Result<> attach(const std::vector<std::string>& servers);
    base::Result<base::NodeId> node_of(const std::string& server);  // creates a log for a server that has none
    base::Result<> start(base::NodeId node);
    base::Result<> end(base::NodeId node, const Text& why, events::NoteTopic topic = {});
    void close();

    // These take effect with the next commit(). Until then, the hub holds back all later events.
    events::Event append(base::NodeId node, events::Record record);
    void annotate(base::NodeId node, const base::Xid& xid, events::Note note);
    // Waits for the disk, then publishes the events. After one failure, every later commit fails too.
    base::Result<> commit();

    events::ClusterShape shape() const;
    std::vector<operators::NodeFacts> facts(bool with_removed) const;
    base::Result<const EventLog*> find(base::NodeId node) const;
    std::string server_of(base::NodeId node) const;

  private:
    struct Named {
        std::unique_ptr<EventLog> log;
        std::string title;
    };
    base::Result<> open_log(base::NodeId node, const std::string& title, std::vector<events::Event>& history);
    base::Result<> check_owner(const std::vector<events::Event>& history);
    base::NodeId choose_node(const std::string& server, const events::ClusterShape& beside) const;
    base::Result<> change_shape(const events::ClusterShape& wanted);
    EventLog& log(base::NodeId node) const;
    events::Event next_event();

    const ClusterOptions& m_options;
    const DataDirectory& m_directory;
    HostClock& m_clock;
    operators::HubSource& m_hub;
    std::vector<events::Event> m_pending;
    std::int64_t m_hlc = 0;
    bool m_started = false, m_busy = false;
    mutable std::mutex m_mutex;  // for changes to the rest, and for reading it on other threads
    std::vector<Named> m_logs;   // view::xa_node first
    events::ClusterShape m_shape;
    std::optional<base::Error> m_failure;
};

}  // namespace indoubt::cluster
