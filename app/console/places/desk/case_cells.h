// SPDX-License-Identifier: GPL-3.0-or-later
// Cells of the Desk's tables about one payment. GUI thread.
#pragma once
#include "feed/text/wording.h"
#include "ui/widgets/cells_model.h"

namespace indoubt::console::desk::cells {

inline widgets::Cell text(const QString& words, widgets::Tone tone = widgets::Tone::Text) { return {words, tone}; }

inline widgets::Cell money(std::int64_t minor, base::Currency currency, widgets::Tone tone = widgets::Tone::Text) {
    const widgets::Amount amount = feed::amountOf({minor, currency});
    return {widgets::amountText(amount), tone, theme::Glyph::None, {}, {}, amount};
}

inline widgets::Cell plate(base::NodeId node) { return {{}, widgets::Tone::Text, theme::Glyph::None, feed::qs(node.name())}; }

}  // namespace indoubt::console::desk::cells
