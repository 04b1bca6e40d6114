// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the cluster's environment and health in the band, the window titles and the rail, as of the point in time that the feed shows.
#pragma once
#include "shell/startup/cluster_connection.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::feed {
class ArmedFaults;
class RequestReader;
}  // namespace indoubt::console::feed

namespace indoubt::console::shell {

class PlaceStack;

class ClusterStatus : public QObject {
    Q_OBJECT
  public:
    ClusterStatus(const feed::Context& context, const ClusterConnection& cluster, widgets::EnvironmentBand* band,
                  widgets::AlertBar* noContact, widgets::Rail* rail, PlaceStack* places, QObject* parent);
    void showEnvironment();
    void showHealth();

  private:
    void nameWindows();
    void showTime();
    void showActivity();
    QString summary(const std::vector<view::Cause>& worstFirst) const;

    feed::Context m_context;
    const feed::Feed& m_feed;
    const feed::Session& m_session;
    const ClusterConnection& m_cluster;
    widgets::EnvironmentBand* m_band;
    widgets::AlertBar* m_noContact;
    widgets::Rail* m_rail;
    PlaceStack* m_places;
    const feed::RequestReader* m_requests;  // that of Watch, so that both agree
    feed::ArmedFaults* m_faults;
};

}  // namespace indoubt::console::shell
