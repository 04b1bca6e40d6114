// SPDX-License-Identifier: GPL-3.0-or-later
// The rule language of faults.h.
#include <algorithm>
#include <charconv>

#include "base/strings.h"
#include "base/text.h"
#include "events/kinds.h"
#include "engine/runtime/faults.h"

namespace indoubt::runtime {

namespace {

const std::vector<std::string>& message_words() {
    static const std::vector<std::string> words = [] {
        std::vector<std::string> all;
        for (int kind = 1; kind <= events::message_kinds; ++kind) all.emplace_back(events::word(static_cast<events::MessageKind>(kind)));
        all.emplace_back("any");
        return all;
    }();
    return words;
}

const std::vector<std::string>& record_words() {
    static const std::vector<std::string> words = [] {
        std::vector<std::string> all = events::record_words();
        std::erase_if(all, [](const std::string& word) { return word == "SHAPE" || word == "FINISHED" || word == "COUNTERS"; });  // nobody forces these
        all.emplace_back("any");
        return all;
    }();
    return words;
}

class Words {
  public:
    explicit Words(std::string_view text) {
        while (!text.empty()) {
            const auto start = text.find_first_not_of(" \t");
            if (start == std::string_view::npos) break;
            text.remove_prefix(start);
            const auto end = text.front() == ',' ? 1 : std::min(text.find_first_of(" \t,"), text.size());
            m_words.emplace_back(text.substr(0, end));
            text.remove_prefix(end);
        }
    }
    bool done() const { return m_at >= m_words.size(); }
    std::string peek() const { return done() ? std::string() : m_words[m_at]; }
    std::string next() { return done() ? std::string() : m_words[m_at++]; }
    bool take(std::string_view word) {
        if (done() || m_words[m_at] != word) return false;
        ++m_at;
        return true;
    }
    base::Error expected(const Text& what) const {
        return base::invalid_argument(done() ? msg("fault rule: expected %1 at the end", what) : msg("fault rule: expected %1 instead of \"%2\"", what, peek()));
    }

