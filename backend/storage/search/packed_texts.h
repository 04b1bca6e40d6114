// SPDX-License-Identifier: GPL-3.0-or-later
// Some texts, packed together. Internal to storage/.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace indoubt::storage {

std::string pack_texts(std::span<const std::string> texts);

class UnpackedTexts {
  public:
    // Nothing: these are not the bytes that pack_texts made.
    static std::optional<UnpackedTexts> of(std::string_view packed);
    std::size_t size() const { return m_places.size(); }
    std::string_view at(std::size_t i) const { return std::string_view(m_whole).substr(m_places[i].first, m_places[i].second); }

  private:
    std::string m_whole;
    std::vector<std::pair<std::size_t, std::size_t>> m_places;  // where each begins, and how long it is
};

}  // namespace indoubt::storage
