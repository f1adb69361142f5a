package dev.quorate.core.layout;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunId;

/// Where people reach the web page: `https://quorate.example.com`, without a slash at its end.
public record WebPageAddress(String base) {

    /// The path of a run's page, without the run.
    public static final String RUNS_PATH = "/runs/";

    /// The path of a cluster's page, without the cluster.
    public static final String CLUSTERS_PATH = "/clusters/";

    public MessageLayout.Link linkTo(Notice.Incident incident) {
        return linkToCluster(incident.cluster());
    }

    /// An empty name stands for the bot's own network, and leads to all clusters.
    public MessageLayout.Link linkToCluster(String cluster) {
        return cluster.isEmpty()
                ? new MessageLayout.Link("Open the page", base + "/")
                : new MessageLayout.Link("Open the cluster's page", base + CLUSTERS_PATH + cluster);
    }

    public MessageLayout.Link linkTo(RunId run) {
        return new MessageLayout.Link("Open the run's page", base + RUNS_PATH + run);
    }
}
