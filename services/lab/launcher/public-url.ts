/** The console's URL for browsers. It is on loopback unless a proxy publishes it under another URL. */
import { settingOf } from '../../common/config/variables.ts';
import { loopback } from './ports.ts';

/** PUBLIC_URL takes precedence. In GitHub Codespaces, the URL follows from the port number. */
export function publicUrl(port: number, env: NodeJS.ProcessEnv = process.env): string {
  const [name, domain] = [settingOf(env, 'CODESPACE_NAME'), settingOf(env, 'GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN')];
  const forwarded = name === undefined || domain === undefined ? undefined : `https://${name}-${port}.${domain}`;
  // Not localhost, which a client may resolve to [::1]. Another process could listen there and receive the token.
  return settingOf(env, 'PUBLIC_URL') ?? forwarded ?? `http://${loopback}:${port}`;
}
