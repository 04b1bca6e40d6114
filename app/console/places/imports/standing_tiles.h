// SPDX-License-Identifier: GPL-3.0-or-later
// The counts and sums of a payment file, as one tile per status above the rows. Pressing a tile shows only its rows.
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
    // `day` is the execution date, if all scheduled payments share it.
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
