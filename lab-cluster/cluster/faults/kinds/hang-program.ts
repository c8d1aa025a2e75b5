// Lets the program of a container hang, as in a deadlock.
import { planBrokenProgram } from '../broken-program.ts';
import { defineFault } from '../fault.ts';
import { PROGRAM_TARGETS } from '../programs.ts';

export const hangProgram = defineFault({
  name: 'hang-program',
  title: 'Make a container hang',
  summary: 'The program of a container stops answering, until the container restarts.',
  ...PROGRAM_TARGETS,
  plan: (world, target) => planBrokenProgram(world, target, 'hang'),
});
