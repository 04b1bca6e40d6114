// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether an entry of a statement and one of the ledger can be the same payment, apart from their amounts.
#pragma once
#include <optional>

#include "events/likeness.h"
#include "payments/statements/counterparty.h"
#include "payments/statements/statement.h"

namespace indoubt::statements {

inline constexpr int days_apart_max = 3;

// An entry in comparable form.
struct Item {
    const Entry* entry = nullptr;
    events::Day day = 0;
    std::int64_t minor = 0;
    std::string xid = {}, uetr = {}, end_to_end_id = {}, reference = {}, batch = {};  // compared for equality
    std::vector<Words> remittance = {};                                               // the free text, then the structured references
    Words id_words = {}, narrative = {};
    std::vector<PartyAccount> accounts = {};  // the counterparty's number, then its aliases
    std::vector<PartyAccount> quoted = {};    // the IBANs in the texts of an entry without such a number
    PartyName name = {};
    std::vector<std::uint64_t> mentioned = {};  // the keys of the ledger's counterparties that the bank's text names
    events::EntryKind kind = events::EntryKind::payment;
    bool generic = false;          // the remittance information only says something like "SEPA credit transfer"
    bool internal = false;         // the counterparty is one of a bank's own accounts, such as A/fees
    bool known_name = false;       // the ledger has a counterparty with exactly this name and amount
    bool known_reference = false;  // likewise for a reference in the narrative
    bool used = false;
};

// The item refers to `entry`.
Item item_of(const Entry& entry);

// What two entries agree on.
struct Evidence {
    bool identifier = false, reference = false, party = false;
    bool confirmed = false;      // by the same account, whole name or document number
    bool contradicted = false;   // it has the same account, but another name
    bool ambiguous = false;      // the entry could as well be another payment
    bool other_account = false;  // see pays_other_account()
    std::size_t closeness = 0;   // prefers equal texts to similar ones, and longer references to shorter ones
    int strength() const { return (identifier ? 4 : 0) + (reference ? 1 : 0) + (party ? 1 : 0); }
    bool is_probable() const { return contradicted || other_account || (!identifier && (!confirmed || ambiguous)); }
};

// Whether the entry is cash or a bank's charge, and the posting is an ordinary payment.
bool kinds_differ(const Item& stated, const Item& posted);

Agreement compare_parties(const Item& stated, const Item& posted, bool mirror);

// Whether the bank has paid an account that cannot be tied to the posting's. In invoice fraud, everything but the account agrees.
bool pays_other_account(const Item& stated, const Item& posted, bool mirror);

// Empty if they contradict each other.
std::optional<Evidence> weigh(const Item& stated, const Item& posted, bool mirror);

}  // namespace indoubt::statements
