/// Reads etcd's database file page by page, without etcd. It is a bolt file whose buckets are trees of pages. Pure:
/// the caller supplies the bytes.
@NullMarked
package dev.quorate.core.database;

import org.jspecify.annotations.NullMarked;
