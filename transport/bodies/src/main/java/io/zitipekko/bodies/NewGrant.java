package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import java.util.Optional;

/** A grant that was just created. */
public record NewGrant(
        @JsonUnwrapped GrantBody grant,
        @JsonUnwrapped GrantBody.Preview effects,
        @Doc("What else it needs or opens.") Optional<List<String>> notes) {}
