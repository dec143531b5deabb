import type { Finding, Tree } from './tree.js';

const GENERIC = /(^|\/)(utils?|common|helpers?|misc|shared|lib)(\.[^/]*|\/[^/]+|$)/;
const KEBAB_CASE = /^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z]+)*\.ts$/;

/** File names are specific and in kebab-case. */
export function checkNames(tree: Tree): readonly Finding[] {
  return tree.files.flatMap((file) => {
    const message = judge(file.path);
    return message === undefined ? [] : [{ path: file.path, line: 1, message }];
  });
}

function judge(path: string): string | undefined {
  if (GENERIC.test(path)) return 'generic name: name the file after its purpose';
  const name = path.split('/').at(-1) ?? path;
  if (name.endsWith('.ts') && !KEBAB_CASE.test(name)) return 'file names are kebab-case';
  return undefined;
}
