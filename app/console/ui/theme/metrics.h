// SPDX-License-Identifier: GPL-3.0-or-later
// The grid in logical pixels. Every height a pane needs is here; 4 px is the unit.
#pragma once
#include <QMargins>

class QWidget;

namespace indoubt::console::theme {

// A layout without margins: what it holds stands edge to edge, and `gap` apart.
template <class Layout>
Layout* tight(QWidget* parent = nullptr, int gap = 0) {
    auto* layout = new Layout(parent);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(gap);
    return layout;
}

template <class Layout>
Layout* padded(QWidget* parent, const QMargins& margins, int gap) {
    auto* layout = tight<Layout>(parent, gap);
    layout->setContentsMargins(margins);
    return layout;
}

namespace grid {

inline constexpr int unit = 4;
inline constexpr int pad = 12, cellPad = 8;
inline constexpr int radius = 4, cardRadius = 6;
inline constexpr int band = 32, rail = 72, railItem = 56, timeBar = 40, alert = 36;
inline constexpr int paneHead = 32, filterRow = 40, tableHead = 24;
inline constexpr int row = 24, rowCompact = 20;
inline constexpr int button = 28, buttonCompact = 24, field = 28, chip = 20, popupRow = 26;
inline constexpr int minimumTarget = 24;
inline constexpr int glyph = 16, railIcon = 20, plate = 16;
inline constexpr int amountFraction = 32;
// A lane is 40 high, and its line is measured from its top.
inline constexpr int lane = 40, laneLine = 18;
inline constexpr int lanePitchDesk = 54, lanePitchTimeline = 84;

}  // namespace grid

}  // namespace indoubt::console::theme
