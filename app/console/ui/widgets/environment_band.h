// SPDX-License-Identifier: GPL-3.0-or-later
// The band across the top: the environment, the cluster, the search field, Live and Pause, and the user. Its owner can add what is
// going on: traffic, armed faults and the worst problem.
#pragma once
#include <QWidget>

#include "ui/theme/glyphs.h"
#include "ui/theme/tokens.h"

class QMenu;
class QPushButton;

namespace indoubt::console::widgets {

class Chip;
class SearchButton;

class EnvironmentBand : public QWidget {
    Q_OBJECT
  public:
    explicit EnvironmentBand(QWidget* parent = nullptr);
    void setEnvironment(theme::Environment environment);
    void setUnknown(const QString& word);                         // no environment is claimed: a neutral plate with this word, until setEnvironment
    void setSearchVisible(bool visible);
    theme::Environment environment() const { return m_environment; }
    void setCluster(const QString& name, const QString& detail);  // "Local sandbox", "raft · shared at host:7300"
    struct Activity {                                             // an empty text hides its part
        QString traffic{}, faults{};                              // "Traffic 5/s", "1 fault armed"
        QString problem{}, allProblems{};                         // the second is its tool tip
        friend bool operator==(const Activity&, const Activity&) = default;
    };
    void setActivity(const Activity& activity);
    struct Time {
        QString word{}, toolTip{};                                // "Live", "5 s behind"; no word hides both buttons
        theme::Glyph glyph = theme::Glyph::Dot;
        bool paused = false;
        friend bool operator==(const Time&, const Time&) = default;
    };
    void setTime(const Time& time);
    void setPerson(const QString& name);
    void setPersonMenu(QMenu* menu);                              // not owned; nullptr: no chevron
    void setNotificationsVisible(bool visible);                            // a bell before the person
    // The word for the title bar and for every action dialog: "PRODUCTION Rhein".
    static QString environmentWord(theme::Environment environment);
    // The plate at the left of a band as high as `band`; returns its width. Dialogs draw the same one.
    static int paintPlate(QPainter& painter, const QRect& band, theme::Environment environment, const theme::Tokens& tokens);
    QSize sizeHint() const override;

  signals:
    void searchRequested(const QString& typed);  // click, Enter, or a first typed character: open the palette with it
    void notificationsRequested();
    void activityClicked();
    void liveRequested();
    void pauseToggled();

  protected:
    void paintEvent(QPaintEvent*) override;
    void resizeEvent(QResizeEvent*) override;

  private:
    void place();
    void nameIt();
    int rightInset() const;
    theme::Environment m_environment = theme::Environment::Sandbox;
    QString m_unknown, m_cluster, m_detail;
    Activity m_activity;
    Time m_time;
    int m_wordsEnd = 0;  // where the room for the name and the detail ends
    Chip *m_traffic, *m_faults;
    SearchButton* m_search;
    QPushButton *m_problem, *m_live, *m_pause, *m_notifications, *m_person;
};

}  // namespace indoubt::console::widgets
