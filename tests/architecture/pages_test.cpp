// SPDX-License-Identifier: GPL-3.0-or-later
// Checks the manual against the source tree: links and paths exist, and tables list what the code has.
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include "architecture/source_tree.h"
#include "engine/commit/machine.h"
#include "support/paths.h"
#include "support/test_main.h"
#include "verify/checks/check.h"
#include "view/filter/filter_node.h"

using namespace indoubt::tests::architecture;

namespace {

const QString kManual = "resources/docs/", kInternals = kManual + "internals/";

QString folder_above(const QString& path) { return path.contains('/') ? path.section('/', 0, -2) + '/' : QString(); }

bool is_here(const QString& path) { return QFileInfo::exists(indoubt::tests::in_source(path)); }

// "### What a crash is" -> "what a crash is"
QStringList headings_of(const SourceFile& page) {
    QStringList headings;
    for (const QString& line : page.lines)
        if (line.startsWith('#')) headings << line.section(' ', 1).toLower();
    return headings;
}

const SourceFile* page_of(const QVector<SourceFile>& tree, const QString& path) {
    const auto found = std::find_if(tree.begin(), tree.end(), [&](const SourceFile& file) { return file.path == path; });
    return found == tree.end() ? nullptr : &*found;
}

// Links to files, and to headings of this page or another.
QStringList link_violations(const QVector<SourceFile>& tree) {
    static const QRegularExpression link(R"(\]\(([^)#:\s]*)(?:#([^)]+))?\))");
    QStringList wrong;
    for (const SourceFile& page : tree) {
        if (!page.path.endsWith(".md")) continue;
        for (auto found = link.globalMatch(page.lines.join('\n')); found.hasNext();) {
            const auto match = found.next();
            const QString target = match.captured(1), heading = match.captured(2);
            const QString path = target.isEmpty() ? page.path : QDir::cleanPath(folder_above(page.path) + target);
            const SourceFile* other = page_of(tree, path);
            if (!other && !is_here(path)) wrong << page.path + " links " + match.captured(0) + ", which is not there";
            if (heading.isEmpty() || !other) continue;
            QStringList names = headings_of(*other);
            for (QString& name : names) name = name.remove(QRegularExpression("[^a-z0-9 _-]")).replace(' ', '-');
            if (!names.contains(heading)) wrong << page.path + " links " + match.captured(0) + ", a heading that is not there";
        }
    }
    return wrong;
}

// Every page must be listed in the manual's table of contents.
QStringList unlisted_pages(const QVector<SourceFile>& tree) {
    const QString contents_path = kManual + "README.md", contents = page_of(tree, contents_path)->lines.join('\n');
    QStringList unlisted;
    for (const SourceFile& page : tree)
        if (page.path.startsWith(kManual) && page.path.endsWith(".md") && page.path != contents_path &&
            !contents.contains("](" + page.path.mid(kManual.size()) + ")"))
            unlisted << page.path;
    return unlisted;
}

// A path such as `engine/runtime/core.h` is relative to the repository, to backend/, to app/ or to app/console/. Other words with a slash
// are ignored.
QStringList path_violations(const QVector<SourceFile>& tree) {
    static const QRegularExpression quoted("`([a-z0-9_]+(?:/[A-Za-z0-9_.*<>-]+)+)/?`");
    QStringList wrong;
    for (const SourceFile& page : tree) {
        if (!page.path.endsWith(".md")) continue;
        for (auto found = quoted.globalMatch(page.lines.join('\n')); found.hasNext();) {
            const QString path = found.next().captured(1), first = path.section('/', 0, 0);
            const auto there = [](const QString& name) {
                return is_here(name) || is_here("backend/" + name) || is_here("app/" + name) || is_here("app/console/" + name);
            };
            if (!there(first) || first == "build" || path.contains(QRegularExpression("[*<>]"))) continue;
            if (!there(path) && !there(path + ".h") && !there(path + ".cpp"))
                wrong << page.path + " names `" + path + "`, which is not there";
        }
    }
    return wrong;
}

// A page that a comment cites must exist, and so must the section: "(DESIGN.md, identity and amnesia)". A page on internals can be cited
// by its file name alone.
QStringList citation_violations(const QVector<SourceFile>& tree) {
    static const QRegularExpression cited(R"(\b([A-Za-z0-9_/-]+\.md)\b(?:, ([a-z ]+)\))?)");
    QStringList wrong;
    for (const SourceFile& file : tree) {
        if (!file.path.endsWith(".h") && !file.path.endsWith(".cpp") && !file.path.endsWith(".proto")) continue;
        if (file.path.startsWith("tests/architecture/")) continue;  // has examples of what is wrong
        for (const QString& line : file.lines) {
            const qsizetype comment = line.indexOf("//");
            if (comment < 0) continue;
            const auto match = cited.match(line, comment);
            if (!match.hasMatch()) continue;
            const SourceFile* page = page_of(tree, match.captured(1));
            if (!page) page = page_of(tree, kInternals + match.captured(1));
            if (!page)
                wrong << file.path + " cites " + match.captured(1) + ", which is not there";
            else if (!match.captured(2).isEmpty() && !headings_of(*page).contains(match.captured(2)))
                wrong << file.path + " cites a section that is not there: " + match.captured(0);
        }
    }
    return wrong;
}

// The rows of the first table under this heading, without its two head lines; each a list of cells.
QVector<QStringList> table_under(const SourceFile& page, const QString& heading) {
    static const QRegularExpression head("^#+ ");  // an #include in an example is not a heading
    QVector<QStringList> rows;
    bool under = false;
    for (const QString& line : page.lines) {
        if (line.contains(head)) under = line.section(' ', 1) == heading;
        if (!under || (rows.isEmpty() && !line.startsWith('|'))) continue;
        if (!line.startsWith('|')) break;
        QStringList cells = line.split('|');
        cells = cells.mid(1, cells.size() - 2);
        for (QString& cell : cells) cell = cell.trimmed();
        rows << cells;
    }
    return rows.mid(2);
}

QStringList quoted_in(const QString& cell) {
    static const QRegularExpression quoted("`([^`]+)`");
    QStringList names;
    for (auto found = quoted.globalMatch(cell); found.hasNext();) names << found.next().captured(1);
    return names;
}

QString text_of(std::string_view text) { return QString::fromUtf8(text.data(), static_cast<int>(text.size())); }

}  // namespace

class PagesTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() {
        m_tree = read_tree(indoubt::tests::in_source({}));
        for (const char* path : {"DESIGN.md", "backend.md", "console.md", "../README.md", "../reference/filters.md"})
            QVERIFY2(page_of(m_tree, QDir::cleanPath(kInternals + path)), path);
        m_design = *page_of(m_tree, kInternals + "DESIGN.md");
    }

    void link_targets_exist() {
        const QStringList wrong = link_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void the_table_of_contents_lists_every_page() { QCOMPARE(unlisted_pages(m_tree), QStringList()); }

    void the_filter_reference_lists_every_field_and_flag() {
        using namespace indoubt::view;
        const QString page = page_of(m_tree, kManual + "reference/filters.md")->lines.join('\n');
        for (const FilterFieldInfo& field : filter_fields())
            QVERIFY2(page.contains('`' + text_of(field.name) + '`'), qPrintable(text_of(field.name)));
        for (const FilterChoice& flag : filter_choices(FilterField::is))
            QVERIFY2(page.contains("`is:" + text_of(flag.text) + '`'), qPrintable(text_of(flag.text)));
    }

    void the_grpc_reference_lists_every_reason_code() {
        static const QRegularExpression entry("ReasonCode::[a-z_]+, *\"([A-Z_]+)\"");
        QStringList listed, defined;
        for (const QStringList& row : table_under(*page_of(m_tree, kManual + "reference/grpc.md"), "Reason codes"))
            listed << quoted_in(row.at(0));
        for (auto found = entry.globalMatch(page_of(m_tree, "backend/base/reason_code.cpp")->lines.join('\n')); found.hasNext();)
            defined << found.next().captured(1);
        QVERIFY(!defined.isEmpty());
        QCOMPARE(listed, defined);
    }

    void paths_that_pages_name_are_there() {
        const QStringList wrong = path_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void comments_cite_what_is_in_the_repository() {
        const QStringList wrong = citation_violations(m_tree);
        QVERIFY2(wrong.isEmpty(), qPrintable('\n' + wrong.join('\n')));
    }

    void the_design_lists_the_invariants_that_are_checked() {
        QStringList listed, checked;
        for (const QStringList& row : table_under(m_design, "Invariants")) listed << row.at(0) + ' ' + row.at(1);
        for (const std::string_view name : indoubt::checks::check_names())
            checked << QString::number(indoubt::checks::check_number(name)) + ' ' + text_of(name);
        QCOMPARE(listed, checked);
    }

    void the_design_lists_the_protocols_with_their_costs() {
        QStringList listed, registered;
        for (const QStringList& row : table_under(m_design, "Protocols")) listed << row.at(0) + ' ' + row.at(2);
        for (const auto& protocol : indoubt::commit::protocols())
            if (protocol.payments) registered << '`' + text_of(protocol.name) + "` " + text_of(protocol.declared.formula);
        listed.sort();
        registered.sort();
        QCOMPARE(listed, registered);
    }

    void thread_names_match_the_manual() {
        QString sources;
        for (const SourceFile& file : m_tree)
            if (file.path.endsWith(".cpp") || file.path.endsWith(".h"))
                sources += file.path.startsWith("tests/") ? QString() : file.lines.join('\n');
        QStringList names;
        for (const QStringList& row : table_under(m_design, "Threads")) names << quoted_in(row.at(0));
        for (const QStringList& row : table_under(*page_of(m_tree, kInternals + "console.md"), "Threads and speed"))
            names << quoted_in(row.at(0));
        QVERIFY(names.size() >= 10);
        for (const QString& name : names) {
            const QString part = QString(name).remove('*').remove(QRegularExpression("^T-")).replace(QRegularExpression(" T$"), " ");
            QVERIFY2(sources.contains(QRegularExpression("\"-?" + part)), qPrintable(name));
        }
    }

    void the_folders_of_the_pages_are_those_of_the_build() {
        const Graph graph = read_graph(m_tree);
        for (const auto& [top, page] : {std::pair<QString, QString>{"backend/", "backend.md"}, {"app/console/", "console.md"}}) {
            QStringList listed, built;
            for (const QStringList& row : table_under(*page_of(m_tree, kInternals + page), "Folders")) listed << quoted_in(row.at(0));
            for (const Library& library : graph.libraries)
                if (library.folder.startsWith(top)) built << library.folder.mid(top.size());
            listed.sort();
            built.sort();
            QCOMPARE(listed, built);
        }
    }

    void each_rule_of_pages_can_fail() {
        QCOMPARE(link_violations({{"X.md", {"# One", "[a](README.md) [b](nothing.md) [c](#one) [d](#two)"}}}).size(), 2);
        QCOMPARE(path_violations({{"backend/X.md",
                                   {"`engine/runtime/core.h` `engine/runtime/core` `engine/runtime/nothing.h` `tests/nothing` `and/or`"}}})
                     .size(),
                 2);
        QCOMPARE(unlisted_pages({{kManual + "README.md", {"[a](a.md)"}}, {kManual + "a.md", {}}, {kManual + "b.md", {}}}).size(), 1);
        const SourceFile page{kInternals + "X.md", {"# One"}};
        QCOMPARE(citation_violations({page, {"backend/base/a.h", {"// as there (X.md, one)", "// (X.md, two)", "int a;  // Y.md says so"}}})
                     .size(),
                 2);
        QCOMPARE(table_under({"X.md", {"## One", "text", "| a | b |", "|---|---|", "| c | d |", "", "| e |"}}, "One"),
                 QVector<QStringList>{(QStringList{"c", "d"})});
    }

  private:
    QVector<SourceFile> m_tree;
    SourceFile m_design;
};

INDOUBT_TEST(PagesTest);
#include "pages_test.moc"
