import * as fc from 'fast-check';

/**
 * Property tests without their own seed generate the same cases in every run, so that a build fails
 * only because of a code change. Set RAFTD_SEED to generate other cases.
 */
fc.configureGlobal({
  seed: Number(process.env['RAFTD_SEED'] ?? 2025),
  // Otherwise `maxLength: 600` gives at most ten items, as a generator without a maximum does.
  defaultSizeToMaxWhenMaxSpecified: true,
});
