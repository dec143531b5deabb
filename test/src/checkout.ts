import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import ts from 'typescript';

import { execute } from './execute.js';

interface Entry {
  readonly types: string;
  readonly default: string;
}

const PUBLIC = /^@raftd\/(client|fencing|node|testing)(?!.*\/(internal|job-records))/;

/** A built copy of the repository: the working tree, or an earlier commit. */
export class Checkout {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  /** Extracts a commit of this checkout's history into `directory` and runs its own setup. */
  async buildCommit(commit: string, directory: string): Promise<Checkout> {
    const archive = join(directory, 'source.tar');
    await execute(this.#root, 'git', 'archive', '--output', archive, commit);
    await execute(directory, 'tar', '-xf', archive);
    // Checking the types takes most of the time, and does not change the output. Commits before
    // 57b43d89 check them even with --types-later, so their command line is edited.
    const setup = join(directory, 'scripts/setup.mjs');
    writeFileSync(setup, readFileSync(setup, 'utf8').replace("'-b']", "'-b', '--noCheck']"));
    await execute(directory, process.execPath, setup, '--types-later');
    // With that flag, the exit code is 0 even if the compiler fails.
    if (!existsSync(join(directory, 'node_modules/.raftd/built')))
      throw new Error(`${commit} does not compile`);
    return new Checkout(directory);
  }

  bin(name: 'raftd' | 'raftctl'): string {
    return join(this.#root, 'packages/cli/bin', `${name}.js`);
  }

  run(name: 'raftd' | 'raftctl', ...args: readonly string[]): Promise<string> {
    return execute(this.#root, process.execPath, this.bin(name), ...args);
  }

  /** Imports a module as this checkout's scripts/ would. */
  load<Module>(specifier: string): Promise<Module> {
    const path = createRequire(join(this.#root, 'scripts/package.json')).resolve(specifier);
    return import(path) as Promise<Module>;
  }

  /** Every name that users can import, with the members of its type or the strings of its union. */
  async exportedNames(): Promise<readonly string[]> {
    const entries = [...this.#entries()].filter(([specifier]) => PUBLIC.test(specifier));
    const files = entries.map(([, { types }]) => types);
    const program = ts.createProgram(files, {
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
    });
    const checker = program.getTypeChecker();
    const isPublic = ({ valueDeclaration: it }: ts.Symbol): boolean =>
      it === undefined || (ts.getCombinedModifierFlags(it) & ts.ModifierFlags.Protected) === 0;
    const membersOf = (type: ts.Type): readonly string[] => {
      if (type.isUnion()) return type.types.flatMap(membersOf);
      if (type.isStringLiteral()) return [type.value];
      const hasMembers = (type.flags & ts.TypeFlags.StructuredType) !== 0;
      return hasMembers
        ? type
            .getProperties()
            .filter(isPublic)
            .map(({ name }) => name)
        : [];
    };
    const namesOf = (symbol: ts.Symbol): readonly string[] => {
      const members = membersOf(checker.getDeclaredTypeOfSymbol(symbol));
      const visible = members.filter((name) => /^[a-z]/i.test(name));
      return [symbol.name, ...visible.map((name) => `${symbol.name}.${name}`)];
    };
    const names = entries.map(async ([specifier, entry]) => {
      const file = program.getSourceFile(entry.types);
      const module = file && checker.getSymbolAtLocation(file);
      if (module === undefined) throw new Error(`${specifier} has no declarations`);
      return [
        ...checker
          .getExportsOfModule(module)
          .flatMap(namesOf)
          .map((name) => `${specifier} declares ${name}`),
        ...Object.keys(await this.load<object>(entry.default)).map(
          (name) => `${specifier} exports ${name}`,
        ),
      ];
    });
    return (await Promise.all(names)).flat();
  }

  /** The text of each file in `folder` whose path from there matches. */
  read(folder: string, path: RegExp): readonly string[] {
    const walk = (directory: string): string[] =>
      readdirSync(join(this.#root, folder, directory), { withFileTypes: true }).flatMap((entry) => {
        const name = join(directory, entry.name);
        if (entry.isDirectory()) return /^(node_modules|dist)$/.test(entry.name) ? [] : walk(name);
        return path.test(name) ? [readFileSync(join(this.#root, folder, name), 'utf8')] : [];
      });
    return walk('');
  }

  *#entries(): Generator<readonly [specifier: string, entry: Entry]> {
    for (const name of readdirSync(join(this.#root, 'packages'))) {
      const path = (file: string): string => join(this.#root, 'packages', name, file);
      if (!existsSync(path('package.json'))) continue;
      const manifest = JSON.parse(readFileSync(path('package.json'), 'utf8')) as {
        readonly name: string;
        readonly exports: Record<string, Entry | string>;
      };
      for (const [subpath, entry] of Object.entries(manifest.exports)) {
        if (typeof entry === 'string') continue;
        yield [
          manifest.name + subpath.slice(1),
          { types: path(entry.types), default: path(entry.default) },
        ];
      }
    }
  }
}
