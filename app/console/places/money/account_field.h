// SPDX-License-Identifier: GPL-3.0-or-later
// Takes any account number, and offers accounts by their numbers and holders, masked as in the rest of the console. It begins with the
// account that is selected in Money.
#pragma once
#include <QHash>
#include <QLineEdit>

#include "client/books/statements.h"
#include "feed/stream/place.h"

namespace indoubt::console::money {

class AccountField : public QLineEdit {
    Q_OBJECT
  public:
    explicit AccountField(const feed::Context& context);
    books::AccountChoice choice() const { return m_offered.value(text(), {text().trimmed().toStdString(), {}}); }

  private:
    QHash<QString, books::AccountChoice> m_offered;
};

}  // namespace indoubt::console::money
