// dmesg: fails, because a container may not read the messages of its node's kernel.
import { defineTool } from '../../tool.ts';

export const dmesg = defineTool({
  names: ['dmesg'],
  *run(process) {
    const what = process.toolkit === 'gnu' ? 'read kernel buffer failed' : 'klogctl';
    yield* process.complain(`dmesg: ${what}: Operation not permitted\n`);
    return 1;
  },
});
