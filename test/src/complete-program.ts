import ts from 'typescript';

/** Whether a block imports and awaits something, and uses no name that it does not define. */
export function isComplete(code: string): boolean {
  if (!/^import (?!type)|\brequire\(/m.test(code) || !/\bawait\b|\.then\(/.test(code)) return false;
  const options = { noLib: true, noResolve: true, types: [] };
  const file = ts.createSourceFile('block.ts', code, ts.ScriptTarget.Latest);
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => file };
  const known = ['require', 'exports', 'test', 'expect', 'Record'];
  return ts
    .createProgram(['block.ts'], options, host)
    .getSemanticDiagnostics(file)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))
    .flatMap(
      (message) => /(?:Cannot find name|shorthand property) '(\w+)'/.exec(message)?.[1] ?? [],
    )
    .every((name) => name in globalThis || known.includes(name));
}
