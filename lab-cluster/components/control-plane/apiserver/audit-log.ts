// Writes the events that the audit policy asks for to --audit-log-path, and rotates that file.
// Simplified: the file is rotated at 1 MB and at most two older files stay, because they are kept in memory.
import { toBytes } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { AuditBackend, AuditEvent } from '../../apiserver/audit/audit-record.ts';
import { klogLine } from '../running/program-log.ts';
import { fail, fileOf, type Start } from '../start.ts';
import { type AuditPolicy, readAuditPolicy, ruleFor } from './audit-policy.ts';

const MAX_BYTES = 1024 * 1024;
const MAX_BACKUPS = 2;

export function auditProblems({ flags }: Start): readonly (string | false)[] {
  if (!flags.text('audit-log-path')) return [];
  const format = flags.text('audit-log-format') ?? 'json';
  const negative = (flag: string): string | false =>
    (flags.number(flag) ?? 0) < 0 && `--${flag} ${flags.number(flag)} can't be a negative number`;
  const mode = flags.text('audit-log-mode') ?? 'blocking';
  return [
    !/^(?:batch|blocking(?:-strict)?)$/.test(mode) &&
      `invalid audit log mode ${mode}, allowed modes are "batch,blocking,blocking-strict"`,
    format !== 'json' && format !== 'legacy' && `invalid audit log format ${format}, allowed formats are "legacy,json"`,
    ...['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'].map(negative),
  ];
}

export function readAudit(start: Start): AuditBackend | undefined {
  const { flags, sim, container } = start;
  const file = fileOf(
    start,
    'audit-policy-file',
    (problem, path) => `loading audit policy file: failed to read file path "${path}": ${problem}`,
  );
  const policy = file && readAuditPolicy(file.text());
  if (typeof policy === 'string')
    fail(`loading audit policy file: ${policy}: from file ${flags.text('audit-policy-file')}`);
  if (policy?.warning !== undefined)
    container.print(
      klogLine(
        sim,
        'W',
        'reader.go:76',
        `Audit policy contains errors, falling back to lenient decoding: ${policy.warning}`,
      ),
    );
  const path = flags.text('audit-log-path') ?? '';
  const write =
    path === '' ? undefined : path === '-' ? container.print : (start.openLog?.(path) ?? fileWriter(start, path));
  if (policy === undefined && path !== '')
    container.print(
      klogLine(sim, 'W', 'audit.go:304', 'No audit policy file provided, no events will be recorded for log backend'),
    );
  return policy && write && backendOf(policy, write);
}

function backendOf(policy: AuditPolicy, write: (line: string) => void): AuditBackend {
  return {
    log(access, stage, event) {
      const {
        level = 'None',
        omitStages = [],
        omitManagedFields = policy.omitManagedFields,
      } = ruleFor(policy, access) ?? {};
      if (level === 'None' || omitStages.includes(stage) || policy.omitStages?.includes(stage) === true) return;
      const omit = (key: string, value: unknown): unknown => (key === 'managedFields' ? undefined : value);
      write(JSON.stringify(atLevel(event(), level), omitManagedFields === true ? omit : undefined));
    },
  };
}

function atLevel(event: AuditEvent, level: string): object {
  const requestObject = level === 'Metadata' ? undefined : event.requestObject;
  return {
    ...event,
    level,
    requestObject,
    responseObject: level === 'RequestResponse' ? event.responseObject : undefined,
  };
}

/**
 * Undefined if the file is in no volume. Upstream then writes it into the container, which has no program that could
 * read it.
 */
function fileWriter({ container, sim, flags }: Start, path: string): ((line: string) => void) | undefined {
  const place = container.mounted(path);
  if (place === undefined) {
    container.print(`kubelab: ${path} is in no volume, so the node does not get the audit log`);
    return undefined;
  }
  if (place.isReadOnly) fail(`ensureLogFile: open ${path}: read-only file system`);
  const { files, path: file } = place;
  for (const { index } of file.matchAll(/(?<=.)\//g)) files.makeFolder(file.slice(0, index));
  const opened = files.open(file, { append: true, create: true, mode: 0o600 });
  if (!opened.ok) fail(`ensureLogFile: open ${path}: ${errorText(opened.error).toLowerCase()}`);
  const backups = Math.min(flags.number('audit-log-maxbackup') || MAX_BACKUPS, MAX_BACKUPS);
  container.print(
    `kubelab: the audit log hides the values of Secrets and tokens, is rotated at 1 MB, and keeps ${backups} older files`,
  );
  return (line) => {
    // The files of a new call have the present time.
    const now = container.mounted(path)?.files ?? files;
    const read = now.readFile(file);
    const [before, bytes] = [read.ok ? read.value : '', toBytes(`${line}\n`)];
    const isFull = before.length + bytes.length > MAX_BYTES;
    if (isFull) rotate(now, file, sim.clock.calendar.microTimestamp(sim.clock.nowUs), backups);
    now.writeFile(file, isFull ? bytes : before + bytes);
    if (isFull) now.changeMode(file, 0o600);
  };
}

/** The older files have names such as `audit-2025-10-01T09-00-00.000.log`. */
function rotate(files: Files, file: string, time: string, backups: number): void {
  const [, folder = '', stem = '', ending = ''] = /^(.*\/)([^/]*?)(\.[^./]*)?$/.exec(file) ?? [];
  files.rename(file, `${folder}${stem}-${time.slice(0, 23).replaceAll(':', '-')}${ending}`);
  const names = files.list(folder);
  const isBackup = (name: string): boolean =>
    name.startsWith(stem) &&
    name.endsWith(ending) &&
    /^-[\d-]{10}T[\d-]{8}\.\d{3}$/.test(name.slice(stem.length, name.length - ending.length));
  for (const name of (names.ok ? names.value : []).filter(isBackup).slice(0, -backups)) files.remove(folder + name);
}
