// SPDX-License-Identifier: GPL-3.0-or-later
// SQLite's C API behind a small RAII. A connection and its statements belong to one thread at a time. Internal to storage/.
#pragma once
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/result.h"

struct sqlite3;
struct sqlite3_stmt;

namespace indoubt::storage {

class UnpackedBlocks;

// What failed. It selects the words that introduce the file's path in an error message.
enum class Operation : std::uint8_t {
    open, read, read_snapshot, write, migrate,
    opening, reading, reading_paid, writing, writing_snapshot, syncing, checkpointing
};

class Connection {
  public:
    // untouched: read with what its write-ahead log adds, while no process has it open; its files stay byte for byte as they are, and none
    // is made. alone: the same without the write-ahead log.
    enum class Mode : std::uint8_t { create, existing, read_only, untouched, alone };
    static base::Result<Connection> open(const std::string& path, Mode mode, const char* vfs);
    Connection() = default;
    Connection(Connection&& other) noexcept : m_db(std::exchange(other.m_db, nullptr)), m_path(std::move(other.m_path)), m_unpacked(std::move(other.m_unpacked)) {}
    Connection& operator=(Connection&& other) noexcept;
    ~Connection() { close(true); }
    // The last connection folds the write-ahead log into the database, unless it is told not to. Statements must be gone.
    void close(bool checkpoint);

    sqlite3* get() const { return m_db; }
    bool is_open() const { return m_db != nullptr; }
    const std::string& path() const { return m_path; }
    base::Result<> execute(const char* sql);
    base::Result<std::int64_t> number(const char* sql);  // first column of the first row; 0: no row
    base::Result<> sync_file(Operation doing);    // the database's own, not its write-ahead log
    base::Error error(Operation doing) const;     // the last one, for a person
    int result_code() const;                             // the last one, primary
    UnpackedBlocks& unpacked();                          // of whoever reads records through it (record_reader.h)

  private:
    sqlite3* m_db = nullptr;
    std::string m_path;
    std::shared_ptr<UnpackedBlocks> m_unpacked;
};

class Statement {
  public:
    static base::Result<Statement> prepare(Connection& connection, const char* sql);
    Statement() = default;
    Statement(Statement&& other) noexcept : m_statement(std::exchange(other.m_statement, nullptr)) {}
    Statement& operator=(Statement&& other) noexcept;
    ~Statement() { finalize(); }
    void finalize();
    bool is_prepared() const { return m_statement != nullptr; }

    // Indexes from 1. Bytes are not copied: they must live until step() is done.
    void bind(int index, std::int64_t value);
    void bind(int index, std::string_view bytes);
    void bind_null(int index);
    enum class Step : std::uint8_t { row, done, error };
    Step step();
    void reset();
    bool run() {  // for statements without rows
        const bool good = step() == Step::done;
        reset();
        return good;
    }

    std::int64_t number(int column) const;         // from 0
    std::string_view bytes(int column) const;      // until the next step() or reset()

  private:
    sqlite3_stmt* m_statement = nullptr;
};

base::Result<> prepare_all(Connection& connection, std::initializer_list<std::pair<Statement*, const char*>> statements);

}  // namespace indoubt::storage
