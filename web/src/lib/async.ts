const CONCURRENCY = 6

export const sleep = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))

/** Run a task for every item, a few at a time. Return the errors of those that failed. */
export async function runConcurrently<Item>(
  items: Item[],
  task: (item: Item) => Promise<unknown>,
): Promise<Map<Item, Error>> {
  const errors = new Map<Item, Error>()
  const queue = items.values()
  async function work(): Promise<void> {
    for (const item of queue) await task(item).catch(error => errors.set(item, error))
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, work))
  return errors
}
