import { expect, it } from 'vitest';
import { textWidth } from '../../../../../shared/diagrams/labels.ts';
import { drawChart } from '../../../../../shared/monitor/steps/clocks/draw-chart.ts';

it.each([[[0.1, 0.14, 0.18]], [[0.86, 0.9, 0.94]], [[0.3, 0.35, 0.7, 0.72]]])(
  'names the marks at %j, and draws no line through a name',
  (positions) => {
    const marks = positions.map((position, i) => ({ position, text: `node ${i} crashed` }));
    const line = { name: 'kmc', label: 'kmc was +436 ms', hue: 1, isDevice: false, points: [{ position: 0, us: 0 }] };
    const chart = { title: 'offset from true time', namesAt: 'start', lines: [line], times: [], marks };
    const svg = drawChart(chart, { width: 720, height: 340 });
    const labels = [...svg.matchAll(/<text x="([\d.]+)" y="([\d.]+)"[^>]*>(node[^<]+)/g)];
    const lines = [...svg.matchAll(/d="M([\d.]+) ([\d.]+)V[^>]*><title>/g)];
    expect([labels.length, lines.length]).toEqual([marks.length, marks.length]);
    const crossed = labels.filter(([, x, y, text]) =>
      lines.some(([, lineX, fromY]) => +fromY < +y && Math.abs(lineX - x) < textWidth(text, 13) / 2),
    );
    expect(crossed.map(([, , , text]) => text)).toEqual([]);
  },
);
