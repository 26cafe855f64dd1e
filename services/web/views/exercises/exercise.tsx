/** One exercise: its fields, and the answer to exactly what they contain. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { findNearestExample, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { type Flag, fieldOf, flagsOf } from '../../../../shared/teaching/exercises/fields.ts';
import { practices } from '../../../../shared/teaching/exercises/practice.ts';
import { type ExerciseUrl, formatExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import type { Reply } from '../../coursework/answers/answer.ts';
import { catalogue, formatTitle, solver } from '../../coursework/answers/catalogue.ts';
import { ExerciseLink, ProgramLink, TaskLink } from '../../coursework/lab-record/link.tsx';
import { RecordDialog } from '../../coursework/lab-record/record-dialog.tsx';
import { writeQuestionEntry } from '../../coursework/lab-record/record-entries.ts';
import { formatNumbers, lastTask, loadWork, remembered } from '../../coursework/lab-record/sheet.ts';
import { isSameInput, withoutEmptyFields } from '../../coursework/saved-work/remembered.ts';
import { exerciseText, openExercise } from '../../data/state/model.ts';
import { setShowsOwnNumbers, showsOwnNumbers } from '../../data/state/navigation.ts';
import { ExerciseField } from './field.tsx';
import { findSection } from './sections.ts';
import { Working } from './working.tsx';

interface SummaryProps {
  readonly reply: Reply | undefined;
  readonly question: string | undefined;
  readonly retry: () => void;
}

function Summary({ reply, question, retry }: SummaryProps) {
  if (reply?.is === 'refused') return <p class="soft">Correct the marked field to see the answer.</p>;
  if (reply?.is === 'failed')
    return <p>{reply.cause === 'download' ? <LoadFailure what={reply.reason} retry={retry} /> : reply.reason}</p>;
  if (question !== undefined) return <p class="main">{question}</p>;
  if (reply === undefined) return <p class="soft late">Calculating…</p>;
  return (
    <>
      {reply.summary.map((sentence, i) => (
        <p key={i} class={i === 0 ? 'main' : undefined}>
          {sentence}
        </p>
      ))}
    </>
  );
}

/** The tab Exercises opens the last question again, as a new entry in the browser's history. */
let lastOwnText: string | undefined;

