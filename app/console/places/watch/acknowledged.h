// SPDX-License-Identifier: GPL-3.0-or-later
// Alerts that are hidden only in this console, because the user may not acknowledge them or the source cannot record it. They are saved for
// each cluster. A cause that recurs alerts again. GUI thread.
#pragma once
#include <QString>
#include <cstdint>
#include <map>
#include <string>

#include "view/fold/rows.h"

namespace indoubt::console::watch {

class Acknowledged {
  public:
    // `view` is the view that the cause comes from.
    bool has(const view::View& view, const view::Cause& cause);
    void add(const view::View& view, const view::Cause& cause);

  private:
    void read(const view::View& view);

    QString m_key;                               // the settings key for this cluster; empty until it has identified itself
    std::map<std::string, std::int64_t> m_when;  // by the cause's location
};

}  // namespace indoubt::console::watch
