/// What monitoring systems talk to: metrics, probes and Alertmanager's webhook.
@NullMarked
package dev.quorate.http.monitoring;

import org.jspecify.annotations.NullMarked;
