// SPDX-License-Identifier: GPL-3.0-or-later
// The view's diagram of one payment as a Scene: words, signs and what is drawn. Pure.
#pragma once
#include <memory>

#include "feed/session/session.h"
#include "places/timeline/scene.h"
#include "view/fold/rows.h"
#include "view/timeline/timeline_model.h"

namespace indoubt::console::timeline {

// `session` gives the zone; null: UTC. `cluster` tells which nodes were already down or suspended when the payment started; it may be null.
std::shared_ptr<Scene> buildScene(const view::TimelineModel& model, const feed::Session* session, const view::View* cluster = nullptr);

// The same payment at an earlier moment: it takes over the axis of the whole, if its events are the first of it.
void keepRoom(Scene& scene, const Scene& whole);

// The faults that struck, each once: a crash or a loss stands for the event at which its rule was met.
std::vector<const view::TimelineMark*> faultMarks(const view::TimelineModel& model);

// "presumed abort", "presumed abort, cooperative termination"
QString protocolWords(const events::ProtocolChoice& protocol, bool whole);

}  // namespace indoubt::console::timeline
