/// Reads Ansible's inventories as Ansible does, without running anything of them.
@NullMarked
package dev.quorate.deploy.ansible;

import org.jspecify.annotations.NullMarked;
