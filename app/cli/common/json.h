// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON shapes that scripts rely on. Keys are only ever added.
#pragma once
#include "base/wide_sum.h"
#include "verify/checks/check.h"
#include "cli/common/context.h"
#include "view/fold/causes/why.h"

namespace indoubt::cli {

Json to_json(const client::Coverages& coverage);
Json with_coverage(Json document, const client::Coverages& coverage);
Json to_json(const events::References& refs);
Json to_json(const events::Party& party);
// `lost`: the nodes that were not reached, for the cause.
Json to_json(const view::Transaction& transaction, std::int64_t now_hlc, const view::Broken& broken);      // a row of `tx list`
Json detail_json(const view::Transaction& transaction, std::int64_t now_hlc, const view::Broken& broken);  // and legs, branches
// Its ACK is in; under presumed commit none is sent for a commit, though the coordinator is done.
bool acknowledged(const view::Transaction& transaction, const view::Branch& branch);
Json to_json(const events::Event& event);
Json to_json(const view::HostFacts& host);
Json to_json(const client::NodeStatus& node);
Json to_json(const view::AccountRow& account);
Json to_json(const client::Fault& fault);
Json to_json(const client::ParkedPayment& scheduled);
Json to_json(const std::vector<checks::CheckResult>& invariants);
// Zero, or what is empty, is null.
Json nullable(std::int64_t value);
Json nullable(const std::string& text);
Json nullable(const base::Xid& xid);
Json nullable(events::Outcome outcome);
// A sum of money that does not fit in 64 bits is null, so that no script reads a wrong number.
Json wide_sum_json(base::WideSum sum);
Json total_json(std::int64_t total);

// What `json_of` makes of each.
template <class List, class JsonOf>
Json list_of(const List& list, const JsonOf& json_of) {
    Json all = Json::array();
    for (const auto& one : list) all.push_back(json_of(one));
    return all;
}
template <class List>
Json list_of(const List& list) {
    return list_of(list, [](const auto& one) { return to_json(one); });
}

}  // namespace indoubt::cli
