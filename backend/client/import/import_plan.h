// SPDX-License-Identifier: GPL-3.0-or-later
// What each row of a payment file becomes, found out before anything is paid. import_payments() carries the plan out, preview_file() shows
// it: so what is shown is what would be done.
//
// Blocking; any thread.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/text.h"
#include "client/import/importer.h"

namespace indoubt::workload {

using Openings = std::map<base::NodeId, std::map<std::string, events::AccountLine>>;  // by who is to have them and events::account_name

struct Plan {
    Mapping mapping;                                       // with the accounts of the file in their places
    std::vector<std::optional<events::Payment>> payments;  // beside the file's orders: what is to be submitted
    std::vector<OrderResult> results;                      // beside them, of the others: why not
    std::map<std::size_t, OrderResult> allowed;            // suspected duplicates that are paid all the same
    std::map<std::size_t, Text> tries;                     // of orders that were tried before: what came of it
    Openings to_open;                                      // nobody has them yet
    std::map<std::size_t, std::size_t> again;              // orders that name the same payment as an earlier one of the file, and that one
    // The existing accounts that the payments name, by participant and events::Leg::name.
    std::map<std::pair<base::NodeId, std::string>, std::shared_ptr<const view::AccountRow>> accounts = {};
    std::map<std::size_t, events::RiskForecast> risk = {};  // of the orders that the risk rules may stop
    std::size_t first_dropped = SIZE_MAX;                   // the first order that `risk` counts, but that is not submitted

    const view::AccountRow* account_of(const events::Leg& leg) const;     // null: it does not exist
    const events::AccountLine* opening_of(const events::Leg& leg) const;  // null: the import does not open it
};

// Errors: nobody could be asked, or an opening amount that a currency cannot hold.
base::Result<Plan> plan_of(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping, const ImportOptions& options);

// Accounts that payees of the file name and nobody has, with nothing on them. Where the payer's account is not there either, the payee's
// alone would help nobody. Before the comparison, which takes payments out of the plan.
Openings accounts_of_new_payees(const PaymentFile& file, const Plan& plan);

// Takes out of the plan what was paid before, what is suspected to have been, what waits for a day on which it could only be refused,
// and what is due later today. Returns the rows that have their answer now.
base::Result<std::vector<std::size_t>> compare_with_paid(client::SubmitSession& session, const PaymentFile& file,
                                                         const ImportOptions& options, Plan& plan);

// The result of a row that is rejected without being submitted.
OrderResult rejection_of(const PaymentOrder& order, std::string_view code, Text reason);
// What became of a payment that was submitted or compared.
OrderResult result_of(const events::Payment& payment, std::uint32_t position, const base::Result<client::SubmitReply>& reply);
// Appends what the plan knows of an order: an allowed duplicate, earlier attempts and, if it is `paid`, an equal order in the same file.
void add_remarks(Text& remark, const Plan& plan, const PaymentFile& file, std::size_t order, bool paid);

}  // namespace indoubt::workload
