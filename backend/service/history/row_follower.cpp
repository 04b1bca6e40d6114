// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/row_follower.h"

#include <algorithm>
#include <filesystem>
#include <sstream>
#include <utility>

#include "base/give_way.h"
#include "service/history/journal.h"
#include "storage/read_model/actions.h"
#include "storage/read_model/reviews.h"
#include "wire/codec.h"

namespace indoubt::operators {
namespace {

base::Error stale_read_model() { return base::data_loss(msg("the history does not match the logs")); }

}  // namespace

RowFollower::Step RowFollower::follow(std::uint64_t most, bool yields) {
    m_yields = yields;
    const auto opened = open();
    const Result<bool> done = !opened ? Result<bool>(opened.error()) : m_writer->rebuilding_parts() ? rebuild_parts(most) : advance(most);
    m_status.unwritable = {};
    if (done) return *done ? Step::done : Step::more;
    m_state.reset();
    // An empty file cannot be stale, so the disk has failed.
    const bool empty = !m_writer || m_reset || m_writer->progress().follower_state.empty();
    if (done.error().code == base::ErrorCode::data_loss && !empty) return Step::stale;
    if (empty) m_writer.reset();
    m_status.unwritable = done.error().message;
    return Step::failed;
}

Result<> RowFollower::open() {
    bool replaced = m_reset;
    if (!m_writer) {
        auto writer = read_model::Writer::open(m_path, m_host.facts().shape.identity);
        if (!writer) return writer.error();
        m_writer.emplace(std::move(*writer));
        replaced = replaced || m_writer->replaced_file();
    }
    if (m_reset) {
        m_state.reset();
        m_status = {};
        if (auto emptied = m_writer->reset(); !emptied) return emptied;
        m_reset = false;
    }
    if (replaced) m_host.journal().warn(msg("%1 is damaged or outdated, and is being rebuilt from the logs", m_path));
    return m_state ? Result<>(base::Ok{}) : load();
}

// One line of numbers, and then the records of the context as an EventBatch.
std::string RowFollower::saved_state() const {
    std::ostringstream line;
    line << m_state->built << ' ' << m_state->faulted_sequence << ' ' << m_state->lost_sequence;
    for (const Gap& gap : m_state->gaps) line << ' ' << gap.node.packed() << ' ' << gap.lsn << ' ' << gap.after_hlc;
    std::string bytes = line.str() + '\n';
    for (const events::Event& record : m_state->context.records()) wire::add_event_to_batch(bytes, record);
    return bytes;
}

Result<> RowFollower::load() {
    m_cursor.reset();
    m_cache.clear();
    m_actions.clear();
    m_requests.clear();
    m_cancellations.clear();
    m_uncommitted = false;
    const read_model::Progress& progress = m_writer->progress();
    State state;
    for (const auto& position : progress.logs) state.positions[position.node] = position;
    if (const std::string& saved = progress.follower_state; !saved.empty()) {
        const std::size_t end = saved.find('\n');
        if (end == std::string::npos) return stale_read_model();
        std::istringstream line(saved.substr(0, end));
        const auto context = wire::decode_events(std::string_view(saved).substr(end + 1), wire::Origin::own);
        if (!context || !(line >> state.built >> state.faulted_sequence >> state.lost_sequence)) return stale_read_model();
        Gap gap;
        for (std::uint64_t node = 0; line >> node >> gap.lsn >> gap.after_hlc; state.gaps.push_back(gap))
            gap.node = NodeId::from_packed(node);
        for (const events::Event& record : *context)
            if (record.record()) state.context.add(record);
    }
    // A journal that was replaced numbers its entries from the start. Reading an entry twice is harmless.
    if (m_host.journal().faulted_after(state.faulted_sequence - 1, 1).empty()) state.faulted_sequence = 0;
    if (m_host.journal().lost_after(state.lost_sequence - 1, 1).empty()) state.lost_sequence = 0;
    m_status.watermark_hlc = std::max(m_status.watermark_hlc, progress.watermark_hlc);
    m_status.rebuilding = !state.built;
    m_state = std::move(state);
    return base::Ok{};
}

Result<bool> RowFollower::rebuild_parts(std::uint64_t most) {
    constexpr std::uint64_t records_per_payment = 8;
    if (const auto rebuilt = m_writer->rebuild_parts(most / records_per_payment + 1); !rebuilt) return rebuilt.error();
    const auto rest = m_writer->rebuilding_parts().value_or(read_model::Writer::Rebuild());
    m_status.rebuilding = true;
    m_status.records_read = rest.done * records_per_payment;
    m_status.records_written = rest.all * records_per_payment;
    return false;
}

// A log that cannot be read proves nothing either way.
Result<> RowFollower::check_logs() {
    for (const read_model::LogPosition& position : m_writer->progress().logs) {
        const auto last = m_host.stored_records(position.node, position.lsn, 1);
        if (last && (last->events.empty() || last->events.front().hlc != position.hlc)) return stale_read_model();
    }
    for (const Gap& gap : m_state->gaps)
        if (m_host.stored_records(gap.node, gap.lsn, 1).ok()) return stale_read_model();
    std::error_code unknown;
    if (!std::filesystem::exists(m_path, unknown) && !unknown) return stale_read_model();
    return base::Ok{};
}

// Finds the end of each log, and returns the time up to which no further record can appear. The times in a log rise, so a running node with
// unsynced records limits that time to its last durable record.
std::int64_t RowFollower::look(std::int64_t appended_hlc) {
    const std::vector<NodeFacts> nodes = m_host.logs();
    if (!m_cursor || !m_cursor->look_again()) {
        LogPlaces places;
        for (const auto& [node, position] : m_state->positions) places.push_back({node, position.lsn + 1});
        m_cursor.emplace(m_host, LogCursor::Nodes::all);
        m_cursor->go_to(places);
    }
    m_all_reachable = std::ranges::none_of(nodes, [](const NodeFacts& node) { return node.state == "unreachable"; });
    std::int64_t edge = m_mirrored_hlc = appended_hlc;
    for (const NodeFacts& node : nodes) {
        const std::uint64_t durable = m_cursor->last_lsn(node.node);
        if (node.state == "unreachable") continue;  // its records are read late, and queries report that they may be missing
        if (node.state == "down" || node.last_lsn <= durable || std::ranges::count(m_cursor->unread(), node.node) > 0) continue;
        const auto last = m_host.stored_records(node.node, std::max<std::uint64_t>(durable, 1), 1);
        const std::int64_t last_hlc = durable > 0 && last && !last->events.empty() ? last->events.front().hlc : 0;
        edge = std::min(edge, last_hlc);
        // A record that a gateway's mirror lacks may already be on its host's disk, and acknowledged.
        if (!node.host.empty() && node.state == "up") m_mirrored_hlc = std::min(m_mirrored_hlc, last_hlc);
    }
    return edge;
}

void RowFollower::skip(const Gap& gap) {
    if (std::ranges::any_of(m_state->gaps, [&](const Gap& known) { return known.node == gap.node && known.lsn == gap.lsn; })) return;
    m_state->gaps.push_back(gap);
    m_uncommitted = true;
}

Result<RowFollower::Cached*> RowFollower::change(const Xid& xid) {
    const auto [entry, added] = m_cache.try_emplace(xid);
    Cached& cached = entry->second;
    cached.changed = m_uncommitted = true;
    if (!added) return &cached;
    auto row = m_writer->find(xid);
    if (!row) return row.error();
    if (!*row) return &cached;
    auto sources = PaymentRecords::parse((*row)->sources);
    if (!sources) return stale_read_model();
    for (events::Event& record : sources->lost) cached.records.add(std::move(record));
    for (const LogPlace& place : sources->logged) {
        auto read = m_host.stored_records(place.node, place.lsn, 1);
        if (!read) {
            skip({place.node, place.lsn, (*row)->payment->last_hlc});
            cached.frozen = true;
            break;
        }
        if (read->events.empty() || read->events.front().xid != xid) return stale_read_model();
        read->events.front().durable = false;  // no sync will follow
        cached.records.add(std::move(read->events.front()));
    }
    return &cached;
}

// True: the journal has no more entries up to that time.
Result<bool> RowFollower::read_journal(std::int64_t until_hlc, std::uint64_t most) {
    const auto faulted = m_host.journal().faulted_after(m_state->faulted_sequence, most);
    for (const auto& entry : faulted) {
        if (const auto cached = change(entry.xid); !cached) return cached.error();
        m_state->faulted_sequence = entry.sequence;
    }
    auto lost = m_host.journal().lost_after(m_state->lost_sequence, most);
    std::size_t taken = 0;
    for (; taken < lost.size() && lost[taken].record.hlc <= until_hlc; ++taken) {
        events::Event& record = lost[taken].record;
        m_state->lost_sequence = lost[taken].sequence;
        m_uncommitted = true;
        if (record.xid.empty()) {
            if (record.record() && read_model::may_change_request(*record.record())) m_requests.push_back(std::move(record));
            continue;
        }
        const auto cached = change(record.xid);
        if (!cached) return cached.error();
        record.lsn = 0;
        (*cached)->records.add(std::move(record));
    }
    return faulted.size() < most && taken < most;
}

Result<> RowFollower::change_undecided() {
    const auto open_rows = m_writer->open_payments();
    if (!open_rows) return open_rows.error();
    std::vector<Xid> undecided;
    for (const read_model::PaymentRow& row : *open_rows)
        if (!row.payment->decision_durable) undecided.push_back(row.payment->xid);
    for (const Xid& xid : undecided)
        if (const auto cached = change(xid); !cached) return cached.error();
    return base::Ok{};
}

Result<bool> RowFollower::advance(std::uint64_t most) {
    // In this order: the time, the journal, the ends of the logs.
    const std::int64_t appended_hlc = m_host.appended_hlc();
    m_host.journal().flush();
    if (auto checked = check_logs(); !checked) return checked.error();
    m_status.usable = true;
    std::int64_t watermark_hlc = std::max(m_status.watermark_hlc, look(appended_hlc));

    bool context_changed = false;
    const events::Event* next = nullptr;
    for (std::uint64_t work = 0, damages = 0;; ++work) {
        next = m_cursor->peek();
        for (; damages < m_cursor->damaged().size(); ++damages) {
            const LogCursor::Damage& damage = m_cursor->damaged()[damages];
            const auto before = m_state->positions.find(damage.node);
            skip({damage.node, damage.first, before == m_state->positions.end() ? 0 : before->second.hlc});
        }
        if (next && next->hlc > appended_hlc) next = nullptr;
        if (!next || work >= most) break;
        events::Event record = std::move(*m_cursor->next());
        m_state->positions[record.node] = {record.node, record.lsn, record.hlc};
        m_uncommitted = true;
        if (!record.record()) continue;
        work += record.record()->accounts.size();
        if (read_model::is_action(record) || read_model::may_change_review(record)) m_actions.push_back(record);
        if (read_model::may_change_request(*record.record())) m_requests.push_back(record);
        if (events::is_cancellation(*record.record())) m_cancellations.push_back(record);
        if (record.xid.empty()) {
            context_changed = m_state->context.add(record) || context_changed;
            continue;
        }
        const auto cached = change(record.xid);
        if (!cached) return cached.error();
        (*cached)->records.add(std::move(record));
        if (m_yields) base::let_others_pass();
    }
    const std::int64_t reached_hlc = next ? next->hlc - 1 : appended_hlc;
    const auto journal_done = read_journal(reached_hlc, most);
    if (!journal_done) return journal_done.error();

    const bool done = !next && *journal_done;
    if (!*journal_done) watermark_hlc = m_status.watermark_hlc;
    if (next) watermark_hlc = std::min(watermark_hlc, reached_hlc);  // it falls if a log has become readable again
    // A missing record proves something only once all logs have passed the coordinator's restart.
    const bool whole = m_all_reachable && m_state->gaps.empty() && m_cursor->unread().empty();
    const std::int64_t before_hlc = std::exchange(m_state->complete_hlc, whole ? watermark_hlc : 0);
    const auto passed = [&](const events::Event& record) { return before_hlc < record.hlc && record.hlc <= m_state->complete_hlc; };
    if (context_changed || std::ranges::any_of(m_state->context.records(), passed))
        if (auto changed = change_undecided(); !changed) return changed.error();
    if (done && !std::exchange(m_state->built, true)) m_uncommitted = true;
    if (m_uncommitted || m_writer->totals_behind())
        if (auto committed = commit(watermark_hlc); !committed) return committed.error();

    m_status.rebuilding = !m_state->built;
    m_status.watermark_hlc = watermark_hlc;
    m_status.read_hlc = done && m_mirrored_hlc == appended_hlc ? appended_hlc : watermark_hlc;
    m_status.records_written = m_cursor->written();
    m_status.records_read = 0;
    for (const LogPlace& place : m_cursor->places()) m_status.records_read += place.lsn - 1;
    m_status.unreadable = unreadable();
    m_status.unreadable_logs.clear();
    for (const NodeId node : m_cursor->unread()) m_status.unreadable_logs.insert(node);
    for (const Gap& gap : m_state->gaps) m_status.unreadable_logs.insert(gap.node);
    return done;
}

Result<> RowFollower::commit(std::int64_t watermark_hlc) {
    std::erase_if(m_cache, [](const auto& entry) { return !entry.second.changed; });
    std::vector<std::pair<std::int64_t, Xid>> changed;
    for (auto& [xid, cached] : m_cache) {
        cached.changed = false;
        if (!cached.frozen && !cached.records.all().empty()) changed.emplace_back(cached.records.all().front().hlc, xid);
    }
    std::ranges::sort(changed);

    std::vector<NodeId> nodes;
    for (const NodeFacts& node : m_host.logs()) nodes.push_back(node.node);
    const events::ClusterShape* shape = m_state->context.shape();
    RowFold fold(m_state->context, nodes, shape && std::ranges::count(m_state->gaps, shape->coordinator, &Gap::node) == 0,
                 m_state->complete_hlc);
    const Journal& journal = m_host.journal();
    const bool any_faulted = !journal.faulted_after(0, 1).empty();
    read_model::Batch batch;
    for (const auto& [hlc, xid] : changed) {
        const PaymentRecords& records = m_cache.at(xid).records;
        if (auto payment = fold.fold(xid, records, any_faulted && journal.is_faulted(xid)))
            batch.payments.push_back({std::move(payment), records.sources()});
        if (m_yields) base::let_others_pass();
    }
    batch.records = std::exchange(m_actions, {});
    batch.requests = std::exchange(m_requests, {});
    batch.cancellations = std::exchange(m_cancellations, {});
    for (const auto& [node, position] : m_state->positions) batch.progress.logs.push_back(position);
    batch.progress.watermark_hlc = watermark_hlc;
    batch.progress.follower_state = saved_state();
    m_uncommitted = false;
    // A node may have restarted on another log while this batch was read.
    if (auto checked = check_logs(); !checked) return checked;
    return m_writer->commit(batch);
}

view::CompleteUntil RowFollower::unreadable() const {
    constexpr auto reason = view::CompleteUntil::Reason::unreadable_log;
    view::CompleteUntil bound;
    for (const NodeId node : m_cursor->unread()) {
        const auto position = m_state->positions.find(node);
        const std::int64_t hlc = position == m_state->positions.end() ? 0 : position->second.hlc;
        bound = view::earlier_of(bound, {hlc, reason, 0, msg("the log of node %1 cannot be read", node.name())});
    }
    for (const Gap& gap : m_state->gaps)
        bound = view::earlier_of(bound, {gap.after_hlc, reason, 0, msg("record %1 of node %2 cannot be read", gap.lsn, gap.node.name())});
    return bound;
}

}  // namespace indoubt::operators
