// SPDX-License-Identifier: GPL-3.0-or-later
// A diagram of lock waits, with one row for each contended account: the holder on the left, followed by the waiters in order. The rows
// scroll, and waiters that do not fit are counted. Only the visible data is requested. The list beside it is the equivalent for keyboard
// and screen reader.
#pragma once
#include <QAbstractScrollArea>
#include <functional>
#include <optional>

#include "ui/theme/glyphs.h"

class QTimer;

namespace indoubt::console::money {

struct ChainLink {
    QString reference, words;  // "INV-2042", "stuck 41 s"
    theme::Glyph glyph;        // None for a waiter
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
    bool holds() const;  // the pointer is on it, so the diagram must not change
    QString asText(int chain) const;
    QRect linkRect(int chain, int link) const;  // in the viewport; null: no room for it
    QRect moreRect(int chain) const;            // "12 more wait"; null if all are shown
    QSize minimumSizeHint() const override;

  signals:
    void chosen(int chain, int link);
    void moreWanted(int chain, int link);  // the next hidden link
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
