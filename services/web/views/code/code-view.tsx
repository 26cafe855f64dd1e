/** The Code view: the user writes an algorithm, and checks it against an assignment. */

import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { download } from '../../components/input/download.ts';
import { Select } from '../../components/widgets/select.tsx';
import type { Opened } from '../../coursework/assignment/opened.ts';
import { TaskLink } from '../../coursework/lab-record/link.tsx';
import { findTaskOf } from '../../coursework/lab-record/sheet.ts';
import { type Language, languages } from '../../coursework/program-runner/messages.ts';
import { argumentOf, writeArchive } from '../../coursework/programs/archive.ts';
import { isRunning } from '../../coursework/programs/checker.ts';
import { checker, checkProgram, drafts, language } from '../../coursework/programs/session.ts';
import { openPackaged, packagedNames, starterProgram, starterTask } from '../../coursework/programs/starter-files.ts';
import { assignment as assignmentInUrl } from '../../data/state/model.ts';
import { storage } from '../../data/storage/storage.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { chapterUrls } from '../../text/chapters.ts';
import { keyNames } from '../../text/platform.ts';
import { createChoice } from './assignment-choice.ts';
import { AssignmentSelect, OpenButtons, Sharing } from './assignment-controls.tsx';
import { CodeReport } from './code-report.tsx';
import { DroppedPrograms } from './dropped-program.tsx';
import styles from './editor.css?inline';
import { errorLineOf } from './error-line.ts';
import { Markdown } from './markdown.tsx';
import { OtherTexts } from './other-texts.tsx';
import { RepeatedMethodNote } from './repeated-method-note.tsx';
import { Result } from './result.tsx';
import { type EditorControls, TextEditor } from './text-editor.tsx';

adoptStyles(styles);

const languageTitles: Readonly<Record<Language, string>> = { python: 'Python', javascript: 'JavaScript' };

const choice = createChoice(drafts, assignmentInUrl, openPackaged);

export function CodeView() {
  const shown = choice.shown.value;
  const error = choice.error.value;
  useEffect(() => void choice.show(assignmentInUrl.value), [assignmentInUrl.value]);
  useEffect(() => void drafts.write('language', language.value), [language.value]);
  if (shown === undefined) return null;
  const { opened } = shown;
  const sheetTask = findTaskOf(opened.key);
  return (
    <>
      {error !== undefined && (
        <div class="error-box warn folder-error" role="alert">
          <div tabIndex={0}>
            {error.split('\n').map((line, i) => (
              <p key={i}>{line}</p>
            ))}
            <p>The editor shows “{opened.assignment.name}” instead.</p>
          </div>
          <button type="button" onClick={() => void choice.show(shown.value)}>
            Close
          </button>
        </div>
      )}
      <div class="code-choices">
        <AssignmentSelect
          value={shown.value}
          names={packagedNames}
          entries={choice.entries.value}
          onChoose={(value) => void choice.show(value)}
        />
        <label>
          Language
          <Select
            options={languages.map((each) => [each, languageTitles[each]] as const)}
            value={language.value}
            onChange={(chosen) => {
              language.value = chosen;
              drafts.chooseLanguage(opened.key, chosen);
            }}
          />
        </label>
        <p class="soft">{opened.assignment.description}</p>
        <div class="code-actions">
          {sheetTask !== undefined && <TaskLink task={sheetTask}>{sheetTask.number} of the lab sheet</TaskLink>}
          {/* biome-ignore lint/security/noBlankTarget: the chapter is our own page, and its tab needs a copy of the token. */}
          <a href={chapterUrls.code} target="_blank" rel="opener">
            Chapter
          </a>
          <OpenButtons onOpen={(files) => void choice.openFiles(files)} />
        </div>
      </div>
      {opened.studentsCopy !== undefined && <Sharing key={shown.serial} shown={shown} />}
      <DroppedPrograms choice={choice} />
      <Workspace
        key={`${shown.serial}.${language.value}.${storage.removals.value}`}
        opened={opened}
        language={language.value}
      />
    </>
  );
}

