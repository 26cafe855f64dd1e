/**
 * Compares the commander program with the recorded commands. A value is checked by parsing it, so an alias counts as
 * present.
 */
import { allowedValues } from './allowed-values.ts';

export const findCommand = (program, path) =>
  path
    .split(' ')
    .reduce(
      (parent, name) => parent?.commands.find((child) => [child.name(), ...child.aliases()].includes(name)),
      program,
    );

/** Commander keeps the first of two long flags in `short`. */
export const findOption = (command, flag) => command.options.find(({ long, short }) => long === flag || short === flag);

export function accepts(parameter, value) {
  try {
    parameter.parseArg?.(value, undefined);
    return true;
  } catch {
    return false;
  }
}

const refusedValues = (parameter, { choices = [], allowed }) =>
  [...choices, ...(allowed === undefined ? [] : allowedValues(allowed))].filter((value) => !accepts(parameter, value));

/** Users give arguments by position, so the name of an argument may change. */
function missingArguments({ registeredArguments: current }, recorded) {
  const added = current.slice(recorded.length).filter(({ required }) => required);
  return [
    ...added.map((argument) => `without the new required argument <${argument.name()}>`),
    ...recorded.flatMap((old, position) => {
      const argument = current[position];
      if (argument === undefined) return [`<${old.name}>`];
      return [
        ...(argument.required && !old.required ? [`without <${old.name}>`] : []),
        ...(old.variadic && !argument.variadic ? [`with several <${old.name}>`] : []),
        ...refusedValues(argument, old).map((value) => `<${old.name}> = ${value}`),
      ];
    }),
  ];
}

/**
 * If an environment variable comes before the default, commander has no default value and only the help text states it.
 */
function keepsDefault(option, recorded) {
  if (option.defaultValue === undefined) return new RegExp(`default:.*\\b${recorded}\\b`).test(option.description);
  const aliased =
    typeof recorded === 'string' && accepts(option, recorded) ? option.parseArg?.(recorded, undefined) : undefined;
  return [recorded, aliased].some((value) => JSON.stringify(value) === JSON.stringify(option.defaultValue));
}

function missingFlags(command, recorded) {
  const added = command.options.filter((option) => option.mandatory && recorded[option.long] === undefined);
  return [
    ...added.map(({ long }) => `without the new required flag ${long}`),
    ...Object.entries(recorded).flatMap(([flag, old]) => {
      const option = findOption(command, flag);
      if (option === undefined) return [flag];
      if (old.takesValue ? option.isBoolean() || option.negate : option.required)
        return [`${flag} ${old.takesValue ? 'with' : 'without'} a value`];
      return [
        ...refusedValues(option, old).map((value) => `${flag} ${value}`),
        ...(old.default === undefined || keepsDefault(option, old.default)
          ? []
          : [`${flag} with the default ${JSON.stringify(old.default)}`]),
      ];
    }),
  ];
}

export const missingCommands = (program, recorded) =>
  Object.entries(recorded).flatMap(([path, old]) => {
    const command = findCommand(program, path);
    if (command === undefined) return [`lockstep ${path}`];
    return [...missingArguments(command, old.arguments), ...missingFlags(command, old.flags)].map(
      (item) => `lockstep ${path} ${item}`,
    );
  });
