// echo: prints its arguments.
import { echo as formatEcho } from '../../shell/builtins/echo.ts';
import { defineTool } from '../../tool.ts';

export const echo = defineTool({
  names: ['echo'],
  *run(process) {
    yield* process.print(formatEcho(process.argv));
    return 0;
  },
});
