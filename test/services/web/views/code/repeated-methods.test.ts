import { expect, it } from 'vitest';
import { findRepeatedMethods } from '../../../../../services/web/views/code/repeated-methods.ts';

it.each([
  ['python', 'class A:\n  def f(s): pass\n  def g(s): pass\n\n  def f(s, x):\n    pass', [2, 5]],
  ['python', 'class A(Node):\n  def f(s): pass\n  async def f(s): pass\n  def f(s): pass', [2, 3, 4]],
  ['javascript', 'class A extends Node {\n  f() {}\n  g() {}\n  async f(x) {}\n}', [2, 4]],
  ['javascript', 'run(class {\n  f() {}\n  f() {}\n});', [2, 3]],
])('finds a repeated method in %s: %j', (language, text, lines) => {
  expect(findRepeatedMethods(text, language)).toEqual([{ name: 'f', lines }]);
});

it.each([
  ['python', 'class A:\n  def f(s): pass\nclass B(A):\n  def f(s): pass'],
  ['python', 'class A:\n  """\n  def f(s): pass\n  """\n  # def f(s): pass\n  def f(s):\n    def f(): pass'],
  ['python', 'class A:\n  @property\n  def f(s): pass\n  @f.setter\n  def f(s, x): pass'],
  ['python', 'class A:\n  if x:\n    def f(s): pass\n  else:\n    def f(s): pass'],
  ['javascript', 'class A { f() {} }\nclass B extends A { f() { f(); } /* f() {} */ }'],
  ['javascript', 'class A { get f() {} set f(x) {} static g() {} g() {} }'],
])('finds none in %s: %j', (language, text) => {
  expect(findRepeatedMethods(text, language)).toEqual([]);
});
