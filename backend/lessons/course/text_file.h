// SPDX-License-Identifier: GPL-3.0-or-later
// A file in protobuf's text format that remembers where its fields are, so that any later error can name its line and column.
#pragma once
#include <google/protobuf/text_format.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace indoubt::lessons {

struct FieldStep {
    std::string field;
    std::size_t index = 0;  // in a repeated field
};
using FieldPath = std::vector<FieldStep>;  // from the top of the file: {{"pages", 2}, {"until"}}

FieldPath operator/(FieldPath path, FieldStep step);

class TextFile {
  public:
    // Checks the size, and converts the text to UTF-8 with line feeds.
    static base::Result<TextFile> decode(std::string_view bytes, const std::string& name);

    const std::string& name() const { return m_name; }
    base::Result<> parse(google::protobuf::Message& message);
    // The line and column of the last syntax error. They tell which of two message types fits the file better.
    std::pair<int, int> stopped_at() const { return m_stopped_at; }

    // "NAME:LINE:COLUMN: cause". A field that is absent has the position of the message that lacks it.
    Text locate(const FieldPath& path, const Text& cause) const;
    base::Error invalid(const FieldPath& path, const Text& cause) const { return base::invalid_argument(locate(path, cause)); }

  private:
    Text locate(int line, int column, const Text& cause) const;

    std::string m_name, m_text;
    const google::protobuf::Descriptor* m_type = nullptr;
    std::shared_ptr<google::protobuf::TextFormat::ParseInfoTree> m_positions;
    std::pair<int, int> m_stopped_at;
};

}  // namespace indoubt::lessons
