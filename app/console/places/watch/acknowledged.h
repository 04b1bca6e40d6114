// SPDX-License-Identifier: GPL-3.0-or-later
// Which causes somebody has acknowledged here: of each cluster, and after a new start as well. What comes back after it was over is another
// cause, and alerts again. GUI thread.
#pragma once
#include <QString>
#include <cstdint>
#include <map>
#include <string>

#include "view/fold/view.h"

namespace indoubt::console::watch {

class Acknowledged {
  public:
    // `view`: whose cause it is.
    bool has(const view::View& view, const view::Cause& cause);
    void add(const view::View& view, const view::Cause& cause);

  private:
    void read(const view::View& view);

    QString m_key;                               // where those of this cluster are kept; empty: it has not identified itself
    std::map<std::string, std::int64_t> m_when;  // by the cause's place
};

}  // namespace indoubt::console::watch
