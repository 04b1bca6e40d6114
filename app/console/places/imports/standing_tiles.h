// SPDX-License-Identifier: GPL-3.0-or-later
// Counts and sums of a payment file above its rows, a tile for each kind: pressed, it shows these rows alone.
#pragma once
#include <QAbstractButton>
#include <optional>

#include "places/imports/standing.h"

namespace indoubt::console::imports {

class StandingTile : public QAbstractButton {
    Q_OBJECT
  public:
    StandingTile(Standing standing, QWidget* parent);
    Standing standing() const { return m_standing; }
    void setTotal(const Total& total, const QString& word);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    Standing m_standing;
    QString m_count, m_sums;
};

class StandingTiles : public QWidget {
    Q_OBJECT
  public:
    explicit StandingTiles(QWidget* parent);
    // `day`: of the payments that are kept, if it is one.
    void setTotals(const Totals& totals, const std::string& day);
    void setChosen(std::optional<Standing> standing);
    void setPressable(bool pressable);

  signals:
    void chosen(std::optional<indoubt::console::imports::Standing> standing);  // nothing: all rows

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    QList<StandingTile*> m_tiles;
};

}  // namespace indoubt::console::imports
