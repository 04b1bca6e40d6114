// SPDX-License-Identifier: GPL-3.0-or-later
// Ctrl+K: every action and every payment by any reference. Providers give candidates; the palette matches and ranks.
#pragma once
#include <QFrame>
#include <QPointer>
#include <QList>
#include <QString>

#include "ui/theme/glyphs.h"

class QLineEdit;
class QListView;

namespace indoubt::console::widgets {

struct PaletteItem {
    QString id;          // given back on choice
    QString text;        // "Crash T", "INV-2042"
    QString detail;      // muted: "120.00 EUR  Mara Lindholm → Velo Atelier"
    QString key;         // "Ctrl+3"
    theme::Glyph glyph = theme::Glyph::None;
    bool enabled = true;
    QString why;         // shown instead of detail when disabled
    QString also = {};   // its name in the other language: found by it, too, which is not shown
    QString said = {};   // its names and what else people say for it: the same
    bool acts = false;   // on a node, a fault or money: Enter takes it by a name of its own, as written, whatever else finds it
    bool yields = false;     // Enter prefers any other entry
    bool uncertain = false;  // it may not be what was meant, so an Enter that was pressed before it appeared does not take it
};

// `search` is called per keystroke on the GUI thread and must answer within a few milliseconds. A provider whose answers are
// already matched (payments found by an index) says so with `ranked`; others give everything and are matched here by their words.
class PaletteProvider {
  public:
    virtual ~PaletteProvider() = default;
    virtual QString heading() const = 0;                            // "Payments", "Actions"
    virtual QList<PaletteItem> search(const QString& query) = 0;
    virtual bool ranked() const { return false; }
    virtual bool searching() const { return false; }                // an answer to the last search is still to come
    virtual void choose(const QString& id) = 0;
};

// How well the words typed fit, in any order and case: each begins a word of the text, or is a run of letters within one. Higher is better,
// -1: one of them does neither.
int matchScore(const QString& query, const QString& text);

class PaletteModel;

class CommandPalette : public QFrame {
    Q_OBJECT
  public:
    explicit CommandPalette(QWidget* window);   // a child of the window, over everything, 640 wide
    void addProvider(PaletteProvider* provider);  // not owned
    void open(const QString& query = {});
    void refresh();                              // a provider's answers changed; the first is chosen, unless somebody went to another with the arrows
    int rows() const;

  signals:
    void closed();

  protected:
    void paintEvent(QPaintEvent*) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void search(const QString& query);
    void list(const QString& query, bool keep);
    void enter();
    void take();
    void dismiss();
    void place();
    QList<PaletteProvider*> m_providers;
    QLineEdit* m_query;
    QListView* m_list;
    PaletteModel* m_model;
    QPointer<QWidget> m_returnFocus;
    bool m_moved = false;                        // by the arrows, since something was typed
    bool m_enterWaits = false;  // Enter was pressed before a provider had answered
};

}  // namespace indoubt::console::widgets
