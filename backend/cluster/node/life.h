// SPDX-License-Identifier: GPL-3.0-or-later
// One incarnation of a node: everything a crash takes away. Log, driver, peer network, mailbox, the callers that wait, and the
// loop thread that ties them together. It begins with open() and start(), runs after go(), and ends exactly once.
//
// Crash (DESIGN.md, what a crash is): mailbox, held effects, unsent messages and the writer's queue are dropped; streams are torn
// down; a sync in flight may land, its completion is discarded; the next incarnation opens the file only after this one let go.
//
// Threads: open, start, go, and finish on the shell's control thread; post, submit and the rest from any.
#pragma once
#include <atomic>
#include <condition_variable>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>

#include "base/limits.h"
#include "base/text.h"
#include "base/turn.h"
#include "cluster/node/clock.h"
#include "cluster/config/found_log.h"
#include "cluster/node/local_network.h"
#include "cluster/node/member.h"
#include "cluster/node/requests.h"
#include "cluster/node/sampler.h"
#include "cluster/node/store_status.h"
#include "engine/runtime/driver.h"
#include "engine/runtime/mailbox.h"
#include "storage/log/sqlite_log.h"
#include "net/transport/peer_network.h"

namespace indoubt::cluster {

class GuardedAccounts;

// What a node needs in a cluster on several hosts.
struct RemotePeers {
    security::TlsFiles tls;
    std::map<base::NodeId, std::string> addresses, host_names;  // `addresses`: only of the nodes on other hosts
    // etcd-2pc only: connects a coordinator to the decision store, and reports on the loop thread that it needs a new incarnation.
    std::function<std::unique_ptr<ports::Network>(base::NodeId, std::function<void(events::Envelope)>)> open_store;
    std::function<void(base::NodeId)> fenced;
};

struct LifeSettings {
    runtime::CoreConfig core;
    std::string database, listen;                             // `listen`: only with `remote`
    std::shared_ptr<storage::VfsShim> disk;                   // null: its own
    HostClock& clock;
    runtime::FaultBox& faults;
    LocalNetwork& local;
    // The incarnation ended by itself: a fault or its disk. On the loop thread, as its last act; must only enqueue.
    std::function<void(base::Incarnation incarnation, const Text& why, bool broken)> ended;
    std::function<void(const std::string&)> log_line;       // for the program's log; any thread
    bool accept_loss = false;                               // somebody has decided that it goes on although records are gone
    bool unattended = false;                                // The daemon's option stands for that decision.
    std::uint64_t snapshot_records = base::limits::snapshot_records;  // between two snapshots; a smaller value saves memory at a start
    const RemotePeers* remote = nullptr;                    // null: all nodes run in this process
    bool attach_accounts = false;                           // if its files are a copy, they replace the original
    operators::ScreeningQueue* screening = nullptr;         // null: stored payments start without a check
    bool moved = false;                                     // as in LogShape::fits
    std::optional<std::int64_t> foreign_after_hlc = {};     // as in storage::LogOptions
    PublishedSafeguards* safeguards = nullptr;
};

struct LifeFigures {
    base::Incarnation incarnation = 0;
    std::uint64_t forced_writes = 0, messages = 0, instances = 0;
    std::uint64_t unbooked = 0;  // COMMITs that came for payments of which its log knows nothing
    storage::LogStats log;
};

// What a drain waits for.
struct OpenWork {
    std::vector<base::Xid> branches = {};  // without those that were forced, which only wait for an operator
    std::size_t coordinated = 0;
    std::chrono::steady_clock::time_point changed = {};  // when the node last wrote a record, or opened or closed a transaction
    std::optional<Text> accounts_problem = {};
};

class Life final : public Endpoint, public RecoveredLog, public std::enable_shared_from_this<Life>, private transport::Receiver, private ports::Network {
  public:
    // Opens the log and reads it; no record is written. `recovered` stays readable until go(). Errors: the log's; FAILED_PRECONDITION:
    // it is another node's.
    static base::Result<std::shared_ptr<Life>> open(LifeSettings settings, Sampler& sampler);
    ~Life() override;
    const LogShape& log_shape() const { return m_shape; }
    FoundLog found() const { return {m_settings.core.self, m_settings.database, m_opened, m_shape, records()}; }  // before go() only
    LogRecords records() const;
    // Of the cluster that this log belongs to; nothing: it is new.
    std::optional<std::uint64_t> identity() const { return m_shape.cluster ? std::optional(m_shape.cluster->identity) : std::nullopt; }
    void begin_after(base::Incarnation incarnation);
    // A copy skips far ahead of all known incarnations, once, so that it shares no XID or event id with its original or another copy.
    // `known_copy`: it is one, although its file is the same. Returns the incarnation after which the node begins.
    base::Incarnation skip_incarnations_if_copied(bool known_copy = false);
    // What the file beside the log says of it.
    bool remembered() const { return m_opened.remembered; }
    bool copied() const { return m_opened.copied; }  // its files are a copy, made while a node had them open or after it had crashed
    base::Incarnation last_begun() const { return static_cast<base::Incarnation>(m_opened.last_incarnation); }
    const std::optional<storage::MissingRecords>& missing() const { return m_opened.missing; }
    // Records are gone: this LOST record is the first thing that the new life writes down.
    void go_on_without(events::RecordPtr lost) { m_settings.core.lost = std::move(lost); }
    // Replays the log, begins an incarnation, listens. Errors: the transport's; FAILED_PRECONDITION: it is another cluster's log, or does
    // not fit this shape.
    base::Result<> start(std::shared_ptr<const events::ClusterShape> shape);

