// test and [: evaluate a condition.
import { test as evaluate } from '../../shell/builtins/test.ts';
import { defineTool } from '../../tool.ts';

export const test = defineTool({
  names: ['test', '['],
  *run(process) {
    const name = process.argv[0]?.replace(/^.*\//, '') ?? 'test';
    const { status, error, failedPath } = evaluate(process, [name, ...process.argv.slice(1)]);
    if (error !== undefined) yield* process.complain(`${name}: ${error}\n`);
    if (failedPath !== undefined) yield* process.noteIfUnknown(failedPath);
    return status;
  },
});
