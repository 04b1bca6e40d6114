// SPDX-License-Identifier: GPL-3.0-or-later
// The notification channels for alerts, in addition to the console's windows. Each has its address, a test button and the result of the
// test.
#pragma once
#include <QList>
#include <QWidget>

#include "client/api/rule_calls.h"
#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QComboBox;
class QGridLayout;
class QLineEdit;
class QPushButton;

namespace indoubt::console::shell {

class ChannelsPane : public QWidget {
    Q_OBJECT
  public:
    ChannelsPane(const feed::Context& context, QWidget* parent);
    void refresh();

  private:
    struct Line {
        rules::ChannelKind channel;
        QLineEdit* address;  // null: it needs none
        QPushButton *keep, *test;
        widgets::ElidedLabel* outcome;
        bool busy = false;
    };
    void ask();
    void setChannels(const rules::ChannelSettings& channels, const QString& trouble);  // the stored settings; unsaved input is kept
    void showActions();
    void addLine(QGridLayout* lines, rules::ChannelKind channel, const QString& words);
    QLineEdit* addMailField(QGridLayout* lines, const QString& id, const QString& name);
    void addFormat(QGridLayout* lines);
    rules::ChannelsChange unsaved(const Line& line) const;
    QString kept(rules::ChannelKind channel) const;
    void keep(qsizetype line);
    void turnOn();
    void test(qsizetype line);
    void say(qsizetype line, const QString& text);
    feed::Context m_context;
    rules::ChannelSettings m_channels;
    QList<Line> m_lines;
    QComboBox* m_format = nullptr;
    QLineEdit *m_smtp = nullptr, *m_sender = nullptr;
    widgets::TextLabel* m_trouble;
    QWidget* m_off;  // visible while notifications are disabled for a restored copy
    widgets::TextLabel* m_whyOff;
    QPushButton* m_turnOn;
    feed::Poller m_poller{100, [this] { ask(); }};
};

}  // namespace indoubt::console::shell
