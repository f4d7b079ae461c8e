// The script of the login and account pages, which LoginPage.java puts into each of them. They also work without it.
const form = document.querySelector('form');
const main = /** @type {HTMLElement} */ (document.querySelector('main'));

/** The browser would show the answer to a second request, which finds the code used. */
let sent = false;

/**
 * Tells the dashboard's tabs who is at this browser now.
 * @param {FormData} values
 */
const announce = (values) => localStorage.setItem('ziti-pekko-visitor', `${values.get('username')}`.trim());

/**
 * A refusal leaves the passwords in the form. A success leaves nothing that a reload or Back could send again.
 * @param {HTMLFormElement} own
 */
async function save(own) {
  const values = new FormData(own);
  const body = new URLSearchParams([...values].map(([name, value]) => [name, `${value}`]));
  const response = await fetch(own.action, { method: 'POST', body, headers: { accept: 'text/html' } });
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (response.ok) {
    announce(values);
    // After somebody's logout, sso.js would ask this person for the password and the code that they have just given.
    localStorage.removeItem('ziti-pekko-accounts');
    history.replaceState(null, '', '/accounts/done');
  }
  const next = page.querySelector('main');
  if (next && !page.querySelector('form')) {
    document.title = page.title;
    main.replaceChildren(...next.childNodes);
  } else {
    refuse(own, page.querySelector('[role=alert]')?.textContent ?? 'That did not work. Try again.');
  }
}

/** @type {(own: HTMLFormElement, reason: string) => void} */
function refuse(own, reason) {
  const alert = Object.assign(document.createElement('p'), { role: 'alert', textContent: reason });
  main.querySelector('[role=alert]')?.remove();
  own.querySelector('button')?.before(alert);
  sent = false;
}

form?.addEventListener('submit', (event) => {
  const path = new URL(form.action).pathname;
  const saves = /^\/accounts\/(setup|password|totp)$/.test(path);
  if (sent || saves) event.preventDefault();
  if (sent) return;
  sent = true;
  if (saves) save(form).catch(() => refuse(form, 'The server does not answer. Try again.'));
  else if (path.startsWith('/accounts/')) announce(new FormData(form));
});
form?.addEventListener('input', () => (sent = false));
addEventListener('pageshow', () => (sent = false));

export {};
