// SPDX-License-Identifier: GPL-3.0-or-later
#include "xa/databases/terminal_password.h"

#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

#include <csignal>

namespace indoubt::databases {

namespace {

constexpr char interrupt = 3;  // Ctrl+C

void say(int terminal, const std::string& text) {
    if (::write(terminal, text.data(), text.size()) < 0) return;  // there is no other place to report this
}

}  // namespace

std::optional<std::string> terminal_password(const std::string& whose) {
    if (::isatty(STDERR_FILENO) == 0) return std::nullopt;
    const int terminal = ::open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
    if (terminal < 0) return std::nullopt;
    termios usual{};
    std::string typed;
    // The kernel stops a background process that reads from its terminal.
    if (::tcgetpgrp(terminal) == ::getpgrp() && ::tcgetattr(terminal, &usual) == 0) {
        // A signal could end the program while echo is off, so Ctrl+C is read as a character that ends the line.
        termios quiet = usual;
        quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO | ISIG);
        quiet.c_lflag |= ICANON;
        quiet.c_cc[VEOL] = interrupt;
        ::tcsetattr(terminal, TCSAFLUSH, &quiet);
        say(terminal, "Password for " + whose + " (press Enter to skip this server): ");
        char letter = 0;
        while (::read(terminal, &letter, 1) == 1 && letter != '\n' && letter != interrupt) typed += letter;
        say(terminal, "\n");
        ::tcsetattr(terminal, TCSAFLUSH, &usual);
        if (letter == interrupt) {
            typed.clear();
            ::kill(::getpid(), SIGINT);
        }
    }
    ::close(terminal);
    return typed.empty() ? std::nullopt : std::optional(typed);
}

}  // namespace indoubt::databases
