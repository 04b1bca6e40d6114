// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/dialog_frame.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollArea>
#include <QShortcut>
#include <QVBoxLayout>
#include <QWindow>
#include <algorithm>

#include "ui/theme/fonts.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/theme/theme.h"
#include "ui/widgets/environment_band.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/tab_order.h"

namespace indoubt::console::widgets {

using theme::TextRole;
namespace grid = theme::grid;

namespace {

class LabelledField : public QWidget {
  public:
    LabelledField(const QString& label, QWidget* field) {
        auto* name = new TextLabel(label, TextRole::Small, Ink::Muted);
        name->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        name->setBuddy(field);
        auto* column = theme::tight<QVBoxLayout>(this, 3);
        column->addWidget(name);
        column->addWidget(field);
        field->installEventFilter(this);
    }

  protected:
    bool eventFilter(QObject* /*field*/, QEvent* event) override {
        if (event->type() == QEvent::HideToParent) hide();
        if (event->type() == QEvent::ShowToParent && isHidden() && parentWidget()) show();
        return false;
    }
};

}  // namespace

QWidget* labelled(const QString& label, QWidget* field) {
    static const QRegularExpression mnemonic(QStringLiteral(R"(\(&\w\)|&(.))"));
    if (field->accessibleName().isEmpty()) field->setAccessibleName(QString(label).replace(mnemonic, QStringLiteral("\\1")));
    return new LabelledField(label, field);
}

DialogFrame::DialogFrame(const QString& title, QWidget* parent) : DialogFrame({}, {}, title, parent) {}

DialogFrame::DialogFrame(theme::Environment environment, const QString& cluster, const QString& title, QWidget* parent)
    : QDialog(parent),
      m_environment(environment),
      m_cluster(cluster),
      m_body(theme::tight<QVBoxLayout>(nullptr, 10)),
      m_buttonRow(new QHBoxLayout),
      m_safe(secondaryButton(tr("Cancel"))),
      m_act(primaryButton({})),
      m_key(new KeyHint(QStringLiteral("Ctrl Enter"))),
      m_heading(wrappedLabel("dialog.heading", TextRole::Title, Ink::Text, this)),
      m_note(wrappedLabel("dialog.note", TextRole::Small, Ink::Muted, this)),
      m_result(wrappedLabel("dialog.result", TextRole::Body, Ink::Text, this)),
      m_success(new GlyphLabel(theme::Glyph::Check)) {
    setHeading(title);
    setMinimumWidth(560);
    auto* outer = theme::padded<QVBoxLayout>(this, {20, (cluster.isEmpty() ? 0 : grid::band) + 16, 20, 16}, 10);
    outer->addWidget(m_heading);
    outer->addLayout(m_body);
    outer->addStretch(1);
    // The last item stays in view when the rest scrolls (ui/theme/dialog_fit.h).
    auto* foot = theme::tight<QVBoxLayout>(nullptr, 8);
    outer->addLayout(foot);
    auto* line = new QWidget;
    line->setMinimumHeight(36);  // A message of two lines does not move the buttons.
    foot->addWidget(line);
    auto* parts = theme::tight<QHBoxLayout>(line, 8);
    parts->addWidget(m_success, 0, Qt::AlignVCenter);
    parts->addLayout(m_messages = theme::tight<QVBoxLayout>(nullptr, 2), 1);
    m_messages->addWidget(m_result);
    m_messages->addWidget(m_note);
    m_result->setTextInteractionFlags(Qt::TextSelectableByMouse);
    foot->addLayout(m_buttonRow);
    m_buttonRow->addWidget(m_act);
    m_buttonRow->addSpacing(0);
    m_buttonRow->addStretch(1);
    m_buttonRow->addWidget(m_safe);
    m_safe->setObjectName(QStringLiteral("dialog.safe"));
    m_act->setObjectName(QStringLiteral("dialog.act"));
    for (QWidget* later : std::initializer_list<QWidget*>{m_act, m_success, m_result}) later->hide();
    m_act->installEventFilter(this);
    highlight();
    connect(m_safe, &QPushButton::clicked, this, &QDialog::reject);
    // Two keys at once, and not for as long as they are held: nobody does that by accident, and everybody can without a mouse.
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter}) {
        auto* does = new QShortcut(QKeySequence(Qt::CTRL | key), this);
        does->setAutoRepeat(false);
        connect(does, &QShortcut::activated, this, [this] { highlightedButton()->click(); });
    }
    connect(m_act, &QPushButton::clicked, this, [this] {
        review();
        if (m_act->isEnabled()) emit acted();
    });
}

