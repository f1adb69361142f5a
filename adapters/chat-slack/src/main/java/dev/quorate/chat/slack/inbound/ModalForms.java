package dev.quorate.chat.slack.inbound;

import com.slack.api.model.view.View;
import java.util.Optional;

/// Supplies the forms that open on a click. The inbound side adds their purpose and their button's location (callback
/// id and private metadata); the implementation decides the rest.
///
/// Input is read by the ids of the input blocks: `REASON` and `CLUSTER` of `SlackModals`.
public interface ModalForms {
    /// Returns the form that asks why the plan with this digest is denied.
    View denialForm(String digest);

    /// Returns the form that asks for what an approval of this plan must state; empty if a click is enough.
    Optional<View> approvalForm(String digest);
}
