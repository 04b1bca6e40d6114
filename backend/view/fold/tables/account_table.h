// SPDX-License-Identifier: GPL-3.0-or-later
// The accounts of all participants with what the view saw posted to them. Amounts in minor units of each account's currency.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/wide_sum.h"
#include "view/fold/rows.h"
#include "view/fold/tables/account_order.h"
#include "view/fold/tables/cow.h"

namespace indoubt::view {

class AccountTable {
  public:
    std::size_t size() const { return m_entries.size(); }
    enum class Line : std::uint8_t {
        opening,  // the account begins here; nothing if it is known
        balance,  // the account as of hlc, whatever was known before
        told,     // the same, as of a time that nobody knows
    };
    void set(NodeId node, const events::AccountLine& line, std::int64_t hlc, Line kind);
    // Settings were changed; no effect on an account the view does not know.
    void settle(NodeId node, std::string_view account, const events::AccountLine& line, std::int64_t hlc);
    // The node has come back without records that it had: none of its accounts counts until a balance tells that it is still there. The
    // others stay in the list as accounts whose opening is lost.
    void lose(NodeId node, std::int64_t hlc);
    // Its opening is lost. And found again: what it was opened with is added; false: nobody has missed it.
    void set_unopened(NodeId node, const events::AccountLine& line, std::int64_t hlc);
    bool reopen(NodeId node, const events::AccountLine& line, std::int64_t hlc);
    // No effect on an account the view does not know: a later balance tells.
    void post(NodeId node, std::string_view account, const Xid& xid, std::int64_t amount_minor, std::int64_t hlc);
    void hold(NodeId node, std::string_view account, std::int64_t change_minor, std::int64_t hlc);
    // A payment left the view: its postings leave too, which bounds them.
    void forget(NodeId node, std::string_view account, const Xid& xid);

    std::optional<AccountRow> find(NodeId node, std::string_view account) const;
    std::vector<Posting> postings(NodeId node, std::string_view account, std::size_t newest) const;
    std::optional<std::int64_t> balance_at(NodeId node, std::string_view account, std::int64_t hlc) const;
    // By node and number, behind the one named, until `visit` says false.
    void visit(NodeId node, std::string_view after, const std::function<bool(const AccountRow&)>& visit) const;
    // Those that the node's books call NUMBER@BANK, of one number; sorted by bank.
    std::vector<AccountRow> at_banks(NodeId node, std::string_view number) const;
    std::vector<AccountRow> by_alias(std::string_view alias) const;  // one, if nobody made a mistake
    bool has_other_names() const { return !m_at_banks.unused() || !m_aliases.unused(); }
    std::map<Currency, std::int64_t> sums() const;  // saturated where they do not fit
    AccountTable without_activity() const;  // Only the settings and the balances remain.

  private:
    // An account is kept in three arrays, so that a copy goes on sharing the settings while payments change the rest.
    struct Entry {
        AccountRow row;                            // Its balance and the members of Activity are not current.
        std::shared_ptr<const AccountRow> before;  // its node lost records, and has not named it since
    };
    struct Activity {
        std::int64_t held_minor = 0, changed_hlc = 0, known_hlc = 0, known_minor = 0;
        bool opened = false;
        CowDeque<Posting, 4> postings;  // most accounts have few, and a chunk is allocated whole
    };
    std::uint64_t slot_of(NodeId node, std::string_view account) const;
    void read(std::uint64_t slot, AccountRow& row) const;
    AccountRow row_at(std::uint64_t slot) const;
    void store(std::uint64_t slot, AccountRow row);
    void take_settings(std::uint64_t slot, AccountRow& row, const events::AccountLine& line);
    CowDeque<std::shared_ptr<Entry>, 64> m_entries;
    CowDeque<std::int64_t, 512> m_posted;
    CowDeque<Activity, 64> m_activity;
    CowIndex m_index;
    CowIndex m_at_banks;  // by node and bare number: each payment asks, and a search in the sorted list would cost it twenty comparisons
    CowIndex m_aliases;   // by the hash of each that an account has or had
    AccountOrder m_order;
    std::map<Currency, base::WideSum> m_sums;
};

}  // namespace indoubt::view