void DialogFrame::setHeading(const QString& title) {
    static const QRegularExpression question(QStringLiteral("[?\uff1f]$"));
    const QString form = title.contains(question) ? QStringLiteral("%1 (%2 %3)") : QStringLiteral("%1: %2 %3");
    const QString whole = m_cluster.isEmpty() ? title : form.arg(title, EnvironmentBand::environmentWord(m_environment), m_cluster);
    setWindowTitle(titleText(whole));
    setAccessibleName(whole);
    m_heading->setText(title);
}

QPushButton* DialogFrame::highlightedButton() const { return m_act->isHidden() ? m_safe : m_act; }

void DialogFrame::highlight() {
    const bool informs = m_act->isHidden();
    theme::setButtonKind(m_safe, informs ? theme::ButtonKind::Primary : theme::ButtonKind::Secondary);
    m_buttonRow->removeWidget(m_key);
    m_buttonRow->itemAt(1)->spacerItem()->changeSize(informs ? 0 : 24, 0, QSizePolicy::Fixed);  // The hint is not about the next button.
    m_buttonRow->insertWidget(informs ? m_buttonRow->indexOf(m_safe) : 1, m_key);
}

TextLabel* DialogFrame::addWords(const Markup& words) {
    auto* label = new TextLabel;
    label->setMarkup(words);
    label->setWordWrap(true);
    m_body->addWidget(label);
    return label;
}

void DialogFrame::addConsequence(theme::Glyph glyph, const QString& condition, const QString& outcome) {
    auto* row = theme::tight<QHBoxLayout>(nullptr, 10);
    row->addWidget(new GlyphLabel(glyph), 0, Qt::AlignTop);
    auto* words = new TextLabel;
    words->setMarkup(Markup::of(QStringLiteral("%1: <span style='font-weight:600'>%2</span>"), condition, outcome));
    words->setWordWrap(true);
    row->addWidget(words, 1);
    m_body->addLayout(row);
}

void DialogFrame::beginRow() {
    m_row = theme::tight<QHBoxLayout>(nullptr, 12);
    m_body->addLayout(m_row);
}

void DialogFrame::addLabelled(QWidget* field) {
    if (m_row) m_row->addWidget(field, 1, Qt::AlignTop);
    else m_body->addWidget(field);
}

QLineEdit* DialogFrame::addField(const QString& label, bool required) {
    auto* field = new QLineEdit;
    field->setAccessibleName(label);
    addControl(buttonText(label), field);
    if (required) m_needs.append(Need{field, QString()});
    connect(field, &QLineEdit::textChanged, this, &DialogFrame::review);
    review();
    return field;
}

QComboBox* DialogFrame::addChoice(const QString& label, const QStringList& items, const QString& about) {
    if (!about.isEmpty()) addWords(about);
    QComboBox* choice = addControl(buttonText(label), comboBox("dialog.choice", label, this));
    choice->setPlaceholderText(tr("Choose"));
    choice->addItems(items);
    choice->setCurrentIndex(-1);
    m_needs.append(Need{choice, QString()});
    connect(choice, &QComboBox::currentIndexChanged, this, &DialogFrame::review);
    review();
    return choice;
}

QLineEdit* DialogFrame::addTypeToContinue(const QString& label, const QString& expected, std::function<bool(const QString&)> means) {
    QLineEdit* field = addField(label, false);
    field->setPlaceholderText(tr("type %1").arg(expected));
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
    m_act->show();
    review();
}

void DialogFrame::addButton(QPushButton* button) {
    theme::setButtonKind(button, theme::ButtonKind::Secondary);
    int stretch = 0;
    while (m_buttonRow->stretch(stretch) == 0) ++stretch;
    m_buttonRow->insertWidget(stretch, button);
}

void DialogFrame::setHint(const QString& hint) {
    m_hint = hint;
    review();
}

void DialogFrame::showResult(const QString& text, bool problem, QWidget* field) {
    m_result->setRole(problem ? TextRole::Strong : TextRole::Body);
    m_result->setText(text);
    m_result->setVisible(!text.isEmpty());
    m_success->setVisible(!text.isEmpty() && !problem);
    if (field) field->setFocus(Qt::TabFocusReason);
    for (QWidget* around = field; around && around != this; around = around->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(around)) area->ensureWidgetVisible(field);
    for (const QLineEdit* input : findChildren<QLineEdit*>()) {  // A result is about the input that it was given.
        disconnect(input, nullptr, m_result, nullptr);
        if (!text.isEmpty()) connect(input, &QLineEdit::textEdited, m_result, [this] { showResult({}); });
    }
    review();
}

