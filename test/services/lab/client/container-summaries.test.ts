import { expect, it, vi } from 'vitest';
import { parseSummaries } from '../../../../services/lab/client/container-summaries.ts';
import { selectCluster } from '../../../../services/lab/client/find.ts';

const inspected = {
  id: 'a1',
  project: 'lab',
  folder: '/my "lab"',
  service: 'console',
  image: 'node',
  env: { OPERATOR_TOKEN: 'secret' },
  port: 9_000,
};
const row = (ports: unknown): string => `${JSON.stringify(['a1', 'lab', '/my "lab"', 'console', ports])}\n`;

it('finds a running console without inspecting it, until its token is needed', () => {
  const listAll = vi.fn(() => [inspected]);
  const containers = () => parseSummaries(row('4100/tcp, 127.0.0.1:8081->8080/tcp'), listAll);
  const { console } = selectCluster({}, { runs: [], containers }, '/my "lab"');
  expect(console.consoleUrl).toBe('http://127.0.0.1:8081');
  expect(listAll).not.toHaveBeenCalled();
  expect(console.token).toBe('secret');
});

it('inspects a stopped container once, for all its fields', () => {
  const listAll = vi.fn(() => [inspected]);
  expect(parseSummaries(row(''), listAll)).toEqual([inspected]);
  expect(listAll).toHaveBeenCalledOnce();
});

it.each([row([{ hostPort: 1 }]), 'a1 lab\n'])('inspects all containers if the output is %j', (output) => {
  expect(parseSummaries(output, () => [inspected])).toEqual([inspected]);
});
