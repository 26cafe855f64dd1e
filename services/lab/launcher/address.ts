/** Where browsers find the control room: on loopback, unless something in front of it shows it under another address. */
import { settingOf } from '../../common/config/variables.ts';
import { loopback } from './ports.ts';

/** PUBLIC_URL says so itself; in GitHub Codespaces the address of each port follows from its number. */
export function publicUrl(port: number, env: NodeJS.ProcessEnv = process.env): string {
  const [name, domain] = [settingOf(env, 'CODESPACE_NAME'), settingOf(env, 'GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN')];
  const forwarded = name === undefined || domain === undefined ? undefined : `https://${name}-${port}.${domain}`;
  // Not localhost, which may be [::1] for a client that asks: there a stranger could listen, and would be told the token.
  return settingOf(env, 'PUBLIC_URL') ?? forwarded ?? `http://${loopback}:${port}`;
}
