// SPDX-License-Identifier: GPL-3.0-or-later
// A sign painted once and kept as a picture: for lists, where the same few stand in every row.
#pragma once
#include <QRect>

#include "ui/theme/glyphs.h"

namespace indoubt::console::theme {

void stampGlyph(QPainter& painter, Glyph glyph, const QRect& box, const Tokens& tokens);

}  // namespace indoubt::console::theme
