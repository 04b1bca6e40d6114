// SPDX-License-Identifier: GPL-3.0-or-later
#include "accounts/sql/schema.h"

#include <algorithm>

namespace indoubt::sql {

using databases::Engine;

namespace {

std::vector<SchemaObject> postgres_objects() {
    const auto procedure = [](const std::string& name, const std::string& update, const std::string& otherwise) {
        return SchemaObject{name, "CREATE PROCEDURE " + name + R"((
  p_account text, p_currency text, p_amount bigint, p_kind text, p_branch text, p_reference text)
LANGUAGE plpgsql AS $$
DECLARE
  v_currency text;
BEGIN
  )" + update + R"(;
  IF FOUND THEN RETURN; END IF;
  SELECT currency INTO v_currency FROM indoubt_accounts WHERE account = p_account;
  IF NOT FOUND THEN RAISE 'no such account' USING ERRCODE = 'ID002'; END IF;
  IF v_currency <> p_currency THEN RAISE 'its currency is %', v_currency USING ERRCODE = 'ID003'; END IF;
  )" + otherwise + ";\nEND $$"};
    };
    return {
        {"indoubt_journal", R"(CREATE TABLE indoubt_journal (
  branch text COLLATE "C" PRIMARY KEY, prepared_at timestamptz NOT NULL DEFAULT now()))"},
        {"indoubt_accounts", R"(CREATE TABLE indoubt_accounts (
  account text COLLATE "C" PRIMARY KEY, currency text NOT NULL, balance_minor bigint NOT NULL) WITH (fillfactor = 80))"},
        procedure("indoubt_debit", R"(UPDATE indoubt_accounts SET balance_minor = balance_minor - p_amount
    WHERE account = p_account AND currency = p_currency AND balance_minor >= p_amount)",
                  "IF p_kind <> 'check' THEN RAISE 'the balance is too low' USING ERRCODE = 'ID001'; END IF"),
        procedure("indoubt_credit", R"(UPDATE indoubt_accounts SET balance_minor = balance_minor + p_amount
    WHERE account = p_account AND currency = p_currency)",
                  "RAISE 'the account could not be updated'"),
    };
}

// The collation must distinguish case, accents and trailing spaces.
std::vector<SchemaObject> mysql_objects(const std::string& collation) {
    const std::string text = "VARCHAR(255) CHARACTER SET utf8mb4 COLLATE " + collation;
    const auto procedure = [&](const std::string& name, const std::string& booking) {
        return SchemaObject{name, "CREATE PROCEDURE " + name + "(\n  p_account " + text + ",\n  p_currency " + text + R"(,
  p_amount BIGINT, p_kind VARCHAR(16), p_branch VARCHAR(64), p_reference TEXT CHARACTER SET utf8mb4)
SQL SECURITY INVOKER
BEGIN
  DECLARE v_balance BIGINT;
  DECLARE v_same_currency BOOLEAN;
  SELECT balance_minor, currency = p_currency INTO v_balance, v_same_currency
    FROM indoubt_accounts WHERE account = p_account FOR UPDATE;
  IF v_balance IS NULL THEN SIGNAL SQLSTATE 'ID002' SET MESSAGE_TEXT = 'no such account'; END IF;
  IF NOT v_same_currency THEN SIGNAL SQLSTATE 'ID003' SET MESSAGE_TEXT = 'it has another currency'; END IF;
  )" + booking + ";\nEND"};
    };
    return {
        {"indoubt_journal", "CREATE TABLE indoubt_journal (branch " + text +
                                " PRIMARY KEY, prepared_at DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP) ENGINE = InnoDB"},
        {"indoubt_accounts", "CREATE TABLE indoubt_accounts (account " + text + " PRIMARY KEY, currency " + text +
                                 " NOT NULL, balance_minor BIGINT NOT NULL) ENGINE = InnoDB"},
        procedure("indoubt_debit", R"(IF p_kind <> 'check' THEN
    IF v_balance < p_amount THEN SIGNAL SQLSTATE 'ID001' SET MESSAGE_TEXT = 'the balance is too low'; END IF;
    UPDATE indoubt_accounts SET balance_minor = balance_minor - p_amount WHERE account = p_account;
  END IF)"),
        procedure("indoubt_credit", "UPDATE indoubt_accounts SET balance_minor = balance_minor + p_amount WHERE account = p_account"),
    };
}

}  // namespace

base::Error SchemaObject::creation_failed(const base::Error& cause) const {
    return {cause.code, msg("%1 is missing or not accessible to this database user, and cannot be created: %2", name, cause.message)};
}

const char* existing_objects_query(Engine engine) {
    if (engine == Engine::postgresql)
        return "SELECT relname FROM pg_class WHERE relname IN ('indoubt_journal', 'indoubt_accounts') AND pg_table_is_visible(oid) "
               "UNION ALL SELECT proname FROM pg_proc WHERE proname IN ('indoubt_debit', 'indoubt_credit') AND pg_function_is_visible(oid)";
    return "SELECT CAST(table_name AS BINARY) FROM information_schema.tables WHERE table_schema = database() AND table_name LIKE "
           "'indoubt%' "
           "UNION ALL SELECT CAST(lower(routine_name) AS BINARY) FROM information_schema.routines WHERE routine_schema = database() "
           "AND routine_type = 'PROCEDURE'";
}

std::vector<SchemaObject> missing_objects(Engine engine, const databases::Rows& existing) {
    const auto exists = [&](std::string_view name) {
        return std::ranges::any_of(existing, [&](const databases::Row& row) { return databases::text(row, 0) == name; });
    };
    auto objects = engine == Engine::postgresql ? postgres_objects()
                                                : mysql_objects(engine == Engine::mysql ? "utf8mb4_0900_bin" : "utf8mb4_nopad_bin");
    std::erase_if(objects, [&](const SchemaObject& object) {
        return exists(object.name) || (object.name == "indoubt_accounts" && exists("indoubt_debit") && exists("indoubt_credit"));
    });
    return objects;
}

}  // namespace indoubt::sql
