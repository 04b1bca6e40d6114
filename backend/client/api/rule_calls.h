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
#include "client/api/operator_client.h"

namespace indoubt::client {

struct RuleState {
    rules::Rule rule;
    std::int64_t since_hlc = 0;  // since when it fires; 0: it does not
    Text says;                   // now, in words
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
    Text text;                                 // the worst that it would have said
};
struct RuleTrial {
    std::vector<PastAlert> alerts;             // the newest, oldest first
    std::uint64_t count = 0;                   // of all
    std::int64_t from_hlc = 0, until_hlc = 0;  // what was looked at
    std::uint64_t payments = 0;                // that match the filter and ended there
    Text missing;                              // in words: what could not be looked at; empty: all was
    view::CompleteUntil complete_until = {};   // `missing` includes it
    Coverages coverage;
};

// What is wrong now, by cause, the most urgent first. `known` has their payments and the nodes, and nothing else.
struct WhatIsWrong {
    std::vector<view::Cause> causes;
    view::View known;
};

// Who orders it, and why. Without a key each call is an intent of its own.
struct By {
    std::string actor, reason = {}, idempotency_key = {};
};

class TypeCalls;  // client/api/type_calls.h

class RuleCalls {
  public:
    virtual ~RuleCalls() = default;
    virtual Result<RuleList> list() = 0;
    // The rule as it is kept; it takes the place of one with that name.
    virtual Result<rules::Rule> set(const rules::Rule& rule, const By& by) = 0;
    virtual Result<rules::ChannelSettings> set(const rules::ChannelsChange& channels, const By& by) = 0;  // as they are kept
    virtual Result<> remove(const std::string& name, const By& by) = 0;
    virtual Result<rules::Silence> add_silence(const std::string& alert, std::int64_t duration_s, const By& by) = 0;
    virtual Result<> remove_silence(const std::string& alert, const By& by) = 0;
    virtual Result<rules::Acknowledgement> acknowledge(const std::string& alert, const By& by) = 0;
    // What it would have said since then (0: of the last seven days). `progress` hears 0 to 1 on the caller's thread; `stop` ends it with
    // UNAVAILABLE.
    virtual Result<RuleTrial> attempt(const rules::Rule& rule, std::int64_t from_hlc, const std::function<void(double)>& progress = {},
                                      std::stop_token stop = {}) = 0;
    virtual Result<Text> test(rules::ChannelKind channel, const By& by) = 0;  // what came of it, in words
    // As the service itself has judged it, of the nodes that it serves. An older one: UNIMPLEMENTED.
    virtual Result<WhatIsWrong> what_is_wrong() {
        return base::Error{base::ErrorCode::unimplemented, base::verbatim("this cluster does not report alerts")};
    }
    virtual TypeCalls& types();  // of payments; a source that has none says so at every call
};

}  // namespace indoubt::client
