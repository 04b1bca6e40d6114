// SPDX-License-Identifier: GPL-3.0-or-later
// The only fold over events. OperatorService, the command line and every pane answer from it, at "now" or at any earlier cut.
// A value: copies are cheap (copy on write), so a keyframe is a copy. Not thread-safe; each thread folds or copies its own.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "view/fold/rows.h"

namespace indoubt::view {

class View {
  public:
    View();
    View(const View& other);                  // shares everything; take_changed() of the copy starts empty
    View& operator=(const View& other);
    View(View&&) noexcept;
    View& operator=(View&&) noexcept;
    ~View();
    void fold(const events::Event& event);    // in position order per node; across nodes in any causally sound order

    // Transactions in order of their first event. Finished clean ones beyond `retained_max` leave oldest first; dropped() counts them.
    std::size_t size() const;
    const Transaction& at(std::size_t index) const;          // 0..size()-1, oldest first
    TransactionPtr find(const Xid& xid) const;                // null: not known
    // Payments that are no part of this state, for they were over before it begins or have left it, as their own events tell them. find()
    // knows them, and nothing else does: no list, sum or counter. They replace those of before.
    void recall(std::vector<TransactionPtr> payments);
    std::size_t index_of(const Xid& xid) const;               // npos: not known
    static constexpr std::size_t npos = static_cast<std::size_t>(-1);
    SeenRecords seen_records(const Xid& xid) const;
    // These three use indexes, and return the payments in the order of at().
    std::vector<TransactionPtr> with_key(std::string_view key) const;  // Those that have this idempotency key, or follow it.
    // At least those with the same amount that share both a debited and a credited account with it.
    std::vector<TransactionPtr> like(const events::Payment& payment) const;
    // Those that have changed after this time, those that are open, and those whose BEGIN the view has not seen.
    std::vector<TransactionPtr> changed_since(std::int64_t hlc) const;
    std::uint64_t dropped() const;
    std::int64_t omitted_hlc() const;                         // the latest change to a payment that had left, or has left since; 0: none
    // The records of payments that a node has appended, and has neither synced nor been restarted without. Oldest first.
    std::vector<events::Event> unsynced(NodeId node) const;
    std::uint64_t begun() const;                              // payments, each by its BEGIN; with those of before, if this state was told with them
    void set_retained_max(std::size_t count);
    // The nodes, accounts, scheduled payments, alerts and flow, without payments, holds or postings. It shares little that a later fold
    // changes, so it is cheap to keep.
    View without_payments() const;
    // Any reference, IBAN tail (>= 4 characters), amount ("120.00"), xid (whole, short, or prefix >= 4): newest first.
    std::vector<Xid> search(std::string_view text, std::size_t most) const;
    // XIDs that changed since the last call of the same View object; clears the list. For models.
    std::vector<Xid> take_changed();

    std::vector<Xid> open_transactions() const;               // oldest first
    std::vector<Xid> forced_transactions() const;             // with a forced branch that is not closed yet
    std::vector<Cause> causes(std::int64_t now_hlc) const;
    // Whether causes() would count the payment to this one: named by its id, or by how that begins ("cut-link.T.B").
    bool waits_for(const Transaction& tx, std::string_view cause, std::int64_t now_hlc) const;
    // Of the cause that is named so, by the same rule as causes(): what that lists lasts.
    Standing standing(std::string_view cause, std::int64_t now_hlc) const;
    CauseBegin begin_of(const Cause& cause) const;
    Counters counters(std::int64_t now_hlc) const;
    std::int64_t oldest_in_doubt_ns(std::int64_t now_hlc) const;

    const std::vector<NodeRow>& nodes() const;                // coordinator first, then participants by id
    const NodeRow* node(NodeId id) const;
    bool is_away(NodeId id) const;                            // known to be down or suspended
    const events::ClusterShape* shape() const;                // null until seen
    // Until then: who the nodes are, as a later view of the same cluster knows it.
    void introduce(const View& later);
    std::vector<LockRow> locks() const;
    std::vector<Xid> waiting_behind(const Xid& holder) const;  // first come first; directly, not through another waiter
    std::size_t waiting_count(const Xid& holder) const;
    std::vector<AccountRow> accounts(std::size_t most = static_cast<std::size_t>(-1)) const;  // sorted by node, account
    // In that order, behind the account named (an empty node: from the first on), until `visit` says false.
    void visit_accounts(NodeId node, std::string_view after, const std::function<bool(const AccountRow&)>& visit) const;
    std::vector<AccountRow> accounts_at_banks(NodeId node, std::string_view number) const;  // those called NUMBER@BANK
    std::size_t account_count() const;
    std::optional<AccountRow> account(NodeId node, std::string_view account) const;
    std::vector<AccountRow> accounts_by_alias(std::string_view alias) const;
    bool has_other_account_names() const;  // some account is called NUMBER@BANK, or has had an alias
    std::optional<std::int64_t> balance_at(NodeId node, std::string_view account, std::int64_t hlc) const;  // nothing: not known, or not open then
    std::vector<Posting> postings(NodeId node, std::string_view account, std::size_t newest = npos) const;  // those seen, oldest first
    std::map<Currency, std::int64_t> sums() const;            // of money, without instruments
    std::vector<FaultRow> faults() const;
    const std::vector<AlertRow>& alerts() const;              // rules that ring, first come first
    std::vector<CutLink> cuts() const;                        // for every payment; two that undo each other's direction are one
    std::vector<ScheduledRow> scheduled() const;                    // by day, then as they came
    std::optional<ScheduledRow> scheduled(std::string_view key) const;
    std::size_t scheduled_waiting() const;
    std::size_t held_for_review() const;                         // of those
    std::uint64_t scheduled_version() const;                     // another one when something of them has changed
    std::int64_t scheduled_lost_ns() const;                      // records of who keeps them are lost: of what was taken from then on some may be missing; 0: none
    std::vector<FlowBucket> flow(std::int64_t from_second = 0) const;  // oldest first, at most a day
    // What `node` has on disk of the decision that it keeps with others: accepted values, or entries of a replicated log.
    std::vector<events::InstanceVote> accepted(const Transaction& transaction, NodeId node) const;
    // Its log has lost records, and may have known this payment: that it has nothing of it proves nothing.
    bool may_have_lost(NodeId node, const Xid& xid) const;
    bool is_repairing(NodeId node) const;  // It has not yet read all the logs that may prove its lost records.
    // It went down while it wrote something of its own part of this payment: until it is back, nobody knows whether that is on its disk.
    bool may_have_written(NodeId node, const Xid& xid) const;
    std::int64_t flow_since() const;                          // the second from which on it has every payment, as this state was told; 0: nobody said
    std::int64_t last_commit_hlc() const;                     // 0: none was decided yet
    std::uint64_t folded() const;                             // events
    std::uint64_t gaps() const;                               // events known to be missing
    std::int64_t last_hlc() const;
    events::Position last_position() const;

  private:
    struct State;
    std::shared_ptr<State> m_state;                           // copy on write
    std::shared_ptr<const std::vector<TransactionPtr>> m_recalled;  // null: none
    std::vector<Xid> m_changed;                               // may repeat; cleaned up by take_changed()
    bool m_all_changed = false;                               // more than worth listing
    State& edit();
};

// The newest attempt with this idempotency key that may have paid, or null.
TransactionPtr begun_as(const View& view, std::string_view key);

}  // namespace indoubt::view
