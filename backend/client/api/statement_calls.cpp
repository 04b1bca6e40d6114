// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/statement_calls.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "base/wide_sum.h"
#include "client/api/channel.h"
#include "payments/statements/fields.h"
#include "wire/by_fields.h"

namespace indoubt::client {
namespace {

constexpr std::chrono::seconds statement_call_timeout{60};
constexpr std::chrono::hours books_call_timeout{1};

base::Error no_statements() { return {base::ErrorCode::unimplemented, msg("statements require a connection to one running cluster")}; }

template <class Page, class Reply>
Result<Page> statement_page_from(const Result<Reply>& reply) {
    if (!reply) return reply.error();
    Page page;
    wire::Failure failure;
    if (!wire::from_generated(*reply, page, failure)) return base::data_loss(failure.path + ": " + failure.what);
    return page;
}

}  // namespace

Result<> StatementCalls::read_books(const statements::BooksQuery& query,
                                    const std::function<Result<>(const statements::BooksPart&)>& take) const {
    if (!m_target) return no_statements();
    v1::ReadBooksRequest request;
    request.set_first_day(query.first_day);
    request.set_last_day(query.last_day);
    request.set_from_hlc(query.from_hlc);
    request.set_until_hlc(query.until_hlc);
    request.set_postings(query.postings);
    return m_target->read(&Stub::ReadBooks, request, books_call_timeout, [&](const v1::ReadBooksReply& reply) -> Result<> {
        statements::BooksPart part;
        if (wire::Failure failure; !wire::from_generated(reply, part, failure)) return base::data_loss(failure.path + ": " + failure.what);
        return take(part);
    });
}

Result<statements::LedgerStatement> StatementCalls::statement(const statements::StatementQuery& query) const {
    if (!m_target) return no_statements();
    v1::GetStatementRequest request;
    request.set_account(query.account);
    request.set_node(query.node);
    request.set_first_day(query.first_day);
    request.set_last_day(query.last_day);
    std::vector<statements::Entry> entries;
    for (base::WideSum moved = 0;;) {
        auto page = statement_page_from<statements::LedgerStatement>(m_target->ask(&Stub::GetStatement, request, statement_call_timeout));
        if (!page) return page;
        for (statements::Entry& entry : std::exchange(page->entries, {})) {
            moved += entry.minor;
            entries.push_back(std::move(entry));
        }
        if (entries.size() > statements::entries_max)
            return base::failed_precondition(
                msg("the account has more than %1 postings on these days, which is the limit of a statement", statements::entries_max));
        request.set_page_token(page->next_page_token);
        if (!page->next_page_token.empty()) continue;
        page->first_day = query.first_day;
        page->last_day = query.last_day;
        page->closing_minor = static_cast<std::int64_t>(page->opening_minor + moved);
        std::ranges::reverse(entries);
        page->entries = std::move(entries);
        return page;
    }
}

Result<statements::DifferenceList> StatementCalls::differences(const statements::DifferenceQuery& query) const {
    if (!m_target) return no_statements();
    v1::ListDifferencesRequest request;
    request.set_account(query.account);
    request.set_node(query.node);
    request.set_closed(query.closed);
    for (statements::DifferenceList all;;) {
        auto page = statement_page_from<statements::DifferenceList>(m_target->ask(&Stub::ListDifferences, request, statement_call_timeout));
        if (!page) return page;
        std::ranges::move(page->rows, std::back_inserter(all.rows));
        if (!page->incomplete.empty()) all.incomplete = page->incomplete;
        if (!page->more || page->rows.empty()) return all;
        request.set_after(all.rows.back().difference.id);
    }
}

Result<statements::Recorded> StatementCalls::record(const statements::Findings& findings, const std::string& actor) const {
    if (!m_target) return no_statements();
    v1::RecordReconciliationRequest request;
    wire::to_generated(findings, request);
    request.set_actor(actor);
    const auto reply = m_target->ask(&Stub::RecordReconciliation, request, statement_call_timeout);
    if (!reply) return reply.error();
    return statements::Recorded{reply->opened(), reply->closed(), reply->gap_after()};
}

Result<> StatementCalls::resolve(const std::vector<std::string>& ids, const By& by, const std::string& ticket) const {
    if (!m_target) return no_statements();
    v1::ResolveDifferencesRequest request;
    for (const std::string& id : ids) request.add_ids(id);
    request.set_actor(by.actor);
    request.set_reason(by.reason);
    request.set_ticket(ticket);
    request.set_idempotency_key(by.idempotency_key);
    const auto reply = m_target->ask(&Stub::ResolveDifferences, request, statement_call_timeout);
    return reply ? Result<>(base::Ok{}) : reply.error();
}

StatementCalls OperatorClient::statement_calls() { return StatementCalls(nullptr); }

}  // namespace indoubt::client