/** The editor, the task and the result, for one assignment in one language. */
function Workspace({ opened, language }: { readonly opened: Opened; readonly language: Language }) {
  const { assignment } = opened;
  const key = `${opened.key}.${language}`;
  const starter = useMemo(() => starterProgram(assignment, language), []);
  const taskText = useMemo(() => starterTask(assignment, language), []);
  const task = useMemo(() => <Markdown text={taskText} />, []);
  const { main, library } = starter;
  const stored = drafts.read(key);
  /** The stored text that the editor shows. */
  const seen = useRef(stored);
  const removals = useRef(storage.removals.peek());
  const text = useSignal(stored ?? main.text);
  const earlierText = useMemo(() => drafts.readNamesake(assignment.name, language, key), []);
  const isSaved = !storage.browser.isBlocked() && !drafts.listUnsaved().includes(key);
  /** Whether the stored text has gone although the work was not removed, as when the site's data is cleared. */
  const hasGone = useSignal(false);
  const editor = useRef<EditorControls | null>(null);
  const resultPanel = useRef<HTMLElement>(null);

  const ownCheck = () => {
    const { value } = checker.check;
    return value?.request.assignment === assignment && value.request.program.language === language ? value : undefined;
  };
  const check = ownCheck();
  const showsResult = useSignal(check !== undefined);
  const isBusy = check !== undefined && isRunning(check);

  const currentProgram = () => ({ ...starter, main: { ...main, text: text.peek() } });
  const startCheck = (): void => {
    showsResult.value = true;
    resultPanel.current?.scrollIntoView({ block: 'nearest' });
    drafts.chooseLanguage(opened.key, language);
    void checkProgram(opened, currentProgram());
  };
  const isReportOpen = useSignal(false);
  const openReport = (): void => {
    drafts.chooseLanguage(opened.key, language);
    isReportOpen.value = showsResult.value = true;
  };
  const save = (changed: string): void => {
    if (removals.current !== storage.removals.peek()) return;
    text.value = changed;
    drafts.save(key, changed, seen.current);
    if (drafts.read(key) !== undefined) drafts.describe(key, main.name, main.text);
    seen.current = changed;
    hasGone.value = false;
  };
  const goToLine = (line: number): void => editor.current?.goToLine(line);
  const reset = (): void => {
    if (
      confirm(
        `Replace your ${main.name} with the skeleton? Until you leave the editor, ${keyNames.modifier}+Z in it brings your text back.`,
      )
    )
      editor.current?.replaceText(main.text);
  };

  useSignalEffect(() => {
    const { status, request } = ownCheck() ?? {};
    const line = status?.is === 'failed' ? errorLineOf(status.failure.output, main.name) : undefined;
    if (line !== undefined && request?.program.main.text === text.peek()) editor.current?.markLine(line);
  });
  // The editor follows what another tab has stored. An undo would then write over that tab's work, so none is left.
  useLayoutEffect(() => {
    if (stored === seen.current || removals.current !== storage.removals.peek()) return;
    if (stored === undefined) {
      hasGone.value = true;
      drafts.hold(key, text.peek());
      return;
    }
    seen.current = text.value = stored;
    editor.current?.loadText(stored);
  });

  return (
    <div class="workspace">
      <section class="panel" aria-label="Your program">
        <div class="code-actions">
          <button
            type="button"
            class="primary"
            // The second click of a double click would stop the check that the first has started.
            onClick={({ detail }) => detail <= 1 && (isBusy ? checker.stop() : startCheck())}
            title={isBusy ? undefined : `${keyNames.modifier}+Enter`}
          >
            {isBusy ? 'Stop' : 'Check'}
          </button>
          <button type="button" onClick={reset} disabled={text.value === main.text}>
            Reset
          </button>
          <button
            type="button"
            class="download"
            title={`One zip file with ${main.name} and ${library.name}`}
            onClick={async () =>
              download(await writeArchive(opened, currentProgram()), `${assignment.name}.zip`, 'application/zip')
            }
          >
            Download
          </button>
          <button type="button" onClick={openReport}>
            Report
          </button>
        </div>
        {isReportOpen.value && (
          <CodeReport
            key={text.value}
            work={{ opened, program: currentProgram() }}
            task={findTaskOf(opened.key)}
            onClose={() => (isReportOpen.value = false)}
          />
        )}
        {earlierText !== undefined && earlierText !== main.text && text.value === main.text && (
          <p class="error-box plain">
            <span>You have a text for another assignment named “{assignment.name}”, or for an earlier version.</span>
            <button type="button" onClick={() => editor.current?.replaceText(earlierText)}>
              Copy it here
            </button>
          </p>
        )}
        {assignment.skeletons.length > 0 && !assignment.skeletons.some(({ name }) => name === main.name) && (
          <p class="code-note">
            This is a general skeleton. The assignment has its own only in another language:{' '}
            {assignment.skeletons.map(({ name }) => name).join(', ')}.
          </p>
        )}
        <OtherTexts
          programKey={key}
          fileName={main.name}
          text={text.value}
          onShow={(other) => editor.current?.replaceText(other)}
        />
        <TextEditor
          language={language}
          initialText={text.peek()}
          label={main.name}
          controls={editor}
          onChange={(changed) => changed !== text.peek() && save(changed)}
          onCheck={startCheck}
        />
        <RepeatedMethodNote text={text.value} language={language} goToLine={goToLine} />
        <pre class="printed-code" data-name={main.name} data-text={text.value} />
        {isSaved ? (
          <p class="code-note">
            Your text is saved in this browser. {keyNames.modifier}+Enter checks it. Escape and then Tab leaves the
            editor.
          </p>
        ) : hasGone.value ? (
          <p class="error-box warn" role="alert">
            <span>Your text has gone from the browser’s storage. Only this tab still has it.</span>
            <button type="button" onClick={() => save(text.peek())}>
              Store it again
            </button>
          </p>
        ) : (
          <p class="error-box warn" role="alert">
            This browser does not save your text. Download it before you close or reload the page.
          </p>
        )}
      </section>
      <section ref={resultPanel} class="panel" aria-label="Instructions and result">
        <div class="code-actions">
          <button type="button" aria-pressed={!showsResult.value} onClick={() => (showsResult.value = false)}>
            Instructions (TASK.md)
          </button>
          <button type="button" aria-pressed={showsResult.value} onClick={() => (showsResult.value = true)}>
            Result
          </button>
          {check !== undefined && check.request.program.main.text !== text.value && (
            <span class="soft">You have changed the text since this check.</span>
          )}
        </div>
        <section class="code-pane task" tabIndex={0} aria-label="Instructions" hidden={showsResult.value}>
          {task}
        </section>
        <section class="code-pane" tabIndex={0} aria-label="Result" hidden={!showsResult.value}>
          <Result
            assignment={assignment}
            argument={argumentOf(opened)}
            task={taskText}
            check={check}
            retry={startCheck}
            goToLine={goToLine}
          />
        </section>
      </section>
    </div>
  );
}
