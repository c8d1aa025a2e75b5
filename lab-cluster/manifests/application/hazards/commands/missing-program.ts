// Small images lack the programs that users take for granted: bash, curl, or any shell.
import { safe } from '../../../../base/text/repair-harm.ts';
import { EVERYDAY_COMMANDS, isDistroless } from '../../../../components/node/images/distroless.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import { type Derived, wordsOf } from '../../wording.ts';
import type { PlacedContainer } from '../../workload.ts';
import {
  baseName,
  type CommandLine,
  commandLinesOf,
  effectOf,
  mayAddPrograms,
  scriptOf,
  type Word,
} from '../reading/command-lines.ts';
import { type ImageFacts, imageOf, isBaseSystem } from '../reading/image-facts.ts';
import { mountAt, mountsOf } from '../reading/mounts.ts';
import { forContainers } from '../reading/pod-rule.ts';

const CLIENTS = ['kubectl', 'git', 'jq', 'psql', 'pg_isready', 'mysql', 'mysqladmin', 'redis-cli', 'python', 'python3'];
/** Unlike grep, these succeed without input. */
const FILTERS = ['awk', 'cat', 'cut', 'head', 'sed', 'sort', 'tail', 'tee', 'tr', 'wc'];

const REPLACEMENTS: Readonly<Record<string, string>> = {
  bash: 'Use sh, or an image with bash',
  curl: 'Use an image with curl, such as curlimages/curl',
};

const causes = defineWording({
  hiddenByPipe: ({
    line,
    name,
    filter,
    placed,
  }: {
    line: CommandLine;
    name: string;
    filter: string;
    placed: PlacedContainer;
  }) => ({
    state: 'has a probe that checks nothing',
    because: `the image ${placed.container.image} has no ${name}, and its ${line.use} gets only the exit code of ${filter}, at the end of the pipe`,
  }),
  programMissing: (evidence: {
    isFirst: boolean;
    line: CommandLine;
    state: Derived<string>;
    name: string;
    image: ImageFacts;
    placed: PlacedContainer;
    isProbe: boolean;
    lacking: readonly string[];
    first: Word;
  }) => {
    const { isFirst, line, state, name, image, placed, isProbe, lacking, first } = evidence;
    return {
      state: isFirst || line.use !== 'start' ? wordsOf(state) : 'cannot run its script',
      note: rows(['Runs', name]),
      because:
        image.definition === undefined
          ? `the name ${placed.container.image} suggests a minimal image, and such images have no ${name}`
          : `the image ${placed.container.image} has no ${name}`,
      repair: {
        ...safe(
          isProbe
            ? 'Use an httpGet probe'
            : (!lacking.includes('sh') && REPLACEMENTS[name]) || `Use an image with ${name}`,
        ),
        ...(isFirst &&
          name === 'bash' &&
          !lacking.includes('sh') && { edits: [{ op: 'set', path: first.path, value: 'sh' }] }),
      },
    };
  },
});

export const missingProgram = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const lines = commandLinesOf(placed);
    if (lines.length === 0) return;
    const image = imageOf(placed.container, around);
    // The rule for image files reports the commands that they name as lacking.
    const lacking = lackingIn(image).filter((program) => image.traits?.lacks?.[program] === undefined);
    if (lacking.length === 0) return;
    const installs = lines.some(mayAddPrograms);
    const mounts = mountsOf(placed, workload);
    const searched = placed.container.env?.findLast(({ name }) => name === 'PATH')?.value?.split(':') ?? [];
    const isMissing = (program: string): boolean =>
      lacking.includes(baseName(program)) &&
      /^(?:\/(?:usr\/)?bin\/)?[^/]+$/.test(program) &&
      mountAt(program, mounts) === undefined &&
      !mounts.some(({ at }) => /\/s?bin(?:\/|$)/.test(at) || (!program.includes('/') && searched.includes(at)));
    for (const line of lines) {
      const [first] = line.words;
      if (first === undefined || (!line.hasProgram && !isBaseSystem(image))) continue;
      const isFirst = isMissing(first.text) && (line.use === 'start' || !installs);
      const program = isFirst ? first.text : installs ? undefined : calledPrograms(line).find(isMissing);
      if (program === undefined) continue;
      const name = baseName(program);
      const { outcome, state, stopsPod } = effectOf(line);
      const isProbe = line.use.endsWith('Probe') && /^(?:curl|wget)$/.test(name);
      const filter = image.definition && hidingFilter(line, program);
      yield {
        name: 'command-not-in-image',
        outcome: isFirst && image.definition !== undefined ? outcome : 'may-fail',
        stopsPod: filter === undefined ? stopsPod : undefined,
        path: (isFirst ? first : (scriptOf(line) ?? first)).path,
        ...causes.programMissing({ isFirst, line, state, name, image, placed, isProbe, lacking, first }),
        ...(filter !== undefined && causes.hiddenByPipe({ line, name, filter, placed })),
      };
    }
  }),
);

/** The program that lets a probe pass although `program` has failed. */
function hidingFilter({ use, words, statements }: CommandLine, program: string): string | undefined {
  if (!use.endsWith('Probe') || words.some(({ text }) => text.includes('pipefail'))) return undefined;
  const last = statements?.find((statement) => statement.words[0] === program)?.pipedInto;
  return FILTERS.find((filter) => filter === last);
}

function calledPrograms(line: CommandLine): readonly string[] {
  return scriptOf(line) === undefined ? [] : (line.statements ?? []).map(({ words }) => words[0] ?? '');
}

/** Image files do not list every program, so only well-known ones count. */
function lackingIn(image: ImageFacts): readonly string[] {
  const { name, tag, definition } = image;
  if (definition === undefined) return isDistroless(name, tag) ? EVERYDAY_COMMANDS : [];
  const { contents, tools, executables } = definition;
  const without = (programs: readonly string[]): readonly string[] =>
    programs.filter((program) => !tools.includes(program) && !executables.includes(program));
  if (contents === 'none') return /debug|alpine|shell/.test(tag) ? [] : without(EVERYDAY_COMMANDS);
  if (/^(?:busybox|alpine)$/.test(name))
    return without(['bash', 'curl', 'apt', 'apt-get', 'yum', 'dig', 'apk', ...CLIENTS]);
  if (/^(?:debian|ubuntu)$/.test(name))
    return without(['curl', 'wget', 'nc', 'ping', 'nslookup', 'dig', 'apk', 'yum', ...CLIENTS]);
  if (name === 'curlimages/curl') return ['bash', ...CLIENTS];
  if (/^(?:node|python|golang|ruby|redis|httpd|haproxy|memcached)$/.test(name) && /alpine/.test(tag))
    return ['bash', 'curl', 'apt-get'];
  if (name === 'nginx') return /alpine/.test(tag) ? ['bash', 'apt-get'] : ['wget', 'nc', 'apk'];
  if (/^(?:node|python|ruby)$/.test(name)) return /slim/.test(tag) ? ['curl', 'wget', 'git', 'nc'] : [];
  return /^(?:redis|httpd|haproxy|memcached)$/.test(name) && contents === 'debian'
    ? without(['curl', 'wget', 'nc'])
    : [];
}
