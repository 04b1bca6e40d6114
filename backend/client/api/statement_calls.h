// SPDX-License-Identifier: GPL-3.0-or-later
// The calls for statements and differences. They block, and are thread-safe.
#pragma once
#include <functional>
#include <memory>
#include <utility>

#include "client/api/rule_calls.h"
#include "payments/statements/statement.h"

namespace indoubt::client {

class Target;

// Returned by OperatorClient::statement_calls(). Without a target, every call fails with UNIMPLEMENTED.
class StatementCalls {
  public:
    explicit StatementCalls(std::shared_ptr<Target> target) : m_target(std::move(target)) {}

    Result<> read_books(const statements::BooksQuery& query, const std::function<Result<>(const statements::BooksPart&)>& take) const;
    // These two read all pages. Entries and differences are oldest first.
    Result<statements::LedgerStatement> statement(const statements::StatementQuery& query) const;
    Result<statements::DifferenceList> differences(const statements::DifferenceQuery& query) const;

    Result<statements::Recorded> record(const statements::Findings& findings, const std::string& actor) const;
    Result<> resolve(const std::vector<std::string>& ids, const By& by, const std::string& ticket) const;

  private:
    std::shared_ptr<Target> m_target;
};

}  // namespace indoubt::client
