// SPDX-License-Identifier: GPL-3.0-or-later
// The progress of an import, as one terminal line that is updated in place. It goes to stderr, so that it does not mix with redirected
// results or --json output. It is omitted if stderr is not a terminal. One thread.
#pragma once
#include <chrono>
#include <string>

#include "client/import/importer.h"

namespace indoubt::cli {

// "12,400 of 100,000 payments, 3,100 a second, 28 s left"
std::string progress_text(std::size_t done, std::size_t all, std::chrono::milliseconds since);

class ProgressLine {
  public:
    using Clock = std::chrono::steady_clock;
    ProgressLine();
    ~ProgressLine() { clear(); }
    void show(const std::string& text);
    bool is_old() const;  // an update is due
    void clear();         // before anything else is printed

  private:
    const bool m_wanted;
    bool m_shown = false;
    Clock::time_point m_renewed;
};

class ImportProgress {
  public:
    void begin(workload::ImportStage stage, std::size_t payments);
    void one_more();
    void clear() { m_line.clear(); }

  private:
    ProgressLine m_line;
    bool m_paying = false;
    std::size_t m_done = 0, m_all = 0;
    ProgressLine::Clock::time_point m_began;
};

// Handles Ctrl+C and termination requests. Before the first payment, a signal ends the program as usual. Afterwards, the first signal is
// reported at once and keeps the import from starting further payments, and the second ends the program.
void end_politely();
int ended_by();  // the signal; 0: none came

}  // namespace indoubt::cli
