// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves a full XID, a short XID or a reference to a payment.
#include <algorithm>
#include <chrono>
#include <set>

#include "base/spelling.h"
#include "base/strings.h"
#include "base/text.h"
#include "events/references.h"
#include "events/xid_reference.h"
#include "service/convert/convert.h"
#include "service/grpc/queries.h"
#include "service/history/past.h"
#include "view/filter/lookups.h"
#include "view/filter/search.h"
#include "view/fold/text_match.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr std::size_t named_most = 8, looked_at_most = 100, exact_matches_max = 1000;
constexpr auto lookup_time_max = std::chrono::seconds(3);

struct XidEnds {
    std::string head, tail;
};

GivenUp with_time_limit(Host& host, const GivenUp& given_up) {
    return
        [&host, given_up, until = host.clock().now() + lookup_time_max] { return host.clock().now() >= until || (given_up && given_up()); };
}

// Parses a prefix and a suffix, as in "7f3a..91c2". Among millions of payments, several may match both.
std::optional<XidEnds> ends_of(std::string_view text) {
    constexpr std::string_view dots = "..";
    const std::size_t at = text.find(dots);
    if (at == text.npos) return std::nullopt;
    XidEnds ends{base::lower(text.substr(0, at)), base::lower(text.substr(at + dots.size()))};
    const auto is_hex = [](const std::string& end) { return !end.empty() && end.find_first_not_of("0123456789abcdef") == end.npos; };
    if (!is_hex(ends.head) || !is_hex(ends.tail)) return std::nullopt;
    return ends;
}

Text with_beginning(Host& host, const Xid& xid) {
    const auto transaction = find_payment(host, xid).transaction;
    if (!transaction || transaction->begun_hlc == 0) return base::verbatim(xid.text());
    return msg("%1 (begun %2)", xid.text(), utc_second(transaction->begun_hlc));
}

// Short XIDs may not distinguish the matches.
Status several_fit(Host& host, const std::string& text, const std::vector<Xid>& found) {
    std::vector<Text> several;
    for (const Xid& xid : found) several.push_back(with_beginning(host, xid));
    return to_status(base::failed_precondition(
        msg("'%1' matches more than one payment: %2", text, base::join(several) + (found.size() >= named_most ? " ..." : ""))));
}

Status only_one(Host& host, const std::string& text, const std::vector<Xid>& found, v1::ResolveReferenceReply& reply) {
    if (found.empty()) return to_status(base::not_found(msg("no payment matches '%1'", text)));
    if (found.size() > 1) return several_fit(host, text, found);
    to_message(found.front(), *reply.mutable_xid());
    return Status::OK;
}

// Two matches prove that the text is ambiguous. While the history is incomplete, a single known match is accepted.
Status resolve_ends(Host& host, const std::string& text, const XidEnds& ends, v1::ResolveReferenceReply& reply, const GivenUp& given_up) {
    constexpr std::size_t enough = 2;
    auto found = host.hub().with_view([&](const view::View& view) { return view.search(text, named_most); });
    // The search also finds payments that only quote the short XID in a remark.
    std::erase_if(found, [&](const Xid& xid) { return !xid.text().starts_with(ends.head) || !xid.text().ends_with(ends.tail); });
    if (found.size() < enough) {
        const auto filter = view::Filter::parse("xid:" + ends.head + ".." + ends.tail);
        if (!filter) return to_status(filter.error());
        const auto searched = search_history(host, *filter, with_time_limit(host, given_up), [&](const view::TransactionPtr& one) {
            if (std::ranges::find(found, one->xid) == found.end()) found.push_back(one->xid);
            return found.size() < enough;
        });
        if (found.empty() && !searched) return to_status(searched.error());
    }
    return only_one(host, text, found, reply);
}

// A capture and its refunds bear the reference of the authorisation that they continue, so the reference means the authorisation.
std::vector<Xid> first_of_chains(const std::vector<view::TransactionPtr>& payments) {
    std::set<std::string_view> keys;
    for (const auto& one : payments)
        if (one->payment) keys.insert(one->payment->idempotency_key);
    std::vector<Xid> first;
    for (const auto& one : payments)
        if (first.size() < named_most && (!one->payment || one->payment->follows.empty() || !keys.contains(one->payment->follows)))
            first.push_back(one->xid);
    return first;
}

bool equal_but_for_case(std::string_view a, std::string_view b) {
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](char x, char y) { return base::spelled(x) == base::spelled(y); });
}

// A key is compared byte for byte, and a reference with `equal`.
template <class Equal>
bool has_name(const events::Payment& payment, std::string_view text, const Equal& equal) {
    return payment.idempotency_key == text ||
           std::any_of(events::reference_kinds.begin(), events::reference_kinds.end(),
                       [&](const events::ReferenceKind& kind) { return kind.of_one && equal(payment.refs.*kind.text, text); });
}

struct ExactMatches {
    std::vector<view::TransactionPtr> payments;  // newest first
    Result<> searched = base::Ok{};              // an error: matches may be missing
    bool timed_out = false;
    bool in_memory = false;  // After an error: a match is in memory, so every newer one is too
};

