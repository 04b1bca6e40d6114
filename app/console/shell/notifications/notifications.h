// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody has to know about a payment, a few lines at the window's foot below every place, until they have read it: a colleague took
// it over, or what they waited for has ended. It takes no focus, and it is there again after a new start: each person has their own of each
// cluster, the latest thousand. What waits for their answer stands there for as long as it does so, or until they have read it. The last
// hundred that they have read are kept, too, and a list shows them. GUI thread.
#pragma once
#include <QObject>
#include <set>
#include <utility>
#include <vector>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QShortcut;

namespace indoubt::console::shell {

class Notifications : public QObject {
    Q_OBJECT
  public:
    Notifications(const feed::Context& context, QWidget* host);  // its parent
    widgets::Notice* notice() const { return m_notice; }
    // Empty, at the foot of what people work on: as high as the news while that is there, so that it covers nothing.
    void standIn(QWidget* room);

    struct Line {
        std::int64_t hlc;                 // 0: now
        std::vector<base::Xid> payments;  // one at least; several are opened together
        QString text;
        friend bool operator==(const Line&, const Line&) = default;
    };
    void tell(Line line);
    // All that waits for an answer now, in place of what did before. Nobody has to keep it: at a new start it is asked for again.
    void setAwaited(std::vector<Line> lines);
    void setRead(const base::Xid& xid, std::int64_t hlc);  // what is awaited stands before their eyes in another place, or will at once

  signals:
    void togetherRequested(const std::vector<indoubt::base::Xid>& payments);
    void anyChanged(bool any);  // whether the list has something

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void close();
    std::vector<Line> unread() const;  // the newest first
    void read(const Line& line);
    void recall(std::uint32_t cluster);
    void keep() const;
    void show();
    void open();
    void open(const Line& line);
    std::vector<Line> all() const;  // read or not, the newest first
    void list();

    feed::Context m_context;
    widgets::Notice* m_notice;
    std::vector<Line> m_lines;                                // that have happened, the newest first
    std::vector<Line> m_read;                                 // the same, once they are read
    std::vector<Line> m_awaited;                              // that wait for an answer
    std::set<std::pair<base::Xid, std::int64_t>> m_readOnce;  // of those, since the start
    std::size_t m_shown = 0;
    bool m_closed = false;  // what was not shown comes with the next news, or a new start
    QShortcut* m_escape;
    QWidget* m_room = nullptr;
    QString m_key;                // where the lines of this person on this cluster are kept; empty before the first
    std::uint32_t m_cluster = 0;  // this cluster
};

}  // namespace indoubt::console::shell
