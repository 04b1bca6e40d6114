// SPDX-License-Identifier: GPL-3.0-or-later
// Determines what happens to each row of a payment file before anything is paid. import_payments() executes the plan and preview_file()
// displays it, so the preview matches the import.
//
// Blocking; any thread.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/text.h"
#include "client/api/operator_client.h"
#include "client/import/importer.h"

namespace indoubt::workload {

using Openings = std::map<base::NodeId, std::map<std::string, events::AccountLine>>;  // by participant and events::account_name

struct Plan {
    Mapping mapping;                                       // includes the placement of the file's accounts
    std::vector<std::optional<events::Payment>> payments;  // parallel to the file's orders: the payments to submit
    std::vector<OrderResult> results;                      // parallel to the file's orders: why the others are not submitted
    std::map<std::size_t, OrderResult> allowed;            // suspected duplicates that are paid anyway
    std::map<std::size_t, Text> tries;                     // the results of earlier attempts, by order
    Openings to_open;                                      // accounts that do not exist yet
    // The existing accounts that the payments name, by participant and events::Leg::name.
    std::map<std::pair<base::NodeId, std::string>, std::shared_ptr<const view::AccountRow>> accounts = {};
    std::map<std::size_t, events::RiskForecast> risk = {};  // of the orders that the risk rules may stop
    std::size_t first_dropped = SIZE_MAX;                   // the first order that `risk` counts, but that is not submitted
    std::vector<statements::NameCheck> names = {};          // parallel to the file's orders
    std::multimap<std::size_t, base::Doubt> doubts = {};    // by order; once compared, only those of rows that are new
    std::map<base::DoubtKind, std::size_t> doubt_counts = {};
    std::map<std::size_t, OrderResult> read_otherwise = {};  // by line: the rows that were paid under another reading

    const view::AccountRow* account_of(const events::Leg& leg) const;     // null: it does not exist
    const events::AccountLine* opening_of(const events::Leg& leg) const;  // null: the import does not open it
};

// Fails if the cluster cannot be queried, or if the opening amount is invalid in one of the currencies.
base::Result<Plan> plan_of(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping, const ImportOptions& options);

// Returns the payees' missing accounts, with zero balances. Rows whose payer's account is missing too are skipped. Call this before
// compare_with_paid(), which removes payments from the plan.
Openings accounts_of_new_payees(const PaymentFile& file, const Plan& plan);

// Removes from the plan payments that were already paid, those in doubt, scheduled payments that would certainly be rejected, and
// payments due later today. Returns the rows that now have a result.
base::Result<std::vector<std::size_t>> compare_with_paid(client::OperatorClient& client, client::SubmitSession& session,
                                                         const PaymentFile& file, const ImportOptions& options, Plan& plan);

// The result of a row that is rejected without being submitted.
OrderResult rejection_of(const PaymentOrder& order, std::string_view code, Text reason);
// What became of a payment that was submitted or compared.
OrderResult result_of(const events::Payment& payment, std::uint32_t position, const base::Result<client::SubmitReply>& reply);
// Appends what the plan knows of an order: the doubts that were answered, and earlier attempts.
void add_remarks(Text& remark, const Plan& plan, std::size_t order);

}  // namespace indoubt::workload
