// SPDX-License-Identifier: GPL-3.0-or-later
// Watch's banner. It leads with the share of payment requests that failed, and links each reason to its payments. While none has failed,
// it leads with the worst problem, which is the text of the alert bar.
#pragma once
#include <optional>

#include "feed/stream/place.h"
#include "rpcs/request_health.h"
#include "ui/widgets/alert_bar.h"

namespace indoubt::console::feed {
class RequestReader;
}

namespace indoubt::console::watch {

class Banner : public widgets::AlertBar {
    Q_OBJECT
  public:
    Banner(const feed::Context& context, const feed::RequestReader& reader, QWidget* parent);
    void refresh(bool affectsCustomers);  // Call it after setText() or setCalm(); the argument is about that problem.
    void setNamesCause(bool namesCause) { m_namesCause = namesCause; }  // false: the problem only repeats the share of failed requests
    QSize sizeHint() const override;

  signals:
    void filterWanted(const QString& filter);

  protected:
    const feed::Context& context() const { return m_context; }
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    struct Part {
        QString text, filter;  // Without a filter, it is no link.
    };
    bool leads() const { return m_requests && m_requests->failed > 0; }
    QString headline() const;
    QString totals() const;
    QList<Part> parts() const;
    QString lastWords() const;
    int textLeft() const;
    int textEnd() const;
    bool hasStrip() const;
    void placeParts();
    void paintStrip(QPainter& painter) const;

    feed::Context m_context;
    const feed::RequestReader& m_reader;
    std::optional<rpcs::RequestHealth> m_requests;
    QList<Part> m_parts;
    QList<QPushButton*> m_links;
    int m_partsEnd = 0;
    bool m_affectsCustomers = false, m_namesCause = false;
};

}  // namespace indoubt::console::watch
