// SPDX-License-Identifier: GPL-3.0-or-later
// Command-line output for a forced outcome that needs four-eyes approval.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "client/api/replies.h"

namespace indoubt::cli {

void print_request(const view::ForceRequest& request);  // requester, outcome, evidence and status
// Reports that a forced outcome awaits four-eyes approval. The exit code is 1, because nothing has been forced yet. Returns false if
// `error` means something else, or if the output is for a script.
bool tell_asked(Context& context, const base::Xid& xid, const base::Error& error);
std::string how_to_approve(const base::Xid& xid);
// The time of the pending request, which identifies it in an answer. 0 if there is none or it cannot be read.
std::int64_t asked_at(client::OperatorClient& client, const base::Xid& xid);

}  // namespace indoubt::cli
