/**
 * The house: which rooms there are, who may lean on whom, and what no room may do. The tables below are the rules; where the
 * code and a table differ, one of them is to be changed on purpose. A pure core stays pure only while something watches it,
 * and the last tests prove that the watching works, on sources that break each rule.
 */
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../shared/node/catalogue.ts';
import { type Ban, bannedThings, circles, type House, importBreaches, tooLong, unnamedFolders, withoutDocstring } from './judge.ts';
import { filesUnder, load, type Sources } from './sources.ts';

/** Anyone may build on these. */
const foundations = ['shared/maths.ts', 'shared/time.ts', 'shared/random.ts', 'shared/protocol.ts', 'shared/names.ts', 'shared/model/'];
/** The algorithms. They are siblings, and never import each other. */
const algorithms = ['shared/clocks/', 'shared/detector/', 'shared/elections/', 'shared/locks/', 'shared/register/', 'shared/logical/'];
/** A clock as it is, and as it is corrected: what worlds are built from. No algorithm may know the first. */
const instruments = ['shared/clocks/oscillator.ts', 'shared/clocks/disciplined.ts'];
/** What was seen, and what was true. No algorithm may know either. */
const records = ['shared/history.ts', 'shared/oracle.ts'];
const scenarios = [
  'shared/scenario/scenario.ts',
  'shared/scenario/file/fields.ts',
  'shared/scenario/file/reader.ts',
  'shared/scenario/file/',
  'shared/scenario/text.ts',
  'shared/scenario/command-parser.ts',
  'shared/scenario/timeline.ts',
  'shared/scenario/catalog/',
];
/** All that a program may run. Algorithms reach it through `node.ts`, as one composition. */
const forPrograms = [
  ...foundations,
  ...instruments,
  ...records,
  ...scenarios,
  'shared/exports/',
  'shared/host/',
  'shared/node.ts',
  'shared/node/',
  'shared/tuning.ts',
  'shared/view.ts',
  'shared/faults/',
  'shared/wire.ts',
  'shared/wire/',
  'shared/metrics.ts',
  'shared/metrics/',
  'shared/checkers/',
  'shared/model-check/',
  'shared/sim/',
  'shared/report/transcript.ts',
  'shared/line-buffer.ts',
  'shared/backoff.ts',
  'shared/table.ts',
  'shared/formats/',
  'shared/replay/',
];
/** What the control room and its page must mean the same by. */
const forBoth = ['services/console/protocol/caveats.ts', 'services/console/protocol/curves.ts', 'services/console/protocol/message-outcomes.ts'];
/** What the control room knows, and what it remembers of what was done: the page has a room of its own over a simulated cluster. */
const room = ['services/console/monitor/', 'services/console/control/process-control.ts'];

