import { parse } from 'yaml';

/**
 * The variables that a Compose file takes from the shell: those it substitutes, and those it passes on without a value.
 */
export function composeVariables(text) {
  const { services } = parse(text, { merge: true });
  const substituted = [...JSON.stringify(services).matchAll(/\$\{(\w+)/g)].map(([, name]) => name);
  const passedOn = Object.values(services).flatMap(({ environment = {} }) =>
    Object.keys(environment).filter((name) => environment[name] === null),
  );
  return [...new Set([...substituted, ...passedOn])].toSorted();
}
