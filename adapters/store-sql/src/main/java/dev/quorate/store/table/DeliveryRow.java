package dev.quorate.store.table;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/// A row of the table `delivery`, without its stage.
///
/// - `number`: grows with each delivery and is never reused
/// - `kept`: when it was stored, in milliseconds since 1970
/// - `mac`: the stored signature
public record DeliveryRow(
        String chat,
        String id,
        long number,
        long kept,
        String accountChat,
        String accountId,
        String room,
        String thread,
        String manner,
        String said,
        String mac) {
    static DeliveryRow of(IncomingMessage incoming, long number, long kept) {
        return new DeliveryRow(
                incoming.place().chat(),
                incoming.delivery().orElseThrow(),
                number,
                kept,
                incoming.account().chat(),
                incoming.account().describe(),
                incoming.place().room(),
                incoming.place().thread(),
                incoming.manner().name().toLowerCase(Locale.ROOT),
                incoming.text(),
                "");
    }

    static DeliveryRow of(ResultSet row) throws SQLException {
        return new DeliveryRow(
                row.getString("chat"),
                row.getString("id"),
                row.getLong("number"),
                row.getLong("kept_millis"),
                row.getString("account_chat"),
                row.getString("account_id"),
                row.getString("room"),
                row.getString("thread"),
                row.getString("manner"),
                row.getString("said"),
                row.getString("mac"));
    }

    String sign(RowSigner signatures) {
        return signatures.sign("delivery", chat, id, number, kept, accountChat, accountId, room, thread, manner, said);
    }

    boolean isSigned(RowSigner signatures) {
        return signatures.matches(mac, sign(signatures));
    }

    IncomingMessage toIncoming() {
        var account = People.Account.of(accountChat, accountId);
        var addressing = IncomingMessage.Addressing.valueOf(manner.toUpperCase(Locale.ROOT));
        return new IncomingMessage(account, new Place(room, thread), said, addressing, Optional.of(id));
    }
}
