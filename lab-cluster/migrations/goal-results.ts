// Before 0.6, a goal's result in a saved exam spoke of a command that the learner never saw, and quoted JSON. This
// rewords it.

interface SavedSitting {
  readonly tasks: readonly {
    readonly results?: readonly { readonly found: string; readonly miss?: unknown }[] | undefined;
  }[];
}

/** Later releases save the facts of a miss beside its sentence, so such a result stays as it is. */
export function migrateGoalResults<Sitting extends SavedSitting>(sitting: Sitting): Sitting {
  const tasks = sitting.tasks.map((task) => {
    const results = task.results?.map((result) =>
      result.miss === undefined ? { ...result, found: reworded(result.found) } : result,
    );
    return results === undefined ? task : { ...task, results };
  });
  return { ...sitting, tasks };
}

function reworded(found: string): string {
  return found
    .replace(/^The test command (?:failed|succeeded)\.$/, '')
    .replace(/^The test command failed with/, 'The grader got the error')
    .replace(/^The output of the test command/, 'The result')
    .replace(/(?<= has no )\{.*(?= in \S+$)/, (json) => `item with ${wordsOf(json)}`);
}

function wordsOf(json: string): string {
  return json
    .replace(/[{}[\]"]/g, '')
    .replaceAll(':', ' ')
    .replaceAll(',', ', ');
}
