/** `lockstep compose`: prints a Compose file, or a stack file for Docker Swarm, for any number of members. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { Failure, usageFailure } from '../../../common/cli/failure.ts';
import { integerIn } from '../../../common/cli/options.ts';
import { dockerFolder, isInstalled } from '../../../common/package.ts';
import { addChecksum, uneditedFile } from '../../../common/user-files/file-kinds.ts';
import { type FileKind, openOutput } from '../../../common/user-files/output.ts';
import { maxLabMembers } from '../../../launcher/cluster.ts';
import { formatEnvFile, generateComposeFile, withAbsolutePaths, withImage } from '../../compose/compose-file.ts';
import { generateStackFile } from '../../compose/stack-file.ts';

const examples = `
Examples:
  npx lockstep compose --nodes 8 --env                 the lines for .env that start eight members
  npx lockstep compose --to compose.yml                from the installed package; then: docker compose up
  npx lockstep compose --nodes 9 --to compose.nine.yml
  docker compose -f compose.nine.yml up
  npx lockstep compose --for swarm --nodes 9 --hosts 3 --to stack.yml
`;

interface Flags {
  readonly nodes: number;
  readonly for: 'compose' | 'swarm';
  readonly hosts: number;
  readonly env?: boolean;
  readonly image?: string;
  readonly to?: string;
}

export function registerCompose(program: Command): void {
  program
    .command('compose')
    .description('print a Compose file for any number of members')
    .addHelpText('before', examples)
    .addOption(
      new Option('--nodes <n>', 'number of members; the highest id leads')
        .argParser(integerIn(1, maxLabMembers))
        .default(5),
    )
    .addOption(
      new Option('--for <engine>', 'one host with Docker Compose, or several with Docker Swarm')
        .choices(['compose', 'swarm'])
        .default('compose'),
    )
    .addOption(
      new Option('--hosts <n>', 'number of swarm hosts, labelled lockstep=1 and so on')
        .argParser(integerIn(1, maxLabMembers))
        .default(2),
    )
    .option('--image <name>', 'use this published image, and build none', parseImageName)
    .option('--env', 'print only the lines for a file .env; docker-compose.yml runs 5 to 10 members with them')
    .option('--to <file>', 'write to this file (default: standard output)')
    .action(({ nodes: members, for: engine, hosts, env, image, to }: Flags) => {
      if (engine === 'swarm' && image !== undefined)
        throw usageFailure('--image is not for a stack file, which reads the variable LOCKSTEP_IMAGE');
      const template = join(dockerFolder, engine === 'swarm' ? 'docker-stack.yml' : 'docker-compose.yml');
      const generateFile = (): string => {
        if (engine === 'swarm') return generateStackFile(readTemplate(template), { members, hosts });
        const text = generateComposeFile(readTemplate(template), { members });
        return image === undefined ? text : withImage(text, image);
      };
      const text = env === true ? formatEnvFile(members) : generateFile();
      if (to === undefined) process.stdout.write(text);
      else if (env === true) openOutput(to, envFile).write([text]);
      else
        openOutput(to, uneditedFile('a Compose file', /^x-program:/m, text), { inputs: [template] }).write([
          addChecksum(text),
        ]);
    });
}

const envFile: FileKind = {
  noun: 'an env file',
  matches: (start) => Array.from({ length: maxLabMembers }, (_, i) => formatEnvFile(i + 1)).includes(start),
  matchesOnlyUnedited: true,
};

function parseImageName(text: string): string {
  if (!/^\w[\w.:/@-]*$/.test(text)) throw new InvalidArgumentError('Give a name such as REGISTRY/OWNER/NAME:TAG.');
  return text;
}

/**
 * For an installed package, the paths in the template are made absolute. Its Docker files are under node_modules, but
 * the user saves the printed file somewhere else.
 */
function readTemplate(path: string): string {
  if (!existsSync(path))
    throw new Failure(`${path} is missing: run this command from a checkout or from the installed package`);
  const text = readFileSync(path, 'utf8');
  return isInstalled ? withAbsolutePaths(text, dockerFolder) : text;
}
