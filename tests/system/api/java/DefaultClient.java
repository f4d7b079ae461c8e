import org.openapitools.client.ApiClient;

void main() throws Exception {
    var client = new ApiClient()
            .setBasePath(System.getenv("URL") + "/edge/management/v1")
            .setSslCaCert(new FileInputStream("ca.pem"));
    client.setBearerToken(System.getenv("TOKEN"));
    Calls.check(client);
}
