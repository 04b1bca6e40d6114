// SPDX-License-Identifier: GPL-3.0-or-later
// `cluster demo` runs and supervises three hosts and three etcd members on loopback.
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstring>
#include <map>
#include <random>
#include <thread>

#include "base/child_process.h"
#include "base/shell_command.h"
#include "base/strings.h"
#include "cli/common/render.h"
#include "cli/hosts/cluster_commands.h"
#include "client/maintenance/daemon_process.h"
#include "net/hosts/file_names.h"
#include "net/hosts/setup.h"
#include "net/security/host_port.h"

namespace indoubt::cli {
namespace demo {
namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

constexpr int host_count = 3, ports_per_host = 10, port_count = host_count * ports_per_host;
constexpr auto start_timeout = std::chrono::minutes(2);
constexpr auto poll_interval = std::chrono::milliseconds(200);
constexpr const char* loopback = "127.0.0.1";

std::atomic<bool> stop_requested{false};

struct Options {
    std::string directory;
    int port = 0;
    int restart_seconds = 20;
};

base::Result<std::string> find_etcd() {
    const char* path = std::getenv("PATH");
    for (const std::string_view folder : base::split_terminated(path ? path : "", ':')) {
        std::error_code error;
        const fs::path program = fs::absolute(fs::path(folder) / "etcd", error);
        if (fs::is_regular_file(program, error) && ::access(program.c_str(), X_OK) == 0) return program.string();
    }
    return base::not_found("the demo needs etcd, which is not on the PATH; on Debian, run `sudo apt install etcd-server`");
}

base::Result<int> check_ports(int first) {
    for (int port = first; port < first + port_count; ++port)
        if (const int error = security::bind_error(loopback, port))
            return base::failed_precondition(
                fmt::format("cannot use port {}: {}; choose other ports with --port", port, std::strerror(error)));
    return first;
}

// The ports lie below the ephemeral range, so that no outgoing connection takes one while its host is down.
base::Result<int> find_ports() {
    std::random_device random;
    for (int attempt = 1;; ++attempt)
        if (auto first = check_ports(10'000 + port_count * static_cast<int>(random() % 300)); first || attempt == 50) return first;
}

struct Server {
    std::vector<std::string> command;
    fs::path log;
    base::ChildProcess process;
    std::optional<Clock::time_point> restart_at;
};

class Demo {
  public:
    Demo(Context& context, Options options) : m_context(context), m_options(std::move(options)) {}
    ~Demo() {
        for (const auto& host : m_cluster.hosts) m_servers[host.name].process.stop();
        // An orderly stop of etcd would wait for members that have already gone.
        for (auto& [name, server] : m_servers) server.process.kill();
        std::error_code error;
        if (!m_temporary.empty()) fs::remove_all(m_temporary, error);
    }
    Demo(const Demo&) = delete;
    Demo& operator=(const Demo&) = delete;

    base::Result<> run() {
        const auto etcd = find_etcd();
        if (!etcd) return etcd.error();
        if (auto created = create_files(); !created) return created;
        m_context.message("Starting three hosts and etcd in " + m_cluster.directory.string());
        for (const auto& host : m_cluster.hosts) {
            const fs::path folder = m_cluster.directory / host.name;
            define("etcd on " + host.name, {*etcd, "--config-file", folder / hosts::file_names::etcd_config}, folder / "etcd.log");
            define(host.name, {maintenance::daemon_path(), "--cluster", folder / hosts::file_names::cluster}, folder / "indoubtd.log");
        }
        for (auto& [name, server] : m_servers)
            if (auto started = start(server); !started) return started;
        if (auto up = wait_until_ready(); !up && !stop_requested) return up;
        if (!stop_requested) print_instructions();
        for (; !stop_requested; std::this_thread::sleep_for(poll_interval))
            for (auto& [name, server] : m_servers)
                if (auto supervised = supervise(name, server); !supervised) return supervised;
        return base::Ok{};
    }

  private:
    std::string cluster_file() const { return m_cluster.directory / hosts::file_names::cluster; }
    std::string token_file() const { return m_cluster.directory / hosts::file_names::owner_token; }

    base::Result<> create_files() {
        const auto port = m_options.port == 0 ? find_ports() : check_ports(m_options.port);
        if (!port) return port.error();
        hosts::Setup setup{.directory = m_options.directory, .etcd = true, .environment = "sandbox", .name = "Demo cluster"};
        if (setup.directory.empty()) {
            std::error_code error;
            std::string name = fs::temp_directory_path(error) / "indoubt-demo-XXXXXX";
            if (!::mkdtemp(name.data()))
                return base::invalid_argument(
                    fmt::format("cannot create {}: {}; choose another directory with --dir", name, std::strerror(errno)));
            setup.directory = m_temporary = name;
        }
        for (int i = 0; i < host_count; ++i) setup.hosts.push_back({"h" + std::to_string(i + 1), loopback, *port + i * ports_per_host});
        const auto cluster = hosts::create_cluster(setup, now_ns());
        if (!cluster) return cluster.error();
        m_cluster = *cluster;
        return base::Ok{};
    }

    void define(const std::string& name, std::vector<std::string> command, const fs::path& log) {
        m_servers[name].command = std::move(command);
        m_servers[name].log = log;
    }
    base::Result<> start(Server& server) const {
        return server.process.start(server.command,
                                    {.output = server.log, .directory = m_cluster.directory, .parent_death_signal = SIGTERM});
    }

    // What keeps the gateway at `address` from serving payments, or an empty string.
    std::string obstacle(const std::string& address) const {
        const auto connection = client::connect({{address, token_file(), cluster_file()}});
        const auto info = connection ? (*connection)->info() : connection.error();
        if (!info) return info.error().message;
        for (const auto& host : info->hosts)
            for (const Text& problem :
                 {host.problem, host.etcd_problem, host.broken_links.empty() ? Text{} : host.broken_links.front().why})
                if (!problem.empty()) return host.name + ": " + problem.english();
        for (const auto& node : info->nodes)
            if (node.state != "up") return "node " + node.node.name() + " is " + node.state;
        return std::ranges::any_of(info->hosts, &view::HostFacts::primary) ? "" : "there is no primary gateway";
    }

    base::Result<> wait_until_ready() {
        const auto deadline = Clock::now() + start_timeout;
        for (const std::string& gateway : m_cluster.gateway_addresses())
            for (std::string problem; !stop_requested && !(problem = obstacle(gateway)).empty();
                 std::this_thread::sleep_for(poll_interval)) {
                for (auto& [name, server] : m_servers)
                    if (!server.process.running())
                        return base::failed_precondition(name + " did not start: " + maintenance::last_output_line(server.log));
                if (Clock::now() > deadline) return base::failed_precondition("the demo cluster did not become ready: " + problem);
            }
        return base::Ok{};
    }

    void print_instructions() const {
        Json list = Json::array();
        Table table({{"HOST"}, {"PID"}, {"NODES"}, {"GATEWAY"}, {"ETCD"}});
        for (const auto& host : m_cluster.hosts) {
            const pid_t pid = m_servers.at(host.name).process.pid();
            list.push_back({{"name", host.name}, {"pid", pid}});
            table.row({host.name, std::to_string(pid), join(names_of(host.nodes), ", "), host.gateway ? host.gateway_address() : "-",
                       host.etcd_client_address()});
        }
        if (m_context.json) {
            const Json ready{{"ready", true}, {"cluster_file", cluster_file()}, {"token_file", token_file()}, {"hosts", list}};
            say_json(ready.dump(-1, ' ', false, Json::error_handler_t::replace));
        } else {
            table.print();
            say("\n"
                "The demo cluster is ready. Connect from another terminal:\n"
                "  {}\n"
                "  {}\n"
                "Kill a host in the console's Lab, or with `kill -9 PID`. It restarts after {} s.\n"
                "Press Ctrl+C to stop the cluster{}.\n",
                base::command_text("indoubt --cluster {}", cluster_file()),
                base::command_text("indoubtctl --cluster {} cluster check", cluster_file()), m_options.restart_seconds,
                m_temporary.empty() ? "" : " and delete its data");
        }
        std::fflush(stdout);
    }

    base::Result<> supervise(const std::string& name, Server& server) const {
        if (server.process.running() || stop_requested) return base::Ok{};
        if (!server.restart_at) {
            server.restart_at = Clock::now() + std::chrono::seconds(m_options.restart_seconds);
            m_context.message(fmt::format("{} has stopped and will restart in {} s. Its log is {}", name, m_options.restart_seconds,
                                          server.log.string()));
        }
        if (Clock::now() < *server.restart_at) return base::Ok{};
        server.restart_at.reset();
        auto started = start(server);
        if (started) m_context.message(fmt::format("Restarted {} as process {}.", name, server.process.pid()));
        return started;
    }

    Context& m_context;
    const Options m_options;
    fs::path m_temporary;
    hosts::ClusterFile m_cluster;
    std::map<std::string, Server> m_servers;
};

}  // namespace
}  // namespace demo

void add_cluster_demo(CLI::App& group, Context& context) {
    auto options = std::make_shared<demo::Options>();
    auto* command = group.add_subcommand("demo", "Run a sandbox of three hosts and etcd on this machine until it is interrupted");
    command->add_option("--dir", options->directory, "a new directory in which to keep its files (default: a temporary one)")
        ->type_name("DIRECTORY");
    command->add_option("--port", options->port, "the first of 30 loopback ports (default: any that are free)")
        ->check(CLI::Range(1, 65536 - demo::port_count));
    command->add_option("--restart-seconds", options->restart_seconds, "how long a killed host stays down")
        ->check(CLI::Range(1, 86'400))
        ->capture_default_str();
    command->callback([&context, options] {
        for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) std::signal(number, [](int) { demo::stop_requested = true; });
        const auto outcome = demo::Demo(context, *options).run();
        context.take(outcome);
    });
}

}  // namespace indoubt::cli
