/** Finds the methods that a class defines more than once. Both languages accept that silently, and use the last one. */
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { pythonLanguage } from '@codemirror/lang-python';
import type { Language } from '../../coursework/program-runner/messages.ts';

type SyntaxNode = ReturnType<typeof pythonLanguage.parser.parse>['topNode'];

export interface RepeatedMethod {
  readonly name: string;
  /** Ascending, and counted from 1. */
  readonly lines: readonly number[];
}

const parsers = { python: pythonLanguage.parser, javascript: javascriptLanguage.parser } as const;

/**
 * The names of a class's plain methods. The others may share a name on purpose: a getter and its setter, a static
 * method, or a method with a decorator, which Python's syntax tree has inside a `DecoratedStatement`.
 */
const methodNamesOf: Readonly<Record<Language, (node: SyntaxNode) => readonly SyntaxNode[]>> = {
  python: (node) =>
    (node.getChild('Body')?.getChildren('FunctionDefinition') ?? []).flatMap(
      (method) => method.getChild('VariableName') ?? [],
    ),
  javascript: (node) =>
    (node.getChild('ClassBody')?.getChildren('MethodDeclaration') ?? [])
      .filter((method) => ['get', 'set', 'static'].every((keyword) => method.getChild(keyword) === null))
      .flatMap((method) => method.getChild('PropertyDefinition') ?? []),
};

const classTypes = ['ClassDefinition', 'ClassDeclaration', 'ClassExpression'];

export function findRepeatedMethods(text: string, language: Language): readonly RepeatedMethod[] {
  const lineOf = ({ from }: SyntaxNode): number => text.slice(0, from).split('\n').length;
  const repeated: RepeatedMethod[] = [];
  parsers[language].parse(text).iterate({
    enter({ name: type, node }) {
      if (!classTypes.includes(type)) return;
      const byName = Map.groupBy(methodNamesOf[language](node), ({ from, to }) => text.slice(from, to));
      for (const [name, definitions] of byName)
        if (definitions.length > 1) repeated.push({ name, lines: definitions.map(lineOf) });
    },
  });
  return repeated;
}
