// SPDX-License-Identifier: GPL-3.0-or-later
// Summarises a selection of payments: their count and amount, which action is safe for which of them and why, and which are excluded and
// why. Each is evaluated by the advisor for single payments (view/advice/evidence.h). run.h executes the action of one group. Any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "client/api/replies.h"
#include "events/stake.h"
#include "view/advice/remedy.h"
#include "view/queries/complete_until.h"

namespace indoubt::batch {

struct Wanted {
    // deliver, retry, abort, refuse, claim, release_claim or note; nothing: the advised action for each payment
    std::optional<client::Action> order;
    std::string actor;  // the acting operator; payments claimed by others are excluded
};

enum class Left : std::uint8_t {
    no,            // not excluded: an action applies
    over,          // nothing is left to do
    undetermined,  // no reachable node knows the outcome
    out_of_reach,  // the outcome is known, but the nodes that need it are unreachable
    claimed,       // another operator has claimed it
    other,         // it needs a different action
};

// The action for one payment, based on current knowledge.
struct Judgement {
    std::optional<advice::Remedy> order;  // nothing: the payment is excluded
    Left left = Left::no;
    commit::Verdict verdict = commit::Verdict::undetermined;
    Text reason;
    std::optional<advice::Remedy> instead = {};  // an action that would help, other than the requested one
    bool for_a_person = false;                   // undetermined, and its outcome may never be learned from any node
    base::NodeId start = {};                     // excluded until this node is up again; empty: no node would help
    bool forced_at_risk = false;                 // a node that returns may still contradict the forced outcome
    bool certain() const { return verdict == commit::Verdict::safe_to_commit || verdict == commit::Verdict::safe_to_roll_back; }
};
// `nodes` is a view with the current node states. It need not contain the payment.
Judgement judge(const view::View& nodes, const view::Transaction& payment, const Wanted& wanted);

struct Member {
    base::Xid xid;
    std::string reference;
    std::optional<events::Amount> amount;  // nothing: not known
    std::size_t reason = 0;                // an index into Group::reasons
};
struct Group {  // payments that get the same action
    std::optional<advice::Remedy> order;
    Left left = Left::no;
    commit::Verdict verdict = commit::Verdict::undetermined;
    std::vector<std::pair<Text, std::size_t>> reasons = {};  // each with the number of payments that it applies to
    std::vector<Member> payments = {};                       // in the order in which they were added
    events::Sums money = {};
    std::optional<advice::Remedy> instead = {};
    std::vector<base::NodeId> start_first = {};  // nodes that are down and must start before any action has an effect
};

class Summary {
  public:
    explicit Summary(Wanted wanted) : m_wanted(std::move(wanted)) {}
    void add(const view::View& nodes, const view::Transaction& payment);

    const Wanted& wanted() const { return m_wanted; }
    const std::vector<Group>& groups() const { return m_groups; }
    std::size_t payments() const { return m_payments; }  // in groups
    const events::Sums& money() const { return m_money; }
    // The number of payments that get an action, and whether all others have finished.
    std::size_t ordered() const;
    bool rest_is_over() const;

    std::size_t over_before = 0;         // matching payments that had already finished; they are in no group
    view::CompleteUntil complete_until;  // unless it is exact, more payments may match and over_before is a lower bound

  private:
    Wanted m_wanted;
    std::vector<Group> m_groups;
    std::size_t m_payments = 0;
    events::Sums m_money;
};

// Summarises every payment that matches the filter. `found` receives the count so far, and cancels by returning false.
base::Result<Summary> summarize(client::OperatorClient& client, const view::View& nodes, const std::string& filter, Wanted wanted,
                                const std::function<bool(std::size_t found)>& found);

// Counts the payments that match the filter and `condition`, and that are neither open nor await the closing of their case.
base::Result<std::size_t> count_finished(client::OperatorClient& client, const std::string& filter, const std::string& actor,
                                         const std::string& condition);

}  // namespace indoubt::batch
