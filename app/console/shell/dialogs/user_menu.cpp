// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/user_menu.h"

#include <QActionGroup>
#include <algorithm>

#include "ui/widgets/questions.h"

namespace indoubt::console::shell {

UserMenu::UserMenu(const feed::Context& context, QWidget* window) : QMenu(window), m_context(context) {
    auto* session = context.session;
    auto* users = new QActionGroup(this);
    users->setObjectName(QStringLiteral("people"));
    const auto onlyOwner = [session] { return session->personCanBeChosen() ? QString() : tr("available only to the owner of a sandbox"); };
    const auto addCommand = [this](const QString& id, const QString& text, const QString& detail, const auto& run, const auto& whyNot) {
        m_context.commands->add(this, {id, text, detail, {}, theme::Glyph::None, run, whyNot});
    };
    const auto addUser = [&](const QString& id, const QString& name, feed::Role role) {
        const auto change = [session, name, role] { session->setPerson(name, role); };
        auto* action = users->addAction(addAction(widgets::buttonText(name), this, change));
        action->setCheckable(true);
        action->setChecked(name == session->person());
        const auto whyNot = [session, onlyOwner, name] { return session->person() == name ? tr("this is the current user") : onlyOwner(); };
        addCommand(id, tr("Switch user to %1").arg(name), tr("actions are logged under this name"), change, whyNot);
    };
    addUser(QStringLiteral("person.ana"), QStringLiteral("Ana Ruiz"), feed::Role::Owner);
    addUser(QStringLiteral("person.ben"), QStringLiteral("Ben Roth"), feed::Role::Operator);
    auto* other = users->addAction(addAction(tr("Other user..."), this, &UserMenu::askForName));
    other->setCheckable(true);
    const auto ask = [this] { askForName(); };
    addCommand(QStringLiteral("person.other"), tr("Switch to another user..."), {}, ask, onlyOwner);
    const auto showUsers = [session, users] { users->setVisible(session->personCanBeChosen()); };
    connect(session, &feed::Session::clusterChanged, users, showUsers);
    showUsers();
    addCommandEntries({"people.rights", "report.shift", "app.preferences"});
    // The check mark is set when the menu opens, because the palette may have changed the user.
    connect(this, &QMenu::aboutToShow, this, [session, users, other] {
        const auto known = users->actions();
        const auto current = std::ranges::find(known, session->person(), &QAction::text);
        (current == known.end() ? other : *current)->setChecked(true);
    });
}

void UserMenu::askForName() {
    constexpr int max_name_length = 60;
    auto* session = m_context.session;
    widgets::askText(parentWidget(), {.name = "personDialog", .title = tr("Switch user"), .action = tr("Switch user")},
                     {.label = tr("Name under which your actions in this sandbox are logged"), .text = session->person()},
                     [session](const QString& name) { session->setPerson(name.simplified().left(max_name_length), feed::Role::Owner); });
}

void UserMenu::addCommandEntries(std::initializer_list<const char*> ids) {
    addSeparator();  // hidden if nothing is above it
    for (const QString id : ids)
        if (const auto command = m_context.commands->find(id))
            addAction(widgets::buttonText(command->text), this, [this, id] { m_context.navigator->run(id); })->setData(id);
}

}  // namespace indoubt::console::shell
