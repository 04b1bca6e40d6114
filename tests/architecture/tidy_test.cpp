// SPDX-License-Identifier: GPL-3.0-or-later
// Style as a unit test: what a reviewer should never have to say twice.
#include <QDir>
#include <QRegularExpression>

#include "architecture/source_tree.h"
#include "support/test_main.h"
#include "support/paths.h"

using namespace indoubt::tests::architecture;

namespace {

bool is_code(const QString& path) { return path.endsWith(".h") || path.endsWith(".cpp") || path.endsWith(".proto"); }

QStringList licence_violations(const QVector<SourceFile>& tree) {
    QStringList wrong;
    for (const SourceFile& file : tree) {
        const bool build = file.path.endsWith(".cmake") || file.path.endsWith("CMakeLists.txt") || file.path.endsWith(".sh");
        if (!is_code(file.path) && !build) continue;
        if (!file.lines.mid(0, 3).join('\n').contains("SPDX-License-Identifier: GPL-3.0-or-later")) wrong << file.path;
    }
    return wrong;
}

// The words are put together here, for this file is read as well.
QStringList banned_violations(const QVector<SourceFile>& tree) {
    const QRegularExpression banned(QString("\\bTO%1|\\bFIX%2|/wo%3/|/home/[a-z]|/ro%4/").arg("DO\\b", "ME\\b", "rk", "ot"));
    QStringList wrong;
    for (const SourceFile& file : tree)
        for (int i = 0; i < file.lines.size(); ++i) {
            const auto match = banned.match(file.lines[i]);
            if (match.hasMatch()) wrong << QString("%1:%2 says %3").arg(file.path).arg(i + 1).arg(match.captured(0));
        }
    return wrong;
}

QStringList name_violations(const QVector<SourceFile>& tree) {
    static const QRegularExpression snake("^[a-z0-9_]+(_test)?\\.(h|cpp|proto)$");
    QStringList wrong;
    for (const SourceFile& file : tree)
        if (is_code(file.path) && !snake.match(file.path.section('/', -1)).hasMatch()) wrong << file.path;
    return wrong;
}

// A header belongs to the namespace of its library. These libraries have a namespace of another name.
const QMap<QString, QString> kNamespaces{{"service", "operators"}, {"files", "workload"}, {"import", "workload"}, {"load", "workload"}, {"indoubtctl", "cli"},
                                         {"course", "lessons"}, {"figure", "lessons"}, {"classroom", "lessons"}, {"console_lessons", "console::teaching"},
                                         {"takeover", "recovery"}, {"distributed", "cluster"}};

QStringList namespace_violations(const QVector<SourceFile>& tree, const Graph& graph) {
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (!file.path.endsWith(".h")) continue;
        const Library* const library = graph.owner(file.path);
        QString name;
        if (library && library->name != "indoubtd") name = "namespace indoubt::" + kNamespaces.value(library->name, library->name).replace("console_", "console::");
        const QString text = file.lines.join('\n');
        if (!name.isEmpty() && text.contains("namespace ") && !text.contains(name)) wrong << file.path + " lacks " + name;
        if (!text.contains("#pragma once")) wrong << file.path + " lacks #pragma once";
    }
    return wrong;
}

// Without them nobody can generate Go, and Java puts everything into one class.
QStringList package_violations(const QVector<SourceFile>& tree) {
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (!file.path.endsWith(".proto")) continue;
        for (const char* option : {"option go_package = ", "option java_package = ", "option java_multiple_files = true;"})
            if (!file.lines.join('\n').contains(option)) wrong << file.path + " lacks " + option;
    }
    return wrong;
}

// The service's business logic takes time and timers from its host, so that tests can control them. The event hub, the readers of the
// logs and the gRPC layer only limit or measure their own work, in real time.
QStringList clock_violations(const QVector<SourceFile>& tree) {
    static const QRegularExpression logic("^backend/service/(?!hub/|history/|grpc/)");
    static const QRegularExpression real_time(R"(\b(steady|system|high_resolution)_clock\b|\bthis_thread::sleep_|[.>]wait_until\()");
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (!logic.match(file.path).hasMatch()) continue;
        for (int i = 0; i < file.lines.size(); ++i)
            if (real_time.match(file.lines[i]).hasMatch()) wrong << QString("%1:%2 bypasses Host::clock()").arg(file.path).arg(i + 1);
    }
    return wrong;
}

// The code of a file without comments, literals and the names that are exempt from the rule below.
QString renamable_code(const SourceFile& file) {
    static const QRegularExpression prose(
        "//[^\\n]*|/\\*.*?\\*/|\\bR\"(\\w*)\\(.*?\\)\\1\"|\"(?:\\\\.|[^\"\\\\\\n]++)*+\"|(?<![0-9])'(?:\\\\.|[^'\\\\\\n])+'",
        QRegularExpression::DotMatchesEverythingOption);
    // Released protobuf fields may appear in their declarations and in calls of their generated accessors.
    static const QString fields = "(both_ways|mended_hlc|rings?|told_hlc|ways)";
    static const QRegularExpression declarations("\\b" + fields + " = \\d+;");
    static const QRegularExpression accessors("[.>](set_|add_|has_|mutable_)?" + fields + "\\(|\\bAlertWays\\b");
    // Newer files also use these names from the first release, whose code is not renamed.
    static const QRegularExpression inherited(
        "\\b(commit::Told(Kind)?|told_commit|told_abort|story\\.told|then\\.told|decidedNotTold|retold_events_max|"
        "trace_ring_events_max|rule\\.both_ways|m_desk|LeaderDesk|asked_at_desk)\\b");

    QString code = file.lines.join('\n');
    code.replace(prose, " ").replace(accessors, " ").replace(inherited, " ");
    if (file.path.endsWith(".proto")) code.replace(declarations, " ");
    return code;
}

