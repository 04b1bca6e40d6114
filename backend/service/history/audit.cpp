// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/history/audit.h"

#include <iterator>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "base/text.h"
#include "base/time_zone.h"
#include "events/references.h"
#include "service/host/host.h"
#include "view/audit/order_result.h"
#include "view/filter/order_filter.h"
#include "view/fold/outcomes/damage.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

using ActionPlace = std::pair<NodeId, std::uint64_t>;  // log and LSN

// One action stands for all rows of a payment file, and names only the file. It matches if the filter quotes one of its rows. A row belongs
// to the last import of that file name by that operator before the row began.
Result<std::set<ActionPlace>> imports_with_quoted_rows(HistoryReading& reading, const view::OrderFilter& filter,
                                                       const view::FilterContext& context) {
    std::set<ActionPlace> found;
    const view::Filter quoted = filter.quoted_payments();
    if (quoted.empty()) return found;
    std::map<std::pair<std::string, std::string>, std::map<std::int64_t, view::GivenOrder>> imports;  // by operator and name, then by time
    const auto keep = [&](const events::Event& event) {
        const view::GivenOrder action = view::given_order(event).value();
        imports[{action.actor, action.reason.english()}].emplace(action.hlc, action);
        return true;
    };
    if (auto read = read_model::scan_actions(*reading.file(), {.topic = read_model::ActionTopic::file_import}, keep); !read)
        return reading.checked(read).error();
    const auto match = [&](view::TransactionPtr row) {
        const auto named = row->payment ? imports.find({row->payment->by, row->payment->refs.file}) : imports.end();
        if (named == imports.end()) return true;
        const auto later = named->second.upper_bound(row->begun_hlc);
        if (later == named->second.begin()) return true;
        const view::GivenOrder& action = std::prev(later)->second;
        const auto payment = [&row] { return row; };
        if (filter.matches(action, payment, context)) found.emplace(action.node, action.lsn);
        return true;
    };
    const view::Filter rows = quoted.with(view::Filter::parse("file:*").value());
    if (auto read = reading.scan({rows, context}, read_model::no_limit, match); !read) return read.error();
    return found;
}

class AuditReader {
  public:
    AuditReader(Host& host, HistoryReading& reading, const view::OrderFilter& filter, bool searches_imports)
        : m_host(host), m_reading(reading), m_filter(filter), m_context{&reading.view(), host.now_ns(), base::business_offset, {}} {
        if (!searches_imports) m_imports.emplace();
    }

    // The action of this record with its result, if it matches.
    std::optional<view::GivenOrder> match(const events::Event& event) {
        view::GivenOrder action = view::given_order(event).value();
        // A payment that was withdrawn before it began has no XID, and the record names it by its key.
        if (event.record()->kind == events::RecordKind::scheduled_over)
            if (const auto scheduled = m_reading.view().scheduled(action.payment); scheduled && scheduled->payment())
                action.payment = events::best_reference(*scheduled->payment());
        const auto payment = [&] { return payment_of(action.xid); };
        if (!m_filter.matches(action, payment, m_context) && !has_quoted_row(action)) return std::nullopt;
        const view::TransactionPtr found = payment();
        action.result = view::result_of(action, found, [&] { return events_of(action.xid); });
        if (found) describe(*found, action);
        if (view::is_request(action.xid)) action.xid = {};  // Clients take it for the XID of a transaction.
        return action;
    }
    const std::optional<base::Error>& error() const { return m_error; }

  private:
    view::TransactionPtr payment_of(const Xid& xid) {
        if (xid.empty()) return nullptr;
        if (m_last && m_last->xid == xid) return m_last;
        auto found = m_reading.find(xid);
        if (!found) m_error = found.error();
        m_last = found ? *found : nullptr;
        return m_last;
    }
    bool has_quoted_row(const view::GivenOrder& action) {
        if (action.facts.action_kind != events::ActionKind::pay_file) return false;
        if (!m_imports) {
            auto found = imports_with_quoted_rows(m_reading, m_filter, m_context);
            if (!found) m_error = found.error();
            m_imports = found ? std::move(*found) : std::set<ActionPlace>();
        }
        return m_imports->contains({action.node, action.lsn});
    }
    // The events that the hub has, followed by those in the logs.
    std::vector<events::Event> events_of(const Xid& xid) const {
        auto all = m_host.hub().events_of(xid);
        auto logged = m_host.past_payment(xid, false).events;
        all.insert(all.end(), std::make_move_iterator(logged.begin()), std::make_move_iterator(logged.end()));
        return all;
    }
    static void describe(const view::Transaction& payment, view::GivenOrder& action) {
        if (payment.payment) {
            action.payment = events::best_reference(*payment.payment);
            action.amount = payment.payment->amount;
        }
        const Text state = payment.stored ? view::label(view::status_of(payment, 0)) : base::term(view::word(payment.state));
        action.outcome = !payment.damage              ? state
                         : view::compensated(payment) ? msg("%1, damage compensated", state)
                                                      : msg("%1, with damage", state);
    }

    Host& m_host;
    HistoryReading& m_reading;
    const view::OrderFilter& m_filter;
    const view::FilterContext m_context;
    view::TransactionPtr m_last;
    std::optional<std::set<ActionPlace>> m_imports;  // read when the first import does not match by itself
    std::optional<base::Error> m_error;
};

}  // namespace

Result<std::optional<events::Position>> read_audit(Host& host, HistoryReading& reading, const AuditQuery& query,
                                                   const std::function<void(view::GivenOrder)>& visit, const std::function<bool()>& pause) {
    const auto filter = view::OrderFilter::parse(query.filter);
    if (!filter) return filter.error();
    std::optional<events::Position> last, paused;
    if (!reading.file()) return paused;
    AuditReader reader(host, reading, *filter, query.range.submissions);
    const auto read = read_model::scan_actions(*reading.file(), query.range, [&](const events::Event& event) {
        if (last && pause && pause()) {
            paused = last;
            return false;
        }
        last = events::Position{event.hlc, event.node, 0, 0};
        auto action = reader.match(event);
        if (reader.error()) return false;
        if (action) visit(std::move(*action));
        return true;
    });
    if (!reading.checked(read)) return read.error();
    if (reader.error()) return *reader.error();
    return paused;
}

}  // namespace indoubt::operators
