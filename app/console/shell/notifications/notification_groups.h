// SPDX-License-Identifier: GPL-3.0-or-later
// Combines the payments that a colleague took over or handed over together, with one remark, into one notification that opens all of them.
// GUI thread.
#pragma once
#include <QString>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "shell/notifications/notifications.h"

namespace indoubt::console::shell {

class NotificationGroups {
  public:
    void add(const std::string& who, const QString& remark, const base::Xid& xid, const QString& reference, std::int64_t hlc);
    // `sentence`: who did it, to which payment or how many, and the remark.
    std::vector<Notifications::Line> lines(
        const std::function<QString(const QString& who, const QString& what, const QString& remark)>& sentence) const;

  private:
    struct Said {
        QString reference;             // of the first
        std::set<base::Xid> payments;  // one action may appear in several logs
        std::int64_t hlc = 0;
    };
    std::map<std::pair<QString, QString>, Said> m_said;  // by person and remark
};

}  // namespace indoubt::console::shell
