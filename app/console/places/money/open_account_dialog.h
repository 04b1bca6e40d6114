// SPDX-License-Identifier: GPL-3.0-or-later
// Opens a customer account with a zero balance. Only payments can fund it.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/fwd.h"

class QComboBox;

namespace indoubt::console::money {

class OpenAccountDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    OpenAccountDialog(const feed::Context& context, QWidget* parent);

  private:
    QLineEdit* add(const QString& label, const char* name, bool required = true);
    base::Result<events::AccountLine> wanted() const;
    void review();
    void carryOut();

    feed::Context m_context;
    QComboBox* m_bank;
    widgets::SegmentedControl* m_kind;
    QLineEdit *m_number = nullptr, *m_holder = nullptr, *m_currency = nullptr, *m_credit = nullptr, *m_ceiling = nullptr,
              *m_dayLimit = nullptr;
};

}  // namespace indoubt::console::money
