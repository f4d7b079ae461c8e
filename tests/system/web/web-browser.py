"""One person's day in a browser, for tests/system/web.sh: web-browser.py chromium|firefox. The person has the browser's name.

It runs in a folder where ziti-pekko is logged in as an administrator, and leaves upload.bin and a session's cookie there.
"""

import json
import os
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

USER = sys.argv[1]
GIT, LAB, WHO, EVIL = (f"https://{app}.net.example.com" for app in ("git", "lab", "who", "evil"))
DRIVERS: dict[str, tuple[list[str], dict[str, object]]] = {
    "chromium": (["chromedriver", "--port=4444"], {"goog:chromeOptions": {"args": ["--headless", "--no-sandbox", "--disable-gpu", "--window-size=1400,900"]}}),
    "firefox": (["geckodriver", "--port=4444"], {"moz:firefoxOptions": {"args": ["-headless"]}}),
}
SHIFT, ENTER = "\ue008", "\ue007"


def send(path: str, body: object = None, method: str | None = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"http://127.0.0.1:4444{path}", data, {"Content-Type": "application/json"}, method=method)
    with urllib.request.urlopen(request, timeout=180) as answer:
        return json.load(answer)["value"]


def until(what: str, attempt: Callable[[], Any]) -> Any:
    end = time.monotonic() + 120
    while time.monotonic() < end:
        try:
            if result := attempt():
                return result
            last = "not yet"
        except urllib.error.HTTPError as failed:
            last = failed.read().decode()[:300]
        except urllib.error.URLError as failed:
            last = str(failed)
        time.sleep(0.2)
    raise TimeoutError(f"{what}: {last}")


def administer(*words: str) -> str:
    return subprocess.run(["ziti-pekko", *words], check=True, stdout=subprocess.PIPE, text=True).stdout


class Browser:
    def __init__(self) -> None:
        # curl verifies the certificates.
        wanted = {"acceptInsecureCerts": True, "unhandledPromptBehavior": "accept", **DRIVERS[USER][1]}
        until("the driver", lambda: send("/status"))
        self.session = f"/session/{send('/session', {'capabilities': {'alwaysMatch': wanted}})['sessionId']}"

    def open(self, url: str) -> None:
        send(f"{self.session}/url", {"url": url})

    def run(self, script: str) -> Any:
        return send(f"{self.session}/execute/sync", {"script": script, "args": []})

    def sees(self, text: str) -> None:
        # Firefox gives no result while a page is being left.
        until(f"the text '{text}'", lambda: text in (self.run("return document.body?.innerText ?? ''") or ""))

    def act(self, selector: str, action: str, body: object) -> None:
        def attempt() -> bool:
            found = send(f"{self.session}/element", {"using": "css selector", "value": selector})
            send(f"{self.session}/element/{next(iter(found.values()))}/{action}", body)
            return True

        until(selector, attempt)

    def click(self, selector: str) -> None:
        self.act(selector, "click", {})

    def type(self, selector: str, text: str) -> None:
        self.act(selector, "value", {"text": text})


def log_in(browser: Browser) -> None:
    browser.type("input[name=login]", USER)
    browser.type("input[name=password]", f"{USER}-secret{ENTER}")


def gitea(browser: Browser) -> None:
    link = f"{GIT}/user/login?redirect_to=%2Frepo%2Fcreate#deep"
    browser.open(link)
    log_in(browser)
    browser.sees("Authorize")
    browser.click(".login-submit")
    until("the deep link", lambda: browser.run("return location.href") == link)
    browser.type("#user_name", "writer")
    browser.type("#password", f"writer-secret{ENTER}")
    until("the form", lambda: browser.run("return document.querySelector('input[name=auto_init]').checked = true"))
    browser.type("#repo_name", f"{USER}{ENTER}")
    browser.sees("Initial commit")
    browser.open(f"{GIT}/writer/{USER}/_upload/main/")
    browser.type(".dz-hidden-input", str(Path("upload.txt").resolve()))
    until("the upload", lambda: browser.run("return Boolean(document.querySelector('.dz-success'))"))
    browser.click("#commit-button")
    until("the commit", lambda: browser.run("return location.pathname.includes('/src/')"))
    browser.open(f"{GIT}/writer/{USER}/raw/branch/main/upload.txt")
    browser.sees("through the gateway")


