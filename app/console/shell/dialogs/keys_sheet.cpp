// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/keys_sheet.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QVBoxLayout>

#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

namespace {

struct KeyLine {
    QString key, does;
};

QWidget* block(const QString& title, const QList<KeyLine>& lines, QWidget* parent) {
    auto* box = new QWidget(parent);
    auto* grid = new QGridLayout(box);
    grid->setContentsMargins(0, 0, 0, 8);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(4);
    grid->addWidget(new widgets::TextLabel(title, theme::TextRole::Strong, widgets::Ink::Text, box), 0, 0, 1, 2);
    int row = 1;
    for (const auto& line : lines) {
        grid->addWidget(new widgets::KeyHint(line.key, box), row, 0, Qt::AlignLeft | Qt::AlignVCenter);
        grid->addWidget(new widgets::TextLabel(line.does, theme::TextRole::Body, widgets::Ink::Text, box), row++, 1);
    }
    grid->setColumnMinimumWidth(0, 112);
    grid->setColumnStretch(1, 1);
    return box;
}

}  // namespace

KeysSheet::KeysSheet(QWidget* parent) : DialogFrame(tr("Keyboard shortcuts"), parent) {
    setObjectName(QStringLiteral("keysSheet"));
    setSafeButton(tr("Close"));
    auto* columns = new QHBoxLayout;
    columns->setSpacing(32);
    auto* left = new QVBoxLayout;
    auto* right = new QVBoxLayout;
    QList<KeyLine> everywhere{{tr("Ctrl+K"), tr("Find a payment or run a command")}, {tr("Ctrl+1 .. 7"), tr("Watch, Desk, Timeline, Log, Money, Lab, Admin")}, {tr("Ctrl+F"), tr("Filter this view")}};
    everywhere << KeyLine{tr("Ctrl+N"), tr("New payment")} << KeyLine{tr("Ctrl+O"), tr("Open a file")};
    everywhere << QList<KeyLine>{{tr("F6"), tr("Next pane")}, {tr("Alt+Left, Right"), tr("Previous or next view and payment")}, {tr("Ctrl+C"), tr("Copy the selected rows")},
                                 {tr("Ctrl+Shift+C"), tr("Copy ticket text")}, {tr("Ctrl+Shift+N"), tr("Open the notification; Esc dismisses it")}, {tr("Ctrl++, Ctrl+-"), tr("Zoom in or out; Ctrl+0 resets")}, {tr("F11"), tr("Full screen")}, {tr("F1"), tr("Manual")}, {tr("F10"), tr("Menu bar")},
                                 {tr("Ctrl+Q"), tr("Quit")}};
    for (auto* column : {left, right}) column->setSpacing(8);
    left->addWidget(block(tr("General"), everywhere, this));
    right->addWidget(block(tr("Time"), {{tr("F8"), tr("Pause the view; the cluster keeps running")}, {tr("End"), tr("Back to live; in a list or text, go to the end")}, {tr("Ctrl+G"), tr("Go to a time")}}, this));
    right->addWidget(block(tr("Timeline and lists (when focused)"), {{tr("j k"), tr("Next or previous row")}, {tr(", ."), tr("Events")}, {tr("w s"), tr("Zoom")}, {tr("a d"), tr("Pan")}, {tr("f"), tr("Fit")},
                                                                            {tr("x"), tr("Axis: folded, order, clock")}, {tr("m"), tr("Mark")}, {tr("Enter"), tr("Open the timeline")}}, this));
    right->addWidget(block(tr("Desk"), {{tr("F6, Enter"), tr("Go from the list to the recommended action")}, {tr("Ctrl+Shift+K"), tr("Claim, release or take over the selection")}}, this));
    left->addWidget(block(tr("Faults"), {{tr("Ctrl+Shift+H"), tr("Remove all faults")}}, this));
    left->addWidget(block(tr("Dialogs"), {{tr("Ctrl+Enter"), tr("Press the highlighted button")}}, this));
    left->addStretch();
    right->addStretch();
    columns->addLayout(left);
    columns->addLayout(right);
    body()->addLayout(columns);
    setMinimumWidth(layout()->totalMinimumSize().width());
}

}  // namespace indoubt::console::shell
