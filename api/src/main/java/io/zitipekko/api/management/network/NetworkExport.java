package io.zitipekko.api.management.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.Ephemeral;
import io.zitipekko.actors.model.type.ExposedParts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.entity.Reading;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Writes the network as a file, sorted by name. Leaves out what every controller has by itself. */
final class NetworkExport {
    private final Sections sections;
    private final EntityForms forms;
    private final ModelView view;

    NetworkExport(Sections sections, Reading reading) {
        this.sections = sections;
        this.forms = new EntityForms(sections, reading);
        this.view = reading.view();
    }

    ObjectNode file() {
        Map<String, Map<String, JsonNode>> content = new HashMap<>();
        Map<String, JsonNode> shortForms = content.computeIfAbsent(NetworkFile.EXPOSE, _ -> new TreeMap<>());
        Exposures exposures = new Exposures(sections, forms, view);
        exposures
                .services()
                .forEach(service -> exposures.exported(service).ifPresent(form -> shortForms.put(service, form)));
        Stored.all(sections, view).forEach(stored -> {
            String exposed = ExposedParts.serviceOf(stored.entity());
            if (exposed == null || !shortForms.containsKey(exposed)) {
                ObjectNode fields = stored.written(forms, view);
                if (!isLeftOut(stored.entity(), fields)) {
                    content.computeIfAbsent(stored.section().key(), _ -> new TreeMap<>())
                            .put(stored.name(), fields);
                }
            }
        });
        ObjectNode file = Json.object();
        for (String key : Shape.FILE.keys()) {
            Map<String, JsonNode> section = content.getOrDefault(key, Map.of());
            if (!section.isEmpty()) {
                file.putObject(key).setAll(section);
            }
        }
        return file;
    }

    static boolean isLeftOut(Entity entity, ObjectNode fields) {
        if (entity instanceof Identity identity) {
            // An apply would bring back an ephemeral identity after its deletion.
            if (Ephemeral.timeout(identity).isPresent()) {
                return true;
            }
            return identity.defaultAdmin()
                    ? fields.size() == 1
                    : identity.type().equals(Identities.TYPE_ROUTER) && fields.isEmpty();
        }
        Entity.Meta meta = entity.meta();
        return meta.system()
                && !(entity instanceof AuthPolicy && meta.updatedAt().isAfter(meta.createdAt()));
    }

    /** The format of {@code ziti ops export}: lists, with every field. It has no request policies. */
    ObjectNode fileForOpenZiti() {
        ObjectNode file = Json.object();
        sections.all().stream()
                .filter(section -> !section.key().equals(Sections.REQUEST_POLICIES))
                .forEach(section -> file.set(section.key(), list(section)));
        return file;
    }

    private <E extends Entity> ArrayNode list(Section<E> section) {
        return Json.array()
                .addAll(section.inFiles(view)
                        .filter(entity -> !entity.meta().system())
                        .sorted(Comparator.comparing(section.name()))
                        .map(entity -> forms.writtenForOpenZiti(section, entity, view))
                        .toList());
    }
}
