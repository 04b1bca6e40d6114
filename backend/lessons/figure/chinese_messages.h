// SPDX-License-Identifier: GPL-3.0-or-later
// The entries of resources/i18n/messages_zh_CN.ts. The build generates the definition (packaging/cmake/embed_catalog.cmake).
#pragma once
#include <span>

namespace indoubt::lessons {

struct MessageTranslation {
    const char *english, *translation;
};
std::span<const MessageTranslation> chinese_messages();

}  // namespace indoubt::lessons
