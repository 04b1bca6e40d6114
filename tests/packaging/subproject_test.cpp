// SPDX-License-Identifier: GPL-3.0-or-later
// The tree as a subproject: it configures and links, and does not impose its warning settings on the parent project.
// ctest: timeout=600
#include <QTemporaryDir>

#include "packaging/tool.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class SubprojectTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    QString at(const QString& name) const { return m_directory.filePath(name); }

    ToolResult configure(const QString& build, const QStringList& options = {}) const {
        return run_tool(
            "cmake", QStringList{"-S", at("bank"), "-B", at(build), "-G", "Ninja", "-DINDOUBT_CONSOLE=OFF", "-DINDOUBT_PCH=OFF"} + options);
    }

  private slots:
    void initTestCase() {
        QVERIFY(QDir().mkpath(at("bank")));
        QVERIFY(write_text(
            at("bank/CMakeLists.txt"),
            QStringLiteral("cmake_minimum_required(VERSION 4.4)\n"
                           "project(bank CXX)\n"
                           "add_subdirectory(\"%1\" indoubt)\n"
                           "add_executable(teller teller.cpp)\n"
                           "target_link_libraries(teller PRIVATE base indoubt_settings)\n"
                           "add_library(counter SHARED counter.cpp)\n"
                           "target_link_libraries(counter PRIVATE base)\n"
                           "add_executable(branch teller.cpp)\n"  // not built: configuring already shows that its libraries are found
                           "target_link_libraries(branch PRIVATE client cluster)\n")
                .arg(in_source(""))));
        QVERIFY(write_text(at("bank/counter.cpp"),
                           "#include \"base/money.h\"\n"
                           "std::string told(const indoubt::base::Amount& amount) { return text(amount); }\n"));
        // An unused variable, which every compiler warns about with our settings.
        QVERIFY(write_text(at("bank/teller.cpp"), "#include \"base/money.h\"\nint main() { int unused; return 0; }\n"));
    }

    void it_configures_and_builds_despite_a_warning() {
        const ToolResult configured = configure("plain");
        QVERIFY2(configured.code == 0, configured.text());
        const QString cache = text_of(at("plain/CMakeCache.txt"));
        QVERIFY2(cache.contains("INDOUBT_TESTS:BOOL=OFF") && cache.contains("INDOUBT_WERROR:BOOL=OFF"), cache.toUtf8().right(3000));
        const ToolResult built = run_tool("cmake", {"--build", at("plain"), "--target", "teller"});
        QVERIFY2(built.code == 0 && (built.out + built.err).contains("warning: unused variable"), built.text());
        QVERIFY(QFile::exists(at("plain/teller")));
        const ToolResult shared = run_tool("cmake", {"--build", at("plain"), "--target", "counter"});
        QVERIFY2(shared.code == 0, shared.text());
    }

    void warnings_are_errors_on_request() {
        const ToolResult configured = configure("strict", {"-DINDOUBT_WERROR=ON"});
        QVERIFY2(configured.code == 0, configured.text());
        const ToolResult built = run_tool("cmake", {"--build", at("strict"), "--target", "teller"});
        QVERIFY2(built.code != 0 && (built.out + built.err).contains("error: unused variable"), built.text());
    }
};

INDOUBT_TEST(SubprojectTest);
#include "subproject_test.moc"
