package dev.quorate.deploy.serve;

import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Does for each transaction what [LeaderOnlyEtcd] does for a call.
record LeaderOnlyKeyWriter(KeyValueWriter etcd, BooleanSupplier mayAct) implements KeyValueWriter {

    @Override
    public Result commit(List<Write> writes) {
        return mayAct.getAsBoolean() ? etcd.commit(writes) : new Failed(LeaderOnlyEtcd.NOT_LEADING_BOT);
    }

    @Override
    public long readRevision() throws IOException {
        return etcd.readRevision();
    }

    @Override
    public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
            throws IOException {
        etcd.scan(range, revision, withValues, visitor);
    }

    @Override
    public List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) throws IOException {
        return etcd.readVersions(key, firstRevision, lastRevision);
    }

    @Override
    public boolean acceptsRequest(int bytes) throws IOException {
        return etcd.acceptsRequest(bytes);
    }

    @Override
    public void close() {
        etcd.close();
    }
}
