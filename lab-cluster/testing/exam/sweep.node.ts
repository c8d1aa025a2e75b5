// `npm run tool -- exam-tasks`: checks exam tasks with many seeds. Prints each problem, and `N passed, N failed` last.
import process from 'node:process';
import { parseArgs } from 'node:util';
import { problemsOfTask, samplesIn, taskFilesIn } from './exam-tasks.ts';

const USAGE = `npm run tool -- exam-tasks [PART-OF-NAME ...] [--seeds N] [--from SEED] [--part I/N] [--no-cheats] [--verbose]

Checks exam tasks: the start earns nothing, the solution earns every point, and the generic cheats gain nothing.

  --seeds N     the number of seeds for each task (default 20)
  --from SEED   the first seed (default 1)
  --part I/N    only every N-th task, beginning with the I-th, to use several cores
  --no-cheats   leave the cheats out
  --verbose     print what each solution prints`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    course: { type: 'string', default: 'walkthroughs' },
    seeds: { type: 'string', default: '20' },
    from: { type: 'string', default: '1' },
    part: { type: 'string', default: '1/1' },
    'no-cheats': { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});
const [seeds, from, part = 0, parts = 0] = [
  Number(values.seeds),
  Number(values.from),
  ...values.part.split('/').map(Number),
];
const tasks = Object.entries(taskFilesIn(values.course))
  .filter(([name]) => positionals.length === 0 || positionals.some((wanted) => name.includes(wanted)))
  .filter((_, index) => index % parts === part - 1);
if (values.help || !(seeds >= 1) || !Number.isInteger(from) || tasks.length === 0) {
  console.log(values.help ? USAGE : `These arguments select no task or no seed.\n\n${USAGE}`);
  process.exit(values.help ? 0 : 2);
}

const options = {
  samples: samplesIn(values.course),
  triesCheats: !values['no-cheats'],
  ...(values.verbose && { onOutput: (text: string) => void process.stdout.write(text) }),
};
let failed = 0;
for (const [name, text] of tasks) {
  const before = process.cpuUsage();
  let problems: readonly string[] = [];
  let seed = from;
  for (; seed < from + seeds && problems.length === 0; seed++) problems = problemsOfTask(name, text, seed, options);
  const { user, system } = process.cpuUsage(before);
  const cost = `${Math.round((user + system) / 1000 / (seed - from))} ms of CPU for each seed`;
  console.log(
    problems.length === 0
      ? `ok    ${name}: ${cost}`
      : `FAIL  ${name}, seed ${seed - 1}:\n      ${problems.join('\n      ')}`,
  );
  if (problems.length > 0) failed++;
}
console.log(`${tasks.length - failed} passed, ${failed} failed, with ${seeds} seeds each`);
process.exit(failed === 0 ? 0 : 1);
