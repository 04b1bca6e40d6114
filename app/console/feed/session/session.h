// SPDX-License-Identifier: GPL-3.0-or-later
// Who sits here and how they want to see things: person, role, environment, zone, masking, letter keys. Shared by all panes.
// Remembers the preferences (QSettings). GUI thread.
#pragma once
#include <QObject>
#include <QString>
#include <memory>
#include <unordered_set>
#include <utility>

#include "base/ids.h"
#include "ui/theme/tokens.h"
#include "view/fold/users.h"

namespace indoubt::console::feed {

enum class Role { Owner, Operator, Support, Trainer };
enum class Zone { Local, Utc };
using Watched = std::unordered_set<base::Xid, base::IdHash>;

std::string newKey();  // an idempotency key; any thread

class Session : public QObject {
    Q_OBJECT
  public:
    explicit Session(QObject* parent = nullptr);
    QString person() const { return m_person; }         // the user of this computer; in the sandbox somebody of its story, "Ana Ruiz"
    Role role() const { return m_role; }
    std::string actor() const { return m_person.toStdString(); }  // who an order is written under
    // In that name, and with a key of its own: to send it again repeats nothing.
    template <class Order>
    void sign(Order& order, std::string reason = {}, std::string ticket = {}) const {
        order.actor = actor();
        order.reason = std::move(reason);
        order.ticket = std::move(ticket);
        order.idempotency_key = newKey();
    }
    void setPerson(const QString& name, Role role);      // sandbox only: elsewhere nobody acts under another's name; remembered
    void setRole(Role role);
    bool personCanBeChosen() const { return m_environment == theme::Environment::Sandbox && m_users.owner; }
    // Who may do what at the cluster, and whose token this console has: with a token of one's own, one is that person.
    void setUsers(const view::Users& people);
    const view::Users& people() const { return m_users; }
    QString whyNot(bool view::Person::*right) const;     // who sits here lacks this right; empty: they have it

    theme::Environment environment() const { return m_environment; }
    QString cluster() const { return m_cluster; }        // "Local sandbox"
    // No real money moves here, so the console may propose payments and skip confirmations.
    bool isPractice() const { return m_environment == theme::Environment::Sandbox || m_environment == theme::Environment::Drill; }
    void setCluster(theme::Environment environment, const QString& name, bool faultsAllowed);
    void leaveCluster();  // forgets its users and watched payments
    bool faultsAllowed() const { return m_faultsAllowed; }  // as the service says; it refuses them by itself, too
    bool endsWithWindow() const { return m_endsWithWindow; }  // the console has started the cluster for itself
    void setEndsWithWindow(bool ends) { m_endsWithWindow = ends; }

    Zone zone() const { return m_zone; }
    void setZone(Zone zone);
    bool unmasked() const { return m_unmasked; }         // accounts and names in full
    void setUnmasked(bool unmasked);                     // the caller has it recorded first
    bool singleKeys() const { return m_singleKeys; }
    void setSingleKeys(bool on);

    // Payments whose end somebody waits to be told. A set that is handed out stays as it is: other threads may read it.
    const std::shared_ptr<const Watched>& watched() const { return m_watched; }
    bool watches(const base::Xid& xid) const { return m_watched->contains(xid); }
    void watch(const base::Xid& xid, bool on = true);

  signals:
    void personChanged();
    void clusterChanged();
    void preferencesChanged();  // zone, masking, letter keys: repaint texts
    void watchedChanged();

  private:
    QString m_person;
    QString m_cluster;
    view::Users m_users{{}, {}, {{}, true, true, true}, true, true};  // until a cluster says more
    Role m_role = Role::Owner;
    theme::Environment m_environment = theme::Environment::Sandbox;
    Zone m_zone = Zone::Local;
    std::shared_ptr<const Watched> m_watched = std::make_shared<const Watched>();
    bool m_unmasked = true, m_singleKeys = true, m_faultsAllowed = true, m_endsWithWindow = false;
};

}  // namespace indoubt::console::feed
