/**
 * The facts about all commands that are needed without loading their modules. summaries.json is generated from the
 * Commander definitions by `npm run generate`, and a test fails if the file is out of date.
 */
import generated from './summaries.json' with { type: 'json' };

export interface Summary {
  /** The name and the arguments, as in `kill <node>`. */
  readonly term: string;
  readonly description: string;
}

export const summaries: Readonly<Record<string, Summary>> = generated.commands;

/** The long options of all commands. */
export const allOptions: readonly string[] = generated.options;
