// SPDX-License-Identifier: GPL-3.0-or-later
// The alert rules that are firing, listed apart from the causes of stuck payments. Hidden while none is firing.
#pragma once
#include <QList>
#include <QStringList>
#include <QWidget>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::watch {

class FiringAlerts : public QWidget {
    Q_OBJECT
  public:
    FiringAlerts(const feed::Context& context, QWidget* parent);
    void setAlerts(const std::vector<view::Cause>& alerts);

  signals:
    void chosen(const QString& key);

  private:
    feed::Context m_context;
    widgets::PaneHead* m_head;
    QList<widgets::CountRow*> m_rows;
    QStringList m_keys;  // of the visible rows
};

}  // namespace indoubt::console::watch
