// SPDX-License-Identifier: GPL-3.0-or-later
// Saves the report of an XA transaction or of a period as HTML or PDF. The service writes it, as it does for `indoubtctl report`.
#pragma once
#include <QObject>
#include <functional>
#include <stop_token>

#include "client/report/words.h"
#include "feed/session/serial_queue.h"
#include "feed/session/session.h"

namespace indoubt::console::xa {
class Pages;
}

namespace indoubt::console::shell {

class ClusterHost;

class DatabaseReports : public QObject {
    Q_OBJECT
  public:
    DatabaseReports(const ClusterHost& service, const feed::Session& session, xa::Pages* pages);  // a child of `pages`
    ~DatabaseReports() override;

  private:
    using Maker = std::function<base::Result<report::Report>(client::OperatorClient&, const report::Reader&)>;
    void make(const Maker& maker);
    void save(const report::Report& report);

    const ClusterHost& m_service;
    const feed::Session& m_session;
    xa::Pages* m_pages;
    std::stop_source m_stop;
    feed::SerialQueue m_queue{"reports"};
};

}  // namespace indoubt::console::shell
