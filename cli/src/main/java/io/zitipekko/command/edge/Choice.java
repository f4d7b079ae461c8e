package io.zitipekko.command.edge;

import java.util.List;
import picocli.CommandLine.ITypeConverter;

/**
 * An enumerated value of the API, which users may type in any letter case. Other text is sent as typed: a newer
 * controller may know it, and any other names the values that it accepts.
 */
public abstract class Choice implements ITypeConverter<String> {
    private final List<String> values;

    private Choice(String... values) {
        this.values = List.of(values);
    }

    @Override
    public final String convert(String typed) {
        return values.stream()
                .filter(typed.strip()::equalsIgnoreCase)
                .findFirst()
                .orElse(typed);
    }

    public static final class OperatingSystem extends Choice {
        public OperatingSystem() {
            super("Linux", "macOS", "Windows", "WindowsServer", "Android", "iOS");
        }
    }

    public static final class Precedence extends Choice {
        public Precedence() {
            super("default", "required", "failed");
        }
    }

    public static final class Semantic extends Choice {
        public Semantic() {
            super("AllOf", "AnyOf");
        }
    }

    public static final class PolicyType extends Choice {
        public PolicyType() {
            super("Dial", "Bind");
        }
    }

    public static final class TargetToken extends Choice {
        public TargetToken() {
            super("ACCESS", "ID");
        }
    }

    public static final class ExternalIdClaim extends Choice {
        public ExternalIdClaim() {
            super("COMMON_NAME", "SAN_URI", "SAN_EMAIL", "ALL", "PREFIX", "SUFFIX", "SCHEME", "NONE", "SPLIT");
        }
    }
}
