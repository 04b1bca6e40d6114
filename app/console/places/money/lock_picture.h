// SPDX-License-Identifier: GPL-3.0-or-later
// Who is behind whose lock, as a picture: a line for each account that somebody waits for, with who has the lock at the left and behind it
// those who wait, in order. It scrolls through the accounts; in a long line it counts those who have no room. It asks only for what is
// seen. The list beside it is its twin for keyboard and screen reader.
#pragma once
#include <QAbstractScrollArea>
#include <functional>
#include <optional>

#include "ui/theme/glyphs.h"

class QTimer;

namespace indoubt::console::money {

struct ChainLink {
    QString reference, words;  // "INV-2042", "stuck 41 s"
    theme::Glyph glyph;        // None: it waits
};
struct LockChain {
    QString title;
    int links = 0, selected = -1;
    std::function<ChainLink(int link)> link;
};

class LockPicture : public QAbstractScrollArea {
    Q_OBJECT
  public:
    using Chains = std::function<LockChain(int chain)>;
    explicit LockPicture(QWidget* parent = nullptr);
    void setChains(int count, Chains chains);
    void showChain(int chain);  // scrolls there
    int count() const { return m_count; }
    bool holds() const;  // the hand is on it: what it aims at must stay
    QString asText(int chain) const;
    QRect linkRect(int chain, int link) const;  // in the viewport; null: no room for it
    QRect moreRect(int chain) const;            // "12 more wait"; null: nobody is left out
    QSize minimumSizeHint() const override;

  signals:
    void chosen(int chain, int link);
    void moreWanted(int chain, int link);  // the next one that has no room
    void letGo();

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;
    void mouseReleaseEvent(QMouseEvent*) override;
    bool viewportEvent(QEvent*) override;

  private:
    struct Target {
        int chain, link;
        bool more;
    };
    std::optional<Target> at(QPoint pos) const;
    QList<int> shown(const LockChain& chain) const;
    QRect lineRect(int chain) const;
    QRect boxRect(int chain, qsizetype place) const;
    void paintChain(QPainter& painter, int index) const;
    void setRange();
    int m_count = 0;
    Chains m_chains;
    QTimer* m_rest;
};

}  // namespace indoubt::console::money
