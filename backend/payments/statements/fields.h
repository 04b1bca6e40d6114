// SPDX-License-Identifier: GPL-3.0-or-later
// The field numbers of statement.proto (see events/fields.h). For .cpp files only.
#pragma once
#include "events/fields.h"
#include "payments/statements/statement.h"

namespace indoubt::statements {

using base::In;

template <class V>
constexpr void visit_fields(V& v, In<V, LedgerStatement>& x) {
    v.node(1, "node", x.node);
    v.text(2, "account", x.account);
    v.text(3, "holder", x.holder);
    v.currency(4, "currency", x.currency);
    v.text(5, "bank", x.bank);
    v.flag(6, "mirror", x.mirror);
    v.zigzag(7, "opening_minor", x.opening_minor);
    v.list(8, "entries", x.entries, events::entries_most);
    v.text(9, "today", x.today);
    v.text(10, "opened_on", x.opened_on);
    v.text(11, "next_page_token", x.next_page_token);
}

template <class V>
constexpr void visit_fields(V& v, In<V, BookedAccount>& x) {
    v.node(1, "node", x.node);
    v.text(2, "account", x.account);
    v.list(3, "entries", x.entries, events::entries_most);
    v.zigzag(4, "closing_minor", x.closing_minor);
    v.text(5, "opened_on", x.opened_on);
    v.zigzag(6, "opening_minor", x.opening_minor);
}

template <class V>
constexpr void visit_fields(V& v, In<V, BooksPart>& x) {
    v.list(1, "postings", x.postings, events::entries_most);
    v.list(2, "balances", x.balances, events::entries_most);
}

template <class V>
constexpr void visit_fields(V& v, In<V, Findings>& x) {
    v.part(1, "result", x.result);
    v.text(2, "first_day", x.first_day);
    v.zigzag(3, "statement_opening_minor", x.statement_opening_minor);
    v.zigzag(4, "ledger_opening_minor", x.ledger_opening_minor);
}

template <class V>
constexpr void visit_fields(V& v, In<V, DifferenceRow>& x) {
    v.part(1, "difference", x.difference);
    v.node(2, "node", x.node);
    v.text(3, "account", x.account);
    v.currency(4, "currency", x.currency);
    v.text(5, "statement", x.statement);
    v.fixed(6, "opened_hlc", x.opened_hlc);
    v.text(7, "opened_by", x.opened_by);
    v.word(8, "state", x.state, 3);
    v.fixed(9, "closed_hlc", x.closed_hlc);
    v.text(10, "closed_by", x.closed_by);
    v.text(11, "reason", x.reason);
}

template <class V>
constexpr void visit_fields(V& v, In<V, DifferenceList>& x) {
    v.list(1, "rows", x.rows, events::entries_most);
    v.flag(2, "more", x.more);
    v.text(3, "incomplete", x.incomplete);
    v.ids(4, "incomplete_ids", x.incomplete);
}

}  // namespace indoubt::statements
