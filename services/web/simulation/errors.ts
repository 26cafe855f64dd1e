/** The errors of the last file, URL or edit that the Lab view refused. This is apart from `source.ts`, which starts the worker when imported. */
import { signal } from '@preact/signals';

export const labErrors = signal<readonly string[]>([]);
