// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/summary/list_assessed.h"

#include <algorithm>
#include <map>
#include <utility>

#include "view/fold/view.h"

namespace indoubt::summary {

namespace {

constexpr std::size_t assessed_listed_max = 500;

// The parts of the range in which ordinary payments are selected, newest first.
base::Result<std::vector<Span>> parts_with_selected(Source& source, Span span, const RiskSelection& selection) {
    std::vector<Span> parts;
    const auto read = source.tallies(span, [&](std::int64_t from_hlc, const Tally& tally) {
        if (!parts.empty()) parts.back().until_hlc = std::min(parts.back().until_hlc, from_hlc - 1);
        if (count_selected(tally.risk, selection) > 0) parts.push_back({from_hlc, span.until_hlc});
    });
    if (!read) return read.error();
    std::ranges::reverse(parts);
    return parts;
}

}  // namespace

// Each payment is counted as the report counts it, so that a list cannot disagree with its total.
base::Result<std::vector<AssessedPayment>> list_assessed(Source& source, Span span, const RiskSelection& selection) {
    std::multimap<std::int64_t, AssessedPayment> newest;
    const auto keep = [&](std::int64_t hlc, const base::Xid& xid, const events::Payment& payment) {
        newest.emplace(hlc, AssessedPayment{hlc, xid, events::best_reference(payment), payment.debtor, payment.creditor, payment.amount,
                                            *payment.assessment});
        if (newest.size() > assessed_listed_max) newest.erase(newest.begin());
    };
    const VisitPayment started = [&](const view::TransactionPtr& payment) {
        std::vector<RiskTotal> totals;
        add_started(totals, *payment);
        if (count_selected(totals, selection) > 0) keep(payment->begun_hlc, payment->xid, *payment->payment);
    };
    const VisitReview stopped = [&](const view::Transaction& payment, RiskResult result, std::int64_t /*waited_ns*/) {
        std::vector<RiskTotal> totals;
        add_assessed(totals, payment, result);
        if (count_selected(totals, selection) > 0) keep(payment.payment->assessment->at_ns, {}, *payment.payment);
    };
    if (auto read = source.reviews(span, stopped); !read) return read.error();
    if (auto read = source.notable(span, 0, started); !read) return read.error();
    const auto parts = parts_with_selected(source, span, selection);
    if (!parts) return parts.error();
    for (const Span& part : *parts) {
        if (newest.size() == assessed_listed_max && part.until_hlc < newest.begin()->first) break;
        if (auto read = source.ordinary(part, started); !read) return read.error();
    }
    std::vector<AssessedPayment> listed;
    listed.reserve(newest.size());
    for (auto& [hlc, payment] : newest) listed.push_back(std::move(payment));
    std::ranges::reverse(listed);
    return listed;
}

}  // namespace indoubt::summary
