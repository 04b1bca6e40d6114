// SPDX-License-Identifier: GPL-3.0-or-later
// The calls of risk control. risk.proto describes the fields. The calls block, and are thread-safe.
#pragma once
#include <optional>
#include <string>
#include <variant>

#include "client/api/rule_calls.h"
#include "payments/risk/backtest.h"

namespace indoubt::client {

struct RiskRules {
    std::string text;
    Text incomplete;
    std::vector<Text> warnings = {};  // about the parts that cannot match
};

// Returned by OperatorClient::risk(). The base class is a source without risk control, and rejects every call.
class RiskCalls {
  public:
    virtual ~RiskCalls() = default;
    virtual Result<RiskRules> rules();
    virtual Result<RiskRules> load(const std::string& text, const By& by, const std::optional<std::string>& replaces, bool allow_weaker);
    virtual Result<risk::Backtest> backtest(const std::string& text, std::int64_t from_ns);
    // A payment that a reviewer rejected has no XID, so its idempotency key names it.
    virtual Result<> mark(const std::variant<Xid, std::string>& payment, events::FraudLabel label, const By& by);
};

}  // namespace indoubt::client
