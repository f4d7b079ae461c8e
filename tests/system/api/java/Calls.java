import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.IdentitiesApi;
import org.openapitools.client.api.NetworkApi;
import org.openapitools.client.api.ServicesApi;
import org.openapitools.client.model.FileExposed;
import org.openapitools.client.model.FileIdentity;
import org.openapitools.client.model.NetworkFile;
import org.openapitools.client.model.PlanRequest;
import org.openapitools.client.model.ServiceCreate;
import org.openapitools.client.model.ServicePatch;

/** What each generated client must be able to do. */
final class Calls {
    private Calls() {}

    static void check(ApiClient client) throws ApiException {
        listsEntitiesWithNullLists(client);
        patchesOnlyTheGivenFields(new ServicesApi(client));
        appliesAFileAndItsExport(new NetworkApi(client));
    }

    private static void listsEntitiesWithNullLists(ApiClient client) throws ApiException {
        var services = new ServicesApi(client).listServices("name = \"shop\"", null, null, null, null, null, null, null);
        expect("the roles of 'shop'", services.getData().getFirst().getRoleAttributes(), null);
        var identities = new IdentitiesApi(client).listIdentities("name = \"kiosk\"", null, null, null, null, null);
        expect("the permissions of 'kiosk'", identities.getData().getFirst().getPermissions(), null);
    }

    private static void patchesOnlyTheGivenFields(ServicesApi services) throws ApiException {
        var service = new ServiceCreate()
                .name("ledger")
                .encryptionRequired(true)
                .roleAttributes(List.of("finance"))
                .tags(Map.of("team", "billing"));
        String id = services.createService(service).getData().getId();
        services.patchService(id, new ServicePatch().name("books"));
        var patched = services.getService(id).getData();
        expect("the name after a PATCH", patched.getName(), "books");
        expect("the roles after a PATCH", patched.getRoleAttributes(), service.getRoleAttributes());
        expect("the tags after a PATCH", patched.getTags(), service.getTags());
    }

    private static void appliesAFileAndItsExport(NetworkApi network) throws ApiException {
        var cache = new FileExposed()
                .on(List.of("router1"))
                .to("127.0.0.1:6379")
                .allow(List.of("#tills", "kiosk"))
                .verified(false);
        var request = new PlanRequest()
                ._file(new NetworkFile()
                        .identities(Map.of("till", new FileIdentity().roleAttributes(List.of("tills"))))
                        .expose(Map.of("cache", cache))
                        .tests(List.of("till may dial cache")));
        expect("the planned changes", network.planNetwork(request).getData().getChanges().size(), 2);
        network.applyNetwork(request);
        // It must keep all that it does not name.
        network.applyNetwork(new PlanRequest()
                .merge(true)
                ._file(new NetworkFile().putExposeItem("cache", new FileExposed().direct(false))));

        NetworkFile export = network.exportNetwork().getData();
        expect("the exported service", export.getExpose().get("cache"), cache.direct(false));
        var again = network.applyNetwork(new PlanRequest()._file(export)).getData();
        expect("the changes by the export", again.getChanges(), List.of());
    }

    private static void expect(String what, Object found, Object expected) {
        if (!Objects.equals(found, expected)) {
            throw new AssertionError(what + ": " + found + " (expected: " + expected + ")");
        }
    }
}
