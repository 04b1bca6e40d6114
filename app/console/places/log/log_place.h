// SPDX-License-Identifier: GPL-3.0-or-later
// The Log and its two pages: Events, from every node, and Audit, the operator actions.
#pragma once
#include "feed/stream/tabbed_place.h"

namespace indoubt::console::log {

class LogPlace : public feed::TabbedPlace {
    Q_OBJECT
  public:
    explicit LogPlace(const feed::Context& context, QWidget* parent = nullptr);
    enum Tabs : std::uint8_t { Events, Audit };
};

}  // namespace indoubt::console::log