// The dialog grows for a message that is too long for the line, which would otherwise overlap the fields.
void DialogFrame::showNote(const QString& text) {
    m_note->setText(text);
    m_note->setVisible(!text.isEmpty() || m_result->isHidden());
    if (isVisible() && layout()->totalHeightForWidth(width()) > height()) fitHeight();
}

void DialogFrame::fitHeight() {
    if (!isVisible() || m_heading->parentWidget() != this) return;  // A dialog that scrolls keeps the height of the screen.
    for (QLayout* inner : findChildren<QLayout*>()) inner->invalidate();
    layout()->activate();
    resize(width(), layout()->totalHeightForWidth(width()));
    if (!windowHandle()->isExposed()) return;  // The window manager has not placed it yet.
    if (const int below = frameGeometry().bottom() - screen()->availableGeometry().bottom(); below > 0)
        move(x(), std::max(screen()->availableGeometry().top(), y() - below));
}

void DialogFrame::setBlockedWhy(const QString& why, QWidget* field) {
    m_why = why;
    m_wrong = why.isEmpty() ? nullptr : field;
    review();
}

void DialogFrame::setBusy(bool busy, const QString& words) {
    m_busy = busy;
    showNote(words);
    review();
}

bool DialogFrame::Need::met() const {
    if (const auto* choice = qobject_cast<const QComboBox*>(field)) return choice->currentIndex() >= 0;
    const QString text = static_cast<const QLineEdit*>(field)->text().trimmed();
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
    if (note.isEmpty() && m_result->isHidden()) note = m_hint;
    m_note->setInk(m_wrong ? Ink::Text : Ink::Muted);  // what is wrong in a field is no aside
    showNote(note);
    m_act->setAccessibleDescription(note.isEmpty() && m_dangerous ? tr("Press Ctrl+Enter to confirm") : note);
}

void DialogFrame::showEvent(QShowEvent* event) {
    setMinimumWidth(std::max(minimumWidth(), m_buttonRow->minimumSize().width() + 40));
    // Wrapped words know their height only for a width; without this the dialog opens with holes between them.
    if (m_heading->parentWidget() == this) resize(width(), layout()->totalHeightForWidth(width()));
    QDialog::showEvent(event);
    if (event->spontaneous()) return;
    // A list or a table takes the room of an enlarged dialog.
    if (m_body->expandingDirections() & Qt::Vertical) static_cast<QVBoxLayout*>(layout())->setStretchFactor(m_body, 1000);
    tabAsRead(this);
    if (m_first) return m_first->setFocus(Qt::OtherFocusReason);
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
    // Enter in a field moves on, unless setEnterActs() lets it act; it never leaves. On a button it presses it (a dangerous one never sees it). A box to tick is
    // a field: its tick may be a statement that stays on record.
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        auto* button = qobject_cast<QAbstractButton*>(focusWidget());
        if (button == m_act && m_dangerous) return;
        if (button && !button->isCheckable()) button->click();
        else if (m_enterActs && !m_dangerous && !button && m_act->isEnabled()) m_act->click();
        else moveOn();
        return;
    }
    QDialog::keyPressEvent(event);
}

// From a field that is right to the next one, or to the act. Never to another button: the next Enter could throw away what was typed.
void DialogFrame::moveOn() {
    QWidget* const from = focusWidget();
    const auto unmet = std::find_if(m_needs.begin(), m_needs.end(), [](const Need& need) { return !need.met(); });
    const bool stays = from && (from == m_wrong || std::any_of(unmet, m_needs.end(), [from](const Need& need) { return need.field == from && !need.met(); }));
    if (!from || stays) return;
    focusNextChild();
    if (focusWidget() == m_act || m_buttonRow->indexOf(focusWidget()) < 0) return;
    QWidget* const wrong = m_wrong ? m_wrong.data() : unmet != m_needs.end() ? unmet->field : from;
    wrong->setFocus(Qt::OtherFocusReason);
}

bool DialogFrame::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_act && (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent)) highlight();
    // The first click may have turned "Preview" into the action itself.
    if (watched == m_act && event->type() == QEvent::MouseButtonDblClick) return true;
    if (watched == m_act && m_dangerous && (event->type() == QEvent::KeyPress || event->type() == QEvent::KeyRelease)) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Select) {
            showNote(tr("To confirm, press Ctrl+Enter or click the button. Enter and Space are disabled to prevent accidents."));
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
    theme::drawText(p, QRect(plate + 12, 0, width() - plate - 24, grid::band - 1), Qt::AlignVCenter | Qt::AlignLeft, m_cluster, TextRole::Strong, band.text);
}

}  // namespace indoubt::console::widgets
