/** An npm registry on loopback that resets the downloads of one package halfway. It has the lockfile's packages that are in `cache`. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

/** npm's cache keeps a tarball under its checksum. */
function readCached(cache, integrity) {
  const hex = Buffer.from(integrity.replace('sha512-', ''), 'base64').toString('hex');
  return readFileSync(join(cache, '_cacache/content-v2/sha512', hex.slice(0, 2), hex.slice(2, 4), hex.slice(4)));
}

export async function startWeakRegistry(lockfile, cache) {
  const entries = Object.entries(lockfile.packages).map(([folder, entry]) => ({
    name: folder.replace(/^.*node_modules\//, ''),
    ...entry,
  }));
  /** The test sets `name` and `resetsLeft`. */
  const state = { name: '', resetsLeft: 0, resets: 0, bytes: 0 };

  function describePackage(name) {
    const found = entries.filter((entry) => entry.name === name);
    const versions = found.map(({ version, integrity }) => {
      const tarball = `${url}${name}/-/${version}.tgz`;
      return [version, { name, version, dist: { tarball, integrity } }];
    });
    const time = found.map(({ version }) => [version, '2020-01-01T00:00:00Z']);
    return JSON.stringify({ name, versions: Object.fromEntries(versions), time: Object.fromEntries(time) });
  }

  const server = createServer((request, response) => {
    const [name, file] = decodeURIComponent(request.url).slice(1).split('/-/');
    if (file === undefined) return response.end(describePackage(name));
    const { integrity } = entries.find((entry) => entry.name === name && `${entry.version}.tgz` === file);
    const tarball = readCached(cache, integrity);
    response.setHeader('content-length', tarball.length);
    // Without this header of a real registry, npm would keep nothing for its next try.
    response.setHeader('cache-control', 'public, immutable, max-age=31557600');
    if (name !== state.name || state.resetsLeft === 0) {
      state.bytes += tarball.length;
      return response.end(tarball);
    }
    state.resetsLeft -= 1;
    state.resets += 1;
    // The connection stalls first. npm repeats a request only if the reset comes before it has read the start of the answer.
    response.setTimeout(500, () => request.socket.resetAndDestroy());
    return response.write(tarball.subarray(0, tarball.length >> 1));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}/`;
  return { url, state, close: () => server.close().closeAllConnections() };
}
