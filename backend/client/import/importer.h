// SPDX-License-Identifier: GPL-3.0-or-later
// Pays a file: each order becomes a payment with a debit and a credit leg, submitted once however often the file is imported.
//
// Before the first is paid, the service compares the whole file with what was paid (service/payments/duplicates.h has the rule): so a file that was
// corrected, sorted or saved anew pays only what is new in it. What is only suspected to repeat an earlier payment is not paid unless the
// options say so. An order that was rejected may be imported again: nothing moved for it.
//
// The idempotency key is the digest of message id, payment information id, end-to-end id, instruction id, amount, both accounts and the
// position in the file, with the execution date behind it. It travels with the payment into the coordinator's decision record, so a file
// imported by two at once, or again after a process was killed half way, pays nothing twice.
//
// Blocking; one import per call, any thread. The client must outlive the call.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "base/text.h"
#include "client/api/replies.h"
#include "client/import/mapping.h"
#include "payments/files/payment_file.h"
#include "payments/statements/counterparty.h"

namespace indoubt::workload {

enum class OrderOutcome : std::uint8_t {
    unknown,  // no decision was seen: shown as what it is; importing the file again is safe
    committed,
    rejected,  // nothing moved: `reason` says why
    scheduled,    // its execution date is ahead: the cluster keeps it until then, and pays it
};
std::string_view word(OrderOutcome outcome);  // "unknown", "committed", "rejected", "parked"

struct OrderResult {
    std::uint32_t position = 0;  // from 1
    base::Xid xid;               // empty if it never became a payment
    OrderOutcome outcome = OrderOutcome::unknown;
    bool duplicate = false;  // it was paid before this import
    bool suspected = false;  // it may have been; rejected for that, unless the options allow it
    Text reason, remark;
    std::string code;  // ISO 20022 status reason: AM04, AC01, ...
    std::optional<client::EarlierPayment> earlier = {};  // duplicate or suspected: the payment that it repeats
    bool booked = false;  // committed, and every branch has booked it; known only with ImportOptions::booked_ms
    bool not_begun = false;  // rejected, for the import was stopped before its turn came
    std::int64_t decided_ns = 0;  // committed: when, UTC; 0: not known. It is asked for with `booked`
    std::string parked_until = {};  // parked: the day on which it will be paid, YYYY-MM-DD. With `duplicate` it waited before this import
    bool held = false;              // parked: it is paid only if a reviewer releases it
    statements::NameCheck name_check = {};
    std::optional<base::DoubtKind> doubt = {};  // rejected: the doubt that has no answer
    bool contradicts_file = false;  // parked: by an earlier import, although this file marks the row as not to be paid
};

enum class ImportStage : std::uint8_t { accounts, comparing, paying, booking };

struct ImportOptions {
    std::optional<std::string> open_accounts;  // decimal amount that an unknown account is opened with, in the payment's currency; one that exists is left alone
    bool open_payees = false;                  // opens only accounts that payees name and nobody has, with nothing on them
    std::string actor = "import";              // under whose name accounts are opened and payments are made
    std::int64_t now_ns = 0;                   // UTC; the day it is here decides which dates are past
    base::Answered answered;                   // rows are paid despite these doubts
    std::set<std::uint32_t> allowed;           // the positions of single rows that are paid although they are suspected duplicates
    // Is asked once for each other kind of doubt, before anything is paid, and gets the evidence of each row. True answers it.
    std::function<bool(base::DoubtKind, const std::vector<Text>&)> ask = {};
    std::stop_token stop;                      // asked to stop: payments that have begun end, the others are not begun
    std::size_t in_flight_max = 64;
    std::int64_t patience_ms = 30000;  // without any answer for so long, what is left is `unknown`
    std::int64_t booked_ms = 0;        // after the last decision: so long for the branches that have still to book (0: nobody asks)
    std::function<void(const PaymentOrder&, const OrderResult&)>
        progress;  // one call per order, in the order answers come; caller's thread
    std::function<void(ImportStage, std::size_t payments)> stage = {};  // it begins, with so many payments; caller's thread
};

struct ImportReport {
    std::uint64_t committed = 0, rejected = 0, duplicates = 0, unknown = 0, scheduled = 0;  // add up to the number of payments
    std::uint64_t accepted = 0;                                              // all that are not rejected
    std::uint64_t suspected = 0;                                             // of the rejected: suspected duplicates
    std::size_t accounts_opened = 0;
    std::vector<OrderResult> results;  // by position
    std::uint64_t strangers = 0;       // of the rejected: an account is unknown, and an import could open it
};

// Where the cluster's own rules put accounts.
base::Result<Mapping> mapping_of(client::OperatorClient& client);

// The payment an order becomes, or why it cannot: `rejection` is filled then.
std::optional<events::Payment> payment_of(const PaymentOrder& order, const Mapping& mapping, std::int64_t now_ns, OrderResult& rejection);
std::string idempotency_key_of(const PaymentOrder& order);  // its first part, which names the row of the file

// Errors are those that stop everything before any money moves (an opening amount that a currency cannot hold, no contact).
base::Result<ImportReport> import_payments(client::OperatorClient& client, const PaymentFile& file, const Mapping& mapping,
                                           const ImportOptions& options);

}  // namespace indoubt::workload
