// SPDX-License-Identifier: GPL-3.0-or-later
// The guided first payment: drives the real cluster through the five steps and notices by itself when each is reached.
#pragma once
#include <QObject>

#include "feed/stream/place.h"

namespace indoubt::console::shell {

class PlaceStack;
class StoryCard;
class StoryPage;

class FirstRun : public QObject {
    Q_OBJECT
  public:
    FirstRun(const feed::Context& context, PlaceStack* places, QWidget* parent);
    StoryCard* card() const { return m_card; }
    StoryPage* page() const { return m_page; }
    QWidget* reminder() const { return m_reminder; }  // the line over the timeline of another payment: the story waits
    bool active() const { return m_active; }
    int step() const;
    static bool done();                    // remembered
    void begin();                          // from the first step, with fresh payments
    // How far it has come, and on from there: the window is built anew in another language.
    struct Progress {
        bool active = false, crashing = false;
        int step = 1;
        base::Xid good, bad;
        std::string key;
        QString cluster;
    };
    Progress progress() const { return {m_active, m_crashing, step(), m_good, m_bad, m_key, m_cluster}; }
    void goOn(const Progress& progress);
    // After a start: from the first step, or from where it had come to on this cluster. False: it is over, or waits behind the place that it
    // was left for.
    bool beginOrGoOn(const QString& cluster, bool anew);
    void end();                            // skipped or finished; remembered
    base::Xid goodPayment() const { return m_good; }
    base::Xid badPayment() const { return m_bad; }
    // A payment was chosen since the story began that is not the one it shows: the timeline belongs to that.
    bool givesWay() const;
    bool unfinished() const;

  signals:
    void wayGiven();                       // chosen while the story was in front

  private:
    void act();
    void pay(const QString& reference, bool bad);
    void armAndPay();
    void restart();
    void follow();
    void settleAfterStart();
    void finish();
    void leave();
    void problem(const base::Error& error);
    void makeReminder(QWidget* parent);
    void showAround(const QString& place);
    void showCard(bool on);
    void remember() const;
    void openDoor(const QString& door);
    base::Xid findByKey(const std::string& key) const;
    feed::Context m_context;
    PlaceStack* m_places;
    StoryCard* m_card;
    StoryPage* m_page;
    QWidget* m_reminder;
    QString m_cluster;                     // whose story it is: its data directory
    base::Xid m_good, m_bad;
    std::string m_key;                     // of the payment under way
    bool m_active = false, m_crashing = false, m_chosen = false;
    bool m_unanswered = false;             // and before anybody had said what Mara is to be told
    bool m_startedAgain = false;           // the console was closed on the bad day, and T came back with it
};

}  // namespace indoubt::console::shell
