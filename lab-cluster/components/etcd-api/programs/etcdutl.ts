// The program etcdutl of etcd 3.6, which works on snapshot files without a running member.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Attempt } from '../../../unix/files/files.ts';
import type { Process } from '../../../unix/program.ts';
import { ETCD_VERSION } from '../answers.ts';
import { DATA_FOLDERS, DATABASE_FILE, LOG_FILE, markText } from '../data-folder.ts';
import type { Bytes } from '../messages.ts';
import {
  hashProblem,
  readSnapshot,
  type SnapshotContent,
  snapshotStatus,
  writeDatabase,
} from '../snapshot/snapshot-file.ts';
import { exitCodeOf, operandOf } from './command.ts';
import { badArguments, CommandLine, type CommandSyntax, Failure } from './command-line.ts';
import { chooseCommand } from './command-tree.ts';
import { etcdutlGaps } from './gaps.ts';
import { fieldLines, logLine, outputText, sizeText } from './formats.ts';

const FLAGS = ['write-out,w='];
const DEFAULT_PEER_URL = 'http://localhost:2380';
/** Revisions must stay exact in a number. */
const MAX_BUMP = 1e15;

export const snapshotCommands: readonly (CommandSyntax & {
  readonly run: (process: Process, line: CommandLine) => Task<unknown>;
})[] = [
  {
    name: 'snapshot status',
    operands: '<filename>',
    summary: 'Prints the hash, revision, number of keys and size of a snapshot',
    run: (process, line) =>
      process.print(
        statusText(readFile(process, operandOf(line, 'snapshot status requires exactly one argument')), line),
      ),
  },
  {
    name: 'snapshot restore',
    operands: '<filename> --data-dir <folder> [options]',
    summary: 'Makes a new data directory from a snapshot',
    flags: [
      ...['data-dir=', 'name=', 'initial-cluster=', 'initial-cluster-token=', 'initial-advertise-peer-urls='],
      ...['skip-hash-check', 'bump-revision=', 'mark-compacted'],
    ],
    run: restore,
  },
];

export function versionText(program: string, version = ETCD_VERSION): Bytes {
  return `${program} version: ${version}\nAPI version: ${version.replace(/\.\d+$/, '')}\n`;
}

const commandsOf = (version?: string): typeof snapshotCommands => [
  ...snapshotCommands,
  {
    name: 'version',
    summary: 'Prints the version of etcdutl',
    run: (process) => process.print(versionText('etcdutl', version)),
  },
];

export function runEtcdutl(process: Process, version?: string): Task<number> {
  function* run(): Task<unknown> {
    const found = yield* chooseCommand(
      { name: 'etcdutl', flags: FLAGS, commands: commandsOf(version), gaps: etcdutlGaps },
      process.argv.slice(1),
    );
    if ('text' in found) return yield* process.print(found.text);
    return yield* found.command.run(process, new CommandLine(found.words, [...FLAGS, ...(found.command.flags ?? [])]));
  }
  return exitCodeOf(process, run());
}

export function statusText(file: Bytes, line: CommandLine): Bytes {
  const status = orFailure(() => snapshotStatus(file));
  const { hash, revision, totalKey, totalSize, version } = status;
  return outputText(line, {
    table: {
      titles: ['hash', 'revision', 'total keys', 'total size', 'version'],
      rows: [[hash.toString(16), revision, totalKey, sizeText(totalSize), version]],
    },
    json: () => JSON.stringify(status),
    fields: () => fieldLines({ Hash: hash, Revision: revision, Keys: totalKey, Size: totalSize, Version: version }),
  });
}

/** Checks the file, and applies --bump-revision. */
export function restoredContent(file: Bytes, line: CommandLine): SnapshotContent {
  const bump = line.number('bump-revision');
  if (bump < 0 || bump > MAX_BUMP)
    throw badArguments(`--bump-revision takes 0 to ${MAX_BUMP}, not ${line.text('bump-revision')}`);
  if (bump > 0 !== line.has('mark-compacted')) throw badArguments('--mark-compacted required if --revision-bump > 0');
  const problem = line.has('skip-hash-check') ? undefined : hashProblem(file);
  if (problem !== undefined) throw new Failure(problem);
  const content = orFailure(() => readSnapshot(file));
  return { ...content, revision: content.revision + bump };
}

function* restore(process: Process, line: CommandLine): Task<void> {
  const { files, system } = process;
  const path = operandOf(line, 'snapshot restore requires exactly one argument');
  const name = line.text('name') ?? 'default';
  const folder = (line.text('data-dir') || `${name}.etcd`).replace(/(?<=.)\/+$/, '');
  const restoredFor = peerHosts(name, line);
  const present = files.list(folder);
  if (present.ok ? present.value.length > 0 : files.facts(folder).ok)
    throw new Failure(`data-dir ${goQuote(folder)} not empty or could not be read`);
  const database = writeDatabase(restoredContent(readFile(process, path), line));
  const fields = { path, 'wal-dir': `${folder}/member/wal`, 'data-dir': folder, 'snap-dir': `${folder}/member/snap` };
  yield* process.complain(logLine(process, 'info', 'restoring snapshot', fields));
  yield* process.work(database.length >> 8);
  const above = [...folder.matchAll(/[^/]+/g)].map((part) => folder.slice(0, part.index + part[0].length));
  for (const each of [...above, ...DATA_FOLDERS.map((inner) => `${folder}/${inner}`)])
    if (!files.facts(each).ok) expectDone(`mkdir ${each}`, files.makeFolder(each, 0o700));
  for (const [file, content] of Object.entries({
    [DATABASE_FILE]: database,
    [LOG_FILE]: markText({ id: system.rng.uuid(), restoredFor }),
  }))
    expectDone(`open ${folder}/${file}`, files.writeFile(`${folder}/${file}`, content));
  yield* process.complain(logLine(process, 'info', 'restored snapshot', fields));
}

/** Models ServerConfig.VerifyBootstrap. */
function peerHosts(name: string, line: CommandLine): readonly string[] {
  const cluster = (line.text('initial-cluster') ?? `default=${DEFAULT_PEER_URL}`)
    .split(',')
    .map((entry) => entry.split('='));
  const advertised = line.text('initial-advertise-peer-urls') ?? DEFAULT_PEER_URL;
  const hosts = cluster.map(([, url = '']) => {
    const host = /^https?:\/\/([\w.-]+):\d+$/.exec(url)?.[1];
    if (host === undefined)
      throw new Failure(`URL scheme must be http or https, and the address must have the form "host:port": ${url}`);
    return host;
  });
  const own = cluster.find(([each]) => each === name)?.[1];
  if (own === undefined)
    throw new Failure(`couldn't find local name ${goQuote(name)} in the initial cluster configuration`);
  if (own !== advertised)
    throw new Failure(
      `--initial-cluster has ${name}=${own} but missing from --initial-advertise-peer-urls=${advertised}`,
    );
  return hosts;
}

function readFile({ files }: Process, path: Bytes): Bytes {
  return expectDone(`open ${path}`, files.readFile(path));
}

function expectDone<T>(action: string, attempt: Attempt<T>): T {
  if (!attempt.ok) throw new Failure(`${action}: ${errorText(attempt.error).toLowerCase()}`);
  return attempt.value;
}

function orFailure<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new Failure((error as Error).message);
  }
}
