// SPDX-License-Identifier: GPL-3.0-or-later
// Output to a path that a user has chosen.
#pragma once
#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"

namespace indoubt::base {

struct OutputOptions {
    bool secret = false;       // A regular file must be new, and only its owner may read it.
    bool interactive = false;  // Fail if a pipe has no reader (ErrorCode::unavailable) or its reader stalls, instead of waiting.
    bool is_public = false;    // It has no data of customers, so other users may read a new file as far as the umask allows.
};

// Symbolic links are followed. Pipes, devices and inherited descriptors are written directly. A regular file is replaced atomically and
// keeps its owner and permissions; where that is not permitted, it is overwritten in place. Errors give the cause without the path.
class OutputFile {
  public:
    // Checks that the path can be written. No file is created or changed before the first write.
    static Result<std::unique_ptr<OutputFile>> open(const std::string& path, OutputOptions options = {});
    OutputFile(const OutputFile&) = delete;
    OutputFile& operator=(const OutputFile&) = delete;
    ~OutputFile();  // Discards an uncommitted replacement.

    // Buffered. Returns false once a write has failed; commit() then reports the cause.
    bool append(std::string_view bytes);
    Result<> commit();

  private:
    explicit OutputFile(OutputOptions options) : m_options(options) {}
    // These return 0 or an errno value.
    int prepare(const std::string& path);
    int create_draft();
    int write(std::string_view bytes);
    int replace_target();
    void discard();

    OutputOptions m_options;
    std::string m_target, m_draft, m_buffer;
    int m_descriptor = -1, m_error = 0;
    bool m_must_truncate = false;
};

Result<> write_output(const std::string& path, std::string_view content, OutputOptions options = {});

}  // namespace indoubt::base
