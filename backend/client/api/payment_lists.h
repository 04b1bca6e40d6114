// SPDX-License-Identifier: GPL-3.0-or-later
// Lists and exports of payments: the calls to one service, and what is built from pages.
#pragma once
#include <cstddef>
#include <stop_token>
#include <string>

#include "client/api/replies.h"

namespace indoubt::client {

class Target;

Result<TransactionList> page_of_payments(Target& target, const PageRequest& request, const std::stop_token& stop);
Result<TransactionList> stream_payments(Target& target, const PageRequest& request, const TakePayments& take, const std::stop_token& stop);

// OperatorClient::list() and export_payments() by means of page(). The pages are not from one state of the history.
Result<TransactionList> list_by_pages(OperatorClient& client, const std::string& filter, std::size_t limit, const std::string& actor = {},
                                      view::Scope scope = view::Scope::attempts);
Result<TransactionList> export_by_pages(OperatorClient& client, PageRequest request, const TakePayments& take, const std::stop_token& stop);

}  // namespace indoubt::client
