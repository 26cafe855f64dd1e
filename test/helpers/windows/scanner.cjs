/**
 * Like a virus scanner, keeps every state file under FOLDER open for two thirds of the time: `node scanner.cjs FOLDER SECONDS`.
 * Prints how often it opened a file, and how often that file had changed.
 */
const fs = require('node:fs');
const { join } = require('node:path');
const { setTimeout } = require('node:timers/promises');

async function scan(folder, seconds) {
  const counts = { opened: 0, changes: 0 };
  const texts = new Map();
  const paths = fs
    .readdirSync(folder, { recursive: true })
    .filter((path) => path.endsWith('node.json'))
    .flatMap((path) => ['', '.new', '.next'].map((ending) => join(folder, path + ending)));
  function open(path) {
    try {
      return [{ path, file: fs.openSync(path, 'r') }];
    } catch {
      return [];
    }
  }
  while (process.uptime() < seconds) {
    const held = paths.flatMap(open);
    await setTimeout(200);
    for (const { path, file } of held) {
      const text = fs.readFileSync(file, 'utf8');
      fs.closeSync(file);
      counts.opened += 1;
      if (texts.has(path) && texts.get(path) !== text) counts.changes += 1;
      texts.set(path, text);
    }
    await setTimeout(100);
  }
  console.log(JSON.stringify(counts));
}

void scan(process.argv[2], Number(process.argv[3]));