  private:
    std::vector<std::string> m_words;
    std::size_t m_at = 0;
};

std::string list(const std::vector<std::string>& words) { return base::join(words, ", "); }

bool known(const std::vector<std::string>& words, std::string& word) {
    if (word != "any") word = base::upper(word);
    return std::find(words.begin(), words.end(), word) != words.end();
}

template <class Number>
bool number(std::string_view text, Number& value) {
    const auto result = std::from_chars(text.data(), text.data() + text.size(), value);
    return result.ec == std::errc() && result.ptr == text.data() + text.size() && !text.empty();
}

base::Result<> node(Words& words, base::NodeId& id) {
    auto parsed = base::NodeId::parse(words.peek());
    if (!parsed) return words.expected(msg("a node name"));
    words.next();
    id = *parsed;
    return base::Ok{};
}

base::Result<> crash(Words& words, FaultRule& rule) {
    rule.act = FaultAct::crash;
    if (words.take("after")) rule.after = true;
    else if (!words.take("before")) return words.expected(msg("\"before\" or \"after\""));
    if (words.take("force")) rule.point = FaultPoint::force;
    else if (words.take("send")) rule.point = FaultPoint::send;
    else if (words.take("receive")) rule.point = FaultPoint::receive;
    else return words.expected(msg("\"force\", \"send\" or \"receive\""));
    rule.what = words.peek();
    if (rule.point == FaultPoint::force) {
        if (base::upper(rule.what) == "HEURISTIC") {
            words.next();
            rule.what += " " + words.peek();
        }
        if (!known(record_words(), rule.what)) return words.expected(msg("a record, one of %1", list(record_words())));
    } else if (!known(message_words(), rule.what)) {
        return words.expected(msg("a message, one of %1", list(message_words())));
    }
    words.next();
    if (rule.point == FaultPoint::send && number(words.peek(), rule.index)) {
        words.next();
        if (words.take("of")) words.next();  // "i of n": n is for the reader
    }
    if (!words.take("at")) return words.expected(base::verbatim("\"at NODE\""));
    return node(words, rule.at);
}

base::Result<> ends(Words& words, FaultRule& rule) {
    if (words.take("from"))
        if (auto named = node(words, rule.from); !named) return named;
    if (words.take("to"))
        if (auto named = node(words, rule.to); !named) return named;
    return base::Ok{};
}

base::Result<> delay(Words& words, FaultRule& rule) {
    std::string amount = words.peek();
    const bool seconds = !amount.ends_with("ms") && amount.ends_with("s");
    const std::size_t unit = amount.ends_with("ms") ? 2 : seconds ? 1 : 0;
    if (unit == 0 || !number(std::string_view(amount).substr(0, amount.size() - unit), rule.delay_ms) || rule.delay_ms <= 0 || rule.delay_ms > 3'600'000)
        return words.expected(msg("a time such as 200ms or 2s"));
    if (seconds) rule.delay_ms *= 1000;
    words.next();
    return base::Ok{};
}

base::Result<> disk(Words& words, FaultRule& rule, FaultAct act) {
    constexpr std::int64_t sync_delay_ms_max = 5000;  // A node cannot stop during a sync.
    rule.act = act;
    rule.what = "any";
    rule.times = 0;
    if (!words.take("disk")) return words.expected(base::verbatim("\"disk\""));
    if (act == FaultAct::slow_disk)
        if (auto time = delay(words, rule); !time) return time;
    if (rule.delay_ms > sync_delay_ms_max) return base::invalid_argument(msg("fault rule: a sync can be delayed by at most 5 s"));
    if (!words.take("at")) return words.expected(base::verbatim("\"at NODE\""));
    if (auto named = node(words, rule.at); !named) return named;
    words.take("always");
    return words.done() ? base::Result<>(base::Ok{}) : base::invalid_argument(msg("fault rule: a disk fault affects all payments until it is removed"));
}

base::Result<> message_rule(Words& words, FaultRule& rule, const std::string& act) {
    rule.act = act == "drop" ? FaultAct::drop : act == "hold" ? FaultAct::hold : act == "delay" ? FaultAct::delay : FaultAct::duplicate;
    if (rule.act == FaultAct::delay) {
        if (auto time = delay(words, rule); !time) return time;
        rule.times = 0;
    }
    rule.what = words.peek();
    if (!known(message_words(), rule.what)) return words.expected(msg("a message, one of %1", list(message_words())));
    words.next();
    return ends(words, rule);
}

base::Result<> cut(Words& words, FaultRule& rule) {
    rule.act = FaultAct::cut;
    rule.what = "any";
    rule.times = 0;
    if (auto named = node(words, rule.from); !named) return named;
    if (words.take("and")) rule.both_ways = true;
    else if (!words.take("to")) return words.expected(msg("\"to NODE\" (one way) or \"and NODE\" (both ways)"));
    return node(words, rule.to);
}

// "T,B" or "T, B".
base::Result<> node_list(Words& words, std::vector<base::NodeId>& nodes) {
    do {
        if (auto named = node(words, nodes.emplace_back()); !named) return named;
    } while (words.take(","));
    return base::Ok{};
}

base::Result<> partition(Words& words, FaultRule& rule) {
    rule.act = FaultAct::cut;
    rule.what = "any";
    rule.times = 0;
    rule.both_ways = true;
    if (auto named = node_list(words, rule.side); !named) return named;
    if (!words.take("from")) return words.expected(base::verbatim("\"from NODE,NODE\""));
    if (auto named = node_list(words, rule.other_side); !named) return named;
    if (const auto both = std::ranges::find_first_of(rule.side, rule.other_side); both != rule.side.end())
        return base::invalid_argument(msg("fault rule: %1 is on both sides of the partition", both->name()));
    rule.from = rule.side.front();
    rule.to = rule.other_side.front();
    return base::Ok{};
}

}  // namespace

base::Result<FaultRule> parse_fault(std::string_view text) {
    if (text.size() > fault_rule_bytes_max) return base::invalid_argument(msg("fault rule: longer than %1 bytes", fault_rule_bytes_max));
    Words words(text);
    FaultRule rule;
    rule.text = std::string(text);
    const std::string act = words.peek();
    base::Result<> parsed = base::Ok{};
    if (words.take("crash")) parsed = crash(words, rule);
    else if (words.take("drop") || words.take("hold") || words.take("delay") || words.take("duplicate")) parsed = message_rule(words, rule, act);
    else if (words.take("cut")) parsed = cut(words, rule);
    else if (words.take("partition")) parsed = partition(words, rule);
    else if (words.take("slow") || words.take("full")) parsed = disk(words, rule, act == "slow" ? FaultAct::slow_disk : FaultAct::full_disk);
    else return words.expected(msg("\"crash\", \"drop\", \"hold\", \"delay\", \"duplicate\", \"cut\", \"partition\", \"slow disk\" or \"full disk\""));
    if (!parsed) return parsed.error();
    while (!words.done()) {
        if (words.take("for")) {
            auto xid = base::Xid::parse(words.peek());
            if (!xid) return xid.error();
            rule.xid = *xid;
            words.next();
        } else if (words.take("once")) {
            rule.times = 1;
        } else if (words.take("always")) {
            rule.times = 0;
        } else if (words.take("times")) {
            if (!number(words.peek(), rule.times) || rule.times == 0) return words.expected(msg("a count of 1 or more"));
            words.next();
        } else {
            return words.expected(msg("\"for XID\", \"once\", \"times N\" or \"always\""));
        }
    }
    return rule;
}

}  // namespace indoubt::runtime
