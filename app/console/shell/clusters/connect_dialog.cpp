// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/clusters/connect_dialog.h"

#include <QLineEdit>
#include <filesystem>

#include "base/reason_code.h"
#include "client/api/sharing.h"
#include "shell/startup/known_clusters.h"

namespace indoubt::console::shell {

namespace {

// A path or a name that ends in .json is a cluster file. Anything else is an address.
client::Connection connectionTo(const std::string& target, const std::string& tokenFile) {
    std::error_code error;
    if (std::filesystem::is_socket(target, error)) return {"unix:" + target, tokenFile};
    const bool isFile = !target.starts_with("unix:") && (target.starts_with('/') || target.ends_with(".json"));
    return isFile ? client::Connection{{}, tokenFile, target} : client::Connection{target, tokenFile};
}

base::Result<client::SavedContext> reachCluster(feed::Job& job, client::SavedContext saved, const std::string& token) {
    if (!token.empty()) {
        const auto file = client::save_token(token);
        if (!file) return file.error();
        saved.connection.token_file = *file;
    }
    const auto reach = [&]() -> base::Result<> {
        const auto info = job.withClient(saved.connection, [](client::OperatorClient& client) { return client.info(); });
        if (!info && info.error().reason == base::ReasonCode::token_unavailable && saved.connection.token_file.empty())
            return base::not_found(msg("no token is known for %1; check the address, or enter a token or its file", saved.location()));
        if (!info) return info.error();
        if (job.stop.stop_requested()) return base::unavailable(msg("the request was cancelled"));
        saved.environment = info->shape.environment;
        const bool named = !saved.name.empty();
        if (!named) {
            const auto users = job.withClient(saved.connection, [](client::OperatorClient& client) { return client.people(); });
            saved.name = info->shape.name + (users && !users->owner ? " (" + users->you.name + ")" : "");
        }
        return client::remember_context(saved, named);
    };
    if (const auto reached = reach(); !reached) {
        if (!token.empty()) client::drop_unused_token(saved.connection.token_file);
        return reached.error();
    }
    return saved;
}

}  // namespace

ConnectDialog::ConnectDialog(const feed::Context& context, const QString& target, QWidget* parent)
    : JobDialog(context, "connect", tr("Connect to a cluster"), Scope::Application, parent),
      m_target(addPath("target", tr("Cluster"), Path::File)),
      m_tokenFile(addPath("tokenFile", tr("Token file"), Path::File)),
      m_token(addLine("token", tr("Or token"), tr("it is stored in a file that only you can read"))),
      m_name(addLine("name", tr("Save as"), tr("the cluster's name"))) {
    m_target->setText(target);
    m_target->setPlaceholderText(tr("an invitation, a data directory, cluster.json or an address"));
    m_tokenFile->setPlaceholderText(tr("not needed for an invitation or your own cluster"));
    m_token->setEchoMode(QLineEdit::Password);
    setActButton(tr("Connect"), false);
    connect(this, &DialogFrame::acted, this, &ConnectDialog::tryConnection);
}

void ConnectDialog::tryConnection() {
    if (typed(m_target).empty()) return showResult(tr("Enter an invitation, or the cluster's directory, file or address."), true, m_target);
    if (!typed(m_tokenFile).empty() && !typed(m_token).empty())
        return showResult(tr("Enter either a token file or a token."), true, m_token);
    const auto work = [name = typed(m_name), target = typedPath(m_target), file = typedPath(m_tokenFile),
                       token = typed(m_token)](feed::Job& job) -> base::Result<client::SavedContext> {
        const bool hasToken = !file.empty() || !token.empty();
        if (client::is_invitation(target))
            return hasToken ? base::invalid_argument(msg("an invitation needs no token; leave those fields empty"))
                            : client::accept_invitation(target, name);
        if (std::error_code error;
            !std::filesystem::is_directory(target, error) || std::filesystem::exists(target + "/cluster.json", error))
            return reachCluster(job, {name, connectionTo(target, file)}, token);
        if (const auto found = checkHoldsCluster(QString::fromStdString(target)); !found) return found.error();
        const client::SavedContext directory{name, {}, target};
        if (!hasToken) {
            const auto named = name.empty() ? base::Ok{} : client::remember_context(directory, true);
            return named ? base::Result<client::SavedContext>(directory) : named.error();
        }
        const auto running = client::connection_of(directory);  // Starting it here would make this user its owner.
        return running ? reachCluster(job, {name, {running->target, file}}, token) : running.error();
    };
    start(tr("Connecting..."), work, [this](const client::SavedContext& saved) {
        accept();
        emit reached(saved);
    });
}

}  // namespace indoubt::console::shell
