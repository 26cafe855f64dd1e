/** The console's URL for browsers. It is on loopback unless a proxy publishes it under another URL. */
import { settingOf } from '../common/config/variables.ts';
import { loopback } from './ports.ts';

/** The URL under which GitHub Codespaces forwards a port. It is `undefined` on other machines. */
export function codespaceUrl(port: number, env: NodeJS.ProcessEnv): string | undefined {
  const name = settingOf(env, 'CODESPACE_NAME');
  const domain = settingOf(env, 'GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN');
  return name === undefined || domain === undefined ? undefined : `https://${name}-${port}.${domain}`;
}

export function publicUrl(port: number, env: NodeJS.ProcessEnv = process.env): string {
  // Not localhost, which a client may resolve to [::1]. Another process could listen there and receive the token.
  return settingOf(env, 'PUBLIC_URL') ?? codespaceUrl(port, env) ?? `http://${loopback}:${port}`;
}
