// SPDX-License-Identifier: GPL-3.0-or-later
// Shares a cluster over TLS, and writes and accepts invitation files. The functions block.
#pragma once
#include <map>

#include "client/api/contexts.h"
#include "rpcs/sharing.h"

namespace indoubt::client {

inline constexpr const char* invitation_marker = "indoubt_invitation";  // the first key of an invitation file

Result<rpcs::Sharing> get_sharing(OperatorClient& client);
Result<rpcs::Sharing> set_sharing(OperatorClient& client, const rpcs::SharingChange& change);

// Adds a user or revokes their token, and returns the content of an invitation file for them. Nothing is changed unless the cluster is
// shared.
Result<std::string> invite(OperatorClient& client, const view::UserChange& change);

// When each invitation that has not been accepted expires (in ns), by user. It is read from the audit log, so one that is older than the
// retained history is missing.
using OpenInvitations = std::map<std::string, std::int64_t>;
Result<OpenInvitations> open_invitations(OperatorClient& client);

bool is_invitation(const std::string& file);
// Exchanges the invitation for a token, and saves the connection. With an empty `name`, it is named after the cluster and the user.
// The token is stored before it is sent, so the call can be repeated from the same home directory. `address` replaces that in the file.
Result<SavedContext> accept_invitation(const std::string& file, const std::string& name, const std::string& address = {});

}  // namespace indoubt::client
