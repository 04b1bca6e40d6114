// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/admin_place.h"

#include "shell/admin/backups_page.h"
#include "shell/admin/banks_page.h"
#include "shell/admin/integrations_page.h"
#include "shell/admin/settings_page.h"
#include "shell/admin/users_page.h"

namespace indoubt::console::shell {

AdminPlace::AdminPlace(const feed::Context& context, ClusterConnection& cluster, QWidget* parent)
    : TabbedPlace(context, QStringLiteral("admin"), tr("Admin"), parent) {
    addTab({"cluster.settings", tr("Settings"), tr("Cluster settings")}, new SettingsPage(context, cluster, this));
    addTab({"admin.banks", tr("Banks"), tr("Banks")}, [this, context, &cluster] { return new BanksPage(context, cluster, this); });
    addTab({"people.rights", tr("Users"), tr("Users and permissions")}, [this, context] { return new UsersPage(context, this); });
    addTab({"watch.subscriptions", tr("Integrations"), tr("Subscriptions and notification channels")},
           [this, context] { return new IntegrationsPage(context, this); });
    auto* backups = new BackupsPage(context, cluster, this);
    addTab({"admin.backups", tr("Backups"), tr("Backups")}, backups);
    const auto live = [&cluster] { return cluster.live() ? QString() : tr("not connected"); };
    const auto review = [this] { showPage(Backups); };
    const auto verify = [this, backups] {
        showPage(Backups);
        backups->verify();
    };
    context.commands->add(this, {QStringLiteral("log.verify"), tr("Verify the logs"), tr("Admin"), {}, {}, verify, live});
    context.commands->add(this, {QStringLiteral("recovery.review"), tr("Review the recovery"), tr("Admin"), {}, {}, review, live});
}

}  // namespace indoubt::console::shell
