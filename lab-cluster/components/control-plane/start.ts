// What all programs of the control plane do at their start: read the command line, open files, and end with an error.
import { aggregate } from '../../api/shared/errors/aggregate.ts';
import { goList } from '../../api/shared/errors/field-errors.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { readPrivateKey } from '../../base/x509/private-key.ts';
import { keyPairProblem } from '../../base/x509/key-pair.ts';
import { missingFile, readAuthorities } from '../client/credentials/certificate-files.ts';
import { type Flags, readFlags } from '../client/settings/read-flags.ts';
import { settingsIn, type SettingsTable } from '../client/settings/table.ts';
import type { OpenedFile } from './running/program-files.ts';
import { klogLine } from './running/program-log.ts';
import type { Refusal, StartPlace } from './running/start-types.ts';

export interface Start extends StartPlace {
  readonly flags: Flags;
  /** That of the image. `checkCommonFlags` switches its gates. */
  release: Release;
  /** Further settings that have no effect here. */
  readonly notes: string[];
}

/** Turns an error into what the program prints, and its exit code. */
export type Wording = (problem: string) => Omit<Refusal, 'problem'>;

/** Ends the start. Only `attempt` catches it. */
class StartFailure extends Error {
  readonly wording: Wording | undefined;

  constructor(problem: string, wording: Wording | undefined) {
    super(problem);
    this.wording = wording;
  }
}

export function fail(problem: string, wording?: Wording): never {
  throw new StartFailure(problem, wording);
}

/** Fails with all of the problems that are present. */
export function failWithAll(problems: readonly (string | false | undefined)[]): void {
  const found = problems.filter((problem) => typeof problem === 'string');
  if (found.length > 0) fail(aggregate(found));
}

export function attempt<T extends object>(read: () => T, usual: Wording): T | Refusal {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error;
    return { ...(error.wording ?? usual)(error.message), problem: error.message };
  }
}

export function commandFailed({ sim }: StartPlace): Wording {
  return (problem) => ({
    lines: [klogLine(sim, 'E', 'run.go:72', `"command failed" err=${JSON.stringify(problem)}`)],
    exitCode: 1,
  });
}

export function fatal({ sim }: StartPlace, source: string): Wording {
  return (problem) => ({ lines: [klogLine(sim, 'F', source, problem)], exitCode: 255 });
}

export const usageError: Wording = (problem) => ({ lines: [`Error: ${problem}`], exitCode: 1 });

export function begin(table: SettingsTable, place: StartPlace, argv = place.container.argv): Start {
  const release = releaseOf(place.sim);
  const flags = readFlags(settingsIn(table, release), argv, release);
  if (flags.type === 'exit')
    fail(
      flags.exitCode === 0 ? 'it only prints its help or its version' : (flags.lines[0] ?? '').replace(/^Error: /, ''),
      () => flags,
    );
  if (table.syntax !== 'go' && flags.operands.some((word) => word !== ''))
    fail(`"${table.program}" does not take any arguments, got ${goList(flags.operands)}`, usageError);
  return { ...place, flags, release, notes: [] };
}

/** A flag with the value that the installer gives it on this machine gets no note. */
export function notSimulatedOf({ flags, notes, installedArgv }: Start): readonly string[] {
  return [
    ...flags.notSimulated.filter((flag) => !installedArgv.includes(`${flag}=${flags.text(flag.slice(2))}`)),
    ...notes,
  ];
}

/** Undefined if the flag is not given. `word` words the error for a missing file. */
export function fileOf(
  start: Start,
  flag: string,
  word: (problem: string, path: string) => string = String,
  wording?: Wording,
): OpenedFile | undefined {
  const path = start.flags.text(flag) ?? '';
  return path === '' ? undefined : (start.open(path) ?? fail(word(missingFile(path).problem, path), wording));
}

/** Returns the certificate. */
export function keyPairOf(
  start: Start,
  certificateFlag: string,
  keyFlag: string,
  prefix = '',
  wording?: Wording,
): OpenedFile | undefined {
  const [certificate, key] = [certificateFlag, keyFlag].map((flag) =>
    fileOf(start, flag, (problem) => prefix + problem, wording),
  );
  if (certificate === undefined || key === undefined) return certificate;
  const isInstalledPair =
    certificate.installedAt?.endsWith('.crt') === true &&
    certificate.installedAt.replace(/crt$/, 'key') === key.installedAt;
  const problem = isInstalledPair ? undefined : keyPairProblem(certificate.text(), key.text());
  return problem === undefined ? certificate : fail(prefix + problem, wording);
}

/** The error of etcd's library for a certificate without a key, or the reverse. */
export function halfPair(certificatePath = '', keyPath = ''): string {
  return `KeyFile and CertFile must both be present[key: ${keyPath}, cert: ${certificatePath}]`;
}

export function authoritiesProblem(file: OpenedFile | undefined): string | undefined {
  const read =
    file === undefined || file.installedAt?.endsWith('.crt') === true
      ? undefined
      : readAuthorities(() => file.text(), '');
  return read?.ok === false ? read.problem : undefined;
}

export function privateKeyProblem(file: OpenedFile | undefined, path: string): string | undefined {
  if (file === undefined || file.installedAt?.endsWith('.key') === true || readPrivateKey(file.text()) !== undefined)
    return undefined;
  return `error reading private key file ${path}: data does not contain a valid RSA or ECDSA private key`;
}
