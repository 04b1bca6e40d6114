// SPDX-License-Identifier: GPL-3.0-or-later
// lesson serve: connects a classroom to the HTTP server. Its JSON is private to resources/classroom/classroom.js.
#include <fmt/chrono.h>
#include <poll.h>
#include <unistd.h>

#include <csignal>
#include <sstream>

#include "base/output_file.h"
#include "cli/lab/lesson_class.h"
#include "lessons/classroom/assets.h"
#include "lessons/classroom/classroom.h"
#include "lessons/figure/built_in_catalog.h"
#include "lessons/figure/html_assets.h"
#include "net/http/server.h"
#include "net/security/files.h"
#include "net/security/host_port.h"
#include "net/security/registry.h"

namespace indoubt::cli {

namespace {

constexpr int classroom_port = 7480;

struct ClassroomOptions {
    std::vector<std::string> lessons;
    std::string listen = "127.0.0.1", results;
    bool self_paced = false, from_console = false;
};

std::string classroom_document() {
    const Text offline = msg("The trainer's computer does not answer. Your moves are kept in this browser.");
    const auto in = [&](const char* language) { return lessons::HtmlParts(lessons::built_in_catalog(language)).html_of(offline); };
    return fmt::format(R"(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>Indoubt</title>
<link rel="icon" href="data:,"><link rel="stylesheet" href="classroom.css"><script defer src="classroom.js"></script></head>
<body><noscript>The classroom needs JavaScript.</noscript><p id="notice" role="alert" data-en="{}" data-zh_cn="{}"></p>
<div id="page"></div><p id="spoken" aria-live="polite"></p></body></html>
)",
                       in("en"), in("zh_CN"));
}

bool is_this_computer(std::string address) {
    if (const std::string mapped = "::ffff:"; address.starts_with(mapped)) address.erase(0, mapped.size());
    static const std::vector<std::string> own = lessons::interface_addresses();
    return security::is_loopback(address) || std::ranges::count(own, address) > 0;
}

std::optional<lessons::ClassRequest> class_request(const http::Request& request) {
    // A page of another site cannot send this type without permission, so it cannot guess codes through a student's browser.
    if (request.header("Content-Type") != "application/json") return {};
    const auto flat = [](int depth, Json::parse_event_t, const Json&) { return depth <= 1; };
    try {
        const Json json = Json::parse(request.body, flat);
        return lessons::ClassRequest{.token = json.value("token", ""),
                                     .action = json.value("action", ""),
                                     .value = json.value("value", ""),
                                     .lesson = json.value("lesson", ""),
                                     .bookmark = json.value("run", ""),
                                     .name = json.value("name", ""),
                                     .language = json.value("language", ""),
                                     .node = json.value("node", ""),
                                     .address = request.peer,
                                     .inspecting = json.value("inspecting", false),
                                     .from_this_computer = is_this_computer(request.peer),
                                     .from_link = json.value("borrowed", false),
                                     .width = json.value("width", 1366.0),
                                     .height = json.value("height", 660.0)};
    } catch (const Json::exception&) {
        return {};
    }
}

http::Response classroom_refusal(int status, const Text& why) { return {status, "text/plain; charset=utf-8", why.english()}; }

http::Response classroom_response(lessons::Classroom& room, const http::Request& request) {
    const std::string route = request.method + " " + request.path;
    if (route == "GET /") return {200, "text/html; charset=utf-8", classroom_document()};
    if (route == "GET /classroom.js") return {200, "text/javascript; charset=utf-8", std::string(lessons::classroom_js())};
    if (route == "GET /classroom.css")
        return {200, "text/css; charset=utf-8", std::string(lessons::lesson_style).append(lessons::classroom_css())};
    if (route != "POST /play") return classroom_refusal(404, "there is no such page");
    const auto parsed = class_request(request);
    if (!parsed) return classroom_refusal(400, "this is not a request of the classroom's page");
    const lessons::ClassReply reply = room.handle(*parsed);
    if (reply.too_fast) return classroom_refusal(429, "too many requests; repeat this one in a moment");
    const Json json{{"html", reply.html},   {"notice", reply.notice},         {"succeeded", reply.succeeded},
                    {"waits", reply.waits}, {"token", reply.token},           {"run", reply.bookmark},
                    {"node", reply.node},   {"trace_hash", reply.trace_hash}, {"file_name", reply.file_name},
                    {"file", reply.file}};
    return {200, "application/json", json.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

base::Result<std::unique_ptr<http::Server>> listen_for_class(lessons::Classroom& room, const std::string& listen) {
    const auto serve = [&room](const http::ExchangePtr& exchange) {
        exchange->run(http::Exchange::On::worker, [&room, exchange] { exchange->respond(classroom_response(room, exchange->request())); });
    };
    const http::Handlers handlers{serve, classroom_refusal};
    const http::ServerOptions options{
        .option = "--listen",
        .body_bytes = 128 << 10,
        .requires_tls = false,
        .headers = {
            {"Content-Security-Policy", "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src data:; frame-ancestors 'none'"},
            {"X-Content-Type-Options", "nosniff"},
            {"Cache-Control", "no-store"}}};
    if (listen.find(':') != std::string::npos && !listen.ends_with(']')) return http::Server::start(listen, {}, handlers, options);
    // Browsers keep the runs for each port, so the usual one is preferred.
    if (auto server = http::Server::start(fmt::format("{}:{}", listen, classroom_port), {}, handlers, options)) return server;
    return http::Server::start(listen + ":0", {}, handlers, options);
}

// Each character shows two modules, in black on white whatever the terminal's colours are.
void print_qr_code(const std::vector<std::string>& rows) {
    for (std::size_t y = 0; y < rows.size(); y += 2) {
        std::string line;
        for (std::size_t x = 0; x < rows.size(); ++x) {
            const bool upper = rows[y][x] == '1', lower = y + 1 < rows.size() && rows[y + 1][x] == '1';
            line += upper ? (lower ? "█" : "▀") : (lower ? "▄" : " ");
        }
        say("\033[30;107m{}\033[0m\n", line);
    }
}

// Keeps the results in a file, so that they outlast the terminal and the process.
class ResultsFile {
  public:
    static base::Result<ResultsFile> open(std::string path, const std::string& code) {
        if (path.empty()) {
            const auto folder = security::home_directory() / "classes";
            if (auto made = security::make_private_directory(folder); !made) return made.error();
            path = folder / fmt::format("results-{:%F}-{}.csv", fmt::localtime(std::time(nullptr)), code);
        }
        if (std::error_code ignored; std::filesystem::is_regular_file(path, ignored) && !std::filesystem::is_empty(path, ignored))
            return base::invalid_argument(msg("%1 already exists; choose a new file, so that no results are lost", path));
        const auto writable = base::OutputFile::open(path, {.interactive = true});
        if (!writable) return base::invalid_argument(msg("cannot write %1: %2", path, writable.error().message));
        return ResultsFile(std::move(path));
    }
    const std::string& path() const { return m_path; }

    // A failure is reported once, and the next call tries again.
    void update(const std::string& results) {
        if (results == m_written) return;
        const auto written = base::write_output(m_path, results, {.interactive = true});
        if (written) m_written = results;
        if (!std::exchange(m_failing, !written) && !written) tell("cannot write {}: {}\n", m_path, written.error().message);
    }

  private:
    explicit ResultsFile(std::string path) : m_path(std::move(path)) {}
    std::string m_path, m_written;
    bool m_failing = false;
};

// The console writes "PAGE LESSON" on a line when the trainer reveals an answer in its window.
void read_reveals(lessons::Classroom& room, std::string& unread) {
    std::array<char, 4096> bytes{};
    pollfd input{STDIN_FILENO, POLLIN, 0};
    const ssize_t count = ::poll(&input, 1, 0) > 0 ? ::read(STDIN_FILENO, bytes.data(), bytes.size()) : 0;
    unread.append(bytes.data(), static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    for (std::size_t end = unread.find('\n'); end != std::string::npos; end = unread.find('\n')) {
        std::istringstream line(unread.substr(0, end));
        unread.erase(0, end + 1);
        lessons::QuestionId question;
        if (line >> question.second && std::getline(line.ignore(), question.first)) room.reveal(question);
    }
}

// A hangup also ends the class in order, unless nohup has asked to ignore it.
sigset_t signals_that_end_a_class() {
    sigset_t ends;
    sigemptyset(&ends);
    for (const int signal : {SIGINT, SIGTERM}) sigaddset(&ends, signal);
    struct sigaction hangup {};
    if (::sigaction(SIGHUP, nullptr, &hangup) == 0 && hangup.sa_handler != SIG_IGN) sigaddset(&ends, SIGHUP);
    return ends;
}

void serve_class(Context& context, const ClassroomOptions& options) {
    const auto opened = lessons::Classroom::open(options.lessons, base::real_clock());
    if (!context.take(opened)) return;
    lessons::Classroom& room = **opened;
    room.set_self_paced(options.self_paced);
    auto results = ResultsFile::open(options.results, room.code());
    if (!options.results.empty() && !context.take(results)) return;
    if (!results) tell("The results will not be saved, so export them from the class page: {}\n", results.error().message);
    const sigset_t ends = signals_that_end_a_class();
    ::pthread_sigmask(SIG_BLOCK, &ends, nullptr);  // The server's threads inherit the mask.
    auto server = listen_for_class(room, options.listen);
    if (!context.take(server)) return;
    const auto place = security::HostPort::parse((*server)->url().substr(std::string_view("http://").size()));
    if (!context.take(place)) return;
    const lessons::JoinAddress address = lessons::join_address(place->host, place->port, room.code());
    room.set_address(address);
    // Loopback still works when this computer gets another address.
    const std::string trainer = (place->host == "0.0.0.0" ? fmt::format("http://127.0.0.1:{}/", place->port) : address.urls.front()) +
                                "#trainer=" + room.trainer_token();
    if (context.json) {
        context.print({{"urls", address.urls},
                       {"code", room.code()},
                       {"trainer_url", trainer},
                       {"local_only", address.local_only},
                       {"lessons", room.lesson_names()},
                       {"results_file", results ? Json(results->path()) : Json()},
                       {"qr", address.qr}});
    } else {
        if (is_terminal(stdout)) print_qr_code(address.qr);
        for (const std::string& url : address.urls) say("Address:    {}\n", url);
        say("Join code:  {}\nClass page: {}\n", room.code(), trainer);
        if (results) say("Results:    {}\n", results->path());
        if (address.local_only)
            say("Only browsers on this computer can join. For a class, connect to its network and use --listen 0.0.0.0.\n");
        say("Ctrl+C stops the class and prints its results.\n");
    }
    std::fflush(stdout);
    constexpr timespec interval{0, 200'000'000};
    std::string unread;
    int signal = 0;
    while (signal <= 0) {
        signal = ::sigtimedwait(&ends, nullptr, &interval);
        if (signal > 0) server->reset();
        if (options.from_console) read_reveals(room, unread);
        if (results) results->update(room.results({.spreadsheet = true}));
    }
    if (!context.json && signal != SIGHUP) say("\n{}", Document{room.results()});
}

}  // namespace

void add_lesson_serve(CLI::App& lesson, Context& context) {
    auto options = std::make_shared<ClassroomOptions>();
    auto* serve = lesson.add_subcommand("serve", "serve the course to a class, whose students play it in their browsers");
    serve->add_option("lessons", options->lessons, "the built-in lessons or lesson files to serve (default: the whole course)")
        ->type_name("NAME|FILE");
    serve
        ->add_option("--listen", options->listen,
                     "the address to listen on; 0.0.0.0 lets other computers join (default: 127.0.0.1, port 7480 if it is free)")
        ->type_name("HOST[:PORT]");
    serve->add_flag("--self-paced", options->self_paced,
                    "reveal an answer to each student who has answered, without waiting for the trainer");
    serve
        ->add_option("--results", options->results,
                     "a new CSV file in which to keep the results (default: a new one in ~/.local/state/indoubt/classes)")
        ->type_name("FILE");
    serve->add_flag("--from-console", options->from_console, "read the answers to reveal from the standard input")->group("");
    serve->callback([&context, options] { serve_class(context, *options); });
}

}  // namespace indoubt::cli
