import java.net.http.HttpClient;
import org.openapitools.client.ApiClient;

void main() throws Exception {
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    try (var pem = new FileInputStream("ca.pem")) {
        for (var ca : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
            trusted.setCertificateEntry("ca" + trusted.size(), ca);
        }
    }
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);

    var client = new ApiClient()
            .setHttpClientBuilder(HttpClient.newBuilder().sslContext(tls))
            .setRequestInterceptor(request -> request.header("Authorization", "Bearer " + System.getenv("TOKEN")));
    client.updateBaseUri(System.getenv("URL") + "/edge/management/v1");
    Calls.check(client);
}
