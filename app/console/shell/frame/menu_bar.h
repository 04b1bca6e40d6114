// SPDX-License-Identifier: GPL-3.0-or-later
// The menu bar. Its entries are commands of the registry, like those of the palette.
#pragma once
#include <QHash>
#include <QMenuBar>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

class MenuBar : public QMenuBar {
    Q_OBJECT
  public:
    MenuBar(const feed::Context& context, QWidget* parent);

  signals:
    void aboutToListClusters();

  private:
    // An entry is the id of a command, "-" for a separator, or the name of a submenu.
    void addCommandMenu(const char* name, const QString& title, const QStringList& entries);
    void fill(QMenu& menu, const QStringList& entries);
    void fillByPrefix(QMenu* menu, const QString& prefix);
    void addCommand(QMenu& menu, const feed::Command& command, const QString& hint);

    feed::Context m_context;
    QHash<QString, std::pair<QString, QStringList>> m_submenus;  // A title, and entries or one prefix of ids that ends in a dot.
};

}  // namespace indoubt::console::shell
