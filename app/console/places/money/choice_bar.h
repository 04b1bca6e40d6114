// SPDX-License-Identifier: GPL-3.0-or-later
// The possible answers about a table that was refused, as buttons or, if there are many, as a list. It is hidden while it has none.
#pragma once
#include <QWidget>
#include <functional>

#include "payments/files/table_file.h"

namespace indoubt::console::money {

class ChoiceBar : public QWidget {
  public:
    explicit ChoiceBar(QWidget* owner);  // The buttons are named after the owner, as in "margin.choice1".

    void offer(const workload::TableFile& file, const std::function<void(const workload::TableAnswers&)>& chosen);
    void clear();

  private:
    const QWidget* m_owner;
    QList<QWidget*> m_buttons;
};

}  // namespace indoubt::console::money
