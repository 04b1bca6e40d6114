// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/typed_time.h"

#include <QRegularExpression>

#include "view/fold/written_time.h"

namespace indoubt::console::feed {

std::optional<std::int64_t> momentOf(const QString& text, std::int64_t nowHlc, Zone zone) {
    constexpr std::int64_t one_second_ns = 1'000'000'000, one_day_ns = 86'400 * one_second_ns;
    static const QRegularExpression ago(QStringLiteral("^\\s*-?\\s*(\\d{1,6})\\s*(s|m|min|h|d)\\s*$"));
    if (const auto match = ago.match(text); match.hasMatch()) {
        const QString unit = match.captured(2);
        const std::int64_t seconds = unit == QLatin1String("s")   ? 1
                                     : unit == QLatin1String("h") ? 3600
                                     : unit == QLatin1String("d") ? 86'400
                                                                  : 60;
        return nowHlc - match.captured(1).toLongLong() * seconds * one_second_ns;
    }
    auto written = view::read_time(text.trimmed().toStdString());
    if (!written) return std::nullopt;
    const view::Zone clock = written->offset_s ? nullptr : clockOf(zone);
    if (written->offset_s) written = written->at_offset(*written->offset_s);
    const std::int64_t now = view::shown_ns(nowHlc, clock);
    std::int64_t shown = written->covers.from;
    if (written->of_year) shown = view::in_last_year(shown, now);
    if (written->of_day) {
        shown += now - (now % one_day_ns + one_day_ns) % one_day_ns;
        if (shown > now) shown -= one_day_ns;
    }
    return view::first_shown(shown, clock);
}

}  // namespace indoubt::console::feed
