// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/recovery/wording.h"

namespace indoubt::recovery {

Text state_text(BranchState state) {
    switch (state) {
        case BranchState::prepared:
            return msg("prepared");
        case BranchState::unchecked:
            return msg("prepared when the server last answered");
        case BranchState::committed:
            return msg("committed");
        case BranchState::rolled_back:
            return msg("rolled back");
        case BranchState::vanished:
            return msg("no longer listed, outcome unknown");
        case BranchState::hidden:
            return msg("holds its locks until the server restarts");
    }
    return {};
}

Text event_text(const Entry& entry) {
    const std::string_view resolution = entry.resolution ? databases::word(*entry.resolution) : std::string_view();
    switch (entry.kind) {
        case Entry::Kind::found:
            return msg("found prepared");
        case Entry::Kind::advised:
            return msg("no decision in the log");
        case Entry::Kind::decided:
            return msg("decided: %1", resolution);
        case Entry::Kind::ended:
            if (!entry.resolution) return msg("ended, outcome unknown");
            if (entry.stated) return msg("outcome stated: %1", resolution);
            return state_text(entry.resolution == Resolution::commit ? BranchState::committed : BranchState::rolled_back);
        case Entry::Kind::refused:
            return msg("not resolved");
        case Entry::Kind::note:
            return msg("note");
        case Entry::Kind::claimed:
            return msg("claimed");
        case Entry::Kind::released:
            return msg("claim released");
        case Entry::Kind::repaired:
            return msg("marked as repaired");
    }
    return {};
}

Text advice_text(const databases::Judgement& advice) {
    using Sure = databases::Judgement::Sure;
    if (advice.sure == Sure::leave_alone) return msg("leave alone");
    if (!advice.resolution || advice.sure == Sure::unknown) return msg("unknown");
    const std::string_view resolution = databases::word(*advice.resolution);
    return advice.sure == Sure::likely ? msg("%1, likely", resolution) : msg("%1, certain", resolution);
}

Text manager_text(const databases::Maker& maker) {
    std::string_view name = databases::name(maker.manager);
    name = name.substr(0, name.find(" ("));  // without the products that embed it
    if (name.empty()) return msg("unknown");
    return maker.instance.empty() ? base::verbatim(std::string(name))
                                  : base::join({base::verbatim(std::string(name)), base::verbatim(maker.instance)});
}

}  // namespace indoubt::recovery
