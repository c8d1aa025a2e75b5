// true: does nothing, successfully.
import { defineTool } from '../../tool.ts';

export const trueTool = defineTool({
  names: ['true'],
  *run() {
    return 0;
  },
});
