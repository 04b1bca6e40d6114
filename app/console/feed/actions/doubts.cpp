// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/doubts.h"

#include <QCoreApplication>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::feed {

QString doubtButton(base::DoubtKind kind) { return localized(base::term(base::doubt_words(kind).button)); }

void askDoubt(const Context& context, const base::Doubt& doubt, QWidget* parent, const std::function<void()>& answered) {
    auto* dialog = new widgets::DialogFrame(context.session->environment(), context.session->cluster(),
                                            QCoreApplication::translate("Doubts", "Nothing was done yet"), parent);
    dialog->setObjectName(QStringLiteral("doubt.") + qs(std::string(base::doubt_words(doubt.kind).name)));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(errorText(base::invalid_argument(doubt.evidence)));
    dialog->setActButton(doubtButton(doubt.kind), true);
    QObject::connect(dialog, &widgets::DialogFrame::acted, parent, [dialog, answered] {
        dialog->accept();
        answered();
    });
    dialog->open();
}

}  // namespace indoubt::console::feed
