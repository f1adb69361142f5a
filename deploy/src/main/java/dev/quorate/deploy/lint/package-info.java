/// Reads the files that set up etcd on a host (Container Linux Configs, Ignition JSON and systemd drop-ins) and
/// reports conflicts in them. This package writes no files, and must never know a chat or a plan.
@NullMarked
package dev.quorate.deploy.lint;

import org.jspecify.annotations.NullMarked;
