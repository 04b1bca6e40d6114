// SPDX-License-Identifier: GPL-3.0-or-later
// What each database server tells of the transaction that is looked at: where it is prepared, what that costs, what it has locked, who
// waits, and the commands that settle it there, to copy. In a window for payments there is none. GUI thread.
#pragma once
#include <QTimer>
#include <QWidget>
#include <vector>

#include "feed/stream/place.h"
#include "view/advice/at_server.h"

namespace indoubt::console::widgets {
class TextLabel;
}

namespace indoubt::console::desk {

class ServersPane : public QWidget {
    Q_OBJECT
  public:
    ServersPane(const feed::Context& context, QWidget* parent);
    // `events`: all that is known of it, in their order.
    void showFor(const view::Transaction& transaction, const std::vector<events::Event>& events);

  private:
    struct Line {
        enum class Kind { Server, Words, Command } kind = Kind::Words;
        QString name, text, plate;
        bool operator==(const Line&) const = default;
    };
    QList<Line> linesOf(const view::Transaction& transaction, const std::vector<events::Event>& events) const;
    void build(const QList<Line>& lines);

    feed::Context m_context;
    QTimer m_again;    // who waits changes, and a server may have been away
    base::Xid m_held;  // prepared somewhere; empty: there is nothing to ask
    QWidget* m_page = nullptr;
    QList<Line> m_lines;
    QList<widgets::TextLabel*> m_texts;  // one for each line
};

}  // namespace indoubt::console::desk
