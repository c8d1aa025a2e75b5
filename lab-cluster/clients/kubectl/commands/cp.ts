// `kubectl cp`: copies files to and from a container, as a tar archive through exec.
// Models kubectl/pkg/cmd/cp.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import { BLOCK_BYTES, padded, writeHeader } from '../../../unix/archive/tar-header.ts';
import { TarReader } from '../../../unix/archive/tar-reader.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Bytes } from '../../../unix/program.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { pathProblem, readBytes } from '../cli/files.ts';
import { type ClientSession, type CommandStreams, copyStreams } from '../client-session.ts';
import { containerFlag, defaultContainer, podPath } from '../pods/find-pods.ts';
import { checkEnd, checkNotCompleted, commandRequest, withSession } from '../pods/pod-session.ts';

interface FileSpec {
  /** Undefined for a file of the computer. */
  readonly pod?: { readonly namespace: string; readonly name: string };
  readonly path: string;
}

/** Runs a command in the container, and returns its ended session. */
type Remote = (command: readonly string[], streams: CommandStreams) => Task<ClientSession>;

const BAD_SPEC = 'filespec must match the canonical format: [[namespace/]pod:]file/path';

export const cp = defineCommand({
  name: 'cp',
  summary: 'Copy files and directories to and from containers',
  usage: '<file-spec-src> <file-spec-dest>',
  example: `# Copy a file into a pod. Its image must have tar
kubectl cp index.html web:/usr/share/nginx/html/

# Copy a folder from a pod in another namespace
kubectl cp shop/web:/etc/nginx nginx`,
  completes: 'files',
  flags: {
    ...containerFlag,
    'no-preserve': {
      type: 'boolean',
      help: 'Do not keep the owner and the permissions of the files in the container.',
    },
    retries: { type: 'int', help: 'Has no effect, because a simulated copy breaks only with its container.' },
  },
  *run(ctx, { args, flags }) {
    const [from, to] = args.map((arg) => specOf(ctx, arg));
    if (from === undefined || to === undefined || args.length > 2) return fail('source and destination are required');
    if (from.pod !== undefined && to.pod !== undefined) fail('one of src or dest must be a local file specification');
    if (from.path === '' || to.path === '') fail('filepath can not be empty');
    const { namespace, name } = from.pod ?? to.pod ?? fail('one of src or dest must be a remote file specification');
    if (from.pod === undefined && !ctx.process.files.facts(toBytes(from.path)).ok)
      fail(`${from.path} doesn't exist in local filesystem`);
    const pod = yield* ctx.request<Pod>({ method: 'GET', path: podPath(namespace, name) });
    checkNotCompleted(pod, 'exec into');
    const container = flags.container || (yield* defaultContainer(ctx, pod, { isQuiet: false }));
    const remote: Remote = (command, streams) =>
      withSession(
        ctx,
        commandRequest(pod, { container, command, stdin: streams.input !== undefined, tty: false }),
        function* (session) {
          yield* copyStreams(session, streams);
          return session;
        },
      );
    if (from.pod !== undefined) yield* copyFromPod(ctx, remote, from, to.path);
    else yield* copyToPod(ctx, remote, { from: from.path, to: to.path, keepsOwner: !flags['no-preserve'] });
  },
});

function specOf(ctx: Context, arg: string): FileSpec {
  const colon = arg.indexOf(':');
  if (colon < 0) return { path: arg };
  const names = arg.slice(0, colon).split('/');
  if (colon === 0 || names.length > 2) fail(BAD_SPEC);
  return { pod: { namespace: names.at(-2) || ctx.namespace, name: names.at(-1) ?? '' }, path: arg.slice(colon + 1) };
}

