// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/notification_groups.h"

#include <QCoreApplication>
#include <algorithm>

#include "feed/text/wording.h"

namespace indoubt::console::shell {

void NotificationGroups::add(const std::string& who, const QString& remark, const base::Xid& xid, const QString& reference,
                             std::int64_t hlc) {
    Said& said = m_said[{feed::qs(who), remark}];
    if (said.payments.empty()) said.reference = reference;
    said.payments.insert(xid);
    said.hlc = std::max(said.hlc, hlc);
}

std::vector<Notifications::Line> NotificationGroups::lines(
    const std::function<QString(const QString& who, const QString& what, const QString& remark)>& sentence) const {
    std::vector<Notifications::Line> lines;
    for (const auto& [by, said] : m_said) {
        const QString what = said.payments.size() == 1
                                 ? said.reference
                                 : QCoreApplication::translate("News", "%1 payments").arg(feed::countText(said.payments.size()));
        lines.push_back({said.hlc, {said.payments.begin(), said.payments.end()}, sentence(by.first, what, by.second)});
    }
    return lines;
}

}  // namespace indoubt::console::shell
