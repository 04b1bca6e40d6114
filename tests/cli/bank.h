// SPDX-License-Identifier: GPL-3.0-or-later
// A daemon with a payer at A and a shop at B, and short forms of the commands that tests of payment rules repeat.
#pragma once
#include "cli/process.h"

// Runs a command line, and shows its output if the exit code differs.
#define VERIFY_EXIT(answer, expected)                                       \
    do {                                                                    \
        const indoubt::tests::Answer& checked_answer = (answer);            \
        QVERIFY2(checked_answer.code == (expected), checked_answer.text()); \
    } while (false)

namespace indoubt::tests {

class Bank : public Daemon {
  public:
    // PAYER starts with 1,000.00 EUR and SHOP with nothing.
    explicit Bank(QStringList arguments = {}) : Daemon(std::move(arguments)) {
        run("account open PAYER --at A --holder Paula --balance 1000.00");
        run("account open SHOP --at B --holder Samuel");
    }
    Answer run(const QString& line) const { return ctl(QProcess::splitCommand(line)); }
    Answer submit(const QString& options) const { return run("submit --json --wait applied " + options); }
    Answer pay(const QString& options) const { return submit("--from PAYER --to SHOP " + options); }
    QString state(const QString& payment) const { return run("tx show --json " + payment).json().value("state").toString(); }
    void restart() {
        stop();
        start();
    }
};

}  // namespace indoubt::tests
