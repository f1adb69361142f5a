/// Decides who may let a plan run: policy, votes, decisions, and the Permit, which only this package can create.
/// Counts people, never accounts; knows nothing of buttons or chats.
@NullMarked
package dev.quorate.core.approval;

import org.jspecify.annotations.NullMarked;