def jupyter(browser: Browser) -> None:
    browser.open(f"{LAB}/lab/workspaces/{USER}?token=secret")
    browser.sees("is not open to you now")
    browser.type("input[name=reason]", f"an analysis{ENTER}")
    browser.sees("waits for an approver")
    administer("approve", browser.run("return document.querySelector('main a').hash.slice(1)"))
    until("the file browser", lambda: browser.run("return Boolean(document.querySelector('.jp-LauncherCard'))"))
    # Keeps the page's WebSockets, and when each has closed.
    browser.run("""window.sockets = [];
        const { send } = WebSocket.prototype;
        WebSocket.prototype.send = function (data) {
          if (!sockets.includes(this)) sockets.push(this);
          this.addEventListener('close', () => (this.closedAt ??= Date.now()));
          return send.call(this, data);
        };
        const { click } = HTMLInputElement.prototype;
        HTMLInputElement.prototype.click = function () {
          return this.type === 'file' ? document.body.append(Object.assign(this, { id: 'upload' })) : click.call(this);
        };""")
    browser.click("[title='Upload Files'], [aria-label='Upload Files']")
    browser.type("#upload", str(Path("upload.bin").resolve()))
    until("the upload", lambda: browser.run("return fetch('/api/contents/upload.bin?content=0').then((r) => r.json()).then((f) => f.size)") == 5 << 20)
    browser.click(".jp-LauncherCard[data-category=Notebook]")
    browser.sees("| Idle")
    browser.type(".jp-Notebook .cm-content", f"1234 * 2{SHIFT}{ENTER}")
    browser.sees("2468")
    kernels = "sockets.filter((socket) => socket.url.includes('/kernels/'))"
    assert browser.run(f"return {kernels}.some((socket) => socket.readyState === WebSocket.OPEN)"), "the kernel has no open socket"
    administer("grant", f"{USER}@example.com", "lab", "--end")
    ended = time.time()
    closed = until("the end of the kernel's socket", lambda: browser.run(f"return Math.max(...{kernels}.map((socket) => socket.closedAt))"))
    assert closed / 1000 < ended + 1, f"the socket closed {closed / 1000 - ended:.1f} s after the grant had ended"
    browser.run("onbeforeunload = null; addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), true)")
    browser.open(f"{LAB}/lab")
    browser.sees("Send request")


def siblings(browser: Browser) -> None:
    browser.open(f"{WHO}/")
    browser.sees(f'"email": "{USER}@example.com"')
    browser.sees('"groups": ["engineering"]')
    browser.open(f"{EVIL}/")
    browser.sees("succeeded: 0")
    browser.open(f"{WHO}/again")
    browser.sees(f'"email": "{USER}@example.com"')


def logout(browser: Browser) -> None:
    first = send(f"{browser.session}/window")
    send(f"{browser.session}/window", {"handle": send(f"{browser.session}/window/new", {})["handle"]})
    browser.open(f"{WHO}/.ziti/logout")
    browser.click("main button")
    browser.sees("You are logged out")
    # This tab still has its own session of the portal.
    send(f"{browser.session}/window", {"handle": first})
    browser.open(f"{WHO}/later")
    browser.sees("Log in to open the web app")
    browser.click("main button")
    # After a logout, the provider asks for the account again.
    log_in(browser)
    browser.sees(f'"email": "{USER}@example.com"')
    cookie = send(f"{browser.session}/cookie/__Host-ziti-app")
    Path("cookie").write_text(f"Cookie: {cookie['name']}={cookie['value']}\n")


def main() -> None:
    Path("upload.txt").write_text("through the gateway\n")
    Path("upload.bin").write_bytes(os.urandom(5 << 20))
    with subprocess.Popen(DRIVERS[USER][0], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as driver:
        try:
            browser = Browser()
            try:
                for part in (gitea, jupyter, siblings, logout):
                    part(browser)
                    print(f"{USER}: {part.__name__} works", flush=True)
            except TimeoutError:
                print(browser.run("return `${location.href}\\n${document.body.innerText.slice(0, 2000)}`"))
                raise
            finally:
                send(browser.session, method="DELETE")
        finally:
            driver.terminate()


if __name__ == "__main__":
    main()
