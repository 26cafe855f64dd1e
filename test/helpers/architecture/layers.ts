/** The import rules. A file belongs to the innermost module around it. */
import type { Architecture } from './checks.ts';

const under = (folder: string, ...names: readonly string[]) => names.map((name) => `${folder}/${name}`);
const modules = (names: readonly string[], rules: Architecture[string]): Architecture =>
  Object.fromEntries(names.map((name) => [name, rules]));
/** Each layer may import itself and those before it. */
const stack = (layers: readonly (readonly string[])[], rules: Architecture[string]): Architecture =>
  Object.assign(
    {},
    ...layers.map((layer, i) =>
      modules(layer, { ...rules, imports: [...rules.imports, ...layers.slice(0, i + 1).flat()] }),
    ),
  );

const core = ['shared/core/'];
export const algorithms = under(
  'shared/algorithms',
  'clocks/',
  'elections/',
  'locks/',
  'logical-clocks/',
  'failure-detector/',
  'retransmission/',
  'ledger/',
);
/** The raw clock and the disciplined clock. No algorithm may import the raw one. */
export const clockModels = under('shared/algorithms/clocks', 'oscillator.ts', 'disciplined.ts');
const node = under('shared/runtime', 'node/', 'program/');
const runtime = ['shared/runtime/', 'shared/runtime/driver/', ...node];
const belowSimulation = [
  runtime,
  ...under('shared', 'checkers/', 'formats/', 'diagrams/', 'scenarios/', 'histories/').map((layer) => [layer]),
];
const upper = [...belowSimulation, ['shared/simulation/', 'shared/monitor/'], ['shared/teaching/']];

const pure = (...imports: readonly string[]) => ({
  imports: [...core, ...imports],
  packages: ['zod', 'yaml', 'pure-rand', 'tinyqueue', '@exodus', '@zip.js', 'csv-stringify'],
});
const family = (...others: readonly string[]) => pure(...under('shared/algorithms', ...others));

/** A service runs algorithms only through a node. */
const library = [...core, ...clockModels, ...upper.flat()];
const service = (...imports: readonly string[]) =>
  ({ imports: [...library, ...imports], packages: 'any', mayImportAnyType: true }) as const;
const web = under('services/web', 'text/', 'styles/', 'data/', 'lessons/', 'components/', 'coursework/');
const views = under(
  'services/web/views',
  ...['clocks/', 'cluster/', 'code/', 'elections/', 'exercises/', 'history/', 'lessons/', 'lock/', 'overview/'],
  ...['scenarios/', 'verdicts/'],
);
const page = (...imports: readonly string[]) => ({
  imports: [...library, 'shared/algorithms/logical-clocks/', 'services/starter/', ...imports],
  packages: ['preact', '@preact', '@codemirror', 'codemirror', '@lezer', 'pyodide'],
  mayImportAnyType: true,
});
/** What a command needs, and a node or the console must not load. */
const commandLine = ['services/common/', ...under('services/common', 'cli/', 'docker/', 'threads/', 'user-files/')];
const labPrograms = under('services', 'console/', 'starter/', 'installer/', 'launcher/', 'grader/', 'sockets/');

export const architecture: Architecture = {
  ...stack([core, [...algorithms, ...clockModels], ...upper], pure()),
  // The simulator and the monitor do not know each other.
  ...modules(['shared/simulation/', 'shared/monitor/'], pure(...algorithms, ...clockModels, ...belowSimulation.flat())),
  // The families of algorithms do not know each other, and cannot reach the history or true time through a node.
  ...modules([...algorithms, ...clockModels], family()),
  'shared/algorithms/clocks/': family('clocks/disciplined.ts'),
  'shared/algorithms/elections/': family('failure-detector/'),
  'shared/algorithms/locks/': family('retransmission/', 'ledger/'),
  ...modules(node, pure(...node, ...algorithms)),
  'shared/runtime/driver/': pure(
    ...runtime,
    ...clockModels,
    ...under('shared/algorithms', 'clocks/', 'logical-clocks/'),
  ),

  ...modules(['services/common/', 'services/node/', 'services/console/'], service('services/common/')),
  'services/starter/': pure(...library),
  ...modules([...commandLine.slice(1), 'services/sockets/'], service(...commandLine)),
  'services/installer/': { imports: [] },
  'services/launcher/': service(...commandLine, 'services/console/', 'services/installer/'),
  'services/grader/': service(...commandLine, 'services/starter/'),
  'services/lab/': service(...commandLine, ...labPrograms),
  ...stack(
    web.map((layer) => [layer]),
    page(),
  ),
  ...modules(views, page(...web)),
  'services/web/shell/': page(...web, ...views),
  ...modules(under('services/web', 'vite.config.ts', 'vite-plugins/'), service('services/web/vite-plugins/')),
  'grafana/': service('services/web/styles/', ...algorithms),
};
