package io.zitipekko.bodies.json;

import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * The process's one mapper with Jackson's default settings. Nobody may change them. It is made at its first use, because that takes
 * longer than a short command should.
 */
public final class SharedMapper {
    public static final ObjectMapper JSON = new ObjectMapper();

    private SharedMapper() {}
}
