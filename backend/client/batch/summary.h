// SPDX-License-Identifier: GPL-3.0-or-later
// Many payments as one selection: how many, how much money, what is safe to do about which of them and why, and who is left out and why.
// It judges each by the advisor that judges one alone (view/advice/evidence.h). run.h carries out what one of its groups says. Any thread.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/text.h"
#include "client/api/operator_client.h"
#include "events/stake.h"
#include "view/advice/remedy.h"
#include "view/queries/complete_until.h"

namespace indoubt::batch {

struct Wanted {
    // deliver, retry, abort, refuse, claim, release_claim or note; nothing: for each payment what its advice comes to
    std::optional<client::Action> order;
    std::string actor;  // who will order it: what somebody else has claimed is left to them
};

enum class Left : std::uint8_t {
    no,            // there is an order for it
    over,          // nothing is left to do
    undetermined,  // nobody in reach knows how it ends
    out_of_reach,  // it is known, and whoever has to hear it cannot be asked now
    claimed,       // somebody else works on it
    other,         // something else is to be done about it
};

// What is to be done about one payment by what is known now.
struct Judgement {
    std::optional<advice::Remedy> order;  // nothing: it is left out
    Left left = Left::no;
    commit::Verdict verdict = commit::Verdict::undetermined;
    Text reason;
    std::optional<advice::Remedy> instead = {};  // another order than the one that was asked for would help
    bool for_a_person = false;                   // undetermined, and no answer may ever tell how it ends
    base::NodeId start = {};                     // left out until this node, which is down, is back; empty: no node would help
    bool forced_at_risk = false;                 // what was forced may yet be contradicted by whoever comes back
    bool certain() const { return verdict == commit::Verdict::safe_to_commit || verdict == commit::Verdict::safe_to_roll_back; }
};
// `nodes`: a view that knows how they are; the payment may come from anywhere.
Judgement judge(const view::View& nodes, const view::Transaction& payment, const Wanted& wanted);

struct Member {
    base::Xid xid;
    std::string reference;
    std::optional<events::Amount> amount;  // nothing: not known
    std::size_t reason = 0;                // of its group
};
struct Group {  // the same is to be done about all of them
    std::optional<advice::Remedy> order;
    Left left = Left::no;
    commit::Verdict verdict = commit::Verdict::undetermined;
    std::vector<std::pair<Text, std::size_t>> reasons = {};  // and for how many each holds
    std::vector<Member> payments = {};                       // in the order they came
    events::Sums money = {};
    std::optional<advice::Remedy> instead = {};
    std::vector<base::NodeId> start_first = {};  // they are down, and without them no order changes anything
};

class Summary {
  public:
    explicit Summary(Wanted wanted) : m_wanted(std::move(wanted)) {}
    void add(const view::View& nodes, const view::Transaction& payment);

    const Wanted& wanted() const { return m_wanted; }
    const std::vector<Group>& groups() const { return m_groups; }
    std::size_t payments() const { return m_payments; }  // in groups
    const events::Sums& money() const { return m_money; }
    // Of those with an order; and whether all others are over.
    std::size_t ordered() const;
    bool rest_is_over() const;

    std::size_t over_before = 0;         // they fit the filter too, and were over before anybody looked: they are in no group
    view::CompleteUntil complete_until;  // unless it is exact, more payments may match and over_before is a lower bound

  private:
    Wanted m_wanted;
    std::vector<Group> m_groups;
    std::size_t m_payments = 0;
    events::Sums m_money;
};

// Every payment that matches the filter. `found`: how many so far; false gives it up.
base::Result<Summary> summarize(client::OperatorClient& client, const view::View& nodes, const std::string& filter, Wanted wanted,
                                const std::function<bool(std::size_t found)>& found);

}  // namespace indoubt::batch
