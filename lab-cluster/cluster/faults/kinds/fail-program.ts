// Lets the program of a container fail its requests and health checks.
import { planBrokenProgram } from '../broken-program.ts';
import { defineFault } from '../fault.ts';
import { PROGRAM_TARGETS } from '../programs.ts';

export const failProgram = defineFault({
  name: 'fail-program',
  title: 'Make a container fail',
  summary: 'The program of a container fails its requests and probes, until the container restarts.',
  ...PROGRAM_TARGETS,
  plan: (world, target) => planBrokenProgram(world, target, 'fail'),
});
