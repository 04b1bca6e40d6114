// SPDX-License-Identifier: GPL-3.0-or-later
// A button for each suggested rule, above the list of rules. It opens the rule and tests it on past payments. GUI thread.
#pragma once
#include <QWidget>
#include <vector>

#include "alerts/rules/rule.h"

class QHBoxLayout;
class QPushButton;

namespace indoubt::console::watch {

class SuggestedRules : public QWidget {
    Q_OBJECT
  public:
    explicit SuggestedRules(QWidget* parent);
    void offer(const std::vector<rules::Rule>& rules);  // none: it takes no room
    void allow(const QString& whyNot);

  signals:
    void chosen(const indoubt::rules::Rule& rule);

  private:
    std::vector<rules::Rule> m_rules;
    QList<QPushButton*> m_buttons;
    QHBoxLayout* m_line;
};

}  // namespace indoubt::console::watch
