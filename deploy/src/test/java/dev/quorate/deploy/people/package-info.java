/// Tests of who is who: the people of a configuration file, known by several accounts each, at the whole engine.
@NullMarked
package dev.quorate.deploy.people;

import org.jspecify.annotations.NullMarked;
