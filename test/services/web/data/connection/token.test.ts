import { expect, it, onTestFinished, vi } from 'vitest';
import { storedToken, takeToken } from '../../../../../services/web/data/connection/token.ts';
import { storage } from '../../../../../services/web/data/storage/storage.ts';
import { storageOf } from '../../../../helpers/unit/storage.ts';

const page = 'http://127.0.0.1:8080/proxy/?lang=en';

function openPage(fragment: string) {
  const location = new URL(page + fragment);
  const history = {
    state: { scroll: 7 },
    replaceState(state, _, url) {
      history.state = state;
      location.href = new URL(url, location).href;
    },
  };
  const globals = { location, history, localStorage: storageOf(), sessionStorage: storageOf() };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  onTestFinished(() => {
    for (const key of storage.tab.keys()) storage.tab.remove(key);
    vi.unstubAllGlobals();
  });
  return globals;
}

it.each([
  ['#token=secret', ''],
  ['#token=secret&view=lock', '#view=lock'],
  ['#view=lock&token=secret&node=kmc', '#view=lock&node=kmc'],
])('takes the token out of %s, and keeps it for this tab only', (fragment, rest) => {
  const { location, history, localStorage, sessionStorage } = openPage(fragment);
  expect(takeToken()).toBe('secret');
  expect([location.href, history.state]).toEqual([page + rest, { scroll: 7 }]);
  expect([[...sessionStorage.items.values()], localStorage.length]).toEqual([['secret'], 0]);
});

it('keeps the token until the URL has another', () => {
  const { location } = openPage('#view=lock');
  const tokens = ['#view=lock', '#token=first', '#view=lock', '#token=second'].map((hash) => {
    location.hash = hash;
    return takeToken();
  });
  expect(tokens).toEqual([undefined, 'first', 'first', 'second']);
  expect(storedToken()).toBe('second');
});

it('leaves the token in the URL if the browser stores nothing', () => {
  const { location, sessionStorage } = openPage('#token=secret');
  sessionStorage.isFull = true;
  expect([takeToken(), location.hash]).toEqual(['secret', '#token=secret']);
});
