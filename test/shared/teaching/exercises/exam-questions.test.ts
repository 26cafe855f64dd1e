/**
 * Public questions on NTP and on logical clocks get their published answers. Each comment names the source of the
 * question and of its answer. The inputs are read from its text or its figure.
 *
 * "Illinois" is the course CS 425 / ECE 428 of the University of Illinois. Copies of its official solutions are in
 * https://github.com/InfiniteTree/ECE428-Distributed-System, under the given path.
 */
import { describe, expect, it } from 'vitest';
import { calculations } from '../../../../shared/teaching/exercises/index.ts';

describe('NTP', () => {
  const solve = (times) => calculations.ntp.solve({ times });

  // Japan's Fundamental Information Technology Engineer Examination, autumn 2016, morning, question 34:
  // https://www.fe-siken.com/kakomon/28_aki/q34.html
  it('a PC that is 200 microseconds ahead', () => {
    const { result, lines } = solve('100us,200us,400us,900us');
    expect(result).toMatchObject({ offsetUs: 200, delayUs: 600 });
    expect(lines).toContain("The client's clock is 0.2 ms ahead of the server's.");
  });

  // Illinois, Homework 1 of spring 2023, question 2(b)(i): hw/UIUC/ece428_sp23_hw1.pdf
  it('six messages, of which the best two belong to different exchanges', () => {
    const { combined } = solve('24s,44s,47s,55s; 57s,73s,77s,97s; 101s,104s,110s,123s').result;
    expect(combined).toMatchObject({ request: 3, reply: 1, offsetUs: 2.5e6, accuracyUs: 5.5e6 });
    expect(solve('T1=101,T2=104,T3=47,T4=55').result).toMatchObject({ offsetUs: 2.5e6, accuracyUs: 5.5e6 });
  });

  // Illinois, Homework 1 Solutions, question 3(b) and (c): hw/hw1/hw1_solutions.pdf
  it('six messages, after which a clock goes back by 5.5', () => {
    const { result, working } = solve('10,12,18,25; 27,23,29,37; 39,40,45,56');
    expect(result.exchanges.map(({ delayUs }) => delayUs / 1e6)).toEqual([9, 4, 12]);
    expect(working.at(-1)).toContain('the offset is -5.5 ±1.5');
  });

  // Carnegie Mellon University, 15-440/640, Midterm Solutions of fall 2020, question 3.4:
  // https://github.com/15-440/website/blob/aab994f8f32b7b6457157ce918d518eb24183392/assets/midterm1_2020.pdf
  it('a client that is over a minute ahead', () =>
    expect(solve('09:10:05.000,09:09:01.100,09:09:01.300,09:10:05.400').lines).toEqual(
      expect.arrayContaining(['Offset: -1 min 4 s', 'Delay: 200 ms']),
    ));

  // A student's solution: Jaan Jaerving, "Distributed Systems, Assignment 15", question 1, in a public repository on
  // GitHub whose address is not known.
  it('two peers that are ten seconds apart', () =>
    expect(solve('16:34:13.430,16:34:23.480,16:34:25.7,16:34:15.725').lines).toContain('Offset: +10.0125 s'));

  // A worked example in the H3C S5120-EI Series Operation Manual, "How NTP Works":
  // https://manualarchiveguide.com/manuals/H3C-S5120-EI-Series-Operation-Manual-3375376?page=1079
  it('a device that is one hour behind', () =>
    expect(solve('10:00:00 am,11:00:01 am,11:00:02 am,10:00:03 am').lines).toEqual(
      expect.arrayContaining(['Offset: +1 h', 'Delay: 2 s']),
    ));

  // A students' solution, "Theory Exercise 8", task 3:
  // https://github.com/tarekauel/tk1progex1/blob/678b4fdd257e249ec73e50568e3fd57561414356/theory/ex8/ex8.md
  // Its offset of -90 ms is wrong, because that line has .310 for the .210 of T1. So only the rest is compared.
  it('a delay of 460 ms', () =>
    expect(solve('15:32:56.210,15:32:56.400,15:32:56.690,15:32:56.960').result).toMatchObject({
      delayUs: 460_000,
      accuracyUs: 230_000,
    }));
});

