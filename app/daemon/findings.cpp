// SPDX-License-Identifier: GPL-3.0-or-later
#include "daemon/findings.h"

#include "base/shown_text.h"
#include "base/strings.h"
#include "cluster/distributed/host/stopped_host.h"
#include "cluster/examine/stopped_cluster.h"

namespace indoubt {

backup::DirectoryExamination examine_own_directory(const std::filesystem::path& data, const std::string& cluster_file) {
    if (cluster_file.empty()) return cluster::examine_directory(data);
    const auto file = hosts::ClusterFile::read(cluster_file);
    if (!file) return {.refusal = file.error().message};
    return cluster::examine_host(*file, cluster_file, data.empty() ? file->directory / "data" : data);
}

std::string findings_after_refusal(const std::filesystem::path& data, const std::string& cluster_file) {
    const auto examination = examine_own_directory(data, cluster_file);
    if (examination.running) return {};
    std::string shown;
    const std::string text = backup::findings_text(examination.findings).english();
    for (const std::string_view line : base::split_terminated(text, '\n')) shown += base::shown(line) + "\n";
    return shown;
}

}  // namespace indoubt
