// SPDX-License-Identifier: GPL-3.0-or-later
// Adds, changes or removes an application, or replaces its token.
#pragma once
#include "feed/actions/job_dialog.h"
#include "rpcs/applications.h"

class QCheckBox;
class QComboBox;

namespace indoubt::console::shell {

class ApplicationDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    using Change = rpcs::ApplicationChange::Change;
    ApplicationDialog(const feed::Context& context, Change change, rpcs::Application application, QWidget* parent);

  signals:
    void saved();  // The dialog stays open if it has a token to show.

  private:
    static QString titleOf(Change change, const rpcs::Application& application);
    void addGrant();
    bool collects() const;
    bool readGrant(rpcs::Application& application);  // False after it has shown what is wrong.
    bool readLimit(QLineEdit* field, base::Amount& limit);
    void save();
    void showToken(const std::string& token);

    const Change m_change;
    const rpcs::Application m_application;
    QLineEdit *m_name = nullptr, *m_accounts = nullptr, *m_limit = nullptr, *m_daily = nullptr, *m_currency = nullptr, *m_rate = nullptr;
    QLineEdit* m_reason = nullptr;
    QComboBox* m_role = nullptr;
    QCheckBox* m_adopt = nullptr;
};

}  // namespace indoubt::console::shell
