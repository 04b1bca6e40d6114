// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/dialog_frame.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

namespace {

// The dialog grows with it: without room for its lines those above would overlap.
void showNote(QDialog& dialog, TextLabel& label, const QString& text) {
    label.setText(text);
    label.setVisible(!text.isEmpty());
    if (!dialog.isVisible() || !dialog.layout()->hasHeightForWidth()) return;
    const int needed = dialog.layout()->totalHeightForWidth(dialog.width());
    if (needed > dialog.height()) dialog.resize(dialog.width(), needed);
}

}  // namespace

DialogFrame::DialogFrame(theme::Environment environment, const QString& cluster, const QString& title, QWidget* parent)
    : QDialog(parent),
      m_environment(environment),
      m_cluster(cluster),
      m_title(title),
      m_body(new QVBoxLayout),
      m_safe(secondaryButton(tr("Cancel"))),
      m_act(secondaryButton({})),
      m_key(new KeyHint(QStringLiteral("Ctrl Enter"))),
      m_note(new TextLabel({}, TextRole::Small, Ink::Muted)) {
    const QString whole = cluster.isEmpty() ? title : QStringLiteral("%1: %2 %3").arg(title, EnvironmentBand::environmentWord(environment), cluster);
    setWindowTitle(titleText(whole));
    setAccessibleName(whole);
    setMinimumWidth(560);
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(20, (cluster.isEmpty() ? 0 : grid::band) + 18, 20, 16);
    outer->setSpacing(12);
    auto* heading = new TextLabel(title, TextRole::Title);
    heading->setWordWrap(true);
    outer->addWidget(heading);
    m_body->setSpacing(10);
    outer->addLayout(m_body);
    outer->addStretch(1);
    m_note->setWordWrap(true);
    m_note->hide();
    outer->addWidget(m_note);
    auto* buttons = m_buttonRow = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(m_act);
    buttons->addWidget(m_key);
    buttons->addStretch(1);
    buttons->addWidget(m_safe);
    outer->addSpacing(4);
    outer->addLayout(buttons);
    m_safe->setObjectName(QStringLiteral("dialog.safe"));
    m_act->setObjectName(QStringLiteral("dialog.act"));
    m_act->hide();
    m_key->hide();
    m_act->installEventFilter(this);
    connect(m_safe, &QPushButton::clicked, this, &QDialog::reject);
    // Two keys at once, and not for as long as they are held: nobody does that by accident, and everybody can without a mouse.
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter}) {
        auto* does = new QShortcut(QKeySequence(Qt::CTRL | key), this);
        does->setAutoRepeat(false);
        connect(does, &QShortcut::activated, m_act, [this] {
            if (m_act->isVisible()) m_act->click();
        });
    }
    connect(m_act, &QPushButton::clicked, this, [this] {
        review();
        if (m_act->isEnabled()) emit acted();
    });
}

TextLabel* DialogFrame::addWords(const Markup& words) {
    auto* label = new TextLabel;
    label->setMarkup(words);
    label->setWordWrap(true);
    m_body->addWidget(label);
    return label;
}

void DialogFrame::addConsequence(theme::Glyph glyph, const QString& condition, const QString& outcome) {
    auto* row = new QHBoxLayout;
    row->setSpacing(10);
    row->addWidget(new GlyphLabel(glyph), 0, Qt::AlignTop);
    auto* words = new TextLabel;
    words->setMarkup(Markup::of(QStringLiteral("%1: <span style='font-weight:600'>%2</span>"), condition, outcome));
    words->setWordWrap(true);
    row->addWidget(words, 1);
    m_body->addLayout(row);
}

void DialogFrame::beginRow() {
    m_row = new QHBoxLayout;
    m_row->setSpacing(12);
    m_body->addLayout(m_row);
}

QLineEdit* DialogFrame::addField(const QString& label, bool required) {
    auto* name = new TextLabel(buttonText(label), TextRole::Small, Ink::Muted);
    name->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto* field = new QLineEdit;
    field->setAccessibleName(label);
    name->setBuddy(field);
    auto* column = new QVBoxLayout;
    column->setSpacing(4);
    column->addWidget(name);
    column->addWidget(field);
    if (m_row) m_row->addLayout(column);
    else m_body->addLayout(column);
    if (required) m_needs.append(Need{field, QString()});
    connect(field, &QLineEdit::textChanged, this, &DialogFrame::review);
    review();
    return field;
}

QLineEdit* DialogFrame::addTypeToContinue(const QString& label, const QString& expected, std::function<bool(const QString&)> means) {
    QLineEdit* field = addField(label, false);
    field->setPlaceholderText(expected);
    field->setMaximumWidth(220);
    m_needs.append(Need{field, expected, std::move(means)});
    review();
    return field;
}

void DialogFrame::setSafeButton(const QString& label) {
    m_safe->setText(buttonText(label));
    m_safe->setAccessibleName(label);
}

