// SPDX-License-Identifier: GPL-3.0-or-later
// The one filter language of lists, colouring, alerts and the command line:
//
//   state:in-doubt,blocked age>30s node:B kind:vote vote:no amount:100..200EUR due<1h ref:INV-2042 e2e: uetr: file: account:
//   party: bic: B.vote:no reason:"insufficient funds" is:stuck waiting>0 held>1000EUR by:ana claimed:me at:09:00..09:15 since:15m
//   ended:09:00..09:15 xid:7f3a "free text" * and or not - ( )
//
// Times are those of whoever writes the filter, unless they name a zone: at:2026-11-20T09:15Z, at:"09:15:30.221 +01:00".
//
// Terms side by side are joined by `and`. Values separated by commas are alternatives. Text fields match anywhere, without
// regard to case, and after `=` only as a whole; `*` in a value anchors it (INV-* begins so). An amount without currency means any, and hint() says so.
// On an event, fields of the payment apply to the payment it belongs to; node, kind, vote, at, since to the event itself.
//
// A Filter is a value and may be matched from several threads at once.
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include "base/result.h"
#include "base/text.h"
#include "view/fold/rows.h"
#include "view/fold/written_time.h"
#include "view/store/event_store.h"

namespace indoubt::view {

struct FilterError {
    std::size_t at = 0, length = 1;   // bytes in the text
    Text message;                     // "no field is called \"stat\"; did you mean state?"
};

// One top-level term: a chip.
struct FilterChip { std::size_t from = 0, to = 0; std::string text; };

struct FilterContext {
    const View* view = nullptr;
    std::int64_t now_hlc = 0;
    Zone zone = nullptr;                                                   // of whoever wrote at:09:00
    std::string_view actor;                                                // for is:mine and claimed:me
    const std::unordered_set<Xid, base::IdHash>* watched = nullptr;        // for is:watched
    std::int64_t present_hlc = 0;  // for since: and at:, if the view is of an earlier time than that of the question
    std::int64_t present() const { return present_hlc > now_hlc ? present_hlc : now_hlc; }
};

// The filter for a reader in another zone: its times are written as instants. What cannot be read stays as it is.
std::string filter_in_utc(std::string_view text, Zone zone, std::int64_t now_ns);
// The filter for a reader who does not know who asks: claimed:me names the person.
std::string filter_naming(std::string_view text, std::string_view actor);
// A filter that was stored before 0.7.0, when is:rejected meant is:refused and "=" meant ":", with the same meaning today.
std::string migrated_filter(std::string_view stored);
// Selects the payments with exactly these keys, references or XIDs, of which each line has one.
std::string filter_of_names(std::string_view lines);

struct FilterNode;
using FilterNodePtr = std::shared_ptr<const FilterNode>;

class Filter {
  public:
    Filter() = default;                                    // matches everything
    explicit Filter(FilterNodePtr root) : m_root(std::move(root)) {}
    static base::Result<Filter> parse(std::string_view text, Scope scope = Scope::attempts);  // error: "character 12: ..."
    static bool parse(std::string_view text, Filter& filter, FilterError& error, Scope scope = Scope::attempts);

    bool empty() const { return !m_root; }
    bool matches(const Transaction& tx, const FilterContext& context) const;
    // The filter asks for properties of events (kind:), which a payment has not.
    bool needs_events() const;
    std::string to_text() const;                           // canonical; parses to an equal filter
    Text hint() const;                                     // "amount without a currency means any"; empty: nothing to say
    friend bool operator==(const Filter& a, const Filter& b) { return a.to_text() == b.to_text(); }

    // Top-level conjuncts, each as a filter of its own; without(i) is the rest.
    std::vector<Filter> conjuncts() const;
    Filter without(std::size_t conjunct) const;
    Filter with(const Filter& other) const;                // both

    const FilterNodePtr& root() const { return m_root; }

  private:
    FilterNodePtr m_root;
};

// Also of a text that does not parse (yet).
std::vector<FilterChip> filter_chips(std::string_view text);

struct FilterCandidate { std::string text; Text description; };
struct FilterCompletion {
    std::size_t from = 0, to = 0;          // what a candidate replaces
    std::string field;                     // whose values these are; empty: fields
    Text title, hint;                      // "kind:", "one or more, separated by commas"
    std::vector<FilterCandidate> candidates;
};
// `view` gives nodes and names; null: the fixed ones only.
FilterCompletion complete_filter(std::string_view text, std::size_t cursor, const View* view, Scope scope = Scope::attempts);

// For the empty state "0 match; node:B removes most": the conjunct without which most would match.
struct FilterRemoval { std::size_t conjunct = 0; std::string term; std::size_t matches = 0; };
FilterRemoval removes_most(const Filter& filter, const std::function<std::size_t(const Filter&)>& count);

// A filter over event rows: compiled for one snapshot; verdicts about a payment are remembered per XID. One thread.
class EventMatcher {
  public:
    EventMatcher(Filter filter, const EventRows& rows, FilterContext context);  // keeps references to rows and view
    bool matches(RowId id, const EventRow& row);
    // Positions in [from, to) that match, at most `most`; `scanned` is where it stopped.
    std::vector<std::uint32_t> find(std::size_t from, std::size_t to, std::size_t most, std::size_t* scanned = nullptr);

  private:
    bool evaluate(const FilterNode& node, RowId id, const EventRow& row);
    bool payment_verdict(const FilterNode& node, std::uint32_t xid);
    Filter m_filter;
    const EventRows& m_rows;
    FilterContext m_context;
    struct Verdicts { const FilterNode* node; std::vector<std::uint8_t> by_xid; };  // 0 unknown, 1 no, 2 yes
    std::vector<Verdicts> m_verdicts;
};

}  // namespace indoubt::view
