// SPDX-License-Identifier: GPL-3.0-or-later
// What every place of the window (Watch, Desk, Log, Money, Lab, Admin) is and what it is given. A place is built once, with
// a Context; it reads `context.feed->view()`, follows Feed::advanced and Selection, acts through the Executor and registers its
// actions. It never blocks, never keeps truth of its own, and works when torn off into its own window.
#pragma once
#include <QWidget>

#include "feed/session/command_registry.h"
#include "feed/session/executor.h"
#include "feed/stream/feed.h"
#include "feed/session/selection.h"
#include "feed/session/session.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::feed {

class Traffic;

// Asks the window to show something. `place` is an id: "watch", "desk", "timeline", "log", "money", "lab", "admin".
class Navigator : public QObject {
    Q_OBJECT
  public:
    using QObject::QObject;
    void open(const QString& place) { emit openRequested(place); }
    void openPayment(const QString& place, const base::Xid& xid) { emit paymentRequested(place, xid); }
    void openFiltered(const QString& place, const QString& filter) { emit filterRequested(place, filter); }
    void say(const QString& text, bool problem = false) { emit noticeRequested(text, problem); }  // short notice at the window's foot
    // What somebody waits for or has to know about a payment: it stays until it is read, also over lunch. `hlc`: since when it is so; 0: now.
    void tell(const QString& text, const base::Xid& xid, std::int64_t hlc = 0) { emit notificationsRequested(text, xid, hlc); }
    void run(const QString& command) { emit commandRequested(command); }                           // by id of the registry
    void runFor(const QString& command, const QString& cause) { emit remedyRequested(command, cause); }  // a cause's step (feed/text/cause_words.h), for its payments only
    void report(const base::Xid& xid) { emit reportRequested(xid); }
    void openCause(const QString& cause) { emit causeRequested(cause); }  // by its key: its payments together, on the Desk

  signals:
    void incidentReportRequested(std::int64_t fromHlc, std::int64_t untilHlc);
    void openRequested(const QString& place);
    void paymentRequested(const QString& place, const base::Xid& xid);
    void filterRequested(const QString& place, const QString& filter);
    void noticeRequested(const QString& text, bool problem);
    void notificationsRequested(const QString& text, const base::Xid& xid, std::int64_t hlc);
    void commandRequested(const QString& command);
    void remedyRequested(const QString& command, const QString& cause);
    void reportRequested(const base::Xid& xid);
    void causeRequested(const QString& cause);
};

// All live as long as the window; never null, except that a pane under test may have no `traffic`.
struct Context {
    Feed* feed = nullptr;
    Selection* selection = nullptr;
    Executor* executor = nullptr;
    CommandRegistry* commands = nullptr;
    Session* session = nullptr;
    Navigator* navigator = nullptr;
    Traffic* traffic = nullptr;
};

// A place, or one of its tabs.
class Page : public widgets::Surface {
  public:
    using Surface::Surface;
    virtual void activate() {}                          // it came to the front: catch up, take focus where one would type
    virtual void deactivate() {}                        // hidden: may stop drawing; must catch up in activate()
    virtual bool focusFilter() { return false; }        // Ctrl+F; false: this place has none
    virtual void setFilter(const QString& filter) { Q_UNUSED(filter); }
    virtual QList<QWidget*> regions() const { return {}; }  // F6 goes from one to the next
};

class Place : public Page {
    Q_OBJECT
  public:
    Place(const Context& context, QWidget* parent) : Page(parent), m_context(context) {}
    virtual QString id() const = 0;                     // "watch"
    virtual QString title() const = 0;                  // "Watch"; of its own window when torn off
    virtual QWidget* nextStep() const { return nullptr; }   // one of them, where F6 begins whatever was done before; null: where the focus is

  protected:
    const Context& context() const { return m_context; }
    Feed& feed() const { return *m_context.feed; }
    Selection& selection() const { return *m_context.selection; }
    Executor& executor() const { return *m_context.executor; }

  private:
    Context m_context;
};

}  // namespace indoubt::console::feed
