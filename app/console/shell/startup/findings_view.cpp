// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/findings_view.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/typed_text.h"

namespace indoubt::console::shell {

FindingsView::FindingsView(QWidget* parent) : QWidget(parent) { theme::tight<QVBoxLayout>(this, 6); }

void FindingsView::setFindings(const rpcs::Findings& findings, const Text& alreadyShown) {
    qDeleteAll(findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    const auto addLine = [this](const QString& text, theme::TextRole role, widgets::Ink ink) {
        auto* label = widgets::wrappedLabel("findings.line", role, ink, this);
        label->setText(text);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        layout()->addWidget(label);
    };
    setVisible(!findings.empty());
    addLine(tr("Choose one remedy for the first problem, and replace the words in capitals."), theme::TextRole::Body, widgets::Ink::Muted);
    for (const rpcs::Finding& finding : findings) {
        const QString subject = feed::qs(finding.subject), problem = feed::localized(finding.problem);
        if (finding.problem != alreadyShown)
            addLine(problem.startsWith(subject + u' ') ? problem : subject + QStringLiteral(": ") + problem, theme::TextRole::Strong,
                    widgets::Ink::Text);
        for (const rpcs::Remedy& remedy : finding.remedies) {
            addLine(feed::localized(remedy.advice), theme::TextRole::Body, widgets::Ink::Text);
            if (!remedy.loss.empty()) addLine(feed::localized(msg("Lost: %1", remedy.loss)), theme::TextRole::Body, widgets::Ink::Text);
            if (!remedy.commands.empty()) addCommands(remedy.commands);
        }
    }
}

void FindingsView::addCommands(const std::vector<std::string>& commands) {
    QStringList lines;
    for (const std::string& command : commands) lines << feed::qs(command);
    auto* row = new QWidget(this);
    auto* text = new QPlainTextEdit(lines.join(u'\n'), row);
    text->setObjectName(QStringLiteral("findings.commands"));
    text->setAccessibleName(tr("Commands"));
    text->setReadOnly(true);
    text->setTabChangesFocus(true);
    text->setFont(theme::copyable(theme::font(theme::TextRole::Mono)));
    text->setLineWrapMode(QPlainTextEdit::NoWrap);
    text->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    constexpr int margins = 16;
    text->setFixedHeight(static_cast<int>(lines.size()) * (text->fontMetrics().lineSpacing() + 1) + margins +
                         text->horizontalScrollBar()->sizeHint().height());
    auto* parts = theme::tight<QHBoxLayout>(row, 8);
    parts->addWidget(text, 1);
    const auto copy = [text] { widgets::copyText(text->toPlainText()); };
    parts->addWidget(widgets::withAction(widgets::secondaryButton(tr("Copy"), row, true), "findings.copy", text, copy), 0, Qt::AlignTop);
    layout()->addWidget(row);
}

}  // namespace indoubt::console::shell
