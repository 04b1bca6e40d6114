// SPDX-License-Identifier: GPL-3.0-or-later
// What was wrong last, shown while nothing is: causes that overlapped are one incident. Of most payments a look now and then does not see
// that they waited, so a worker counts them once it is over. A value: the window that is built anew in another language goes on with it.
// GUI thread.
#pragma once
#include <QCoreApplication>
#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>
#include <unordered_map>
#include <vector>

#include "feed/session/session.h"
#include "view/fold/view.h"

namespace indoubt::console::watch {

// By the rule of reports (view/queries/waited.h), and what finds just these payments again.
struct WhoWaited {
    std::size_t payments = 0, aborted = 0;
    std::size_t open = 0;                      // and may still be aborted
    bool whole = false;                        // how the others ended is known
    std::vector<base::Xid> few;                // all of them, where they are a handful
    std::vector<base::Xid> named;              // those that no rule finds afterwards
    std::int64_t first_hlc = 0, last_hlc = 0;  // when the first and the last of the others began; 0: there is none
    friend bool operator==(const WhoWaited&, const WhoWaited&) = default;
};

class LastIncident {
    Q_DECLARE_TR_FUNCTIONS(LastIncident)
  public:
    // What is wrong now, as often as that is known: a look into the past is no end of a cause.
    void see(const view::View& view, const std::vector<view::Cause>& causes, std::int64_t nowHlc);
    bool wasOver(std::int64_t hlc) const { return !m_causes.empty() && until() <= hlc; }
    // "Last causes: T down, link A - B cut, since 12:04:31, until 12:05:10. 114 payments waited. 3 of them were aborted."
    QString words(std::int64_t nowHlc, feed::Zone zone) const;
    // Finds those that waited, and no others; empty: none did, or there is no telling them from others.
    QString filter(std::int64_t nowHlc, feed::Zone zone) const;

    // Until the last of them are over the number may still grow.
    bool toCount() const;
    std::function<WhoWaited(const std::stop_token&)> counting(const view::View& view, std::int64_t nowHlc);  // for a worker
    std::uint64_t version() const { return m_version; }    // another one as soon as anything is wrong again
    bool take(WhoWaited waited, std::int64_t countedHlc);  // whether it says something else now

  private:
    using Kind = view::Cause::Kind;
    struct Past {
        view::Cause cause;  // without its payments
        view::CauseBegin begin = view::CauseBegin::known;
        std::string id;                            // the last one at this place
        bool votes = false;                        // what did not arrive were votes
        bool listed = false;                       // among the causes that are looked at
        std::int64_t until_hlc = 0, gone_hlc = 0;  // last seen, first missed: it ended between them. 0: it lasts
    };
    // Those seen among a cause's own; true: nothing but that tells that they waited.
    using Listed = std::unordered_map<base::Xid, bool, base::IdHash>;
    static QString name(const Past& past);
    static WhoWaited count(const view::View& view, const std::vector<Past>& causes, const Listed& listed, std::int64_t nowHlc,
                           const std::stop_token& stop);
    std::int64_t until() const;
    void list(const view::Cause& cause);

    std::vector<Past> m_causes;  // one for each place, in the order in which they began
    std::shared_ptr<Listed> m_listed = std::make_shared<Listed>();
    bool m_lent = false;  // a worker may still read them
    std::int64_t m_lastedHlc = 0, m_countedHlc = 0;
    WhoWaited m_waited;
    std::uint64_t m_version = 0;
};

}  // namespace indoubt::console::watch
