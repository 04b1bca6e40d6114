// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/time_jump.h"

#include <QCoreApplication>

#include "feed/text/typed_time.h"
#include "feed/text/wording.h"
#include "ui/widgets/questions.h"

namespace indoubt::console::shell {

namespace {
struct TimeJump {
    Q_DECLARE_TR_FUNCTIONS(TimeJump)
};
}  // namespace

void askForTime(const feed::Context& context, QWidget* parent) {
    const QString first =
        feed::momentText(context.feed->firstHlc(), context.feed->liveHlc(), context.session->zone(), feed::Precision::Minutes);
    const auto read = [context](const QString& text) { return feed::momentOf(text, context.feed->liveHlc(), context.session->zone()); };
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
