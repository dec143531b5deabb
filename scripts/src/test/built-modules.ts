import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vitest/config';
import { withSlashes } from '../platform.js';

const ROOT = withSlashes(fileURLToPath(new URL('../../../', import.meta.url)));
const SOURCE = /^((?:packages\/[^/]+|sim|bench|test|scripts)\/)src\/(.+)\.ts$/;

/** Matches the built files, which Node.js loads directly instead of through vitest. */
export const BUILT: RegExp = /\/dist\/.*\.js$/;

/**
 * Gives a test the built module in place of each source file that it imports. Vitest would compile
 * the sources again for each process, into code that runs at about half the speed.
 */
export function builtModules(): Plugin {
  return {
    name: 'built-modules',
    enforce: 'pre',
    async resolveId(specifier, importer, options): Promise<string | undefined> {
      const id = (await this.resolve(specifier, importer, options))?.id ?? '';
      const [, workspace, name] = (id.startsWith(ROOT) && SOURCE.exec(id.slice(ROOT.length))) || [];
      const built = `${ROOT}${workspace}dist/${name}.js`;
      return name !== undefined && existsSync(built) ? built : undefined;
    },
  };
}
