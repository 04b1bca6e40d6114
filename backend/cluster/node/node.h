// SPDX-License-Identifier: GPL-3.0-or-later
// A node's shell: what outlives a crash. It knows the node's place (file, address, trace ring) and has at most one Life.
// open, begin and end on one control thread at a time; the rest from any.
#pragma once
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/text.h"
#include "cluster/node/disk_gauge.h"
#include "cluster/node/life.h"
#include "storage/tables/log_reader.h"

namespace indoubt::cluster {

class Node final : public Member {
  public:
    // Each incarnation starts with a copy of `settings`.
    Node(events::ClusterShape::Member member, LifeSettings settings, Sampler sampler);

    void apply_disk_faults();  // after a fault was added or removed
    base::NodeId id() const override { return m_settings.core.self; }

    // From down, in two steps: its log is read, which tells whose it is; then it begins an incarnation, and does not run yet.
    base::Result<> open(bool accept_loss = false, std::optional<std::int64_t> foreign_after_hlc = {}, bool unattended = false);
    bool is_open() const { return m_opening != nullptr; }              // between the two
    Life& opening() { return *m_opening; }
    void put_away(const base::Error& why);                             // it does not begin
    base::Result<> begin(std::shared_ptr<const events::ClusterShape> shape);
    void end(const Text& why, bool gently, Text problem = {}, events::NoteTopic topic = {});

    // Somebody has a reason to keep this payment's trace, also what this node made before it went down: its ring is the shell's.
    // False: the node is down; promote() is due, on the control thread. Any thread; only enqueues.
    bool want_trace(const base::Xid& xid);
    void promote();                                                    // control thread: what was wanted while nobody ran

    std::shared_ptr<Life> life() const;                                // null: down
    std::optional<base::Error> broken() const;                         // its log has failed, and that ended its life, this one or the last
    bool is_new() const { return m_new; }                              // its log was empty when it was opened last
    base::Result<std::shared_ptr<Endpoint>> reach() const override;
    std::shared_ptr<Endpoint> endpoint() const override { return life(); }
    std::shared_ptr<const RecoveredLog> recovered_log() const override { return life(); }
    const PublishedSafeguards& safeguards() const override { return m_safeguards; }
    operators::NodeFacts facts() const override;
    view::Drain drain() const override { return m_drain; }
    bool has_remote_peers() const { return m_settings.remote != nullptr; }
    void set_restarting(bool restarting);                              // It does not affect a requested drain.
    // A requested drain is stored in a file beside the log, so it survives a restart. After an error, nothing has changed.
    base::Result<> set_drain_requested(bool requested);
    LifeFigures last_figures() const;                                  // of the last life in this process; none: zeroes
    // Reads the durable log in any state of the node. It waits for open(), begin() and end().
    base::Result<operators::Host::Records> read_log(std::uint64_t from_lsn, std::size_t most) override;

    // Runs `read` while no incarnation has the log open. Returns false, without running it, if one has.
    bool while_closed(const std::function<void()>& read);

  private:
    base::Error failed(const base::Error& error);                      // remembered as its problem

    const events::ClusterShape::Member m_member;
    LifeSettings m_settings;
    Sampler m_sampler;
    PublishedSafeguards m_safeguards;
    // Held while the log changes hands, and taken before m_mutex. m_reader takes no file locks, so no Life may have the log open beside it.
    std::mutex m_log_mutex;
    std::optional<storage::LogReader> m_reader;                        // m_log_mutex
    std::optional<base::Error> m_foreign_log;                          // m_log_mutex; the last start has rejected the file
    mutable std::mutex m_mutex;
    std::shared_ptr<Life> m_opening;                                   // control thread
    std::shared_ptr<Life> m_life;
    Text m_problem;
    std::optional<base::Error> m_broken;                               // what ended the last life
    // Wanted since nobody runs, and the last ones told to the Life at hand: one that has crashed reads its mailbox no more.
    std::deque<base::Xid> m_wanted;
    bool m_new = false, m_lacks_records = false;
    std::mutex m_drain_file_mutex;                                     // taken before m_mutex
    std::atomic<view::Drain> m_drain{};
    std::int64_t m_drain_since_ns = 0;
    mutable DiskGauge m_disk;
    LifeFigures m_last;                                                // of the last Life, once it is over
};

}  // namespace indoubt::cluster
