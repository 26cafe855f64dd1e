/**
 * Every relative link in a Markdown file, and every path of this repository in a page or a comment, leads to something
 * that exists.
 */
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { release } from '../../shared/core/release.ts';
import { filesUnder } from '../helpers/architecture/sources.ts';

const files = filesUnder('.').filter((path) => !path.startsWith('test/fixtures/'));
const pages = files.filter((path) => path.endsWith('.md'));
const sources = files.filter((path) => /\.(?:tsx?|[cm]js|css|ya?ml|sh|env)$|^Dockerfile$|^\.ci\//.test(path));

const read = (path) => readFileSync(path, 'utf8');
const withoutCodeBlocks = (page) => page.replace(/^ *```.*?^ *```/gms, '');

/** The anchors that GitHub gives to the headings of a page. A repeated heading gets a number. */
function anchorsOf(page) {
  const slugs = [...withoutCodeBlocks(page).matchAll(/^#+ (.+)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return slugs.map((slug, i) => {
    const repeats = slugs.slice(0, i).filter((earlier) => earlier === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

function brokenLinks(path, page) {
  const text = withoutCodeBlocks(page).replace(/`[^`\n]*`/g, '');
  const links = [...text.matchAll(/(?:\]\(|^\[[^\]]+\]: |(?:src|href)=")([^\s)"]+)/gm)].map(([, link]) => link);
  return links.filter((link) => {
    if (/^[a-z]+:/.test(link)) return false;
    const [file, anchor] = link.split('#');
    const target = file === '' ? path : posix.join(posix.dirname(path), file);
    if (!existsSync(target)) return true;
    return anchor !== undefined && target.endsWith('.md') && !anchorsOf(read(target)).includes(anchor);
  });
}

/** A path with a placeholder, such as NAME or `*`, is checked up to the folder that contains the placeholder. */
function missingPaths(text) {
  const paths = text.match(/(?<![\w/.@-])(?:shared|services|test|docs)\/[\w./*{<$-]*/g) ?? [];
  return paths.filter((path) => !existsSync(path.replace(/[^/]*(?:[*{<$]|\b(?!README)[A-Z]+\b).*|\.+$/, '')));
}

const commentsOf = (source) => source.match(/^\s*(?:\/?\*|\/\/|# ).*| \/\/ .*/gm)?.join('\n') ?? '';
const findAll = (paths, find) => paths.flatMap((path) => find(read(path), path).map((found) => `${path}: ${found}`));

it('finds the target of every relative link and anchor', () => {
  expect(pages).toContain('README.md');
  expect(findAll(pages, (page, path) => brokenLinks(path, page))).toEqual([]);
});

const brokenTargets = (targets) => brokenLinks('README.md', targets.map((target) => `[](${target})`).join('\n'));

it('finds every page and anchor that the product names', () => {
  const targets = sources
    .filter((path) => !path.startsWith('test/'))
    .flatMap((path) => read(path).match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []);
  expect(targets).not.toEqual([]);
  expect(brokenTargets(targets)).toEqual([]);
});

it('finds every path that a page names', () => {
  expect(findAll(pages, missingPaths)).toEqual([]);
});

it('finds every path that a comment names', () => {
  expect(sources).toContain('shared/runtime/history.ts');
  expect(findAll(sources, (source) => missingPaths(commentsOf(source)))).toEqual([]);
});

it('reports a missing file, anchor or path, and nothing else', () => {
  const page =
    '[a](formats.md#history) [b](formats.md#none) [c](none.md) [d](https://example.org/none.md) `[e](code.md)`';
  expect(brokenLinks('docs/reference/cli.md', page)).toEqual(['formats.md#none', 'none.md']);
  expect(
    missingPaths('shared/core/time.ts. shared/none.ts, shared/algorithms/locks/NAME/a.ts, test/none/*.ts'),
  ).toEqual(['shared/none.ts', 'test/none/*.ts']);
});

it('names only the files of this release in the installation', () => {
  const versions = readFileSync('docs/installation.md', 'utf8').match(/(?<=lockstep-(?:site-)?)\d+\.\d+\.\d+/g);
  expect(new Set(versions)).toEqual(new Set([release]));
});
