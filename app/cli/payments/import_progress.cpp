// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/import_progress.h"

#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <string_view>

#include "base/duration_text.h"
#include "cli/common/render.h"

namespace indoubt::cli {

namespace {

constexpr auto renewed_every = std::chrono::milliseconds(200);

volatile std::sig_atomic_t g_import_ended_by = 0, g_import_pays = 0;

void write_at_once(std::string_view text) { (void)!::write(STDERR_FILENO, text.data(), text.size()); }

void end_import(int signal) {
    std::signal(signal, SIG_DFL);
    if (g_import_pays == 0) {
        write_at_once("\nNothing was paid.\n");
        std::raise(signal);
        return;
    }
    g_import_ended_by = signal;
    write_at_once(
        "\n"
        "Stopping after the payments in progress; interrupt again to exit now. Import the file again to pay the rest; nothing is paid "
        "twice.\n");
}

}  // namespace

std::string progress_text(std::size_t done, std::size_t all, std::chrono::milliseconds since) {
    std::string text = fmt::format("{} of {}", count_text(done), counted(all, "payment"));
    const auto ms = static_cast<std::size_t>(since.count());
    if (done == 0 || ms < 500) return text;
    const std::size_t per_s = done * 1000 / ms;
    const std::size_t left_s = ((all - std::min(done, all)) * ms / done + 999) / 1000;
    return text + fmt::format(", {} per second, {} left", per_s > 0 ? count_text(per_s) : "less than 1",
                              base::duration_text(static_cast<std::int64_t>(left_s) * 1'000'000'000));
}

ProgressLine::ProgressLine() : m_wanted(::isatty(STDERR_FILENO) == 1) {}

void ImportProgress::begin(workload::ImportStage stage, std::size_t payments) {
    using workload::ImportStage;
    m_paying = stage == ImportStage::paying;
    if (m_paying) g_import_pays = 1;
    m_done = 0;
    m_all = payments;
    m_began = ProgressLine::Clock::now();
    switch (stage) {
        case ImportStage::accounts:
            return m_line.show("looking up the accounts of " + counted(payments, "payment"));
        case ImportStage::comparing:
            return m_line.show("checking whether " + counted(payments, "payment") + (payments == 1 ? " was" : " were") + " made before");
        case ImportStage::paying:
            return m_line.show(progress_text(0, payments, {}));
        case ImportStage::booking:
            return m_line.show("waiting until every bank has posted " + counted(payments, "payment"));
    }
}

void ImportProgress::one_more() {
    if (!m_paying) return;
    ++m_done;
    if (!m_line.is_old()) return;
    const auto since = ProgressLine::Clock::now() - m_began;
    m_line.show(progress_text(m_done, m_all, std::chrono::duration_cast<std::chrono::milliseconds>(since)));
}

void ProgressLine::show(const std::string& text) {
    if (!m_wanted) return;
    std::fflush(stdout);  // both streams may go to the same terminal
    tell("\r\033[K{}", text);
    m_shown = true;
    m_renewed = Clock::now();
}

bool ProgressLine::is_old() const { return Clock::now() - m_renewed > renewed_every; }

void ProgressLine::clear() {
    if (std::exchange(m_shown, false)) tell("\r\033[K");
}

void end_politely() {
    for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, end_import);
}

int ended_by() { return g_import_ended_by; }

}  // namespace indoubt::cli
