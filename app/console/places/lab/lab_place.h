// SPDX-License-Identifier: GPL-3.0-or-later
// The Lab runs the cluster's state machines in simulations, and touches no payment. It is absent in production, and it is the trainer's
// start page.
#pragma once
#include "feed/stream/tabbed_place.h"

namespace indoubt::console::lab {

class LabPlace : public feed::TabbedPlace {
    Q_OBJECT
  public:
    explicit LabPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString whyNotOpen() const override;
    enum Tabs : std::uint8_t { Lessons, Protocols, Explore };
};

}  // namespace indoubt::console::lab
