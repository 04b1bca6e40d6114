// SPDX-License-Identifier: GPL-3.0-or-later
// A parsed filter against rows of the event store: raw fields first, the payment's verdict remembered, text decoded last.
#include <algorithm>

#include "events/display_text.h"
#include "events/notes.h"
#include "view/filter/filter_node.h"
#include "view/fold/view.h"

namespace indoubt::view {

using events::EventKind;

namespace {

bool title_matches(const Needle& needle, const events::Event& event) {
    const Text title = events::title(event);
    return needle.within(title.english()) || needle.within(events::display_text(title));
}

// Kinds whose words are in their payload; of all others the row knows what the line says.
bool speaks(EventKind kind) {
    switch (kind) {
        case EventKind::crash: case EventKind::restart: case EventKind::fault_on: case EventKind::fault_off: case EventKind::order: case EventKind::approval:
        case EventKind::heuristic: case EventKind::damage: case EventKind::gap: case EventKind::note: case EventKind::refuse: case EventKind::ask: case EventKind::timer:
        case EventKind::decide: case EventKind::vote: case EventKind::wait: return true;
        default: return false;
    }
}

// Events of nodes and faults that can tell who did it.
bool may_be_signed(const EventRow& row) {
    if (row.is(EventRow::is_record)) return row.what == static_cast<std::uint8_t>(events::RecordKind::order) || row.what == static_cast<std::uint8_t>(events::RecordKind::account);
    return row.kind == EventKind::order || row.kind == EventKind::fault_on || row.kind == EventKind::fault_off;
}

std::shared_ptr<const events::OperatorNote> order_of(const events::Event& event) {
    if (const auto* record = event.record()) return events::as_given(record->order);
    return event.note() ? events::as_given(event.note()->order) : nullptr;
}

// A participant's PREPARED or REFUSED record proves its vote, and stands for the vote's own event if that was not traced.
Vote untraced_vote(const EventRows& rows, const EventRow& row) {
    if (row.kind != EventKind::append || !row.is(EventRow::is_record) || row.xid == no_xid) return Vote::none;
    const auto kind = static_cast<events::RecordKind>(row.what);
    if (kind != events::RecordKind::prepared && kind != events::RecordKind::refused) return Vote::none;
    const auto is_its_vote = [&](RowId id) { return rows.row(id).kind == EventKind::vote && rows.row(id).node == row.node; };
    if (std::ranges::any_of(rows.rows_of(rows.xid(row.xid)), is_its_vote)) return Vote::none;
    return kind == events::RecordKind::prepared ? Vote::yes : Vote::no;
}

}  // namespace

EventMatcher::EventMatcher(Filter filter, const EventRows& rows, FilterContext context) : m_filter(std::move(filter)), m_rows(rows), m_context(context) {}

bool EventMatcher::matches(RowId id, const EventRow& row) {
    return m_filter.empty() || tree_holds(*m_filter.root(), [&](const FilterNode& term) { return evaluate(term, id, row); });
}

bool EventMatcher::payment_verdict(const FilterNode& node, std::uint32_t xid) {
    if (xid == no_xid) return false;
    auto found = std::find_if(m_verdicts.begin(), m_verdicts.end(), [&](const Verdicts& one) { return one.node == &node; });
    if (found == m_verdicts.end()) {
        m_verdicts.push_back({&node, std::vector<std::uint8_t>(m_rows.xid_count())});
        found = std::prev(m_verdicts.end());
    }
    if (xid >= found->by_xid.size()) found->by_xid.resize(m_rows.xid_count());
    std::uint8_t& verdict = found->by_xid[xid];
    if (verdict == 0) {
        const auto tx = m_context.view ? m_context.view->find(m_rows.xid(xid)) : nullptr;
        bool good = false;
        if (tx) {
            good = term_matches(node, *tx, m_context);
        } else if (node.field == FilterField::xid) {  // gone from the view, but its name is known
            Transaction bare;
            bare.xid = m_rows.xid(xid);
            good = term_matches(node, bare, m_context);
        }
        verdict = good ? 2 : 1;
    }
    return verdict == 2;
}

bool EventMatcher::evaluate(const FilterNode& node, RowId id, const EventRow& row) {
    switch (node.field) {
        case FilterField::node: {
            const NodeId here = m_rows.node(row);
            return std::any_of(node.values.begin(), node.values.end(), [&](const FilterValue& value) { return value.node == here; });
        }
        case FilterField::kind:
            return names_choice(node, static_cast<std::size_t>(row.kind) - 1) ||
                   (names_choice(node, static_cast<std::size_t>(EventKind::vote) - 1) && untraced_vote(m_rows, row) != Vote::none);
        case FilterField::message: return row.is(EventRow::is_message) && names_choice(node, static_cast<std::size_t>(row.what) - 1);
        case FilterField::record: return row.is(EventRow::is_record) && names_choice(node, static_cast<std::size_t>(row.what) - 1);
        case FilterField::vote: {
            const Vote vote = row.vote != 0 ? static_cast<Vote>(row.vote) : untraced_vote(m_rows, row);
            return vote != Vote::none && names_choice(node, vote);
        }
        case FilterField::at: return time_matches(node, row.at_ns, m_context) || time_matches(node, row.hlc, m_context);  // lists show either; they differ after a clock was set
        case FilterField::since: return since_matches(node, row.hlc, m_context);
        case FilterField::by: {
            if (row.xid != no_xid) return payment_verdict(node, row.xid);
            if (!may_be_signed(row)) return false;
            Transaction bare;  // an act on a node or a fault concerns no payment
            bare.order = order_of(m_rows.event(id));
            return term_matches(node, bare, m_context);
        }
        case FilterField::words: {
            if (payment_verdict(node, row.xid)) return true;
            const Needle& needle = node.values.front().needle;
            if (needle.within(events::word(row.kind))) return true;
            if (row.is(EventRow::is_message)) return needle.within(events::word(static_cast<events::MessageKind>(row.what)));
            if (row.is(EventRow::is_record)) {
                const auto kind = static_cast<events::RecordKind>(row.what);
                if (kind == events::RecordKind::order) return title_matches(needle, m_rows.event(id));
                if (kind == events::RecordKind::decision) return needle.within(events::word(static_cast<events::Outcome>(row.outcome)));
                return needle.within(events::word(kind));
            }
            return speaks(row.kind) && title_matches(needle, m_rows.event(id));
        }
        default: return payment_verdict(node, row.xid);
    }
}

std::vector<std::uint32_t> EventMatcher::find(std::size_t from, std::size_t to, std::size_t most, std::size_t* scanned) {
    std::vector<std::uint32_t> positions;
    std::size_t stopped = std::min(to, m_rows.size());
    m_rows.scan(from, stopped, [&](std::size_t position, RowId id, const EventRow& row) {
        if (positions.size() == most) {
            stopped = position;
            return false;
        }
        if (matches(id, row)) positions.push_back(static_cast<std::uint32_t>(position));
        return true;
    });
    if (scanned) *scanned = stopped;
    return positions;
}

}  // namespace indoubt::view
