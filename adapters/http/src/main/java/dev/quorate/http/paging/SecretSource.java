package dev.quorate.http.paging;

import java.io.IOException;

/// A secret that is read for each request, so that it can change without a reload.
public interface SecretSource {
    String read() throws IOException;
}
