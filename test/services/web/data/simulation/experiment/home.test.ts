import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { electionConfig } from '../../../../../../services/common/config/elections.ts';
import { homeScenario } from '../../../../../../services/web/data/simulation/experiment/home.ts';
import { milliseconds } from '../../../../../../shared/core/time.ts';
import { electionConfigOf } from '../../../../../../shared/runtime/tuning.ts';

it('gives the first page of the site the election settings of docker compose up', () => {
  const compose = readFileSync(new URL('../../../../../../docker-compose.yml', import.meta.url), 'utf8');
  const [, ms] = /ELECTION_OK_MIN_MS:-(\d+)/.exec(compose);
  const [, DRIFTS] = /DRIFTS:-(\w+)/.exec(compose);
  const live = electionConfig({ ELECTION_OK_MIN_MS: milliseconds(Number(ms)), WAIT_FOR_MEMBERS: true, DRIFTS });
  expect(electionConfigOf(homeScenario)).toEqual(live);
});
