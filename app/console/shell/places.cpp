// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/places.h"

#include "places/desk/desk_place.h"
#include "feed/stream/place.h"
#include "places/lab/lab_place.h"
#include "places/log/log_place.h"
#include "places/money/money_place.h"
#include "places/timeline/timeline_pane.h"
#include "places/watch/watch_place.h"

namespace indoubt::console::shell {

QList<MadePlace> makePlaces(const feed::Context& context, imports::FileRun& file, QWidget* parent) {
    return {
        {new watch::WatchPlace(context, parent), theme::Glyph::Watch},
        {new desk::DeskPlace(context, parent), theme::Glyph::Desk},
        {new timeline::TimelinePane(context, parent), theme::Glyph::Timeline},
        {new log::LogPlace(context, parent), theme::Glyph::Log},
        {new money::MoneyPlace(context, parent, &file), theme::Glyph::Money},
        {new lab::LabPlace(context, parent), theme::Glyph::Lab},
    };
}

}  // namespace indoubt::console::shell
