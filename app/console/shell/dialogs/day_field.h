// SPDX-License-Identifier: GPL-3.0-or-later
// A day from today on, typed or chosen in a calendar that looks like the rest of the console.
#pragma once
#include <QDateEdit>

namespace indoubt::console::shell {

class DayField : public QDateEdit {
    Q_OBJECT
  public:
    explicit DayField(QWidget* parent);
    std::string later() const;  // "2027-01-03"; empty: today
};

}  // namespace indoubt::console::shell
