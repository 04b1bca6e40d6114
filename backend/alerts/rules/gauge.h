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

// So long all has to be well again before an alert is over: a reading that wavers around its limit is one alert.
inline constexpr std::int64_t quiet_s = 60;

class Gauge {
  public:
    // `rule`: that valid() has passed. Judges from then on; what ended before, within its span, counts too.
    Gauge(const Rule& rule, std::int64_t from_ns);

    // A payment that is open, as it stands now; again whenever it changes.
    void open(const view::Transaction& payment);
    // It is over: once each, soon after it ended.
    void over(const view::Transaction& payment);
    // It was over before, and open since: it is no longer open, and counts no second time.
    void over_again(const view::Transaction& payment);
    // Nobody took so many payments: a share of refusals counts them, of a rule for all payments.
    void turned_away(std::int64_t at_ns, std::uint64_t payments);
    // The same of one payment (view/fold/causes/rejections.h), for a rule for some: its filter is asked.
    void turned_away(const view::Transaction& payment);
    // Such a rule cannot tell from their number alone which of them it is for.
    bool asks_who_was_turned_away() const { return m_limit.measure == Measure::refused && !m_filter.empty(); }

    struct Turn {
        bool firing = true;         // false: it is over
        std::int64_t since_ns = 0;  // when it fired; with the rule's name, this identifies the alert
        std::int64_t at_ns = 0;
        Text text;   // why it fires, worded to stay true meanwhile; on resolving, the current value
        Text worst;  // at the end: the most that it read
    };
    using Tell = std::function<void(const Turn&)>;
    // Everything that ended before `watermark_ns` has been taken. Judges each second up to there.
    void advance(std::int64_t watermark_ns, const Tell& tell);

    // The alert fired before this process started, or before the range of the logs that is read.
    void resume(std::int64_t since_ns) { m_since_ns = since_ns; }
    std::int64_t firing_since_ns() const { return m_since_ns; }  // 0: it does not
    Text reading() const;                                        // in words
    const Text& worst() const { return m_worst_text; }           // the worst value while it fires; empty if it does not
    std::uint64_t counted() const { return m_counted; }          // payments that matched and ended since it judges

  private:
    struct Sums {
        std::uint64_t payments = 0, hits = 0;  // hits: refused, or slow
        std::uint64_t away = 0;                // of those refused: before they began, so no list has them
        base::WideSum money = 0;               // many large payments exceed 64 bits
        void add(const Sums& other, int sign);
    };
    struct Second {
        std::int64_t second = 0;
        Sums sums;
    };
    struct Begun {
        std::int64_t begun_ns = 0, ended = 0;  // the second; 0: it is open
    };
    Sums& second(std::int64_t second);
    void refuse(std::int64_t at_ns, std::uint64_t payments);
    void close(const base::Xid& xid);
    void judge(std::int64_t second, const Tell& tell);
    bool passes() const;
    std::uint64_t excess() const;  // how bad it is, to know the worst
    Text firing_reason() const;

    Rule m_rule;
    Limit m_limit;
    view::Filter m_filter;
    std::deque<Second> m_seconds;                         // ascending; within the span, and later
    Sums m_span;                                          // of those that are judged
    std::int64_t m_from;                                  // the first second that is judged
    std::int64_t m_judged;                                // the last one that was
    std::set<std::pair<std::int64_t, base::Xid>> m_open;  // age: those that match, by their begin
    std::unordered_map<base::Xid, Begun, base::IdHash> m_begun;
    std::set<std::pair<std::int64_t, base::Xid>> m_closing;  // of them, by the second in which they ended: open until that is judged
    std::int64_t m_since_ns = 0, m_well_since = 0;           // well: the second; 0: it is not
    std::uint64_t m_counted = 0, m_worst = 0;
    Text m_worst_text;
};

}  // namespace indoubt::rules
