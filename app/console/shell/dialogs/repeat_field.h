// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a new payment a standing order: how often it repeats, and how many times.
#pragma once
#include <QWidget>
#include <memory>

#include "events/payment.h"

class QComboBox;
class QSpinBox;

namespace indoubt::console::shell {

class RepeatField : public QWidget {
    Q_OBJECT
  public:
    explicit RepeatField(QWidget* parent);
    std::shared_ptr<const events::Recurrence> series() const;  // null: the payment is made once

  signals:
    void changed();

  private:
    QComboBox* m_period;
    QSpinBox* m_count;
};

}  // namespace indoubt::console::shell
