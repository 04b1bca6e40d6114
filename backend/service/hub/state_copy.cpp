// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/hub/state_copy.h"

#include <limits>
#include <tuple>

#include "base/account_number.h"
#include "view/fold/accounts/account_line.h"
#include "view/fold/flow_summary.h"

namespace indoubt::operators {
namespace {

constexpr std::size_t lines_per_event = 500;

using Postings = std::map<std::tuple<base::NodeId, std::string>, std::int64_t, std::less<>>;

// The changes of balances that the payments of `after` have made since `before`.
Postings postings_in(const view::View& after, const view::View& before) {
    Postings postings;
    for (std::size_t i = 0; i < after.size(); ++i) {
        if (!after.at(i).payment) continue;
        for (const events::Leg& leg : after.at(i).payment->legs)
            if (const auto earlier = before.account(leg.node, leg.name()), later = after.account(leg.node, leg.name()); earlier && later)
                postings[{leg.node, leg.name()}] = later->posted_minor - earlier->posted_minor;
    }
    return postings;
}

}  // namespace

StateCopy::StateCopy(const view::View& view, OpenEvents& open) : m_tables(view.without_payments()) {
    open.prune(view);
    m_open = open;
}

std::size_t StateCopy::bytes(const view::View& view, const OpenEvents& open) {
    return view.account_count() * sizeof(std::int64_t) + open.bytes();
}

// The tables already include the unfinished payments, and a reader will fold those again. This shows what that adds.
view::View StateCopy::refolded() const {
    view::View view = m_tables;
    view.set_retained_max(std::numeric_limits<std::size_t>::max());
    m_open.restate(m_tables, [&view](events::Event&& event) {
        if (!event.xid.empty()) view.fold(event);
    });
    return view;
}

std::vector<events::Event> StateCopy::flow(std::int64_t since, std::uint64_t begun) const {
    const view::View again = refolded();
    return view::flow_summary(m_tables, since, begun - std::min(begun, again.begun() - m_tables.begun()), &again);
}

std::vector<events::Event> StateCopy::restate() const {
    std::vector<events::Event> result;
    restate([&result](events::Event&& event) { result.push_back(std::move(event)); });
    return result;
}

// Reads directly from the table: with hundreds of thousands of accounts, copying all rows would make other threads wait for memory.
void StateCopy::restate_accounts(const TakeEvent& take) const {
    const Postings posted_again = postings_in(refolded(), m_tables);
    base::NodeId node;
    std::shared_ptr<events::Record> lines;
    std::vector<std::shared_ptr<events::Record>> banks;  // of this node, restated after its accounts
    const auto tell = [&](events::EventKind kind, std::shared_ptr<events::Record> record) {
        const view::NodeRow* known = m_tables.node(node);
        events::Event event;
        event.node = node;
        event.incarnation = known ? known->incarnation : 0;
        event.hlc = event.at_ns = known ? known->last_hlc : m_tables.last_hlc();
        event.kind = kind;
        event.payload = events::RecordPtr(std::move(record));
        take(std::move(event));
    };
    const auto tell_lines = [&] {
        if (lines) tell(events::EventKind::balance, std::exchange(lines, nullptr));
    };
    const auto tell_node = [&] {
        tell_lines();
        for (auto& record : banks) tell(events::EventKind::append, std::move(record));
        banks.clear();
    };
    m_tables.visit_accounts({}, {}, [&](const view::AccountRow& row) {
        if (row.node != node) {
            tell_node();
            node = row.node;
        }
        if (!lines) {
            lines = std::make_shared<events::Record>();
            lines->kind = events::RecordKind::account;
            lines->accounts.reserve(lines_per_event);
        }
        lines->accounts.push_back(view::line_of(row));
        if (const auto again = posted_again.find(std::tie(row.node, row.account)); again != posted_again.end())
            lines->accounts.back().posted_minor -= again->second;
        if (!row.bank.empty() && base::parts_of(row.account).bank.empty()) {  // a line with the bank would identify a different account
            auto record = std::make_shared<events::Record>();
            record->kind = events::RecordKind::account_set;
            record->text = base::verbatim(row.account);
            record->accounts = {view::line_of(row)};
            record->accounts.front().posted_minor = 0;
            record->accounts.front().bank = row.bank;
            banks.push_back(std::move(record));
        }
        if (lines->accounts.size() == lines_per_event) tell_lines();
        return true;
    });
    tell_node();
}

void StateCopy::restate(const TakeEvent& take) const {
    for (const auto& event : m_open.of_nodes()) take(events::Event(event));
    restate_accounts(take);
    for (const auto& row : m_tables.scheduled())
        for (const auto& record : {row.scheduled, row.over}) {
            if (!record) continue;
            events::Event event;
            event.node = row.node;
            event.hlc = event.at_ns = record == row.scheduled ? row.scheduled_hlc : row.over_hlc;
            event.kind = events::EventKind::append;
            event.payload = record;
            take(std::move(event));
        }
    for (const auto& row : m_tables.alerts()) {
        events::Event event;
        event.node = row.node;
        event.hlc = event.at_ns = row.hlc;
        event.kind = events::EventKind::append;
        event.payload = row.record;
        take(std::move(event));
    }
    m_open.restate(m_tables, take);
}

void StateCopy::restate(const Xids& payments, const TakeEvent& take) const {
    for (const auto& event : m_open.of_nodes()) take(events::Event(event));
    m_open.restate(m_tables, take, &payments);
}

}  // namespace indoubt::operators
