// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/etcd/coordination.h"

#include <sstream>

#include "base/periodic_task.h"
#include "net/etcd/membership.h"
#include "net/etcd/shared_settings.h"
#include "net/security/files.h"

namespace indoubt::etcd {
namespace {

constexpr std::chrono::seconds refresh_interval{1};
constexpr std::size_t registry_bytes_max = std::size_t{1} << 16;

// The copy on disk has a line with the term and the primary, and then a line for each host.
std::string registry_text(const State& state) {
    std::string text = primary_value(state.term, state.primary) + "\n";
    for (const auto& [host, address] : state.hosts) text += host + " " + address + "\n";
    return text;
}

State read_registry(const std::filesystem::path& path) {
    State state{.problem = msg("etcd has not answered yet")};
    const auto text = security::read_private_file(path, registry_bytes_max, security::Holds::settings);
    std::istringstream lines(text ? *text : std::string());
    if (std::string first; std::getline(lines, first)) std::istringstream(first) >> state.term >> state.primary;
    for (std::string host, address; lines >> host >> address;) state.hosts[host] = address;
    return state;
}

}  // namespace

class Coordination::Impl {
  public:
    Impl(Settings settings, Member member, std::function<void(const State&)> each_second)
        : keyspace(settings, member.host),
          shared_settings(keyspace),
          host(member.host),
          m_registry_path(settings.state_directory / "etcd.registry"),
          m_log(std::move(settings.log)),
          m_each_second(std::move(each_second)),
          m_membership(keyspace, std::move(member)),
          m_state(read_registry(m_registry_path)) {}

    void start() { m_refresher.wake(); }

    void stop() {
        m_reporter.stop();
        m_stop.request_stop();
        m_refresher.stop();
        m_membership.leave();
    }

    State state() const {
        const std::lock_guard lock(m_mutex);
        return m_state;
    }

    void observe_term(std::uint64_t term) {
        const std::lock_guard lock(m_mutex);
        if (term <= m_state.term) return;
        m_state.term = term;
        m_state.primary.clear();
        m_refresher.wake();
    }

    Keyspace keyspace;
    SharedSettings shared_settings;
    const std::string host;

  private:
    void refresh() {
        State next = m_membership.refresh(state(), m_stop.get_token());
        const std::lock_guard lock(m_mutex);
        if (next.term < m_state.term) {
            next.term = m_state.term;
            next.primary = m_state.primary;
        }
        if (next.problem != m_state.problem || registry_text(next) != registry_text(m_state)) m_reporter.wake();
        m_state = std::move(next);
    }

    void report() {
        const State current = state();
        if (m_log && current.problem != m_logged) m_log(current.available ? "etcd is available again" : current.problem.english());
        m_logged = current.problem;
        // If the copy cannot be written, the next report tries again.
        if (const std::string text = registry_text(current); text != m_saved && security::write_private_file(m_registry_path, text))
            m_saved = text;
        keyspace.sync();
        if (m_each_second) m_each_second(state());
    }

    const std::filesystem::path m_registry_path;
    const std::function<void(const std::string&)> m_log;
    const std::function<void(const State&)> m_each_second;
    Membership m_membership;
    mutable std::mutex m_mutex;
    State m_state;
    Text m_logged;
    std::string m_saved;
    std::stop_source m_stop;
    base::PeriodicTask m_reporter{base::real_clock(), "etcd-report", refresh_interval, [this] { report(); }};
    base::PeriodicTask m_refresher{base::real_clock(), "etcd-lease", refresh_interval, [this] { refresh(); }};
};

Coordination::Coordination(Settings settings, Member member, std::function<void(const State&)> each_second)
    : m_impl(std::make_unique<Impl>(std::move(settings), std::move(member), std::move(each_second))) {
    m_impl->start();
}

Coordination::~Coordination() { m_impl->stop(); }

State Coordination::state() const { return m_impl->state(); }

Position Coordination::last_write() const { return m_impl->keyspace.position(); }

void Coordination::observe_term(std::uint64_t term) { m_impl->observe_term(term); }

base::Result<> Coordination::put_setting(const std::string& name, const std::string& bytes) {
    const auto written = m_impl->shared_settings.write(name, bytes, value_is(primary_key, primary_value(state().term, m_impl->host)));
    if (!written) return written.error();
    if (*written) return base::Ok{};
    return base::failed_precondition(msg("%1 was not saved, because %2 is no longer the primary gateway; try again", name, m_impl->host));
}

base::Result<std::map<std::string, std::string>> Coordination::settings(const std::string& first) {
    return m_impl->shared_settings.read(first);
}

Keyspace& Coordination::keyspace() { return m_impl->keyspace; }

}  // namespace indoubt::etcd
