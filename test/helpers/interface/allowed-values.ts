/**
 * Turns the description of a flag or variable in a record into values that must still be accepted: its choices, limits
 * and examples.
 */

const number = '-?\\d+(?:\\.\\d+)?';

/** Descriptions that name no value, because any name or path will do. */
const freeText =
  /^(?:the (?:path|name|nodes) of|a name or an address|a host name or an IP address|a whole number, the id of|There is none of that name|That name is unknown|a level of pino|the ring order)/;

/** The first pattern that matches decides. Each group is a list of values. */
const forms: readonly (readonly [RegExp, (...groups: string[]) => string[]])[] = [
  [freeText, () => []],
  [/^JSON such as (\{.*\})/, (json) => [json]],
  [/^what is other about some links, such as (.*)/, (links) => [links]],
  [/^(\d+) to (\d+) letters/, (least, most) => ['a'.repeat(Number(least)), 'a'.repeat(Number(most))]],
  [/^(?:comma-separated host )?names without ports/, () => ['one.example,two.example']],
  [/^an http or https (?:address|URL)/, () => ['http://one.example', 'https://one.example']],
  [
    /^(?:the shortest and the longest|a minimum and a maximum).* (\d+) to (\d+), such as (\S+)/,
    (least, most, example) => [`${least}:${most}`, example],
  ],
  [
    /^(.*), or (?:a host|a simulated host|the quorum|one quorum).* (\S+)$/,
    (words, example) => [...split(words), example],
  ],
  [
    new RegExp(`^(?:(?:Give )?(.*), or a )?.*?(${number}) to (${number})\\.?$`),
    (words, least, most) => [...split(words), least, most],
  ],
  [/such as (\S+), up to (\S+)\.$/, (example, most) => [example, most]],
  [/(?:such as|: use|^Give|^one of) (?!.*such as)(.*?)\.?$/, (list) => split(list)],
  [/^(.*(?:,| or) .*?)$/, (list) => split(list.replace(/, with (?:durations of your own|any durations)$/, ''))],
];

const split = (list = ''): string[] => (list === '' ? [] : list.replaceAll(/ \([^)]*\)/g, '').split(/, | or /));

export function allowedValues(description: string): string[] {
  for (const [pattern, values] of forms) {
    const match = pattern.exec(description);
    if (match !== null) return values(...match.slice(1));
  }
  throw new Error(`Add a pattern for this description to allowed-values.ts: ${description}`);
}
