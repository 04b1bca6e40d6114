// SPDX-License-Identifier: GPL-3.0-or-later
// Prepared searches for the Explore page. Each ends within seconds.
#pragma once
#include <QList>
#include <QString>

#include "verify/simulation/saga.h"

namespace indoubt::console::lab {

struct ExplorePreset {
    const char* id;
    QString title, description;
    const char* protocol;
    int participants = 2, faults = 0, crashes = 0, restarts = 0, ballots = 3;
    bool perfectDetector = false;
    std::optional<simulation::SagaVariant> saga = {};
};

QList<ExplorePreset> explorePresets();

}  // namespace indoubt::console::lab
