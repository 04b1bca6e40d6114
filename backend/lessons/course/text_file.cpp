// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/course/text_file.h"

#include <algorithm>
#include <optional>

#include "base/charset.h"
#include "base/utf8.h"
#include "lessons/course/lesson.h"
#include "wire/first_parse_error.h"

namespace indoubt::lessons {

namespace {

// The tokenizer's own message for these names only the number of a byte.
Text syntax_cause(const std::string& message) {
    if (message.starts_with("Interpreting non ascii codepoint"))
        return msg("this character is only allowed inside a text; use plain quotation marks, colons and spaces");
    constexpr std::size_t message_bytes_max = 300;
    return base::verbatim(base::beginning(message, message_bytes_max));
}

}  // namespace

FieldPath operator/(FieldPath path, FieldStep step) {
    path.push_back(std::move(step));
    return path;
}

base::Result<TextFile> TextFile::decode(std::string_view bytes, const std::string& name) {
    TextFile file;
    file.m_name = name;
    if (bytes.size() > lesson_bytes_max) return base::invalid_argument(file.locate(0, 0, msg("the file is larger than 4 MiB")));
    const auto decoded = base::decode_unicode(bytes);
    if (!decoded) return base::invalid_argument(name + ": " + decoded.error().message);
    char previous = 0;
    for (const char c : *decoded) {
        if (c != '\n' || previous != '\r') file.m_text += c == '\r' ? '\n' : c;
        previous = c;
    }
    return file;
}

base::Result<> TextFile::parse(google::protobuf::Message& message) {
    m_type = message.GetDescriptor();
    m_positions = std::make_shared<google::protobuf::TextFormat::ParseInfoTree>();
    wire::FirstParseError error;
    google::protobuf::TextFormat::Parser parser;
    parser.RecordErrorsTo(&error);
    parser.WriteLocationsTo(m_positions.get());
    if (parser.ParseFromString(m_text, &message)) return base::Ok{};
    const int line = std::max(error.line, 0), column = std::max(error.column, 0);
    m_stopped_at = {line, column};
    return base::invalid_argument(locate(line, column, syntax_cause(error.text)));
}

Text TextFile::locate(const FieldPath& path, const Text& cause) const {
    google::protobuf::TextFormat::ParseLocation found(0, 0);
    const auto* type = m_type;
    const auto* positions = m_positions.get();
    for (const FieldStep& step : path) {
        const auto* field = type && positions ? type->FindFieldByName(step.field) : nullptr;
        if (!field) break;
        const int index = field->is_repeated() ? static_cast<int>(step.index) : -1;
        if (const auto location = positions->GetLocation(field, index); location.line >= 0) found = location;
        type = field->message_type();
        positions = positions->GetTreeForNested(field, index);
    }
    return locate(found.line, found.column, cause);
}

// The tokenizer counts from 0, in bytes, with a tab stop at every eighth. Editors count characters from 1.
Text TextFile::locate(int line, int column, const Text& cause) const {
    constexpr int tab_width = 8;
    std::size_t at = 0;
    for (int skipped = 0; skipped < line && at < m_text.size(); ++at) skipped += m_text[at] == '\n';
    int characters = 1;
    for (int reached = 0; reached < column && at < m_text.size(); ++at) {
        reached += m_text[at] == '\t' ? tab_width - reached % tab_width : 1;
        characters += (m_text[at] & 0xc0) != 0x80;
    }
    return m_name + ":" + std::to_string(line + 1) + ":" + std::to_string(characters) + ": " + cause;
}

}  // namespace indoubt::lessons
