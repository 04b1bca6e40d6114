// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/lab_place.h"

#include "places/lab/explore_page.h"
#include "places/lab/lessons_page.h"
#include "places/lab/protocol_page.h"

namespace indoubt::console::lab {

LabPlace::LabPlace(const feed::Context& context, QWidget* parent) : TabbedPlace(context, QStringLiteral("lab"), tr("Lab"), parent) {
    addTab({"open.lab.lessons", tr("Lessons"), tr("Lessons")}, new LessonsPage(context, this));
    addTab({"open.lab.protocols", tr("Protocols"), tr("Compare the protocols")}, new ProtocolPage(context, this));
    addTab({"open.lab.explore", tr("Explore"), tr("Explore the states of a protocol")}, new ExplorePage(context, this));
}

QString LabPlace::whyNotOpen() const { return context().session->faultsAllowed() ? QString() : tr("this cluster does not allow faults"); }

}  // namespace indoubt::console::lab
