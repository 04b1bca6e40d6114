// SPDX-License-Identifier: GPL-3.0-or-later
// Leads from an empty cluster to its first payment. The step follows from the cluster's accounts and payments, so nothing is remembered.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QPushButton;

namespace indoubt::console::shell {

class FirstSteps : public widgets::Surface {
    Q_OBJECT
  public:
    FirstSteps(const feed::Context& context, QWidget* parent);

  signals:
    void paymentWanted(bool deposit);

  private:
    enum class Step : std::uint8_t { None, Open, Fund, Pay };
    Step currentStep() const;
    void refresh();

    feed::Context m_context;
    Step m_step = Step::None;
    widgets::TextLabel* m_words;
    QPushButton *m_next, *m_import;
};

}  // namespace indoubt::console::shell