// The payments whose whole key or reference is `text`. The letter case of a reference counts only where it tells payments apart.
ExactMatches exact_matches(Host& host, const std::string& text, const GivenUp& given_up) {
    ExactMatches found;
    auto& payments = found.payments;
    const auto fits = [&](const view::Transaction& one) { return one.payment && has_name(*one.payment, text, equal_but_for_case); };
    const auto same_case = [&](const view::TransactionPtr& one) { return has_name(*one->payment, text, std::equal_to<>()); };
    const GivenUp late = with_time_limit(host, given_up);
    found.searched = search_history(host, view::with_reference(text), late, [&](view::TransactionPtr one) {
        if (fits(*one)) payments.push_back(std::move(one));
        return payments.size() < exact_matches_max;
    });
    found.timed_out = !found.searched && late();
    if (!found.searched || payments.size() >= exact_matches_max) {  // The view may have a match that was missed.
        std::set<Xid> known;
        for (const auto& one : payments) known.insert(one->xid);
        const view::View seen = host.hub().snapshot();
        for (std::size_t i = seen.size(); i-- > 0;) {
            const auto& one = seen.at(i);
            if (!fits(one)) continue;
            found.in_memory = true;
            if ((payments.size() < exact_matches_max || one.open() || one.forced_open()) && !known.contains(one.xid))
                payments.push_back(seen.find(one.xid));
        }
    }
    const auto keep_if_any = [&](const auto& wanted) {
        if (std::ranges::any_of(payments, wanted)) std::erase_if(payments, [&](const auto& one) { return !wanted(one); });
    };
    keep_if_any(same_case);
    keep_if_any([](const view::TransactionPtr& one) { return !one->duplicates_another(); });
    std::stable_sort(payments.begin(), payments.end(), [](const auto& a, const auto& b) { return a->begun_hlc > b->begun_hlc; });
    return found;
}

Status list_exact(Host& host, const std::string& text, v1::ResolveReferenceReply& reply, const GivenUp& given_up) {
    host.hub().refresh();
    const ExactMatches found = exact_matches(host, text, given_up);
    if (found.payments.empty() && found.searched)
        return to_status(base::not_found(msg("no payment has exactly the XID, key or reference '%1'", text)));
    // An open payment can be resolved whatever the logs hold. Otherwise a match that was missed could be the one that is meant.
    const bool has_open = std::ranges::any_of(found.payments, [](const auto& one) { return one->open() || one->forced_open(); });
    if (found.timed_out && !has_open)
        return to_status(base::unavailable(msg("the search for other payments matching '%1' timed out; try again, or use the XID", text)));
    if (!found.searched && !found.in_memory) return to_status(found.searched.error());
    const auto has_key = [&](const auto& one) { return one->payment->idempotency_key == text; };
    if (!found.searched && !has_open && std::ranges::none_of(found.payments, has_key))
        return to_status(base::unavailable(msg("the history is incomplete, so other payments may also match '%1'; use the XID", text)));
    for (const auto& one : found.payments) to_message(one->xid, *reply.add_matches());
    *reply.mutable_xid() = reply.matches(0);
    return Status::OK;
}

// The newest payments that match the text in any way. Those in memory are found even if the history cannot be searched.
Result<> add_partial_matches(Host& host, const std::string& text, const GivenUp& given_up, std::vector<view::TransactionPtr>& found) {
    const view::View seen = host.hub().snapshot();
    const std::vector<Xid> in_memory = seen.search(text, looked_at_most);
    for (const Xid& xid : in_memory) found.push_back(seen.find(xid));
    const view::SearchQuery query(text);
    const auto filter = view::Filter::parse(view::SearchQuery::as_filter(text));
    if (query.empty() || !filter || found.size() >= looked_at_most) return base::Ok{};
    return search_history(host, *filter, with_time_limit(host, given_up), [&](view::TransactionPtr one) {
        if (query.fits(*one) && std::ranges::find(in_memory, one->xid) == in_memory.end()) found.push_back(std::move(one));
        return found.size() < looked_at_most;
    });
}

// Released versions printed four digits on each side.
bool is_whole_short_xid(const XidEnds& ends) { return ends.head.size() >= 4 && ends.tail.size() >= 4; }

}  // namespace

Status resolve_reference(Host& host, const v1::ResolveReferenceRequest& request, v1::ResolveReferenceReply& reply,
                         const GivenUp& given_up) {
    const std::string& text = request.text();
    if (text.empty())
        return to_status(
            base::invalid_argument(msg("text: specify a full or short XID (7f3a..91c2), or a reference that matches one payment")));
    const auto only_match = [&](const Status& status) {
        if (status.ok() && request.exact()) *reply.add_matches() = reply.xid();
        return status;
    };
    if (const auto named = events::xid_named(text, host.facts().shape)) {
        to_message(*named, *reply.mutable_xid());
        return only_match(Status::OK);
    }
    if (const auto ends = ends_of(text); ends && (!request.exact() || is_whole_short_xid(*ends)))
        return only_match(resolve_ends(host, text, *ends, reply, given_up));
    const auto whole = Xid::parse(text);
    if (request.exact()) {
        const Status status = list_exact(host, text, reply, given_up);
        return !status.ok() && whole ? to_status(of_another_cluster(*whole, host.facts().shape)) : status;
    }
    if (const auto exact = first_of_chains(exact_matches(host, text, given_up).payments); !exact.empty())
        return only_one(host, text, exact, reply);
    std::vector<view::TransactionPtr> partial;
    const auto searched = add_partial_matches(host, text, given_up, partial);
    if (partial.empty() && !searched && !whole) return to_status(searched.error());
    const auto repeats = [](const view::TransactionPtr& one) { return one->duplicates_another(); };
    if (!std::ranges::all_of(partial, repeats)) std::erase_if(partial, repeats);
    const std::vector<Xid> found = first_of_chains(partial);
    if (found.empty() && whole) return to_status(of_another_cluster(*whole, host.facts().shape));
    return only_one(host, text, found, reply);
}

}  // namespace indoubt::operators
