// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/time_jump.h"

#include <QCoreApplication>
#include <QInputDialog>
#include <QRegularExpression>

#include "feed/text/wording.h"
#include "ui/widgets/typed_text.h"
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
    auto* dialog = new QInputDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("timeDialog"));
    dialog->setWindowTitle(widgets::titleText(TimeJump::tr("Go to a time")));
    const std::int64_t first = context.feed->firstHlc(), now = context.feed->liveHlc();
    const auto zone = context.session->zone();
    dialog->setLabelText(TimeJump::tr("Enter a time, such as 09:15, 18 Dec 09:15, 2026-12-18 09:15, or 20 min (ago).\n"
                                      "All views will show that point in time. The history starts at %1.")
                             .arg(feed::momentText(first, now, zone, feed::Precision::Minutes)));
    QObject::connect(dialog, &QInputDialog::textValueSelected, context.feed, [context](const QString& text) {
        if (text.trimmed().isEmpty()) return;
        const auto moment = momentOf(text, context.feed->liveHlc(), context.session->zone());
        if (!moment)
            return context.navigator->say(TimeJump::tr("\"%1\" is not a valid time. Examples: 09:15, 18 Dec 09:15.").arg(text), true);
        if (*moment >= context.feed->liveHlc()) return context.feed->setLive();
        context.feed->scrubToTime(*moment);
    });
    dialog->open();
}

}  // namespace indoubt::console::shell
