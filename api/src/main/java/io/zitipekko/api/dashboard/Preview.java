package io.zitipekko.api.dashboard;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.api.management.network.AccessPreview;
import java.util.List;
import java.util.Optional;

/**
 * What a form's request would do.
 *
 * @param notes what it does besides changing access
 */
public record Preview(
        @JsonUnwrapped AccessPreview.Effects effects,
        @JsonUnwrapped Optional<AccessPreview.Lifted> lifted,
        Grants grants,
        List<String> notes,
        List<Warning> warnings) {

    public record Grants(List<Grant> items) {}

    public record Grant(String holder, String service, boolean ends) {}

    public record Warning(String message) {}
}
