// SPDX-License-Identifier: GPL-3.0-or-later
// Invitations, each of which can be exchanged once for a user's token. Both steps are logged before they take effect.
#pragma once
#include "rpcs/sharing.h"
#include "service/access/users.h"
#include "service/host/act_parts.h"

namespace indoubt::operators {

Result<rpcs::InvitationSecret> invite_user(Host& host, Users& users, const Requester& by, const std::string& name);
// Makes `token` the user's token. Repeating the call with the same token succeeds.
Result<> accept_invitation(Host& host, Users& users, const std::string& secret, const std::string& token);
base::Error unknown_invitation();

}  // namespace indoubt::operators
