// SPDX-License-Identifier: GPL-3.0-or-later
// The frame of every dangerous action: names cluster and environment, shows the consequences, asks what it must, and
// lets no key finish the act by accident: Ctrl+Enter does, and stands beside the button. The focus begins in a field, for people begin to type;
// without one, on the safe button.
#pragma once
#include <QDialog>
#include <QList>
#include <QPointer>
#include <functional>

#include "ui/theme/glyphs.h"
#include "ui/widgets/typed_text.h"

class QLineEdit;
class QPushButton;
class QHBoxLayout;
class QVBoxLayout;

namespace indoubt::console::widgets {

class TextLabel;

class DialogFrame : public QDialog {
    Q_OBJECT
  public:
    DialogFrame(theme::Environment environment, const QString& cluster, const QString& title, QWidget* parent);
    // "Force ROLLBACK at Hafenbank: PRODUCTION Rhein" is the window title; `title` alone is the heading.
    QVBoxLayout* body() const { return m_body; }
    TextLabel* addWords(const Markup& words);                                           // a paragraph
    void addConsequence(theme::Glyph glyph, const QString& condition, const QString& outcome);  // "If T decided commit", "120.00 EUR missing"
    // Fields that are added until endRow() stand side by side.
    void beginRow();
    void endRow() { m_row = nullptr; }
    QLineEdit* addField(const QString& label, bool required = true);                    // reason, ticket
    // "Type the amount to continue": `expected`, "1,200.00", or whatever else `means` the same.
    QLineEdit* addTypeToContinue(const QString& label, const QString& expected, std::function<bool(const QString&)> means = {});
    void setSafeButton(const QString& label);                                           // "Keep waiting"
    // Dangerous: the act needs a click, or Ctrl+Enter anywhere in the dialog; Enter and Space do nothing, and say so.
    void setActButton(const QString& label, bool dangerous = true);
    void addButton(QPushButton* button);                                                // a second action, before the first
    void setBlockedWhy(const QString& why, QWidget* field = nullptr);                   // the act stays off, the reason shows; `field`: what is wrong
    void setBusy(bool busy, const QString& words = {});
    QPushButton* actButton() const { return m_act; }
    QPushButton* safeButton() const { return m_safe; }

  signals:
    void acted();  // all required fields are filled; the dialog stays open until the caller accepts it

  protected:
    void paintEvent(QPaintEvent*) override;
    void keyPressEvent(QKeyEvent*) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent*) override;

  private:
    void review();
    void moveOn();
    struct Need {
        QLineEdit* field;
        QString expected;  // empty: anything
        std::function<bool(const QString&)> means = {};
        bool met() const;
    };
    theme::Environment m_environment;
    QString m_cluster, m_title, m_why;
    QVBoxLayout* m_body;
    QHBoxLayout *m_row = nullptr, *m_buttonRow = nullptr;
    QPushButton *m_safe, *m_act;
    class KeyHint* m_key;
    class TextLabel* m_note;
    QList<Need> m_needs;
    QPointer<QWidget> m_wrong;
    bool m_dangerous = true, m_busy = false;
};

}  // namespace indoubt::console::widgets
