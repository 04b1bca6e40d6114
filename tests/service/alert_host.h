// SPDX-License-Identifier: GPL-3.0-or-later
// A host for alert rules: a directory for their files, nodes that can go down or whose disk can stall, and logs that keep what was written.
// Mail goes to a test script.
#pragma once
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <algorithm>
#include <set>

#include "events/notes.h"
#include "service/recorded_host.h"

namespace indoubt::tests {

class AlertHost : public RecordedHost {
  public:
    explicit AlertHost(const QString& directory) : m_alert_facts(FakeHost::facts()) {
        m_alert_facts.data_directory = directory.toStdString();
        m_alert_facts.shape.name = "Local sandbox";
    }
    const operators::ClusterFacts& facts() const override { return m_alert_facts; }
    std::vector<operators::NodeFacts> nodes() const override {
        std::lock_guard lock(m_logs);
        auto all = node_facts;
        for (auto& node : all)
            if (m_all_down) node.state = "down";
        return all;
    }
    void set_all_down(bool down) {
        std::lock_guard lock(m_logs);
        m_all_down = down;
    }
    void hang(const char* node) {
        std::lock_guard lock(m_logs);
        m_hangs.insert(NodeId::of(node));
    }
    Result<> remark(NodeId node, const base::Xid&, std::shared_ptr<const events::OperatorNote> note,
                    operators::AnswerCallback answer) override {
        {
            std::lock_guard lock(m_logs);
            m_notes.emplace_back(node, note);
            write(note_record(node, {}, note));
            if (m_hangs.contains(node)) {
                m_unanswered.push_back(std::move(answer));
                return base::Ok{};
            }
        }
        answer({});
        return base::Ok{};
    }
    // Entries such as "A alert: rule one", in the order in which the nodes received them.
    QStringList written() const {
        std::lock_guard lock(m_logs);
        QStringList all;
        for (const auto& [node, note] : m_notes) all << QString::fromStdString(node.name() + " " + note->action + ": " + note->actor);
        return all;
    }
    // Finishes a payment, and advances past the second in which it ended.
    void pay(std::uint64_t number) {
        feed(committed(number, "INV-" + std::to_string(number)));
        pass(3'000'000'000);
    }

  private:
    operators::ClusterFacts m_alert_facts;
    mutable std::mutex m_logs;
    std::vector<std::pair<NodeId, std::shared_ptr<const events::OperatorNote>>> m_notes;
    std::set<NodeId> m_hangs;
    std::vector<operators::AnswerCallback> m_unanswered;
    bool m_all_down = false;
};

// Puts a fake `sendmail` first in PATH for the lifetime of the object.
class Mailbox {
  public:
    Mailbox() {
        QFile program(m_directory.filePath("sendmail"));
        if (!program.open(QIODevice::WriteOnly)) return;
        const QByteArray here = m_directory.path().toUtf8();
        program.write("#!/bin/sh\n[ -e '" + here + "/closed' ] && exit 75\ncat > '" + here + "/'$$.part\nmv '" + here + "/'$$.part '" +
                      here + "/'$(date +%s%N).mail\n");
        program.close();
        program.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("PATH", here + ":" + m_path);
    }
    ~Mailbox() { qputenv("PATH", m_path); }
    void close() { QFile(m_directory.filePath("closed")).open(QIODevice::WriteOnly); }
    void open() { QFile::remove(m_directory.filePath("closed")); }
    // Oldest first.
    QStringList subjects() const {
        QStringList all;
        for (const QString& name : QDir(m_directory.path()).entryList({"*.mail"}, QDir::Files, QDir::Name)) {
            QFile file(m_directory.filePath(name));
            if (!file.open(QIODevice::ReadOnly)) continue;
            for (const QByteArray& line : file.readAll().split('\n'))
                if (line.startsWith("Subject: =?UTF-8?B?"))
                    all << QString::fromUtf8(QByteArray::fromBase64(line.trimmed().mid(19).chopped(2)));
        }
        return all;
    }

  private:
    QTemporaryDir m_directory;
    const QByteArray m_path = qgetenv("PATH");
};

}  // namespace indoubt::tests
