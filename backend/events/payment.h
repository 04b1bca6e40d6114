// SPDX-License-Identifier: GPL-3.0-or-later
// A payment: who pays whom, and the legs that move the money at each participant. A value; it never changes once submitted.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/hash.h"
#include "base/ids.h"
#include "base/money.h"
#include "base/text.h"
#include "events/assessment.h"
#include "events/caller_context.h"

namespace indoubt::events {

using base::Amount;
using base::Currency;
using base::Incarnation;
using base::NodeId;
using base::Xid;

// debit takes, credit and fee give, check moves nothing (a limit, sanctions) and votes READ-ONLY. own-out and own-in move money between a
// bank's own accounts: they take and give like the others, but are no part of the payment's amount.
enum class LegKind : std::uint8_t { debit = 1, credit = 2, fee = 3, check = 4, own_out = 5, own_in = 6 };
inline constexpr int leg_kinds = 6;
std::string_view word(LegKind kind);
constexpr bool takes(LegKind kind) { return kind == LegKind::debit || kind == LegKind::own_out; }
constexpr bool gives(LegKind kind) { return kind == LegKind::credit || kind == LegKind::fee || kind == LegKind::own_in; }

// What a participant's books call an account. An IBAN identifies it alone; any other number does so together with its bank, and whoever
// makes a leg or a line names that bank there, and only there.
inline std::string account_name(const std::string& number, const std::string& bank) { return bank.empty() ? number : number + "@" + bank; }

struct Leg {
    NodeId node;          // the participant that owns the account
    LegKind kind = LegKind::debit;
    std::string account;  // IBAN or any other account id, as in the file
    Amount amount;        // positive; a check leg names the amount that is checked
    std::string bank = {};  // BIC, where the number does not identify the account alone
    // Set by the service on a leg that gives money back (payments/types/fill.cpp). An exempt debit is neither checked against nor counted in the
    // account's payment limit and daily limit. An exempt credit is accepted above the maximum balance and by any account that is not closed.
    bool exempt = false;

