// SPDX-License-Identifier: GPL-3.0-or-later
// Faults: recipes with what one will see, a rule composed by choice or by hand, and the rules that are set, with their hits.
#pragma once
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QComboBox;
class QLineEdit;
class QPushButton;

namespace indoubt::console::lab {

class FaultsPane : public widgets::Surface {
    Q_OBJECT
  public:
    FaultsPane(const feed::Context& context, QWidget* parent);
    void reload();                       // from the cluster
    void addRule(const QString& rule);
    void clearRule(quint64 id);
    widgets::DataTable* table() const { return m_table; }

  signals:
    void changed(const std::vector<indoubt::client::Fault>& faults);

  private:
    void showPossible();
    QWidget* makeRecipes();
    QWidget* makeComposer();
    void compose();
    QString whyNeverFires(const QString& rule) const;  // under the cluster's protocol; empty if it can fire
    void show(const std::vector<client::Fault>& faults);
    feed::Context m_context;
    QComboBox *m_what, *m_message, *m_from, *m_to;
    QLineEdit* m_rule;
    QPushButton *m_add, *m_clear, *m_heal, *m_pay, *m_traffic, *m_noTraffic;
    QList<QPushButton*> m_recipes;
    QList<widgets::TextLabel*> m_recipeWords;
    widgets::TextLabel *m_problem, *m_otherwise, *m_impossible;
    widgets::CellsModel* m_model;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_none;
    std::vector<client::Fault> m_faults;
};

}  // namespace indoubt::console::lab
