// SPDX-License-Identifier: GPL-3.0-or-later
// Which participant carries an account: the BIC of its bank decides. Equal banks make one branch, whatever the spelling of the BIC
// (8 characters and the same with XXX are one bank).
//
// Mapping file, one rule per line, `#` starts a comment:
//   HAFBDEH0XXX=A          this bank is participant A
//   default=hash           every other bank, by the hash of its BIC, always the same one (this is the rule if no default is given)
//   default=B              every other bank is participant B
//   default=refuse         payments of any other bank are rejected
// Only what nobody has yet goes by these rules: an account that exists is where it is (`place`, client/import/account_places.h), unless its
// bank is refused. Without a BIC the account's own hash stands in place of the bank's.
// The hash never chooses a participant with external accounts.
// Rules of the cluster itself (the BIC of each member) hold where the file says nothing. A value; any thread.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "events/record.h"

namespace indoubt::view {
struct AccountRow;
}

namespace indoubt::workload {

class Mapping {
  public:
    enum class Default : unsigned char { hash, node, refuse };

    explicit Mapping(const events::ClusterShape& shape);
    // Adds the rules of a file's text; errors name the line.
    base::Result<> read(std::string_view text);
    base::Result<> read_file(const std::string& path);

    // Where the account of a party is. `bank`: as a leg names it; empty: the number alone says whose account it is.
    struct Place {
        base::NodeId node;
        std::string bank;
        Text refusal;  // no payment can name this account, and why: as the end of a sentence
        std::shared_ptr<const view::AccountRow> account = nullptr;  // null: nobody has it yet
        std::string number = {};  // if books have it in another way than the file: 6222000099990001234 for "6222 0000 9999 0001 234"
        bool by_alias = false;    // the file gives another name for `number`
    };
    void place(const events::Party& party, Place place) { m_placed.insert_or_assign(key_of(party), std::move(place)); }
    const Place* placed(const events::Party& party) const;

    // The participant of a party, or nothing: no rule fits and the default is `refuse`.
    std::optional<base::NodeId> node_of(const events::Party& party) const;
    const std::vector<base::NodeId>& participants() const { return m_participants; }
    bool is_external(base::NodeId node) const { return m_external.contains(node); }
    bool maps_bank_to(const std::string& bank, base::NodeId node) const;  // by a rule for this bank, and not by the default
    bool has_external_bank(const events::Party& party) const;  // a rule maps its BIC to a participant with external accounts
    // A participant with external accounts that may have the party's account although no rule says so; empty: there is none.
    base::NodeId possible_external(const events::Party& party) const;
    const events::ClusterShape& shape() const { return m_shape; }

  private:
    using Key = std::pair<std::string, std::string>;  // account, bank_code
    static Key key_of(const events::Party& party);
    base::Result<base::NodeId> participant(std::string_view name) const;

    events::ClusterShape m_shape;
    std::vector<base::NodeId> m_participants, m_ledgers;
    std::set<base::NodeId> m_external;
    std::map<std::string, base::NodeId, std::less<>> m_banks;  // by bank_code
    std::map<Key, Place> m_placed;
    Default m_default = Default::hash;
    base::NodeId m_default_node;
};

}  // namespace indoubt::workload
