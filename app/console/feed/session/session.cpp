// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/session/session.h"

#include <pwd.h>
#include <unistd.h>

#include <QSettings>
#include <QUuid>

namespace indoubt::console::feed {

namespace {

// As whom the command line acts, too; empty: nobody has said.
QString namedActor() { return qEnvironmentVariable("INDOUBT_ACTOR").trimmed(); }

QString sandboxPerson() {
    const QString named = namedActor();
    return !named.isEmpty() ? named : QSettings().value(QStringLiteral("person/name"), QStringLiteral("Ana Ruiz")).toString();
}

Role sandboxRole() { return QSettings().value(QStringLiteral("person/role")).toString() == QLatin1String("operator") ? Role::Operator : Role::Owner; }

// Under whose name orders are written where they are no game; as the command line does.
QString userOfThisComputer() {
    const QString named = namedActor(), user = named.isEmpty() ? qEnvironmentVariable("USER") : named;
    if (!user.isEmpty()) return user;
    const passwd* entry = ::getpwuid(::geteuid());
    return entry && entry->pw_name ? QString::fromLocal8Bit(entry->pw_name) : QStringLiteral("operator");
}

}  // namespace

std::string newKey() { return QUuid::createUuid().toString(QUuid::WithoutBraces).toStdString(); }

Session::Session(QObject* parent) : QObject(parent), m_person(sandboxPerson()), m_role(sandboxRole()) {
    const QSettings settings;
    m_zone = settings.value(QStringLiteral("view/zone")).toString() == QLatin1String("utc") ? Zone::Utc : Zone::Local;
    m_singleKeys = settings.value(QStringLiteral("view/singleKeys"), true).toBool();
}

void Session::setPerson(const QString& name, Role role) {
    if (!personCanBeChosen() || (name == m_person && role == m_role)) return;
    m_person = name;
    m_role = role;
    QSettings settings;
    settings.setValue(QStringLiteral("person/name"), name);
    settings.setValue(QStringLiteral("person/role"), role == Role::Operator ? QStringLiteral("operator") : QStringLiteral("owner"));
    emit personChanged();
}

void Session::setRole(Role role) {
    if (role == m_role) return;
    m_role = role;
    emit personChanged();
}

void Session::setCluster(theme::Environment environment, const QString& name, bool faultsAllowed) {
    if (environment == m_environment && name == m_cluster && faultsAllowed == m_faultsAllowed) return;
    const bool same = environment == m_environment;
    if (!m_users.owner) m_users = {{}, {}, {{}, true, true, true}, true, true};  // of another token
    m_environment = environment;
    m_cluster = name;
    m_faultsAllowed = faultsAllowed;
    if (!same) {
        m_person = personCanBeChosen() ? sandboxPerson() : userOfThisComputer();
        if (!personCanBeChosen() && m_role == Role::Owner) m_role = Role::Operator;  // who owns everything does so in the sandbox only
        emit personChanged();
    }
    // Outside the sandbox money is somebody's: masked until the person asks, and that is recorded.
    m_unmasked = environment == theme::Environment::Sandbox;
    emit clusterChanged();
    emit preferencesChanged();
}

void Session::leaveCluster() {
    m_users = {{}, {}, {{}, true, true, true}, true, true};
    m_environment = theme::Environment::Sandbox;
    m_cluster.clear();
    m_person = sandboxPerson();
    if (m_role == Role::Operator) m_role = sandboxRole();
    m_watched = std::make_shared<const Watched>();
    emit personChanged();
    emit clusterChanged();
    emit watchedChanged();
}

void Session::setUsers(const view::Users& people) {
    if (people == m_users) return;
    m_users = people;
    if (!people.owner) m_person = QString::fromStdString(people.you.name);
    emit personChanged();
    emit clusterChanged();  // whether somebody else can be chosen
    emit preferencesChanged();
}

QString Session::whyNot(bool view::Person::*right) const {
    if (view::allows(m_users.you, right)) return {};
    QStringList names;
    for (const view::Person& person : m_users.people)
        if (view::allows(person, right)) names << QString::fromStdString(person.name);
    const QString word = right == &view::Person::administer ? tr("administer") : right == &view::Person::approve ? tr("approve") : tr("act");
    if (view::is_part_of_act(right)) {
        const QString narrow = right == &view::Person::resolve ? tr("resolve") : right == &view::Person::submit ? tr("submit") : tr("accounts");
        return names.isEmpty() ? tr("Permission denied: the %1 or the act permission is required; the cluster owner can grant it").arg(narrow)
                               : tr("Permission denied: the %1 or the act permission is required; %2 and the cluster owner have it").arg(narrow, names.join(QStringLiteral(", ")));
    }
    return names.isEmpty() ? tr("Permission denied: the %1 permission is required; the cluster owner can grant it").arg(word)
                           : tr("Permission denied: the %1 permission is required; %2 and the cluster owner have it").arg(word, names.join(QStringLiteral(", ")));
}

void Session::setZone(Zone zone) {
    if (zone == m_zone) return;
    m_zone = zone;
    QSettings().setValue(QStringLiteral("view/zone"), zone == Zone::Utc ? QStringLiteral("utc") : QStringLiteral("local"));
    emit preferencesChanged();
}

void Session::setUnmasked(bool unmasked) {
    if (unmasked == m_unmasked) return;
    m_unmasked = unmasked;
    emit preferencesChanged();
}

void Session::setSingleKeys(bool on) {
    if (on == m_singleKeys) return;
    m_singleKeys = on;
    QSettings().setValue(QStringLiteral("view/singleKeys"), on);
    emit preferencesChanged();
}

void Session::watch(const base::Xid& xid, bool on) {
    if (watches(xid) == on) return;
    auto next = std::make_shared<Watched>(*m_watched);
    if (on) next->insert(xid);
    else next->erase(xid);
    m_watched = std::move(next);
    emit watchedChanged();
}

}  // namespace indoubt::console::feed
