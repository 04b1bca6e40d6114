// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster that runs already comes first: one more would hide it from whoever looks for "the" cluster.
#include <algorithm>
#include <filesystem>

#include "feed/text/wording.h"
#include "shell/main_window.h"
#include "shell/startup/start_page.h"
#include "ui/widgets/environment_band.h"

namespace indoubt::console::shell {

void MainWindow::offerOrStart() {
    m_failure.reset();
    if (m_options.connectTarget.isEmpty() && !m_options.ownCluster) m_running = client::running();
    m_running.empty() ? startCluster() : showRunning();
}

void MainWindow::showRunning() {
    const auto ours = std::any_of(m_running.begin(), m_running.end(), [](const auto& cluster) {
        std::error_code error;
        return std::filesystem::equivalent(cluster.data_directory, defaultDataDirectory().toStdString(), error) && !error;
    });
    m_startPage->showRunning(m_running, ours);
    showStartPage();
    m_band->setUnknown(tr("NOT CONNECTED"));
    m_band->setCluster({}, {});
    m_band->setPerson({}, {});
    setWindowTitle(tr("no cluster chosen yet"));
}

void MainWindow::watchRunning(const client::Connection& running) {
    m_options.connectTarget = feed::exact(running.target);
    m_options.tokenFile = feed::exact(running.token_file);
    startCluster();
}

}  // namespace indoubt::console::shell
