// SPDX-License-Identifier: GPL-3.0-or-later
#include "architecture/source_tree.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

namespace indoubt::tests::architecture {

namespace {

const QStringList kTops{"app", "backend", "proto", "resources", "tests", "packaging"};
const QStringList kTextEndings{".h",   ".cpp", ".txt",  ".cmake", ".cmake.in",  ".sh",      ".py",      ".proto", ".md",  ".xml",
                               ".qrc", ".svg", ".json", ".csv",   ".textproto", ".service", ".desktop", ".ts",    ".yml", ".map"};

bool is_text(const QString& name) {
    for (const QString& ending : kTextEndings)
        if (name.endsWith(ending)) return true;
    return !name.contains('.');
}

QStringList read_lines(const QString& path) {
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) return {};
    return QString::fromUtf8(file.readAll()).split('\n');
}

// Calls `name(first words...)` of a CMake file, comments removed, as word lists.
QVector<QStringList> calls(const QStringList& lines, const QString& name) {
    QString text;
    for (const QString& line : lines) text += line.section('#', 0, 0) + '\n';
    const QRegularExpression call("(?:^|\\s)" + name + "\\(([^)]*)\\)");
    QVector<QStringList> found;
    auto matches = call.globalMatch(text);
    while (matches.hasNext()) found.push_back(matches.next().captured(1).split(QRegularExpression("\\s+"), Qt::SkipEmptyParts));
    return found;
}

// The words behind `keyword` up to the next keyword.
QStringList argument(const QStringList& words, const QString& keyword) {
    static const QStringList keywords{"TARGET", "COMPILE_SOON", "RUN_FAST", "PART_OF", "LAYERS", "COLD", "ARROWS", "LIBRARIES", "PRIVATE_LIBRARIES", "BACKEND"};
    QStringList values;
    bool taking = false;
    for (const QString& word : words) {
        if (keywords.contains(word))
            taking = word == keyword;
        else if (taking)
            values << word;
    }
    return values;
}

}  // namespace

QVector<SourceFile> read_tree(const QString& root) {
    QVector<SourceFile> files;
    const QDir base(root);
    const auto take = [&](const QString& path) { files.push_back({base.relativeFilePath(path), read_lines(path)}); };
    for (const QString& top : kTops) {
        QDirIterator it(base.filePath(top), QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            const QString path = it.next();
            if (is_text(it.fileName())) take(path);
        }
    }
    for (const QString& name : base.entryList(QDir::Files | QDir::Hidden))
        if (is_text(name) || name.startsWith(".clang")) take(base.filePath(name));
    std::sort(files.begin(), files.end(), [](const SourceFile& a, const SourceFile& b) { return a.path < b.path; });
    return files;
}

QVector<Include> includes_of(const SourceFile& file) {
    static const QRegularExpression pattern(R"re(^\s*#\s*include\s*([<"])([^>"]+)[>"])re");
    QVector<Include> found;
    for (int i = 0; i < file.lines.size(); ++i) {
        const auto match = pattern.match(file.lines[i]);
        if (match.hasMatch()) found.push_back({i + 1, match.captured(2), match.captured(1) == "<"});
    }
    return found;
}

const Library* Graph::owner(const QString& path) const {
    const Library* innermost = nullptr;
    for (const Library& library : libraries)
        if (path.startsWith(library.folder + '/') && (!innermost || library.folder.size() > innermost->folder.size())) innermost = &library;
    return innermost;
}

QSet<QString> Graph::reachable(const QString& name) const {
    QSet<QString> seen = libraries.value(name).uses + libraries.value(name).hidden;
    QStringList todo(seen.begin(), seen.end());
    while (!todo.isEmpty()) {
        const QSet<QString> further = libraries.value(todo.takeLast()).uses - seen;
        seen += further;
        todo += further.values();
    }
    seen.insert(name);
    return seen;
}

Graph read_graph(const QVector<SourceFile>& tree) {
    Graph graph;
    for (const SourceFile& file : tree) {
        if (!file.path.endsWith("/CMakeLists.txt")) continue;
        const QString top = file.path.section('/', 0, -2);
        for (const QString prefix : {"", "console_"})
            for (const QStringList& words : calls(file.lines, "indoubt_" + prefix + "library")) {
                const QString name = argument(words, "TARGET").value(0, prefix + words.first().section('/', -1));
                Library& library = graph.libraries[name] = {name, top + '/' + words.first(), argument(words, "LAYERS"), {}, {}};
                for (const QString& used : argument(words, "ARROWS")) library.uses.insert(prefix + used);
                for (const QString& used : argument(words, "BACKEND")) library.uses.insert(used);
                for (const QString& used : argument(words, "PRIVATE_LIBRARIES")) library.hidden.insert(used);
            }
        if (top != "app/cli" && top != "app/daemon") continue;
        for (const QStringList& words : calls(file.lines, "target_link_libraries"))
            graph.libraries[words.first()] = {words.first(), top, argument(calls(file.lines, "indoubt_sources").value(0), "LAYERS"), {}, {words.begin() + 1, words.end()}};
    }
    return graph;
}

}  // namespace indoubt::tests::architecture
