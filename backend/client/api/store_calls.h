// SPDX-License-Identifier: GPL-3.0-or-later
// What operators do with the store of a participant's external accounts. The calls block; any thread.
#pragma once
#include <functional>
#include <optional>
#include <set>

#include "client/api/replies.h"
#include "events/store_report.h"
#include "view/fold/accounts/external.h"

namespace indoubt::client {

// The report with its first `limit` entries.
Result<events::StoreReport> compare_store(OperatorClient& client, NodeId node, std::size_t limit);

struct StoreRepair {
    NodeId node;
    events::StoreReport preview;
    std::set<std::string> skipped = {};  // ids of entries that were corrected by hand
    std::string actor = {}, reason = {};
    std::set<std::string> confirmed = {};  // ids of entries that a balance may include, but that the operator has found missing

    bool needs_choice(const events::StoreEntry& entry) const {
        return entry.may_be_included && !skipped.contains(entry.id) && !confirmed.contains(entry.id);
    }
    Result<> check_choices() const;  // The service checks each page too, but only after it has booked the earlier ones.
};
// Books the entries of the preview again, and returns the report after that. After an error, the earlier entries are booked.
Result<events::StoreReport> rebook(OperatorClient& client, const StoreRepair& repair);
// Lets the participant use the store as the preview shows it.
Result<events::StoreReport> accept_store(OperatorClient& client, const StoreRepair& repair);

struct ExternalHistory {
    NodeId node;
    std::string account;                               // with the participant's BIC
    std::vector<view::ExternalPosting> postings = {};  // oldest first
    bool more = false;                                 // there are older ones
    view::CompleteUntil complete_until = {};
};
// The newest `limit` postings that Indoubt has made to an account, written NAME@BIC. Nothing: the account is not external.
Result<std::optional<ExternalHistory>> external_history(OperatorClient& client, const std::string& account, std::size_t limit);

}  // namespace indoubt::client
