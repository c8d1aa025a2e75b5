// Reads the groups of kubectl commands in this folder, and the answers of a stock kubectl in testdata/.
//
// To add commands, write them into a file `GROUP.yaml` here. Then run `npm run tool -- kubectl --record --only GROUP`,
// which needs a stock kubectl of its minor and bash. It writes `testdata/GROUP.txt` and prints where our kubectl
// differs. The tests compare with that file, so they need no kubectl. Record again after a change of the cluster's
// history, too, because the answers hold its random names. A command may reach no server but the group's cluster.
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';

export interface Group {
  /** The minor release of the cluster and of both programs. A file without it means the oldest. */
  readonly kubernetes: string;
  /** After each command the cluster runs until it is idle, for at most this long. */
  readonly settleSeconds: number;
  /** False for a cluster without CoreDNS, kube-proxy and metrics, which is cheaper. */
  readonly addons?: boolean;
  /** Masks for all answers, so that they do not depend on the cluster's history. */
  readonly masks?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  /** A script that our kubectl runs first, also on the cluster of the stock kubectl. */
  readonly setup?: string;
  readonly commands: readonly GroupCommand[];
}

export interface GroupCommand {
  /** One line of shell. It finds the objects and files that earlier commands left. */
  readonly text: string;
  /** A known difference, from ` # differs: REASON` at the end of the line. */
  readonly reason: string | undefined;
}

export interface Recording {
  /** The stock kubectl computes ages from the computer's date, so our kubectl gets this date. */
  readonly dateMs: number;
  readonly answers: readonly RecordedAnswer[];
}

export interface RecordedAnswer {
  readonly command: string;
  /** The names of the masks that apply to this answer. */
  readonly masks: readonly string[];
  readonly transcript: string;
}

const FOLDER = 'lab-cluster/testing/kubectl-comparison';
const headerOf = (
  minor: string,
): string => `# Answers of a stock kubectl ${minor}, written by \`npm run tool -- kubectl --record\`.
# $ command, ~ masked parts, | standard output, ! standard error, \\ the line above has no line break, ? exit code`;

export function listGroups(): readonly string[] {
  return readdirSync(FOLDER)
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => path.basename(file, '.yaml'))
    .sort();
}

export function readGroup(name: string): Group {
  const written = parse(readFileSync(path.join(FOLDER, `${name}.yaml`), 'utf8')) as Omit<
    Group,
    'commands' | 'kubernetes'
  > & {
    commands: string;
  };
  const lines = written.commands.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'));
  return {
    kubernetes: BASE_RELEASE.minor,
    ...written,
    commands: lines.map((line) => line.split(' # differs: ')).map(([text = '', reason]) => ({ text, reason })),
  };
}

export function readRecording(name: string): Recording {
  const [header = '', ...sections] = readFileSync(recordingFile(name), 'utf8').split('\n\n$ ');
  const answers = sections.map((section) => {
    const [command = '', ...lines] = section.split('\n').filter((line) => line !== '');
    const masks = lines[0]?.startsWith('~ ') === true ? (lines.shift() ?? '').split(' ').slice(1) : [];
    return { command, masks, transcript: lines.join('\n') };
  });
  return { dateMs: Date.parse(/^date: (.*)$/m.exec(header)?.[1] ?? ''), answers };
}

export function writeRecording(name: string, { dateMs, answers }: Recording): void {
  const sections = answers.map(({ command, masks, transcript }) =>
    [`$ ${command}`, masks.length === 0 ? '' : `~ ${masks.join(' ')}`, transcript]
      .filter((part) => part !== '')
      .join('\n'),
  );
  writeFileSync(
    recordingFile(name),
    `${[`${headerOf(readGroup(name).kubernetes)}\ndate: ${new Date(dateMs).toISOString()}`, ...sections].join('\n\n')}\n`,
  );
}

function recordingFile(name: string): string {
  return path.join(FOLDER, 'testdata', `${name}.txt`);
}
