// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/sharing.h"

#include <chrono>
#include <nlohmann/json.hpp>
#include <set>

#include "base/bounded_read.h"
#include "base/reason_code.h"
#include "base/spelling.h"
#include "client/api/call.h"
#include "client/api/order_pages.h"
#include "net/security/certificates.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/security/token.h"

namespace indoubt::client {
namespace {

constexpr int invitation_version = 1;
constexpr std::size_t invitation_bytes_max = 64 << 10;

struct InvitationFile {
    std::string address, certificate, secret;
};

Result<InvitationFile> read_invitation(const std::string& file) {
    const auto content = base::read_file(file, invitation_bytes_max);
    if (!content) return content.error();
    const base::Error damaged =
        base::invalid_argument(msg("%1 is not an invitation, or it was changed; use the file as it was written", file));
    try {
        const auto document = nlohmann::ordered_json::parse(*content);
        if (document.at(invitation_marker).get<int>() > invitation_version)
            return base::failed_precondition(msg("%1 was written by a newer version of Indoubt", file));
        const auto text = [&](const char* key) { return document.at(key).get<std::string>(); };
        if (security::parse_certificate(text("certificate")).expires_ns == 0) return damaged;
        return InvitationFile{text("address"), text("certificate"), text("secret")};
    } catch (const nlohmann::ordered_json::exception&) {
        return damaged;
    }
}

// The files are named after the secret and the certificate, so the token is never sent to a server with another certificate.
Result<Connection> store_credentials(const InvitationFile& invitation) {
    constexpr std::size_t name_digits = 32;
    const auto address = security::HostPort::parse(invitation.address, rpcs::default_shared_port);
    if (!address) return address.error();
    const std::string digest = security::hash_of_token(security::hash_of_token(invitation.secret) + invitation.certificate);
    const std::string stem = token_folder() / digest.substr(0, name_digits);
    const Connection connection{address->text(), stem + ".token", {}, stem + ".pem"};
    if (auto made = security::make_private_directory(token_folder()); !made) return made.error();
    if (auto written = security::write_private_file(connection.ca_file, invitation.certificate); !written) return written.error();
    if (std::error_code error; std::filesystem::exists(connection.token_file, error)) return connection;
    const auto token = security::make_token();
    if (!token) return token.error();
    if (auto written = security::write_token_file(connection.token_file, *token); !written) return written.error();
    return connection;
}

// A new invitation replaces the connection of the same name and address.
Result<> save_invited(const SavedContext& saved, bool named_by_user) {
    const auto contexts = read_contexts();
    if (!contexts) return contexts.error();
    const SavedContext* old = contexts->find(saved.name);
    if (!old || old->connection.ca_file.empty() || old->connection.target != saved.connection.target)
        return named_by_user ? add_context(saved) : remember_context(saved);
    if (old->connection.token_file == saved.connection.token_file) return base::Ok{};
    auto done = remove_context(saved.name);
    if (done) done = add_context(saved);
    return done && contexts->current == saved.name ? use_context(saved.name) : done;
}

}  // namespace

Result<rpcs::Sharing> get_sharing(OperatorClient& client) { return call(client, rpcs::SharingQuery{}); }

Result<rpcs::Sharing> set_sharing(OperatorClient& client, const rpcs::SharingChange& change) { return call(client, change); }

Result<std::string> invite(OperatorClient& client, const view::UserChange& change) {
    const auto sharing = get_sharing(client);
    if (!sharing) return sharing.error();
    if (!sharing->problem.empty()) return base::failed_precondition(sharing->problem);
    if (sharing->address.empty())
        return base::failed_precondition(
            msg("an invitation needs a shared cluster; its owner can run `indoubtctl cluster share HOST:PORT`"));
    const auto info = client.info();
    if (!info) return info.error();
    const auto users = client.people();
    if (!users) return users.error();
    if (!users->owner && base::spelled(users->you.name) == base::spelled(change.person.name))
        return base::failed_precondition(msg("you cannot invite yourself; ask the cluster owner or another administrator"));
    if (const auto discarded_token = client.change_users(change); !discarded_token) return discarded_token.error();
    const auto invitation = call(client, rpcs::InvitationRequest{change.person.name, change.actor, change.reason});
    if (!invitation)
        return base::Error{invitation.error().code, msg("the user was saved, but not the invitation: %1; replace their token to get one",
                                                        invitation.error().message)};
    return nlohmann::ordered_json{{invitation_marker, invitation_version},
                                  {"cluster", info->shape.name},
                                  {"user", change.person.name},
                                  {"expires", security::validity_text(invitation->expires_ns)},
                                  {"address", sharing->address},
                                  {"certificate", sharing->certificate},
                                  {"secret", invitation->secret}}
        .dump(2);
}

Result<OpenInvitations> open_invitations(OperatorClient& client) {
    constexpr std::chrono::nanoseconds lifetime = std::chrono::days(7);  // as in service/actions/invitations.cpp
    OpenInvitations open;
    std::set<std::string> seen;  // The newest action about a user's credentials counts.
    const auto visit = [&](const view::GivenOrder& order) {
        const std::string action = order.action.english();
        if (action == "accept invitation") seen.insert(order.actor);
        for (const std::string_view verb : {"invite user: ", "new token for ", "remove person "}) {
            if (!action.starts_with(verb)) continue;
            const auto [user, newest] = seen.insert(action.substr(verb.size()));
            if (newest && verb.starts_with("invite")) open[*user] = order.hlc + lifetime.count();
        }
    };
    const auto read = each_order(client, {R"("invite user" or "accept invitation" or "new token for" or "remove person")", 0}, visit);
    if (!read) return read.error();
    if (!read->complete_until.exact()) return base::unavailable(msg("the audit log is incomplete"));
    return open;
}

bool is_invitation(const std::string& file) {
    if (std::error_code error; !std::filesystem::is_regular_file(file, error)) return false;
    const auto content = base::read_file(file, invitation_bytes_max);
    return file.ends_with(".invitation") || (content && content->find(invitation_marker) != std::string::npos);
}

Result<SavedContext> accept_invitation(const std::string& file, const std::string& name, const std::string& address) {
    auto invitation = read_invitation(file);
    if (!invitation) return invitation.error();
    if (!address.empty()) invitation->address = address;
    const auto connection = store_credentials(*invitation);
    if (!connection) return connection.error();
    const auto token = security::read_token_file(connection->token_file);
    if (!token) return token.error();
    const auto client = connect({*connection});
    if (!client) return client.error();
    const auto user = call(**client, rpcs::InvitationAcceptance{invitation->secret, *token});
    if (!user) {
        const base::ErrorCode code = user.error().code;
        const bool refused = code == base::ErrorCode::unauthenticated ||
                             (code == base::ErrorCode::failed_precondition && user.error().reason != base::ReasonCode::api_level_differs);
        if (!refused) return user.error();  // The token may be valid by now.
        drop_unused_token(connection->token_file);
        return base::failed_precondition(user.error().message);
    }
    const auto info = (*client)->info();
    if (!info) return info.error();
    const SavedContext saved{name.empty() ? info->shape.name + " (" + user->name + ")" : name, *connection, {}, info->shape.environment};
    if (auto remembered = save_invited(saved, !name.empty()); !remembered) return remembered.error();
    return saved;
}

}  // namespace indoubt::client
