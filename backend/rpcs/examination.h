// SPDX-License-Identifier: GPL-3.0-or-later
// The findings of `indoubtctl doctor`, of a refused start and of the console (recovery.proto).
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "rpcs/common.h"

namespace indoubt::rpcs {

struct Remedy {
    std::string action;
    Text advice;
    std::vector<std::string> commands = {};  // A word in capitals, such as TEXT, stands for a value that only the operator knows.
    Text loss = {};
};

template <class V>
constexpr void visit_fields(V& v, In<V, Remedy>& x) {
    v.text(1, "action", x.action);
    v.text(2, "advice", x.advice);
    v.ids(3, "advice_ids", x.advice);
    v.texts(4, "commands", x.commands);
    v.text(5, "loss", x.loss);
    v.ids(6, "loss_ids", x.loss);
}

struct Finding {
    std::string kind, subject;
    Text problem;
    std::vector<Remedy> remedies = {};  // alternatives, of which the first loses least
};
using Findings = std::vector<Finding>;

template <class V>
constexpr void visit_fields(V& v, In<V, Finding>& x) {
    v.text(1, "kind", x.kind);
    v.text(2, "subject", x.subject);
    v.text(3, "problem", x.problem);
    v.ids(4, "problem_ids", x.problem);
    v.list(5, "remedies", x.remedies, rows_max);
}

struct Examination {
    Findings findings;
};

template <class V>
constexpr void visit_fields(V& v, In<V, Examination>& x) {
    v.list(1, "findings", x.findings, rows_max);
}

struct ExaminationQuery {
    static constexpr std::string_view method = "Examine";
    using Reply = Examination;
};

template <class V>
constexpr void visit_fields(V&, In<V, ExaminationQuery>&) {}

}  // namespace indoubt::rpcs