// Files newer than the first release use the standard terms of the glossary in their names and identifiers.
QStringList term_violations(const QVector<SourceFile>& tree, const QStringList& first_release) {
    static const QRegularExpression candidate("\\b(?=\\w*(told|ways|ring|rung|mend|upkeep|desk))\\w+",
                                              QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression camel_case("([a-z0-9])([A-Z])");
    static const QString words = "(un|re)?told|ways|ring(s|ed|ing)?|rung|mend(s|ed|ers?|ing)?|upkeep";
    static const QRegularExpression everywhere("(?<![a-z])(" + words + ")(?![a-z])");
    static const QRegularExpression in_backend("(?<![a-z])(" + words + "|desks?)(?![a-z])");  // The console has a view named Desk.
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (first_release.contains(file.path)) continue;
        QStringList names{file.path};
        if (is_code(file.path))
            for (auto matches = candidate.globalMatch(renamable_code(file)); matches.hasNext();) names << matches.next().captured(0);
        names.removeDuplicates();
        const QRegularExpression& refused = file.path.startsWith("backend/") ? in_backend : everywhere;
        for (const QString& name : names)
            if (refused.match(QString(name).replace(camel_case, "\\1_\\2").toLower()).hasMatch()) wrong << file.path + ": rename " + name;
    }
    return wrong;
}

QString listed(const QStringList& wrong) { return '\n' + wrong.join('\n'); }

}  // namespace

class TidyTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_tree = read_tree(indoubt::tests::in_source({}));
        QVERIFY2(m_tree.size() > 50, "the source tree was not found");
    }

    void every_source_names_its_licence() {
        const QStringList wrong = licence_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void nothing_is_left_to_do_and_no_machine_is_named() {
        const QStringList wrong = banned_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void file_names_are_snake_case() {
        const QStringList wrong = name_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void headers_live_in_the_namespace_of_their_folder() {
        const QStringList wrong = namespace_violations(m_tree, read_graph(m_tree));
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void proto_files_name_packages_for_go_and_java() {
        const QStringList wrong = package_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void business_logic_uses_the_clock_of_its_host() {
        const QStringList wrong = clock_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void newer_files_use_standard_terms() {
        QStringList first_release;
        for (const SourceFile& file : m_tree)
            if (file.path == "packaging/first_release_files.txt") first_release = file.lines;
        QVERIFY(first_release.size() > 50);
        const QStringList wrong = term_violations(m_tree, first_release);
        QVERIFY2(wrong.isEmpty(), qPrintable(listed(wrong)));
    }

    void the_rule_on_terms_can_fail() {
        const QStringList bad{"int told_hlc = 1;", "bool bothWays;", "class SettlementDesk;", "Mender m;", "void ring();", "f(x.upkeep);"};
        QCOMPARE(term_violations({{"backend/x.cpp", bad}}, {}).size(), 6);
        QCOMPARE(term_violations({{"app/console/x.cpp", bad}}, {}).size(), 5);
        QCOMPARE(term_violations({{"backend/x.cpp", bad}}, {"backend/x.cpp"}), QStringList());
        QCOMPARE(term_violations({{"backend/upkeep/x.h", {}}, {"backend/x_desk.h", {}}}, {}).size(), 2);
        QCOMPARE(term_violations({{"proto/x.proto", {"sfixed64 told_hlc = 2;", "bool told = 3;"}}}, {}).size(), 1);
        const QStringList good{"QString always, during, recommended;  // told", "f(\"told\", reply->told_hlc());"};
        QCOMPARE(term_violations({{"backend/x.cpp", good}}, {}), QStringList());
    }

    void the_top_level_is_fixed() {
        const QStringList allowed{"CMakeLists.txt", "CMakePresets.json", "README.md", "app",       "backend",
                                  "build",          "packaging",         "proto",     "resources", "tests"};
        for (const QString& name : QDir(indoubt::tests::in_source({})).entryList(QDir::AllEntries | QDir::NoDotAndDotDot))
            QVERIFY2(allowed.contains(name), qPrintable(name + " does not belong at the top level"));
    }

    void each_rule_can_fail() {
        QCOMPARE(licence_violations({{"backend/base/x.h", {"#pragma once"}}}).size(), 1);
        QCOMPARE(
            banned_violations({{"x.cpp", {QString("// TO") + "DO later", QString("open(\"/wo") + "rk/x\")", "todos los dias"}}}).size(), 2);
        QCOMPARE(name_violations({{"app/watch/WatchPage.h", {}}}).size(), 1);
        QCOMPARE(namespace_violations({{"backend/base/x.h", {"#pragma once", "namespace other {"}}}, read_graph(m_tree)).size(), 1);
        const QStringList timed{"std::chrono::steady_clock::now()", "std::this_thread::sleep_for(1s)", "host.clock().sleep_for(1s)"};
        QCOMPARE(clock_violations({{"backend/service/payments/x.cpp", timed}, {"backend/service/hub/x.cpp", timed}}).size(), 2);
        QCOMPARE(package_violations({{"proto/indoubt/v1/x.proto", {"syntax = \"proto3\";", "option go_package = \"x\";"}}}).size(), 2);
    }

  private:
    QVector<SourceFile> m_tree;
};

INDOUBT_TEST(TidyTest);
#include "tidy_test.moc"
