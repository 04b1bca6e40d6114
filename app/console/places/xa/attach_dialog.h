// SPDX-License-Identifier: GPL-3.0-or-later
// Attaches a database server, or starts two private ones to practise on. The server is queried first. If it does not answer or has a
// warning, the user has to confirm it.
#pragma once
#include <QThreadPool>
#include <memory>

#include "ui/widgets/dialog_frame.h"
#include "xa/databases/attached.h"

class QComboBox;

namespace indoubt::databases {
struct Candidate;
}
namespace indoubt::drill {
class Stuck;
}

namespace indoubt::console::xa {

class AttachDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    explicit AttachDialog(const QString& environment, QWidget* parent = nullptr);  // `environment` is the proposed one
    ~AttachDialog() override;
    QString environment() const { return m_environment; }  // after acceptance: that of the attached servers
    // The servers started by "Practise". They stop when the last reference is released.
    std::shared_ptr<drill::Stuck> practice() const { return m_practice; }

  private:
    enum AttachMethod : int { Address, Service, OptionFile };
    void showMethod();
    databases::AttachedServer server() const;
    void attach();
    void judge(const databases::AttachedServer& server, const databases::Candidate& found);
    void keep(const databases::AttachedServer& server);
    void practise();
    void begin(const QString& what);
    void refuse(const QString& why, QWidget* field = nullptr);

    QComboBox *m_method, *m_where;
    QLineEdit *m_address, *m_group, *m_name, *m_password;
    QPushButton *m_choose, *m_practise;
    databases::AttachedServer m_allTheSame;  // its warnings were shown, so the next press attaches it
    QString m_environment;
    std::shared_ptr<drill::Stuck> m_practice;
    QThreadPool m_pool;
};

}  // namespace indoubt::console::xa