    std::int64_t signed_minor() const { return takes(kind) ? -amount.minor : gives(kind) ? amount.minor : 0; }
    std::string name() const { return account_name(account, bank); }
    bool moves_money() const { return kind != LegKind::check && amount.minor != 0; }
    friend bool operator==(const Leg&, const Leg&) = default;
};

struct Party {
    std::string name, account, bic;
    friend bool operator==(const Party&, const Party&) = default;
};

// Everything a customer or a bank may quote on the phone. `reference` is the one shown first (an invoice number).
struct References {
    std::string reference, end_to_end_id, instruction_id, uetr, message_id, payment_information_id, file;
    friend bool operator==(const References&, const References&) = default;
};

enum class Refusal : std::uint8_t;  // events/message.h

// Marks a payment that came from a message queue. The coordinator stores it before the first attempt, and a rejection is final.
struct QueuedRequest {
    std::string digest;              // of the request as it was sent; it identifies a redelivery, whose legs may be derived differently
    std::int64_t expires_at_ns = 0;  // no attempt starts after this time; 0: the end of the day after it is due
    Refusal refusal = {};            // the kind of `rejection`, if it has one
    Text rejection = {};             // why admission rejected it; such a payment may be invalid and never starts
    friend bool operator==(const QueuedRequest&, const QueuedRequest&) = default;
};

// The terms of an annuity loan (events/loan.h), in the currency of its payments.
struct LoanTerms {
    std::int64_t principal_minor = 0;
    std::uint32_t rate_ppm = 0;         // the nominal annual rate in millionths
    std::int64_t instalment_minor = 0;  // set by the service, like the account
    std::string interest_account = {};
    friend bool operator==(const LoanTerms&, const LoanTerms&) = default;
};

enum class Period : std::uint8_t { none = 0, day = 1, week = 2, month = 3, quarter = 4, year = 5 };
inline constexpr int period_kinds = 5;  // the highest value

// Makes a payment one of a series: a standing order or a loan (events/series.h).
struct Recurrence {
    Period every = Period::none;
    std::uint32_t count = 0;      // the number of the last payment; 0: until it is cancelled
    std::uint32_t number = 0;     // of this payment, from 1; a loan's payout is 0. Set by the service, like the date
    std::string first_date = {};  // the execution date of the first payment, from which all others are counted
    LoanTerms loan = {};
    bool is_loan() const { return loan.principal_minor != 0; }
    friend bool operator==(const Recurrence&, const Recurrence&) = default;
};

// The row of a CSV file or a sheet that a payment was read from. `table` and `row` do not depend on how the columns were mapped.
struct SourceRow {
    std::uint64_t table = 0;    // a digest of its text; 0: the payment has no such source
    std::uint32_t row = 0;      // counted from the last payment, because a mapping decides where the first one is
    std::uint32_t mapping = 0;  // a digest of the user's mapping; 0: there was none
    bool is_remapped_by(const SourceRow& other) const { return table != 0 && table == other.table && mapping != other.mapping; }
    friend bool operator==(const SourceRow&, const SourceRow&) = default;
};

// Makes a payment the cash leg of a trade in securities. The debtor is the buyer, and the execution date is the settlement date.
struct TradeTerms {
    std::string instrument;                           // its code
    std::string quantity, price;                      // plain decimals; the price is empty if only the amount was agreed
    std::string buyer_securities, seller_securities;  // the accounts that receive and deliver the instrument
    friend bool operator==(const TradeTerms&, const TradeTerms&) = default;
};
inline constexpr std::string_view trade_type = "trade", margin_type = "variation-margin", margin_key_prefix = "margin/";

struct Payment {
    std::string idempotency_key;  // never empty once accepted
    References refs;
    Party debtor, creditor;
    Amount amount;           // what the debtors pay: the debit legs in its currency, summed; nothing moves: 0, or what is checked
    std::vector<Leg> legs;   // sum to zero per currency; in a PREPARE only the legs of that branch
    std::int64_t due_at_ns = 0;  // 0 = none
    Text remark;             // e.g. "execution date 2010-11-25 is past: paid today"
    std::string execution_date = {};  // the day the payer asked for, YYYY-MM-DD; empty: none was named
    // In a PREPARE only: the legs of the other branches. Whoever keeps it can tell a node that has lost its log what it had booked.
    std::vector<Leg> elsewhere = {};
    std::string type = {};         // transfer, card-capture...; empty: made before there were types, or by hand
    std::string follows = {};      // idempotency key of the payment that it continues
    std::string reason_code = {};  // ISO 20022: why money goes back
    std::string by = {};  // the person who made it by hand or handed in its file; empty: a program made it, or an older client
    std::int64_t expires_at_ns = 0;  // of an authorisation: when the service releases what is left of it; 0: never
    std::shared_ptr<const QueuedRequest> queued = nullptr;  // set by the service, and not sent to participants
    std::shared_ptr<const Assessment> assessment = nullptr;  // likewise; null: no risk rules applied
    std::shared_ptr<const Recurrence> recurrence = nullptr;
    SourceRow source_row = {};
    bool by_authenticated = false;  // set by the service: `by` comes from a user's token, and was not chosen by the owner
    Metadata metadata = {};
    std::string traceparent = {};
    std::string chain_key = {};  // set by the service if `follows` is itself a follow-up: the key of the first payment
    std::shared_ptr<const TradeTerms> trade = nullptr;
    friend bool operator==(const Payment& a, const Payment& b);
};
using PaymentPtr = std::shared_ptr<const Payment>;

// The key that a payment shares with its follow-ups, and with theirs.
inline const std::string& first_key_of_chain(const Payment& payment) {
    return !payment.chain_key.empty() ? payment.chain_key : !payment.follows.empty() ? payment.follows : payment.idempotency_key;
}

// Whether the payment is a collection or a payout of a margin run.
inline bool is_margin(const Payment& payment) { return payment.type == margin_type && payment.idempotency_key.starts_with(margin_key_prefix); }

// The coordinator stores such a payment even if it is due, and only the stored copy starts attempts.
inline bool is_stored_first(const Payment& payment) {
    return payment.queued || payment.recurrence || payment.trade || is_margin(payment) ||
           (payment.assessment && payment.assessment->verdict != RiskVerdict::accept);
}

// A payment that could be submitted: at least one leg, amounts positive, legs sum to zero, the amount is what the legs debit,
// texts within limits. Asked at submission only: logs of payments accepted under older rules stay readable.
base::Result<> validate(const Payment& payment);
// The same payment as one participant's PREPARE carries it: its legs, and beside them those of the others.
Payment branch_of(const Payment& payment, NodeId node);
// What the payment debits in other units than that of its amount: the securities of a trade, or the second currency of an exchange.
std::vector<Amount> other_amounts(const Payment& payment);
std::string amounts_text(const Payment& payment);  // its amount and those: "12,050.00 EUR / 100 SAP"
std::uint64_t hash_value(const Payment& payment);
// The first of reference, end-to-end id, idempotency key that is not empty; a reference that is a whole sentence comes behind the id.
const std::string& best_reference(const Payment& payment);

}  // namespace indoubt::events
