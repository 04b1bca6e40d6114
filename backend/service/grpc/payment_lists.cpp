// SPDX-License-Identifier: GPL-3.0-or-later
// ListTransactions and ExportTransactions: conversion between their messages and a PaymentList.
#include <grpcpp/server_context.h>

#include <chrono>
#include <optional>
#include <utility>

#include "base/text.h"
#include "service/convert/convert.h"
#include "service/grpc/coverage.h"
#include "service/grpc/paced_stream.h"
#include "service/grpc/queries.h"
#include "service/history/payment_list.h"
#include "service/host/page_token.h"
#include "service/host/worker.h"
#include "view/queries/payment_status.h"

namespace indoubt::operators {
namespace {

constexpr int export_part_rows = 500;

template <class Request>
Result<ListQuery> list_query_of(const Request& request) {
    const view::Scope scope = request.payments() ? view::Scope::payments : view::Scope::attempts;
    auto filter = view::Filter::parse(request.filter(), scope);
    if (!filter) return filter.error();
    const auto field = request.order_by().empty() ? view::SortField::begun : view::sort_field(request.order_by());
    if (!field) return base::invalid_argument(msg("order_by: payments cannot be sorted by \"%1\"", request.order_by()));
    ListQuery query{std::move(filter).value(), {*field, !request.ascending()}, request.actor()};
    query.scope = scope;
    for (const v1::Xid& message : request.watched()) {
        const auto xid = from_message(message);
        if (!xid) return xid.error();
        query.watched.insert(*xid);
    }
    return query;
}

Result<ListQuery> page_query_of(const v1::ListTransactionsRequest& request) {
    auto query = list_query_of(request);
    if (!query) return query;
    if (!request.page_token().empty()) {
        query->after = view::key_of_token(request.page_token());
        if (!query->after) return bad_page_token();
    }
    if (request.has_below()) {
        const auto below = from_message(request.below());
        if (!below) return below.error();
        query->below = *below;
    }
    return query;
}

// Returns the size of the row.
template <class Reply>
std::size_t add_payment_row(const view::Transaction& payment, Reply& reply) {
    v1::Transaction* row = reply.add_transactions();
    to_message(payment, *row);
    return row->ByteSizeLong();
}

using ExportStream = PacedStream<v1::ExportTransactionsReply>;

Result<> send_export(Host& host, const grpc::CallbackServerContext& context, const v1::ExportTransactionsRequest& request,
                     const ExportStream::Send& send) {
    auto query = list_query_of(request);
    if (!query) return query.error();
    host.hub().refresh();
    auto list = PaymentList::open(host, std::move(query).value(), [&context] { return context.IsCancelled(); });
    if (!list) return list.error();
    v1::ExportTransactionsReply part;
    part.set_now_hlc(list->now_hlc());
    to_message(list->complete_until(), *part.mutable_complete_until());
    cover(host, *part.mutable_coverage());
    bool sent = true;
    std::size_t bytes = 0;
    auto scanned = list->scan(request.limit() == 0 ? read_model::no_limit : request.limit(), [&](const view::TransactionPtr& payment) {
        bytes += add_payment_row(*payment, part);
        if (part.transactions_size() < export_part_rows && bytes < page_bytes_max) return true;
        bytes = 0;
        sent = send(part);
        part.clear_transactions();
        return sent;
    });
    if (!scanned) return scanned;
    if (!sent || !send(part)) return base::unavailable(msg("the export was interrupted"));
    return base::Ok{};
}

}  // namespace

grpc::Status list_transactions(Host& host, const v1::ListTransactionsRequest& request, v1::ListTransactionsReply& reply,
                               const GivenUp& given_up) {
    using Request = v1::ListTransactionsRequest;
    auto query = page_query_of(request);
    if (!query) return to_status(query.error());
    const auto deadline = host.clock().now() + std::chrono::milliseconds(request.within_ms());
    bool counting = false;
    const auto count_is_late = [&] { return counting && request.within_ms() != 0 && host.clock().now() >= deadline; };
    auto list = PaymentList::open(host, std::move(query).value(), [&] { return count_is_late() || (given_up && given_up()); });
    if (!list) return to_status(list.error());

    const view::CompleteUntil& bound = list->complete_until();
    reply.set_now_hlc(list->now_hlc());
    reply.set_payments(request.payments());
    to_message(bound, *reply.mutable_complete_until());
    reply.set_incomplete(!bound.exact());
    reply.set_indexed_hlc(bound.exact() ? 0 : bound.hlc);
    to_fields(view::cause_text(bound), reply.mutable_missing(), reply.mutable_missing_ids());

    const bool has_rows = request.wanted() != Request::WANTED_TOTAL;
    if (has_rows) {
        std::size_t bytes = 0;
        const auto next = list->page(page_rows(request.limit()), [&](const view::TransactionPtr& payment) {
            bytes += add_payment_row(*payment, reply);
            if (request.payments()) reply.add_statuses(static_cast<v1::PaymentStatus>(view::status_of(*payment, list->now_hlc())));
            return bytes < page_bytes_max;
        });
        if (!next) return to_status(next.error());
        reply.set_next_page_token(*next);
        reply.set_matched(static_cast<std::uint64_t>(reply.transactions_size()));
        if (!request.page_token().empty() || request.has_below()) return grpc::Status::OK;
        reply.set_counted(next->empty());
        if (next->empty() || request.wanted() == Request::WANTED_ROWS) return grpc::Status::OK;
    }
    counting = true;
    const auto total = list->total();
    if (!total && !count_is_late()) return to_status(total.error());
    if (total) reply.set_matched(*total);
    reply.set_counted(total.ok());
    reply.set_incomplete(!bound.exact() || !total);
    return grpc::Status::OK;
}

grpc::ServerWriteReactor<v1::ExportTransactionsReply>* make_export_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context,
                                                                          const v1::ExportTransactionsRequest& request) {
    return new ExportStream(worker, context, [&](const ExportStream::Send& send) { return send_export(host, context, request, send); });
}

}  // namespace indoubt::operators
