/** Advice for a usage error, if the shell has split a flag's list at a space beside a comma. */
export function splitListHint(args: readonly string[]): string | undefined {
  const flag = /(?:^|\0)(--[\w-]+)[\0=][^\0-][^\0]*(?:,\0[^-]|\0,)/.exec(args.join('\0'))?.[1];
  return flag && `write the list after ${flag} without spaces`;
}
