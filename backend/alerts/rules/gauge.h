// SPDX-License-Identifier: GPL-3.0-or-later
// Evaluates one rule over a cluster's payments: its current value, when it fires and when it resolves. It keeps sums for each second and
// reads no payment twice, so its cost does not grow with the span. The same code evaluates live events and events read from the logs, and
// the caller supplies the time. One thread at a time.
#pragma once
#include <cstdint>
#include <deque>
#include <functional>
#include <set>
#include <string>
#include <unordered_map>

#include "alerts/rules/rule.h"
#include "base/text.h"
#include "base/wide_sum.h"
#include "view/filter/filter.h"

namespace indoubt::rules {

// An alert resolves only after its condition has been false for this long, so a value that oscillates around the threshold fires once.
inline constexpr std::int64_t quiet_s = 60;

class Gauge {
  public:
    // `rule` must have passed valid(). Evaluation starts at `from_ns`, and includes earlier payments that ended within the rule's span.
    Gauge(const Rule& rule, std::int64_t from_ns);

    // Reports an open payment. Call it again whenever the payment changes.
    void open(const view::Transaction& payment);
    // Reports a finished payment. Call it once for each, soon after it ends.
    void over(const view::Transaction& payment);
    // Reports a change of a finished payment. If it was left out because its result was pending, it is counted once that is final.
    void over_if_resolved(const view::Transaction& payment);
    // Reports that a reopened payment has finished again. It is not counted a second time.
    void over_again(const view::Transaction& payment);
    // Reports payments that were rejected before they began. They count towards the rejection rate of a rule without a filter.
    void turned_away(std::int64_t at_ns, std::uint64_t payments);
    // Reports one such payment (view/fold/causes/rejections.h) to a rule with a filter, which counts it if it matches.
    void turned_away(const view::Transaction& payment);
    // Whether the rule needs the individual rejected payments, because it cannot apply its filter to a count.
    bool asks_who_was_turned_away() const { return m_limit.measure == Measure::refused && !m_filter.empty(); }

    struct Turn {
        bool firing = true;         // false: the alert has resolved
        std::int64_t since_ns = 0;  // when it fired; with the rule's name, this identifies the alert
        std::int64_t at_ns = 0;
        Text text;                     // why it fires, worded to stay true meanwhile; on resolving, the current value
        Text worst;                    // on resolving: the worst value observed
        bool traffic_stopped = false;  // on resolving: no payments have shown that the share has recovered
    };
    using Tell = std::function<void(const Turn&)>;
    // Evaluates each second up to `watermark_ns`. All payments that ended before that time must have been reported.
    void advance(std::int64_t watermark_ns, const Tell& tell);

    // The alert fired before this process started, or before the range of the logs that is read.
    void resume(std::int64_t since_ns) { m_since_ns = since_ns; }
    std::int64_t firing_since_ns() const { return m_since_ns; }  // 0 if it is not firing
    Text reading() const;                                        // the current value as text
    const Text& worst() const { return m_worst_text; }           // the worst value while it fires; empty if it does not
    std::uint64_t counted() const { return m_counted; }          // matching payments that have ended since evaluation started

  private:
    struct Sums {
        std::uint64_t payments = 0, hits = 0;  // hits: rejected or slow payments
        std::uint64_t away = 0;                // the hits that were rejected before they began, and so appear in no list
        base::WideSum money = 0;               // many large payments exceed 64 bits
        void add(const Sums& other, int sign);
    };
    struct Second {
        std::int64_t second = 0;
        Sums sums;
    };
    struct Begun {
        std::int64_t begun_ns = 0, ended = 0;  // ended: the second in which it ended, or 0 while it is open
    };
    Sums& second(std::int64_t second);
    void refuse(std::int64_t at_ns, std::uint64_t payments);
    void close(const base::Xid& xid);
    void judge(std::int64_t second, bool has_ended, const Tell& tell);  // has_ended: a payment ended in that second
    bool passes() const;
    std::uint64_t excess() const;  // a measure for finding the worst value
    Text firing_reason() const;

    Rule m_rule;
    Limit m_limit;
    view::Filter m_filter;
    std::deque<Second> m_seconds;                         // ascending; those within the span and later ones
    Sums m_span;                                          // the sum of the evaluated seconds in the span
    std::int64_t m_from;                                  // the first second to evaluate
    std::int64_t m_judged;                                // the last second evaluated
    std::set<std::pair<std::int64_t, base::Xid>> m_open;  // for an age rule: matching open payments, by start time
    std::unordered_map<base::Xid, Begun, base::IdHash> m_begun;
    // Entries of m_open that have ended, by the second of their end. They count as open until that second is evaluated.
    std::set<std::pair<std::int64_t, base::Xid>> m_closing;
    std::set<base::Xid> m_pending;                  // finished payments that are left out until their results are final
    std::int64_t m_since_ns = 0, m_well_since = 0;  // m_well_since: the second since which the condition has been false, or 0
    std::uint64_t m_counted = 0, m_worst = 0;
    bool m_recovery_seen = false;  // since m_well_since, new payments have shown a share within the limit
    Text m_worst_text;
};

}  // namespace indoubt::rules
