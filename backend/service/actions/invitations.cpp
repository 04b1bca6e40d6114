// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/actions/invitations.h"

#include "net/security/certificates.h"
#include "net/security/token.h"
#include "service/actions/user_actions.h"

namespace indoubt::operators {
namespace {

constexpr std::chrono::nanoseconds invitation_lifetime = std::chrono::days(7);
constexpr std::size_t token_digits = 64;

Result<> check_acceptable(const Users::Invitation& invitation, const std::string& secret, std::int64_t now_ns) {
    if (invitation.secret_hash != security::hash_of_token(secret)) return unknown_invitation();
    if (invitation.used)
        return base::failed_precondition(
            msg("this invitation was already used; ask for a new one, which also revokes the token that it gave"));
    if (now_ns >= invitation.expires_ns)
        return base::failed_precondition(
            msg("this invitation expired on %1; ask for a new one", security::validity_text(invitation.expires_ns)));
    return base::Ok{};
}

}  // namespace

base::Error unknown_invitation() {
    return {base::ErrorCode::unauthenticated,
            msg("this invitation is not valid; its user may have been removed, or given a new token or invitation")};
}

Result<rpcs::InvitationSecret> invite_user(Host& host, Users& users, const Requester& by, const std::string& name) {
    if (auto exists = users.check({view::UserChange::Change::token, {name}, {}, {}, {}, {}}); !exists) return exists.error();
    const auto secret = security::make_token();
    if (!secret) return secret.error();
    if (auto logged = log_access_change(host, by, msg("%1: %2", msg("invite user"), name)); !logged) return logged.error();
    const std::int64_t expires_ns = host.now_ns() + invitation_lifetime.count();
    const auto saved = users.update(name, [&](Users::Known& user) -> Result<> {
        user.invitation = {security::hash_of_token(*secret), expires_ns};
        return base::Ok{};
    });
    if (!saved) return saved.error();
    return rpcs::InvitationSecret{*secret, expires_ns};
}

Result<> accept_invitation(Host& host, Users& users, const std::string& secret, const std::string& token) {
    const auto invited = users.with_invitation(secret);
    if (!invited) return unknown_invitation();
    const std::string token_hash = security::hash_of_token(token);
    if (invited->invitation.used && security::same_token(token_hash, invited->token_hash)) return base::Ok{};
    const std::int64_t now_ns = host.now_ns();
    if (auto acceptable = check_acceptable(invited->invitation, secret, now_ns); !acceptable) return acceptable;
    const bool well_formed = token.size() == token_digits && token.find_first_not_of("0123456789abcdef") == std::string::npos;
    if (!well_formed || token == secret || users.with_token(token) || users.application_with_token(token))
        return base::invalid_argument(msg("token: must be a new random number of 64 lower-case hexadecimal digits"));
    if (auto logged = log_access_change(host, {invited->person.name}, msg("accept invitation")); !logged) return logged;
    return users.update(invited->person.name, [&](Users::Known& user) -> Result<> {
        if (auto acceptable = check_acceptable(user.invitation, secret, now_ns); !acceptable) return acceptable;
        user.token_hash = token_hash;
        user.invitation.used = true;
        return base::Ok{};
    });
}

}  // namespace indoubt::operators
