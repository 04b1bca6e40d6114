// SPDX-License-Identifier: GPL-3.0-or-later
// The sources as the architecture tests see them: files with their lines, and the folder graph read from the CMake files that link
// it. Rules are functions from these values to a list of violations, so that each can be shown a tree it must reject.
#pragma once
#include <QMap>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QVector>

namespace indoubt::tests::architecture {

struct SourceFile {
    QString path;  // relative to the root, with slashes: "backend/engine/commit/machine.h"
    QStringList lines;
};

// Every text file that is ours, build directories and dot folders left out.
QVector<SourceFile> read_tree(const QString& root);

struct Include {
    int line = 0;    // from 1
    QString target;  // as written
    bool angled = false;
};
QVector<Include> includes_of(const SourceFile& file);

// A library or a program as its CMake file declares it.
struct Library {
    QString name;          // of the CMake target
    QString folder;        // "backend/engine/commit"
    QStringList layers;    // its sub-folders, lowest first
    QSet<QString> uses;    // linked publicly
    QSet<QString> hidden;  // linked privately: not passed on to its users
};

struct Graph {
    QMap<QString, Library> libraries;  // by name
    // The library with the innermost folder that holds the file, or null.
    const Library* owner(const QString& path) const;
    // What the library may include, itself included.
    QSet<QString> reachable(const QString& name) const;
};
Graph read_graph(const QVector<SourceFile>& tree);

}  // namespace indoubt::tests::architecture
