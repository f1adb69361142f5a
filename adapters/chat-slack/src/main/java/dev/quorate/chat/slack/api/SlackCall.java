package dev.quorate.chat.slack.api;

import com.slack.api.methods.MethodsClient;
import com.slack.api.methods.SlackApiException;
import com.slack.api.methods.SlackApiTextResponse;
import java.io.IOException;

/// One call of a method of the Web API. The client already has the token.
public interface SlackCall<A extends SlackApiTextResponse> {
    A sendWith(MethodsClient slack) throws IOException, SlackApiException;
}
