// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/list_model.h"

#include <algorithm>

#include "feed/text/wording.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::money {

Cell amountCell(std::int64_t minor, base::Currency currency, bool sign) {
    return {feed::amountText(minor, currency, sign), widgets::Tone::Text, theme::Glyph::None, {}, {}, feed::amountOf({minor, currency})};
}

void ListModel::setLines(std::vector<Line> lines) {
    m_lines = std::move(lines);
    for (Line& line : m_lines)
        if (line.key.isEmpty() && !line.xid.empty()) line.key = feed::qs(line.xid.text() + ' ' + line.node.name() + ' ' + line.account);
    setRows(QList<widgets::CellRow>(m_lines.begin(), m_lines.end()));
}

void ListModel::setLines(std::vector<Line> lines, widgets::DataTable* table) {
    const auto same = [](const Line& a, const Line& b) { return a.xid == b.xid && a.node == b.node && a.account == b.account && a.tint == b.tint; };
    int fresh = 0;
    if (table->holds() && !std::equal(lines.begin(), lines.end(), m_lines.begin(), m_lines.end(), same)) {
        for (const Line& line : lines) fresh += std::none_of(m_lines.begin(), m_lines.end(), [&](const Line& old) { return same(old, line); });
        // What is gone keeps its place too, as it was last seen.
        for (Line& old : m_lines)
            if (const auto now = std::find_if(lines.begin(), lines.end(), [&](const Line& line) { return same(old, line); }); now != lines.end()) old = *now;
        lines = m_lines;
    }
    setLines(std::move(lines));
    table->setWaiting(fresh);
}

const Line* ListModel::line(int row) const {
    const int place = given(row);
    return place < 0 ? nullptr : &m_lines[static_cast<std::size_t>(place)];
}

}  // namespace indoubt::console::money
