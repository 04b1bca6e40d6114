// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/notifications/notification_list.h"

#include <QHBoxLayout>
#include <QListWidget>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

NotificationList::NotificationList(const QStringList& lines, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("newsDialog"));
    setWindowTitle(tr("Notifications"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto* outer = theme::padded<QVBoxLayout>(this, {20, 16, 20, 16}, 12);
    outer->addWidget(new widgets::TextLabel(tr("Notifications"), theme::TextRole::Title, widgets::Ink::Text, this));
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
    outer->addWidget(list, 1);
    auto* foot = new QHBoxLayout;
    foot->addStretch();
    auto* leave = widgets::secondaryButton(tr("Close"), this);
    auto* show = widgets::primaryButton(tr("Show"), this);
    show->setDefault(true);
    foot->addWidget(leave);
    foot->addWidget(show);
    outer->addLayout(foot);
    const auto choose = [this, list] {
        if (!isVisible() || list->currentRow() < 0) return;
        accept();
        emit chosen(list->currentRow());
    };
    connect(list, &QListWidget::itemDoubleClicked, this, choose);
    connect(show, &QPushButton::clicked, this, choose);
    connect(leave, &QPushButton::clicked, this, &QDialog::reject);
    resize(std::min(680, parent->width() - 40), std::min(380, parent->height() - 40));
    list->setFocus();
}

}  // namespace indoubt::console::shell
