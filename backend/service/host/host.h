// SPDX-License-Identifier: GPL-3.0-or-later
// What the operator service needs from the process that hosts the nodes. cluster/ implements it; tests may too.
//
// Threads: "quick" calls come from any thread and never block; the others may wait (for a disk, for a node's start) and are
// called on the service's workers only. Callbacks run on a node's loop thread: they must only enqueue.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/text.h"
#include "engine/runtime/core_io.h"
#include "events/likeness.h"
#include "events/risk_forecast.h"
#include "events/safeguards.h"
#include "service/host/availability.h"
#include "service/host/screening_queue.h"
#include "service/host/settings_guard.h"
#include "service/hub/hub.h"
#include "view/fold/facts.h"

namespace indoubt::rpcs {
struct Finding;
}

namespace indoubt::operators {

using base::NodeId;
using base::Result;
using base::Xid;

using view::ClusterFacts;
using view::FaultFacts;
using view::HostFacts;
using view::NodeAction;
using view::NodeFacts;

// On several hosts, a call must reach its host within this time, and a follow-up must then begin within it again. It is the silence
// after which a gateway gives up, plus the clock offset.
inline constexpr std::int64_t call_age_max_ns = 5'000'000'000;

// How far a payment is. `accepted` (it has an XID) comes once, then `decided` and `applied`, or `failed` at any point.
struct Progress {
    enum class Stage : std::uint8_t { accepted, decided, applied, failed } stage = Stage::accepted;
    Xid xid;
    events::Outcome outcome = events::Outcome::none;
    events::Refusal refusal = events::Refusal::none;
    base::ErrorCode code = base::ErrorCode::ok;  // failed
    Text text;
    bool duplicate = false;
    std::shared_ptr<const events::EarlierPayment> earlier = nullptr;  // that a row of a file repeats
    std::string parked_until = {};  // applied, without an outcome: it is kept, and begins on this day
    base::ReasonCode reason = {};   // failed
    Text suspicion = {};            // of a suspected duplicate: why it is suspected
    bool held = false;              // with parked_until: it begins only if a reviewer releases it
    events::RiskForecast risk = {};  // of a previewed row
    bool unsent = false;             // failed: this submission has certainly not reached a coordinator
    view::PaymentStatus once_committed = view::PaymentStatus::paid;  // set by admission
    base::Error error() const { return {code, text, reason}; }
};
using ProgressCallback = std::function<void(const Progress&)>;
using AnswerCallback = std::function<void(const runtime::OutAnswer&)>;

// The final answer for a submission that was queued, and then rejected before it reached a coordinator.
inline Progress rejected_with(const base::Error& error) {
    return {.stage = Progress::Stage::failed, .xid = {}, .code = error.code, .text = error.message, .reason = error.reason, .unsent = true};
}

// What to say of an XID that another cluster has issued; `here`: this one.
base::Error of_another_cluster(const Xid& xid, const events::ClusterShape& here);

class Journal;         // service/history/journal.h
class PaymentHistory;  // service/history/payment_history.h
class RequestCounter;  // service/host/request_counter.h

class Host {
  public:
    Host();
    virtual ~Host();

    virtual const ClusterFacts& facts() const = 0;                        // quick
    virtual std::vector<NodeFacts> nodes() const = 0;                     // quick
    virtual std::vector<NodeFacts> logs() const { return nodes(); }       // quick; also former nodes, whose logs are still history
    virtual std::vector<HostFacts> hosts() const { return {}; }           // quick; empty if the cluster runs in one process
    virtual Hub& hub() = 0;
    ScreeningQueue& screening() { return m_screening; }
    SettingsGuard& settings() { return m_settings_guard; }
    RequestCounter& requests() { return *m_requests; }
    virtual PaymentHistory& history() = 0;
    virtual Journal& journal() = 0;
    virtual std::int64_t now_ns() const = 0;                              // quick; UTC, as hlc: how old things are
    virtual std::int64_t machine_ns() const { return now_ns(); }          // quick; UTC, by the computer's clock, which may go back
    virtual events::Day today() const { return events::day_of_ns(now_ns()); }  // quick; by the computer's clock, in the cluster's time zone
    virtual base::Clock& clock() const { return base::real_clock(); }     // quick; for deadlines, pauses and periodic tasks

