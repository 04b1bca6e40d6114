// SPDX-License-Identifier: GPL-3.0-or-later
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <thread>

#include "alerts/channels/send.h"
#include "base/spawn.h"
#include "base/strings.h"
#include "base/text.h"

namespace indoubt::channels {

namespace {

using MailClock = std::chrono::steady_clock;

// Also searches the usual locations, because a service's PATH often lacks /usr/sbin.
std::string find_sendmail() {
    const char* path = std::getenv("PATH");
    const std::string places = std::string(path ? path : "") + ":/usr/sbin:/usr/lib";
    for (const std::string_view place : base::words_in(places, ":"))
        if (std::string file = std::string(place) + "/sendmail"; place.front() == '/' && ::access(file.c_str(), X_OK) == 0) return file;
    return {};
}

bool write_all(int socket, std::string_view text, MailClock::time_point until, const std::atomic<bool>& stop) {
    while (!text.empty()) {
        pollfd ready{socket, POLLOUT, 0};
        if (stop || MailClock::now() > until) return false;
        if (::poll(&ready, 1, 100) <= 0) continue;
        const ssize_t sent = ::send(socket, text.data(), text.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
        if (sent < 0 && errno != EAGAIN && errno != EINTR) return false;
        if (sent > 0) text.remove_prefix(static_cast<std::size_t>(sent));
    }
    return true;
}

// Waits for the program. Unless it succeeds, this also kills its children, such as Postfix's postdrop, which retries forever.
base::Result<> finish(const std::string& program, pid_t child, MailClock::time_point until, const std::atomic<bool>& stop) {
    siginfo_t end{};
    // WNOWAIT keeps the ID of the process group reserved until the group has been killed.
    while (::waitid(P_PID, static_cast<id_t>(child), &end, WEXITED | WNOHANG | WNOWAIT) == 0) {
        if (end.si_pid == 0 && !stop && MailClock::now() <= until) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
            continue;
        }
        const bool accepted = end.si_code == CLD_EXITED && end.si_status == 0;
        if (!accepted) ::kill(-child, SIGKILL);  // After a success, a child may still be delivering the mail.
        ::waitpid(child, nullptr, 0);
        if (accepted) break;
        if (end.si_code == CLD_EXITED) return base::unavailable(msg("mail: %1 failed with exit code %2", program, end.si_status));
        if (end.si_pid != 0) return base::unavailable(msg("mail: %1 was terminated by a signal", program));
        if (stop) return base::unavailable(msg("mail: the cluster is stopping"));
        return base::unavailable(msg("mail: %1 timed out after %2 seconds", program, answer_most_s));
    }
    return base::Ok{};
}

}  // namespace

base::Result<> mail(const std::vector<std::string>& to, const Message& message, const std::atomic<bool>& stop, const std::string& from) {
    const std::string program = find_sendmail();
    if (program.empty())
        return base::failed_precondition(
            msg("mail: sendmail not found; set an SMTP server with `indoubtctl channel set --smtp`, or install a mail transfer agent"));
    // Standard input is a socket, so that writing after the program has exited returns an error instead of raising SIGPIPE.
    int ends[2];
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return base::unavailable(msg("mail: %1", std::strerror(errno)));
    // -t takes the recipients from the headers, and -i ignores lone dots.
    const auto child = base::spawn({program, "-t", "-i"}, {.input = ends[1], .output = "/dev/null", .own_group = true});
    ::close(ends[1]);
    const auto until = MailClock::now() + std::chrono::seconds(answer_most_s);
    const bool written = child && write_all(ends[0], as_mail(message, to, from), until, stop);
    ::close(ends[0]);
    if (!child) return base::unavailable(msg("mail: cannot start %1", program));
    if (auto ended = finish(program, *child, until, stop); !ended) return ended;
    if (!written) return base::unavailable(msg("mail: %1 did not read the complete message", program));
    return base::Ok{};
}

Attempt send_mail(const rules::ChannelSettings& settings, const Message& message, const std::atomic<bool>& stop) {
    if (!settings.smtp.empty()) return send_smtp(settings, message, stop);
    const auto sent = mail(settings.mail, message, stop, settings.mail_from);
    if (sent || stop || sent.error().code != base::ErrorCode::unavailable || ::prctl(PR_GET_NO_NEW_PRIVS, 0L, 0L, 0L, 0L) != 1)
        return {sent};
    return {
        base::unavailable(msg("%1. The cluster runs with NoNewPrivileges, which blocks the sendmail of Postfix and Exim; use `indoubtctl "
                              "channel set --smtp smtp://localhost`",
                              sent.error().message))};
}

}  // namespace indoubt::channels
