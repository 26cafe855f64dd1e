/** The URL at which browsers reach the console. */
import { expect, it } from 'vitest';
import { publicUrl } from '../../../services/launcher/public-url.ts';

const codespace = { CODESPACE_NAME: 'silver-train', GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'app.github.dev' };

it.each([
  ['on this machine', {}, 'http://127.0.0.1:8080'],
  ['with PUBLIC_URL', { ...codespace, PUBLIC_URL: 'https://lab.example.edu/' }, 'https://lab.example.edu/'],
  ['in a codespace', codespace, 'https://silver-train-8080.app.github.dev'],
])('%s', (_, env, url) => expect(publicUrl(8080, env)).toBe(url));
