// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/test_main.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <cstring>
#include <iostream>

namespace indoubt::tests {
std::vector<TestClass>& registry() {
    static std::vector<TestClass> classes;
    return classes;
}

Registrar::Registrar(const char* name, const char* file, std::unique_ptr<QObject> (*make)()) { registry().push_back({name, file, make}); }
}  // namespace indoubt::tests

#ifdef INDOUBT_GUI_TEST
#include <QApplication>
#include <QStandardPaths>
using Application = QApplication;
#else
using Application = QCoreApplication;
#endif

#ifdef INDOUBT_THREAD_SANITIZER
#include <linux/sched.h>
// QProcess starts a child that shares the parent's memory, which corrupts ThreadSanitizer's state. This gives the child a copy.
extern "C" int __interceptor_clone(int (*)(void*), void*, int, void*, int*, void*, int*);
extern "C" int unshared_clone(int (*run)(void*), void* stack, int flags, void* argument, int* parent, void* tls, int* child) asm("clone");
int unshared_clone(int (*run)(void*), void* stack, int flags, void* argument, int* parent, void* tls, int* child) {
    return __interceptor_clone(run, stack, flags & ~(CLONE_VM | CLONE_VFORK), argument, parent, tls, child);
}
#endif

int main(int argc, char** argv) {
    std::string only;
    std::vector<char*> rest{argv[0]};
    for (int i = 1; i < argc; ++i) {
        if (std::strcmp(argv[i], "--only") == 0 && i + 1 < argc) only = argv[++i];
        else rest.push_back(argv[i]);
    }
    // Tests see neither the tester's settings nor his clusters, and leave nothing there.
    const QTemporaryDir home;
    for (const char* name : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR"}) qputenv(name, home.path().toUtf8());
    for (const char* name : {"INDOUBT_CONNECT", "INDOUBT_TOKEN_FILE", "INDOUBT_DATABASES"}) qunsetenv(name);
#ifdef INDOUBT_GUI_TEST
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    QStandardPaths::setTestModeEnabled(true);
#endif
    int count = static_cast<int>(rest.size());
    Application app(count, rest.data());
    int failed = 0, ran = 0;
    for (const auto& test : indoubt::tests::registry()) {
        if (!only.empty() && test.name != only && !test.file.ends_with("tests/" + only)) continue;
        auto object = test.make();
        failed += QTest::qExec(object.get(), count, rest.data());
        ++ran;
    }
    if (ran == 0) {
        std::cerr << "no test class named '" << only << "'\n";
        return 2;
    }
    return failed == 0 ? 0 : 1;
}
