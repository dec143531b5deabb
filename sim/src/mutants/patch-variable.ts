/** The environment variable that names the JSON file with the mutated modules (a `Patch`). */
export const PATCH_VARIABLE = 'RAFTD_PLANTED_PATCH';
