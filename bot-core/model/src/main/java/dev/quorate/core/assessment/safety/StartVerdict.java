package dev.quorate.core.assessment.safety;

import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.remedy.Remedy;

/// Whether etcd may start on a host now. Every `why` and `instead` is whole sentences.
public sealed interface StartVerdict {
    /// The start loses no data and changes nothing for good.
    record Safe() implements StartVerdict {}

    /// The start is safe, and it ends an upgrade: afterwards the minor version of `from` no longer starts.
    record Final(Address host, Version from, Version to) implements StartVerdict {
        public String why() {
            return "etcd " + to + " is installed on " + host + ", and I see no other member that still runs "
                    + VersionStep.line(from) + ". So starting this member makes the upgrade to " + VersionStep.line(to)
                    + " final: you cannot go back to " + VersionStep.line(from) + " afterwards.";
        }

        public String instead() {
            return "To keep a rollback possible, first install etcd " + VersionStep.line(from) + " on " + host
                    + " again.";
        }
    }

    /// etcd must stay stopped until something is put right.
    record Unsafe(Reason reason, String why, Remedy remedy) implements StartVerdict {

        public String instead() {
            return remedy.inOneLine();
        }
    }

    /// A fact is missing, which another observation may bring. etcd must stay stopped until then.
    record Unknown(String why, Remedy remedy) implements StartVerdict {}

    enum Reason {
        /// The start could lose writes, there or on another host.
        DATA,
        /// etcd would not come back with its settings or its version, or would harm the cluster with them.
        SETTINGS
    }
}
