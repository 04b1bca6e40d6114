// SPDX-License-Identifier: GPL-3.0-or-later
// Adds, moves, pauses, resumes or removes a subscription, sets its webhook, or skips the event that blocks it.
#pragma once
#include "feed/actions/job_dialog.h"
#include "messaging/outbox/subscription.h"

class QCheckBox;
class QComboBox;

namespace indoubt::console::shell {

class SubscriptionDialog : public feed::JobDialog {
    Q_OBJECT
  public:
    SubscriptionDialog(const feed::Context& context, outbox::SubscriptionAction action, const outbox::Subscription& current,
                       QWidget* parent);
    static QString verb(outbox::SubscriptionAction action);

  private:
    void addStart();
    void addWebhook(const outbox::Subscription& current);
    void save();

    outbox::SubscriptionChange m_change;
    QLineEdit *m_name = nullptr, *m_types = nullptr, *m_time = nullptr, *m_reason = nullptr, *m_url = nullptr, *m_secret = nullptr;
    QLineEdit *m_application = nullptr, *m_parallel = nullptr;
    QComboBox* m_start = nullptr;
    QCheckBox *m_full = nullptr, *m_byPayment = nullptr, *m_posts = nullptr, *m_cloudEvents = nullptr;
};

}  // namespace indoubt::console::shell
