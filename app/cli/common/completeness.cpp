// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/completeness.h"

#include <string>

#include "cli/common/json.h"
#include "view/fold/written_time.h"

namespace indoubt::cli {

Json to_json(const view::CompleteUntil& bound) {
    return {{"time", bound.hlc == 0 ? Json() : Json(view::utc_text(bound.hlc))},
            {"reason", nullable(std::string(view::word(bound.reason)))},
            {"detail", nullable(view::incomplete_text(bound, view::local_zone).english())},
            {"percent", bound.percent}};
}

void warn_if_incomplete(const Context& context, const view::CompleteUntil& bound) {
    context.message(view::incomplete_text(bound, view::local_zone).english());
}

}  // namespace indoubt::cli
