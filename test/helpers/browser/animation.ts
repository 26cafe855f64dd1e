/** Records a page as a GIF, with ffmpeg. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';

/**
 * Takes screenshots while `action` runs. Each is shown for as long as it took until the next, so the animation has the
 * page's own speed.
 */
export async function recordAnimation(page: Page, path: string, action: () => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-animation-'));
  try {
    let isDone = false;
    const done = action().finally(() => {
      isDone = true;
    });
    const list: string[] = [];
    while (!isDone) {
      const [file, beganMs] = [`${list.length}.png`, performance.now()];
      await page.screenshot({ path: join(folder, file) });
      list.push(`file ${file}\nduration ${(performance.now() - beganMs) / 1_000}`);
    }
    await done;
    writeFileSync(join(folder, 'list.txt'), list.join('\n'));
    const filter = 'fps=8,split[a][b];[a]palettegen=max_colors=128[p];[b][p]paletteuse=dither=none';
    execFileSync('ffmpeg', [
      '-v',
      'error',
      '-y',
      '-f',
      'concat',
      '-i',
      join(folder, 'list.txt'),
      '-filter_complex',
      filter,
      path,
    ]);
    process.stdout.write(`${path}\n`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
