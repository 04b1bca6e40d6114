// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "view/fold/outcomes/damage.h"

namespace indoubt::console::feed {

// "120.00 EUR too much"; below zero it is too little.
inline QString offByText(std::int64_t off, base::Currency currency) {
    return localized(view::off_by(amountText(off < 0 ? -off : off, currency).toStdString(), off > 0));
}

}  // namespace indoubt::console::feed
