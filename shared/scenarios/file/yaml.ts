/**
 * Parses YAML, with a limit on its nesting. The library has no such limit: it reads the whole text, and then recurses
 * until the stack overflows.
 */
import {
  Composer,
  type CST,
  type Document,
  type DocumentOptions,
  type ErrorCode,
  isAlias,
  isCollection,
  isPair,
  Lexer,
  LineCounter,
  type ParsedNode,
  type ParseOptions,
  Parser,
  type SchemaOptions,
} from 'yaml';
import { maxNesting } from '../../formats/limits.ts';

export class YamlError extends Error {
  readonly code: ErrorCode | 'TOO_DEEP';
  /** The message without the line. */
  readonly reason: string;
  /** The index of the mistake in the text. */
  readonly offset: number;

  constructor(code: YamlError['code'], reason: string, offset: number, lineCounter: LineCounter) {
    super(`line ${lineCounter.linePos(offset).line}: ${reason}`);
    this.code = code;
    this.reason = reason;
    this.offset = offset;
  }
}

/** Parses one document. Throws a `YamlError` for the first mistake only, because it usually causes the later ones. */
export function parseYaml(text: string, options: ParseOptions & DocumentOptions & SchemaOptions): Document {
  const { lineCounter = new LineCounter() } = options;
  const [first, second] = new Composer(options).compose(parseTokens(text, lineCounter), true, text.length);
  // With `true`, the composer makes a document even of an empty text.
  const document = first as Document.Parsed;
  const [error] = document.errors;
  if (error !== undefined) throw new YamlError(error.code, error.message, error.pos[0], lineCounter);
  if (second !== undefined)
    throw new YamlError('MULTIPLE_DOCS', 'found a second document', second.range[0], lineCounter);
  refuseDeepValue(document, lineCounter);
  return document;
}

function tooDeepAt(offset: number, lineCounter: LineCounter): YamlError {
  const reason = `lists and mappings are nested too deeply: the limit is ${maxNesting} levels`;
  return new YamlError('TOO_DEEP', reason, offset, lineCounter);
}

/** Does the same as `Parser.parse`, but stops as soon as too many collections are open. */
function* parseTokens(text: string, lineCounter: LineCounter): Generator<CST.Token> {
  const parser = new Parser(lineCounter.addNewLine);
  lineCounter.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    yield* parser.next(lexeme);
    // The stack holds the document, the open collections, and at most one scalar.
    const tooDeep = parser.stack.length > maxNesting + 2 ? parser.stack[maxNesting + 1] : undefined;
    if (tooDeep !== undefined) throw tooDeepAt(tooDeep.offset, lineCounter);
  }
  yield* parser.end();
}

/** Counts the levels that the parser's stack does not show: those behind an alias, and the mapping in `[key: value]`. */
function refuseDeepValue(document: Document.Parsed, lineCounter: LineCounter): void {
  const levelsOfAnchor = new Map<string, number>();

  /** The number of levels in `node`, which is inside `outerLevels` collections. */
  function countLevels(node: ParsedNode | null, outerLevels: number): number {
    if (node === null) return 0;
    let levels = isAlias(node) ? (levelsOfAnchor.get(node.source) ?? 0) : 0;
    if (isCollection(node)) {
      const children = node.items.flatMap((item) => (isPair(item) ? [item.key, item.value] : [item]));
      levels = 1 + children.reduce((most, child) => Math.max(most, countLevels(child, outerLevels + 1)), 0);
    }
    if (outerLevels + levels > maxNesting) throw tooDeepAt(node.range[0], lineCounter);
    if (node.anchor !== undefined) levelsOfAnchor.set(node.anchor, levels);
    return levels;
  }

  countLevels(document.contents, 0);
}
