import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { readManifest } from './manifests.js';

const PACKAGE_DIRECTORY = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;

/** The license texts of the third-party packages among a bundle's input files. */
export function licensesOf(root: string, inputs: readonly string[]): string {
  const directories = new Set(inputs.flatMap((input) => PACKAGE_DIRECTORY.exec(input) ?? []));
  return [...directories]
    .sort()
    .map((directory) => licenseOf(resolve(root, directory)))
    .join('\n');
}

function licenseOf(directory: string): string {
  const { name, version } = readManifest(directory);
  const files = readdirSync(directory).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${name} has no license file, so it cannot be bundled`);
  const texts = files.map((file) => readFileSync(join(directory, file), 'utf8').trim());
  return `${name} ${version}\n\n${texts.join('\n\n')}\n`;
}
