// SPDX-License-Identifier: GPL-3.0-or-later
// The last incident, shown while there is no current one. Overlapping causes form one incident. Periodic sampling misses most of the
// payments that waited, so a worker counts them after the incident ends. It is a value type, so that it carries over to a window rebuilt
// for another language. GUI thread.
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

// The payments that waited, as reports define them (view/queries/waited.h), and the data for a filter that matches exactly these.
struct WhoWaited {
    std::size_t payments = 0, aborted = 0;
    std::size_t open = 0;                      // and may still be aborted
    bool whole = false;                        // the outcomes of the others are known
    std::vector<base::Xid> few;                // all of them, if there are only a few
    std::vector<base::Xid> named;              // those that a filter can match only by XID
    std::int64_t first_hlc = 0, last_hlc = 0;  // when the first and the last of the others began; 0: there is none
    friend bool operator==(const WhoWaited&, const WhoWaited&) = default;
};

class LastIncident {
    Q_DECLARE_TR_FUNCTIONS(LastIncident)
  public:
    // Call it with the current causes whenever they are known. Viewing the past does not end a cause.
    void see(const view::View& view, const std::vector<view::Cause>& causes, std::int64_t nowHlc);
    bool wasOver(std::int64_t hlc) const { return !m_causes.empty() && until() <= hlc; }
    // "Last causes: T down, link A - B cut, since 12:04:31, until 12:05:10. 114 payments waited. 3 of them were aborted."
    QString words(std::int64_t nowHlc, feed::Zone zone) const;
    // A filter for exactly the payments that waited. Empty if there are none or no filter can distinguish them.
    QString filter(std::int64_t nowHlc, feed::Zone zone) const;

    // The count may grow until the last of them has finished.
    bool toCount() const;
    std::function<WhoWaited(const std::stop_token&)> counting(const view::View& view, std::int64_t nowHlc);  // for a worker
    std::uint64_t version() const { return m_version; }    // changes as soon as a new cause appears
    bool take(WhoWaited waited, std::int64_t countedHlc);  // returns whether the text has changed

  private:
    using Kind = view::Cause::Kind;
    struct Past {
        view::Cause cause;  // without its payments
        view::CauseBegin begin = view::CauseBegin::known;
        std::string id;                            // of the latest cause at this location
        bool votes = false;                        // the missing messages were votes
        bool listed = false;                       // among the causes being examined
        std::int64_t until_hlc = 0, gone_hlc = 0;  // when last seen and first absent, so it ended in between; 0: ongoing
    };
    // The payments that a cause listed. True if that is the only evidence that the payment waited.
    using Listed = std::unordered_map<base::Xid, bool, base::IdHash>;
    static QString name(const Past& past);
    static WhoWaited count(const view::View& view, const std::vector<Past>& causes, const Listed& listed, std::int64_t nowHlc,
                           const std::stop_token& stop);
    std::int64_t until() const;
    void list(const view::Cause& cause);

    std::vector<Past> m_causes;  // one per location, in order of their start
    std::shared_ptr<Listed> m_listed = std::make_shared<Listed>();
    bool m_lent = false;  // a worker may still read them
    std::int64_t m_lastedHlc = 0, m_countedHlc = 0;
    WhoWaited m_waited;
    std::uint64_t m_version = 0;
};

}  // namespace indoubt::console::watch
