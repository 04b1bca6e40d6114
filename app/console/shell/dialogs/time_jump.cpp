// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/time_jump.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include "feed/text/wording.h"
#include "ui/widgets/questions.h"
#include "view/fold/written_time.h"

namespace indoubt::console::shell {

namespace {
struct TimeJump {
    Q_DECLARE_TR_FUNCTIONS(TimeJump)
};
constexpr std::int64_t one_second_ns = 1'000'000'000, one_day_ns = 86'400 * one_second_ns;
}  // namespace

std::optional<std::int64_t> momentOf(const QString& text, std::int64_t nowHlc, feed::Zone zone) {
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
    const view::Zone clock = written->offset_s ? nullptr : feed::clockOf(zone);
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

void askForTime(const feed::Context& context, QWidget* parent) {
    const QString first =
        feed::momentText(context.feed->firstHlc(), context.feed->liveHlc(), context.session->zone(), feed::Precision::Minutes);
    const auto read = [context](const QString& text) { return momentOf(text, context.feed->liveHlc(), context.session->zone()); };
    const auto problem = [read](const QString& text) {
        return read(text) ? QString() : TimeJump::tr("\"%1\" is not a valid time.").arg(text);
    };
    widgets::askText(parent,
                     {.name = "timeDialog",
                      .title = TimeJump::tr("Go to a time"),
                      .words = TimeJump::tr("All views will show that point in time. The history starts at %1.").arg(first),
                      .action = TimeJump::tr("Go")},
                     {.label = TimeJump::tr("Time, such as 09:15, 2027-01-04 09:15, or 20 min (ago)"), .problem = problem},
                     [feed = context.feed, read](const QString& text) {
                         if (const auto moment = read(text); moment && *moment < feed->liveHlc()) return feed->scrubToTime(*moment);
                         feed->setLive();
                     });
}

}  // namespace indoubt::console::shell
