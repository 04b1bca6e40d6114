// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/notification_list.h"

#include <QListWidget>
#include <QVBoxLayout>

namespace indoubt::console::shell {

NotificationList::NotificationList(const QStringList& lines, QWidget* parent) : DialogFrame(tr("Notifications"), parent) {
    setObjectName(QStringLiteral("newsDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* list = new QListWidget(this);
    list->setObjectName(QStringLiteral("newsList"));
    list->setAccessibleName(tr("Notifications"));
    list->setWordWrap(true);
    list->setSpacing(3);
    list->setTextElideMode(Qt::ElideNone);
    list->setResizeMode(QListView::Adjust);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->addItems(lines);
    list->setCurrentRow(0);
    setMinimumWidth(680);
    list->setMinimumHeight(240);
    body()->addWidget(list);
    setFirstFocus(list);
    setSafeButton(tr("Close"));
    setActButton(tr("Show"), false);
    setEnterActs(true);
    const auto choose = [this, list] {
        if (!isVisible() || list->currentRow() < 0) return;
        accept();
        emit chosen(list->currentRow());
    };
    connect(list, &QListWidget::itemDoubleClicked, this, choose);
    connect(this, &DialogFrame::acted, this, choose);
}

}  // namespace indoubt::console::shell