    // Called before a request is answered. A host whose state other processes can change logs those changes here.
    virtual void import_changes() {}
    virtual std::string own_metrics() const { return {}; }                // in Prometheus' text format, added to the service's

    // Adds what is wrong with the files of this process. It reads the logs of the nodes that are down, and changes nothing.
    virtual void examine_files(std::vector<rpcs::Finding>& /*findings*/) {}

    // The path of a file in the data directory; empty if the host has none.
    std::string data_file(std::string_view name) const { return facts().data_directory.empty() ? "" : facts().data_directory + "/" + std::string(name); }
    // Fails if settings cannot be changed now. Call it before logging a change, so that the audit log does not list a rejected one.
    virtual Result<> check_settings() { return base::Ok{}; }
    // Durably replaces a settings file of the data directory. A gateway also shares it with the other gateways.
    virtual Result<> save_setting(std::string_view name, const std::string& content);
    // The same for a record of deliveries. If an earlier state of it returns, they are only repeated.
    virtual Result<> save_progress(std::string_view name, const std::string& content) { return save_setting(name, content); }

    // Quick. An error: turned away, no callback will come. UNAVAILABLE names the node, RESOURCE_EXHAUSTED says when to try again.
    virtual Result<> submit(events::PaymentPtr payment, std::optional<events::ProtocolChoice> protocol, ProgressCallback progress) = 0;
    virtual Result<> order(NodeId node, runtime::OperatorOrder order, AnswerCallback answer) = 0;
    virtual Result<> open_accounts(NodeId node, std::vector<events::AccountLine> lines, const events::OperatorNote& note, AnswerCallback answer) = 0;
    virtual Result<> set_account(NodeId node, const std::string& account, const events::AccountSettings& settings, const events::OperatorNote& note, AnswerCallback answer) = 0;

    // Compares the store of a participant's external accounts with its log, or repairs it. The answer has `store`.
    virtual Result<> review_store(NodeId node, events::StoreRequest /*request*/, AnswerCallback /*answer*/) {
        return base::failed_precondition(msg("node %1 has no external accounts", node.name()));
    }

    // Quick. Counts a payment that the service has rejected because of an outage, before it could reach submit().
    virtual void count_rejected(events::PaymentPtr /*payment*/, const Text& /*why*/, NodeId /*node*/ = {}) {}
    virtual Availability availability() { return {}; }     // quick
    virtual NodeId node_below_reserve(const events::Payment& /*payment*/) { return {}; }  // quick; one that would have to log it, and whose disk is nearly full
    virtual void retry_stored_payments() {}                // quick; call it when a bank for which they were postponed has returned
    virtual bool expects_primary() const { return false; }  // quick; a host is restarting in order, so a missing primary will return soon

    // Begins to restart with a changed configuration. `audit` is called once the change has been checked, and can still prevent it.
    virtual Result<> apply_configuration(const std::string& /*cluster_file*/, const std::function<Result<>()>& /*audit*/) {
        return base::failed_precondition(msg("this cluster cannot restart itself; restart the program that runs it"));
    }

    // True: no payment is committed, undecided or scheduled under this idempotency key. False: one may be. It does not use the read model.
    bool key_is_unused(const std::string& key) { return keys_are_unused({key}).front(); }
    virtual std::vector<bool> keys_are_unused(const std::vector<std::string>& keys) { return std::vector<bool>(keys.size()); }

    // Asked before an order for all branches of a transaction is sent to `nodes`. After an error it is sent to none of them.
    virtual Result<> check_order(const Xid& /*xid*/, events::OrderKind /*kind*/, const std::vector<NodeId>& /*nodes*/) { return base::Ok{}; }

    // Quick. The payment that waits under this key is not to begin any more. The answer comes once that is on disk; `duplicate`: it was withdrawn before.
    // It also carries the decision on a held payment: see runtime::WithdrawParked.
    virtual Result<> withdraw_scheduled(const std::string& idempotency_key, const events::OperatorNote& note, AnswerCallback answer) = 0;

    // The banks that payments have named for an account that was opened without one (storage/tables/account_banks.h). Waits for the indexes.
    virtual Result<std::vector<std::string>> banks_named(NodeId node, const std::string& account) = 0;

