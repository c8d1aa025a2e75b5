// false: does nothing, unsuccessfully.
import { defineTool } from '../../tool.ts';

export const falseTool = defineTool({
  names: ['false'],
  *run() {
    return 1;
  },
});