function* copyToPod(
  { process }: Context,
  remote: Remote,
  { from, to, keepsOwner }: { readonly from: string; readonly to: string; readonly keepsOwner: boolean },
): Task<void> {
  const ignore = (): Task<undefined> => finished(undefined);
  const test = yield* remote(['test', '-d', to], { input: undefined, output: ignore, errors: ignore });
  const target = test.exitCode === 0 ? [...namesOf(to), namesOf(from).at(-1) ?? '.'] : namesOf(to);
  const name = target.pop() ?? '.';
  const folder = `${to.startsWith('/') ? '/' : ''}${target.join('/')}` || '.';
  const parts: Bytes[] = [];
  function pack(path: Bytes, packedAs: Bytes): void {
    const facts = process.files.linkFacts(path);
    if (!facts.ok) return fail(pathProblem('lstat', toText(path), facts.error));
    const { type, mode, uid, gid, modifiedAt } = facts.value;
    if (type !== 'file' && type !== 'folder' && type !== 'link') return;
    const content = type === 'file' ? readBytes(process, toText(path)) : '';
    const link = process.files.readLink(path);
    const entry = { type, mode, uid, gid, modifiedAt, userName: '', groupName: '', sizeBytes: content.length };
    const names = type === 'folder' ? process.files.list(path) : undefined;
    if (names?.ok === true && names.value.length > 0)
      for (const each of names.value) pack(`${path}/${each}`, `${packedAs}/${each}`);
    else parts.push(writeHeader({ ...entry, name: packedAs, target: link.ok ? link.value : '' }) + padded(content));
  }
  pack(toBytes(from), toBytes(name));
  parts.push('\0'.repeat(2 * BLOCK_BYTES));
  const command = [
    'tar',
    ...(keepsOwner ? [] : ['--no-same-permissions', '--no-same-owner']),
    '-xmf',
    '-',
    '-C',
    folder,
  ];
  const input = (): Task<Bytes> => finished(parts.shift() ?? '');
  checkEnd(
    yield* remote(command, {
      input,
      output: (bytes) => process.print(bytes),
      errors: (bytes) => process.complain(bytes),
    }),
  );
}

function* copyFromPod(ctx: Context, remote: Remote, from: FileSpec, to: string): Task<void> {
  const { files } = ctx.process;
  const parts: Bytes[] = [];
  const output = (bytes: Bytes): Task<number> => finished(parts.push(bytes));
  // kubectl prints the messages of the remote tar on standard output.
  const session = yield* remote(['tar', 'cf', '-', from.path], {
    input: undefined,
    output,
    errors: (bytes) => ctx.process.print(bytes),
  });
  const prefix = namesOf(from.path).filter((name) => name !== '..');
  const reader = new TarReader(() => finished(parts.shift() ?? ''));
  for (let step = yield* reader.next(); step.kind === 'entry'; step = yield* reader.next()) {
    const { name, type, sizeBytes, target } = step.entry;
    const content = (yield* reader.content(sizeBytes)) ?? fail('unexpected EOF');
    const names = namesOf(toText(name));
    if (names.includes('..') || prefix.some((each, at) => names[at] !== each)) fail('tar contents corrupted');
    const path = [to.replace(/(?<=.)\/+$/, ''), ...names.slice(prefix.length)].join('/');
    makeFolders(files, toBytes(type === 'folder' ? `${path}/` : path));
    if (type === 'link') yield* ctx.complain(symlinkWarning(from, path, toText(target)));
    const written = type === 'link' || type === 'folder' ? undefined : files.writeFile(toBytes(path), content);
    if (written?.ok === false) fail(pathProblem('open', path, written.error));
  }
  // Like kubectl, this ignores the exit code of a tar that has written an archive.
  if (session.exitCode === undefined) checkEnd(session);
}

function symlinkWarning({ pod, path: source }: FileSpec, path: string, target: string): string {
  const command = `kubectl exec -n "${pod?.namespace}" "${pod?.name}" -- tar cf - "${source}" | tar xf -`;
  return `warning: skipping symlink: "${path}" -> "${target}" (consider using "${command}")\n`;
}

/** Creates the folders before the last slash. */
function makeFolders(files: Files, path: Bytes): void {
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) files.makeFolder(path.slice(0, at));
}

/** The names of a path, without `.` and without the `..` that follow a name. */
function namesOf(path: string): string[] {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names;
}
