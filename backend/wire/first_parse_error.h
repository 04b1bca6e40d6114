// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the first error that protobuf's text parser reports.
#pragma once
#include <google/protobuf/io/tokenizer.h>
#include <google/protobuf/stubs/common.h>

#include <string>

namespace indoubt::wire {

class FirstParseError final : public google::protobuf::io::ErrorCollector {
  public:
#if GOOGLE_PROTOBUF_VERSION >= 4022000  // Protobuf 22 added RecordError, and 26 removed AddError.
    void RecordError(int at_line, int at_column, absl::string_view message) override {
#else
    void AddError(int at_line, int at_column, const std::string& message) override {
#endif
        if (!text.empty()) return;
        line = at_line;
        column = at_column;
        text = std::string(message);
    }

    int line = 0;  // Both count from 0. The line is -1 if the error has no position.
    int column = 0;
    std::string text;
};

}  // namespace indoubt::wire
