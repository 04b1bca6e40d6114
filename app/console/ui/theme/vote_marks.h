// SPDX-License-Identifier: GPL-3.0-or-later
// A bank's vote as a word. The list of payments, the cluster map and the timeline all draw it with paintVoteMark().
#pragma once
#include <QPointF>
#include <QString>
#include <cstdint>

#include "ui/theme/tokens.h"

class QPainter;

namespace indoubt::console::theme {

// None: the bank is not involved.
enum class VoteMark : std::uint8_t { None, Yes, No, ReadOnly, Awaited, Late, Unknown, NotNeeded };

QString voteWord(VoteMark mark);
qreal voteMarkWidth(VoteMark mark);
void paintVoteMark(QPainter& painter, VoteMark mark, QPointF centre, const Tokens& tokens);

}  // namespace indoubt::console::theme
