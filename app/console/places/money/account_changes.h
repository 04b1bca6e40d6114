// SPDX-License-Identifier: GPL-3.0-or-later
// The full history of changes to the selected account, with user and reason. A console that connected later has no events for them, so it
// queries the cluster when another account is selected or this one changes. GUI thread.
#pragma once
#include <QObject>

#include "feed/stream/place.h"

namespace indoubt::console::money {

class AccountChanges : public QObject {
    Q_OBJECT
  public:
    AccountChanges(const feed::Context& context, QObject* parent) : QObject(parent), m_context(context) {}
    void show(const view::AccountRow& row);
    const std::vector<view::GivenOrder>& all() const { return m_all; }  // newest first

  signals:
    void changed();

  private:
    feed::Context m_context;
    std::optional<events::AccountLine> m_line;  // as of the last query
    base::NodeId m_node;
    std::vector<view::GivenOrder> m_all;
};

}  // namespace indoubt::console::money