const house: House = {
  'shared/': { says: 'The library: pure TypeScript that runs in a container, a simulator and a browser alike.' },
  'shared/names.ts': { says: 'Matches names as people type them, and suggests near ones.', imports: [] },
  'shared/maths.ts': { says: 'Logarithm, power and sine, the same in every engine.', imports: [] },
  'shared/time.ts': { says: 'Instants, durations, rates and their arithmetic.', imports: [] },
  'shared/random.ts': { says: 'Seeded streams of chance.', imports: ['shared/maths.ts'], packages: ['pure-rand'] },
  'shared/protocol.ts': { says: 'What an algorithm is.', imports: ['shared/time.ts'] },
  'shared/model/': { says: 'What every algorithm is described by.', imports: ['shared/time.ts', 'shared/protocol.ts'], packages: ['zod'] },
  'shared/clocks/': { says: 'Clock synchronisation.', imports: [...foundations, 'shared/clocks/disciplined.ts'] },
  'shared/clocks/berkeley/': { says: 'Its words, and the two sides of a round.' },
  'shared/clocks/cristian/': { says: 'Its words, the server, and what is made of the samples.' },
  'shared/clocks/marzullo/': { says: 'Its words, and the selection.' },
  'shared/clocks/disciplines/': { says: 'Lines through what exchanges say of another clock, along which ours is run.' },
  'shared/clocks/disciplines/regression/': { says: 'As chrony does it.' },
  'shared/clocks/disciplines/kalman/': { says: 'Kalman 1960, as ntpd-rs does it.' },
  'shared/clocks/disciplines/strip/': { says: 'Moon, Skelly and Towsley 1999; Jeske 2005.' },
  'shared/clocks/oscillator.ts': { says: 'A raw clock over true time.', imports: foundations },
  'shared/clocks/disciplined.ts': { says: 'A raw clock and its corrections.', imports: foundations },
  'shared/detector/': { says: 'Who is alive, and who leads.', imports: foundations },
  'shared/elections/': { says: 'Leader elections: what all have in common.', imports: [...foundations, 'shared/detector/'] },
  'shared/elections/bully/': { says: 'Garcia-Molina 1982.' },
  'shared/elections/safe-bully/': { says: 'Bully whose winner needs the votes of a majority.' },
  'shared/elections/ring/': { says: 'A list that goes round a ring.' },
  'shared/elections/chang-roberts/': { says: 'Chang and Roberts 1979.' },
  'shared/elections/hirschberg-sinclair/': { says: 'Hirschberg and Sinclair 1980.' },
  'shared/elections/timed/': { says: 'Gusella and Zatti 1986.' },
  'shared/register/': { says: 'The protected resource: a register that refuses stale fencing tokens.', imports: foundations },
  'shared/links/': {
    says: 'Perfect links over those that lose, double and reorder frames.',
    imports: [...foundations, 'shared/model/'],
    packages: ['zod'],
  },
  'shared/locks/': {
    says: 'Mutual exclusion: what all locks have in common.',
    imports: [...foundations, 'shared/model/', 'shared/links/', 'shared/register/'],
    packages: ['zod'],
  },
  'shared/locks/central/': { says: 'A coordinator that lets in one at a time.' },
  'shared/locks/central-lease/': { says: 'A coordinator whose grants end by themselves.' },
  'shared/locks/lamport/': { says: 'Lamport 1978.' },
  'shared/locks/maekawa/': { says: 'Maekawa 1985, with Sanders 1987.' },
  'shared/locks/raymond/': { says: 'Raymond 1989.' },
  'shared/locks/ricart-agrawala/': { says: 'Ricart and Agrawala 1981.' },
  'shared/locks/roucairol-carvalho/': { says: 'Carvalho and Roucairol 1983.' },
  'shared/locks/suzuki-kasami/': { says: 'Suzuki and Kasami 1985.' },
  'shared/locks/token/': { says: 'That there is one token, whichever lock it belongs to.' },
  'shared/locks/token-ring/': { says: 'Le Lann 1977.' },
  'shared/logical/': { says: 'Lamport, vector and hybrid clocks.', imports: foundations },
  'shared/faults/': {
    says: 'What can be done to a cluster, in any world, and what becomes of each message.',
    imports: [...foundations, 'shared/clocks/oscillator.ts'],
  },
  'shared/host/': {
    says: 'Runs a node in any world: its driver, its clock, its timers, its links and its history.',
    imports: [...foundations, ...instruments, ...records, 'shared/clocks/', 'shared/logical/', 'shared/faults/', 'shared/node.ts'],
    packages: ['tinyqueue'],
  },
  'shared/node.ts': { says: 'A whole node as one protocol.', imports: [...foundations, ...algorithms, 'shared/node/'] },
  'shared/node/': { says: 'Its words, and what each role is put together from.', imports: [...foundations, ...algorithms] },
  'shared/view.ts': {
    says: "What can be read off a node's state.",
    imports: [...foundations, 'shared/clocks/', 'shared/locks/', 'shared/node.ts'],
  },
  'shared/history.ts': {
    says: 'Events as they are stored and sent.',
    imports: [...foundations, 'shared/clocks/oscillator.ts', 'shared/faults/', 'shared/logical/', 'shared/node.ts', 'shared/oracle.ts'],
  },
  'shared/line-buffer.ts': { says: 'The newest lines of a record, as many as a budget has room for.', imports: [] },
  'shared/backoff.ts': { says: 'The delay before a client reconnects.', imports: [] },
  'shared/table.ts': { says: 'Aligns the columns of a text table.', imports: [] },
  'shared/oracle.ts': { says: 'What every clock truly shows.', imports: [...foundations, ...instruments, 'shared/clocks/'] },
  'shared/wire.ts': {
    says: 'The only place where bytes become messages.',
    imports: [...foundations, ...algorithms, ...records, 'shared/model/', 'shared/node.ts', 'shared/wire/', 'shared/node/'],
    packages: ['zod'],
  },
  'shared/wire/': {
    says: 'The schema of each message and event, and what no schema can tell.',
    imports: [...foundations, ...algorithms, ...records, 'shared/faults/', 'shared/links/', 'shared/node/'],
    packages: ['zod'],
  },
  'shared/metrics.ts': {
    says: 'Every metric.',
    imports: [...foundations, ...algorithms, ...records, 'shared/node.ts', 'shared/checkers/'],
  },
  'shared/metrics/': {
    says: 'What fills the labels of a metric, and how an event becomes a sample.',
    imports: [...foundations, ...algorithms, ...records, 'shared/node.ts', 'shared/metrics.ts'],
  },
  'shared/tuning.ts': {
    says: 'What a node runs where little is said of it.',
    imports: [...foundations, ...algorithms, 'shared/faults/', 'shared/node.ts'],
  },
  'shared/scenario/scenario.ts': {
    says: 'What a scenario is.',
    imports: [
      ...foundations,
      ...algorithms,
      'shared/clocks/oscillator.ts',
      ...records,
      'shared/faults/',
      'shared/node.ts',
      'shared/tuning.ts',
      'shared/checkers/',
    ],
  },
  'shared/scenario/file/fields.ts': {
    says: 'What may stand in the file of a scenario.',
    imports: [...foundations, 'shared/faults/', 'shared/checkers/', 'shared/tuning.ts', 'shared/wire.ts', 'shared/scenario/file/'],
    packages: ['zod'],
  },
  'shared/scenario/file/reader.ts': {
    says: 'Scenarios that people write.',
    imports: [
      'shared/elections/',
      'shared/locks/',
      ...foundations,
      'shared/faults/',
      'shared/checkers/',
      'shared/node.ts',
      'shared/tuning.ts',
      'shared/scenario/scenario.ts',
      'shared/wire.ts',
      'shared/scenario/file/fields.ts',
      'shared/scenario/file/',
      'shared/scenario/text.ts',
      'shared/scenario/command-parser.ts',
      'shared/scenario/timeline.ts',
    ],
    packages: ['zod'],
  },
  'shared/scenario/text.ts': {
    says: 'A scenario in writing.',
    imports: [...foundations, 'shared/faults/', 'shared/node/', 'shared/tuning.ts', 'shared/scenario/scenario.ts'],
  },
  'shared/scenario/command-parser.ts': {
    says: 'The parser of commands for a cluster.',
    imports: [...foundations, 'shared/faults/', 'shared/node/', 'shared/scenario/scenario.ts'],
  },
  'shared/scenario/timeline.ts': {
    says: 'The lines of a timeline.',
    imports: [...foundations, 'shared/faults/', 'shared/scenario/scenario.ts', 'shared/scenario/command-parser.ts'],
  },
  'shared/exports/': {
    says: 'Writers of CSV, Mermaid, SVG, ShiViz and TSViz, for the command line and the web UI.',
    imports: [...foundations, ...records, 'shared/node/', 'shared/replay/', 'shared/sim/', 'shared/report/transcript.ts'],
  },
  'shared/scenario/file/': {
    says: 'The parts of the scenario file reader: value types, limits, checks across fields, messages.',
    imports: [
      'shared/scenario/command-parser.ts',
      ...foundations,
      ...algorithms,
      'shared/faults/',
      'shared/checkers/',
      'shared/node.ts',
      'shared/node/',
      'shared/tuning.ts',
      'shared/wire.ts',
      'shared/scenario/scenario.ts',
      'shared/scenario/text.ts',
    ],
    packages: ['zod'],
  },
  'shared/formats/': {
    says: 'Stored formats: version markers, readers, writers and migrations.',
    imports: [
      'shared/scenario/text.ts',
      ...foundations,
      ...algorithms,
      ...records,
      'shared/faults/',
      'shared/node.ts',
      'shared/node/',
      'shared/wire/',
      'shared/checkers/',
      'shared/scenario/scenario.ts',
    ],
    packages: ['zod'],
  },
  'shared/replay/': {
    says: 'Checks a history file again.',
    imports: [
      'shared/scenario/timeline.ts',
      ...foundations,
      ...algorithms,
      ...records,
      'shared/faults/',
      'shared/formats/',
      'shared/checkers/',
      'shared/tuning.ts',
      'shared/scenario/scenario.ts',
    ],
  },
  'shared/scenario/catalog/': {
    says: 'The named scenarios.',
    imports: [
      ...foundations,
      ...algorithms,
      'shared/clocks/oscillator.ts',
      ...records,
      'shared/faults/',
      'shared/node.ts',
      'shared/checkers/',
      'shared/tuning.ts',
      'shared/scenario/scenario.ts',
      'shared/report/transcript.ts',
    ],
  },
  'shared/scenario/catalog/election/': { says: 'The election scenarios.' },
  'shared/scenario/catalog/clock/': { says: 'The clock scenarios.' },
  'shared/scenario/catalog/mutex/': { says: 'The scenarios of mutual exclusion.' },
  'shared/checkers/': {
    says: 'Invariants, their verdicts, and counts against closed forms.',
    imports: [...foundations, ...algorithms, ...records, 'shared/faults/', 'shared/links/', 'shared/node.ts'],
  },
  'shared/checkers/clock/': { says: 'The rules of clocks.' },
  'shared/checkers/election/': { says: 'The rules of elections, and what they cost.' },
  'shared/checkers/observer/': { says: 'What breaks which assumption, by what it is about.' },
  'shared/checkers/mutex/': { says: 'The rules of mutual exclusion, one a file.' },
  'shared/report/transcript.ts': { says: 'A history as text.', imports: [...foundations, ...records] },
  'shared/model-check/': {
    says: 'Every interleaving of a small cluster.',
    imports: [
      'shared/checkers/',
      'shared/scenario/scenario.ts',
      'shared/sim/',
      ...foundations,
      'shared/detector/',
      'shared/elections/',
      'shared/locks/',
      'shared/register/',
      'shared/faults/',
    ],
  },
  'shared/sim/': {
    says: 'The simulated world.',
    imports: [
      ...foundations,
      ...algorithms,
      ...instruments,
      ...records,
      'shared/scenario/scenario.ts',
      'shared/table.ts',
      'shared/report/transcript.ts',
      'shared/faults/',
      'shared/host/',
      'shared/node.ts',
      'shared/checkers/',
    ],
    packages: ['tinyqueue'],
  },

  'services/': { says: 'The programs, each a thin main over the library.' },
  'services/node/': { says: 'One node of the cluster.', imports: forPrograms, packages: 'any', typesAreFree: true },
  'services/console/': {
    says: 'The control room: collector, judge and server of the page.',
    imports: [...forPrograms, 'services/node/', ...forBoth, ...room],
    packages: 'any',
    typesAreFree: true,
  },
  'services/console/monitor/': {
    says: 'All that the control room knows and judges, for the console and for a page that has its own cluster.',
    imports: [...forPrograms, ...forBoth],
    typesAreFree: true,
  },
  'services/console/control/process-control.ts': {
    says: 'Who kills, pauses and restarts nodes, and what of it is in force.',
    imports: forPrograms,
    typesAreFree: true,
  },
  'services/console/protocol/curves.ts': { says: 'What charts draw, for console and page alike.', imports: [], typesAreFree: true },
  'services/console/protocol/caveats.ts': { says: 'What is to be known of all that is shown.', imports: [], typesAreFree: true },
  'services/console/protocol/message-outcomes.ts': { says: 'What becomes of messages, for console and page alike.', imports: [] },
  'services/web/': {
    says: 'The page, which also runs the library in the browser.',
    imports: [...forPrograms, ...forBoth, ...room, 'services/web/styles/hues.ts'],
    packages: ['preact', '@preact/signals'],
    typesAreFree: true,
  },
  'services/web/styles/hues.ts': { says: 'The colour of each node, in the web UI and in Grafana.', imports: [] },
  'services/web/components/': { says: 'What the page is made of, one visible thing a file.' },
  'services/web/simulation/': {
    says: 'The cluster that runs in the page itself: what is run, its control room, and the worker that both are in.',
  },
  'services/web/history/': { says: 'The playhead, and what can be looked back at.' },
  'services/web/spacetime/': { says: 'The space-time diagram: what it shows of a span of true time, and how it is drawn.' },
  'services/web/stories/': { says: 'What can be told at a cluster that runs, and how it is told.' },
  'services/web/topology/': { says: 'Where nodes stand, and what is drawn between them.' },
  'services/web/components/lab/': { says: 'What a viewer does with the cluster that runs in the page, and the front page of the site.' },
  'services/web/components/operate/': { says: 'What an operator does to the cluster from the page.' },
  'services/web/styles/': { says: 'How it looks.' },
  'services/web/public/': { says: 'What the page is served as it is.' },
  'services/web/vite.config.ts': { says: 'How the page is built.', imports: [], packages: 'any' },
  'services/lab/commands/': { says: 'One verb a file, or verbs of one kind.' },
  'services/lab/compose/': { says: 'Compose files for clusters of any size.' },
  'services/lab/mutants/': { says: 'Planted bugs, each in the whole cluster in which it shows.', imports: [...forPrograms, ...algorithms] },
  'services/lab/launcher/': { says: 'Starts a cluster as processes, and everything that they are told.' },
  'services/lab/client/': { says: 'Finds the cluster that runs, and asks it.' },
  'services/lab/runner/': { says: 'Scenarios in real worlds, and the history that they leave.' },
  'services/lab/terminal/': { says: 'What is drawn, and which keys are heard.' },
  'services/lab/bench/': { says: 'What `lab bench` measures, and what it is compared with.' },
  'services/lab/': {
    says: 'The command line.',
    imports: [...forPrograms, 'services/node/', 'services/console/', 'services/lab/mutants/', ...forBoth, ...room],
    packages: 'any',
    typesAreFree: true,
  },

  'grafana/': { says: 'What Prometheus scrapes and Grafana shows.' },
  'grafana/build/': {
    says: 'Generates the dashboards.',
    imports: ['shared/metrics.ts', 'shared/elections/', 'shared/locks/', 'services/web/styles/hues.ts'],
    packages: 'any',
  },
  'grafana/dashboards/': { says: 'The dashboards, as written by the build.' },
  'grafana/provisioning/': { says: 'What Grafana is given at its start.' },
  'grafana/provisioning/dashboards/': { says: 'Where Grafana finds the dashboards.' },
  'grafana/provisioning/datasources/': { says: 'Where Grafana finds Prometheus.' },
  'grafana/prometheus/': { says: 'Scraping, rules, and the tests of the rules.' },

  'test/': { says: 'The suites, and this house.' },
  'test/unit/exports/': { says: 'The export formats, and how they escape names.' },
  'test/architecture/': { says: 'How sources are read and judged for the house rules.' },
  'test/long/': { says: 'The parts of `npm run test:long`, and their runner.' },
  'test/types/': { says: 'Type-level tests: code that must not compile.' },
  'test/interface/': { says: 'Observes the public interface, and compares it with the records of releases.' },
  'test/unit/': { says: 'One function, rule or formula at a time.' },
  'test/unit/shared/links/': { says: 'Sessions: their guards and their order.' },
  'test/unit/shared/search/': { says: 'Every interleaving, and the shortest way to each planted bug.' },
  'test/unit/shared/locks/': { says: 'The locks: their guards and rules, and every interleaving of a small cluster.' },
  'test/unit/shared/checkers/': { says: 'The rules of mutual exclusion, on histories made by hand.' },
  'test/unit/shared/': { says: 'The library, a file at a time.' },
  'test/unit/formats/': { says: 'Stored formats, and the files that releases wrote.' },
  'test/unit/node/': { says: 'Tables and guards of one node.' },
  'test/unit/console/': { says: 'The control room: picture, judge, commands.' },
  'test/unit/lab/': { says: 'The command line and its defaults.' },
  'test/unit/page/': { says: 'What the page keeps and how it words it.' },
  'test/integration/node/': { says: 'Nodes over real sockets, and whoever is hostile to them.' },
  'test/integration/console/': { says: 'The control room over a real cluster.' },
  'test/integration/lab/': { says: 'The command line over real processes.' },
  'test/unit/paper/': { says: 'Numbers worked out in the papers and by hand.' },
  'test/fuzz/': { says: 'Any message and event there is, driven to its limits, and the fuzzer of a running cluster.' },
  'test/golden/': { says: 'Transcripts, byte by byte.' },
  'test/golden/wire/': { says: 'What each wire version says.' },
  'test/sim/': { says: 'Whole clusters in the simulator.' },
  'test/mutation/': { says: 'Small bugs, and whether the tests notice them.' },
  'test/swarm/': { says: 'Random clusters: fixed seeds in `.ci/run`, and as many as time allows in `npm run test:swarm`.' },
  'test/endurance/': { says: 'Real processes that are at work for long.' },
  'test/integration/': { says: 'Real processes and sockets on loopback.' },
  'test/browser/': { says: 'The page in a real browser.' },
  'test/e2e/': { says: 'The cluster in containers.' },
  'test/bench/': { says: 'Measurements, none of which can fail.' },

  'kubernetes/': { says: 'The cluster on Kubernetes.' },
  'kubernetes/base/': { says: 'What runs, for Kustomize.' },
  'kubernetes/kind/': { says: 'The same on a laptop.' },

  'docs/': { says: 'For those who learn and teach with it.' },
  'docs/guide/': { says: 'The lab sheets.' },
  'docs/algorithms/': { says: 'How the algorithms work, and their limits.' },
  'docs/deploy/': { says: 'How to run the lab in containers.' },
  'docs/reference/': { says: 'Formats and interfaces, for look-up.' },
  'docs/development/': { says: 'How to test and change the project.' },
  'docs/adr/': { says: 'Decisions, and what else was considered.' },
  '.github/': { says: 'What GitHub does with this repository.' },
  '.github/workflows/': { says: 'CI on every push, the long tests every night, and the site.' },
  '.ci/': { says: 'The checks for every push, from a clean checkout.' },
};

