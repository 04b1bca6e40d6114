// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a cluster that runs in this process, tests the connections to its external accounts, and prepares its data directory.
#pragma once
#include <vector>

#include "client/api/contexts.h"
#include "client/maintenance/new_cluster.h"
#include "feed/actions/job_dialog.h"

class QCheckBox;
class QComboBox;
class QSpinBox;

namespace indoubt::console::shell {

class NewClusterDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    NewClusterDialog(const feed::Context& context, QWidget* parent);

  signals:
    void created(const indoubt::client::SavedContext& cluster);

  private:
    struct BankRow {
        widgets::TextLabel* node;
        QLineEdit *name, *bic, *accounts, *password;
    };
    void addSettings();
    void addBanks();
    void showBanks();
    base::Result<hosts::Configuration> configuration(QWidget*& wrong) const;  // On an error, `wrong` is its field.
    maintenance::Passwords passwords() const;
    void test();
    void createCluster();

    QLineEdit *m_name = nullptr, *m_directory = nullptr;
    QComboBox *m_environment = nullptr, *m_zone = nullptr, *m_protocol = nullptr;
    QSpinBox* m_count = nullptr;
    QCheckBox* m_demo = nullptr;
    std::vector<BankRow> m_banks;
};

}  // namespace indoubt::console::shell
