// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/forced_words.h"

#include <QStringList>

#include "feed/text/said.h"
#include "feed/text/wording.h"
#include "places/desk/words.h"
#include "view/fold/forced_ways.h"

namespace indoubt::console::desk {

QString forcedWays(const view::Transaction& transaction) {
    QStringList ways;
    for (const view::ForcedWay& way : view::forced_ways(transaction)) {
        QStringList nodes;
        for (const auto node : way.at) nodes << feed::qs(node.name());
        ways << (way.outcome == events::Outcome::commit ? tr("COMMIT at %1") : tr("ROLLBACK at %1")).arg(feed::listed(nodes));
    }
    return ways.join(QStringLiteral(", "));
}

}  // namespace indoubt::console::desk
