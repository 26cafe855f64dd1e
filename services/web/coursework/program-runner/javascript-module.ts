/**
 * Turns an ES module into a function, and keeps its line numbers. Each start of a node needs a fresh copy of the module
 * synchronously, but a browser evaluates a module only asynchronously.
 */
import { parser } from '@lezer/javascript';
import type { SourceFile } from './messages.ts';

export type Exports = Readonly<Record<string, unknown>>;
/** Evaluates the module. `importModule` gets the specifier of each import, and the names that it imports. */
export type Module = (importModule: (specifier: string, names: readonly string[]) => Exports) => Exports;

// biome-ignore lint/security/noGlobalEval: this worker exists to run the user's program.
const evaluate = globalThis.eval;

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** Throws a `SyntaxError` whose stack names the line. */
export function compileModule({ name, text }: SourceFile): Module {
  const source = `${translateModule(text)}\n//# sourceURL=${name}`;
  try {
    return evaluate(source);
  } catch (error) {
    const errorLine =
      syntaxErrorLine(source) ??
      text.slice(0, firstErrorIn(parser.parse(text).topNode) ?? text.length).split('\n').length;
    throw Object.assign(error as Error, {
      stack: `    at ${name}:${Math.min(errorLine, text.trimEnd().split('\n').length)}`,
    });
  }
}

/** A module that the browser has loaded from a URL. Its stack traces have that URL in place of the file's name. */
export interface ImportedModule {
  readonly module: Module;
  readonly url: string;
}

/** WebKit's stack traces have neither a file nor a line for code that comes from `eval`. */
const tracesEvaluatedCode = (): boolean => evaluate('new Error().stack\n//# sourceURL=probe.js').includes('probe.js:');

/**
 * Loads the module from a URL, in a browser that gives no line numbers otherwise. Returns `undefined` in other
 * browsers, and if the module has a syntax error, which `compileModule` reports.
 */
export async function importForLineNumbers({ text }: SourceFile): Promise<ImportedModule | undefined> {
  if (tracesEvaluatedCode()) return undefined;
  const source = `export default ${translateModule(withoutTailCalls(text))}`;
  const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  try {
    return { module: (await import(/* @vite-ignore */ url)).default, url };
  } catch {
    return undefined;
  } finally {
    URL.revokeObjectURL(url);
  }
}

/**
 * In WebKit, `return f()` removes the calling function from the stack, and so its line from a stack trace. That does
 * not happen inside `try`.
 */
export function withoutTailCalls(text: string): string {
  const { topNode } = parser.parse(text);
  if (hasError(topNode)) return text;
  let result = '';
  let position = 0;
  const insert = (at: number, insertion: string): void => {
    result += text.slice(position, at) + insertion;
    position = at;
  };
  topNode.cursor().iterate(
    ({ name, from }) => void (name === 'ReturnStatement' && insert(from, 'try{')),
    ({ name, to }) => name === 'ReturnStatement' && insert(to, '}finally{}'),
  );
  return result + text.slice(position);
}

/** Returns the source of a `Module`. */
function translateModule(text: string): string {
  const tree = parser.parse(text);
  const textOf = (node: SyntaxNode | null): string => (node === null ? '' : text.slice(node.from, node.to));
  const exported: string[] = [];
  let body = '';
  let position = 0;
  const replace = (from: number, to: number, replacement = ''): void => {
    body += text.slice(position, from) + replacement + text.slice(from, to).replace(/[^\n]/g, '');
    position = to;
  };

  for (let node = tree.topNode.firstChild; node !== null; node = node.nextSibling) {
    if (node.name === 'Hashbang') replace(node.from, node.to);
    if (node.name === 'ImportDeclaration' && !hasError(node))
      replace(node.from, node.to, translateImport(node, textOf));
    if (node.name !== 'ExportDeclaration' || node.lastChild === null) continue;
    const declaration = node.lastChild.name.endsWith('Declaration') ? node.lastChild : undefined;
    if (declaration !== undefined) exported.push(...declaration.getChildren('VariableDefinition').map(textOf));
    replace(node.from, declaration?.from ?? node.to);
  }
  body += text.slice(position);
  return `(function (importModule) {'use strict';${body}\n;return {${exported.join()}}})`;
}

function translateImport(node: SyntaxNode, textOf: (node: SyntaxNode | null) => string): string {
  const group = node.getChild('ImportGroup');
  const bindings = (group?.getChildren('VariableDefinition') ?? []).map((local) => {
    const original = local.prevSibling?.name === 'as' ? local.prevSibling.prevSibling : local;
    return [textOf(original), textOf(local)] as const;
  });
  const whole = node.getChild('VariableDefinition');
  const isDefault = whole !== null && node.getChild('Star') === null;
  const names = [...bindings.map(([original]) => original), ...(isDefault ? ['default'] : [])];
  const target = whole === null ? `{${bindings.map((pair) => pair.join(':')).join()}}` : textOf(whole);
  return `;const ${target} = importModule(${textOf(node.getChild('String'))}, ${JSON.stringify(names)});`;
}

function firstErrorIn(node: SyntaxNode): number | undefined {
  let found: number | undefined;
  node.cursor().iterate(({ type, from }) => {
    if (type.isError) found ??= from;
  });
  return found;
}

const hasError = (node: SyntaxNode): boolean => firstErrorIn(node) !== undefined;

/** Returns the line of the syntax error in `source`. */
const syntaxErrorLine = (source: string): number | undefined =>
  tracesEvaluatedCode() ? uncaughtErrorLine(source) : webKitErrorLine(source);

/** WebKit reports the line only for `Function`. That adds lines at the start, which an error in line 1 reveals. */
function webKitErrorLine(source: string): number | undefined {
  const lineOf = (body: string): number => {
    try {
      Function(body);
      return Number.NaN;
    } catch (error) {
      return Number((error as { readonly line?: number }).line);
    }
  };
  return lineOf(source) - lineOf(')') + 1 || undefined;
}

/**
 * Chromium reports the line only for an uncaught error. So `source` is evaluated in an event listener, where an error
 * counts as uncaught and is reported at once.
 */
function uncaughtErrorLine(source: string): number | undefined {
  if (typeof addEventListener !== 'function') return undefined;
  let line: number | undefined;
  const handleError = (event: ErrorEvent): void => {
    event.preventDefault();
    line = event.lineno || undefined;
  };
  addEventListener('error', handleError, { once: true });
  const target = new EventTarget();
  target.addEventListener('evaluate', () => evaluate(source));
  target.dispatchEvent(new Event('evaluate'));
  return line;
}
