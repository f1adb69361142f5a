package dev.quorate.core.delivery.channel;

import dev.quorate.core.approval.Request;
import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.HostOutputSpool;
import dev.quorate.core.port.store.Outbox;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// What every sender of a chat works with.
///
/// - `uploadThreads`: runs uploads, so that no message waits for one
public record DeliveryContext<M>(
        ChatClient<M> api,
        Outbox outbox,
        AuditRecord auditRecord,
        HostOutputSpool spool,
        ChatRenderer<M> rendering,
        Function<Request, List<String>> approvers,
        Clock clock,
        ChatDialect dialect,
        ChatLimits.SharedLimiters limits,
        Executor uploadThreads) {
    DeliveryContext<M> withOutbox(Outbox other) {
        return new DeliveryContext<>(
                api, other, auditRecord, spool, rendering, approvers, clock, dialect, limits, uploadThreads);
    }
}
