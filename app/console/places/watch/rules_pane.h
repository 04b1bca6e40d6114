// SPDX-License-Identifier: GPL-3.0-or-later
// The list of all alert rules: the users' own, and then the built-in ones. Buttons above it suggest further rules.
#pragma once
#include <optional>

#include "feed/queries/request_reader.h"
#include "places/watch/alert_dialogs.h"
#include "places/watch/table_pane.h"

namespace indoubt::console::watch {

class RulesPane : public TablePane {
    Q_OBJECT
  public:
    RulesPane(const feed::Context& context, const feed::RequestReader& requests, AlertDialogs& dialogs, QWidget* parent);
    void setList(const std::optional<client::RuleList>& list, const QString& problem);
    void choose(const std::string& rule) { m_wanted = rule; }  // It is selected as soon as a list has it.

  signals:
    void newWanted();
    void editWanted(const indoubt::rules::Rule& rule, bool isKept);  // A rule that is not kept is a suggestion.

  private:
    QWidget* makeSuggestions();
    widgets::CellRow rowOf(const client::RuleState& state, bool builtIn) const;
    const client::RuleState* chosen() const;  // null for a built-in rule
    void showActions();

    feed::Context m_context;
    const feed::RequestReader& m_requests;
    std::vector<client::RuleState> m_own;
    std::string m_wanted;
    QPushButton *m_threshold, *m_remove, *m_edit, *m_new;
    QList<QPushButton*> m_suggestions;  // for each of rules::suggested()
    widgets::TextLabel* m_note;
};

}  // namespace indoubt::console::watch
