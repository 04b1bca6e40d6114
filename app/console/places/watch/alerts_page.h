// SPDX-License-Identifier: GPL-3.0-or-later
// The Alerts tab of Watch: the firing alerts, the silences and the rules. While a rule is edited, the editor replaces the lists.
#pragma once
#include <optional>

#include "feed/queries/request_reader.h"
#include "places/watch/alert_dialogs.h"

class QStackedLayout;

namespace indoubt::console::watch {

class RuleEditor;
class RulesPane;
class TablePane;

class AlertsPage : public feed::Page {
    Q_OBJECT
  public:
    AlertsPage(const feed::Context& context, const feed::RequestReader& requests, QWidget* parent);
    void activate() override;
    bool focusFilter() override;
    QList<QWidget*> regions() const override;
    void focusRules();
    void writeNew();
    // The lists take the available space. Otherwise the wrapped labels would make the window request their preferred height, and scroll.
    bool hasHeightForWidth() const override { return false; }

  private:
    QWidget* makeLists(const feed::RequestReader& requests);
    void write(const rules::Rule& rule, bool isKept);
    void closeEditor();
    void ask();
    void showLists();
    void showFiring(const client::RuleList& list, bool known);
    QString moment(std::int64_t ns) const;

    feed::Context m_context;
    std::optional<client::RuleList> m_list;  // empty while it is unknown
    QString m_problem;                       // why the list is missing or out of date
    feed::Poller m_poller{100, [this] { ask(); }};
    AlertDialogs m_dialogs;
    QStackedLayout* m_stack;
    RuleEditor* m_editor;
    TablePane *m_alerts = nullptr, *m_silences = nullptr;
    RulesPane* m_rules = nullptr;
    QPushButton *m_acknowledge = nullptr, *m_silence = nullptr, *m_endSilence = nullptr;
};

}  // namespace indoubt::console::watch
