/** The environment of a user's shell: without what vitest and `npm run` add, such as the tools of the checkout on the PATH. */
import { delimiter, join } from 'node:path';

const isAdded = /^(?:NODE_OPTIONS|NODE_ENV|MODE|VITEST.*|INIT_CWD|npm_(?!config_(?:registry|cafile)$).*)$/;
export const shell = Object.fromEntries(Object.entries(process.env).filter(([name]) => !isAdded.test(name)));
const folders = (shell.PATH ?? '').split(delimiter).filter((folder) => !folder.endsWith(join('node_modules', '.bin')));

/** `tools` are folders that come first on the PATH. */
export const shellWith = (tools, variables = {}) => ({
  ...shell,
  ...variables,
  PATH: [...tools, ...folders].join(delimiter),
});
