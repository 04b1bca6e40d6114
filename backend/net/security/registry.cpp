// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/security/registry.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <charconv>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "net/security/files.h"

namespace indoubt::security {
namespace {

constexpr std::string_view suffix = ".cluster";

// A home can be shared with other machines and containers, whose processes nobody here can see: one boot and one namespace of processes.
std::string where_processes_are() {
    std::string boot;
    std::ifstream("/proc/sys/kernel/random/boot_id") >> boot;
    std::error_code code;
    return boot + " " + std::filesystem::read_symlink("/proc/self/ns/pid", code).string();
}

std::string to_text(const RunningCluster& cluster) {
    std::string name = cluster.name;  // for people; a line of it would be no line of ours
    std::replace_if(name.begin(), name.end(), [](unsigned char c) { return c < 0x20; }, ' ');
    std::ostringstream out;
    out << "indoubt-cluster 1\n"
        << "name=" << name << "\nenvironment=" << cluster.environment << "\naddress=" << cluster.address
        << "\ntoken_file=" << cluster.token_file << "\ndata_directory=" << cluster.data_directory << "\npid=" << cluster.pid
        << "\npid_started=" << cluster.pid_started << "\nstarted_ns=" << cluster.started_ns << "\nprocesses=" << where_processes_are() << "\n";
    if (cluster.restored_copy) out << "restored_copy=1\n";
    return out.str();
}

template <class Number>
Number number(std::string_view text) {
    Number value{};
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

struct Entry {
    RunningCluster cluster;
    std::string processes;  // empty: of an earlier version
};

bool from_text(const std::string& text, Entry& entry) {
    RunningCluster& cluster = entry.cluster;
    std::istringstream in(text);
    std::string line;
    if (!std::getline(in, line) || line != "indoubt-cluster 1") return false;
    while (std::getline(in, line)) {
        const auto equals = line.find('=');
        if (equals == std::string::npos) return false;
        const std::string key = line.substr(0, equals), value = line.substr(equals + 1);
        if (key == "name") cluster.name = value;
        else if (key == "environment") cluster.environment = value;
        else if (key == "address") cluster.address = value;
        else if (key == "token_file") cluster.token_file = value;
        else if (key == "data_directory") cluster.data_directory = value;
        else if (key == "pid") cluster.pid = number<std::int64_t>(value);
        else if (key == "pid_started") cluster.pid_started = number<std::uint64_t>(value);
        else if (key == "started_ns") cluster.started_ns = number<std::int64_t>(value);
        else if (key == "restored_copy") cluster.restored_copy = value == "1";
        else if (key == "processes") entry.processes = value;
    }
    return cluster.pid > 0 && !cluster.address.empty() && !cluster.token_file.empty();
}

bool is_ours(const char* directory) {
    struct stat status {};
    return directory && *directory == '/' && ::stat(directory, &status) == 0 && status.st_uid == ::geteuid();
}

void read_entries(const std::filesystem::path& directory, bool here, std::vector<RunningCluster>& found) {
    std::error_code code;
    for (const auto& file : std::filesystem::directory_iterator(directory, code)) {
        if (file.path().extension() != suffix) continue;
        auto text = read_private_file(file.path(), 64 * 1024);
        Entry entry;
        if (!text || !from_text(*text, entry)) continue;
        if (!entry.processes.empty() && entry.processes != where_processes_are()) continue;
        RunningCluster& cluster = entry.cluster;
        const std::uint64_t started = process_started(cluster.pid);
        if (started == 0 || (cluster.pid_started != 0 && started != cluster.pid_started)) {
            std::error_code ignored;
            std::filesystem::remove(file.path(), ignored);
            continue;
        }
        cluster.here = here;
        const bool known = std::any_of(found.begin(), found.end(), [&](const auto& other) { return other.pid == cluster.pid && other.address == cluster.address && other.here != here; });
        if (!known) found.push_back(std::move(cluster));
    }
}

// Files that this cluster left when its machine stopped under it. Their processes cannot be looked up any more, but whoever registers holds
// the lock of the data directory: no other process serves it.
void remove_older(const std::filesystem::path& directory, const std::string& data_directory) {
    std::error_code code;
    for (const auto& file : std::filesystem::directory_iterator(directory, code)) {
        Entry entry;
        const auto text = file.path().extension() == suffix ? read_private_file(file.path(), 64 * 1024) : base::Result<std::string>(std::string());
        std::error_code ignored;
        if (text && from_text(*text, entry) && !data_directory.empty() && entry.cluster.data_directory == data_directory && entry.processes != where_processes_are())
            std::filesystem::remove(file.path(), ignored);
    }
}

}  // namespace

std::filesystem::path state_directory() {
    const char* state = std::getenv("XDG_STATE_HOME");
    return state && *state == '/' ? std::filesystem::path(state) / "indoubt" : home_directory();
}

std::filesystem::path home_directory() {
    const char* home = std::getenv("HOME");
    if (!is_ours(home)) {  // a service has none, and some ways to become root keep another user's
        const passwd* entry = ::getpwuid(::geteuid());
        home = entry ? entry->pw_dir : nullptr;
    }
    if (is_ours(home)) return std::filesystem::path(home) / ".local/state/indoubt";
    return std::filesystem::path("/tmp") / ("indoubt-" + std::to_string(::geteuid()));
}

std::filesystem::path runtime_directory() {
    if (const char* runtime = std::getenv("XDG_RUNTIME_DIR"); runtime && *runtime == '/') return std::filesystem::path(runtime) / "indoubt";
    return home_directory();
}

std::uint64_t process_started(std::int64_t pid) {
    std::ifstream file("/proc/" + std::to_string(pid) + "/stat");
    std::string text;
    if (!std::getline(file, text)) return 0;
    // The second field is the program's name in parentheses and may hold anything: count fields behind the last one.
    const auto close = text.rfind(')');
    if (close == std::string::npos) return 0;
    std::istringstream fields(text.substr(close + 1));
    std::string field;
    for (int i = 3; i <= 22 && fields >> field; ++i) {
        if (i == 3 && (field == "Z" || field == "X")) return 0;  // ended, and only not waited for
        if (i == 22) return number<std::uint64_t>(field);
    }
    return 0;
}

base::Result<Registration> Registration::enter(RunningCluster cluster) {
    static std::atomic<unsigned> count{0};  // several clusters may live in one process (tests)
    cluster.pid = ::getpid();
    cluster.pid_started = process_started(cluster.pid);
    const std::string name = std::to_string(cluster.pid) + "-" + std::to_string(++count) + "-" + std::to_string(cluster.pid_started) + std::string(suffix);
    std::vector<std::filesystem::path> directories{runtime_directory()}, files;
    if (home_directory() != directories.front()) directories.push_back(home_directory());
    base::Result<> last = base::Ok{};
    for (const auto& directory : directories) {
        last = make_private_directory(directory);
        if (!last) continue;
        remove_older(directory, cluster.data_directory);
        last = write_private_file(directory / name, to_text(cluster));
        if (last) files.push_back(directory / name);
    }
    if (files.empty()) return last.error();  // one is enough to be found
    return Registration(std::move(cluster), std::move(files));
}

base::Result<> Registration::end_restored_copy() {
    m_cluster.restored_copy = false;
    for (const auto& file : m_files)
        if (auto written = write_private_file(file, to_text(m_cluster)); !written) return written;
    return base::Ok{};
}

Registration::Registration(Registration&& other) noexcept : m_cluster(std::move(other.m_cluster)), m_files(std::exchange(other.m_files, {})) {}

Registration& Registration::operator=(Registration&& other) noexcept {
    std::swap(m_cluster, other.m_cluster);
    std::swap(m_files, other.m_files);
    return *this;
}

Registration::~Registration() {
    std::error_code ignored;
    for (const auto& file : m_files) std::filesystem::remove(file, ignored);
}

std::vector<RunningCluster> running_clusters() {
    std::vector<RunningCluster> found;
    read_entries(runtime_directory(), true, found);
    if (home_directory() != runtime_directory()) read_entries(home_directory(), false, found);
    std::sort(found.begin(), found.end(), [](const auto& a, const auto& b) { return a.started_ns > b.started_ns; });
    return found;
}

Text to_choose(const RunningCluster& cluster) {
    std::string address;
    for (const char c : cluster.address) address += c == '\'' ? "'\\''" : std::string(1, c);
    const bool plain = address.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:/._-+,@%=[]") == std::string::npos;
    const Text line = msg("%1  \"%2\", data in %3", plain ? address : "'" + address + "'", cluster.name, cluster.data_directory);
    return cluster.restored_copy ? msg("%1 (restored copy)", line) : line;
}

base::Result<RunningCluster> find_running_cluster() {
    auto found = running_clusters();
    if (std::any_of(found.begin(), found.end(), [](const auto& cluster) { return cluster.here; }))
        std::erase_if(found, [](const auto& cluster) { return !cluster.here; });
    if (found.empty())
        return base::not_found(msg("no cluster is running for this user; start the console (indoubt) or indoubtd, or specify a cluster "
                                   "with --connect"));
    if (found.size() == 1 && found.front().restored_copy)
        return base::not_found(msg("a restored copy is not chosen automatically until its restore is accepted; to use it, select it with "
                                   "--connect ADDRESS:") + "\n  " + to_choose(found.front()));
    if (found.size() == 1) return found.front();
    Text text = msg("%1 clusters are running for this user; select one with --connect ADDRESS or the INDOUBT_CONNECT environment "
                    "variable:", found.size());
    for (const auto& cluster : found) text += "\n  " + to_choose(cluster);
    return base::invalid_argument(text);
}

}  // namespace indoubt::security
