import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { LONGEST } from './projects.js';

/**
 * Starts the longest files first, so that no core idles at the end. In a new clone, vitest knows
 * only the sizes of the files.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      [...LONGEST, moduleId].findIndex((file) => moduleId.endsWith(file));
    return (await super.sort(files)).sort((one, other) => rank(one) - rank(other));
  }
}
