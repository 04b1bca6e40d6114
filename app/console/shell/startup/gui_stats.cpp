// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/gui_stats.h"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <ctime>

namespace indoubt::console::shell {

namespace {
using Clock = std::chrono::steady_clock;
constexpr auto knock_every = std::chrono::milliseconds(4);
constexpr std::size_t kept_max = 500'000;
std::int64_t threadCpuNs() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::int64_t{time.tv_sec} * 1'000'000'000 + time.tv_nsec;
}

double at(std::vector<float>& values, double share) {
    if (values.empty()) return 0;
    std::sort(values.begin(), values.end());
    return static_cast<double>(values[std::min(values.size() - 1, static_cast<std::size_t>(static_cast<double>(values.size()) * share))]);
}

bool wanted() { return qEnvironmentVariableIntValue("INDOUBT_GUI_STATS") == 1; }
}  // namespace

GuiStats::GuiStats(QObject* parent) : QObject(parent) {
    if (wanted()) start();
}

GuiStats::~GuiStats() {
    if (m_task) m_task->stop();
    if (wanted()) print();
}

void GuiStats::start() {
    if (m_task) return;
    m_printed = Clock::now();
    m_task.emplace(base::real_clock(), "gui-stats", knock_every, [this] { run(); }).start();
}

void GuiStats::run() {
    if (wanted() && Clock::now() - m_printed > std::chrono::seconds(10)) {
        print();
        m_printed = Clock::now();
    }
    if (!m_open.exchange(false)) return;
    const auto knocked = Clock::now();
    QMetaObject::invokeMethod(this, [this, knocked] {
        const float ms = std::chrono::duration<float, std::milli>(Clock::now() - knocked).count();
        {
            const std::lock_guard lock(m_mutex);
            const std::int64_t cpu = threadCpuNs();
            if (m_ms.size() < kept_max) {
                m_ms.push_back(ms);
                m_cpuMs.push_back(m_cpuNs ? static_cast<float>(cpu - m_cpuNs) / 1e6F : 0.0F);
            }
            m_cpuNs = cpu;
        }
        m_open = true;
    }, Qt::QueuedConnection);
}

void GuiStats::clear() {
    const std::lock_guard lock(m_mutex);
    m_ms.clear();
    m_cpuMs.clear();
}

BusyStretches GuiStats::summary() const {
    std::vector<float> wall, cpu;
    {
        const std::lock_guard lock(m_mutex);
        wall = m_ms;
        cpu = m_cpuMs;
    }
    BusyStretches summary;
    summary.knocks = wall.size();
    summary.p50Ms = at(wall, 0.5);
    summary.p99Ms = at(wall, 0.99);
    summary.p999Ms = at(wall, 0.999);
    summary.worstMs = at(wall, 1);
    summary.cpuP99Ms = at(cpu, 0.99);
    summary.cpuWorstMs = at(cpu, 1);
    return summary;
}

void GuiStats::print() const {
    const auto s = summary();
    std::fprintf(stderr, "gui thread busy: %zu knocks, p50 %.2f ms, p99 %.2f ms, worst %.2f ms; own work p99 %.2f ms, worst %.2f ms\n", s.knocks, s.p50Ms, s.p99Ms, s.worstMs, s.cpuP99Ms, s.cpuWorstMs);
}

}  // namespace indoubt::console::shell
