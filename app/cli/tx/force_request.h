// SPDX-License-Identifier: GPL-3.0-or-later
// A forced outcome that needs a second person, at the command line.
#pragma once
#include <string>

#include "cli/common/context.h"
#include "client/api/operator_client.h"

namespace indoubt::cli {

void print_request(const view::ForceRequest& request);  // who asks, for what, on what it rests, and what became of it
// Reports that a forced outcome awaits four-eyes approval. The exit code is 1, because nothing has been forced yet. Returns false if
// `error` means something else, or if the output is for a script.
bool tell_asked(Context& context, const base::Xid& xid, const base::Error& error);
std::string how_to_approve(const base::Xid& xid);
// When the request was made that stands now, by which an answer to it names it; 0: there is none, or it cannot be read.
std::int64_t asked_at(client::OperatorClient& client, const base::Xid& xid);

}  // namespace indoubt::cli
