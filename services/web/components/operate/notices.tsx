/**
 * Notices, which report the results of the last commands, and the log of earlier notices. A notice has its own space on
 * the page and covers nothing.
 */

import { formatTimeOfDay } from '../../../../shared/monitor/sentences/format.ts';
import { dismissNotice, type Notice, noticeLog, notices } from '../../data/control/notices.ts';
import { utcOffsetMinutes } from '../../data/state/model.ts';
import { placeOf } from '../../text/commands.ts';
import { statusIcons } from '../widgets/icons.tsx';
import { SendButton } from '../widgets/send-button.tsx';

export function Notices() {
  return (
    <ul class="toasts" aria-live="polite">
      {notices.value.map((notice) => (
        <li key={notice.id} class={notice.ok ? 'good' : 'bad'}>
          <NoticeText {...notice} />
          <NoticeButton {...notice} />
        </li>
      ))}
    </ul>
  );
}

const NoticeText = ({ text, shellCommand }: Notice) => (
  <span class="text">
    {shellCommand === undefined ? (
      text
    ) : (
      <>
        The console cannot do this. Type {placeOf(shellCommand)}: <code>{shellCommand}</code>
      </>
    )}
  </span>
);

function NoticeButton({ id, ok, undo }: Notice) {
  const dismiss = (): void => dismissNotice(id);
  if (typeof undo === 'function')
    return (
      <button type="button" onClick={undo}>
        Undo
      </button>
    );
  if (undo !== undefined)
    return (
      <SendButton commands={[undo.command]} onSent={dismiss}>
        {undo.label}
      </SendButton>
    );
  return ok ? null : (
    <button type="button" onClick={dismiss}>
      Dismiss
    </button>
  );
}

export const NoticeLog = () => (
  <ol class="notice-log" aria-label="Results of your commands" tabIndex={0}>
    {noticeLog.value.map((notice) => (
      <li key={notice.id} class={notice.ok ? 'good' : 'bad'}>
        <time>{formatTimeOfDay(notice.atMs * 1_000, utcOffsetMinutes()).slice(0, 8)}</time>
        {notice.ok ? <statusIcons.good /> : <statusIcons.bad />}
        <NoticeText {...notice} />
      </li>
    ))}
    {noticeLog.value.length === 0 && <li class="soft">Command results appear here.</li>}
  </ol>
);
