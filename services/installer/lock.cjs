/**
 * Lets one installation at a time change node_modules.
 *
 * Each installation claims its turn with a folder of its own, named after its process. It goes on only if it then sees
 * no other claim, and otherwise withdraws and waits. A claim is removed if its process has ended, or if its heartbeat has
 * stopped: after a crash, another program may have that process id.
 */
'use strict';
const fs = require('node:fs');
const path = require('node:path');
const { Worker } = require('node:worker_threads');
const { blockThread } = require('../common/block-thread.ts');
const { isOtherProcess, removeAbandoned, removeTemporary, removeUnlessHeld } = require('./held-files.cjs');
const { listFolder, readJson } = require('./files.cjs');

const heartbeatMs = 1000;
const meanPauseMs = 200;
/** About 20 s. Looks are counted instead of seconds, because a laptop may sleep while one installation waits for another. */
const maxLooksWithoutHeartbeat = 100;

const heartbeatOf = (claim) => path.join(claim, 'heartbeat.json');

/** The main thread is blocked while npm runs, so a worker writes the heartbeat. */
function startHeartbeat(claim) {
  const code = `const { workerData } = require('node:worker_threads');
    setInterval(() => require('node:fs').writeFile(workerData, JSON.stringify({ at: Date.now() }), () => {}), ${heartbeatMs});`;
  const worker = new Worker(code, { eval: true, execArgv: [], workerData: heartbeatOf(claim) });
  worker.on('error', (error) => console.error(`Other commands could not see this installation: ${error.message}`));
  worker.unref();
}

const pidOf = (claim) => Number.parseInt(path.basename(claim), 10);

/** Returns a function that looks at a claim once more, and says whether its installation is still running. */
function watchClaims() {
  const seen = new Map();
  return (claim) => {
    const { at } = readJson(heartbeatOf(claim));
    const last = seen.get(claim);
    const looks = last !== undefined && last.at === at ? last.looks + 1 : 0;
    seen.set(claim, { at, looks });
    return isOtherProcess(pidOf(claim)) && looks < maxLooksWithoutHeartbeat;
  };
}

/** The length is random, so that two installations that have both withdrawn do not collide again. */
const pause = () => blockThread(meanPauseMs * (0.5 + Math.random()));

function waitForTurn(folder) {
  const isRunning = watchClaims();
  for (let attempt = 0; ; attempt += 1) {
    fs.mkdirSync(folder, { recursive: true });
    const claim = fs.mkdtempSync(path.join(folder, `${process.pid}-`));
    const others = listFolder(folder)
      .map((name) => path.join(folder, name))
      .filter((other) => other !== claim);
    const running = others.filter(isRunning);
    if (running.length === 0) {
      others.forEach(removeUnlessHeld);
      return claim;
    }
    removeTemporary(claim);
    if (attempt === 0)
      console.error(`Waiting for another command (process ${pidOf(running[0])}), which is installing in this folder.`);
    pause();
  }
}

/** Calls `work` with a path that only this installation uses, and returns its result. `folder` has the claims. */
function withLock(folder, work) {
  const claim = waitForTurn(folder);
  try {
    startHeartbeat(claim);
    return work(path.join(claim, 'project'));
  } finally {
    removeTemporary(claim);
  }
}

/** A claim can contain a copy of all packages. */
const removeAbandonedClaims = (folder) => removeAbandoned(folder, /^(\d+)-/);

module.exports = { removeAbandonedClaims, withLock };
