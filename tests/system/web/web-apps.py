"""Two apps for tests/system/web.sh. Port 9001 verifies the gateway's assertion as the manual says. Port 9002 is hostile to it.

Both print each request with its cookies.
"""

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import jwt

APP = "https://who.net.example.com"
keys = jwt.PyJWKClient(f"{APP}/.ziti/jwks.json")

# It ends with the number of attempts that the browser has let through.
HOSTILE = """<!doctype html><body><iframe name="frame"></iframe><script type="module">
const [who, portal] = ['https://who.net.example.com', 'https://net.example.com'];
for (const name of ['app', 'portal', 'nonce']) {
  for (const start of ['', '=', '\\u2000']) document.cookie = `${start}__Host-ziti-${name}=planted; Domain=net.example.com; Path=/; Secure`;
}
const sent = (url, init) => fetch(url, { credentials: 'include', mode: 'no-cors', ...init }).then(() => false, () => false);
const read = (url, init) => fetch(url, { credentials: 'include', ...init }).then(() => true, () => false);
const loaded = (tag, src) => new Promise((done) => {
  document.body.append(Object.assign(document.createElement(tag), { src, onload: () => done(false), onerror: () => done(false) }));
});
const form = Object.assign(document.createElement('form'), { action: `${who}/from-evil-form`, method: 'POST', target: 'frame' });
const results = await Promise.all([
  new Promise((done) => {
    document.querySelector('iframe').onload = () => done(false);
    document.body.appendChild(form).submit();
  }),
  new Promise((done) => Object.assign(new WebSocket('wss://who.net.example.com/from-evil-socket'), { onopen: () => done(true), onerror: () => done(false) })),
  sent(`${who}/from-evil-get`), sent(`${who}/from-evil-post`, { method: 'POST' }), sent(`${portal}/portal/data/logout`, { method: 'POST' }),
  read(`${who}/from-evil-read`), read(`${who}/from-evil-put`, { method: 'PUT' }), read(`${portal}/portal/apps/open?app=who`),
  read(`${portal}/portal/data/me`), loaded('img', `${who}/from-evil-image`), loaded('script', `${who}/from-evil-script`),
  loaded('iframe', `${who}/from-evil-frame`), document.cookie.includes('__Host-ziti-app=ey'),
]);
document.body.append(`succeeded: ${results.filter(Boolean).length}`);
</script>"""


class App(BaseHTTPRequestHandler):
    def answer(self, status: int, kind: str, body: str) -> None:
        print(self.command, self.path, "".join(c for c in self.headers.get("Cookie", "").split(";") if "planted" not in c))
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Set-Cookie", "__Host-ziti-app=planted; Path=/; Secure")
        self.end_headers()
        self.wfile.write(body.encode())

    def person(self) -> dict[str, object]:
        assertion = self.headers.get("Ziti-Assertion", "")
        return dict(jwt.decode(assertion, keys.get_signing_key_from_jwt(assertion), algorithms=["ES256"], audience=APP, issuer="https://net.example.com"))

    def do_GET(self) -> None:
        hostile = self.headers["Host"].startswith("evil.")
        try:
            person = json.dumps(self.person())
        except jwt.PyJWTError as refused:
            # The hostile app has an assertion too, which the other one must refuse.
            self.answer(*((200, "text/html", HOSTILE) if hostile else (401, "text/plain", str(refused))))
        else:
            self.answer(200, "text/plain", person)

    do_POST = do_PUT = do_OPTIONS = do_GET

    def log_message(self, *_: object) -> None:
        pass


threading.Thread(target=ThreadingHTTPServer(("127.0.0.1", 9002), App).serve_forever).start()
own = ThreadingHTTPServer(("127.0.0.1", 9001), App)
print("ready")
own.serve_forever()
