// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/may_order.h"

#include <QCoreApplication>

#include "ui/widgets/rest_focus.h"

namespace indoubt::console::feed {

namespace {

struct Orders {
    Q_DECLARE_TR_FUNCTIONS(Orders)
};

}  // namespace

QString whyNoAnswer(const Context& context) {
    if (!context.executor->hasClient()) return Orders::tr("Not connected to a cluster");
    return context.feed->outOfTouch() ? Orders::tr("The cluster is not responding") : QString();
}

QString whyNoOrder(const Context& context, Right right) {
    if (context.feed->isPast()) return Orders::tr("History is read-only");
    const QString silent = whyNoAnswer(context);
    return silent.isEmpty() ? context.session->whyNot(right) : silent;
}

QString whyNotNow(const Context& context, Right right) { return insideSentence(whyNoOrder(context, right)); }

QString insideSentence(QString reason) {
    if (!reason.isEmpty()) reason[0] = reason[0].toLower();  // none of them begins with a name
    return reason;
}

QString whyNotRun(const Context& context, const QString& command) {
    const auto found = context.commands->find(command);
    if (!found) return whyNoOrder(context);
    return found->whyNot ? found->whyNot() : QString();
}

void allow(QWidget* control, const QString& whyNot, const QString& help) {
    if (!whyNot.isEmpty()) widgets::restFocus(control);
    control->setEnabled(whyNot.isEmpty());
    control->setToolTip(whyNot.isEmpty() ? help : whyNot);
    control->setAccessibleDescription(whyNot);
}

}  // namespace indoubt::console::feed
