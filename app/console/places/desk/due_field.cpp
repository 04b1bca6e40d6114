// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/due_field.h"

#include <QLineEdit>

#include "feed/text/wording.h"
#include "ui/widgets/labels.h"
#include "view/filter/written_due.h"

namespace indoubt::console::desk {

DueField::DueField(const feed::Context& context, widgets::DialogFrame* dialog)
    : QObject(dialog), m_context(context), m_dialog(dialog), m_field(dialog->addField(tr("Remind at"), false)) {
    m_field->setObjectName(QStringLiteral("lookAgain"));
    m_field->setPlaceholderText(tr("14:00, 10 min, tomorrow 9:00, or none"));
    m_words = dialog->addWords(widgets::Markup());
    m_words->setObjectName(QStringLiteral("lookAgainWords"));
    m_words->hide();
    connect(m_field, &QLineEdit::textChanged, this, &DueField::review);
}

std::optional<std::int64_t> DueField::read() const {
    const std::string text = m_field->text().trimmed().toStdString();
    if (text.empty()) return 0;
    const auto due = view::read_due(text, m_context.feed->nowHlc(), feed::clockOf(m_context.session->zone()));
    if (due) return *due;
    m_field->setFocus(Qt::OtherFocusReason);
    return std::nullopt;
}

QString DueField::typed() const { return m_field->text().trimmed(); }

void DueField::review() {
    const std::string text = m_field->text().trimmed().toStdString();
    const std::int64_t now = m_context.feed->nowHlc();
    const auto due = view::read_due(text, now, feed::clockOf(m_context.session->zone()));
    m_words->setVisible(!text.empty() && due);
    m_dialog->setBlockedWhy(text.empty() || due ? QString() : feed::errorText(due.error()), m_field);
    if (due)
        m_words->setText(*due < 0 ? tr("The reminder time will be cleared.")
                                  : tr("Listed under \"reminders due\" from %1 until the next note or release.")
                                        .arg(feed::momentText(*due, now, m_context.session->zone(), feed::Precision::Minutes)));
}

}  // namespace indoubt::console::desk
