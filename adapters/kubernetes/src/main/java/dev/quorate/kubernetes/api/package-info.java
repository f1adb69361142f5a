/// The client for the API server: kubeconfig, credentials, requests and port-forwards.
@NullMarked
package dev.quorate.kubernetes.api;

import org.jspecify.annotations.NullMarked;
