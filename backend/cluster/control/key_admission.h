// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps one idempotency key to one payment in a cluster with several managers, where no single coordinator knows every key. The Raft
// leader does not know the payments that chose another protocol, and Paxos acceptors can commit a payment that its coordinator has lost in
// a crash. The branches of a payment always know its key (engine/runtime/core_keys.cpp), but a different payment may involve other banks.
//
// - Before a key that may have been used reaches a coordinator, every node that is up is asked about it.
// - Concurrent submissions of one key all go to the same coordinator, which serialises them.
// - If only nodes that are down could know the key, the submission is rejected as UNAVAILABLE.
//
// Two Bloom filters tell which keys may have been used. They are loaded from each node while it is up, and extended with each submission.
// A new key therefore costs no question, and passes while nodes are down. Any thread may call submit().
#pragma once
#include <atomic>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/hash.h"
#include "base/result.h"
#include "cluster/node/clock.h"
#include "cluster/node/members.h"
#include "engine/runtime/key_use.h"
#include "service/host/host.h"
#include "service/host/worker.h"
#include "storage/tables/key_filter.h"

namespace indoubt::cluster {

struct RoutedPayment {
    events::PaymentPtr payment;
    std::optional<events::ProtocolChoice> protocol;
    operators::ProgressCallback progress;
    std::optional<ports::Paid> paid = {};         // what admission found to be paid under its key
    std::vector<base::NodeId> scheduled_at = {};  // admission found a scheduled payment under its key at these nodes
    base::NodeId running_at = {};                 // admission found an open payment under its key at this coordinator
    bool is_retry() const { return paid || !scheduled_at.empty(); }
};

// Asks the only coordinator of a cluster. False also if it does not answer within a second.
std::vector<bool> keys_are_unused_at(const Member& coordinator, const std::vector<std::string>& keys);

class KeyAdmission {
  public:
    // Hands a submission to its coordinator. After an error no progress is reported.
    using Begin = std::function<base::Result<>(RoutedPayment)>;

    // The nodes must be running. `members` and `clock` must outlive this object, and this object must outlive the nodes' incarnations.
    KeyAdmission(const Roster& members, const HostClock& clock, Begin begin);
    ~KeyAdmission();
    KeyAdmission(const KeyAdmission&) = delete;
    KeyAdmission& operator=(const KeyAdmission&) = delete;

    // Does not block. After an error no progress is reported.
    base::Result<> submit(RoutedPayment submission);
    bool is_unused(const std::string& key) const;  // false: it may have been used
    // Reports keys that `node` has received through another gateway. Report those of the managers first.
    void add_keys(base::NodeId node, const std::vector<base::Digest128>& keys);
    void stop();

  private:
    struct Request {
        RoutedPayment submission;
        base::Digest128 key;
        bool scheduled = false;         // it is a queued request, or its execution date is in the future
        std::size_t interruptions = 0;  // of its claim when it arrived
        bool coordinated = false;       // m_coordinated held its key before the nodes were asked
    };
    // The submissions of one key that have no outcome yet.
    struct Claim {
        std::optional<events::ProtocolChoice> protocol;  // of the first, which selects the coordinator for all
        std::size_t requests = 0;
        std::size_t interruptions = 0;  // how many have ended with an unknown outcome
    };
    using Answers = std::map<base::NodeId, runtime::KeyUse>;  // of the nodes that answered

    bool filters_exclude(const base::Digest128& key) const;  // m_mutex
    bool bypasses_group(const std::optional<events::ProtocolChoice>& protocol) const;
    base::Result<> pass_on(const Request& request);
    void release(const base::Digest128& key);  // m_mutex
    void record_outcome(const base::Digest128& key, const events::Payment& payment, const operators::Progress& progress);

    void check_queued();
    bool requeue_if_outdated(Request& request);
    std::vector<Answers> ask(const std::vector<Request>& requests) const;
    // Returns what was paid under the key, if anything, or why the submission must not reach a coordinator.
    base::Result<std::optional<ports::Paid>> judge(const Request& request, const Answers& answers) const;
    base::Result<> check_open_payments(const Request& request, const Answers& answers) const;
    base::Result<> check_other_hosts(const Request& request, const Answers& answers) const;
    base::Result<> check_silent_nodes(const Request& request, const Answers& answers) const;

    void plan_loading();  // m_mutex
    bool load(const Member& node);

    const Roster& m_members;
    const HostClock& m_clock;
    const Begin m_begin;
    std::atomic<bool> m_stopping{false};

    mutable std::mutex m_mutex;         // guards what follows
    storage::KeyFilter m_coordinated;   // keys of payments that a coordinator knows
    storage::KeyFilter m_unconfirmed;   // keys that perhaps only branches know, alone and combined with each of those banks
    std::set<base::NodeId> m_unloaded;  // nodes whose keys are not in the filters yet
    std::map<base::Digest128, Claim> m_claims;
    std::deque<Request> m_queue;
    bool m_checking = false, m_loading = false;

    // Separate threads, because loading reads every key of a node and payments must be checked meanwhile.
    operators::Worker m_checker{"key-admission"}, m_loader{"key-loader"};
};

}  // namespace indoubt::cluster