export function Exercise({ url }: { readonly url: ExerciseUrl }) {
  const { exercise, hidesAnswer = false } = url;
  const { algorithms } = catalogue[exercise];
  const onSheet = sheetTasks.find((each) => each.task === url.task && each.exercise === exercise);
  const input = Object.keys(url.input).length === 0 ? (onSheet?.input ?? {}) : url.input;
  const question = { exercise, input: withoutEmptyFields(input) };
  useLayoutEffect(() => solver.ask(question), [JSON.stringify(question)]);
  const reply = solver.replyTo(question);
  const answer = reply?.is === 'answered' ? reply : undefined;
  const refusal = reply?.is === 'refused' ? reply : undefined;
  const isReportOpen = useSignal(false);
  // Back and Forward work while the dialog is open, and its report would be that of the previous question.
  useLayoutEffect(() => {
    isReportOpen.value = false;
  }, [exerciseText.value]);
  useLayoutEffect(() => {
    if (onSheet !== undefined) lastTask.value = onSheet;
  }, [onSheet]);
  // A URL may bring other numbers than the student's. They, and changes to them, are remembered only on request.
  const ownInput = onSheet === undefined ? {} : remembered.inputOf(onSheet);
  const isOwn = onSheet !== undefined && isSameInput(input, ownInput);
  // The student's numbers may have changed since this URL was written: in another tab, or before Back.
  useLayoutEffect(() => {
    if (isOwn) {
      setShowsOwnNumbers(true);
      lastOwnText = exerciseText.peek();
    } else if (onSheet !== undefined && (showsOwnNumbers() || exerciseText.peek() === lastOwnText))
      exerciseText.value = formatExerciseUrl({ ...url, input: ownInput });
  });

  // The fields keep their places while the student types. They are chosen again for a question from elsewhere.
  const edits = useRef({ text: '', opened: 0 });
  if (edits.current.text !== exerciseText.value)
    edits.current = { text: exerciseText.value, opened: edits.current.opened + 1 };
  const change = (changes: Partial<ExerciseUrl>): void => {
    if (isOwn && changes.input !== undefined) setShowsOwnNumbers(remembered.remember(onSheet, changes.input, input));
    exerciseText.value = edits.current.text = formatExerciseUrl({ ...url, ...changes });
  };
  const [main, folded] = useMemo(() => {
    const { input: usual, more = flagsOf[exercise] } = onSheet ?? findNearestExample(exercise, question.input);
    const isMain = (flag: Flag): boolean => flag in usual || flag in question.input;
    return [flagsOf[exercise].filter(isMain), more.filter((flag) => !isMain(flag))];
  }, [edits.current.opened]);
  // A list of algorithms shows its default itself.
  const remarks = answer?.remarks.filter(({ flag, kind }) => flag !== 'algorithm' || kind !== 'default') ?? [];
  const marked = [refusal, ...remarks].flatMap((each) => each?.flag ?? []);
  const fold = useRef<HTMLDetailsElement>(null);
  useLayoutEffect(() => {
    if (fold.current !== null && folded.some((flag) => marked.includes(flag))) fold.current.open = true;
  }, [reply]);
  // A field that this kind of question does not use must appear if the answer depends on it.
  const added = flagsOf[exercise].filter(
    (flag) => ![...main, ...folded].includes(flag) && (flag in input || marked.includes(flag)),
  );

  const showField = (flag: Flag) => (
    <ExerciseField
      key={flag}
      flag={flag}
      field={fieldOf(exercise, flag)}
      remarks={remarks.flatMap((remark) => (remark.flag === flag ? remark.text : []))}
      reading={answer?.readings[flag]}
      isBusy={reply === undefined}
      value={input[flag] ?? ''}
      assumed={answer?.input[flag]}
      mistake={refusal?.flag === flag ? refusal.reason : undefined}
      choices={flag === 'algorithm' ? algorithms : undefined}
      onChange={(value) => change({ input: { ...input, [flag]: value } })}
    />
  );
  const goOn = ({ detail }: MouseEvent): void => {
    if (hidesAnswer) change({ hidesAnswer: false });
    // The second click of a double click on "Show the answer" must not open the report.
    else if (detail <= 1) isReportOpen.value = true;
  };
  const writeEntry = async (signal: AbortSignal) =>
    writeQuestionEntry({ ...question, number: onSheet?.number }, onSheet && (await loadWork(onSheet.exercise)), signal);
  const practise = (): void =>
    openExercise(
      formatExerciseUrl({
        exercise,
        input: practices[exercise].draw(Math.random, answer?.input ?? question.input),
        hidesAnswer: true,
      }),
    );

  return (
    <div class="exercise">
      <header>
        <h2>{formatTitle(exercise, onSheet?.number)}</h2>
        {onSheet !== undefined && <ProgramLink task={onSheet} />}
        <a href={findSection({ exercise, input: { ...answer?.input, ...input } })}>Read the chapter</a>
        <ExerciseLink to="">All exercises</ExerciseLink>
      </header>
      {onSheet !== undefined && !isOwn && (
        <p class="error-box plain other-numbers">
          <span>Your lab sheet has other numbers. {formatNumbers(onSheet, ownInput)}</span>
          <button type="button" onClick={() => remembered.remember(onSheet, input, ownInput)}>
            Replace them with the numbers below
          </button>
          <TaskLink task={onSheet}>Open my numbers</TaskLink>
        </p>
      )}
      <div class="exercise-fields">
        {[...main, ...added].map(showField)}
        {folded.length > 0 && (
          <details ref={fold}>
            <summary>More fields</summary>
            {folded.map(showField)}
          </details>
        )}
        <div class="exercise-buttons">
          <button type="button" onClick={practise}>
            Practise
          </button>
          <button type="button" class="onwards" disabled={reply !== undefined && answer === undefined} onClick={goOn}>
            {hidesAnswer ? 'Show the answer' : 'Report'}
          </button>
        </div>
      </div>
      <section class="exercise-answer" aria-label="Answer" aria-busy={reply === undefined}>
        <div role="status">
          <Summary
            reply={reply}
            retry={() => solver.ask(question)}
            question={hidesAnswer ? practices[exercise].ask(question.input) : undefined}
          />
        </div>
        {answer !== undefined && !hidesAnswer && <Working answer={answer} />}
      </section>
      {isReportOpen.value && (
        <RecordDialog
          writers={[writeEntry]}
          usesSheet={false}
          assignments={onSheet === undefined ? [] : [onSheet.exercise]}
          onClose={() => (isReportOpen.value = false)}
        />
      )}
    </div>
  );
}
