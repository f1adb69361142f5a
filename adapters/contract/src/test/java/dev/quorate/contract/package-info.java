/// What each port promises, as tests that an adapter and its rehearsal twin must both pass. Must never know an
/// adapter: each subclass creates the object under test.
@NullMarked
package dev.quorate.contract;

import org.jspecify.annotations.NullMarked;
