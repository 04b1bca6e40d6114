// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/statement_calls.h"

#include "payments/statements/fields.h"
#include "service/accounts/books.h"
#include "service/accounts/statement_page.h"
#include "service/actions/differences.h"
#include "service/convert/convert.h"
#include "service/grpc/paced_stream.h"
#include "wire/by_fields.h"

namespace indoubt::operators {

grpc::Status get_statement(Host& host, const v1::GetStatementRequest& request, v1::GetStatementReply& reply) {
    const auto page =
        statement_page(host, {request.account(), request.node(), request.first_day(), request.last_day(), request.page_token()});
    if (!page) return to_status(page.error());
    wire::to_generated(*page, reply);
    return grpc::Status::OK;
}

grpc::ServerWriteReactor<v1::ReadBooksReply>* make_books_stream(Host& host, Worker& worker, grpc::CallbackServerContext& context,
                                                                const v1::ReadBooksRequest& request) {
    using Stream = PacedStream<v1::ReadBooksReply>;
    return new Stream(worker, context, [&](const Stream::Send& send) {
        const statements::BooksQuery query{request.first_day(), request.last_day(), request.from_hlc(), request.until_hlc(),
                                           request.postings()};
        return read_books(host, query, [&](const statements::BooksPart& part) -> Result<> {
            v1::ReadBooksReply reply;
            wire::to_generated(part, reply);
            return send(reply) ? Result<>(base::Ok{}) : base::unavailable(msg("the export was interrupted"));
        });
    });
}

grpc::Status list_differences(Host& host, const v1::ListDifferencesRequest& request, v1::ListDifferencesReply& reply) {
    const auto page = differences_page(host, {request.account(), request.node(), request.closed(), request.after()});
    if (!page) return to_status(page.error());
    wire::to_generated(*page, reply);
    return grpc::Status::OK;
}

Result<> record_reconciliation(Host& host, const v1::RecordReconciliationRequest& request, v1::RecordReconciliationReply& reply) {
    statements::Findings findings;
    if (wire::Failure failure; !wire::from_generated(request, findings, failure))
        return base::invalid_argument(failure.path + ": " + failure.what);
    const auto recorded = record_findings(host, findings, {.actor = request.actor()});
    if (!recorded) return recorded.error();
    reply.set_opened(recorded->opened);
    reply.set_closed(recorded->closed);
    reply.set_gap_after(recorded->gap_after);
    return base::Ok{};
}

Result<> close_differences(Host& host, const v1::ResolveDifferencesRequest& request, v1::ResolveDifferencesReply& /*reply*/) {
    return resolve_differences(host, {request.ids().begin(), request.ids().end()},
                               {request.actor(), unless_blank(request.reason()), request.ticket()});
}

}  // namespace indoubt::operators
