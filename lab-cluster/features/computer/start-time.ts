// The time that kubectl needs to start. Controllers act meanwhile, and scripts in tutorials rely on that.
import { Promised } from '../../base/sim/task.ts';
import type { Tool } from '../../unix/tool.ts';
import type { ComputerLink } from './computer-link.ts';

const START_US = 50_000;

export function withStartTime(tool: Tool, { passTime }: ComputerLink): Tool {
  if (passTime === undefined) return tool;
  return {
    ...tool,
    *run(process) {
      // The Tab key must not move the clock.
      if (process.argv[1] !== '__complete') {
        const started = new Promised<undefined>();
        passTime(START_US, () => started.settle(undefined));
        yield* started.wait();
      }
      return yield* tool.run(process);
    },
  };
}