describe('logical clocks', () => {
  function solve(input) {
    const { events, comparisons } = calculations.logical.solve(input).result;
    return {
      lamport: events.map(({ lamport }) => lamport),
      vectors: Object.fromEntries(events.map(({ name, vector }) => [name, vector.join('')])),
      comparisons,
      concurrent: comparisons.map(({ concurrent }) => concurrent?.join('')),
    };
  }

  // Illinois, Midterm Solutions of fall 2009, problem 2(a) and (d): exam/Midterm/midterm.solutions.2009.pdf
  it('eight events, and all concurrent pairs', () => {
    const input = { events: 'p1: a b h; p2: c d f; p3: e g', messages: 'b>c,d>h,f>g', compare: 'a;b;c;d;e;f;g;h' };
    const { lamport, vectors, concurrent } = solve(input);
    expect(lamport).toEqual([1, 2, 5, 3, 4, 5, 1, 6]);
    expect(vectors).toEqual({ a: '100', b: '200', h: '320', c: '210', d: '220', f: '230', e: '001', g: '232' });
    expect(concurrent).toEqual(['e', 'e', 'e', 'e', 'abhcdf', 'he', 'h', 'feg']);
  });

  // Illinois, Homework 1 Solutions, question 4: hw/hw1/hw1_solutions.pdf
  it('sixteen events with multicasts', () => {
    const { lamport, vectors, concurrent } = solve({
      events: 'P1: A B C D; P2: E F G H; P3: I J K L; P4: M N O P',
      messages: 'A>F,A>I,A>M, N>B,N>E,N>L, J>D,J>G,J>O, H>C,H>K,H>P',
      compare: 'C;I;O',
    });
    expect(lamport).toEqual([1, 4, 8, 9, 4, 5, 6, 7, 2, 3, 8, 9, 2, 3, 4, 8]);
    expect(Object.values(vectors).join(' ')).toBe(
      '1000 2002 3422 4422 1102 1202 1322 1422 1010 1020 1432 1442 1001 1002 1023 1424',
    );
    expect(concurrent).toEqual(['KLOP', 'BEFMN', 'BCDEFGHKL']);
  });

  // A students' solution of TDT4190 Distributed Systems, spring 2014, assignment T3, questions 1(b) and 1(d):
  // https://github.com/sigvef/tdt4190/blob/HEAD/T3/assignment.tex
  it('which of four pairs happened before', () => {
    const { comparisons } = solve({
      events: 'P1: a b c d; P2: i j k l m n; P3: o p r u e',
      messages: 'i>p,b>k,j>r,l>c,u>m,n>e',
      compare: 'a,j; j,c; k,u; a,e',
    });
    expect(comparisons.map(({ relation }) => relation === 'before')).toEqual([false, true, false, true]);
  });

  it('the missing vectors of a figure', () => {
    const { vectors } = solve({ events: 'P1: a b c d; P2: j k m n; P3: r u', messages: 'b>k,j>r,m>c,u>n' });
    expect(vectors).toMatchObject({ b: '200', c: '330', d: '430', k: '220', m: '230', n: '242', u: '012' });
  });

  // The example of a course project, "Lamport's Logical Clock":
  // https://github.com/smckean91/474-Project-1/blob/5fea0c0699373e8cda1632923b8b99c1def0ec76/README.md
  it('a table of sends and receipts', () => {
    const { lamport } = solve({ events: 'p0: a s1 r3 b; p1: c r2 s3; p2: r1 d s2 e', messages: 's1>r1,s2>r2,s3>r3' });
    expect(lamport).toEqual([1, 2, 8, 9, 1, 6, 7, 3, 4, 5, 6]);
  });

  // A worked example and its figure in "Time in Distributed Systems":
  // https://github.com/apetenchea/cdroot/blob/HEAD/source/_posts/time-in-distributed-systems.md
  it('clocks that tick by 6, 8 and 10', () => {
    const { lamport } = solve({
      events: 'A: a ....... h; B: . b c ... f g i; C: ... d . e',
      messages: 'a>b,c>d,e>f,g>h',
      rates: '6,8,10',
    });
    expect(lamport).toEqual([6, 70, 16, 24, 61, 69, 77, 40, 60]);
  });
});
