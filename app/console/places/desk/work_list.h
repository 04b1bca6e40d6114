// SPDX-License-Identifier: GPL-3.0-or-later
// A list of work on the Desk whose items are not transactions. It has a row above the queues while it has items, and it fills the right
// side of the Desk when it is chosen. Its focus proxy should be its table.
#pragma once
#include <QWidget>
#include <utility>

#include "ui/theme/glyphs.h"

namespace indoubt::console::desk {

class WorkList : public QWidget {
    Q_OBJECT
  public:
    // The command "desk.ID" opens the list, and its row has the object name "queue.ID".
    WorkList(QString id, QString title, theme::Glyph glyph, QWidget* parent)
        : QWidget(parent), m_listId(std::move(id)), m_listTitle(std::move(title)), m_listGlyph(glyph) {}
    const QString& id() const { return m_listId; }
    const QString& title() const { return m_listTitle; }
    theme::Glyph glyph() const { return m_listGlyph; }
    qint64 count() const { return m_listCount; }

    virtual void refresh() = 0;  // Called every second while the Desk is visible, even if this list is not.

  signals:
    void countChanged();
    void searchWanted(const QString& filter);  // The Desk lists these payments instead.

  protected:
    void setCount(qint64 count) {
        if (std::exchange(m_listCount, count) != count) emit countChanged();
    }

  private:
    QString m_listId, m_listTitle;
    theme::Glyph m_listGlyph;
    qint64 m_listCount = 0;
};

}  // namespace indoubt::console::desk
