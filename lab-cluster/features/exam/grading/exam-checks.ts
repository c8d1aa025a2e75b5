// The checks of exam tasks: those of lessons that need no history, and `file`, `run`, `request` and `unit`, which use
// the examiner's shell. An exam task is graded only once, so its checks may run scripts. A lesson's checks must not,
// because they run after every write.
import { type CheckKind, defineCheck } from '../../course/check.ts';
import { stateChecks } from '../../course/checks/registry.ts';
import { contrast, shownLines } from '../../course/misses/shown.ts';
import { isMatch } from '../../course/pattern.ts';
import { quoted } from '../../course/submission.ts';
import { containerOf } from './container-check.ts';
import type { ExamWorld } from './exam-world.ts';
import { type Expected, linesOf, readExpected, textMiss } from './expected-text.ts';
import { request } from './request-check.ts';
import { errorOf, subjectOf, targetOf } from './script-words.ts';
import { unchanged } from './unchanged-check.ts';
import { failureSince } from './sent-request.ts';

export interface FileCheck {
  readonly path: string;
  /** Undefined: the candidate's computer. */
  readonly node: string | undefined;
  readonly expected: Expected;
}

const OPPOSITES = { active: 'stopped', enabled: 'disabled' };

const file = defineCheck<FileCheck>({
  key: 'file',
  read(reader) {
    const path = reader.requiredText('file') ?? '/';
    if (!path.startsWith('/')) reader.addProblem('file', 'must be an absolute path');
    return { path, node: reader.text('node'), expected: readExpected(reader) };
  },
  test({ path, node, expected }, world, words) {
    const { read, run } = world as ExamWorld;
    const name = node === undefined ? path : `${path} on ${node}`;
    const remote = node === undefined ? undefined : run(`ssh -n ${quoted(node)} ${quoted(`sudo cat ${quoted(path)}`)}`);
    const content = remote === undefined ? read(path) : remote.exitCode === 0 ? remote.stdout : undefined;
    const about = `the file ${name}`;
    if (content === undefined)
      return { holds: false, text: `There is no file ${name}.`, miss: { wanted: about, actual: 'no such file' } };
    const miss = textMiss(content, expected, world as ExamWorld, words);
    if (miss !== undefined)
      return { holds: false, text: contrast(`${name} has ${miss.actual}`, miss), miss: { about, ...miss } };
    const lines = linesOf(content);
    const {
      matches,
      contains: [part],
    } = expected;
    const line = lines.find((each) =>
      matches === undefined ? part !== undefined && each.includes(part) : isMatch(matches, each),
    );
    const actual = shownLines(line === undefined ? lines : [line]);
    const isAnyContent = (matches ?? part ?? expected.is ?? expected.sameAs ?? expected.lacks[0]) === undefined;
    const wanted = isAnyContent ? 'no such file' : line === undefined ? 'different content' : 'no such line';
    return { holds: true, text: `${name} has ${actual}.`, miss: { about, wanted, actual } };
  },
});

const run = defineCheck({
  key: 'run',
  read: (reader) => ({ script: reader.requiredText('run') ?? '', expected: readExpected(reader) }),
  test({ script, expected }, world, words) {
    const startUs = world.cluster.nowUs;
    const { stdout, stderr, exitCode } = (world as ExamWorld).run(script);
    const about = words.about ?? subjectOf(script);
    const printed = shownLines(linesOf(stdout));
    const difference = textMiss(stdout, expected, world as ExamWorld, words);
    const found = (actual: string): string => `The grader looked at ${about}, and found ${actual}`;
    if (exitCode === 0) {
      const miss = { about, ...(difference ?? { wanted: 'a different result', actual: printed }) };
      return {
        holds: difference === undefined,
        text: difference ? contrast(found(miss.actual), miss) : `${found(printed)}.`,
        miss,
      };
    }
    const actual = errorOf(stderr) ?? (stdout.trim() === '' && difference === undefined ? 'something else' : printed);
    const suspect = failureSince(world.cluster, startUs).suspect ?? targetOf(script);
    const miss = { about, wanted: words.wanted ?? difference?.wanted ?? 'what the task describes', actual, suspect };
    return { holds: false, text: words.failed ?? contrast(found(actual), miss), miss };
  },
});

const unit = defineCheck({
  key: 'unit',
  read(reader) {
    const [active, enabled] = [reader.flag('active'), reader.flag('enabled')];
    const name = reader.requiredText('unit') ?? '';
    return {
      name,
      node: reader.requiredText('node') ?? '',
      active: active ?? (enabled === undefined ? true : undefined),
      enabled,
    };
  },
  test({ name, node, ...wanted }, world) {
    const [about, states] = [`${name} on ${node}`, [] as string[]];
    for (const state of ['active', 'enabled'] as const) {
      if (wanted[state] === undefined) continue;
      const found = (world as ExamWorld)
        .run(`ssh -n ${quoted(node)} systemctl is-${state} ${quoted(name)}`)
        .stdout.trim();
      const miss = { about, wanted: wanted[state] ? state : OPPOSITES[state], actual: found || 'unreachable' };
      if (found === '' || (found === state) !== wanted[state])
        return { holds: false, text: `${about} is ${miss.actual}, but it must be ${miss.wanted}.`, miss };
      states.push(found);
    }
    const actual = states.join(' and ');
    return { holds: true, text: `${about} is ${actual}.`, miss: { about, wanted: 'a different state', actual } };
  },
});

export const examChecks: readonly CheckKind[] = [...stateChecks, file, run, request, unit, unchanged, containerOf];
