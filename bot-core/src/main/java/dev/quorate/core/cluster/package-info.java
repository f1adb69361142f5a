/// What an observation consists of, and what follows from it without I/O or a clock:
///
/// - etcd and its hosts or pods: `ClusterState`, `ClusterHealth`, `HostView`, `HostExam`, `PodFacts`, `LogLine`
/// - what the bot remembers: `Lineage`, `Past`, `SnapshotCatalog`, `ChangeLogState`, and its own `OpenRun`
/// - the rules for the quorum and the data: `Guard`, `Arithmetic`, `Copies`, `StartSafety`, `Fingerprint`
/// - the commands and the advice that refusals carry: `BotCommand`, `Remedy`, `StopAdvice`, `PodWork`
/// - formats for messages: `Amounts`, `Utc`
@NullMarked
package dev.quorate.core.cluster;

import org.jspecify.annotations.NullMarked;
