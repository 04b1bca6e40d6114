// SPDX-License-Identifier: GPL-3.0-or-later
// The XML parts of a zip archive. Large parts are unpacked and parsed in pieces, which bounds the memory of the parser. Not thread-safe.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <pugixml.hpp>
#include <string>
#include <string_view>

#include "base/result.h"

struct zip;

namespace indoubt::workbook {

// The long list in a part, such as the rows of a worksheet. `parent` is empty if the items are children of the root.
struct XmlList {
    std::string_view root, parent, item;
};

class Archive {
  public:
    using Visitor = std::function<base::Result<>(pugi::xml_node root)>;

    base::Result<> open(std::string_view bytes);  // The bytes must outlive the archive.
    bool contains(const std::string& part) const;
    // With a list, `visit` may be called several times, each time with a document that has the next items.
    base::Result<> read(const std::string& part, const Visitor& visit, const XmlList& list = {});

  private:
    std::shared_ptr<zip> m_zip;
    std::map<std::string, std::uint64_t> m_parts;
    std::uint64_t m_unpacked = 0;
};

base::Error damaged(const Text& cause);

// These ignore namespaces, which differ between the transitional and the strict form of the format.
inline std::string_view local_name(const char* name) {
    const char* end = name;
    for (; *end != '\0'; ++end)
        if (*end == ':') name = end + 1;
    return {name, end};
}
inline pugi::xml_node child(pugi::xml_node parent, std::string_view name) {
    return parent.find_child([name](pugi::xml_node node) { return local_name(node.name()) == name; });
}

}  // namespace indoubt::workbook
