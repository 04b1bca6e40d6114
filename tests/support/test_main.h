// SPDX-License-Identifier: GPL-3.0-or-later
// A test executable holds many Qt Test classes. Each registers itself with INDOUBT_TEST(Class). The executable runs all of them, or
// only those that `--only` names, by their class or by the path of their file below tests/.
#pragma once
#include <QObject>
#include <QtTest>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "support/waiting.h"

namespace indoubt::tests {

struct TestClass {
    std::string name, file;
    std::unique_ptr<QObject> (*make)();
};
std::vector<TestClass>& registry();

struct Registrar {
    Registrar(const char* name, const char* file, std::unique_ptr<QObject> (*make)());
};

}  // namespace indoubt::tests

#define INDOUBT_TEST(Class) \
    static const ::indoubt::tests::Registrar registrar_##Class { #Class, __FILE__, [] { return std::unique_ptr<QObject>(new Class()); } }
