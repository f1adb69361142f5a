/// Random histories of asks, votes and orders on the real engine, held against a small model of one promise: two people
/// means two people.
@NullMarked
package dev.quorate.runbooks.promise;

import org.jspecify.annotations.NullMarked;
