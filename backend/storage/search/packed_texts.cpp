// SPDX-License-Identifier: GPL-3.0-or-later
#include "storage/search/packed_texts.h"

#include <zstd.h>

#include <utility>

namespace indoubt::storage {

namespace {

constexpr int text_level = 3;
constexpr std::size_t bytes_most = 256u << 20;
constexpr std::size_t length_bytes = 4;

}  // namespace

// The length of each, least byte first, stands before it.
std::string pack_texts(std::span<const std::string> texts) {
    std::string whole;
    for (const std::string& text : texts) {
        for (std::size_t i = 0; i < length_bytes; ++i) whole += static_cast<char>(text.size() >> 8 * i);
        whole += text;
    }
    std::string packed(ZSTD_compressBound(whole.size()), '\0');
    const std::size_t size = ZSTD_compress(packed.data(), packed.size(), whole.data(), whole.size(), text_level);
    packed.resize(ZSTD_isError(size) ? 0 : size);
    return packed;
}

std::optional<UnpackedTexts> UnpackedTexts::of(std::string_view packed) {
    const auto size = ZSTD_getFrameContentSize(packed.data(), packed.size());
    if (size == ZSTD_CONTENTSIZE_ERROR || size == ZSTD_CONTENTSIZE_UNKNOWN || size > bytes_most) return std::nullopt;
    std::string whole(static_cast<std::size_t>(size), '\0');
    const std::size_t got = ZSTD_decompress(whole.data(), whole.size(), packed.data(), packed.size());
    if (ZSTD_isError(got) || got != whole.size()) return std::nullopt;
    UnpackedTexts texts;
    for (std::size_t at = 0; at < whole.size();) {
        if (whole.size() - at < length_bytes) return std::nullopt;
        std::size_t length = 0;
        for (std::size_t i = 0; i < length_bytes; ++i) length |= std::size_t{static_cast<unsigned char>(whole[at + i])} << 8 * i;
        at += length_bytes;
        if (length > whole.size() - at) return std::nullopt;
        texts.m_places.push_back({at, length});
        at += length;
    }
    texts.m_whole = std::move(whole);
    return texts;
}

}  // namespace indoubt::storage
