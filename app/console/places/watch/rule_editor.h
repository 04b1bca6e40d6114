// SPDX-License-Identifier: GPL-3.0-or-later
// The editor of an alert rule: its filter, threshold and notification channels. A trial on past payments is shown beside the form.
#pragma once
#include <QList>
#include <memory>

#include "client/api/rule_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;

namespace indoubt::console::watch {

class RuleTrial;

class RuleEditor : public widgets::Surface {
    Q_OBJECT
  public:
    RuleEditor(const feed::Context& context, QWidget* parent);
    ~RuleEditor() override;
    void begin(const rules::Rule& rule, bool isKept);  // a stored rule cannot be renamed
    void attempt();                                    // tests the edited rule on past payments
    void setKept(const client::RuleList& list);
    void showActions();
    void focusFilter();
    QList<QWidget*> regions() const;

  signals:
    void closed();
    void kept(const indoubt::rules::Rule& rule);

  private:
    QWidget* makeForm();
    QWidget* makeFoot();
    void suggestLimit();
    bool named() const;
    base::Result<rules::Rule> rule() const;
    base::Result<rules::Rule> ruleToTry() const;
    base::Result<rules::Rule> ruleNamed(const QString& name) const;
    void forgetTrial();
    void keep();
    feed::Context m_context;
    client::RuleList m_list;
    bool m_isKept = false, m_busy = false;
    QString m_problem;  // of the last attempt to save
    std::unique_ptr<widgets::FilterLanguage> m_language;
    widgets::PaneHead* m_head;
    QLineEdit *m_name, *m_limit;
    widgets::FilterField* m_filter;
    QComboBox *m_measure, *m_within, *m_severity;
    QList<QCheckBox*> m_channels;  // by optionalChannels
    widgets::TextLabel* m_note;
    QPushButton *m_try, *m_keep, *m_cancel;
    RuleTrial* m_trial = nullptr;
};

}  // namespace indoubt::console::watch
