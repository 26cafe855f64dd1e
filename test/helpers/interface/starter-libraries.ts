/**
 * Compares the libraries that `lockstep new` writes with a record. A generated program reports what its library offers
 * and which handlers it calls.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { python } from '../../programs/solutions.ts';
import { inTemporaryFolder, run } from './cli.ts';
import { missingFrom } from './records.ts';

/**
 * Each program prints its library's names in the first step. Each handler prints its own name and its number of
 * arguments.
 */
const probes = {
  python: {
    command: python,
    file: 'probe.py',
    /** A caller may name any parameter in Python, so the names and defaults of the parameters count. */
    describeMethod: (name, parameters) =>
      parameters.map((parameter, i) => `${name}, parameter ${i}: ${parameter}`).concat(name),
    write: (handlers) => `import inspect, lockstep
class Probe(lockstep.Node):
    def report(self):
        print(*dir(lockstep), *dir(self), sep="\\n")
        for name, method in inspect.getmembers(lockstep.Node, inspect.isfunction):
            for i, parameter in enumerate(list(inspect.signature(method).parameters.values())[1:]):
                print(f"{name}, parameter {i}: {parameter.replace(annotation=parameter.empty)}")
${handlers.map((name) => `    def ${name}(self, *values): print("${name}/%d" % len(values))${name === 'on_init' ? '; self.report()' : ''}`).join('\n')}
lockstep.run(Probe)
`,
  },
  javascript: {
    command: process.execPath,
    file: 'probe.mjs',
    describeMethod: (name) => [name],
    write: (handlers) => `import * as lockstep from './lockstep.mjs';
class Probe extends lockstep.Node {
  report() { for (const object of [lockstep, this, lockstep.Node.prototype]) console.log(Object.getOwnPropertyNames(object).join('\\n')); }
${handlers.map((name) => `  ${name}(...values) { console.log('${name}/' + values.length);${name === 'onInit' ? ' this.report();' : ''} }`).join('\n')}
}
lockstep.run(Probe);
`,
  },
};

/** Sends the input of each handler to the program, and returns the lines that it prints. */
function runProbe({ command, file, write }, folder, workload, handlers) {
  writeFileSync(join(folder, file), write(handlers));
  const fields = {
    now: 0,
    clock: 0,
    protocol: 1,
    workload,
    id: 1,
    nodes: [1, 2],
    seed: 1,
    stored: null,
    peer: 2,
    message: { type: 'a' },
    name: 'a',
  };
  const inputs = handlers.map((name, i) =>
    JSON.stringify({ step: i + 1, type: name.replace(/^on_?/, '').toLowerCase(), ...fields }),
  );
  const { status, stdout, stderr } = spawnSync(command, [file], {
    cwd: folder,
    input: `${inputs.join('\n')}\n`,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`${file} exited with ${status}: ${stderr}`);
  return stdout.match(/.+/g).flatMap((line) => JSON.parse(line).do.flatMap(({ text }) => text.split('\n')));
}

/** Lists what a program written against the recorded library of `language` would miss. */
export const missingFromLibrary = (language, { file, files = [file], exports, attributes, methods, handlers }) =>
  inTemporaryFolder(async (folder) => {
    await run(`new bully . --language ${language}`, {}, folder);
    const texts = files.map((name) => readFileSync(join(folder, name), 'utf8'));
    if (language === 'typescript') return missingFrom(texts.at(-1).match(/(?<=^export \w+ )\w+/gm), exports);
    const probe = probes[language];
    const names = [
      ...exports,
      ...attributes,
      ...Object.entries(methods).flatMap(([name, parameters]) => probe.describeMethod(name, parameters)),
    ];
    return Object.entries(handlers).flatMap(([workload, parametersOf]) => {
      const calls = Object.entries(parametersOf).map(([name, parameters]) => `${name}/${parameters.length}`);
      return missingFrom(
        runProbe(probe, folder, workload, Object.keys(parametersOf)),
        [...names, ...calls],
        `${workload}: `,
      );
    });
  });
