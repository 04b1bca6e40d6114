// SPDX-License-Identifier: GPL-3.0-or-later
// Notifications about payments, such as a take-over by a colleague or an awaited outcome. They appear at the bottom of the window, in every
// place, until they are read, and do not take the focus. The latest 1,000 are saved across restarts for each user and cluster. A request
// that awaits the user's answer is shown until it is no longer pending or has been read. The last 100 read notifications are kept too, and
// can be listed. GUI thread.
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
    // `room` is an empty widget below the work area. It takes the height of the visible notifications, so that they cover nothing.
    void standIn(QWidget* room);

    struct Line {
        std::int64_t hlc;                 // 0: now
        std::vector<base::Xid> payments;  // one at least; several are opened together
        QString text;
        friend bool operator==(const Line&, const Line&) = default;
    };
    void tell(Line line);
    // Replaces the lines that await an answer. They are not saved, because they are queried again at each start.
    void setAwaited(std::vector<Line> lines);
    void setRead(const base::Xid& xid, std::int64_t hlc);  // the awaited request is visible elsewhere, or is about to be

  signals:
    void togetherRequested(const std::vector<indoubt::base::Xid>& payments);
    void anyChanged(bool any);  // whether the list has any entries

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
    std::vector<Line> m_lines;                                // notifications of past events, newest first
    std::vector<Line> m_read;                                 // the same, once they are read
    std::vector<Line> m_awaited;                              // requests that await an answer
    std::set<std::pair<base::Xid, std::int64_t>> m_readOnce;  // those of them that were read since the start
    std::size_t m_shown = 0;
    bool m_closed = false;  // hidden lines reappear with the next notification or start
    QShortcut* m_escape;
    QWidget* m_room = nullptr;
    QString m_key;                // the settings key for this user and cluster; empty before the first line
    std::uint32_t m_cluster = 0;  // this cluster
};

}  // namespace indoubt::console::shell
