package dev.quorate.http;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What answers which path. A path is exact, or ends in `/*`, which stands for one segment. The first match wins.
public final class Routes {

    public static final Routes NONE = new Routes(List.of());

    /// Runs on a virtual thread of its own, so it may block.
    public interface Handler {
        HttpReply handle(HttpCall call) throws IOException;
    }

    private record Route(String method, String path, Handler answer) {
        boolean matchesPath(HttpCall call) {
            var asked = call.path();
            return path.equals(asked)
                    || (!call.lastPathSegment().isEmpty()
                            && path.equals(asked.substring(0, asked.lastIndexOf('/') + 1) + "*"));
        }
    }

    private final List<Route> routes;

    private Routes(List<Route> routes) {
        this.routes = routes;
    }

    /// Answers HEAD too.
    public Routes get(String path, Handler answer) {
        return and(new Routes(List.of(new Route("GET", path, answer), new Route("HEAD", path, answer))));
    }

    public Routes post(String path, Handler answer) {
        return and(new Routes(List.of(new Route("POST", path, answer))));
    }

    public Routes and(Routes otherRoutes) {
        return new Routes(
                Stream.concat(routes.stream(), otherRoutes.routes.stream()).toList());
    }

    HttpReply dispatch(HttpCall call) throws IOException {
        var covering = routes.stream().filter(route -> route.matchesPath(call)).toList();
        for (var route : covering) {
            if (route.method().equals(call.method())) {
                return route.answer().handle(call);
            }
        }
        var allowed = covering.stream().map(Route::method).distinct().collect(Collectors.joining(", "));
        return covering.isEmpty()
                ? HttpReply.text(404, "There is nothing at this address.")
                : HttpReply.text(405, "This address takes only " + allowed + ".")
                        .withHeader("Allow", allowed);
    }
}
