// SPDX-License-Identifier: GPL-3.0-or-later
// Payment types, as the client interface has them, and payments that continue each other. OperatorClient::submit takes a payment with a
// type and without legs. Calls block up to their deadline.
#pragma once
#include <string>
#include <vector>

#include "client/api/rule_calls.h"

namespace indoubt::client {

struct PaymentType {
    std::string name, line;          // line: with all legs, as a file of types has it
    std::vector<std::string> after;  // empty: it begins by itself
    bool asks_payer = false, asks_payee = false, asks_amount = false;
    bool loaded = false;  // from a file; else every cluster knows it
};

struct ChainedPayment {
    Xid xid;
    events::PaymentPtr payment;
    events::Outcome outcome = events::Outcome::none;  // none: not decided yet
    std::int64_t left_minor = 0;                      // what follow-ups may still take of it
    std::string next_key;                             // that its next follow-up must have
    std::vector<std::string> types;                   // of which that may be; empty: nothing can follow now
};

// What the first of a chain has paid, or reserved, and did not get back.
std::int64_t left_of(const std::vector<ChainedPayment>& chain);

class TypeCalls {
  public:
    virtual ~TypeCalls() = default;
    Result<std::vector<PaymentType>> list() { return fitting({}); }
    virtual Result<std::vector<PaymentType>> fitting(const std::string& filter) = 0;
    virtual Result<std::vector<PaymentType>> load(const std::string& text, const By& by) = 0;  // all that there are then
    // The chain that this payment is part of, each behind the one that it continues.
    virtual Result<std::vector<ChainedPayment>> chain(const Xid& xid) = 0;
};

}  // namespace indoubt::client
