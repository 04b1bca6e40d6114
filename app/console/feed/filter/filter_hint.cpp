// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/filter_hint.h"

namespace indoubt::console::feed {

QString FilterHint::of(const QString& filter) {
    if (filter == m_filter) return m_words;
    m_scan.request_stop();
    m_filter = filter;
    m_words.clear();
    auto look = [hint = emptyFilterHintLater(filter, m_counted, m_context)](const std::stop_token& stop, const auto& tell) {
        tell(hint(stop));
    };
    m_scan = m_context.executor->scan<EmptyFilterHint>(this, std::move(look), [this](const EmptyFilterHint& hint) {
        m_words = emptyFilterWords(hint);
        if (!m_words.isEmpty()) emit changed();
    });
    return m_words;
}

}  // namespace indoubt::console::feed
