/// Every runbook on every shape of a cluster, undisturbed and with faults that report no error.
@NullMarked
package dev.quorate.runbooks.shapes;

import org.jspecify.annotations.NullMarked;
