import { parse } from 'yaml';

interface ComposeFile {
  readonly services: Readonly<Record<string, { readonly environment?: Readonly<Record<string, unknown>> }>>;
}

/**
 * The variables that a Compose file takes from the shell: those it substitutes, and those it passes on without a value.
 */
export function composeVariables(text: string): readonly string[] {
  const { services }: ComposeFile = parse(text, { merge: true });
  const substituted = [...JSON.stringify(services).matchAll(/\$\{(\w+)/g)].map(([, name = '']) => name);
  const passedOn = Object.values(services).flatMap(({ environment = {} }) =>
    Object.keys(environment).filter((name) => environment[name] === null),
  );
  return [...new Set([...substituted, ...passedOn])].toSorted();
}
