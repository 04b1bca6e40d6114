// SPDX-License-Identifier: GPL-3.0-or-later
// Backups, the verification of the logs, and the review of what cannot be proved after a loss, a restore or a dismissal.
#pragma once
#include "feed/actions/job_dialog.h"
#include "rpcs/recovery.h"
#include "shell/admin/admin_page.h"
#include "shell/startup/cluster_connection.h"

namespace indoubt::console::shell {

class FindingsView;

class BackupsPage : public AdminPage {
    Q_OBJECT
  public:
    BackupsPage(const feed::Context& context, const ClusterConnection& cluster, QWidget* parent);
    ~BackupsPage() override;
    void verify();  // does nothing while a verification runs

  private:
    void showEvent(QShowEvent* event) override;
    void addFindings();
    void examine();
    void addRecovery();
    void refresh() override;
    void readRecovery();
    void showItems();
    void showSelected();
    const rpcs::RecoveryItem* selected() const;

    const ClusterConnection& m_cluster;
    std::shared_ptr<feed::Job> m_verification;  // null while none runs
    QPushButton* m_verify;
    widgets::TextLabel *m_verdict, *m_lifted = nullptr, *m_examined = nullptr, *m_summary = nullptr, *m_details = nullptr;
    FindingsView* m_findings = nullptr;
    rpcs::Recovery m_recovery;
    List m_items, m_payments;
    feed::Poller m_poller{feed::Poller::pauseMostMs, [this] { readRecovery(); }};
};

}  // namespace indoubt::console::shell
