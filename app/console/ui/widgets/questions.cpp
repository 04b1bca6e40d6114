// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/questions.h"

#include <QLineEdit>

#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

namespace {

DialogFrame* frameOf(const Question& question, QWidget* parent) {
    auto* dialog = new DialogFrame(question.environment, question.cluster, question.title, parent);
    dialog->setObjectName(QLatin1String(question.name));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (!question.words.isEmpty()) dialog->addWords(question.words)->setTextInteractionFlags(Qt::TextSelectableByMouse);
    if (question.action.isEmpty())
        dialog->setSafeButton(DialogFrame::tr("Close"));
    else
        dialog->setActButton(question.action, question.dangerous);
    return dialog;
}

}  // namespace

DialogFrame* confirm(QWidget* parent, const Question& question, std::function<void()> then) {
    auto* dialog = frameOf(question, parent);
    QObject::connect(dialog, &DialogFrame::acted, dialog, [dialog, then = std::move(then)] {
        dialog->accept();
        then();
    });
    dialog->open();
    return dialog;
}

DialogFrame* askText(QWidget* parent, const Question& question, const TextAnswer& answer, std::function<void(const QString&)> then) {
    auto* dialog = frameOf(question, parent);
    dialog->setEnterActs(true);
    QLineEdit* field = dialog->addField(answer.label, !answer.password);
    field->setObjectName(dialog->objectName() + QStringLiteral(".text"));
    if (answer.password) field->setEchoMode(QLineEdit::Password);
    field->setText(answer.text);
    field->selectAll();
    QObject::connect(dialog, &DialogFrame::acted, dialog, [dialog, field, answer, then = std::move(then)] {
        const QString text = answer.password ? field->text() : field->text().trimmed();
        if (const QString why = answer.problem ? answer.problem(text) : QString(); !why.isEmpty())
            return dialog->showResult(why, true, field);
        dialog->accept();
        then(text);
    });
    dialog->open();
    return dialog;
}

DialogFrame* inform(QWidget* parent, const char* name, const QString& title, const Markup& words) {
    return confirm(parent, {.name = name, .title = title, .words = words}, [] {});
}

}  // namespace indoubt::console::widgets
