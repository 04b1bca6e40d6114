// SPDX-License-Identifier: GPL-3.0-or-later
// How the chosen account was changed, by whom and why, over its whole history. No event tells that to a console that began later, so the
// cluster is asked: for another account, and when this one differs from what it was. GUI thread.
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
    std::optional<events::AccountLine> m_line;  // as it was when it was asked for
    base::NodeId m_node;
    std::vector<view::GivenOrder> m_all;
};

}  // namespace indoubt::console::money
