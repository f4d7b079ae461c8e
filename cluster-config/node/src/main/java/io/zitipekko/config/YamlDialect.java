package io.zitipekko.config;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/**
 * Rewrites what OpenZiti's YAML parser accepts and ours refuses: tabs between the parts of a line, and {@code \/} in quoted
 * text, which JSON encoders write. The scanner finds the places, so no value changes and all lines keep their numbers.
 */
final class YamlDialect {
    /** Each repair scans the text again. */
    private static final int MAX_SCANNED_CHARACTERS = 20_000_000;

    private YamlDialect() {}

    /** Any other error stays, for the parser to report. */
    static String repaired(String yaml) {
        if (!yaml.contains("\t") && !yaml.contains("\\/")) {
            return yaml;
        }
        StringBuilder text = new StringBuilder(yaml);
        int repairs = MAX_SCANNED_CHARACTERS / yaml.length();
        while (repairs > 0 && repairFirst(text)) {
            repairs--;
        }
        return text.toString();
    }

    private static boolean repairFirst(StringBuilder text) {
        try {
            Scanner scanner = new ScannerImpl(new BoundedYamlReader(text.toString()), new LoaderOptions());
            while (!scanner.checkToken(Token.ID.StreamEnd)) {
                scanner.getToken();
            }
            return false;
        } catch (ScannerException e) {
            int at = text.offsetByCodePoints(0, e.getProblemMark().getIndex());
            if (at == 0 || at >= text.length()) {
                return false;
            }
            if (text.charAt(at) == '/'
                    && text.charAt(at - 1) == '\\'
                    && e.getProblem().contains("escape")) {
                text.deleteCharAt(at - 1);
                return true;
            }
            // A tab that indents has no agreed width.
            if (text.charAt(at) == '\t'
                    && !text.substring(text.lastIndexOf("\n", at) + 1, at).isBlank()) {
                text.setCharAt(at, ' ');
                return true;
            }
            return false;
        } catch (YAMLException _) {
            return false;
        }
    }
}