    std::vector<transport::BrokenLink> broken_links() const { return m_network ? m_network->broken_links() : std::vector<transport::BrokenLink>(); }
    const ports::Recovered& recovered() const override { return m_opened.recovered; }
    const runtime::Core& core() const override { return m_driver->core(); }  // before go() only
    const std::vector<std::string>& remarks() const { return m_opened.remarks; }
    bool searches_log() const { return m_opened.paid_unread > 0; }  // since its start, for payments of before
    void go();

    bool post(runtime::DriverInput input) override;            // false: it has ended
    // `done` runs on the loop thread once all that was posted before was processed and handed to the hub. False: it has ended.
    bool after(std::function<void()> done);
    void wait_until_published();  // blocks until then, for at most two seconds
    std::optional<OpenWork> open_work();  // It blocks. Nothing: the node is suspended, has ended or does not answer.
    bool has_external_accounts() const { return m_settings.core.shape->has_external_accounts(m_settings.core.self); }
    const StoreStatus& store_status() const { return m_store_status; }
    std::map<base::NodeId, base::Incarnation> links() const;  // the latest incarnation of each node to which it has connected
    base::Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, operators::ProgressCallback progress,
                          std::optional<ports::Paid> paid = {}) override;
    base::Result<> request(NodeRequest input, operators::AnswerCallback answer) override;

    // They return once it processes nothing any more, or goes on. False: it has ended meanwhile.
    bool pause(const Text& why);
    bool resume(const Text& why);
    bool paused() const { return m_paused.load(); }
    bool crashed() const { return m_crashed.load(); }  // True from an injected crash on, while the node has not been taken down yet.
    base::Incarnation incarnation() const override { return m_incarnation; }
    std::int64_t started_hlc() const { return m_started_hlc; }  // after the first records of this incarnation
    events::Losses losses() const override { return m_losses; }   // as this life began
    std::int64_t whole_until() const override { return m_whole_until; }  // engine/runtime/repair_records.h; from then on others may know what is lost here
    std::uint64_t unbooked() const override { return m_unbooked.load(std::memory_order_relaxed); }
    LifeFigures figures() const;
    std::optional<base::Error> broken() const;                 // its log has failed, and that ended it
    const storage::SqliteLog& log() const override { return *m_log; }   // its const calls: any thread

    // Kills it: the last event is `crash` with `why`. `gently`: what is queued at the log is written first (a stop, not a crash).
    void finish(const Text& why, bool gently, events::NoteTopic topic = {});

  private:
    struct Wake { std::function<void()> after_batch; };
    using Input = std::variant<runtime::DriverInput, Wake>;

    Life(LifeSettings settings, Sampler& sampler);
    void received(std::vector<events::Envelope>&& envelopes) override;
    void connected(base::NodeId node, base::Incarnation incarnation) override;
    void rejected(const std::string& why) override;
    void send(const events::Envelope& envelope) override;

    base::Result<> avoid_xids_of_original();
    base::Result<> connect_accounts();
    bool review_store(events::StoreRequest request);
    base::Result<> connect_hosts(const RemotePeers& remote);
    void flush_messages();
    void run();
    static void fetch_messages_ahead(std::span<const Input> rest);
    void snapshot_if_due();
    void log_skipped_records();  // any thread
    bool process(runtime::DriverInput&& input);
    void tell_crash(const Text& why, events::NoteTopic topic);
    void stand_still(base::Turn& turn);
    void publish_figures();
    base::Error gone() const;

    LifeSettings m_settings;
    Sampler& m_sampler;
    const std::string m_name;
    runtime::Mailbox<Input> m_mailbox;
    Requests m_requests;
    storage::OpenedLog m_opened;  // what opening the log found; the log itself is m_log
    LogShape m_shape;
    events::Losses m_losses;
    std::int64_t m_whole_until = 0, m_started_hlc = 0;
    std::unique_ptr<storage::SqliteLog> m_log;
    LocalNetwork::Outbox m_outbox{m_settings.local};
    std::unique_ptr<transport::PeerNetwork> m_network;  // to other hosts; null without them
    std::unique_ptr<ports::Network> m_store;
    StoreStatus m_store_status;
    std::unique_ptr<GuardedAccounts> m_accounts;
    std::unique_ptr<runtime::Driver> m_driver;

    std::atomic<bool> m_ending{false}, m_crashed{false};
    mutable std::mutex m_state_mutex;
    std::condition_variable m_state_changed;
    std::atomic<bool> m_pause_wanted{false}, m_paused{false};
    bool m_loop_over = false;                                  // m_state_mutex: nobody will pause or resume any more
    Text m_why, m_broken, m_suspend_why, m_resume_why;  // m_state_mutex
    std::atomic<events::NoteTopic> m_end_topic{};       // of m_why
    base::ErrorCode m_broken_code = base::ErrorCode::ok;       // m_state_mutex
    std::atomic<std::uint64_t> m_forced{0}, m_messages{0}, m_instances{0}, m_unbooked{0};
    base::Incarnation m_incarnation = 0;
    std::uint64_t m_skip_random = 0;
    bool m_skipped = false;
    std::atomic<bool> m_logged_skipped_records{false};
    std::uint64_t m_snapshot_lsn = 0;  // loop thread
    std::pair<std::uint64_t, std::size_t> m_work;     // loop thread: the next LSN and the number of instances
    std::chrono::steady_clock::time_point m_worked;  // loop thread: when those last changed
    std::map<base::NodeId, base::Incarnation> m_links;  // m_state_mutex
    std::thread m_thread;
    bool m_finished = false;
};

}  // namespace indoubt::cluster
