// SPDX-License-Identifier: GPL-3.0-or-later
// The catalog that localized() uses, for backend code that renders its own texts.
#pragma once
#include <memory>

#include "base/text.h"

namespace indoubt::console::feed {

std::unique_ptr<base::Catalog> messageCatalog();  // in the current language of the console

}  // namespace indoubt::console::feed
