// SPDX-License-Identifier: GPL-3.0-or-later
// The first and the last day of a period in the cluster's calendar.
#pragma once
#include <QWidget>

#include "client/books/period.h"

class QDateEdit;

namespace indoubt::console::money {

QDateEdit* pastDayField();  // shows today

class PeriodField : public QWidget {
    Q_OBJECT
  public:
    PeriodField();
    books::Period period() const;
    QString fileName() const;

  private:
    QDateEdit *m_first, *m_last;
};

}  // namespace indoubt::console::money
