// SPDX-License-Identifier: GPL-3.0-or-later
// What is installed, by `cmake --install` and as Debian packages.
// ctest: timeout=1200
#include <QDirIterator>
#include <QRegularExpression>
#include <QTemporaryDir>

#include "packaging/tool.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class PackageTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_directory;
    QString at(const QString& name) const { return m_directory.filePath(name); }

    static QString unpacked(const QString& packed) { return run_tool("gzip", {"-dc", packed}).out; }

  private slots:
    void initTestCase() {
        const ToolResult installed = run_tool("cmake", {"--install", build_directory(), "--prefix", at("opt")});
        QVERIFY2(installed.code == 0, installed.text());
    }

    void every_program_has_a_manual_page_with_all_its_options() {
        const QStringList programs =
            QFile::exists(program("indoubt")) ? QStringList{"indoubtctl", "indoubtd", "indoubt"} : QStringList{"indoubtctl", "indoubtd"};
        for (const QString& name : programs) {
            const QString page = unpacked(at("opt/share/man/man1/" + name + ".1.gz")).replace("\\-", "-");
            QVERIFY2(page.startsWith(".\\\"") && page.contains(".SH NAME\n" + name + " - "), page.left(400).toUtf8());
            const QString help = run_tool(program(name), {"--help"}).out;
            static const QRegularExpression option("^  (?:-\\w, ?)?(--[a-z-]+)", QRegularExpression::MultilineOption);
            int seen = 0;
            for (auto found = option.globalMatch(help); found.hasNext(); ++seen) {
                const QString word = found.next().captured(1);
                QVERIFY2(page.contains("\\fB" + word + "\\fR"), qPrintable(name + " " + word));
            }
            QVERIFY2(seen >= 5, qPrintable(help));
            QVERIFY2(!page.contains(QDir::homePath() + "/"), "the page shows the home directory of whoever built it");
        }
        const QString commands = unpacked(at("opt/share/man/man1/indoubtctl.1.gz")).replace("\\-", "-");
        QVERIFY2(commands.contains(".SS \"indoubtctl tx list\"") && commands.contains("\\fB--limit\\fR"), commands.left(3000).toUtf8());
    }

    void the_programs_load_the_installed_cxx_library() {
        for (const QFileInfo& installed : QDir(at("opt/bin")).entryInfoList(QDir::Files)) {
            const ToolResult loaded = run_tool("ldd", {installed.filePath()});
            QVERIFY2(loaded.out.contains("libstdc++.so.6 => " + at("opt/bin/../lib/indoubt/runtime/libstdc++.so.6")), loaded.text());
        }
    }

    void the_filter_language_has_a_page_with_its_fields_and_values() {
        const QString page = unpacked(at("opt/share/man/man7/indoubt-filter.7.gz")).replace("\\-", "-");
        for (const char* word : {"\\fBstate:\\fR", "\\fIin-doubt\\fR", "\\fBage>\\fR", "\\fBparty:\\fR", "\\fBis:\\fR", "\\fIdamaged\\fR"})
            QVERIFY2(page.contains(word), page.toUtf8());
    }

    void man_shows_the_pages_without_a_warning() {
        if (!has_tool("man")) QSKIP("man is not installed (man-db)");
        for (const char* page : {"man1/indoubtctl.1.gz", "man1/indoubtd.1.gz", "man7/indoubt-filter.7.gz"}) {
            const ToolResult shown = run_tool("man", {"--warnings", "-E", "UTF-8", "-l", at(QStringLiteral("opt/share/man/") + page)});
            QVERIFY2(shown.code == 0 && shown.err.isEmpty() && shown.out.size() > 1000, shown.text());
        }
    }

    void the_manual_is_installed_with_everything_it_links_to() {
        static const QRegularExpression link(R"(\]\(([^)#:\s]+)[#)])");
        const QString manual = at("opt/share/doc/indoubt-server/manual");
        QVERIFY(QFile::exists(manual + "/README.md") && QFile::exists(manual + "/reference/indoubtctl.md"));
        for (QDirIterator pages(manual, {"*.md"}, QDir::Files, QDirIterator::Subdirectories); pages.hasNext();) {
            const QString page = pages.next();
            for (auto links = link.globalMatch(text_of(page)); links.hasNext();) {
                const QString target = links.next().captured(1);
                QVERIFY2(pages.fileInfo().dir().exists(target), qPrintable(page + " links to " + target));
            }
        }
    }

    void the_unit_starts_what_was_installed_and_gives_up_on_a_refusal() {
        const QString unit = text_of(at("opt/lib/systemd/user/indoubtd.service"));
        QVERIFY2(unit.contains("ExecStart=" + at("opt/bin/indoubtd") + " --data"), unit.toUtf8());
        QVERIFY(QFile::exists(at("opt/bin/indoubtd")));
        static const QRegularExpression prevents("^RestartPreventExitStatus=(\\d+)$", QRegularExpression::MultilineOption);
        const ToolResult refused = run_tool(at("opt/bin/indoubtd"), {"--data", at("nothing"), "--participants", "99", "--hidden"});
        QCOMPARE(prevents.match(unit).captured(1), QString::number(refused.code));
        QVERIFY2(unit.contains("StartLimitBurst="), unit.toUtf8());
    }

    void the_system_units_name_what_was_installed() {
        const QString folder = at("opt/lib/systemd/system/");
        QVERIFY(text_of(folder + "indoubtd.service")
                    .contains("ExecStart=" + at("opt/bin/indoubtd") + " --config /etc/indoubt/indoubtd.conf\n"));
        for (const QString command : {"publish", "consume"})
            QVERIFY(text_of(folder + "indoubt-" + command + "@.service")
                        .contains("ExecStart=" + at("opt/bin/indoubtctl") + " " + command + " "));
        QVERIFY(text_of(at("opt/lib/sysusers.d/indoubt.conf")).contains("\nu indoubt "));
        // The daemon reads the whole sample file before it rejects the number.
        const ToolResult read =
            run_tool(at("opt/bin/indoubtd"), {"--config", at("opt/share/indoubt/indoubtd.conf"), "--participants", "99"});
        QVERIFY2(read.text().contains("participants: must be from 1 to 16"), read.text());
    }

    void other_projects_can_compile_the_installed_protos() {
        QStringList files;
        for (QDirIterator all(at("opt/share/indoubt/proto"), {"*.proto"}, QDir::Files, QDirIterator::Subdirectories); all.hasNext();)
            files << all.next();
        QVERIFY(files.filter("operator_service.proto").size() == 1);
        const ToolResult compiled =
            run_tool("protoc", QStringList{"-I", at("opt/share/indoubt/proto"), "--descriptor_set_out=" + at("all.pb")} + files);
        QVERIFY2(compiled.code == 0, compiled.text());
    }

    void the_installed_example_finds_the_contract() {
        const QString examples = at("opt/share/indoubt/examples/accounts");
        QVERIFY(QFile::exists(examples + "/node/service.js") && QFile::exists(examples + "/node/package.json"));
        const ToolResult loaded =
            run_tool("/usr/bin/python3",
                     {"-B", "-c", "import runpy, sys; runpy.run_path(sys.argv[1])['load_messages']()", examples + "/python/service.py"});
        QVERIFY2(loaded.code == 0, loaded.text());
    }

    void the_installed_alert_rules_pass_their_tests() {
        const QString folder = at("opt/share/indoubt/monitoring");
        QVERIFY(QFile::exists(folder + "/indoubt-dashboard.json"));
        if (!has_tool("promtool")) QSKIP("promtool is not installed (prometheus)");
        const ToolResult tested = run_tool("promtool", {"test", "rules", folder + "/indoubt-rules.test.yml"});
        QVERIFY2(tested.code == 0, tested.text());
    }

    void the_desktop_entry_is_valid() {
        if (!has_tool("desktop-file-validate")) QSKIP("desktop-file-validate is not installed (desktop-file-utils)");
        const ToolResult checked = run_tool("desktop-file-validate", {in_source("packaging/indoubt.desktop")});
        QVERIFY2(checked.code == 0 && (checked.out + checked.err).isEmpty(), checked.text());
    }

    void the_packages_satisfy_debian_and_leave_the_checkout_alone() {
        if (!has_tool("dpkg-shlibdeps")) QSKIP("packages need dpkg-shlibdeps (dpkg-dev)");
        const auto names = [] { return QDir(in_source("")).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot); };
        const QStringList before = names();
        const ToolResult packed =
            run_tool("cpack", {"--config", build_directory() + "/CPackConfig.cmake", "-D", "CPACK_PACKAGE_DIRECTORY=" + at("packages")},
                     in_source(""));
        QVERIFY2(packed.code == 0, packed.text());
        QCOMPARE(names(), before);
        const QStringList packages = QDir(at("packages")).entryList({"*.deb"}, QDir::Files);
        QVERIFY2(packages.filter("indoubt-server_").size() == 1, qPrintable(packages.join(' ')));
        for (const QString& package : packages) {
            const QString needs = run_tool("dpkg-deb", {"--field", at("packages/" + package), "Depends"}).out;
            QVERIFY2(needs.contains("libgrpc++") || package.startsWith("indoubt_"), needs.toUtf8());
            QCOMPARE(needs.contains("libqt6"), package.startsWith("indoubt_"));
        }
        if (!has_tool("lintian")) QSKIP("lintian is not installed; the packages were built, and not judged");
        QStringList arguments{"--allow-root", "--fail-on", "error,warning"};
        for (const QString& package : packages) arguments << at("packages/" + package);
        const ToolResult judged = run_tool("lintian", arguments);
        QVERIFY2(judged.code == 0, judged.text());
    }
};

INDOUBT_TEST(PackageTest);
#include "package_test.moc"
