/** Runs `count` tasks, `width` at a time, and returns their results in order. */
export async function parallel<Result>(
  count: number,
  width: number,
  run: (index: number) => Promise<Result>,
): Promise<Result[]> {
  const results = new Array<Result>(count);
  const worker = async (_: unknown, first: number): Promise<void> => {
    for (let index = first; index < count; index += width) results[index] = await run(index);
  };
  await Promise.all(Array.from({ length: width }, worker));
  return results;
}
