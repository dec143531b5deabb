import {
  checkErrorCodes,
  checkOptions,
  checkLinks,
  checkSourceNames,
  checkTitles,
  checkWarningCodes,
} from './documents.js';
import { checkFaultTests, checkIds } from './ids.js';
import { checkReadmes, checkVersions } from './manifests.js';
import { checkReferences } from './references.js';
import type { Rule } from './tree.js';
import { checkCoverageIgnores, checkWords } from './words.js';

/** Project rules that no standard tool provides, by name. */
export const RULES: Readonly<Record<string, Rule>> = {
  words: checkWords,
  'coverage-ignores': checkCoverageIgnores,
  versions: checkVersions,
  references: checkReferences,
  readmes: checkReadmes,
  titles: checkTitles,
  'source-names': checkSourceNames,
  'error-codes': checkErrorCodes,
  'warning-codes': checkWarningCodes,
  options: checkOptions,
  links: checkLinks,
  ids: checkIds,
  'fault-tests': checkFaultTests,
};
