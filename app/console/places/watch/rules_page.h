// SPDX-License-Identifier: GPL-3.0-or-later
// The Rules page of Watch: the alert rules, their current values and the notification channels. While a rule is edited or tried on past
// payments, the editor replaces the list.
#pragma once
#include <QWidget>
#include <optional>

#include "client/api/rule_calls.h"
#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;
class QStackedWidget;

namespace indoubt::console::watch {

class AlertsPage;
class RuleEditor;
class SuggestedRules;
class ThresholdRow;

class RulesPage : public QWidget {
    Q_OBJECT
  public:
    RulesPage(const feed::Context& context, QWidget* parent);
    void refresh();                        // queries the cluster, unless a query is in progress
    void choose(const std::string& rule);  // by its name; also one that is not listed yet
    void write(const rules::Rule& rule, bool isKept = false);
    void writeNew();
    void showAlerts(bool shown);  // in place of the rules
    bool focusFilter();
    QList<QWidget*> regions() const;
    // The lists take the available space. Otherwise the wrapped labels would make the window request their preferred height, and scroll.
    bool hasHeightForWidth() const override { return false; }

  private:
    QWidget* makeList();
    void makeTable();
    void take(const base::Result<client::RuleList>& answer);
    void ask();
    void showList();
    void showActions();
    const client::RuleState* chosen() const;
    void edit();
    void askRemove();
    void remove(const std::string& name, const QString& reason);
    feed::Context m_context;
    std::optional<client::RuleList> m_list;  // nothing: not known yet
    QString m_problem;                       // why the list is missing or out of date
    std::string m_chosen;
    feed::Poller m_poller{100, [this] { ask(); }};
    QStackedWidget* m_stack;
    int m_beforeAlerts = 0;  // the list or the editor
    widgets::PaneHead* m_head;
    widgets::CellsModel* m_rows;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    QPushButton *m_new, *m_edit, *m_remove;
    SuggestedRules* m_suggested;
    ThresholdRow* m_threshold;
    RuleEditor* m_editor;
    AlertsPage* m_alerts;
};

}  // namespace indoubt::console::watch
