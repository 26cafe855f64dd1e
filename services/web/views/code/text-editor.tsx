/**
 * The text editor, which is CodeMirror.
 *
 * The Content Security Policy forbids `<style>` elements. So the editor is in a shadow root, where CodeMirror uses
 * constructed style sheets instead of such an element.
 */
import { indentWithTab, isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { python } from '@codemirror/lang-python';
import { HighlightStyle, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { EditorState, type Extension, Prec, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, keymap } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { basicSetup } from 'codemirror';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Language } from '../../coursework/program-runner/messages.ts';

export interface EditorControls {
  /** Replaces the whole text. The user can undo this. */
  replaceText(text: string): void;
  /** Replaces the whole text, and clears the undo history. It does not call `onChange`. */
  loadText(text: string): void;
  /** Marks a line until the text changes, and scrolls to it. Lines count from 1. */
  markLine(line: number): void;
  /** Moves the cursor and the focus to a line. */
  goToLine(line: number): void;
}

interface Props {
  readonly language: Language;
  readonly initialText: string;
  readonly label: string;
  readonly controls: RefObject<EditorControls | null>;
  readonly onChange: (text: string) => void;
  readonly onCheck: () => void;
}

/** The props are read once. Give the component a new key to open another file. */
export function TextEditor({ language, initialText, label, controls, onChange, onCheck }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const root = (host.current as HTMLElement).attachShadow({ mode: 'open' });
    const check = (): boolean => {
      onCheck();
      return true;
    };
    const extensions = [
      Prec.highest(
        keymap.of([
          { key: 'Mod-Enter', run: check },
          { key: 'Escape', run: releaseTabKey },
        ]),
      ),
      basicSetup,
      keymap.of([indentWithTab]),
      languageSupport[language](),
      EditorView.lineWrapping,
      theme,
      syntaxHighlighting(highlighting),
      markedLine,
      // CodeMirror would insert a dropped file at the pointer.
      EditorView.domEventHandlers({ drop: hasFiles }),
      EditorView.contentAttributes.of({
        'aria-label': `${label}. Press Escape and then Tab to leave the editor.`,
        tabindex: '0',
      }),
      EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange(state.doc.toString())),
    ];
    const view = new EditorView({ root, parent: root, state: EditorState.create({ doc: initialText, extensions }) });
    controls.current = controlsOf(view, extensions);
    return () => view.destroy();
  }, []);
  // Otherwise the page's own listeners would treat the keys as shortcuts.
  const keepInside = (event: Event): void => event.stopPropagation();
  // biome-ignore lint/a11y/noStaticElementInteractions: the listener only stops events from the editor inside.
  return <div class="text-editor" ref={host} onKeyDown={keepInside} />;
}

const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer !== null && dataTransfer.files.length > 0;

/**
 * Leaves the Tab key to the browser for two seconds. CodeMirror does this by itself after Escape, but not if Escape
 * also closes a suggestion or ends a selection.
 */
function releaseTabKey(view: EditorView): boolean {
  view.setTabFocusMode(2_000);
  return false;
}

function controlsOf(view: EditorView, extensions: Extension): EditorControls {
  const startOf = (line: number): number => view.state.doc.line(Math.min(Math.max(1, line), view.state.doc.lines)).from;
  const scrollTo = (line: number) => EditorView.scrollIntoView(startOf(line), { y: 'center' });
  return {
    replaceText(insert) {
      view.dispatch({
        changes: { from: 0, to: view.state.doc.length, insert },
        annotations: isolateHistory.of('full'),
      });
      view.focus();
    },
    loadText: (doc) => view.setState(EditorState.create({ doc, extensions })),
    markLine: (line) => view.dispatch({ effects: [markLineAt.of(startOf(line)), scrollTo(line)] }),
    goToLine(line) {
      view.dispatch({ selection: { anchor: startOf(line) }, effects: scrollTo(line) });
      view.focus();
    },
  };
}

const languageSupport: Readonly<Record<Language, () => Extension>> = {
  python: () => [python(), indentUnit.of('    ')],
  javascript: () => javascript(),
};

const markLineAt = StateEffect.define<number>();
const markedLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, docChanged }) {
    const at = effects.find((effect) => effect.is(markLineAt))?.value;
    if (at !== undefined) return Decoration.set(Decoration.line({ class: 'cm-errorLine' }).range(at));
    return docChanged ? Decoration.none : marks;
  },
  provide: (field) => EditorView.decorations.from(field),
});

const tint = (name: string, percent: number): string => `color-mix(in srgb, var(--${name}) ${percent}%, transparent)`;

/** The colours are the page's variables, so the editor follows its light and dark themes. */
const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--text)', fontSize: '0.93em' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--code-font)', lineHeight: '1.5' },
  // The rest of a wrapped line is indented, so that it does not look like the end of a Python block.
  '.cm-line': { paddingLeft: 'calc(12ch + 6px)', textIndent: '-12ch' },
  '.cm-cursor, .cm-dropCursor': { borderLeftColor: 'var(--text)' },
  '.cm-gutters': { color: 'var(--soft)', background: 'var(--panel)', borderColor: 'var(--edge)' },
  '.cm-activeLine, .cm-activeLineGutter': { background: tint('soft', 7) },
  '.cm-line.cm-errorLine': { background: tint('bad', 8), boxShadow: 'inset 3px 0 var(--bad)' },
  '.cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    background: tint('accent', 25),
  },
  '.cm-selectionMatch, .cm-searchMatch': { background: tint('warn', 18) },
  '.cm-panels, .cm-tooltip, .cm-foldPlaceholder': {
    color: 'var(--text)',
    background: 'var(--raised)',
    borderColor: 'var(--edge)',
  },
  '.cm-button, .cm-textfield': { color: 'var(--text)', background: 'var(--panel)', borderColor: 'var(--edge)' },
  '.cm-panel.cm-search [name=close]': { color: 'var(--text)' },
});

const highlighting = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--hue-5)' },
  { tag: tags.comment, color: 'var(--soft)' },
  { tag: [tags.string, tags.regexp], color: 'var(--hue-3)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--hue-2)' },
  {
    tag: [tags.className, tags.function(tags.definition(tags.variableName)), tags.definition(tags.propertyName)],
    color: 'var(--hue-1)',
  },
]);