    // Written down in that node's log, nothing else; `xid`: the payment it is about, or none.
    virtual Result<> remark(NodeId node, const Xid& xid, std::shared_ptr<const events::OperatorNote> note, AnswerCallback answer) = 0;

    // Quick. Null if this process has not read the node's log, or if the host keeps no safeguards.
    virtual std::shared_ptr<const events::Safeguards> safeguards(NodeId /*node*/) const { return nullptr; }
    virtual Result<> log_safeguards(NodeId /*node*/, std::vector<events::RecordPtr> /*records*/, AnswerCallback /*answer*/) { return base::unavailable({}); }
    // Quick. storage::restore_to_accept_ns() of the directory on which this process started.
    virtual std::int64_t restore_to_accept_ns() const { return 0; }
    virtual void restore_accepted() {}  // Clients may now choose this cluster automatically.
    // Makes the node's changes to accounts and to the schedule known to another log (cluster/repair/control_copies.h).
    virtual Result<> copy_controls(NodeId /*node*/, bool /*wait*/) { return base::Ok{}; }

    virtual void keep_trace(const Xid& xid) = 0;                          // returns once every node that is up has promoted it, or after 100 ms
    // What is done to nodes and faults is first written into a node's log, under the note's name.
    // `seen`: a restart is meant for no later life than this one.
    virtual Result<NodeFacts> control(NodeId node, NodeAction action, const events::OperatorNote& note, std::optional<base::Incarnation> seen) = 0;
    virtual Result<FaultFacts> add_fault(const std::string& rule, const events::OperatorNote& note) = 0;
    virtual std::vector<FaultFacts> faults() const = 0;                   // quick
    virtual Result<std::size_t> clear_faults(std::optional<std::uint64_t> id, const events::OperatorNote& note) = 0;
    // What only the logs of the nodes that are up still know: payments that were over before this process began, or have left the view
    // since. Records in the one order, to be folded. `complete` false: a node is not up, or its log holds more.
    struct Past {
        std::vector<events::Event> events;
        bool complete = true;
        std::vector<NodeId> missing;  // whose log was not, or not wholly, asked
        std::int64_t older_hlc = 0;   // of an account: all that was booked from here on is told; 0: there was nothing before
        std::int64_t indexed_hlc = 0;  // of an account: what was booked later may be missing; 0: nothing is
    };
    // `wait`: for indexes that are behind, at most a few seconds; past_account does.
    virtual Past past_payment(const Xid& xid, bool wait) = 0;
    // Every record of the payments that it booked last before the record `below` of its log (0: of all), about `most`, and openings among
    // them. Of some that were booked elsewhere in time, too.
    virtual Past past_account(NodeId node, const std::string& account, std::size_t most, std::uint64_t below) = 0;
    // Payments from accounts of that participant that one of the rows of a file could repeat, complete up to now: it waits for the index,
    // after an upgrade perhaps a minute. Errors: UNAVAILABLE says why nobody can tell.
    virtual Result<std::vector<events::EarlierPayment>> paid_like(NodeId payer, std::span<const events::Likeness> rows) = 0;

    struct Records {
        std::vector<events::Event> events;
        std::uint64_t last_lsn = 0;
    };
    // From the durable log. A node that is down or suspended is not read: UNAVAILABLE.
    virtual Result<Records> records(NodeId node, std::uint64_t from_lsn, std::size_t most) = 0;
    // The same, also of a node that is down or suspended. It waits while that node is starting or ending.
    virtual Result<Records> stored_records(NodeId node, std::uint64_t from_lsn, std::size_t most) { return records(node, from_lsn, most); }
    // A recent time up to which every record has been appended, and every event is in the hub's view.
    virtual std::int64_t appended_hlc();
    // Since this time all nodes have been running, and the hub's view has had everything that their logs have. 0: that is not so now.
    virtual std::int64_t view_complete_since() const { return 0; }
    // A moment (hlc) up to which every node's log is on disk, and no record comes any more.
    virtual Result<std::int64_t> cut_logs() = 0;
    virtual Result<std::int64_t> await_records() { return cut_logs(); }  // The same, but a gateway does not need the unreachable hosts.

  private:
    ScreeningQueue m_screening;
    SettingsGuard m_settings_guard{*this};
    const std::unique_ptr<RequestCounter> m_requests;
};

}  // namespace indoubt::operators
