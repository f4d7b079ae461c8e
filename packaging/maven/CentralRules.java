import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Checks a Maven repository in a folder against the requirements of Maven Central: {@code java CentralRules.java FOLDER [--signed]}. Prints each
 * fault, and then ends with exit code 1.
 */
public final class CentralRules {
    private static final List<String> REQUIRED = List.of(
            "groupId",
            "artifactId",
            "version",
            "name",
            "description",
            "url",
            "licenses/license/name",
            "licenses/license/url",
            "developers/developer/name",
            "scm/connection",
            "scm/developerConnection",
            "scm/url");

    /** The end of each jar's name, and a kind of file that it must have. */
    private static final Map<String, String> JARS =
            Map.of(".jar", ".class", "-sources.jar", ".java", "-javadoc.jar", ".html");

    private static final Map<String, String> CHECKSUMS = Map.of(".md5", "MD5", ".sha1", "SHA-1");

    private static final String OWN_VERSION = "${project.version}";

    private final Path repository;
    private final boolean signed;
    private final List<String> faults = new ArrayList<>();

    private CentralRules(Path repository, boolean signed) {
        this.repository = repository;
        this.signed = signed;
    }

    public static void main(String[] args) throws Exception {
        CentralRules rules = new CentralRules(Path.of(args[0]), List.of(args).contains("--signed"));
        try (Stream<Path> files = Files.walk(rules.repository)) {
            List<Path> poms =
                    files.filter(file -> file.toString().endsWith(".pom")).toList();
            rules.require(!poms.isEmpty(), rules.repository, "has no POM");
            for (Path pom : poms) {
                rules.artifact(pom);
            }
        }
        rules.faults.forEach(System.err::println);
        System.exit(rules.faults.isEmpty() ? 0 : 1);
    }

    private void artifact(Path pom) throws Exception {
        Node project = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(pom.toFile())
                .getDocumentElement();
        for (String element : REQUIRED) {
            require(!text(project, element).isEmpty(), pom, "lacks " + element);
        }
        for (String element : List.of("url", "scm/url")) {
            require(text(project, element).matches("https?://.+"), pom, "has no URL in " + element);
        }
        // Maven knows this one variable without the parent.
        String content = project.getTextContent().replace(OWN_VERSION, "");
        require(!content.contains("${"), pom, "has an unresolved variable");
        require(!content.contains("-SNAPSHOT"), pom, "names a snapshot");
        require(text(project, "repositories").isEmpty(), pom, "names other repositories");
        ownDependencies(pom, project);
        file(pom);
        if (!text(project, "packaging").equals("pom")) {
            for (Map.Entry<String, String> kind : JARS.entrySet()) {
                jar(Path.of(pom.toString().replaceFirst("\\.pom$", kind.getKey())), kind.getValue());
            }
        }
    }

    /** A release may only depend on what is published. */
    private void ownDependencies(Path pom, Node project) throws XPathExpressionException {
        String group = text(project, "groupId");
        NodeList needed = (NodeList) XPathFactory.newInstance()
                .newXPath()
                .evaluate("(parent|.//dependency)[groupId='" + group + "']", project, XPathConstants.NODESET);
        for (int i = 0; i < needed.getLength(); i++) {
            String version = text(needed.item(i), "version").replace(OWN_VERSION, text(project, "version"));
            Path other = Path.of(text(needed.item(i), "artifactId"), version);
            require(
                    Files.isDirectory(
                            repository.resolve(group.replace('.', '/')).resolve(other)),
                    pom,
                    "needs " + other + ", which is not published");
        }
    }

    private void jar(Path jar, String content) throws IOException, GeneralSecurityException {
        if (require(Files.exists(jar), jar, "is missing")) {
            file(jar);
            try (JarFile entries = new JarFile(jar.toFile())) {
                require(
                        entries.stream().anyMatch(entry -> entry.getName().endsWith(content)),
                        jar,
                        "has no " + content + " file");
            }
        }
    }

    private void file(Path file) throws IOException, GeneralSecurityException {
        for (Map.Entry<String, String> kind : CHECKSUMS.entrySet()) {
            Path checksum = Path.of(file + kind.getKey());
            String right = HexFormat.of()
                    .formatHex(MessageDigest.getInstance(kind.getValue()).digest(Files.readAllBytes(file)));
            require(
                    Files.exists(checksum) && Files.readString(checksum).strip().equals(right),
                    checksum,
                    "is missing or wrong");
        }
        require(!signed || Files.exists(Path.of(file + ".asc")), file, "has no signature");
    }

    private boolean require(boolean holds, Path file, String fault) {
        if (!holds) {
            faults.add(file.getFileName() + " " + fault);
        }
        return holds;
    }

    private static String text(Node node, String path) throws XPathExpressionException {
        return XPathFactory.newInstance().newXPath().evaluate(path, node).strip();
    }
}