void DialogFrame::setActButton(const QString& label, bool dangerous) {
    m_act->setText(buttonText(label));
    m_act->setAccessibleName(label);
    m_dangerous = dangerous;
    // A safe act is the primary; a dangerous one never looks like the thing to press.
    theme::setButtonKind(m_act, dangerous ? theme::ButtonKind::Secondary : theme::ButtonKind::Primary);
    m_act->show();
    m_key->setVisible(dangerous);
    review();
}

void DialogFrame::addButton(QPushButton* button) { m_buttonRow->insertWidget(0, button); }

void DialogFrame::setBlockedWhy(const QString& why, QWidget* field) {
    m_why = why;
    m_wrong = why.isEmpty() ? nullptr : field;
    review();
}

void DialogFrame::setBusy(bool busy, const QString& words) {
    m_busy = busy;
    showNote(*this, *m_note, words);
    review();
}

bool DialogFrame::Need::met() const {
    const QString text = field->text().trimmed();
    return expected.isEmpty() ? !text.isEmpty() : text == expected || (means && means(text));
}

void DialogFrame::review() {
    const auto missing = std::find_if(m_needs.begin(), m_needs.end(), [](const Need& need) { return !need.met(); });
    m_act->setEnabled(!m_busy && m_why.isEmpty() && missing == m_needs.end());
    if (m_busy) return;
    QString note = m_why;
    if (note.isEmpty() && missing != m_needs.end() && m_act->isVisibleTo(this)) {
        const QString name = missing->field->accessibleName();
        note = missing->expected.isEmpty() ? tr("To continue, fill in \"%1\".").arg(name)
                                           : tr("To continue, type %1 in \"%2\".").arg(missing->expected, name);
    }
    m_note->setInk(m_wrong ? Ink::Text : Ink::Muted);  // what is wrong in a field is no aside
    showNote(*this, *m_note, note);
    m_act->setAccessibleDescription(note.isEmpty() && m_dangerous ? tr("Press Ctrl+Enter to confirm") : note);
}

void DialogFrame::showEvent(QShowEvent* event) {
    // Wrapped words know their height only for a width; without this the dialog opens with holes between them.
    if (layout()->hasHeightForWidth()) resize(width(), layout()->totalHeightForWidth(width()));
    QDialog::showEvent(event);
    // People begin to type: the space of the first word must not press Cancel. From a field no key acts, either.
    for (const Need& need : m_needs)
        if (need.field->isEnabled()) {
            need.field->setFocus(Qt::OtherFocusReason);
            return;
        }
    for (auto* field : findChildren<QLineEdit*>())  // one that may stay empty
        if (field->isEnabled() && !field->isReadOnly() && field->isVisibleTo(this)) return field->setFocus(Qt::OtherFocusReason);
    m_safe->setFocus(Qt::OtherFocusReason);
}

void DialogFrame::keyPressEvent(QKeyEvent* event) {
    // Enter in a field moves on; it never acts, and never leaves. On a button it presses it (a dangerous one never sees it). A box to tick is
    // a field: its tick may be a statement that stays on record.
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        auto* button = qobject_cast<QAbstractButton*>(focusWidget());
        if (button == m_act && m_dangerous) return;
        if (button && !button->isCheckable()) button->click();
        else moveOn();
        return;
    }
    QDialog::keyPressEvent(event);
}

// From a field that is right to the next one, or to the act. Never to the safe button: the next Enter would throw away what was typed.
void DialogFrame::moveOn() {
    QWidget* const from = focusWidget();
    const auto unmet = std::find_if(m_needs.begin(), m_needs.end(), [](const Need& need) { return !need.met(); });
    const bool stays = from && (from == m_wrong || std::any_of(unmet, m_needs.end(), [from](const Need& need) { return need.field == from && !need.met(); }));
    if (!from || stays) return;
    focusNextChild();
    if (focusWidget() != m_safe) return;
    QWidget* const wrong = m_wrong ? m_wrong.data() : unmet != m_needs.end() ? unmet->field : from;
    wrong->setFocus(Qt::OtherFocusReason);
}

bool DialogFrame::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_act && m_dangerous && (event->type() == QEvent::KeyPress || event->type() == QEvent::KeyRelease)) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Select) {
            showNote(*this, *m_note, tr("To confirm, press Ctrl+Enter or click the button. Enter and Space are disabled to prevent "
                                        "accidents."));
            return true;
        }
    }
    return QDialog::eventFilter(watched, event);
}

void DialogFrame::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const theme::Tokens& t = theme::tokensOf(this);
    p.fillRect(rect(), t.surface);
    if (m_cluster.isEmpty()) return;  // The dialog is not about an open cluster.
    const theme::BandColours band = t.band(m_environment);
    p.fillRect(QRect(0, 0, width(), grid::band), band.fill);
    p.fillRect(QRect(0, grid::band - 1, width(), 1), band.line);
    const int plate = EnvironmentBand::paintPlate(p, QRect(0, 0, width(), grid::band - 1), m_environment, t);
    p.setFont(theme::font(TextRole::Strong));
    p.setPen(band.text);
    p.drawText(QRect(plate + 12, 0, width() - plate - 24, grid::band - 1), Qt::AlignVCenter | Qt::AlignLeft, m_cluster);
}

}  // namespace indoubt::console::widgets
