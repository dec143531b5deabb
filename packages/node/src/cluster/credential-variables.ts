export const TOKEN_VARIABLES: readonly string[] = ['RAFTD_API_TOKEN', 'RAFTD_API_TOKEN_FILE'];
export const PASSWORD_VARIABLES: readonly string[] = ['RAFTD_PASSWORD', 'RAFTD_PASSWORD_FILE'];

/** Removes these variables from the environment of this process. */
export function unsetVariables(variables: readonly string[]): void {
  for (const variable of variables) Reflect.deleteProperty(process.env, variable);
}
