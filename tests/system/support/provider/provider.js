// The company's login for tests/system/team.sh and tests/system/providers.sh: node provider.js ISSUER CERTIFICATE KEY. Its form admits any name, as NAME@example.com.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import Provider from 'oidc-provider';

const [issuer, certificate, key] = process.argv.slice(2);

/** @type {import('oidc-provider').Configuration} */
const configuration = {
  clients: [{ client_id: 'ziti', token_endpoint_auth_method: 'none', redirect_uris: ['http://localhost:20314/auth/callback', 'https://net.example.com/dashboard/'] }],
  claims: { email: ['email', 'email_verified'], profile: ['name'], groups: ['groups'] },
  findAccount: (_, name) => ({
    accountId: name,
    claims: () => ({ sub: name, name, email: `${name}@example.com`, email_verified: true, groups: ['engineering'] }),
  }),
};

createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, new Provider(issuer, configuration).callback())
  .listen(443, () => console.log('listening'));
