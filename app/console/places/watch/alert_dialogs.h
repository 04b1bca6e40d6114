// SPDX-License-Identifier: GPL-3.0-or-later
// The dialogs that change alerts, silences and rules. Each asks for a reason, which the audit log records.
#pragma once
#include <functional>

#include "client/api/rule_calls.h"
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::watch {

class AlertDialogs : public QObject {
    Q_OBJECT
  public:
    AlertDialogs(const feed::Context& context, QWidget* page) : QObject(page), m_context(context), m_page(page) {}
    void acknowledge(const std::string& alert);
    void addSilence(const QString& proposed, const client::RuleList& list);
    void endSilence(const std::string& alert);
    void removeRule(const client::RuleState& state);
    void changeThreshold(std::uint32_t percent);

  signals:
    void changed();

  private:
    widgets::DialogFrame* make(const char* name, const QString& title, const QString& words, const QString& action);
    // Adds the reason and opens the dialog. When the user acts, `prepare` reads the fields and returns the call, which runs on a worker.
    template <typename Prepare>
    void open(widgets::DialogFrame* dialog, bool needsReason, const Prepare& prepare);

    feed::Context m_context;
    QWidget* m_page;
};

}  // namespace indoubt::console::watch
