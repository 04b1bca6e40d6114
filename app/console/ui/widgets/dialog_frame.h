// SPDX-License-Identifier: GPL-3.0-or-later
// The frame of every dialog: environment band, heading, consequences, labelled fields, a fixed message line, and the buttons.
// One button is highlighted, and Ctrl+Enter presses it: the action, or the safe button while no action is shown. GUI thread.
#pragma once
#include <QDialog>
#include <QList>
#include <QPointer>
#include <functional>

#include "ui/theme/glyphs.h"
#include "ui/widgets/typed_text.h"

class QComboBox;
class QLineEdit;
class QPushButton;
class QHBoxLayout;
class QVBoxLayout;

namespace indoubt::console::widgets {

class GlyphLabel;
class KeyHint;
class TextLabel;

// Puts `label`, which may mark a mnemonic with &, above `field`. Hiding the field hides the returned widget too.
QWidget* labelled(const QString& label, QWidget* field);

class DialogFrame : public QDialog {
    Q_OBJECT
  public:
    DialogFrame(theme::Environment environment, const QString& cluster, const QString& title, QWidget* parent);
    DialogFrame(const QString& title, QWidget* parent);  // without a band, for a dialog that changes no cluster
    // "Force ROLLBACK at Hafenbank: PRODUCTION Rhein" is the window title; `title` alone is the heading.
    void setHeading(const QString& title);
    QVBoxLayout* body() const { return m_body; }
    TextLabel* addWords(const Markup& words);                                           // a paragraph
    void addConsequence(theme::Glyph glyph, const QString& condition, const QString& outcome);  // "If T decided commit", "120.00 EUR missing"
    // Fields that are added until endRow() stand side by side.
    void beginRow();
    void endRow() { m_row = nullptr; }
    QLineEdit* addField(const QString& label, bool required = true);                    // reason, ticket
    template <class Widget>
    Widget* addControl(const QString& label, Widget* control) {                         // any other field
        addLabelled(labelled(label, control));
        return control;
    }
    // The action needs one of the items, and none is chosen at first. `about` is a paragraph above it.
    QComboBox* addChoice(const QString& label, const QStringList& items, const QString& about = {});
    // "Type the amount to continue": `expected`, "1,200.00", or whatever else `means` the same.
    QLineEdit* addTypeToContinue(const QString& label, const QString& expected, std::function<bool(const QString&)> means = {});
    void setSafeButton(const QString& label);                                           // "Keep waiting"
    // Dangerous: the act needs a click, or Ctrl+Enter anywhere in the dialog; Enter and Space do nothing, and say so.
    void setActButton(const QString& label, bool dangerous = true);
    void addButton(QPushButton* button);                                                // another action, after the first
    void setEnterActs(bool acts) { m_enterActs = acts; }                                // Enter in a field then presses a safe action
    void setFirstFocus(QWidget* widget) { m_first = widget; }                           // by default the first text field, or the safe button
    void setHint(const QString& hint);                                                  // for the message line, while it has nothing else to say
    // Shows an outcome or an input error in the message line, until a text field is edited. `field` is the wrong one, and takes the focus.
    void showResult(const QString& text, bool problem = false, QWidget* field = nullptr);
    void fitHeight();                                                                   // after content was added or removed
    void setBlockedWhy(const QString& why, QWidget* field = nullptr);                   // the act stays off, the reason shows; `field`: what is wrong
    void setBusy(bool busy, const QString& words = {});
    QPushButton* actButton() const { return m_act; }
    QPushButton* safeButton() const { return m_safe; }
    QPushButton* highlightedButton() const;

  signals:
    void acted();  // all required fields are filled; the dialog stays open until the caller accepts it

  protected:
    QVBoxLayout* messages() const { return m_messages; }
    TextLabel* noteLabel() const { return m_note; }
    TextLabel* resultLabel() const { return m_result; }
    void paintEvent(QPaintEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent*) override;

  private:
    void addLabelled(QWidget* field);
    void highlight();
    void showNote(const QString& text);
    void review();
    void moveOn();
    struct Need {
        QWidget* field;    // a QLineEdit or a QComboBox
        QString expected;  // empty: anything
        std::function<bool(const QString&)> means = {};
        bool met() const;
    };
    theme::Environment m_environment;
    QString m_cluster, m_why, m_hint;
    QVBoxLayout *m_body, *m_messages = nullptr;
    QHBoxLayout *m_row = nullptr, *m_buttonRow = nullptr;
    QPushButton *m_safe, *m_act;
    KeyHint* m_key;
    TextLabel *m_heading, *m_note, *m_result;
    GlyphLabel* m_success;
    QList<Need> m_needs;
    QPointer<QWidget> m_wrong, m_first;
    bool m_dangerous = true, m_busy = false, m_enterActs = false;
};

}  // namespace indoubt::console::widgets
