// SPDX-License-Identifier: GPL-3.0-or-later
// The alert calls of the client interface (operator_client.h): rules, their trial on past payments, and notification channels. Calls block
// up to their deadline.
#pragma once
#include <cstdint>
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "alerts/rules/rule.h"
#include "alerts/rules/silence.h"
#include "base/text.h"
#include "client/api/replies.h"
#include "view/fold/view.h"

namespace indoubt::client {

struct RuleState {
    rules::Rule rule;
    std::int64_t since_hlc = 0;  // when it began to fire; 0 if it is not firing
    Text says;                   // a description of the current state
};
struct RuleList {
    std::vector<RuleState> rules;  // by name
    rules::ChannelSettings channels;
    Text trouble;  // the last notification that failed, and why; empty: none
    Coverages coverage;
    std::vector<RuleState> built_in = {};       // `says` describes the condition
    std::vector<rules::Silence> silences = {};  // those that have not ended
    std::vector<rules::Acknowledgement> acknowledgements = {};

    rules::Severity severity_of(const view::Cause& cause) const;
    // Null if there is none.
    const rules::Silence* silence_of(const view::Cause& cause) const;
    const rules::Acknowledgement* acknowledgement_of(const view::Cause& cause) const;
};

struct PastAlert {
    std::int64_t from_hlc = 0, until_hlc = 0;  // until: 0 if it would still be firing
    Text text;                                 // the alert's text at its worst point
};
struct RuleTrial {
    std::vector<PastAlert> alerts;             // the newest, oldest first
    std::uint64_t count = 0;                   // the total, including alerts not listed
    std::int64_t from_hlc = 0, until_hlc = 0;  // the time range examined
    std::uint64_t payments = 0;                // those that match the filter and ended in that range
    Text missing;                              // describes what could not be examined; empty if complete
    view::CompleteUntil complete_until = {};   // `missing` includes it
    Coverages coverage;
};

// The current problems by cause, most urgent first. `known` holds only their payments and the nodes.
struct WhatIsWrong {
    std::vector<view::Cause> causes;
    view::View known;
};

// The actor and the reason. Without an idempotency key, each call is a separate action.
struct By {
    std::string actor, reason = {}, idempotency_key = {};
};

class RuleCalls {
  public:
    virtual ~RuleCalls() = default;
    virtual Result<RuleList> list() = 0;
    // Replaces any rule with the same name, and returns the rule as stored.
    virtual Result<rules::Rule> set(const rules::Rule& rule, const By& by) = 0;
    virtual Result<rules::ChannelSettings> set(const rules::ChannelsChange& channels, const By& by) = 0;  // Returns the settings as stored.
    virtual Result<> remove(const std::string& name, const By& by) = 0;
    virtual Result<rules::Silence> add_silence(const std::string& alert, std::int64_t duration_s, const By& by) = 0;
    virtual Result<> remove_silence(const std::string& alert, const By& by) = 0;
    virtual Result<rules::Acknowledgement> acknowledge(const std::string& alert, const By& by) = 0;
    // The alerts that the rule would have fired since the given time (0: in the last seven days). `progress` receives 0 to 1 on the
    // caller's thread. `stop` ends the call with UNAVAILABLE.
    virtual Result<RuleTrial> attempt(const rules::Rule& rule, std::int64_t from_hlc, const std::function<void(double)>& progress = {},
                                      std::stop_token stop = {}) = 0;
    virtual Result<Text> test(rules::ChannelKind channel, const By& by) = 0;  // returns a description of the result
    // The service's own diagnosis of the nodes that it serves.
    virtual Result<WhatIsWrong> what_is_wrong() {
        return base::Error{base::ErrorCode::unimplemented, base::verbatim("this cluster does not report alerts")};
    }
};

}  // namespace indoubt::client
