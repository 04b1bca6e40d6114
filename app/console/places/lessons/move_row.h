// SPDX-License-Identifier: GPL-3.0-or-later
// Moves as one line of buttons. Those that do not fit go into a menu.
#pragma once
#include <QWidget>
#include <vector>

#include "verify/simulation/stepper.h"

class QMenu;

namespace indoubt::console::teaching {

inline constexpr int moveHeight = 26;

class MoveRow : public QWidget {
    Q_OBJECT
  public:
    // The row is laid out once, for `room`. A message's drop and duplicate moves go into the menu of its button.
    MoveRow(std::vector<simulation::OfferedMove> moves, const QRect& room, QWidget* parent);

  signals:
    void chosen(const indoubt::simulation::PlannedMove& move);

  private:
    std::vector<const simulation::OfferedMove*> leadingMoves() const;
    std::vector<const simulation::OfferedMove*> alternativesTo(const simulation::OfferedMove& offered) const;
    QWidget* controlFor(const simulation::OfferedMove& offered);
    void addEntry(QMenu* menu, const QString& text, const simulation::OfferedMove& offered);
    void addMessageEntries(QMenu* menu, const simulation::OfferedMove& delivery);
    void addToOverflow(QMenu* menu, const simulation::OfferedMove& offered);

    const std::vector<simulation::OfferedMove> m_moves;
};

}  // namespace indoubt::console::teaching
