// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/node/node.h"

#include <cstdlib>
#include <filesystem>

#include "alerts/rules/built_in.h"
#include "base/shell_command.h"
#include "base/text.h"
#include "net/security/files.h"
#include "storage/disk/directory_files.h"
#include "storage/disk/stall.h"
#include "storage/disk/vfs_shim.h"

namespace indoubt::cluster {
namespace {
constexpr std::size_t wanted_max = 1024;  // of these, only what a crash kept from being read costs a look into the ring

// It exists while a drain is requested, and contains the time of the request.
std::string drain_file_of(const LifeSettings& settings) { return std::filesystem::path(settings.database).replace_extension("drained"); }
}  // namespace

Node::Node(events::ClusterShape::Member member, LifeSettings settings, Sampler sampler)
    : m_member(std::move(member)), m_settings(std::move(settings)), m_sampler(std::move(sampler)) {
    const std::string file = drain_file_of(m_settings);
    if (std::error_code code; !std::filesystem::exists(file, code)) return;
    m_drain = view::Drain::requested;
    m_drain_since_ns = std::strtoll(storage::first_line(file).c_str(), nullptr, 10);
}

base::Result<> Node::open(bool accept_loss, std::optional<std::int64_t> foreign_after_hlc, bool unattended) {
    promote();
    const std::lock_guard log_lock(m_log_mutex);
    m_opening.reset();
    m_reader.reset();
    m_foreign_log.reset();
    LifeSettings settings = m_settings;
    settings.accept_loss = accept_loss;
    settings.unattended = unattended;
    settings.foreign_after_hlc = foreign_after_hlc;
    settings.safeguards = &m_safeguards;
    {
        std::lock_guard lock(m_mutex);
        settings.core.least_incarnation = m_last.incarnation + 1;
    }
    auto life = Life::open(std::move(settings), m_sampler);
    if (!life) {
        const base::Error error = failed(life.error());
        std::lock_guard lock(m_mutex);
        if (error.code == base::ErrorCode::data_loss) m_problem = msg("%1. To continue without the lost records: %2",
                                                                      m_problem, base::command_text("indoubtctl node restart {} --accept-loss --reason TEXT", id().name()));
        return error;
    }
    m_opening = std::move(life).value();
    return base::Ok{};
}

base::Result<> Node::begin(std::shared_ptr<const events::ClusterShape> shape) {
    const std::lock_guard log_lock(m_log_mutex);
    {
        const std::lock_guard lock(m_mutex);  // facts() reads it.
        m_settings.core.shape = shape;
    }
    auto life = std::move(m_opening);
    if (auto started = life->start(std::move(shape)); !started) return failed(started.error());
    for (const auto& remark : life->remarks()) m_settings.log_line("node " + id().name() + ": " + remark);
    std::lock_guard lock(m_mutex);
    m_life = std::move(life);
    m_problem.clear();
    m_lacks_records = false;
    m_broken.reset();
    m_new = !m_life->core().books().external() && m_life->core().books().accounts() == 0 && !m_life->core().losses().any() && m_settings.core.participates();
    return base::Ok{};
}

void Node::put_away(const base::Error& why) {
    const std::lock_guard log_lock(m_log_mutex);
    m_opening.reset();
    (void)failed(why);
}

// With m_log_mutex.
base::Error Node::failed(const base::Error& error) {
    if (error.code == base::ErrorCode::failed_precondition) m_foreign_log = error;
    std::lock_guard lock(m_mutex);
    m_problem = error.message;
    m_lacks_records = error.code == base::ErrorCode::data_loss;
    return {error.code, msg("node %1: %2", id().name(), error.message), error.reason};
}

void Node::end(const Text& why, bool gently, Text problem, events::NoteTopic topic) {
    const std::lock_guard log_lock(m_log_mutex);
    std::shared_ptr<Life> own;
    {
        std::lock_guard lock(m_mutex);
        own = std::move(m_life);
        m_life = nullptr;
        if (own) m_broken = own->broken();
        if (own) m_last = own->figures();  // who asks while it ends must not hear of the life before
        if (!problem.empty()) m_problem = std::move(problem);
    }
    if (!own) return;
    own->finish(why, gently, topic);
    promote();
    std::lock_guard lock(m_mutex);
    m_last = own->figures();
}

base::Result<operators::Host::Records> Node::read_log(std::uint64_t from_lsn, std::size_t most) {
    using Records = operators::Host::Records;
    const auto read_from = [&](const Life& own) -> base::Result<Records> {
        auto events = own.read(from_lsn, most);
        if (!events) return events.error();
        return Records{std::move(*events), own.log().stats().synced_lsn};
    };
    // A running node is read without the lock, so that a crash does not wait for a reader.
    if (const auto own = life())
        if (auto records = read_from(*own); records || records.error().code != base::ErrorCode::unavailable) return records;
    const std::lock_guard log_lock(m_log_mutex);
    if (const auto own = m_opening ? m_opening : life()) return read_from(*own);
    if (m_foreign_log) return *m_foreign_log;
    if (!m_reader) {
        auto reader = storage::LogReader::open(m_settings.database, storage::LogReader::Beside::nobody);
        if (!reader) return reader.error();
        const auto missing = reader->missing();
        if (!missing) return missing.error();
        if (!missing->empty()) return base::data_loss(base::verbatim(*missing));
        m_reader = std::move(*reader);
    }
    const auto last = m_reader->last_lsn();
    if (!last) return last.error();
    auto events = m_reader->read(from_lsn, most);
    if (!events) return events.error();
    return Records{std::move(*events), *last};
}

bool Node::while_closed(const std::function<void()>& read) {
    const std::lock_guard log_lock(m_log_mutex);
    if (m_opening || life()) return false;
    read();
    return true;
}

bool Node::want_trace(const base::Xid& xid) {
    std::lock_guard lock(m_mutex);
    m_wanted.push_back(xid);
    if (m_wanted.size() > wanted_max) m_wanted.pop_front();
    return m_life && m_life->post(runtime::KeepTrace{xid});
}

void Node::promote() {
    std::deque<base::Xid> wanted;
    {
        std::lock_guard lock(m_mutex);
        if (m_life) return;  // it has come up meanwhile, and its thread owns the ring again; open() has promoted
        wanted.swap(m_wanted);
    }
    for (const auto& xid : wanted) m_sampler.keep(xid);
    m_sampler.flush();
}

void Node::apply_disk_faults() {
    std::int64_t delay_ms = 0;
    bool full = false;
    for (const runtime::FaultRule& rule : m_settings.faults.list()) {
        if (rule.at != id()) continue;
        if (rule.act == runtime::FaultAct::slow_disk) delay_ms = std::max(delay_ms, rule.delay_ms);
        full = full || rule.act == runtime::FaultAct::full_disk;
    }
    m_settings.disk->set_sync_delay_ms(delay_ms);
    m_settings.disk->set_full(full);
}

std::optional<base::Error> Node::broken() const {
    std::lock_guard lock(m_mutex);
    return m_life ? m_life->broken() : m_broken;
}

std::shared_ptr<Life> Node::life() const {
    std::lock_guard lock(m_mutex);
    return m_life;
}

base::Error not_running(const operators::NodeFacts& node) {
    const Text name = node.title.empty() ? base::verbatim(node.node.name()) : node.node.name() + " (" + events::stored_name(node.title) + ")";
    if (node.state == "suspended" && !node.problem.empty()) return base::unavailable(msg("node %1 is suspended: %2", name, node.problem));
    if (node.state == "suspended") return base::unavailable(msg("node %1 is suspended; resume it first", name));
    return base::unavailable(node.problem.empty() ? msg("node %1 is down; start it first", name) : msg("node %1 is down: %2", name, node.problem));
}

base::Result<std::shared_ptr<Endpoint>> Node::reach() const {
    for (;;) {  // It may come up between the two looks.
        if (auto own = life(); own && !own->paused() && !own->crashed()) return std::shared_ptr<Endpoint>(std::move(own));
        if (const auto now = facts(); now.state != "up") return not_running(now);
    }
}

void Node::set_restarting(bool restarting) {
    const std::lock_guard lock(m_mutex);
    if (m_drain != view::Drain::requested) m_drain = restarting ? view::Drain::restarting : view::Drain::none;
}

base::Result<> Node::set_drain_requested(bool requested) {
    const std::lock_guard file_lock(m_drain_file_mutex);
    if (requested == (m_drain == view::Drain::requested)) return base::Ok{};
    const std::string file = drain_file_of(m_settings);
    const std::int64_t since_ns = requested ? m_settings.clock.host_ns() : 0;
    if (requested) {
        if (auto saved = security::write_private_file(file, std::to_string(since_ns) + '\n'); !saved)
            return base::failed_precondition(msg("bank %1 was not drained: %2", id().name(), saved.error().message));
    } else if (std::error_code code; !std::filesystem::remove(file, code) && code) {
        return base::failed_precondition(msg("bank %1 stays drained, because %2 cannot be deleted: %3", id().name(), file, code.message()));
    }
    const std::lock_guard lock(m_mutex);
    m_drain = requested ? view::Drain::requested : view::Drain::none;
    m_drain_since_ns = since_ns;
    return base::Ok{};
}

LifeFigures Node::last_figures() const {
    std::lock_guard lock(m_mutex);
    return m_last;
}

operators::NodeFacts Node::facts() const {
    std::lock_guard lock(m_mutex);
    operators::NodeFacts facts;
    facts.node = id();
    facts.title = m_member.title;
    facts.bic = m_member.bic;
    facts.state = !m_life || m_life->crashed() ? "down" : m_life->paused() ? "suspended" : "up";
    facts.coordinator = m_settings.core.manages() && !m_settings.core.participates();
    facts.address = m_settings.remote ? m_settings.listen : "in-process";
    facts.database = m_settings.database;
    facts.problem = m_problem;
    facts.lacks_records = m_lacks_records || (m_broken && m_broken->code == base::ErrorCode::data_loss);
    // Its alert cannot be logged. On several hosts, the host's own problem names the disk.
    if (m_life && !m_settings.remote && !storage::disk_stall().empty()) facts.problem = rules::built_in_name("disk-stall.cluster").rule->condition();
    facts.drain = m_drain;
    facts.drain_since_ns = m_drain_since_ns;
    facts.store_differs = m_life && m_life->store_status().differs;
    facts.disk = m_disk.measure(m_settings.database);
    const LifeFigures figures = m_life ? m_life->figures() : m_last;
    facts.incarnation = figures.incarnation;
    facts.forced_writes = figures.forced_writes;
    facts.messages = figures.messages;
    facts.instances = m_life ? figures.instances : 0;
    facts.last_lsn = figures.log.appended_lsn;
    facts.synced_lsn = figures.log.synced_lsn;
    facts.syncs = figures.log.commit_syncs;
    facts.checkpoint_syncs = figures.log.checkpoint_syncs;
    return facts;
}

}  // namespace indoubt::cluster