const isShared = (path: string): boolean => path.startsWith('shared/');
const isAlgorithm = (path: string): boolean => algorithms.some((room) => path.startsWith(room)) && !instruments.includes(path);
/** A name that stands on its own, not a field or a key of that name. */
const bare = (name: string): RegExp => new RegExp(`(?<![.\\w$#])${name}\\b(?!\\s*\\??:)`);
/** A simulated process may be called one, as long as nothing is asked of it that only the host's process answers. */
const ownProcess = /\b(?:const|let)\s+process\b|[(,]\s*process\s*:/;
const ofTheHost =
  /(?<![.\w$#])process\s*\??\.\s*(?:env|argv|exec\w+|exit\w*|hrtime|nextTick|p?pid|std(?:in|out|err)|platform|arch|\w+Usage|cwd|on|once|emit\w*|versions?|uptime|send|abort)\b/;

const bans: readonly Ban[] = [
  // What `Date` makes of a number that it is given is the same everywhere, as long as the host's time zone is left out of it.
  { where: isShared, what: 'reads the date', sign: /\bnew\s+Date\b(?!\s*\(\s*[^)\s])|(?<!\bnew\s+)(?<![.\w$#])Date\b(?!\s*\.\s*UTC\b)/ },
  {
    where: isShared,
    what: 'reads the time zone or language of the host',
    sign: /\.\s*(?:get(?:FullYear|Month|Date|Day|Hours|Minutes|Seconds|TimezoneOffset)|toLocale\w+)\b|\bIntl\b/,
  },
  { where: isShared, what: 'reads the performance clock', sign: bare('performance') },
  { where: isShared, what: 'draws unseeded chance', sign: /\bMath\s*\.\s*random\b|\bMath\b(?!\s*\.)/ },
  {
    where: isShared,
    what: 'computes what engines compute differently: use maths.ts',
    sign: /\bMath\s*\.\s*(?:log\w*|exp\w*|pow|cbrt|hypot|a?(?:sin|cos|tan)h?|atan2)\b|(?<!\b2 )\*\*/,
  },
  {
    where: () => true,
    what: 'tells kinds apart by a part of their names: use a closed list',
    sign: /\b(?:kind|message)\s*\.\s*(?:starts|ends)With\b/,
  },
  { where: isShared, what: 'sets a timer of the host', sign: bare('(?:set|clear)(?:Timeout|Interval|Immediate)') },
  { where: isShared, what: 'queues work on the host', sign: bare('queueMicrotask') },
  { where: isShared, what: 'reads the process', sign: ofTheHost },
  { where: isShared, what: 'reads the process', sign: bare('process(?!\\s*\\()'), unless: ownProcess },
  { where: isShared, what: 'writes to the console', sign: bare('console') },
  { where: isShared, what: 'reaches for the network', sign: bare('(?:fetch|WebSocket|EventSource|XMLHttpRequest)') },
  { where: isShared, what: 'reaches for cryptography', sign: bare('crypto') },
  {
    where: isShared,
    what: 'reaches around the house',
    sign: /\bglobalThis\b|\bimport\s*\.\s*meta\b|\bimport\s*\((?!\s*')|(?<![.\w$#])(?:require|eval)\s*\(/,
  },
  {
    where: (path) => path.startsWith('shared/clocks/'),
    what: 'reads the monotonic counter: samples are taken on the raw clock',
    sign: /\bmono\b|\bMonoTime\b/,
  },
  {
    where: (path) => isAlgorithm(path) || path === 'shared/protocol.ts' || path.startsWith('shared/node') || path === 'shared/clocks/disciplined.ts',
    what: 'knows true time',
    sign: /\bTrueTime\b|\btrueUs\b/,
  },
];

const root = fileURLToPath(new URL('../..', import.meta.url));
/** Fixtures are copies of what released versions wrote, so no rule applies to them. */
const everything = filesUnder(root).filter((path) => !path.startsWith('test/fixtures/'));
const under = (...folders: readonly string[]): Sources =>
  load(
    root,
    everything.filter((path) => /\.tsx?$/.test(path) && folders.some((folder) => path.startsWith(folder))),
  );
const shared = under('shared/');
const programs = under('shared/', 'services/', 'grafana/');

describe('the house', () => {
  it('has only rooms that import what they may', () => expect(importBreaches(house, programs)).toEqual([]));
  it('has no circular import', () => expect(circles(programs)).toEqual([]));
  it('keeps the library apart from the world around it, and algorithms from the truth', () => expect(bannedThings(bans, programs)).toEqual([]));
  it('lets no checker, metric or node know a message of a lock or an election by its name', () => {
    const kinds = Object.values(catalogue).flatMap(({ family, purposes }) => (family === 'clock' ? [] : Object.keys(purposes)));
    const sources = [...under('shared/checkers/', 'shared/metrics', 'shared/node', 'shared/host/', 'services/console/', 'services/node/')];
    expect(sources.flatMap(([path, text]) => kinds.flatMap((kind) => (text.includes(`'${kind}'`) ? [`${path}: ${kind}`] : [])))).toEqual([]);
  });
  it('gives every pronoun of the library an owner', () =>
    expect([...shared].flatMap(([path, text]) => (/whoever/i.test(text) ? [path] : []))).toEqual([]));
  it('says of every folder what it is for', () => expect(unnamedFolders(house, everything)).toEqual([]));
  it('opens every file of library and programs with a docstring', () => expect(withoutDocstring(programs)).toEqual([]));
  it('keeps each paper, the file that is named as its folder, on a page of 80 lines', () => {
    const papers = everything.filter((path) => /^shared\/(?:clocks|elections|locks)\/(?:.*\/)?([^/]+)\/\1\.ts$/.test(path));
    expect(papers.length).toBeGreaterThanOrEqual(21);
    expect(tooLong(load(root, papers), 80)).toEqual([]);
  });
});

const doc = '/** Why it is so. */\n';
const planted = (files: Readonly<Record<string, string>>): Sources => new Map(Object.entries(files));
const breaches = (files: Readonly<Record<string, string>>): readonly string[] => {
  const sources = planted(files);
  return [...importBreaches(house, sources), ...circles(sources), ...bannedThings(bans, sources), ...withoutDocstring(sources)];
};

describe('the guard of the house', () => {
  it.each<[path: string, source: string, breach: string]>([
    ['shared/clocks/a.ts', `import { bully } from '../elections/bully/bully.ts';`, 'shared/clocks/ may not import shared/elections/bully/bully.ts'],
    ['shared/locks/a.ts', `import type { LamportTime } from '../logical/lamport.ts';`, 'shared/locks/ may not import shared/logical/lamport.ts'],
    ['shared/logical/a.ts', `export * from '../clocks/cristian/cristian.ts';`, 'shared/logical/ may not import shared/clocks/cristian/cristian.ts'],
    ['shared/elections/a.ts', `import {\n  errorAt,\n} from '../oracle.ts';`, 'shared/elections/ may not import shared/oracle.ts'],
    ['shared/elections/a.ts', `const driver = await import('../host/driver.ts');`, 'shared/elections/ may not import shared/host/driver.ts'],
    ['shared/clocks/a.ts', `import { read } from './oscillator.ts';`, 'shared/clocks/ may not import shared/clocks/oscillator.ts'],
    ['shared/protocol.ts', `import { driver } from './host/driver.ts';`, 'shared/protocol.ts may not import shared/host/driver.ts'],
    ['shared/host/driver.ts', `import { bully } from '../elections/bully/bully.ts';`, 'shared/host/ may not import shared/elections/bully/bully.ts'],
    ['shared/sim/a.ts', `import { readFileSync } from 'node:fs';`, 'shared/sim/ may not import node:fs'],
    ['shared/wire.ts', `import ws from 'ws';`, 'shared/wire.ts may not import ws'],
    [
      'shared/checkers/a.ts',
      `import { config } from '../../services/node/config.ts';`,
      'shared/checkers/ may not import services/common/config/node-config.ts',
    ],
    ['shared/elsewhere.ts', `import '../../services/lab/main.ts';`, 'lies in no room of the house'],
    [
      'services/node/a.ts',
      `import { bully } from '../../shared/elections/bully/bully.ts';`,
      'services/node/ may not import shared/elections/bully/bully.ts',
    ],
    ['services/node/a.ts', `import { collect } from '../console/collector.ts';`, 'services/node/ may not import services/console/collector.ts'],
    ['services/web/a.tsx', `import { hostname } from 'node:os';`, 'services/web/ may not import node:os'],
  ])('%s: %s', (path, source, breach) => {
    const found = breaches({ [path]: doc + source });
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(`${path}: ${breach}`);
  });

  it.each<[source: string, breach: string]>([
    ['export const now = Date.now();', 'reads the date'],
    ['export const now = new Date();', 'reads the date'],
    ['export const now = new Date;', 'reads the date'],
    ['export const hour = (at: number) => new Date(at).getHours();', 'reads the time zone or language of the host'],
    ['export const now = () => performance.now();', 'reads the performance clock'],
    ['export const chance = Math.random();', 'draws unseeded chance'],
    ['export const { random } = Math;', 'draws unseeded chance'],
    ["export const chance = Math['random']();", 'draws unseeded chance'],
    ['export const wait = -Math.log(0.3);', 'computes what engines compute differently: use maths.ts'],
    ['export const area = (r: number) => r ** 2;', 'computes what engines compute differently: use maths.ts'],
    ['setTimeout(() => {}, 1);', 'sets a timer of the host'],
    ['const again = setInterval;', 'sets a timer of the host'],
    ['setImmediate(() => {});', 'sets a timer of the host'],
    ['queueMicrotask(() => {});', 'queues work on the host'],
    ['export const seed = process.env.SEED;', 'reads the process'],
    ['export const { env } = process;', 'reads the process'],
    ['for (const process of [5]) process.hrtime();', 'reads the process'],
    ["console.log('hello');", 'writes to the console'],
    ["await fetch('http://localhost');", 'reaches for the network'],
    ['export const id = crypto.randomUUID();', 'reaches for cryptography'],
    ['export const now = globalThis.Date.now();', 'reaches around the house'],
    ["export const os = require('os');", 'reaches around the house'],
    ['export const text = `it is ${`now ${Date.now()}`}`;', 'reads the date'],
    ["export const quote = /['\"`]/; export const now = Date.now(); // '", 'reads the date'],
    ["export const half = (1 + 2) / 2; export const now = Date.now(); export const third = '/';", 'reads the date'],
  ])('sees that the library must not: %s', (source, breach) => {
    expect(breaches({ 'shared/scenario/catalog/a.ts': doc + source })).toEqual([`shared/scenario/catalog/a.ts: ${breach}`]);
  });

  it('sees an algorithm that reads the wrong clock, or the true one', () => {
    const sources = {
      'shared/clocks/a.ts': `${doc}export const at = (now: Reading) => now.mono;`,
      'shared/clocks/b.ts': `${doc}import type { TrueTime } from '../time.ts';`,
      'shared/elections/a.ts': `${doc}import type { TrueTime } from '../time.ts';`,
      'shared/locks/a.ts': `${doc}export const at = (e: Event) => e.trueUs;`,
    };
    expect(breaches(sources)).toEqual([
      'shared/clocks/a.ts: reads the monotonic counter: samples are taken on the raw clock',
      'shared/clocks/b.ts: knows true time',
      'shared/elections/a.ts: knows true time',
      'shared/locks/a.ts: knows true time',
    ]);
  });

  it('sees a circle once, wherever it is entered', () => {
    const sources = {
      'shared/sim/a.ts': `${doc}import { b } from './b.ts';`,
      'shared/sim/b.ts': `${doc}import type { C } from './c.ts';`,
      'shared/sim/c.ts': `${doc}export { b } from './b.ts';`,
    };
    expect(breaches(sources)).toEqual(['circle: shared/sim/b.ts -> shared/sim/c.ts -> shared/sim/b.ts']);
  });

  it('sees a missing docstring, a long file and a folder without a sentence', () => {
    expect(breaches({ 'shared/sim/a.ts': 'export {};\n' })).toEqual(['shared/sim/a.ts: does not open with a docstring']);
    expect(tooLong(planted({ 'shared/sim/a.ts': doc + '\n'.repeat(79) }), 80)).toEqual([]);
    expect(tooLong(planted({ 'shared/sim/a.ts': doc + '\n'.repeat(80) }), 80)).toEqual(['shared/sim/a.ts: 81 lines, more than 80']);
    expect(unnamedFolders(house, ['shared/paxos/a.ts', 'README.md'])).toEqual(["shared/paxos/: has no sentence in the house's table"]);
  });

  it('is not misled by comments, text, fields and keys', () => {
    const source = [
      '/** Reads no Date.now() and calls no setTimeout(). It imports nothing:',
      " * import { bully } from '../elections/bully/bully.ts';",
      ' */',
      "import { microseconds } from '../time.ts'; // console.log(process.env)",
      "export const text = 'process.exit() or new Date()';",
      'export const line = `Synchronized process client time: ${text} console`;',
      'export interface Fields { readonly process: number; readonly console?: string }',
      'export const field = (f: Fields) => f.process + Math.max(1, 2);',
      "export const sheet = { process: 5, from: 'mit' };",
      'export const epoch = (at: number) => new Date(at + Date.UTC(2021, 5, 1)).toISOString();',
      'export const start = () => { for (const process of started) process.start(); };',
    ].join('\n');
    expect(breaches({ 'shared/clocks/a.ts': source })).toEqual([]);
  });

  it('lets a program name any type of the library', () => {
    expect(breaches({ 'services/lab/a.ts': `${doc}import type { Estimator } from '../../shared/clocks/estimators.ts';` })).toEqual([]);
  });
});

describe('the repository', () => {
  it('names no path of a workplace', () => {
    const workplace = new RegExp(['(?<![\\w.])', 'work', ''].join('/'));
    const texts = everything.filter((path) => !/\.(?:png|svg|ico|woff2?)$/.test(path));
    expect([...load(root, texts)].filter(([, text]) => workplace.test(text)).map(([path]) => path)).toEqual([]);
  });

  it('pins every dependency to one version, except the node that runs it', () => {
    const { dependencies, devDependencies } = JSON.parse(load(root, ['package.json']).get('package.json') ?? '{}');
    const loose = Object.entries<string>({ ...dependencies, ...devDependencies }).filter(
      ([, version]) => !/^(?:npm:[@\w/.-]+@)?\d+\.\d+\.\d+$/.test(version),
    );
    expect(loose).toEqual([['node', '24.x']]);
  });
});
